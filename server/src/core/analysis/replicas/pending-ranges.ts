/**
 * The pending replicas of each token range: the nodes that receive its writes because they will hold it once a node has
 * joined, left or moved (TokenMetadata.calculatePendingRanges).
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import { createTopology, getReplicationKey } from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { buildTokenRing, findRingPosition } from '../ring/token-ring.ts'
import type { RangeState } from './range-states.ts'
import { getReplicasAtRingPosition, getTokenReplicas, placeReplicas } from './replica-placement.ts'

/** A node that changes the ring. Until it has finished, reads use the old replicas. */
export interface TopologyChange {
  readonly node: number
  /** A `replacing` node stands in the ring for the dead node whose tokens it takes. */
  readonly kind: 'joining' | 'replacing' | 'leaving' | 'moving'
  /** The tokens of a joining node, if they are known. */
  readonly tokens?: readonly bigint[]
}

export interface PendingRange extends RangeState {
  readonly pending: readonly number[]
}

/**
 * Lists the ranges that have pending replicas, with one entry for all that have the same nodes. Returns undefined if
 * the tokens of a joining node or the target of a move are unknown.
 */
export const listPendingRanges = memoizeWithKey(
  (
    ring: TokenRing,
    replication: RingReplication,
    changes: readonly TopologyChange[],
  ): readonly PendingRange[] | undefined => {
    if (changes.some(({ kind, tokens }) => kind === 'moving' || (kind === 'joining' && !tokens))) return undefined

    const select = (kind: TopologyChange['kind']) => changes.filter(change => change.kind === kind)
    const [joining, leaving, replacing] = [select('joining'), select('leaving'), select('replacing')]
    const current = placeReplicas(ring, replication)
    const place = (joiner?: TopologyChange) => placeReplicas(buildFutureRing(ring, leaving, joiner), replication)
    const afterLeaving = leaving.length > 0 ? place() : undefined
    const afterJoining = joining.map(joiner => ({ node: joiner.node, placement: place(joiner) }))

    const { tokens, shares } = addBoundaries(ring, joining)
    const ranges = new Map<string, PendingRange>()
    for (const [index, token] of tokens.entries()) {
      const position = findRingPosition(ring, token)
      const replicas = getReplicasAtRingPosition(current, position)
      const pending = [
        ...(afterLeaving ? getTokenReplicas(afterLeaving, token).filter(node => !replicas.includes(node)) : []),
        ...afterJoining.flatMap(({ node, placement }) =>
          getTokenReplicas(placement, token).includes(node) ? node : [],
        ),
        ...replacing.flatMap(({ node }) => (replicas.includes(node) ? node : [])),
      ]
      if (pending.length === 0) continue

      const key = `${replicas} ${pending}`
      const share = (ranges.get(key)?.share ?? 0) + (shares?.[index] ?? 1 / tokens.length)
      const isFull = replicas.map((_, slot) => !current.transient?.[position * current.replicaCount + slot])
      ranges.set(key, { share, position, replicas, isFull, pending })
    }

    return [...ranges.values()]
  },
  (ring, replication, changes) => [
    ring,
    getReplicationKey(replication),
    JSON.stringify(changes.map(({ node, kind, tokens }) => `${node} ${kind} ${tokens}`)),
  ],
)

/** Cassandra adds each joining node alone to the ring without the leaving ones. */
function buildFutureRing(
  { topology, partitioner }: TokenRing,
  leaving: readonly TopologyChange[],
  joiner: TopologyChange | undefined,
): TokenRing {
  const taken = new Set(joiner?.tokens)
  const nodes = topology.nodes.map((node, index) => {
    const kept = leaving.some(change => change.node === index) ? [] : (node.tokens ?? [])
    return { ...node, tokens: index === joiner?.node ? [...taken] : kept.filter(token => !taken.has(token)) }
  })
  return buildTokenRing(createTopology(nodes), partitioner)
}

/** The tokens of the joining nodes split the ranges that they fall into. */
function addBoundaries({ topology, partitioner }: TokenRing, joining: readonly TopologyChange[]): TokenRing {
  const nodes = topology.nodes.map((node, index) => ({
    ...node,
    tokens: joining.find(change => change.node === index)?.tokens ?? node.tokens ?? [],
  }))
  return buildTokenRing(createTopology(nodes), partitioner)
}
