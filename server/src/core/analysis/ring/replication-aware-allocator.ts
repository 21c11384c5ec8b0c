/**
 * Port of Cassandra's ReplicationAwareTokenAllocator, for rings in which several groups (racks or nodes) replicate each
 * range.
 *
 * The midpoint of every range is a candidate token. A greedy algorithm repeatedly takes the candidate that most reduces
 * the variance of ownership. Ties and rounding match Cassandra, so that a plan predicts what a bootstrap will do.
 */
import { createJavaMaxHeap } from './java-util.ts'
import { computeRangeSize, computeTokenMidpoint } from './token-arithmetic.ts'

interface Group {
  seen: boolean
  populated: boolean
}

interface Unit {
  readonly group: Group
  ownership: number
  tokenCount: number
  adjustedOwnership: number
  /** Links the units that a candidate affects. The last one points to itself. */
  previous: Unit | undefined
}

interface TokenInfo {
  readonly token: bigint
  readonly unit: Unit
  /** The start of the range that the unit replicates up to this token. */
  start: bigint
  /** The nearest position at which a new token would become the start. */
  threshold: bigint
  ownership: number
}

interface Vnode extends TokenInfo {
  prev: Vnode
  next: Vnode
}

interface Candidate extends TokenInfo {
  /** The vnode whose range the candidate splits in half. */
  readonly split: Vnode
  prev: Candidate
  next: Candidate
}

export interface NewNodeTokenOptions {
  readonly newNode: string
  /** Returns the rack of a node, or the node itself if racks are ignored. */
  readonly getGroupName: (node: string) => string
  readonly replicas: number
  readonly numTokens: number
}

/**
 * Allocates tokens for a new node. Returns undefined if the ring has too few units or tokens for this algorithm, in
 * which case the caller splits ranges instead.
 */
export function allocateReplicationAwareTokens(
  ring: readonly { readonly token: bigint; readonly node: string }[],
  { newNode, getGroupName, replicas, numTokens }: NewNodeTokenOptions,
): readonly bigint[] | undefined {
  if (new Set(ring.map(entry => entry.node)).size < replicas || numTokens > ring.length) return undefined

  const optimal = (1.0 * replicas) / (ring.length + numTokens)
  const groups = new Map<string, Group>()
  const getGroup = (node: string): Group => {
    const name = getGroupName(node)
    const group = groups.get(name) ?? { seen: false, populated: false }
    groups.set(name, group)
    return group
  }

  const units = new Map<string, Unit>()
  const createUnit = (node: string, ownership: number): Unit => ({
    group: getGroup(node),
    ownership,
    tokenCount: 0,
    adjustedOwnership: 0,
    previous: undefined,
  })
  for (const { node } of ring) {
    const unit = units.get(node) ?? createUnit(node, 0)
    units.set(node, unit)
    unit.tokenCount++
  }
  if (groups.size < replicas) return undefined

  const newUnit = createUnit(newNode, numTokens * optimal)
  const first = createVnodeList(ring, units)
  for (let vnode = first; ; ) {
    updateOwnership(vnode, vnode.prev, newUnit.group, replicas)
    vnode = vnode.next
    if (vnode === first) break
  }
  newUnit.tokenCount = numTokens

  const candidates = createCandidates(first, newUnit, optimal, replicas)
  const improvements = createJavaMaxHeap<Candidate>()
  for (let candidate = candidates; ; ) {
    improvements.add(evaluateImprovement(candidate, optimal, 1.0 / numTokens, replicas), candidate)
    candidate = candidate.next
    if (candidate === candidates) break
  }

  const tokens: bigint[] = []
  let best = improvements.poll()!.value
  for (let count = 1; ; count++) {
    best.next.prev = best.prev
    best.prev.next = best.next
    confirmCandidate(best, newUnit, replicas)
    tokens.push(best.token)
    if (count === numTokens) return tokens

    for (;;) {
      // Taking a token changes what the others gain, so the best one is evaluated again, and put back if it falls
      // behind.
      best = improvements.poll()!.value
      const improvement = evaluateImprovement(best, optimal, (count + 1.0) / numTokens, replicas)
      const next = improvements.peek()
      if (!next || improvement >= next.weight) break
      improvements.add(improvement, best)
    }
  }
}

function createVnodeList(
  ring: readonly { readonly token: bigint; readonly node: string }[],
  units: ReadonlyMap<string, Unit>,
): Vnode {
  const vnodes = ring.map(
    ({ token, node }) => ({ token, unit: units.get(node)!, start: token, threshold: token, ownership: 0 }) as Vnode,
  )
  vnodes.forEach((vnode, i) => {
    vnode.prev = vnodes[(i + vnodes.length - 1) % vnodes.length]!
    vnode.next = vnodes[(i + 1) % vnodes.length]!
  })
  return vnodes[0]!
}

