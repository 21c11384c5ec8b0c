/**
 * Cut sets of a cluster in which some nodes are already down: the further failures that make a request unavailable.
 *
 * With known tokens, only the ranges that have a replica on a down node are examined, because all others tolerate what
 * they do with all nodes up. Otherwise each single unit is tried, and larger sets get a lower bound.
 */

import { getLiveCoordinators } from '../failure/live-coordinators.ts'
import { type AvailabilityVerdict, getVerdictForKeys } from '../failure/outcome.ts'
import { findCertainOutcome, type RequestEvaluator } from '../failure/request-evaluator.ts'
import type { ResolvedRequest } from '../failure/resolved-request.ts'
import type { SimulatedCluster } from '../failure/simulated-cluster.ts'
import { noFailure } from '../network/reachability.ts'
import { getDatacenterRf } from '../ring/cluster-topology.ts'
import {
  buildCutCondition,
  buildNonReplicaCutCondition,
  type FailureUnitKind,
  type FailureUnitQuery,
  getFailureUnits,
  isDatacenterCounted,
  listReplicaThresholds,
  type MinimalCutSets,
  type NodeFailureUnitKind,
  nameCutSets,
} from './failure-units.ts'
import { needsNetworkPathAnalysis, summarizeClusterNetwork } from './path-cut-sets.ts'
import { type CutCondition, maxListedSets } from './replica-matrix.ts'
import { findUnitCutSets } from './unit-cut-sets.ts'

export interface DegradedCluster {
  readonly cluster: SimulatedCluster
  /** The indexes of the nodes that are already down. */
  readonly down: ReadonlySet<number>
  readonly evaluate: RequestEvaluator
}

type CutSetsByKind = { readonly [K in FailureUnitKind]: MinimalCutSets }

/** Returns the verdict of a request while the down nodes and `more` are down. It is `unknown` unless it is certain. */
export function findDegradedVerdict(
  { cluster, down, evaluate }: DegradedCluster,
  request: ResolvedRequest,
  more: readonly number[] = [],
): AvailabilityVerdict {
  const groups = getLiveCoordinators(cluster, { ...noFailure, hosts: new Set([...down, ...more]) }, request.datacenter)
  if (groups.length === 0) return 'fails'
  const outcome = findCertainOutcome(cluster, evaluate, groups, request)
  if (!outcome) return 'unknown'
  return cluster.ignoresNarrowRanges ? getVerdictForKeys(outcome, request.operation) : outcome.verdict
}

/** Checks whether a node can hold a replica that counts for the request, or coordinate it. */
export function servesRequest({ topology }: SimulatedCluster, request: ResolvedRequest, node: number): boolean {
  const { datacenter } = topology.nodes[node]!
  if (datacenter === request.datacenter || request.requirements.some(({ kind }) => kind === 'every node')) return true
  return (
    getDatacenterRf(request.replication, datacenter) > 0 &&
    listReplicaThresholds(request.requirements).some(threshold => isDatacenterCounted(threshold, datacenter))
  )
}

/** Checks whether some nodes lack a path to each other, or forward traffic for others. */
export const dependsOnPaths = (cluster: SimulatedCluster): boolean =>
  needsNetworkPathAnalysis(summarizeClusterNetwork(cluster), 'nodes')

function isAffected({ cluster, down }: DegradedCluster, request: ResolvedRequest): boolean {
  return dependsOnPaths(cluster) || [...down].some(node => servesRequest(cluster, request, node))
}

/** `healthy` are the cut sets of the same request with all nodes up. */
export function findDegradedCutSets(
  degraded: DegradedCluster,
  request: ResolvedRequest,
  healthy: CutSetsByKind,
): CutSetsByKind {
  if (healthy.nodes.size === 0 || healthy.nodes.atLeast === 0 || !isAffected(degraded, request)) return healthy

  const verdict = findDegradedVerdict(degraded, request)
  if (verdict !== 'survives') {
    const sets: MinimalCutSets = { size: 0, count: 1, sets: [[]], basis: verdict === 'unknown' ? 'bounds' : 'exact' }
    return { nodes: sets, racks: sets, datacenters: sets, tunnels: sets, gateways: sets }
  }

  const { cluster } = degraded
  const query = { topology: cluster.topology, replication: request.replication, clientDatacenter: request.datacenter }
  const ranges = listDegradedRanges(degraded, request)
  const find = (kind: NodeFailureUnitKind) =>
    ranges
      ? findInRanges({ ...query, kind }, ranges, healthy[kind])
      : findBySingleUnits(degraded, request, kind, healthy[kind])
  const forPaths = (kind: FailureUnitKind): MinimalCutSets =>
    needsNetworkPathAnalysis(summarizeClusterNetwork(cluster), kind) && healthy[kind].size !== 1
      ? { size: null, atLeast: 1, count: null, sets: [], basis: 'bounds' }
      : healthy[kind]

  return {
    nodes: find('nodes'),
    racks: find('racks'),
    datacenters: find('datacenters'),
    tunnels: forPaths('tunnels'),
    gateways: forPaths('gateways'),
  }
}

/** Ranges that have lost a replica, and that have the same numbers of live and needed replicas. */
interface DegradedRanges {
  readonly width: number
  readonly needed: number
  /** `width` nodes for each range. */
  readonly liveReplicas: number[]
}

