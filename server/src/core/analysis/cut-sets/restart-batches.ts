/**
 * Which nodes may be restarted together: a partition of the nodes such that losing one whole batch leaves every
 * workload served. Whole racks where the factor allows it, node by node otherwise; first fit, so few batches, not
 * provably the fewest.
 */

import { type ResolvedRequest, resolveRequest } from '../failure/asked-request.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../failure/cluster-view.ts'
import { isCertainlyAvailable, isCertainlyUnavailable } from '../failure/failure-simulation.ts'
import { createRequestEvaluator } from '../failure/request-judge.ts'
import { noFailure } from '../network/reachability.ts'
import { getRouteClasses } from '../network/route-classes.ts'
import type { ConsistencyLevel, Operation } from '../requests/consistency-level.ts'
import {
  type ClusterTopology,
  compareCodeUnits,
  getReplicationKey,
  getTotalRf,
  ownsTokens,
  type RingNode,
} from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { findUnitCutSets } from './co-occurrence.ts'
import type { CutCondition } from './cut-set-rows.ts'
import { createPathContext, needsPathAnalysis } from './fatal-paths.ts'
import { findNodeCutSize, getBlockId } from './node-co-occurrence.ts'
import { createRestartConflicts, type RestartConflicts } from './restart-conflicts.ts'
import { buildCutCondition, listReplicaThresholds } from './unit-rows.ts'

export interface RestartWorkload {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
}

export interface RestartPlan {
  /** Names of nodes, each node in one batch; batches and names in order. */
  readonly batches: readonly (readonly string[])[]
  /**
   * Workloads that no batch can spare: restarting some single node interrupts them, or they are not served as it is.
   */
  readonly interruptedWorkloads: readonly RestartWorkload[]
  /** No workload on replicas is known, so that no two nodes can be said to be safe together: one node at a time. */
  readonly hasNoWorkloads: boolean
}

/**
 * LOCAL_QUORUM from each datacenter of the map, and QUORUM from each datacenter, for every keyspace with replicas.
 * Reads stand for writes, but where writes are passed on over tunnels, or taken by copies that answer no reads yet.
 */
export function listDefaultWorkloads(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
): readonly RestartWorkload[] {
  const operations =
    cluster.network || cluster.joiningDatacenters?.size ? (['read', 'write'] as const) : (['read'] as const)
  return keyspaces.flatMap(({ name, replication }) => {
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') return []
    if (getTotalRf(replication) === 0) return []
    return cluster.topology.datacenters.flatMap(clientDatacenter => {
      const levels: ConsistencyLevel[] = ['QUORUM']
      if (replication.kind === 'networkTopology' && (replication.rfByDatacenter.get(clientDatacenter)?.total ?? 0) > 0)
        levels.push('LOCAL_QUORUM')
      return operations.flatMap(operation =>
        levels.map(level => ({ keyspace: name, operation, level, clientDatacenter })),
      )
    })
  })
}

/** One request that is to stay served, for all workloads that ask the same. */
interface RequestGuard {
  readonly request: ResolvedRequest
  readonly workloads: readonly RestartWorkload[]
  /** Nodes that surely interrupt it alone: what is restarted together with one of them makes no difference to it. */
  readonly criticalNodes: Set<number>
  /** Whether some node may interrupt it alone. */
  isAtRisk: boolean
}

