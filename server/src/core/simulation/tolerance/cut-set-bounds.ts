/**
 * Bounds a tolerance by minimal cut sets. They count only the replicas that the coordinators of one datacenter reach,
 * so this is where they are corrected for the clients and the dependencies of a request.
 */

import { dependsOnPaths, servesRequest } from '../../analysis/cut-sets/degraded-cut-sets.ts'
import type { ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import { computeResilienceRows } from '../../analysis/cut-sets/resilience-rows.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import { listDoubtedClusters } from '../../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { cutSetKinds, isMeshKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { listGateways, noFailure } from '../../analysis/network/reachability.ts'
import { isLocalLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { hasUnknownFailover } from '../../model/client/client-routing.ts'
import { hasAllUnits } from '../../model/cluster/knowledge.ts'
import { knownValue } from '../../source/fact.ts'
import { addDownNodes, findDownNodeIndexes } from '../assessment/down-node-impact.ts'
import { getSimulatedCluster, listRequestChanges } from '../assessment/simulated-failure.ts'
import type { RoleRead } from '../requests/dependencies.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { canLeaveLiveDatacenter } from '../requests/workload-requests.ts'
import { toFailureUnit } from '../wording/unit-names.ts'
import { tryUnits } from './failure-search.ts'
import type { Tolerance, ToleranceQuery } from './tolerance.ts'
import { doubtFrom, failAt, findWeakest, noSuchFailure } from './tolerance.ts'

export function boundByCutSets(query: ToleranceQuery, kind: FailureKind): Tolerance {
  const { basis, request, knownNodesOnly } = query
  if (!knownNodesOnly && !hasAllUnits(basis.cluster, kind)) return doubtFrom({ size: 0 })
  const own = listDatacenterUnits(query, [request.client], kind)
  const parts = boundParts(query, request.client, kind).map(part => confirmFailure(query, kind, part, own))
  const local = findWeakest(parts)
  return own && own.length < local.fails.size ? findWeakest([local, boundWithoutOwnNodes(query, kind, own)]) : local
}

/** Bounds the replicas and each dependency, for the coordinators of one datacenter. */
function boundParts(query: ToleranceQuery, datacenter: string, kind: FailureKind): readonly Tolerance[] {
  const { basis, request, dependencies } = query
  const cluster = getSimulatedCluster(basis)
  const doubted = listDoubtedClusters(cluster).at(-1)?.cluster
  const withDoubts = doubted ? boundParts({ ...query, basis: { ...basis, simulated: doubted } }, datacenter, kind) : []
  const bound = (role?: RoleRead): Tolerance => {
    const { replication, level } = role ?? request
    const row = findRow(cluster, findDownNodeIndexes(basis), role ?? request, datacenter)
    // A failed link cuts off at most all other datacenters, unless gateways route local traffic over it.
    const isLocal = isLocalLevel(level) && replication.kind !== 'simple' && !dependsOnPaths(cluster)
    const name = cutSetKinds[kind === 'link' && isLocal ? 'datacenter' : kind]
    const cutSets = name && row?.smallestFatal[name]
    if (!cutSets) return doubtFrom({ size: 0 })
    const size = cutSets.size ?? cutSets.atLeast ?? noSuchFailure.size
    if (role?.isAssumed) return doubtFrom({ size, role })
    return (cutSets.basis === 'exact' ? failAt : doubtFrom)({ size, cutSets, role })
  }
  return [
    bound(),
    boundPendingReplicas(query, datacenter, kind),
    ...listDependencies(basis, request, dependencies).map(dependency =>
      dependency.kind === 'role' ? bound(dependency) : boundViews(query, kind),
    ),
    ...withDoubts.map(({ mayFail }) => doubtFrom({ size: mayFail.size })),
  ]
}

/** A node costs a write one acknowledgment, whether it is a replica or a pending one. A larger unit can cost more. */
function boundPendingReplicas({ basis, request }: ToleranceQuery, datacenter: string, kind: FailureKind): Tolerance {
  const cluster = getSimulatedCluster(basis)
  const failure = addDownNodes(basis, noFailure)
  const changes = listRequestChanges(basis, { ...request, client: datacenter, failover: [] }, failure)
  if (changes.length === 0 || (isMeshKind(kind) && !cluster.network)) return doubtFrom(noSuchFailure)
  if (kind !== 'node' || dependsOnPaths(cluster) || (changes.length > 1 && isSerialLevel(request.level)))
    return doubtFrom({ size: 0 })
  const resolved = resolveClientRequest(cluster, request.replication, { ...request, datacenter: datacenter })!
  const deadReplacements = (failure.replacements ?? []).flatMap(({ node, isUp }) => (isUp ? [] : node))
  const lost = [...failure.hosts, ...deadReplacements].filter(node => servesRequest(cluster, resolved, node))
  if (lost.length === 0) return doubtFrom(noSuchFailure)
  const healthy = findRow(cluster, noFailure.hosts, request, datacenter)?.smallestFatal.nodes
  return doubtFrom({ size: Math.max(0, (healthy?.size ?? healthy?.atLeast ?? 0) - lost.length) })
}

/** Partners are in one datacenter, and differ only where some node does not hold every range. */
function boundViews({ basis, request: { replication } }: ToleranceQuery, kind: FailureKind): Tolerance {
  const cluster = getSimulatedCluster(basis)
  const { datacenters, ownersByDatacenter } = cluster.topology
  const hasPartners =
    replication.kind === 'simple'
      ? replication.rf.total < cluster.topology.nodes.length
      : datacenters.some(
          (name, index) =>
            getDatacenterRf(replication, name) > 0 &&
            getDatacenterRf(replication, name) < ownersByDatacenter[index]!.length,
        )
  const isWhole =
    (kind === 'datacenter' || kind === 'link') && replication.kind !== 'simple' && !dependsOnPaths(cluster)
  const isSpared = (isWhole || (isMeshKind(kind) && !cluster.network)) && findDownNodeIndexes(basis).size === 0
  return doubtFrom((hasPartners || basis.cluster.hasAssumedNodes) && !isSpared ? { size: 0 } : noSuchFailure)
}

const findRow = memoizeWithKey(
  (
    cluster: SimulatedCluster,
    down: ReadonlySet<number>,
    {
      replication,
      operation,
      level,
      commitLevel,
    }: Pick<ClientRequest, 'replication' | 'operation' | 'level' | 'commitLevel'>,
    datacenter: string,
  ): ResilienceRow | undefined => {
    const filter = {
      operations: [operation],
      levels: [level],
      ...(commitLevel && { commitLevels: [commitLevel] }),
      clientDatacenters: [datacenter],
    }
    return computeResilienceRows(cluster, [{ name: '', replication }], filter, down)[0]
  },
  (cluster, down, { replication, operation, level, commitLevel }, datacenter) => [
    cluster,
    down,
    [getReplicationKey(replication), operation, level, commitLevel, datacenter].join(),
  ],
)

/** A cut set breaks the request only if the clients cannot escape it by a failover. */
function confirmFailure(
  query: ToleranceQuery,
  kind: FailureKind,
  part: Tolerance,
  own: readonly FailureUnit[] | undefined,
): Tolerance {
  const { basis, request, upTo } = query
  const { size, cutSets, role } = part.fails
  if (!cutSets || size === noSuchFailure.size) return part

  // The cut set is certain to break the request if no failover can help: the clients have none, they do not leave their
  // datacenter, or every datacenter counts the same replicas. A retry by the driver may help in each case.
  const keepsCoordinator = kind === 'datacenter' || !own || size < own.length
  const staysLocal = keepsCoordinator && (role !== undefined || !canLeaveLiveDatacenter(request))
  const isSameEverywhere =
    !isLocalLevel((role ?? request).level) && !isMeshKind(kind) && !dependsOnPaths(getSimulatedCluster(basis))
  const mayBeRetried = request.loadBalancing?.retries !== undefined && !role
  const isCertain = !mayBeRetried && (request.failover.length === 0 || staysLocal || isSameEverywhere)
  // Only a failure that was asked for needs an example.
  if (isCertain && size > (upTo ?? -1)) return part

  // The cut sets are simulated with the clients' behavior, until one makes the request fail.
  for (const set of cutSets.sets) {
    const trial = tryUnits(
      query,
      set.map(name => toFailureUnit(kind, name)),
    )
    if (trial.assessment?.result === 'fails') return failAt({ ...trial, cutSets: isCertain ? cutSets : undefined })
  }
  return isCertain ? part : doubtFrom({ size })
}

/** Bounds the failures that leave no node in the clients' datacenter. */
function boundWithoutOwnNodes(query: ToleranceQuery, kind: FailureKind, own: readonly FailureUnit[]): Tolerance {
  const { request, upTo = -1 } = query
  const { client, failover, loadBalancing } = request
  // The real datacenter may have more nodes than are assumed.
  if (query.basis.cluster.hasAssumedNodes && kind === 'node') return doubtFrom({ size: own.length })
  const all = listDatacenterUnits(query, [client, ...failover], kind)
  const fails = all ? { size: all.length, units: all, ...(all.length <= upTo && tryUnits(query, all)) } : noSuchFailure
  if (failover.length === 0) return failAt(fails)
  if (loadBalancing && hasUnknownFailover(loadBalancing)) return { mayFail: { size: own.length }, fails }
  const elsewhere = findWeakest(failover.flatMap(datacenter => boundParts(query, datacenter, kind))).mayFail.size
  // The few remote nodes that a driver has chosen may be the next to fail.
  const chosen = loadBalancing && !loadBalancing.choosesLiveNodes && knownValue(loadBalancing.maxNodesPerRemoteDc)
  const withChosen = chosen && kind !== 'datacenter' ? own.length + (kind === 'node' ? chosen : 1) : fails.size
  return { mayFail: { size: Math.min(Math.max(own.length, elsewhere), withChosen, fails.size) }, fails }
}

/** Lists the units that hold all live nodes of some datacenters. Undefined if cut sets of this kind cannot. */
function listDatacenterUnits(
  { basis, units }: ToleranceQuery,
  datacenters: readonly string[],
  kind: FailureKind,
): readonly FailureUnit[] | undefined {
  const { topology, network } = getSimulatedCluster(basis)
  const down = findDownNodeIndexes(basis)
  const indexes = datacenters
    .flatMap(dc => topology.nodesByDatacenter[topology.datacenters.indexOf(dc)] ?? [])
    .filter(node => !down.has(node))
  const nodes = indexes.map(node => topology.nodes[node]!)

  const toUnits = (names: readonly string[]): readonly FailureUnit[] =>
    unique(names).map(name => toFailureUnit(kind, name))

  if (nodes.length === 0) return []
  switch (kind) {
    case 'node':
      return toUnits(nodes.map(({ name }) => name))
    case 'rack':
      return toUnits(nodes.map(({ datacenter, rack }) => `${datacenter}/${rack}`))
    case 'datacenter':
      return units ? undefined : toUnits(nodes.map(({ datacenter }) => datacenter))
    case 'gateway': {
      const gateways = new Set(network && listGateways(network))
      return indexes.every(node => gateways.has(node)) ? toUnits(nodes.map(({ name }) => name)) : undefined
    }
    case 'zone':
    case 'link':
    case 'tunnel':
      return undefined
  }
}
