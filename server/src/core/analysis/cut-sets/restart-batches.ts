/**
 * Plans a rolling restart: partitions the nodes into batches so that every workload stays available while one batch is
 * down.
 *
 * Whole racks are placed where the replication factor allows it, and single nodes otherwise. The first-fit heuristic
 * gives few batches, but not necessarily the minimum.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { isCertainlyAvailable, isCertainlyUnavailable } from '../failure/failure-simulation.ts'
import { createRequestEvaluator } from '../failure/request-evaluator.ts'
import { type ResolvedRequest, resolveClientRequest } from '../failure/resolved-request.ts'
import { omitNetwork, type SimulatedCluster, type SimulatedKeyspace } from '../failure/simulated-cluster.ts'
import { noFailure } from '../network/reachability.ts'
import { getNodeRouteClasses } from '../network/route-classes.ts'
import type { ConsistencyLevel, RequestOperation } from '../requests/consistency-level.ts'
import {
  type ClusterTopology,
  getReplicationKey,
  getTotalRf,
  omitDatacenters,
  ownsTokens,
  type RingNode,
} from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { buildCutCondition, listReplicaThresholds } from './failure-units.ts'
import { findNodeCutSize, getReplicaMatrixBlockId } from './node-cut-sets.ts'
import { needsNetworkPathAnalysis, summarizeClusterNetwork } from './path-cut-sets.ts'
import type { CutCondition } from './replica-matrix.ts'
import { createRestartConflicts, type RestartConflicts } from './restart-conflicts.ts'
import { findUnitCutSets } from './unit-cut-sets.ts'

export interface RestartWorkload {
  readonly keyspace: string
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
}

export interface RestartPlan {
  /** Node names, with each node in exactly one batch. Batches and names are sorted. */
  readonly batches: readonly (readonly string[])[]
  /** Workloads that no plan can protect, because restarting some single node interrupts them or they already fail. */
  readonly interruptedWorkloads: readonly RestartWorkload[]
  /** No workload that needs replicas is known. No two nodes can be proven safe together, so each batch has one node. */
  readonly hasNoWorkloads: boolean
}

/**
 * Lists the default workloads of every keyspace that has replicas: QUORUM from each datacenter, and LOCAL_QUORUM from
 * each datacenter in its replication map. Reads also cover writes, except when writes are forwarded over tunnels or
 * reads can be empty.
 */
export function listDefaultRestartWorkloads(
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

/** A request that must stay available, shared by all workloads that make the same request. */
interface RequestGuard {
  readonly request: ResolvedRequest
  readonly workloads: readonly RestartWorkload[]
  /** Whether the read can be empty before any restart. `request` then keeps the replicas with data available. */
  readonly canBeEmpty: boolean
  /**
   * Nodes whose restart alone is certain to interrupt the request. The rest of such a node's batch makes no difference
   * to it.
   */
  readonly criticalNodes: Set<number>
  /** Whether restarting some single node may interrupt the request. */
  isAtRisk: boolean
}

export function planRestartBatches(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  workloads = listDefaultRestartWorkloads(cluster, keyspaces),
): RestartPlan {
  const { topology } = cluster
  const guards = collectGuards(cluster, keyspaces, workloads)
  if (guards.length === 0)
    return { batches: listSingleNodeBatches(topology), interruptedWorkloads: [], hasNoWorkloads: true }

  // Only drop requests that are certain to fail already, not those that depend on unknown tokens.
  const alreadyFailing = new Set(createRestartChecker(cluster, guards).listInterrupted([]))
  const active = guards.filter(guard => !alreadyFailing.has(guard))
  // No request is left that a batch could interrupt, so no batch can be proven safe.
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
      .map(batch => batch.map(node => topology.nodes[node]!.name).sort(compareAscending))
      .sort((a, b) => compareAscending(a[0]!, b[0]!)),
    interruptedWorkloads: guards
      .filter(guard => alreadyFailing.has(guard) || guard.isAtRisk || guard.canBeEmpty)
      .flatMap(guard => guard.workloads),
    hasNoWorkloads: false,
  }
}

function listSingleNodeBatches({ nodes }: ClusterTopology): readonly (readonly string[])[] {
  return nodes
    .map(({ name }) => name)
    .sort(compareAscending)
    .map(name => [name])
}

