/**
 * Resilience analysis: the smallest sets of nodes, racks, datacenters, tunnels or gateways whose failure makes some
 * requests fail on some coordinator, for every keyspace, operation, consistency level and client datacenter.
 *
 * Only replicas and network paths count. A datacenter without a live coordinator is left to the failure simulation, and
 * the client's own datacenter is not a failure unit.
 */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { runToCompletion, type Task } from '../../control-flow/task.ts'
import type { SimulationFilter } from '../failure/failure-simulation.ts'
import { createRequestEvaluator } from '../failure/request-evaluator.ts'
import {
  hasScatteredEmptyReplicas,
  type ResolvedRequest,
  resolveRequestRequirements,
} from '../failure/resolved-request.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../failure/simulated-cluster.ts'
import type { ConsistencyLevel, RequestOperation } from '../requests/consistency-level.ts'
import { isForwardedWrite } from '../requests/request-requirements.ts'
import { getReplicationKey } from '../ring/cluster-topology.ts'
import { findCutSetsWithoutTokens } from './cut-sets-without-tokens.ts'
import { type DegradedCluster, findDegradedCutSets, findDegradedVerdict } from './degraded-cut-sets.ts'
import {
  buildNonReplicaCutCondition,
  type FailureUnitKind,
  findRingCutSets,
  listReplicaThresholds,
  type MinimalCutSets,
  type NodeFailureUnitKind,
  nameCutSets,
} from './failure-units.ts'
import {
  findPathCutSets,
  needsNetworkPathAnalysis,
  type PathCutSetQuery,
  summarizeClusterNetwork,
} from './path-cut-sets.ts'
import { findUnitCutSets } from './unit-cut-sets.ts'

export type { FailureUnitKind, MinimalCutSets } from './failure-units.ts'

export interface ResilienceRow {
  readonly keyspace: string
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
  /** The minimal cut sets for each kind of failure unit. */
  readonly smallestFatal: { readonly [K in FailureUnitKind]: MinimalCutSets }
  /** The tolerance for each kind of failure unit: the request succeeds with any this many units down. */
  readonly tolerates: { readonly [K in FailureUnitKind]: number }
}

/**
 * Returns one row for each keyspace, client datacenter with nodes, operation and consistency level in the filter. The
 * failures are in addition to the nodes that are already `down`.
 */
export function computeResilienceRows(...args: Parameters<typeof computeResilienceRowsTask>): readonly ResilienceRow[] {
  return runToCompletion(computeResilienceRowsTask(...args))
}

/** Like `computeResilienceRows`, but yields before each row. */
export function* computeResilienceRowsTask(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  filter: SimulationFilter = {},
  down: ReadonlySet<number> = new Set(),
): Task<readonly ResilienceRow[]> {
  const degraded = { cluster, down, evaluate: createRequestEvaluator(cluster) }
  const addDownNodes = createDownNodeAdjuster(degraded)
  const rows: ResilienceRow[] = []
  const cache = getCutSetCache(cluster)
  const paths = summarizeClusterNetwork(cluster)

  for (const { name, replication } of keyspaces) {
    if (filter.keyspaces && !filter.keyspaces.includes(name)) continue
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') continue
    for (const clientDatacenter of cluster.topology.datacenters) {
      if (filter.clientDatacenters && !filter.clientDatacenters.includes(clientDatacenter)) continue

      for (const request of resolveRequestRequirements(cluster, replication, clientDatacenter, filter)) {
        const { operation, level, commitLevel, requirements, replication } = request
        yield `keyspace ${name}, ${level} in ${clientDatacenter}`
        const query = { cluster, paths, replication, clientDatacenter, requirements, operation }

        // The replicas in a joining datacenter have no data yet. A read that they can answer alone is an empty read:
        // it succeeds, but may return no rows.
        const smallestFatal = addEmptyReads(
          degraded,
          request,
          addDownNodes(request, findRequestCutSets(request, query, cache)),
        )
        rows.push({
          keyspace: name,
          operation,
          level,
          ...(commitLevel ? { commitLevel } : {}),
          clientDatacenter,
          smallestFatal,
          tolerates: countToleratedUnits(smallestFatal, cluster, clientDatacenter),
        })
      }
    }
  }
  return rows
}

