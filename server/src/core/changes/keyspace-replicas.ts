/** The state of one keyspace's replicas, and how replication changes and data operations transform it. */

import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import type { DataOperation, ReadRestriction } from './data-operation.ts'
import {
  countMissing,
  createFullHolders,
  fillGroup,
  type Holders,
  listRequiredReplicas,
  type ReplicaCounts,
  redistributeHolders,
  removeHolders,
  sumReplicas,
  wholeRing,
} from './replica-holders.ts'
import type { ClientAccess, KeyspaceLayout, ReplicaLayout } from './replica-layout.ts'

/** The nodes that are in the ring at one moment. */
export type RingMembers = Pick<ReplicaLayout, 'datacenterByNode' | 'isComplete' | 'isPlacementSameInBothStrategies'>

export interface TrackedData {
  /** Undefined for old data, which reached every replica long ago. A replica without it is empty. */
  readonly write: ClientAccess | undefined
  readonly holders: Holders
}

export interface KeyspaceReplicas {
  readonly replication: RingReplication
  readonly counts: ReplicaCounts
  /** Old data first, then the unrepaired writes of each kind of client. */
  readonly data: readonly TrackedData[]
  readonly readRestriction: ReadRestriction
  /** A replacement affects only the ranges of its nodes, so a repair of these nodes restores the earlier state. */
  readonly beforeReplacement?: { readonly nodes: readonly string[]; readonly data: readonly TrackedData[] } | undefined
}

export function listGroupNodes({ datacenterByNode }: RingMembers, group: string): readonly string[] {
  return [...datacenterByNode].flatMap(([node, datacenter]) =>
    group === wholeRing || datacenter === group ? node : [],
  )
}

function countReplicas(replication: RingReplication, ring: RingMembers): ReplicaCounts {
  const factors =
    replication.kind === 'simple' ? [[wholeRing, replication.rf] as const] : [...replication.rfByDatacenter]
  const counts = factors.map(([group, { total, transient }]) => {
    const nodeCount = ring.isComplete ? listGroupNodes(ring, group).length : Number.POSITIVE_INFINITY
    return [group, Math.min(total - transient, nodeCount)] as const
  })
  return new Map(counts.filter(([, count]) => count > 0))
}

export function createKeyspaceReplicas(
  { replication, writes }: KeyspaceLayout,
  layout: ReplicaLayout,
): KeyspaceReplicas {
  const counts = countReplicas(replication, layout)
  const established = new Map([...counts].filter(([group]) => !layout.joiningDatacenters.has(group)))
  const recent = writes
    .map(write => ({ write, holders: listRequiredReplicas(write, replication, counts) }))
    .filter(({ holders }) => holders.every(({ groups, count }) => count <= sumReplicas(counts, groups)))
  const old = { write: undefined, holders: createFullHolders(established.size > 0 ? established : counts) }
  return { replication, counts, data: [old, ...recent], readRestriction: 'normal' }
}

function mapHolders(state: KeyspaceReplicas, update: (holders: Holders) => Holders): KeyspaceReplicas {
  const data = state.data.map(({ write, holders }) => ({ write, holders: update(holders) }))
  return { ...state, data, beforeReplacement: undefined }
}

/** Applies a new replication or a new number of nodes. Added replicas are empty. */
export function replaceReplication(
  state: KeyspaceReplicas,
  replication: RingReplication,
  ring: RingMembers,
): KeyspaceReplicas {
  const counts = countReplicas(replication, ring)
  const next = { ...state, replication, counts }
  if (replication.kind !== state.replication.kind) {
    const removed = sumReplicas(state.counts) - countKeptReplicas(state.counts, counts, ring)
    return mapHolders(next, holders => redistributeHolders(holders, counts, removed))
  }
  return [...state.counts].reduce<KeyspaceReplicas>((result, [group, count]) => {
    const removed = count - (counts.get(group) ?? 0)
    return removed > 0 ? mapHolders(result, holders => removeHolders(holders, group, removed)) : result
  }, next)
}

/**
 * Counts the replicas that a change of strategy is certain to keep. Both strategies choose the node that owns the
 * token, provided that its datacenter has replicas.
 */
function countKeptReplicas(before: ReplicaCounts, after: ReplicaCounts, ring: RingMembers): number {
  const [oldTotal, newTotal] = [sumReplicas(before), sumReplicas(after)]
  if (ring.isPlacementSameInBothStrategies) return Math.min(oldTotal, newTotal)
  const byDatacenter = before.has(wholeRing) ? after : before
  const keepsOwner = [...ring.datacenterByNode.values()].every(datacenter => byDatacenter.has(datacenter))
  const overlap = ring.isComplete ? oldTotal + newTotal - ring.datacenterByNode.size : 0
  return Math.max(overlap, Number(keepsOwner))
}