/** Collects the requests that must stay available. Keyspaces with the same replication share one guard. */
function collectGuards(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  workloads: readonly RestartWorkload[],
): readonly RequestGuard[] {
  const guards = new Map<string, RequestGuard & { readonly workloads: RestartWorkload[] }>()
  const evaluate = createRequestEvaluator(cluster)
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
    const resolved = resolveClientRequest(cluster, replication, clientRequest)
    if (!resolved) continue
    const { emptyRead, staleRead: _, ...live } = resolved
    const canBeEmpty = emptyRead !== undefined && !isCertainlyAvailable(cluster, resolved, noFailure, evaluate)
    const request = canBeEmpty ? { ...live, replication: omitDatacenters(replication, live.emptyDatacenters) } : live
    guards.set(key, { request, workloads: [workload], canBeEmpty, criticalNodes: new Set(), isAtRisk: false })
  }
  return [...guards.values()]
}

// Effects of a restart

interface RestartChecker {
  /** Lists the requests that are not certain to succeed while the nodes are down. */
  readonly listAtRisk: (nodes: readonly number[]) => readonly RequestGuard[]
  /** Lists the requests that are certain to fail for some range while the nodes are down. */
  readonly listInterrupted: (nodes: readonly number[]) => readonly RequestGuard[]
  /** Returns whether the nodes together interrupt a request that none of them interrupts alone. */
  readonly isUnsafe: (nodes: readonly number[]) => boolean
}

/** With more route classes than this, evaluating each failure on the known tokens is too slow. */
const maxRouteClasses = 50

