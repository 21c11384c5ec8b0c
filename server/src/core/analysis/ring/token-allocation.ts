/**
 * Reproduces the tokens that `allocate_tokens_for_local_replication_factor` assigns to nodes that join one after
 * another, and those of the generatetokens tool. The results match Cassandra 4.0, 4.1 and 5.0.
 *
 * In Cassandra, only the very first token of an empty allocation ring is random. Here it is an argument.
 */

import { sumBy } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { computeEffectiveOwnership, placeReplicas } from '../replicas/replica-placement.ts'
import { formatTokenTakenError, formatTooFewRacksError } from './allocation-messages.ts'
import { createTopology, type RingNode } from './cluster-topology.ts'
import { createJavaMaxHeap, createJavaRandom } from './java-util.ts'
import { allocateReplicationAwareTokens } from './replication-aware-allocator.ts'
import { computeRangeSize, sortTokens, splitTokenRange } from './token-arithmetic.ts'
import { buildTokenRing } from './token-ring.ts'

export interface JoiningNode {
  readonly name: string
  readonly datacenter: string
  readonly rack: string
}

export interface TokenAllocationPlan {
  readonly nodes: readonly AllocatedNode[]
  /** The number of start tokens that were used. */
  readonly startsUsed: number
}

export type AllocatedNode = JoiningNode &
  (
    | { readonly kind: 'allocated'; readonly tokens: readonly bigint[] }
    /** The node will not start. `reason` is Cassandra's error message. */
    | { readonly kind: 'refused'; readonly reason: string }
  )

export interface TokenAllocationOptions {
  readonly localReplicationFactor: number
  readonly numTokens: number
  /** The first token of each empty allocation ring, used in order. Cassandra picks these at random. */
  readonly starts: readonly bigint[]
  /** Nodes that are already in the ring. */
  readonly existing?: readonly RingNode[]
  /**
   * `bootstrap` allocates as joining nodes do. `generatetokens` allocates as the tool does. The tool keeps the strategy
   * that it chose for each rack before that rack was in the ring, so its racks have no effect.
   */
  readonly mode: 'bootstrap' | 'generatetokens'
}

interface OwnedToken {
  readonly token: bigint
  readonly node: JoiningNode
}

interface AllocationStrategy {
  readonly replicas: number
  readonly byRack: boolean
  readonly inRing: (node: JoiningNode) => boolean
}

/** Allocates tokens for nodes in the order in which they join. */
export function allocateTokens(joining: readonly JoiningNode[], options: TokenAllocationOptions): TokenAllocationPlan {
  const ring: OwnedToken[] = (options.existing ?? []).flatMap(node =>
    (node.tokens ?? []).map(token => ({ token, node })),
  )
  const strategies = new Map<string, AllocationStrategy>()
  let startsUsed = 0
  const nextStart = () => options.starts[startsUsed++ % options.starts.length]!

  const nodes = joining.map((node): AllocatedNode => {
    const key = JSON.stringify([node.datacenter, node.rack])
    const previous = options.mode === 'generatetokens' ? strategies.get(key) : undefined
    const chosen = previous ? ok(previous) : chooseStrategy(ring, node, options.localReplicationFactor)
    if (!chosen.ok) return { ...node, kind: 'refused', reason: chosen.error }
    const strategy = chosen.value
    strategies.set(key, strategy)

    const allocationRing = sortByToken(ring.filter(entry => strategy.inRing(entry.node)))
    // The replication-aware allocator declines a ring with fewer nodes than replicas, or fewer tokens than `numTokens`.
    const proposed =
      strategy.replicas === 1
        ? allocateUnreplicatedTokens(allocationRing, options.numTokens, nextStart)
        : (allocateReplicationAwareTokens(
            allocationRing.map(entry => ({ token: entry.token, node: entry.node.name })),
            {
              newNode: node.name,
              getGroupName: createGroupLookup(allocationRing, node, strategy),
              replicas: strategy.replicas,
              numTokens: options.numTokens,
            },
          ) ?? splitWidestRanges(allocationRing, options.numTokens, nextStart))

    const ownerByToken = new Map(ring.map(entry => [entry.token, entry.node]))
    const tokens: bigint[] = []
    for (let token of proposed) {
      for (let owner = ownerByToken.get(token); owner; owner = ownerByToken.get(token)) {
        if (strategy.inRing(owner))
          return {
            ...node,
            kind: 'refused',
            reason: formatTokenTakenError(token, owner.name),
          }
        token++
      }
      tokens.push(token)
    }

    sortTokens(tokens)
    for (const token of tokens) ring.push({ token, node })
    return { ...node, kind: 'allocated', tokens }
  })
  return { nodes, startsUsed }
}