/** Counts the replicas of one range that `nodes` can hold in each group. */
function countReplicasOn(state: KeyspaceReplicas, nodes: readonly string[], ring: RingMembers): ReplicaCounts {
  const counts = [...state.counts].map(([group, count]) => {
    const affected = listGroupNodes(ring, group).filter(node => nodes.includes(node))
    return [group, Math.min(count, affected.length)] as const
  })
  return new Map(counts.filter(([, count]) => count > 0))
}

/** Empties the replicas on `nodes`, as when they join without streaming. */
export function emptyNodes(state: KeyspaceReplicas, nodes: readonly string[], ring: RingMembers): KeyspaceReplicas {
  return [...countReplicasOn(state, nodes, ring)].reduce(
    (result, [group, count]) => mapHolders(result, holders => removeHolders(holders, group, count)),
    state,
  )
}

/**
 * Refills the replicas of dead nodes. Each range is streamed from one surviving replica, in the same datacenter if
 * possible, so the new replica has a write only if all of those have it.
 */
export function restreamNodes(state: KeyspaceReplicas, nodes: readonly string[], ring: RingMembers): KeyspaceReplicas {
  return [...countReplicasOn(state, nodes, ring)].reduce((result, [group, dead]) => {
    const { counts } = state
    const sources = counts.get(group)! > dead ? [group] : [...counts.keys()].filter(name => name !== group)
    return mapHolders(result, holders =>
      sources.length > 0 && countMissing(holders, counts, sources) === 0
        ? fillGroup(holders, counts, group)
        : removeHolders(holders, group, dead),
    )
  }, state)
}

/** Fills the replicas that a bootstrap adds to a group that had fewer nodes than its replication factor. */
export function fillBootstrappedReplicas(before: KeyspaceReplicas, after: KeyspaceReplicas): KeyspaceReplicas {
  return [...after.counts.keys()].reduce((result, group) => {
    if (before.counts.get(group) === after.counts.get(group)) return result
    const sources = before.counts.has(group) ? [group] : [...before.counts.keys()]
    return mapHolders(result, holders =>
      holders.length > 0 && countMissing(holders, before.counts, sources) === 0
        ? fillGroup(holders, after.counts, group)
        : holders,
    )
  }, after)
}

/**
 * Follows only the recent writes that survived a failure. Each is on at least one replica. Those that only the dead
 * nodes had were lost before the change.
 */
export function keepSurvivingWrites(state: KeyspaceReplicas): KeyspaceReplicas {
  const survivor = [{ groups: [...state.counts.keys()], count: 1 }]
  const data = state.data.map(entry =>
    entry.write && entry.holders.length === 0 ? { ...entry, holders: survivor } : entry,
  )
  return state.counts.size > 0 ? { ...state, data } : state
}

const listCoveredGroups = ({ counts }: KeyspaceReplicas, nodes: readonly string[], ring: RingMembers) =>
  [...counts.keys()].filter(group => listGroupNodes(ring, group).every(node => nodes.includes(node)))

/** A repair synchronizes all replicas of the ranges of its nodes, and the nodes of one group have every range. */
export function repairReplicas(
  state: KeyspaceReplicas,
  { nodes, isPrimaryRangeOnly }: Extract<DataOperation, { kind: 'repair' }>,
  ring: RingMembers,
): KeyspaceReplicas {
  const covered = listCoveredGroups(state, nodes, ring).filter(group => listGroupNodes(ring, group).length > 0)
  const populated = [...state.counts.keys()].filter(group => listGroupNodes(ring, group).length > 0)
  if (covered.length >= (isPrimaryRangeOnly ? populated.length : 1))
    return mapHolders(state, holders => (holders.length > 0 ? createFullHolders(state.counts) : holders))
  const { beforeReplacement } = state
  if (isPrimaryRangeOnly || !beforeReplacement?.nodes.every(node => nodes.includes(node))) return state
  const data = state.data.map((entry, index) => (entry.holders.length > 0 ? beforeReplacement.data[index]! : entry))
  return { ...state, data, beforeReplacement: undefined }
}

/** A rebuild copies each range from one replica, so the copy has a write only if every replica of the source has it. */
export function rebuildReplicas(
  state: KeyspaceReplicas,
  { nodes, sourceDatacenter }: Extract<DataOperation, { kind: 'rebuild' }>,
  ring: RingMembers,
): KeyspaceReplicas {
  const { counts } = state
  if (!counts.has(sourceDatacenter)) return state
  const targets = listCoveredGroups(state, nodes, ring)
  return mapHolders(state, holders =>
    countMissing(holders, counts, [sourceDatacenter]) === 0
      ? targets.reduce((result, group) => fillGroup(result, counts, group), holders)
      : holders,
  )
}