export function planRestartBatches(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  workloads = listDefaultWorkloads(cluster, keyspaces),
): RestartPlan {
  const { topology } = cluster
  const guards = collectGuards(cluster, keyspaces, workloads)
  if (guards.length === 0)
    return { batches: listSingleNodeBatches(topology), interruptedWorkloads: [], hasNoWorkloads: true }
  // What may be served as it is, by tokens that are not known, is not given up.
  const alreadyFailing = new Set(createRestartChecker(cluster, guards).listInterrupted([]))
  const active = guards.filter(guard => !alreadyFailing.has(guard))
  // Nothing is left that a batch could interrupt, which makes none of them safe.
  if (active.length === 0)
    return {
      batches: listSingleNodeBatches(topology),
      interruptedWorkloads: guards.flatMap(guard => guard.workloads),
      hasNoWorkloads: false,
    }
  const batches = isUndecidable(cluster, active)
    ? buildSingleNodeBatches(cluster, active)
    : buildBatches(cluster, active)
  return {
    batches: batches
      .map(batch => batch.map(node => topology.nodes[node]!.name).sort(compareCodeUnits))
      .sort((a, b) => compareCodeUnits(a[0]!, b[0]!)),
    interruptedWorkloads: guards
      .filter(guard => alreadyFailing.has(guard) || guard.isAtRisk)
      .flatMap(guard => guard.workloads),
    hasNoWorkloads: false,
  }
}

function listSingleNodeBatches({ nodes }: ClusterTopology): readonly (readonly string[])[] {
  return nodes
    .map(({ name }) => name)
    .sort(compareCodeUnits)
    .map(name => [name])
}

/** Requests to keep served; keyspaces that are placed alike need asking once. */
function collectGuards(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  workloads: readonly RestartWorkload[],
): readonly RequestGuard[] {
  const guards = new Map<string, RequestGuard & { readonly workloads: RestartWorkload[] }>()
  for (const workload of workloads) {
    const replication = keyspaces.find(keyspace => keyspace.name === workload.keyspace)?.replication
    if (replication?.kind !== 'networkTopology' && replication?.kind !== 'simple') continue
    const { operation, level, commitLevel, clientDatacenter } = workload
    const key = JSON.stringify([getReplicationKey(replication), operation, level, commitLevel, clientDatacenter])
    const existing = guards.get(key)
    if (existing) {
      existing.workloads.push(workload)
      continue
    }
    const clientRequest = { operation, level, datacenter: clientDatacenter, ...(commitLevel ? { commitLevel } : {}) }
    const resolved = resolveRequest(cluster, replication, clientRequest)
    if (!resolved) continue
    // That empty copies may answer is so whatever is restarted.
    const { emptyRead: _, ...request } = resolved
    guards.set(key, { request, workloads: [workload], criticalNodes: new Set(), isAtRisk: false })
  }
  return [...guards.values()]
}

// What a loss interrupts

interface RestartChecker {
  /** What is not surely served. */
  readonly listAtRisk: (nodes: readonly number[]) => readonly RequestGuard[]
  /** What is surely not served for some range. */
  readonly listInterrupted: (nodes: readonly number[]) => readonly RequestGuard[]
  /** Whether something is interrupted that none of the nodes interrupts alone. */
  readonly isUnsafe: (nodes: readonly number[]) => boolean
}

/** Where more than so many kinds of nodes reach others, each loss takes long to judge on known tokens. */
const maxRouteClasses = 50

function createRestartChecker(original: SimulatedCluster, guards: readonly RequestGuard[]): RestartChecker {
  const { ring: _, ...withoutTokens } = original
  const classCount = original.network ? getRouteClasses(original.topology, original.network, true).members.length : 0
  // What holds for every assignment of tokens holds for this one.
  const cluster: SimulatedCluster = classCount > maxRouteClasses ? withoutTokens : original
  const evaluate = createRequestEvaluator(cluster)
  // Without tokens only the number of nodes of each kind matters.
  const classByNode = cluster.ring ? undefined : classifyNodes(cluster)
  const cache = new Map<string, readonly RequestGuard[]>()
  const listAtRisk = (nodes: readonly number[]) => {
    const key = nodes
      .map(node => (classByNode ? classByNode[node]! : node))
      .sort((a, b) => a - b)
      .join()
    const cached = cache.get(key)
    if (cached) return cached
    const failure = { ...noFailure, hosts: new Set(nodes) }
    const atRisk = guards.filter(({ request }) => !isCertainlyAvailable(cluster, request, failure, evaluate))
    cache.set(key, atRisk)
    return atRisk
  }
  const listInterrupted = (nodes: readonly number[]) => {
    const failure = { ...noFailure, hosts: new Set(nodes) }
    return listAtRisk(nodes).filter(({ request }) => isCertainlyUnavailable(cluster, request, failure, evaluate))
  }
  // Whoever was interrupted last will most likely be again.
  const checkOrder = [...guards]
  const isUnsafe = (nodes: readonly number[]) => {
    const failure = { ...noFailure, hosts: new Set(nodes) }
    const index = checkOrder.findIndex(
      ({ request, criticalNodes }) =>
        !nodes.some(node => criticalNodes.has(node)) && !isCertainlyAvailable(cluster, request, failure, evaluate),
    )
    if (index > 0) checkOrder.unshift(...checkOrder.splice(index, 1))
    return index >= 0
  }
  return { listAtRisk, listInterrupted, isUnsafe }
}