function sortByToken(ring: OwnedToken[]): OwnedToken[] {
  return ring.sort((a, b) => compareAscending(a.token, b.token))
}

function createGroupLookup(
  ring: readonly OwnedToken[],
  node: JoiningNode,
  strategy: AllocationStrategy,
): (name: string) => string {
  if (!strategy.byRack) return name => name
  const racks = new Map([
    ...ring.map(entry => [entry.node.name, entry.node.rack] as const),
    [node.name, node.rack] as const,
  ])
  return name => racks.get(name)!
}

/**
 * Returns the allocation strategy that Cassandra uses in this datacenter and rack, or its error message. A rack that is
 * not in the ring yet counts as the only rack.
 */
function chooseStrategy(
  ring: readonly OwnedToken[],
  { datacenter, rack }: JoiningNode,
  rf: number,
): Result<AllocationStrategy> {
  const racks = new Set(ring.filter(entry => entry.node.datacenter === datacenter).map(entry => entry.node.rack))
  const rackCount = racks.has(rack) ? racks.size : 1
  const isLocal = (node: JoiningNode) => node.datacenter === datacenter
  if (rf <= 1) return ok({ replicas: 1, byRack: false, inRing: isLocal })
  if (rackCount === rf) return ok({ replicas: 1, byRack: false, inRing: node => isLocal(node) && node.rack === rack })
  if (rackCount > rf) return ok({ replicas: rf, byRack: true, inRing: isLocal })
  if (rackCount === 1) return ok({ replicas: rf, byRack: false, inRing: isLocal })
  return err(formatTooFewRacksError(rackCount, datacenter, rf))
}

const minSplitRatio = 1.0 - 1.0 / Math.sqrt(5.0)
const maxSplitRatio = minSplitRatio + 0.075

/** Repeatedly splits the widest range. The first nodes of a ring get their tokens this way. */
function splitWidestRanges(ring: readonly OwnedToken[], numTokens: number, nextStart: () => bigint): readonly bigint[] {
  const random = createJavaRandom(ring.length)
  const allTokens = ring.map(entry => entry.token)
  const tokens: bigint[] = []
  if (allTokens.length === 0) {
    const token = nextStart()
    tokens.push(token)
    allTokens.push(token)
  }

  while (tokens.length < numTokens) {
    let widest = 0
    let widestIndex = 0
    for (let i = 0; i < allTokens.length; i++) {
      const size = computeRangeSize(allTokens[i === 0 ? allTokens.length - 1 : i - 1]!, allTokens[i]!)
      if (size > widest) {
        widest = size
        widestIndex = i
      }
    }

    const token = splitTokenRange(
      allTokens[widestIndex === 0 ? allTokens.length - 1 : widestIndex - 1]!,
      allTokens[widestIndex]!,
      minSplitRatio + (maxSplitRatio - minSplitRatio) * random(),
    )
    tokens.push(token)
    allTokens.push(token)
    sortTokens(allTokens)
  }
  return tokens
}

interface UnreplicatedUnit {
  ownership: number
  readonly tokens: ReturnType<typeof createJavaMaxHeap<UnreplicatedVnode>>
}

interface UnreplicatedVnode {
  readonly token: bigint
  previous: bigint
}

const maxTakeoverRatio = 0.9
const minTakeoverRatio = 1.0 - maxTakeoverRatio

/**
 * Allocates for a ring with one replica: the new node takes over part of the widest ranges of the nodes that own the
 * most.
 */