/** Returns undefined if the tokens are unknown, or if a node's failure can also cut other nodes off. */
function listDegradedRanges(
  { cluster, down }: DegradedCluster,
  { replication, requirements, datacenter, operation }: ResolvedRequest,
): readonly DegradedRanges[] | undefined {
  const { topology, ring } = cluster
  if (!ring || dependsOnPaths(cluster)) return undefined

  // A range can be too narrow to hold a key, as between tokens that are 100 apart. A scan still reads it.
  const ignoresNarrowRanges = cluster.ignoresNarrowRanges && operation !== 'scan'
  const query = {
    topology,
    ring,
    replication,
    kind: 'nodes',
    clientDatacenter: datacenter,
    ignoresNarrowRanges,
  } as const
  const conditions = [
    ...listReplicaThresholds(requirements).map(threshold => buildCutCondition(query, threshold)),
    // A logged batch also needs nodes for its batchlog, and TRUNCATE needs every node.
    buildNonReplicaCutCondition(query, requirements) ?? [],
  ].flat()

  const isDown = Uint8Array.from(topology.nodes, (_, node) => Number(down.has(node)))
  const groups = new Map<string, DegradedRanges>()
  for (const condition of conditions)
    for (const replicas of scanRowsWithDownNodes(condition, isDown)) {
      const live = replicas.filter(node => isDown[node] === 0)
      const needed = condition.needed(replicas.length)
      const key = `${live.length} ${needed}`
      if (!groups.has(key)) groups.set(key, { width: live.length, needed, liveReplicas: [] })
      groups.get(key)!.liveReplicas.push(...live)
    }
  return [...groups.values()]
}

function* scanRowsWithDownNodes({ matrix }: CutCondition, isDown: Uint8Array): Generator<readonly number[]> {
  const { rowCount, blocks, inScope } = matrix
  const replicas: number[] = []
  for (let row = 0; row < rowCount; row++) {
    let count = 0
    let downCount = 0
    for (const { nodes, width, rowIndex, columnLimit = width } of blocks) {
      const offset = (rowIndex ? rowIndex[row]! : row) * width
      for (let column = 0; column < columnLimit; column++) {
        const node = nodes[offset + column]!
        if (inScope && !inScope(node)) continue
        replicas[count++] = node
        downCount += isDown[node]!
      }
    }
    if (downCount > 0) yield replicas.slice(0, count)
  }
}

function findInRanges(
  query: FailureUnitQuery,
  ranges: readonly DegradedRanges[],
  healthy: MinimalCutSets,
): MinimalCutSets {
  const { topology, kind, clientDatacenter } = query
  const { names, unitByNode } = getFailureUnits(topology, kind, clientDatacenter)
  const conditions = ranges.map(({ width, needed, liveReplicas }): CutCondition => {
    const blocks = [{ nodes: Int32Array.from(liveReplicas), width }]
    const rowCount = width === 0 ? 0 : liveReplicas.length / width
    return { matrix: { rowCount, blocks, unitByNode, unitCount: names.length }, needed: () => needed }
  })
  const degraded = nameCutSets(query, findUnitCutSets(conditions))
  if (degraded.size === null || (healthy.size !== null && healthy.size < degraded.size)) return healthy
  if (healthy.size !== degraded.size) return degraded
  const sets = [...new Map([...healthy.sets, ...degraded.sets].map(set => [set.join('\n'), set])).values()]
  const areAllListed = [healthy, degraded].every(({ count, sets: listed }) => count === listed.length)
  return { ...healthy, count: areAllListed ? sets.length : null, sets: sets.slice(0, maxListedSets) }
}

/** Without tokens, and with full connectivity, the nodes of a rack are interchangeable, so one of them is tried. */
function createSingleNodeTest(degraded: DegradedCluster, request: ResolvedRequest): (node: number) => boolean {
  const { cluster } = degraded
  const { topology } = cluster
  const isSymmetric = !dependsOnPaths(cluster)
  const results = new Map<string, boolean>()
  return node => {
    const key = isSymmetric ? `${topology.rackByNode[node]} ${topology.nodes[node]!.tokenCount > 0}` : `${node}`
    if (!results.has(key)) results.set(key, findDegradedVerdict(degraded, request, [node]) !== 'survives')
    return results.get(key)!
  }
}

function findBySingleUnits(
  degraded: DegradedCluster,
  request: ResolvedRequest,
  kind: NodeFailureUnitKind,
  healthy: MinimalCutSets,
): MinimalCutSets {
  const { cluster, down } = degraded
  const { names, unitByNode } = getFailureUnits(cluster.topology, kind, request.datacenter)
  const liveNodes = names.map((): number[] => [])
  for (const [node, unit] of unitByNode.entries()) if (!down.has(node)) liveNodes[unit]?.push(node)

  const isCriticalNode = createSingleNodeTest(degraded, request)
  const critical = [...names.keys()].filter(unit => {
    const nodes = liveNodes[unit]!
    return nodes.length === 1 ? isCriticalNode(nodes[0]!) : findDegradedVerdict(degraded, request, nodes) !== 'survives'
  })
  if (critical.length > 0) {
    const certain = critical
      .slice(0, maxListedSets)
      .filter(unit => findDegradedVerdict(degraded, request, liveNodes[unit]) !== 'unknown')
    const sets = certain.map(unit => [names[unit]!])
    return { size: 1, count: null, sets, basis: certain.length > 0 ? 'exact' : 'bounds' }
  }

  if (names.length < 2) return { size: null, count: 0, sets: [], basis: 'exact' }
  const downUnits = new Set([...down].map(node => (unitByNode[node]! < 0 ? names.length : unitByNode[node]!)))
  // A failure in the client's own datacenter is not a unit, so it gives no bound.
  const healthySize = downUnits.has(names.length) ? 0 : (healthy.size ?? healthy.atLeast ?? 0)
  const atLeast = Math.max(2, healthySize - downUnits.size)
  return healthy.size === atLeast
    ? { ...healthy, count: null }
    : { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}
