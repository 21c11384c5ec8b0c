/** Types and replica counts shared by the single-failure analyses of both replication strategies. */

import { sumBy } from '../../collections/lists.ts'
import type { FailureKind } from '../network/failure-kinds.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import { countNeededReplicas, evaluateRequirements } from '../requests/request-result.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'

export type SingleFailureKind = 'node' | 'rack' | 'datacenter'

export interface SinglePointOfFailure {
  /** Entries for tunnels and gateways are created by callers that know the network. */
  readonly kind: Exclude<FailureKind, 'zone' | 'link'>
  /** The datacenter of the failed unit. For a tunnel or gateway, the client's datacenter. */
  readonly datacenter: string
  /**
   * The names of the critical units. If `certainty` is not `exact`, the tokens may decide which one of them is
   * critical. Empty for nodes, where it means any node.
   */
  readonly units: readonly string[]
  /**
   * `exact`: with the actual tokens. `certain`: for some unit and range in every token assignment. `possible`: in some
   * token assignment.
   */
  readonly certainty: 'exact' | 'certain' | 'possible'
  /**
   * The replicas of one range that fail with the unit in the worst case, out of `placed` in that datacenter (with
   * SimpleStrategy, in the whole cluster).
   */
  readonly failedReplicas: number
  readonly placed: number
  /** The replica shortage that the failure causes. */
  readonly short: ReplicaShortage
  /** The share of the ring that the worst unit makes unavailable. Undefined unless it is known exactly. */
  readonly share: number | undefined
  /** The replicas suffice, but the clients have no other node to connect to. */
  readonly isOnlyCoordinator?: true
}

export interface ReplicaShortage {
  /** Null if replicas in any datacenter count. */
  readonly datacenter: string | null
  readonly needed: number
  readonly remaining: number
  /** The datacenter is joining, so its replicas have no data yet. */
  readonly joining?: true
}

/** The number of replicas of each range, by datacenter and in total, without a failure. */
export interface ReplicaCounts {
  readonly byDatacenter: ReadonlyMap<string, number>
  readonly total: number
}

/**
 * Counts the replicas of each range. If `isComplete` is false, the cluster may have more nodes than are known, so the
 * RF is not capped by the number of nodes.
 */
export function countReplicasPerRange(
  topology: ClusterTopology,
  replication: RingReplication,
  isComplete: boolean,
): ReplicaCounts {
  const countOwners = (name: string) => topology.ownersByDatacenter[topology.datacenters.indexOf(name)]?.length ?? 0
  if (replication.kind === 'simple') {
    const ownerCount = sumBy(topology.ownersByDatacenter, owners => owners.length)
    const total = isComplete ? Math.min(replication.rf.total, ownerCount) : replication.rf.total
    const [only] = topology.datacenters
    // In a cluster with one datacenter, every replica is local.
    return { byDatacenter: new Map(isComplete && topology.datacenters.length === 1 ? [[only!, total]] : []), total }
  }
  const byDatacenter = new Map<string, number>()
  let total = 0
  for (const name of replication.rfByDatacenter.keys()) {
    const rf = getDatacenterRf(replication, name)
    const placed = isComplete ? Math.min(rf, countOwners(name)) : rf
    byDatacenter.set(name, placed)
    total += placed
  }
  return { byDatacenter, total }
}

/** Finds a request's first shortage for the given replica counts. Returns undefined if the request succeeds. */
export function findReplicaShortage(
  requirements: readonly RequestRequirement[],
  alive: (datacenter: string | null) => number,
  placed: (datacenter: string | null) => number,
): ReplicaShortage | undefined {
  const view = { alive, placed, fullAlive: alive, localNodes: 2, localAlive: 2, reachesAllNodes: true }
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas' || evaluateRequirements([requirement], view).kind === 'ok') continue
    for (const clause of requirement.clauses) {
      const needed = countNeededReplicas(clause.needed, placed(clause.datacenter))
      const remaining = alive(clause.datacenter)
      if (remaining < needed) return { datacenter: clause.datacenter, needed, remaining }
    }
    return { datacenter: null, needed: requirement.counterBlockFor ?? 1, remaining: 0 }
  }
  return undefined
}

/** Returns a function that counts the replicas in a datacenter or, for null, in all datacenters. */
export const createReplicaCounter = (counts: ReplicaCounts) => (datacenter: string | null) =>
  datacenter === null ? counts.total : (counts.byDatacenter.get(datacenter) ?? 0)

/**
 * Finds a request's shortage without any failure. Returns undefined for SimpleStrategy if only local replicas count,
 * because the result then depends on the key.
 */
export function findShortageWhenHealthy(
  replication: RingReplication,
  counts: ReplicaCounts,
  requirements: readonly RequestRequirement[],
): ReplicaShortage | undefined {
  if (replication.kind === 'simple' && hasPerDatacenterRequirement(requirements) && counts.byDatacenter.size === 0)
    return undefined
  return findReplicaShortage(requirements, createReplicaCounter(counts), createReplicaCounter(counts))
}

/** Returns whether some requirement counts only the replicas in one datacenter. */
export function hasPerDatacenterRequirement(requirements: readonly RequestRequirement[]): boolean {
  return requirements.some(
    requirement => requirement.kind === 'replicas' && requirement.clauses.some(clause => clause.datacenter !== null),
  )
}

export interface SingleFailureQuery {
  readonly topology: ClusterTopology
  /** Undefined if the tokens are unknown. */
  readonly ring: TokenRing | undefined
  readonly replication: RingReplication
  readonly requirements: readonly RequestRequirement[]
  /** Whether every node is known. If not, racks are not analyzed. */
  readonly isComplete: boolean
  /** Datacenters in which some racks are unknown. */
  readonly datacentersWithUnknownRacks: ReadonlySet<string>
  /** This datacenter is not a failure unit. */
  readonly clientDatacenter: string | undefined
}
