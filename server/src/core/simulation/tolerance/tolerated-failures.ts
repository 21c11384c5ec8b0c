/**
 * Remembers which failures a request survives, so that a search can skip those that have the same effect on it. With
 * many datacenters these are most: a link concerns only the clients at its ends, a local level only one datacenter, and
 * without tokens one remote datacenter stands for all with the same racks and replicas.
 */

import { hasPartition } from '../../analysis/failure/gossip-views.ts'
import { getLiveCoordinators } from '../../analysis/failure/live-coordinators.ts'
import type { ResolvedRequest } from '../../analysis/failure/resolved-request.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { listCutDatacenters, noFailure } from '../../analysis/network/reachability.ts'
import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import { ownsTokens } from '../../analysis/ring/cluster-topology.ts'
import { lazy, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { getSimulatedCluster, listRequestChanges } from '../assessment/simulated-failure.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import type { ToleranceQuery } from './tolerance.ts'

/** The failures during which a request is known to succeed in its own datacenter. */
export interface ToleratedFailures {
  has(failure: Failure): boolean
  record(failure: Failure, assessment: RequestAssessment | undefined): void
}

/** Returns undefined if something is wrong or unknown before any failure. */
export function trackToleratedFailures({
  basis,
  request,
  dependencies,
}: ToleranceQuery): ToleratedFailures | undefined {
  const cluster = getSimulatedCluster(basis)
  const { client, replication } = request
  const others = listDependencies(basis, request, dependencies)

  // SimpleStrategy pairs the replicas of a view across datacenters.
  const hasRemotePartners = replication.kind === 'simple' && others.some(({ kind }) => kind === 'views')
  if (hasRemotePartners || basis.hasUnplacedNodes || basis.savedState?.down.length || !isConnected(cluster))
    return undefined
  if (listRequestChanges(basis, request).length > 0) return undefined

  const succeeds = (assessment: RequestAssessment | undefined): boolean =>
    assessment?.result === 'ok' && assessment.outcome.clientDatacenter === client
  if (!succeeds(assessRequest({ basis, failure: noFailure, onlyCertain: true, dependencies }, request)))
    return undefined

  const reads: readonly Omit<ClientRequest, 'client' | 'failover'>[] = [
    request,
    ...others.filter(other => other.kind === 'role'),
  ]
  const describeEffect = createEffectDescriber(
    cluster,
    reads.map(
      ({ replication, operation, level, commitLevel }) =>
        resolveClientRequest(cluster, replication, { operation, level, commitLevel, datacenter: client })!,
    ),
  )

  const tolerated = new Set<string | undefined>([noEffect])
  return {
    has: failure => tolerated.has(describeEffect(failure)),
    record(failure, assessment) {
      if (succeeds(assessment)) tolerated.add(describeEffect(failure) ?? noEffect)
    },
  }
}

/** `hasPartition` does not cover a node that has not joined yet. */
const isConnected = (cluster: SimulatedCluster): boolean =>
  !cluster.network ||
  (!cluster.network.doubts &&
    cluster.topology.nodes.every(({ coordinates }) => coordinates !== false) &&
    !hasPartition(cluster, noFailure))

const noEffect = ''

/**
 * Creates a function that gives the same key to failures of one kind if they have the same effect on some requests from
 * one datacenter. It returns undefined for a failure that may be like no other.
 */
function createEffectDescriber(
  cluster: SimulatedCluster,
  requests: readonly ResolvedRequest[],
): (failure: Failure) => string | undefined {
  const client = requests[0]!.datacenter
  const isLocal = requests.every(usesOneDatacenter)
  const describeRole = (name: string): string => {
    const factors = requests.map(
      ({ replication }) => replication.kind !== 'simple' && replication.rfByDatacenter.get(name),
    )
    return JSON.stringify([name === client, cluster.joiningDatacenters?.has(name), factors])
  }
  const own = cluster.topology.indexByDatacenter.get(client)!
  const roles = cluster.topology.datacenters.map(name => lazy(() => describeRole(name)))
  return failure => {
    const lost = listLostDatacenters(cluster, failure, own)?.filter(datacenter => !isLocal || datacenter === own)
    if (lost) {
      if (lost.length > 0 && cluster.ring) return undefined
      return lost.map(index => roles[index]!() + describeRacks(cluster.topology, failure, index)).join()
    }
    const [group, other] = getLiveCoordinators(cluster, failure, client)
    if (!group || other) return undefined
    const isSpared = isLocal ? group.localAlive === group.localNodes : group.reachesAllNodes && !group.forwarderReach
    return isSpared ? noEffect : undefined
  }
}

/** Lists the datacenters that have nodes down, or that are cut off from one. Undefined if routes fail in other ways. */
function listLostDatacenters(cluster: SimulatedCluster, failure: Failure, from: number): readonly number[] | undefined {
  const { hosts, tunnels } = failure
  if (hosts.size + tunnels.size === 0) return listCutDatacenters(failure, from)
  if (hasPartition(cluster, failure)) return undefined
  return unique([...hosts].flatMap(host => cluster.topology.datacenterByNode[host] ?? []))
}

function usesOneDatacenter({ replication, requirements, datacenter }: ResolvedRequest): boolean {
  return (
    replication.kind !== 'simple' &&
    requirements.every(requirement =>
      requirement.kind === 'replicas'
        ? requirement.clauses.every(clause => clause.datacenter === datacenter)
        : requirement.kind === 'batchlog',
    )
  )
}

/** Encodes the nodes of each rack of a datacenter and their states, without names. */
const describeRacks = memoizeWithKey(
  (topology: ClusterTopology, { hosts }: Failure, datacenter: number): string => {
    const { nodes, datacenterByNode, rackByNode } = topology
    const encode = (node: number): number =>
      Number(ownsTokens(nodes[node]!)) + 2 * Number(nodes[node]!.coordinates !== false) + 4 * Number(hosts.has(node))
    const members = [...nodes.keys()].filter(node => datacenterByNode[node] === datacenter)
    const racks = [...groupBy(members, node => rackByNode[node]!).values()]
    return racks
      .map(rack => rack.map(encode).sort().join(''))
      .sort()
      .join(' ')
  },
  (topology, failure, datacenter) => [topology, failure, datacenter],
)
