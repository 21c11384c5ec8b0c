/** How much data has to move after an edit: ranges that get replicas which do not hold them yet. */
import { type Placement, placeReplicas } from '../analysis/replicas/replica-placement.ts'
import { type PlacedReplication, replicationKey } from '../analysis/ring/cluster-shape.ts'
import { ringWidth, type TokenRing } from '../analysis/ring/token-ring.ts'
import { memo } from '../cache/memo.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { replicationView } from '../simulation/cluster-projection.ts'
import type { ChangedCluster } from './comparison.ts'
import type { Pair } from './pair-up.ts'
import { type RingsOfData, ringsOfData } from './saved-tokens.ts'

export interface MovedData {
  readonly keyspace: string
  /** Share of the ring, 0 to 1, with at least one replica that does not hold it yet; null with unknown tokens. */
  readonly ringShare: number | null
  /** What has to stream, in whole copies of the keyspace. */
  readonly copies: number | null
}

/** Of every keyspace that is there before and after and is placed on the ring. */
export const movedData: (change: ChangedCluster) => readonly MovedData[] = memo(change => {
  const rings = ringsOfData(change)
  const known = new Map<string, Omit<MovedData, 'keyspace'>>()
  return change.keyspaces.pairs.flatMap(pair => {
    const replications = placedReplications(pair)
    if (!replications) return []
    const [was, is] = replications
    const key = `${replicationKey(was)}\n${replicationKey(is)}`
    const moved = known.get(key) ?? (rings ? movedOn(rings, was, is) : { ringShare: null, copies: null })
    known.set(key, moved)
    return [{ keyspace: pair.after.name as string, ...moved }]
  })
})

function placedReplications(pair: Pair<Keyspace>): readonly [PlacedReplication, PlacedReplication] | undefined {
  const [before, after] = [pair.before, pair.after].map(replicationView)
  if (!before?.ok || !after?.ok) return undefined
  const [was, is] = [before.value, after.value]
  if (was.kind !== 'simple' && was.kind !== 'networkTopology') return undefined
  return is.kind === 'simple' || is.kind === 'networkTopology' ? [was, is] : undefined
}

/** Both rings are walked together, from one token of either to the next. */
function movedOn({ before, after, placeBefore }: RingsOfData, was: PlacedReplication, is: PlacedReplication) {
  const old = placeReplicas(before, was)
  const fresh = placeReplicas(after, is)
  let ringShare = 0
  let copies = 0
  for (const { share, inBefore, inAfter } of commonRanges(before, after)) {
    const missing = missingReplicas({ old, fresh, placeBefore }, inBefore, inAfter)
    if (missing > 0) ringShare += share
    copies += missing * share
  }
  // Sums of many shares: what differs in the twelfth digit is nothing.
  const rounded = (number: number) => Math.round(number * 1e12) / 1e12
  return { ringShare: rounded(ringShare), copies: rounded(copies) }
}

/** Replicas of a range that did not hold it. */
function missingReplicas(
  { old, fresh, placeBefore }: { readonly old: Placement; readonly fresh: Placement; readonly placeBefore: Int32Array },
  inBefore: number,
  inAfter: number,
): number {
  let missing = 0
  for (let c = 0; c < fresh.copies; c++) {
    const place = placeBefore[fresh.replicas[inAfter * fresh.copies + c]!]!
    let isThere = false
    for (let o = 0; o < old.copies && !isThere; o++) isThere = old.replicas[inBefore * old.copies + o] === place
    if (!isThere) missing++
  }
  return missing
}

interface CommonRange {
  readonly share: number
  /** Position whose range holds it, in each of the rings. */
  readonly inBefore: number
  readonly inAfter: number
}

function* commonRanges(before: TokenRing, after: TokenRing): Generator<CommonRange> {
  if (before.partitioner === 'other' || before.tokens.length === 0 || after.tokens.length === 0) return
  const width = Number(ringWidth[before.partitioner])
  let b = 0
  let a = 0
  const first = before.tokens[0]! < after.tokens[0]! ? before.tokens[0]! : after.tokens[0]!
  const lastBefore = before.tokens[before.tokens.length - 1]!
  const lastAfter = after.tokens[after.tokens.length - 1]!
  const last = lastBefore > lastAfter ? lastBefore : lastAfter
  // Behind the last token of either and before the first lies one range, which wraps.
  let from = first
  yield { share: 1 - Number(last - first) / width, inBefore: 0, inAfter: 0 }
  while (from < last) {
    while (b < before.tokens.length && before.tokens[b]! <= from) b++
    while (a < after.tokens.length && after.tokens[a]! <= from) a++
    const ends = [before.tokens[b], after.tokens[a]].filter(token => token !== undefined)
    const to = ends.reduce((least, token) => (token < least ? token : least))
    yield { share: Number(to - from) / width, inBefore: b % before.tokens.length, inAfter: a % after.tokens.length }
    from = to
  }
}
