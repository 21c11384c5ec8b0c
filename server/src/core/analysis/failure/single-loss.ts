/** Types and replica counts shared by the single-failure analyses of both replication strategies. */

import { countNeededReplicas, countNonEmptyReplicas, evaluateRequirements } from '../requests/request-answer.ts'
import type { Requirement } from '../requests/request-checks.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'

export type SingleFailureKind = 'node' | 'rack' | 'datacenter'

export interface SinglePointOfFailure {
  /** Tunnels and gateways are told by whoever knows the network. */
  readonly kind: SingleFailureKind | 'tunnel' | 'gateway'
  /** Datacenter of the lost thing; of a tunnel or gateway, the clients' own. */
  readonly datacenter: string
  /**
   * Racks or nodes that are fatal, by name; one of them where tokens are unknown and `certainty` is not exact. Empty
   * for nodes: any one.
   */
  readonly units: readonly string[]
  /**
   * exact: with the tokens as they are. certain: for every assignment of tokens, some unit and some range. possible:
   * for some assignment.
   */
  readonly certainty: 'exact' | 'certain' | 'possible'
  /**
   * Copies of one range that go with it, in the worst case, of `placed` in that datacenter (SimpleStrategy: anywhere).
   */
  readonly failedReplicas: number
  readonly placed: number
  /** What the request then lacks. */
  readonly short: ReplicaShortage
  /** Share of the ring that the worst unit leaves unserved; undefined unless exact. */
  readonly share: number | undefined
}

export interface ReplicaShortage {
  /** null: anywhere. */
  readonly datacenter: string | null
  readonly needed: number
  readonly remaining: number
  /** The datacenter is joining: its copies hold nothing yet. */
  readonly joining?: true
}

/** Copies of a range by datacenter with nothing lost. */
export interface ReplicaCounts {
  readonly byDatacenter: ReadonlyMap<string, number>
  readonly total: number
}

/**
 * Copies that are placed. `complete` false: the cluster may have more nodes than are known, so the factor counts.
 */
export function countReplicasPerRange(
  topology: ClusterTopology,
  replication: RingReplication,
  isComplete: boolean,
): ReplicaCounts {
  const countOwners = (name: string) => topology.ownersByDatacenter[topology.datacenters.indexOf(name)]?.length ?? 0
  if (replication.kind === 'simple') {
    const ownerCount = topology.ownersByDatacenter.reduce((sum, owners) => sum + owners.length, 0)
    const total = isComplete ? Math.min(replication.rf.total, ownerCount) : replication.rf.total
    const [only] = topology.datacenters
    // In a cluster of one datacenter every copy is local.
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

/** The first shortage of a request when the copies of a range are so many; undefined when it is served. */
export function findShortage(
  requirements: readonly Requirement[],
  alive: (datacenter: string | null) => number,
  placed: (datacenter: string | null) => number,
): ReplicaShortage | undefined {
  const view = { alive, placed, fullAlive: alive, localNodes: 2, localAlive: 2, reachesAllNodes: true }
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas' || evaluateRequirements([requirement], view).kind === 'ok') continue
    for (const clause of requirement.clauses) {
      const needed = countNeededReplicas(clause.needed, placed(clause.datacenter))
      const remaining = countNonEmptyReplicas(requirement, alive, clause.datacenter)
      if (remaining < needed) return { datacenter: clause.datacenter, needed, remaining }
    }
    return { datacenter: null, needed: requirement.counterBlockFor ?? 1, remaining: 0 }
  }
  return undefined
}

export const createReplicaCounter = (counts: ReplicaCounts) => (datacenter: string | null) =>
  datacenter === null ? counts.total : (counts.byDatacenter.get(datacenter) ?? 0)

/**
 * What a request lacks with nothing lost. Undefined for SimpleStrategy where local copies count: it depends on the key.
 */
export function findShortageWhenHealthy(
  replication: RingReplication,
  counts: ReplicaCounts,
  requirements: readonly Requirement[],
): ReplicaShortage | undefined {
  if (replication.kind === 'simple' && hasDatacenterClause(requirements) && counts.byDatacenter.size === 0)
    return undefined
  return findShortage(requirements, createReplicaCounter(counts), createReplicaCounter(counts))
}

/** Whether a check counts the replicas of one datacenter alone. */
export function hasDatacenterClause(requirements: readonly Requirement[]): boolean {
  return requirements.some(
    requirement => requirement.kind === 'replicas' && requirement.clauses.some(clause => clause.datacenter !== null),
  )
}

export interface SingleFailureQuery {
  readonly topology: ClusterTopology
  /** Missing when tokens are not known. */
  readonly ring: TokenRing | undefined
  readonly replication: RingReplication
  readonly requirements: readonly Requirement[]
  /** Every node is known; without, racks are not judged. */
  readonly isComplete: boolean
  /** Datacenters whose racks are not all known. */
  readonly datacentersWithUnknownRacks: ReadonlySet<string>
  /** The clients' own, which is not lost as a datacenter. */
  readonly clientDatacenter: string | undefined
}