/** Requests with the same requirements share their cut sets with all nodes up, which therefore serve as a cache key. */
function createDownNodeAdjuster(degraded: DegradedCluster) {
  type CutSets = ResilienceRow['smallestFatal']
  if (degraded.down.size === 0) return (_: ResolvedRequest, healthy: CutSets) => healthy
  const results = new Map<CutSets, CutSets>()
  return ({ emptyRead: _, ...request }: ResolvedRequest, healthy: CutSets) => {
    if (!results.has(healthy)) results.set(healthy, findDegradedCutSets(degraded, request, healthy))
    return results.get(healthy)!
  }
}

const undeterminedCutSets: MinimalCutSets = { size: null, atLeast: 0, count: null, sets: [], basis: 'bounds' }
/** The result when some keys may be unavailable even without a failure. */
const undeterminedResult: ResilienceRow['smallestFatal'] = {
  nodes: undeterminedCutSets,
  racks: undeterminedCutSets,
  datacenters: undeterminedCutSets,
  tunnels: undeterminedCutSets,
  gateways: undeterminedCutSets,
}

function findRequestCutSets(
  request: ResolvedRequest,
  query: PathCutSetQuery,
  cache: CutSetCache,
): ResilienceRow['smallestFatal'] {
  // SimpleStrategy ignores datacenters, so only some keys have replicas in a joining one, and no result fits all keys.
  return hasScatteredEmptyReplicas(request) ? undeterminedResult : findAllCutSets(query, cache)
}

/** A read that can be empty needs no further failure to go wrong. If it cannot be now, no failure makes it so. */
function addEmptyReads(
  degraded: DegradedCluster,
  request: ResolvedRequest,
  unavailable: ResilienceRow['smallestFatal'],
): ResilienceRow['smallestFatal'] {
  if (!request.emptyRead || unavailable.nodes.size === 0) return unavailable
  const verdict = findDegradedVerdict(degraded, request)
  if (verdict === 'survives') return unavailable
  if (verdict === 'unknown') return undeterminedResult
  // Programs that read the JSON of earlier releases recognize such a read by `atLeast`.
  const sets: MinimalCutSets = { size: 0, atLeast: 0, count: 1, sets: [[]], basis: 'exact' }
  return { nodes: sets, racks: sets, datacenters: sets, tunnels: sets, gateways: sets }
}

const getCutSetCache = memoize(
  (_: SimulatedCluster): CutSetCache => ({ byRequest: new Map(), clientIndependent: new Map() }),
)

/** Many keyspaces have the same replication, and many consistency levels have the same requirements. */
interface CutSetCache {
  readonly byRequest: Map<string, ResilienceRow['smallestFatal']>
  /**
   * Node and rack cut sets that do not depend on the client's datacenter. All others are only cached in `byRequest`.
   */
  readonly clientIndependent: Map<string, MinimalCutSets>
}

/** Where no cut set exists, all units of the kind are tolerated. */
export function countToleratedUnits(
  sets: ResilienceRow['smallestFatal'],
  cluster: SimulatedCluster,
  clientDatacenter: string,
): ResilienceRow['tolerates'] {
  const { topology } = cluster
  const paths = summarizeClusterNetwork(cluster)
  const getTolerance = (kind: FailureUnitKind, unitCount: number) => {
    const { size, atLeast } = sets[kind]
    const cutSize = size ?? atLeast
    return cutSize === undefined ? unitCount : Math.max(0, cutSize - 1)
  }
  return {
    nodes: getTolerance('nodes', topology.nodes.length),
    racks: getTolerance('racks', topology.racks.length),
    datacenters: getTolerance('datacenters', topology.datacenters.filter(name => name !== clientDatacenter).length),
    tunnels: getTolerance('tunnels', paths.tunnelCount),
    gateways: getTolerance('gateways', paths.gateways.length),
  }
}