function createRestartChecker(original: SimulatedCluster, guards: readonly RequestGuard[]): RestartChecker {
  const { ring: _, ...withoutTokens } = original
  const classCount = original.network
    ? getNodeRouteClasses(original.topology, original.network, true).members.length
    : 0
  // Ignoring the tokens is safe: a result for every token assignment also holds for the actual one.
  const cluster: SimulatedCluster = classCount > maxRouteClasses ? withoutTokens : original

  const evaluate = createRequestEvaluator(cluster)

  // Without tokens, only the number of failed nodes of each class matters.
  const classByNode = cluster.ring ? undefined : classifyNodes(cluster)
  const memoizeByClasses = (list: RestartChecker['listAtRisk']) =>
    memoizeWithKey(list, nodes => [
      guards,
      nodes
        .map(node => (classByNode ? classByNode[node]! : node))
        .sort((a, b) => a - b)
        .join(),
    ])

  const listAtRisk = memoizeByClasses(nodes => {
    const failure = { ...noFailure, hosts: new Set(nodes) }
    return guards.filter(({ request }) => !isCertainlyAvailable(cluster, request, failure, evaluate))
  })
  const listInterrupted = memoizeByClasses(nodes => {
    const failure = { ...noFailure, hosts: new Set(nodes) }
    return listAtRisk(nodes).filter(({ request }) => isCertainlyUnavailable(cluster, request, failure, evaluate))
  })

  // Move-to-front heuristic: the request that was interrupted last is the most likely to be interrupted again.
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

/** Assigns the same number to interchangeable nodes, which have the same rack, routes and token ownership. */
export function classifyNodes({ topology, network }: SimulatedCluster): Int32Array {
  const classByNode = network ? getNodeRouteClasses(topology, network, true).classByNode : topology.rackByNode
  const encodeFlags = (node: RingNode) => Number(ownsTokens(node)) + 2 * Number(node.coordinates !== false)
  return classByNode.map((classId, node) => classId * 4 + encodeFlags(topology.nodes[node]!))
}

// Batches

/**
 * Returns whether some request is neither certain to succeed without a failure nor certain to be interrupted by a
 * single node. In that case no two nodes can be proven safe together.
 */
function isUndecidable(cluster: SimulatedCluster, guards: readonly RequestGuard[]): boolean {
  if (cluster.ring) return false
  const uncertain = createRestartChecker(cluster, guards).listAtRisk([])
  if (uncertain.length === 0) return false
  const fullyConnected = omitNetwork(cluster)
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
  const ring =
    cluster.ring && !needsNetworkPathAnalysis(summarizeClusterNetwork(cluster), 'nodes') ? cluster.ring : undefined
  // If a whole rack can be down, so can each of its nodes. Only the nodes of the other racks are tested individually.
  const nodesToTest = racks.filter(rack => checker.listAtRisk(rack).length > 0).flat()
  if (!ring) markCriticalNodes(checker, nodesToTest)
  else if (nodesToTest.length > 0)
    for (const guard of guards) {
      markCriticalReplicas(cluster, ring, guard)
      guard.isAtRisk = guard.criticalNodes.size > 0
    }
  const batches: number[][] = []
  const findFirstFit = (nodes: readonly number[], start = 0) =>
    batches.findIndex((batch, index) => index >= start && !checker.isUnsafe([...batch, ...nodes]))
  const individualNodes = racks.filter(rack => checker.isUnsafe(rack)).flat()
  for (const rack of racks.filter(candidate => !checker.isUnsafe(candidate)))
    addToBatch(batches, rack, findFirstFit(rack))
  const conflicts = ring && individualNodes.length > 0 ? buildConflicts(cluster, ring, guards, batches) : undefined

  // Batches only grow, so one that had no room for a node has none for an interchangeable one.
  const classByNode = cluster.ring ? undefined : classifyNodes(cluster)
  const startByClass = new Map<number, number>()
  for (const node of individualNodes) {
    const nodeClass = classByNode?.[node] ?? node
    const found = conflicts?.findFirstFit(node, batches.length) ?? findFirstFit([node], startByClass.get(nodeClass))
    const index = found >= 0 ? found : batches.length
    conflicts?.add(node, index)
    startByClass.set(nodeClass, index)
    addToBatch(batches, [node], found)
  }
  return batches
}

function markCriticalNodes(checker: RestartChecker, nodes: readonly number[]): void {
  for (const node of nodes) {
    for (const guard of checker.listAtRisk([node])) guard.isAtRisk = true
    for (const { criticalNodes } of checker.listInterrupted([node])) criticalNodes.add(node)
  }
}

/** Adds the nodes to the batch at `index`, or to a new batch if `index` is -1. */
function addToBatch(batches: number[][], nodes: readonly number[], index: number): void {
  if (index >= 0) batches[index]!.push(...nodes)
  else batches.push([...nodes])
}

/**
 * Lists the nodes by rack, in round-robin order: the first rack of each datacenter, then the second, and so on. This
 * puts racks of different datacenters in the same batch.
 */
function interleaveRacks(topology: ClusterTopology): readonly number[][] {
  const byDatacenter = topology.datacenters.map((_, datacenter) =>
    topology.racks
      .map((rack, index) => ({ ...rack, index }))
      .filter(rack => rack.datacenter === datacenter)
      .sort((a, b) => compareAscending(a.name, b.name))
      .map(rack => topology.nodes.flatMap((_, node) => (topology.rackByNode[node] === rack.index ? [node] : []))),
  )
  const maxRacks = Math.max(0, ...byDatacenter.map(racks => racks.length))
  return Array.from({ length: maxRacks }, (_, i) => byDatacenter.flatMap(racks => (racks[i] ? [racks[i]!] : []))).flat()
}

// Known ring with full connectivity

/**
 * Marks the datacenter's only coordinator as critical, and all nodes if one failed replica makes some range
 * unavailable.
 */
function markCriticalReplicas(
  { topology }: SimulatedCluster,
  ring: TokenRing,
  { request, criticalNodes }: RequestGuard,
): void {
  const conditions = [...buildConditionsByKey(topology, ring, request).values()]
  const size = conditions.every(condition => !condition.matrix.inScope)
    ? findNodeCutSize(conditions)
    : findUnitCutSets(conditions, { skipsCount: true }).size
  if (size !== null && size <= 1) for (const node of topology.nodes.keys()) criticalNodes.add(node)
  const [first, second] = topology.nodesByDatacenter[topology.datacenters.indexOf(request.datacenter)]!
  if (first !== undefined && second === undefined) criticalNodes.add(first)
}

/** Builds the request's cut conditions, under keys that are equal for equivalent conditions. */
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
        block => `${getReplicaMatrixBlockId(condition.matrix, block)}/${block.columnLimit}`,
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
  // Collect the number of replicas that each range must keep, without duplicates.
  const conditions = new Map<string, CutCondition>()
  for (const { request } of active)
    for (const [key, condition] of buildConditionsByKey(topology, ring, request)) conditions.set(key, condition)
  const clientDatacenters = new Set(active.map(({ request }) => topology.datacenters.indexOf(request.datacenter)))
  return createRestartConflicts(ring, [...conditions.values()], clientDatacenters, batches)
}
