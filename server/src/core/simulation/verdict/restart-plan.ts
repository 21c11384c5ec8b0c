/**
 * The batches of a rolling restart: sets of nodes that can be down together while every workload, logins included,
 * stays available. Batches are computed only from replication that the files state. If that is not enough, nodes
 * restart one at a time.
 */

import { dependsOnPaths } from '../../analysis/cut-sets/degraded-cut-sets.ts'
import {
  listDefaultRestartWorkloads,
  planRestartBatches,
  type RestartWorkload,
} from '../../analysis/cut-sets/restart-batches.ts'
import { noFailure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import { msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { KeyspaceViews } from '../../model/keyspace/views.ts'
import { findKeyspaceViews } from '../../model/keyspace/views.ts'
import { getRingReplication } from '../../model/keyspace/workload.ts'
import type { Node } from '../../model/node/node.ts'
import { isPartialSnapshot } from '../../model/observed/cluster-membership.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { addDownNodes, evaluateDownNodes, toRestartWorkload } from '../assessment/down-node-impact.ts'
import type { DependencyScope } from '../requests/dependencies.ts'
import { listDependencies } from '../requests/dependencies.ts'
import { listExpectedRequests, listLoginRequests } from '../requests/expected-requests.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { buildScenario } from '../scenario/scenario.ts'
import { computeTolerance } from '../tolerance/compute-tolerance.ts'
import { judgeTolerance } from '../tolerance/tolerance.ts'
import { explainDependency } from '../wording/dependency-messages.ts'

export interface InterruptedWorkload extends RestartWorkload {
  /** Set for logins. `assumed` means that no file states the replication of `system_auth`. */
  readonly login?: 'stated' | 'assumed'
  /** Set if the request has enough replicas, but the partner of a view can be down. */
  readonly views?: KeyspaceViews
  /** Its clients would succeed in another datacenter. A restart is planned without counting on that. */
  readonly needsFailover?: boolean
}

export interface ClusterRestartPlan {
  readonly batches: readonly (readonly string[])[]
  /** Workloads that even a one-node restart interrupts, or that fail with all nodes up. No batch protects them. */
  readonly interruptedWorkloads: readonly InterruptedWorkload[]
  /** The reason that nodes must restart one at a time, as a clause. Undefined if the batches were computed. */
  readonly sequentialReason: string | undefined
  /** Nodes whose restart is unsafe until the down nodes are back. Neither they nor the down nodes are in a batch. */
  readonly blockedNodes: readonly string[]
}

/**
 * Returns the restart plan of a cluster. It protects the expected requests. As a precaution, it also protects
 * LOCAL_QUORUM and QUORUM on keyspaces whose levels foretell.yaml does not declare, because code can raise the level of
 * a client and other applications may use the keyspace.
 */
export function getRestartPlan(cluster: Cluster, allUp = false): ClusterRestartPlan {
  const scenario = buildScenario(cluster, { allUp })
  const { protectedWorkloads, ...plan } = getHealthyRestartPlan(getRunningCluster(cluster))
  const down = scenario.snapshot?.down ?? []
  if (down.length === 0) return { ...plan, blockedNodes: [] }
  const critical = new Set(evaluateDownNodes(scenario, protectedWorkloads).flatMap(impact => impact.criticalNodes))
  for (const node of listCriticalViewPartners(scenario)) critical.add(node)
  // If the replication or some nodes are unknown, or coordinators differ, nothing shows that more can be down.
  const isUnknown =
    describeMissingInput(getRunningCluster(cluster)) !== undefined ||
    dependsOnPaths(getClusterAnalysisInput(scenario.cluster).simulated)
  const up = scenario.cluster.nodes.filter(node => !down.includes(node))
  const listNames = (isBlocked: boolean) =>
    up.flatMap(node => ((isUnknown || critical.has(node)) === isBlocked ? node.name : [])).sort(compareAscending)
  return {
    batches: listNames(false).map(name => [name]),
    interruptedWorkloads: plan.interruptedWorkloads,
    sequentialReason: msg`[node|nodes] ${down} [is|are] already down`,
    blockedNodes: listNames(true),
  }
}

/** Any two nodes of a datacenter can be partners, even if they share no range. */
function listCriticalViewPartners(scenario: Scenario): readonly Node[] {
  const { requests, leftOut } = listExpectedRequests(scenario.cluster)
  const writes = [...requests, ...leftOut].filter(request => listDependencies(scenario, request, 'views').length > 0)
  if (writes.length === 0) return []
  return getClusterAnalysisInput(scenario.cluster).nodes.filter((_, node) => {
    const failure = addDownNodes(scenario, { ...noFailure, hosts: new Set([node]) })
    return writes.some(
      request => assessRequest({ basis: scenario, failure, onlyCertain: true, dependencies: 'views' }, request)?.unmet,
    )
  })
}

interface HealthyRestartPlan extends Omit<ClusterRestartPlan, 'blockedNodes'> {
  /** The workloads of clients that tolerate the restart of any one node. */
  readonly protectedWorkloads: readonly RestartWorkload[]
}

const getHealthyRestartPlan = memoize((cluster: Cluster): HealthyRestartPlan => {
  const { simulated, keyspaces } = getClusterAnalysisInput(cluster)
  const { requests, leftOut } = listExpectedRequests(cluster)
  const clientRequests = [...requests, ...leftOut]
  const clientWorkloads = clientRequests.map(toRestartWorkload)
  const declared = new Set(requests.flatMap(({ source, keyspace }) => (source === 'workload' ? keyspace : [])))
  const precautions = listDefaultRestartWorkloads(
    simulated,
    keyspaces.filter(({ name }) => !declared.has(name)),
  )
  const { logins } = buildScenario(cluster)
  const loginRequests = logins ? listLoginRequests(cluster, logins) : []
  const loginWorkloads = loginRequests.map(
    (request): InterruptedWorkload => ({
      ...toRestartWorkload(request),
      login: logins!.isAssumed ? 'assumed' : 'stated',
    }),
  )
  const withAuth = logins ? [{ name: authKeyspaceName, replication: logins.replication }, ...keyspaces] : keyspaces
  const plan = planRestartBatches(simulated, withAuth, [...clientWorkloads, ...precautions, ...loginWorkloads])
  const workloads = [...clientWorkloads, ...loginWorkloads]
  const all = [...clientRequests, ...loginRequests]
  const interruptions = all.map(request => findInterruption(cluster, request))
  const interruptedWorkloads = workloads.flatMap((workload, index) =>
    interruptions[index] ? { ...workload, ...interruptions[index] } : [],
  )
  const hasSpareReplica = (_: unknown, index: number): boolean =>
    !interruptions[index] || interruptions[index].views !== undefined
  // Workloads that a single node interrupts do not limit a batch. If there are no other workloads, nothing shows that a
  // batch is safe.
  const isAllInterrupted = !clientWorkloads.some(hasSpareReplica)
  const sequentialReason =
    describeMissingInput(cluster) ??
    (isAllInterrupted ? 'each additional node that is down causes more errors' : undefined) ??
    explainUnsafeBatch(cluster, all.filter(hasSpareReplica), plan.batches)
  const protectedWorkloads = workloads.filter(workload => !plan.interruptedWorkloads.includes(workload))
  const common = { interruptedWorkloads, protectedWorkloads, sequentialReason }
  if (sequentialReason === undefined) return { ...common, batches: plan.batches }
  const names = cluster.nodes.map(({ name }) => name).sort(compareAscending)
  return { ...common, batches: names.map(name => [name]) }
})

/** Returns undefined if the request tolerates the restart of any node. Logins stand for the roles of all requests. */
function findInterruption(
  cluster: Cluster,
  request: ExpectedRequest,
): Pick<InterruptedWorkload, 'views' | 'needsFailover'> | undefined {
  const tolerates = (dependencies: DependencyScope, withoutFailover: boolean): boolean =>
    judgeTolerance(
      computeTolerance({ cluster }, request, 'node', { upTo: 1, knownNodesOnly: true, dependencies, withoutFailover }),
    ) === 'ok'
  if (tolerates('views', true)) return undefined
  if (tolerates('none', true)) return { views: findKeyspaceViews(request.workload!.keyspace)! }
  return tolerates('views', false) ? { needsFailover: true } : {}
}

/** Batches are proposed for the replicas of the best coordinator, so paths and views can still break them. */
function explainUnsafeBatch(
  cluster: Cluster,
  requests: readonly ExpectedRequest[],
  batches: ClusterRestartPlan['batches'],
): string | undefined {
  const { simulated, topology, network } = getClusterAnalysisInput(cluster)
  const basis = { cluster }
  const exposed = requests.filter(
    request => dependsOnPaths(simulated) || listDependencies(basis, request, 'views').length > 0,
  )
  for (const batch of exposed.length > 0 ? batches.filter(({ length }) => length > 1) : []) {
    const { failure } = resolveFailureUnits(
      topology,
      network,
      batch.map(name => ({ kind: 'node', name })),
    )
    for (const request of exposed) {
      const assessment = assessRequest(
        { basis, failure, onlyCertain: true, dependencies: 'views' },
        { ...request, failover: [] },
      )
      if (assessment?.unmet) return explainDependency(assessment.unmet.dependency)
      if (assessment?.result !== 'ok') return 'some coordinators cannot reach every replica'
    }
  }
  return undefined
}

function describeMissingInput(cluster: Cluster): string | undefined {
  if (isPartialSnapshot(cluster)) return 'the saved nodetool output does not list every node'
  const { keyspaces, nodesWithoutDatacenter } = cluster
  const userKeyspaces = keyspaces.filter(({ isSystem, replication }) => !isSystem && replication.kind !== 'local')
  if (userKeyspaces.length === 0) return 'the real replication of your keyspaces is unknown'
  const unknown = userKeyspaces.filter(keyspace => !getRingReplication(keyspace))
  if (unknown.length > 0) return msg`the replication of [keyspace|keyspaces] ${unknown} is unknown`
  return nodesWithoutDatacenter.length > 0 ? msg`the datacenter of ${nodesWithoutDatacenter} is unknown` : undefined
}