function allocateUnreplicatedTokens(
  ring: readonly OwnedToken[],
  numTokens: number,
  nextStart: () => bigint,
): readonly bigint[] {
  if (ring.length === 0 || numTokens > ring.length) return splitWidestRanges(ring, numTokens, nextStart)

  const units = new Map<string, UnreplicatedUnit>()
  ring.forEach(({ token, node: owner }, i) => {
    const unit = units.get(owner.name) ?? { ownership: 0, tokens: createJavaMaxHeap<UnreplicatedVnode>() }
    units.set(owner.name, unit)
    const previous = ring[i === 0 ? ring.length - 1 : i - 1]!.token
    const size = computeRangeSize(previous, token)
    unit.ownership += size
    unit.tokens.add(size, { token, previous })
  })

  const byOwnership = createJavaMaxHeap<UnreplicatedUnit>()
  for (const unit of units.values()) byOwnership.add(unit.ownership, unit)
  let targetAverage = 0
  let sum = 0
  const donors: { readonly weight: number; readonly value: UnreplicatedUnit }[] = []
  for (let i = 0; i < numTokens; i++) {
    const unit = byOwnership.peek()
    if (!unit) break
    sum += unit.weight
    const average = sum / (donors.length + 2)
    if (unit.weight <= average) break
    byOwnership.poll()
    donors.push(unit)
    targetAverage = average
  }

  const correction = Math.min(1.0, (numTokens + 1.0) / (units.size + 1.0))
  const spread = (targetAverage * correction * 2.0) / (2 * numTokens + 1)
  let target = targetAverage + spread / 2
  const step = spread / donors.length

  const tokens: bigint[] = []
  donors.forEach(({ weight, value: unit }, index) => {
    const count = Math.trunc(numTokens / donors.length) + (index < numTokens % donors.length ? 1 : 0)
    const widest: { readonly weight: number; readonly value: UnreplicatedVnode }[] = []
    let widestTotal = 0
    for (let i = 0; i < count; i++) {
      const vnode = unit.tokens.poll()
      if (!vnode) break
      widest.push(vnode)
      widestTotal += vnode.weight
      unit.ownership -= vnode.weight
    }

    const takeOver = weight - target
    for (const { value: vnode } of widest) {
      const slice =
        takeOver < widestTotal
          ? Math.min(maxTakeoverRatio, Math.max(minTakeoverRatio, takeOver / widestTotal))
          : maxTakeoverRatio
      const token = splitTokenRange(vnode.previous, vnode.token, slice)
      vnode.previous = token
      tokens.push(token)
    }
    target -= step
  })
  return tokens
}

/** The balance of a ring: each node's effective ownership, and the extremes relative to the mean of the datacenter. */
export interface RingBalance {
  readonly shares: readonly { readonly name: string; readonly share: number }[]
  /** The largest share divided by the mean share. */
  readonly maxRatio: number
  readonly minRatio: number
}

/**
 * Measures the effective ownership of a datacenter's nodes under NetworkTopologyStrategy with the given RF there. Lists
 * the nodes that have tokens, in the given order.
 */
export function measureRingBalance(nodes: readonly RingNode[], datacenter: string, rf: number): RingBalance {
  const topology = createTopology(nodes)
  const rfByDatacenter = new Map([[datacenter, { total: rf, transient: 0 }]])
  const ownership = computeEffectiveOwnership(
    placeReplicas(buildTokenRing(topology), { kind: 'networkTopology', rfByDatacenter }),
  )!
  const shares = nodes.flatMap((node, i) =>
    node.datacenter === datacenter && (node.tokens?.length ?? 0) > 0 ? [{ name: node.name, share: ownership[i]! }] : [],
  )
  const mean = sumBy(shares, entry => entry.share) / Math.max(1, shares.length)
  return {
    shares,
    maxRatio: mean === 0 ? 0 : Math.max(...shares.map(entry => entry.share)) / mean,
    minRatio: mean === 0 ? 0 : Math.min(...shares.map(entry => entry.share)) / mean,
  }
}

/** Converts the nodes of a plan that received tokens to ring nodes. */
export function listAllocatedNodes(plan: TokenAllocationPlan): readonly RingNode[] {
  return plan.nodes.flatMap(node =>
    node.kind === 'allocated'
      ? [
          {
            name: node.name,
            datacenter: node.datacenter,
            rack: node.rack,
            tokens: node.tokens,
            tokenCount: node.tokens.length,
          },
        ]
      : [],
  )
}