function findAllCutSets(query: PathCutSetQuery, cache: CutSetCache): ResilienceRow['smallestFatal'] {
  const { paths, replication, clientDatacenter, requirements, operation } = query
  const thresholds = listReplicaThresholds(requirements)
  const otherKinds = unique(requirements.map(requirement => requirement.kind).filter(kind => kind !== 'replicas'))
  const requestKey = JSON.stringify([
    getReplicationKey(replication),
    thresholds,
    otherKinds,
    operation === 'counter' || (operation === 'scan' && operation),
  ])
  const key = `${clientDatacenter} ${paths.classes && isForwardedWrite(requirements) ? 'passed on ' : ''}${requestKey}`
  const cached = cache.byRequest.get(key)
  if (cached) return cached

  const findForKind = (kind: FailureUnitKind): MinimalCutSets => {
    if (otherKinds.length > 0 || needsNetworkPathAnalysis(paths, kind) || kind === 'datacenters')
      return findCutSetsOfKind(query, kind)
    const sharedKey = `${kind} ${requestKey}`
    const sets = cache.clientIndependent.get(sharedKey) ?? findCutSetsOfKind(query, kind)
    cache.clientIndependent.set(sharedKey, sets)
    return sets
  }

  const cutSets = {
    nodes: findForKind('nodes'),
    racks: findForKind('racks'),
    datacenters: findForKind('datacenters'),
    tunnels: findForKind('tunnels'),
    gateways: findForKind('gateways'),
  }
  cache.byRequest.set(key, cutSets)
  return cutSets
}

function findCutSetsOfKind(query: PathCutSetQuery, kind: FailureUnitKind): MinimalCutSets {
  const isHostKind = kind === 'nodes' || kind === 'racks' || kind === 'datacenters'
  // A failed replica is down in any network, so these cut sets are an upper bound.
  const withoutPaths = isHostKind ? findReplicaCutSets(query, kind) : undefined
  if (needsNetworkPathAnalysis(query.paths, kind)) return findPathCutSets(query, kind, withoutPaths)
  if (withoutPaths) return withoutPaths
  const nodeCutSets = findReplicaCutSets(query, 'nodes')
  // If some keys may be unavailable without a failure, they also may be with any tunnel or gateway down.
  const mayAlreadyFail = nodeCutSets.size === 0 || nodeCutSets.atLeast === 0
  return mayAlreadyFail ? nodeCutSets : { size: null, count: 0, sets: [], basis: 'exact' }
}

/** Finds the cut sets from replica failures alone, assuming full connectivity. */
function findReplicaCutSets(
  { cluster, replication, clientDatacenter, requirements, operation }: PathCutSetQuery,
  kind: NodeFailureUnitKind,
): MinimalCutSets {
  const { topology, ring } = cluster
  const ignoresNarrowRanges = cluster.ignoresNarrowRanges && operation !== 'scan'
  const query = { topology, replication, kind, clientDatacenter, ignoresNarrowRanges }
  const thresholds = listReplicaThresholds(requirements)
  const nodeCondition = buildNonReplicaCutCondition(query, requirements)
  if (ring) return nameCutSets(query, findRingCutSets({ ...query, ring }, thresholds, nodeCondition))
  const replicaCutSets = findCutSetsWithoutTokens(query, thresholds)
  const conditionCutSets = nodeCondition && nameCutSets(query, findUnitCutSets([nodeCondition]))
  return conditionCutSets &&
    conditionCutSets.size !== null &&
    (replicaCutSets.size === null || conditionCutSets.size < replicaCutSets.size)
    ? conditionCutSets
    : replicaCutSets
}
