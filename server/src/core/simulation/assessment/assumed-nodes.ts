/**
 * Limits the outcomes on a completed cluster to what holds for every larger cluster with its replication maps.
 *
 * A lost node takes at most one replica of a range, so a request that survives here survives anywhere. The
 * real cluster may have more nodes, though. A lost node then takes only a part of the data, two lost nodes may share
 * none, and a datacenter still has coordinators.
 */

import { lacksCoordinators } from '../../analysis/failure/failure-summary.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { type Failure, listGateways } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { type ClusterTopology, getDatacenterRf, type Replication } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasAllMembers } from '../../model/cluster/knowledge.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { ExplainedOutcome } from './simulate-failure.ts'

/**
 * Any number of the missing nodes may be in a rack or a zone, or behind a gateway, so no such loss is known to be safe.
 */
export const dependsOnRealNodes = (cluster: Cluster, kind: FailureKind): boolean =>
  getPreparation(cluster).hasAssumedNodes === true && kind !== 'node' && kind !== 'datacenter' && kind !== 'link'

/** Checks for a datacenter of a completed cluster whose real nodes may be more than the simulated ones. */
export const isAssumedDatacenter = (cluster: Cluster, name: string): boolean =>
  getPreparation(cluster).hasAssumedNodes === true && !hasAllMembers(cluster, name)

/** Lists the nodes that are down by themselves, and not with their whole datacenter. */
export const listSingleLostNodes = (
  { nodes }: ClusterTopology,
  { hosts, datacenters = [] }: Failure,
): readonly number[] => [...hosts].filter(host => host < nodes.length && !datacenters.includes(nodes[host]!.datacenter))

/** Checks whether all assumed nodes of a datacenter are down, which says nothing about the other real ones. */
export const mayHaveCoordinators = (cluster: Cluster, failure: Failure, datacenter: string): boolean =>
  isAssumedDatacenter(cluster, datacenter) &&
  lostEveryNode(getClusterAnalysisInput(cluster).topology, failure, datacenter)

const lostEveryNode = (topology: ClusterTopology, failure: Failure, datacenter: string): boolean =>
  !failure.datacenters?.includes(datacenter) && lacksCoordinators(topology, failure, datacenter)

/** Returns the failure without its single nodes, and that with only one of them, for each datacenter. */
const reduceFailure = memoizeWithKey(
  (topology: ClusterTopology, failure: Failure) => {
    const single = listSingleLostNodes(topology, failure)
    const others = [...failure.hosts].filter(host => !single.includes(host))
    const keep = (nodes: readonly number[]): Failure => ({ ...failure, hosts: new Set([...others, ...nodes]) })
    const byDatacenter = [...groupBy(single, node => topology.datacenterByNode[node]).values()]
    return { withoutNodes: keep([]), withOneNode: byDatacenter.map(([node]) => keep([node!])) }
  },
  (topology, failure) => [topology, failure],
)

const anyShare = { fraction: null, basis: 'bounds', lower: 0, upper: 1 } as const

/** `findOutcomeIn` returns the limited outcome of the same request in a smaller failure. */
export interface LimitedRequest {
  readonly cluster: SimulatedCluster
  readonly replication: Replication
  readonly failure: Failure
  readonly findOutcomeIn: (failure: Failure) => ExplainedOutcome | undefined
}

export function toUnknownOutcome({ timeouts: _, ...outcome }: ExplainedOutcome, because: string): ExplainedOutcome {
  return { ...outcome, verdict: 'unknown', failsWith: null, ring: anyShare, because }
}

export function limitToReplicationMap(outcome: ExplainedOutcome, request: LimitedRequest): ExplainedOutcome {
  const { cluster, replication, failure } = request
  const isByDatacenter =
    failure.datacenters?.length || failure.links || isLocalLevel(outcome.level) || outcome.level === 'EACH_QUORUM'
  const isScattered = replication.kind === 'simple' && cluster.topology.datacenters.length > 1 && isByDatacenter
  if (outcome.verdict === 'survives') {
    const doubt = isScattered && outcome.level !== 'ANY' ? scatteredReplicas : doubtSuccess(outcome, request)
    return doubt ? toUnknownOutcome(outcome, doubt) : outcome
  }
  const limited = limitFailure(outcome, request)
  return limited.verdict === 'partial' ? { ...limited, ring: anyShare } : limited
}

const scatteredReplicas = 'only the real nodes show in which datacenters SimpleStrategy puts the replicas'
const sharedData = 'only the real nodes show whether the lost ones share any data'

