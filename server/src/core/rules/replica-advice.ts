/** Advice for a consistency level that lacks replicas. What helps depends on the level and on the number of nodes. */

import type { ReplicaShortage } from '../analysis/failure/single-points-of-failure.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  isLocalLevel,
  isSerialLevel,
} from '../analysis/requests/consistency-level.ts'
import { getDatacenterRf, type RingReplication } from '../analysis/ring/cluster-topology.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { type Cluster, isClusterComplete } from '../model/cluster/cluster.ts'

/** The smallest replication factor whose quorum tolerates one replica down. */
export const recommendedRf = 3

/** Follows any advice to add or move replicas, because the new replicas start empty. */
export const unrepairedReadsWarning = 'Until the repair has finished, reads can miss existing data.'

export interface ReplicaAdviceQuery {
  readonly cluster: Cluster
  readonly replication: RingReplication
  readonly level: ConsistencyLevel
}

/** Levels that wait for a fixed number of replicas, whatever the replication factor is. */
const fixedReplicaCounts: Partial<Record<ConsistencyLevel, number>> = { ONE: 1, LOCAL_ONE: 1, TWO: 2, THREE: 3 }

/**
 * Returns advice on how to tolerate one node down. `shortages` are the replicas that the request lacks while one node
 * is down.
 */
export function adviseOnNodeFailure(request: ReplicaAdviceQuery, shortages: readonly ReplicaShortage[]): string {
  const { cluster, replication, level } = request
  if (level === 'ALL') {
    const advice = 'ALL needs every replica, so no replication factor helps.'
    if (getCurrentRf(replication, null) >= recommendedRf) return `${advice} Use QUORUM instead.`
    return joinSentences(advice, 'Use QUORUM instead, which needs RF 3.', adviseOnRf(request, [null], recommendedRf))
  }
  if (replication.kind === 'simple' && isLocalLevel(level) && cluster.datacenters.length > 1)
    return `Use NetworkTopologyStrategy with RF 3 in each datacenter, then run a full repair. ${unrepairedReadsWarning}`
  const fixedCount = fixedReplicaCounts[level]
  const datacenters = [...new Set(shortages.map(({ datacenter }) => datacenter))]
  return adviseOnRf(request, datacenters, fixedCount === undefined ? recommendedRf : fixedCount + 1)
}

/** Finds the strongest consistency level that succeeds with the same replicas while one node is down. */
export function findWeakerLevel(
  request: ReplicaAdviceQuery,
  shortages: readonly ReplicaShortage[],
): ConsistencyLevel | undefined {
  const { replication, level } = request
  if (isSerialLevel(level) || shortages.some(({ remaining }) => remaining === 0)) return undefined
  const hasQuorum = shortages.every(
    ({ datacenter, remaining }) => remaining >= computeQuorum(getCurrentRf(replication, datacenter)),
  )
  if (hasQuorum && level !== 'QUORUM' && shortages.every(({ datacenter }) => datacenter === null)) return 'QUORUM'
  return shortages.some(({ datacenter }) => datacenter === null) ? 'ONE' : 'LOCAL_ONE'
}

/** Returns advice for a consistency level that fails even with every node up. */
export function adviseOnUnmetLevel(
  request: ReplicaAdviceQuery,
  { datacenter, needed, remaining }: ReplicaShortage,
): string {
  if (remaining === 0) return msg`Add replicas${datacenter !== null && ` in datacenter ${datacenter}`}.`
  if (fixedReplicaCounts[request.level] !== undefined) return adviseOnRf(request, [datacenter], needed)
  return 'Add nodes, or lower the replication factor to the number of nodes.'
}

/**
 * Returns advice on how to reach `targetRf` replicas in each of `datacenters`, where null stands for the whole cluster.
 */
export function adviseOnRf(
  { cluster, replication }: Pick<ReplicaAdviceQuery, 'cluster' | 'replication'>,
  datacenters: readonly (string | null)[],
  targetRf: number,
): string {
  const names = datacenters.filter(name => name !== null)
  const isPerDatacenter = names.length > 0 && replication.kind !== 'simple'
  const isTotal = !isPerDatacenter && replication.kind !== 'simple' && replication.rfByDatacenter.size > 1
  const subject = msg`the ${isTotal && 'total '}replication factor${isPerDatacenter && msg` in ${names}`}`
  const currentRf = Math.min(...datacenters.map(name => getCurrentRf(replication, name)))
  const neededNodes = Math.max(targetRf, currentRf)
  const tooSmall = datacenters.filter(name => isClusterComplete(cluster) && countNodes(cluster, name) < neededNodes)
  if (tooSmall.length === 0)
    return currentRf < targetRf
      ? msg`Raise ${subject} to ${targetRf}, then run a full repair. ${unrepairedReadsWarning}`
      : 'Use a consistency level that needs fewer replicas.'
  const locationClause = tooSmall.includes(null) ? 'the cluster has' : msg`${tooSmall as string[]} [has|each have]`
  const raiseClause = currentRf < targetRf && msg`, then raise ${subject} to ${targetRf} and run a full repair`
  return joinSentences(
    msg`Add nodes until ${locationClause} at least ${neededNodes}${raiseClause}.`,
    raiseClause && unrepairedReadsWarning,
  )
}

export function getCurrentRf(replication: RingReplication, datacenter: string | null): number {
  if (replication.kind === 'simple') return replication.rf.total
  if (datacenter !== null) return getDatacenterRf(replication, datacenter)
  return [...replication.rfByDatacenter.values()].reduce((sum, { total }) => sum + total, 0)
}

function countNodes({ nodes, datacenters }: Cluster, datacenter: string | null): number {
  return datacenter === null ? nodes.length : (datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0)
}