/** The same number for nodes of which each could stand in the other's place: rack, ways to others, owner of tokens. */
function classifyNodes({ topology, network }: SimulatedCluster): Int32Array {
  const classByNode = network ? getRouteClasses(topology, network, true).classByNode : topology.rackByNode
  const encodeFlags = (node: RingNode) => Number(ownsTokens(node)) + 2 * Number(node.coordinates !== false)
  return classByNode.map((classId, node) => classId * 4 + encodeFlags(topology.nodes[node]!))
}

// Batches

/**
 * Whether some promise is not surely served with nothing lost, nor surely interrupted by any one node: then no two
 * nodes can be said to be safe together.
 */
function isUndecidable(cluster: SimulatedCluster, guards: readonly RequestGuard[]): boolean {
  if (cluster.ring) return false
  const uncertain = createRestartChecker(cluster, guards).listAtRisk([])
  if (uncertain.length === 0) return false
  const { network: _, ...fullyConnected } = cluster
  const evaluate = createRequestEvaluator(fullyConnected)
  const sampleNodes = cluster.topology.ownersByRack.flatMap(([first]) => (first === undefined ? [] : [first]))
  return uncertain.some(({ request }) =>
    sampleNodes.every(node =>
      isCertainlyAvailable(fullyConnected, request, { ...noFailure, hosts: new Set([node]) }, evaluate),
    ),
  )
}

function buildSingleNodeBatches(
  cluster: SimulatedCluster,
  guards: readonly RequestGuard[],
): readonly (readonly number[])[] {
  const uncertain = new Set(createRestartChecker(cluster, guards).listAtRisk([]))
  for (const guard of uncertain) guard.isAtRisk = true
  const certain = guards.filter(guard => !uncertain.has(guard))
  const nodes = [...cluster.topology.nodes.keys()]
  if (certain.length > 0) markCriticalNodes(createRestartChecker(cluster, certain), nodes)
  return nodes.map(node => [node])
}

function buildBatches(cluster: SimulatedCluster, guards: readonly RequestGuard[]): readonly (readonly number[])[] {
  const racks = interleaveRacks(cluster.topology)
  const checker = createRestartChecker(cluster, guards)
  const ring = cluster.ring && !needsPathAnalysis(createPathContext(cluster), 'nodes') ? cluster.ring : undefined
  // A rack that may be lost shows that its nodes may, one by one; elsewhere each node is tried.
  const nodesToTest = racks.filter(rack => checker.listAtRisk(rack).length > 0).flat()
  if (!ring) markCriticalNodes(checker, nodesToTest)
  else if (nodesToTest.length > 0)
    for (const guard of guards) {
      markCriticalReplicas(cluster, ring, guard)
      guard.isAtRisk = guard.criticalNodes.size > 0
    }
  const batches: number[][] = []
  const findFirstFit = (nodes: readonly number[]) => batches.findIndex(batch => !checker.isUnsafe([...batch, ...nodes]))
  const individualNodes = racks.filter(rack => checker.isUnsafe(rack)).flat()
  for (const rack of racks.filter(candidate => !checker.isUnsafe(candidate)))
    addToBatch(batches, rack, findFirstFit(rack))
  const conflicts = ring && individualNodes.length > 0 ? buildConflicts(cluster, ring, guards, batches) : undefined
  for (const node of individualNodes) {
    const index = conflicts ? conflicts.findFirstFit(node, batches.length) : findFirstFit([node])
    conflicts?.add(node, index >= 0 ? index : batches.length)
    addToBatch(batches, [node], index)
  }
  return batches
}

