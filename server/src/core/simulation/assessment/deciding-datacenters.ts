/**
 * Limits an outcome to what is known about the datacenters that decide it. One that is wholly up or wholly down has all
 * its replicas or none, whatever its nodes and racks are. So a doubt about it changes nothing.
 */

import { listGateways } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, type Replication } from '../../analysis/ring/cluster-topology.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge, hasAllRacks } from '../../model/cluster/knowledge.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import {
  hasEnoughReplicas,
  isAssumedDatacenter,
  type LimitedRequest,
  limitToReplicationMap,
  listSingleLostNodes,
  toUnknownOutcome,
} from './assumed-nodes.ts'
import type { ExplainedOutcome } from './simulate-failure.ts'

/** Checks whether only the replicas in the coordinator's own datacenter count. */
export const needsOneDatacenter = (
  { operation, level, commitLevel = level }: Pick<ExplainedOutcome, 'operation' | 'level' | 'commitLevel'>,
  { kind }: Replication,
): boolean => kind === 'networkTopology' && operation !== 'truncate' && [level, commitLevel].every(isLocalLevel)

export function limitToKnowledge(
  cluster: PreparedCluster,
  outcome: ExplainedOutcome,
  request: LimitedRequest,
): ExplainedOutcome {
  if (!cluster.hasAssumedNodes && hasAllRacks(cluster)) return outcome
  const datacenters = listDecidingDatacenters(outcome, request)

  // Where the failure splits no datacenter, the map alone gives the exact outcome.
  const isExact =
    datacenters !== 'all' &&
    datacenters.length > 0 &&
    !datacenters.some(datacenter => isAssumedDatacenter(cluster, datacenter))
  if (cluster.hasAssumedNodes && !isExact) return limitToReplicationMap(outcome, request)

  const deciding = datacenters === 'all' ? request.cluster.topology.datacenters : datacenters
  return limitToKnownRacks(cluster, outcome, request, deciding)
}

/** `all` includes the datacenters and nodes that nobody knows of. */
function listDecidingDatacenters(outcome: ExplainedOutcome, request: LimitedRequest): readonly string[] | 'all' {
  const { cluster, replication, failure } = request
  const { topology, network } = cluster
  const isLocal = needsOneDatacenter(outcome, replication)
  if (replication.kind !== 'networkTopology') return 'all'
  if (isLocal && outcome.verdict !== 'survives') return [outcome.clientDatacenter]

  // Any number of further nodes may be behind a lost gateway.
  if (network && listGateways(network).some(host => failure.hosts.has(host))) return 'all'

  const split = unique(listSingleLostNodes(topology, failure).map(node => topology.nodes[node]!.datacenter))
  return isLocal ? split.filter(name => name === outcome.clientDatacenter) : split
}

/**
 * The simulation puts the nodes of unknown rack into one rack of their own, but each may be in any. With db1 in r1 and
 * db2 in r2, it finds that db3 and db4 can be down together, although they may be in r1 and r2 too.
 */
function limitToKnownRacks(
  cluster: Cluster,
  outcome: ExplainedOutcome,
  request: LimitedRequest,
  deciding: readonly string[],
): ExplainedOutcome {
  const { replication, failure } = request
  const { topology } = request.cluster
  if (replication.kind !== 'networkTopology' || deciding.every(datacenter => hasAllRacks(cluster, datacenter)))
    return outcome
  if (listSingleLostNodes(topology, failure).length < 2) return outcome

  const listRacks = (nodes: readonly number[]): readonly string[] => nodes.map(node => topology.nodes[node]!.rack)
  const countKnown = (racks: readonly string[]): number => new Set(racks.filter(rack => rack !== '')).size
  const listOwners = (datacenter: string): readonly number[] =>
    topology.ownersByDatacenter[topology.indexByDatacenter.get(datacenter)!]!

  // With a known rack for each replica, no rack holds two replicas of a range.
  const countAtMost = (datacenter: string, lost: readonly number[]): number => {
    if (countKnown(listRacks(listOwners(datacenter))) < getDatacenterRf(replication, datacenter)) return lost.length
    return countKnown(listRacks(lost)) + listRacks(lost).filter(rack => rack === '').length
  }
  // The replicas that do not fit on the remaining nodes must be on lost ones.
  const countAtLeast = (datacenter: string, lost: readonly number[]): number => {
    const { length } = listOwners(datacenter)
    const displaced = Math.min(getDatacenterRf(replication, datacenter), length) - (length - lost.length)
    return Math.max(1, displaced, countKnown(listRacks(lost)))
  }

  // If no rack of a datacenter is known, answers assume a single one. That is the worst case, and they say so.
  const isPartlyKnown = deciding.some(datacenter => getKnowledge(cluster).datacenters.get(datacenter)?.racks === 'some')
  const isCertain =
    outcome.verdict === 'survives'
      ? hasEnoughReplicas(outcome, request, countAtMost)
      : !isPartlyKnown || !lacksReplicas(outcome) || !hasEnoughReplicas(outcome, request, countAtLeast)
  return isCertain ? outcome : toUnknownOutcome(outcome, 'only their racks show whether the lost nodes share any data')
}

/** A request that fails for another reason, such as the batchlog, is left as it is. */
const lacksReplicas = ({ verdict, required }: ExplainedOutcome): boolean =>
  verdict !== 'unknown' && required.some(({ alive, needed, batchlog }) => !batchlog && alive < needed)