function createCandidates(first: Vnode, unit: Unit, ownership: number, replicas: number): Candidate {
  const candidates: Candidate[] = []
  for (let vnode = first; ; ) {
    const token = computeTokenMidpoint(vnode.prev.token, vnode.token)
    const candidate = { token, unit, start: token, threshold: token, ownership, split: vnode } as Candidate
    populateRange(candidate, vnode.prev, unit.group, replicas)
    candidates.push(candidate)
    vnode = vnode.next
    if (vnode === first) break
  }
  candidates.forEach((candidate, i) => {
    candidate.prev = candidates[(i + candidates.length - 1) % candidates.length]!
    candidate.next = candidates[(i + 1) % candidates.length]!
  })
  return candidates[0]!
}

/**
 * Sets the start and the threshold of a token's replicated range. Walking backward, the range starts at the first token
 * of the `replicas`-th distinct group, or of the token's own group.
 */
function populateRange(info: TokenInfo, previous: Vnode, newGroup: Group, replicas: number): void {
  const ownGroup = info.unit.group
  const visited: Group[] = []
  let start: bigint
  let threshold = info.token
  let group: Group
  for (let vnode = previous; ; vnode = vnode.prev) {
    start = vnode.token
    group = vnode.unit.group
    if (group.populated) continue
    group.populated = true
    visited.push(group)
    if (visited.length >= replicas) break
    threshold = start
    if (group === ownGroup) break
  }
  if (newGroup === ownGroup) threshold = info.token
  else if (newGroup !== group && newGroup.populated) threshold = start
  for (const visitedGroup of visited) visitedGroup.populated = false
  info.threshold = threshold
  info.start = start
}

function updateOwnership(vnode: Vnode, previous: Vnode, newGroup: Group, replicas: number): void {
  populateRange(vnode, previous, newGroup, replicas)
  const ownership = computeRangeSize(vnode.start, vnode.token)
  const oldOwnership = vnode.ownership
  vnode.ownership = ownership
  vnode.unit.ownership += ownership - oldOwnership
}

/** Inserts a candidate into the ring and updates the replicated ranges of the tokens after it. */
function confirmCandidate(chosen: Candidate, newUnit: Unit, replicas: number): void {
  const { split } = chosen
  const prev = split.prev
  const vnode: Vnode = {
    token: chosen.token,
    unit: newUnit,
    start: chosen.token,
    threshold: chosen.token,
    ownership: chosen.ownership,
    prev,
    next: split,
  }
  prev.next = vnode
  split.prev = vnode
  updateOwnership(vnode, prev, newUnit.group, replicas)
  const visited: Group[] = []
  let candidate = chosen
  for (let current = vnode.next; visited.length < replicas; current = current.next) {
    candidate = candidate.next
    populateRange(candidate, candidate.split.prev, newUnit.group, replicas)
    const { group } = current.unit
    if (group.seen) continue
    group.seen = true
    visited.push(group)
    updateOwnership(current, current.prev, newUnit.group, replicas)
  }
  for (const group of visited) group.seen = false
}

const square = (x: number) => x * x

/** Returns how much the variance of ownership, per token and per unit, decreases if the candidate is taken. */
function evaluateImprovement(
  candidate: Candidate,
  optimal: number,
  newUnitMultiplier: number,
  replicas: number,
): number {
  let chain = candidate.unit
  const adjust = (info: TokenInfo, start: bigint): number => {
    const { unit } = info
    const oldOwnership = info.ownership
    const ownership = computeRangeSize(start, info.token)
    const difference = ownership - oldOwnership
    if (unit.previous === undefined) {
      unit.adjustedOwnership = unit.ownership + difference
      unit.previous = chain
      chain = unit
    } else unit.adjustedOwnership += difference
    return (square(ownership - optimal) - square(oldOwnership - optimal)) / square(unit.tokenCount)
  }

  let tokenChange = adjust(candidate, candidate.start)
  const visited: Group[] = []
  for (let vnode = candidate.split; visited.length < replicas; vnode = vnode.next) {
    const { group } = vnode.unit
    if (group.seen) continue
    group.seen = true
    visited.push(group)
    tokenChange += adjust(vnode, pickFurthest(vnode.threshold, candidate.token, vnode.token))
  }
  for (const group of visited) group.seen = false

  let unitChange = 0
  for (;;) {
    const change =
      square(chain.adjustedOwnership / chain.tokenCount - optimal) -
      square(chain.ownership / chain.tokenCount - optimal)
    const previous = chain.previous!
    chain.previous = undefined
    if (chain === previous) {
      unitChange += change * newUnitMultiplier
      break
    }
    unitChange += change
    chain = previous
  }
  return -(tokenChange + unitChange)
}

/**
 * Returns whichever of `a` and `b` is further before `target`. A token that equals `target` is never chosen over
 * another.
 */
function pickFurthest(a: bigint, b: bigint, target: bigint): bigint {
  if (a === target) return b
  if (b === target) return a
  return computeRangeSize(a, target) > computeRangeSize(b, target) ? a : b
}