function markCriticalNodes(checker: RestartChecker, nodes: readonly number[]): void {
  for (const node of nodes) {
    for (const guard of checker.listAtRisk([node])) guard.isAtRisk = true
    for (const { criticalNodes } of checker.listInterrupted([node])) criticalNodes.add(node)
  }
}

/** -1: into a batch of their own. */
function addToBatch(batches: number[][], nodes: readonly number[], index: number): void {
  if (index >= 0) batches[index]!.push(...nodes)
  else batches.push([...nodes])
}

/**
 * Nodes by rack: the first rack of each datacenter, then the second of each, so that racks of different datacenters
 * meet in one batch.
 */
function interleaveRacks(topology: ClusterTopology): readonly number[][] {
  const byDatacenter = topology.datacenters.map((_, datacenter) =>
    topology.racks
      .map((rack, index) => ({ ...rack, index }))
      .filter(rack => rack.datacenter === datacenter)
      .sort((a, b) => compareCodeUnits(a.name, b.name))
      .map(rack => topology.nodes.flatMap((_, node) => (topology.rackByNode[node] === rack.index ? [node] : []))),
  )
  const maxRacks = Math.max(0, ...byDatacenter.map(racks => racks.length))
  return Array.from({ length: maxRacks }, (_, i) => byDatacenter.flatMap(racks => (racks[i] ? [racks[i]!] : []))).flat()
}

// On a known ring, where everyone reaches everyone

/** The only coordinator; or all nodes where a range stops with a single copy. */
function markCriticalReplicas(
  { topology }: SimulatedCluster,
  ring: TokenRing,
  { request, criticalNodes }: RequestGuard,
): void {
  const conditions = [...buildConditionsByKey(topology, ring, request).values()]
  const size = conditions.every(condition => !condition.matrix.inScope)
    ? findNodeCutSize(conditions)
    : findUnitCutSets(conditions).size
  if (size !== null && size <= 1) for (const node of topology.nodes.keys()) criticalNodes.add(node)
  const [first, second] = topology.nodesByDatacenter[topology.datacenters.indexOf(request.datacenter)]!
  if (first !== undefined && second === undefined) criticalNodes.add(first)
}

/** By a text that is the same for alike ones. */
function buildConditionsByKey(
  topology: ClusterTopology,
  ring: TokenRing,
  { requirements, replication }: ResolvedRequest,
): ReadonlyMap<string, CutCondition> {
  const query = { topology, ring, replication, kind: 'nodes', clientDatacenter: '' } as const
  return new Map(
    listReplicaThresholds(requirements).map(threshold => {
      const condition = buildCutCondition(query, threshold)
      const blockKeys = condition.matrix.blocks.map(
        block => `${getBlockId(condition.matrix, block)}/${block.columnLimit}`,
      )
      return [JSON.stringify([blockKeys, threshold]), condition] as const
    }),
  )
}

function buildConflicts(
  { topology }: SimulatedCluster,
  ring: TokenRing,
  guards: readonly RequestGuard[],
  batches: readonly (readonly number[])[],
): RestartConflicts {
  const active = guards.filter(({ criticalNodes }) => criticalNodes.size < topology.nodes.length)
  // What each row of replicas must keep; alike ones once.
  const conditions = new Map<string, CutCondition>()
  for (const { request } of active)
    for (const [key, condition] of buildConditionsByKey(topology, ring, request)) conditions.set(key, condition)
  const clientDatacenters = new Set(active.map(({ request }) => topology.datacenters.indexOf(request.datacenter)))
  return createRestartConflicts(ring, [...conditions.values()], clientDatacenters, batches)
}
