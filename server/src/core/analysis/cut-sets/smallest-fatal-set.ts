/**
 * What breaks a keyspace first: the smallest sets of nodes, racks, datacenters, tunnels or gateways whose loss leaves
 * some range unserved, for every operation, level and client datacenter. Only replicas and paths count: that a
 * datacenter has no coordinator left is the simulator's matter, and datacenters as units leave out the client's own.
 */

import { hasScatteredEmptyReplicas, type ResolvedRequest, resolveRequests } from '../failure/asked-request.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../failure/cluster-view.ts'
import type { SimulationFilter } from '../failure/failure-simulation.ts'
import type { ConsistencyLevel, Operation } from '../requests/consistency-level.ts'
import { isForwardedWrite } from '../requests/request-checks.ts'
import { getReplicationKey } from '../ring/cluster-shape.ts'
import { findUnitCutSets } from './co-occurrence.ts'
import { type CutSetQuery, createPathContext, findPathCutSets, needsPathAnalysis } from './fatal-paths.ts'
import { findCutSetsWithoutTokens } from './fatal-sets-without-tokens.ts'
import {
  buildNodeCondition,
  type FailureUnitKind,
  findRingCutSets,
  type HostUnitKind,
  listReplicaThresholds,
  type MinimalCutSets,
  nameCutSets,
} from './unit-rows.ts'

export { type FailureUnitKind, failureUnitKinds, type MinimalCutSets } from './unit-rows.ts'

export interface ResilienceRow {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
  readonly smallestFatal: { readonly [K in FailureUnitKind]: MinimalCutSets }
  /** Any choice of so many units is survived. */
  readonly tolerates: { readonly [K in FailureUnitKind]: number }
}

/** One row for each keyspace × client datacenter with nodes × operation × level of the filter. */
export function computeResilienceRows(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  filter: SimulationFilter = {},
): readonly ResilienceRow[] {
  const rows: ResilienceRow[] = []
  const cache: CutSetCache = { byRequest: new Map(), clientIndependent: new Map() }
  const paths = createPathContext(cluster)
  for (const { name, replication } of keyspaces) {
    if (filter.keyspaces && !filter.keyspaces.includes(name)) continue
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') continue
    for (const clientDatacenter of cluster.topology.datacenters) {
      if (filter.clientDatacenters && !filter.clientDatacenters.includes(clientDatacenter)) continue
      for (const request of resolveRequests(cluster, replication, clientDatacenter, filter)) {
        const { operation, level, commitLevel, requirements, replication } = request
        const query = { cluster, paths, replication, clientDatacenter, requirements, operation }
        const smallestFatal = findRequestCutSets(request, query, cache)
        rows.push({
          keyspace: name,
          operation,
          level,
          ...(commitLevel ? { commitLevel } : {}),
          clientDatacenter,
          smallestFatal,
          tolerates: computeTolerances(smallestFatal, query),
        })
      }
    }
  }
  return rows
}

const undeterminedCutSets: MinimalCutSets = { size: null, atLeast: 0, count: null, sets: [], basis: 'bounds' }
/** Some keys may be unserved as it is. */
const undeterminedResult: ResilienceRow['smallestFatal'] = {
  nodes: undeterminedCutSets,
  racks: undeterminedCutSets,
  datacenters: undeterminedCutSets,
  tunnels: undeterminedCutSets,
  gateways: undeterminedCutSets,
}

function findRequestCutSets(
  request: ResolvedRequest,
  query: CutSetQuery,
  cache: CutSetCache,
): ResilienceRow['smallestFatal'] {
  if (hasScatteredEmptyReplicas(request)) return undeterminedResult
  const sets = findAllCutSets(query, cache)
  return request.emptyRead && sets.nodes.size !== 0 ? undeterminedResult : sets
}

/** Who is asked besides differs: one coordinator for everything, or one replica for the others. */
const specialOperations: ReadonlySet<Operation> = new Set(['scan', 'counter'])

/** Answers of one call: many keyspaces are placed alike, and many levels ask the same. */
interface CutSetCache {
  readonly byRequest: Map<string, ResilienceRow['smallestFatal']>
  /** Which replicas of nodes and racks are lost is the same whoever asks; the rest is seen from a datacenter. */
  readonly clientIndependent: Map<string, MinimalCutSets>
}

function computeTolerances(
  sets: ResilienceRow['smallestFatal'],
  { cluster: { topology }, paths, clientDatacenter }: CutSetQuery,
): ResilienceRow['tolerates'] {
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

function findAllCutSets(query: CutSetQuery, cache: CutSetCache): ResilienceRow['smallestFatal'] {
  const { paths, replication, clientDatacenter, requirements, operation } = query
  const thresholds = listReplicaThresholds(requirements)
  const otherKinds = [...new Set(requirements.map(requirement => requirement.kind).filter(kind => kind !== 'replicas'))]
  const requestKey = JSON.stringify([
    getReplicationKey(replication),
    thresholds,
    otherKinds,
    specialOperations.has(operation) && operation,
  ])
  const key = `${clientDatacenter} ${paths.classes && isForwardedWrite(requirements) ? 'passed on ' : ''}${requestKey}`
  const cached = cache.byRequest.get(key)
  if (cached) return cached
  const findForKind = (kind: FailureUnitKind): MinimalCutSets => {
    if (otherKinds.length > 0 || needsPathAnalysis(paths, kind) || kind === 'datacenters')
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

function findCutSetsOfKind(query: CutSetQuery, kind: FailureUnitKind): MinimalCutSets {
  const isHostKind = kind === 'nodes' || kind === 'racks' || kind === 'datacenters'
  // Copies that are lost are lost whatever the paths are.
  const withoutPaths = isHostKind ? findReplicaCutSets(query, kind) : undefined
  if (needsPathAnalysis(query.paths, kind)) return findPathCutSets(query, kind, withoutPaths)
  if (withoutPaths) return withoutPaths
  const nodeCutSets = findReplicaCutSets(query, 'nodes')
  // Where some keys may be unserved as it is, they are without any of these, too.
  const mayAlreadyFail = nodeCutSets.size === 0 || nodeCutSets.atLeast === 0
  return mayAlreadyFail ? nodeCutSets : { size: null, count: 0, sets: [], basis: 'exact' }
}

/** What the loss of copies alone does, where everyone reaches everyone. */
function findReplicaCutSets(
  { cluster: { topology, ring }, replication, clientDatacenter, requirements }: CutSetQuery,
  kind: HostUnitKind,
): MinimalCutSets {
  const query = { topology, replication, kind, clientDatacenter }
  const thresholds = listReplicaThresholds(requirements)
  const nodeCondition = buildNodeCondition(query, requirements)
  if (ring) return nameCutSets(query, findRingCutSets({ ...query, ring }, thresholds, nodeCondition))
  const replicaCutSets = findCutSetsWithoutTokens(query, thresholds)
  const conditionCutSets = nodeCondition && nameCutSets(query, findUnitCutSets([nodeCondition]))
  return conditionCutSets &&
    conditionCutSets.size !== null &&
    (replicaCutSets.size === null || conditionCutSets.size < replicaCutSets.size)
    ? conditionCutSets
    : replicaCutSets
}
