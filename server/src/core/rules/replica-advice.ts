/** Advice for a consistency level that lacks replicas. What helps depends on the level and on the number of nodes. */

import type { Shortage } from '../analysis/failure/single-loss.ts'
import { type ConsistencyLevel, isLocal, isSerial, quorumOf } from '../analysis/requests/consistency-level.ts'
import { factorIn, type PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { say, sentences } from '../format/say.ts'
import { type Cluster, isComplete } from '../model/cluster/cluster.ts'

/** The smallest replication factor whose quorum tolerates one replica down. */
export const recommendedFactor = 3

export interface ReplicatedRequest {
  readonly cluster: Cluster
  readonly replication: PlacedReplication
  readonly level: ConsistencyLevel
}

/** Levels that wait for a fixed number of replicas, whatever the replication factor is. */
const fixedReplicaCounts: Partial<Record<ConsistencyLevel, number>> = { ONE: 1, LOCAL_ONE: 1, TWO: 2, THREE: 3 }

/** How to tolerate one node down. `shortages` are what the request lacks while one node is down. */
export function adviseOnNodeFailure(request: ReplicatedRequest, shortages: readonly Shortage[]): string {
  const { cluster, replication, level } = request
  if (level === 'ALL') {
    const advice = 'ALL needs every replica, so no replication factor helps.'
    if (currentFactor(replication, null) >= recommendedFactor) return `${advice} Use QUORUM instead.`
    return sentences(
      advice,
      'Use QUORUM instead, which needs RF 3.',
      adviseOnFactor(request, [null], recommendedFactor),
    )
  }
  if (replication.kind === 'simple' && isLocal(level) && cluster.datacenters.length > 1)
    return 'Use NetworkTopologyStrategy with RF 3 in each datacenter, then run a full repair.'
  const fixedCount = fixedReplicaCounts[level]
  const datacenters = [...new Set(shortages.map(({ datacenter }) => datacenter))]
  return adviseOnFactor(request, datacenters, fixedCount === undefined ? recommendedFactor : fixedCount + 1)
}

/** The strongest level that succeeds with the same replicas while one node is down, if there is one. */
export function findWeakerLevel(
  request: ReplicatedRequest,
  shortages: readonly Shortage[],
): ConsistencyLevel | undefined {
  const { replication, level } = request
  if (isSerial(level) || shortages.some(({ left }) => left === 0)) return undefined
  const hasQuorum = shortages.every(({ datacenter, left }) => left >= quorumOf(currentFactor(replication, datacenter)))
  if (hasQuorum && level !== 'QUORUM' && shortages.every(({ datacenter }) => datacenter === null)) return 'QUORUM'
  return shortages.some(({ datacenter }) => datacenter === null) ? 'ONE' : 'LOCAL_ONE'
}

/** How to meet a level that fails with every node up. */
export function adviseOnUnmetLevel(request: ReplicatedRequest, { datacenter, needed, left }: Shortage): string {
  if (left === 0) return say`Add replicas${datacenter !== null && ` in ${datacenter}`}.`
  if (fixedReplicaCounts[request.level] !== undefined) return adviseOnFactor(request, [datacenter], needed)
  return 'Add nodes, or lower the replication factor to the number of nodes.'
}

/** How to reach `factor` replicas in each of `datacenters`, where null stands for the whole cluster. */
export function adviseOnFactor(
  { cluster, replication }: Pick<ReplicatedRequest, 'cluster' | 'replication'>,
  datacenters: readonly (string | null)[],
  factor: number,
): string {
  const names = datacenters.filter(name => name !== null)
  const isPerDatacenter = names.length > 0 && replication.kind !== 'simple'
  const isTotal = !isPerDatacenter && replication.kind !== 'simple' && replication.factors.size > 1
  const subject = say`the ${isTotal && 'total '}replication factor${isPerDatacenter && say` in ${names}`}`
  const current = Math.min(...datacenters.map(name => currentFactor(replication, name)))
  const neededNodes = Math.max(factor, current)
  const tooSmall = datacenters.filter(name => isComplete(cluster) && countNodes(cluster, name) < neededNodes)
  if (tooSmall.length === 0)
    return current < factor
      ? say`Raise ${subject} to ${factor}, then run a full repair.`
      : 'Use a consistency level that needs fewer replicas.'
  const where = tooSmall.includes(null) ? 'the cluster has' : say`${tooSmall as string[]} [has|each have]`
  const raise = current < factor && say`, then raise ${subject} to ${factor} and run a full repair`
  return say`Add nodes until ${where} at least ${neededNodes}${raise}.`
}

function currentFactor(replication: PlacedReplication, datacenter: string | null): number {
  if (replication.kind === 'simple') return replication.factor.all
  if (datacenter !== null) return factorIn(replication, datacenter)
  return [...replication.factors.values()].reduce((sum, { all }) => sum + all, 0)
}

function countNodes({ nodes, datacenters }: Cluster, datacenter: string | null): number {
  return datacenter === null ? nodes.length : (datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0)
}