/** A request may owe its success to the racks, tokens or routes of the few nodes that are known. */
function doubtSuccess(outcome: ExplainedOutcome, request: LimitedRequest): string | undefined {
  const { cluster, failure } = request
  const { topology, network } = cluster
  const single = listSingleLostNodes(topology, failure)
  const mayCutOthers = (host: number): boolean =>
    single.includes(host) || (failure.hosts.has(host) && topology.datacenters.length > 2)
  if (network && listGateways(network).some(mayCutOthers))
    return 'only the real nodes show which of them need the lost gateway'
  return single.length < 2 || hasEnoughReplicas(outcome, request, (_, lost) => lost.length) ? undefined : sharedData
}

/**
 * Checks whether a request has enough replicas if the nodes that are lost in each datacenter take `countTaken` of them.
 * It needs no ring, so it can bound an outcome whose racks or nodes are unknown.
 */
export function hasEnoughReplicas(
  { required }: ExplainedOutcome,
  { cluster: { topology }, replication, failure, findOutcomeIn }: LimitedRequest,
  countTaken: (datacenter: string, lost: readonly number[]) => number,
): boolean {
  const lostByDatacenter = groupBy(listSingleLostNodes(topology, failure), node => topology.nodes[node]!.datacenter)
  const taken = [...lostByDatacenter].map(([name, lost]) => {
    const count = countTaken(name, lost)
    const isLimited = replication.kind === 'networkTopology'
    return { name, replicas: isLimited ? Math.min(count, getDatacenterRf(replication, name)) : count }
  })

  const before = findOutcomeIn(reduceFailure(topology, failure).withoutNodes)?.required ?? required
  return before.every(
    ({ datacenter, alive, needed, batchlog }) =>
      batchlog ||
      needed === 0 ||
      alive - sumBy(taken, ({ name, replicas }) => ((datacenter ?? name) === name ? replicas : 0)) >= needed,
  )
}

function limitFailure(outcome: ExplainedOutcome, request: LimitedRequest): ExplainedOutcome {
  const { cluster, replication, failure, findOutcomeIn } = request
  const { topology, network } = cluster
  const single = listSingleLostNodes(topology, failure)
  if (single.length === 0) return outcome

  // What fails without the single nodes, for example because a whole datacenter is down, fails in any cluster.
  const { withoutNodes, withOneNode } = reduceFailure(topology, failure)
  const whole = findOutcomeIn(withoutNodes)
  if (whole?.verdict === 'fails' || whole?.verdict === 'partial') return whole
  const leaveUndecided = (because: string): ExplainedOutcome => toUnknownOutcome(outcome, because)

  // Two lost nodes may share no data in a larger cluster, so the failure is certain only if one of them is enough.
  if (single.length > 1)
    return (
      withOneNode.map(findOutcomeIn).find(other => other?.verdict === 'partial' || other?.verdict === 'fails') ??
      leaveUndecided(sharedData)
    )

  // One node is lost. If it was the only assumed node of the clients' datacenter, a real cluster may have another
  // coordinator there. That helps only a request that can do without the lost node's replica.
  const { level, clientDatacenter, operation, required } = outcome
  const needsLocalReplica =
    isLocalLevel(level) ||
    ['ALL', 'EACH_QUORUM'].includes(level) ||
    (topology.datacenters.length === 1 && level !== 'ANY') ||
    // QUORUM needs both replicas of 1 + 1, whichever node coordinates.
    (whole?.required.some(
      ({ datacenter, needed, alive, batchlog }) => !batchlog && datacenter === null && needed > 0 && alive === needed,
    ) === true &&
      (replication.kind !== 'networkTopology' || getDatacenterRf(replication, clientDatacenter) > 0))
  if (lostEveryNode(topology, failure, clientDatacenter) && !needsLocalReplica)
    return leaveUndecided(`only the real nodes show whether ${clientDatacenter} has another coordinator`)

  if (outcome.verdict === 'unknown') return leaveUndecided(outcome.because)
  if (operation === 'batch' && required.every(({ batchlog, alive, needed }) => batchlog || alive >= needed))
    return leaveUndecided(`only the real nodes show whether ${clientDatacenter} has enough others for the batchlog`)

  // TRUNCATE needs every node and a gateway carries the traffic of others, so their failure does not shrink in a larger
  // cluster. Any other request fails only for the data of the lost node.
  if (operation === 'truncate' || (network && listGateways(network).includes(single[0]!))) return outcome
  const because = `${level} cannot spare a replica, so the data on a lost node is unavailable`
  // A scan needs every range.
  return { ...outcome, verdict: operation === 'scan' ? 'fails' : 'partial', ring: anyShare, because }
}
