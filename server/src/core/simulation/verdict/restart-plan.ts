/**
 * The batches of a rolling restart: sets of nodes that can be down together while every workload, logins included,
 * stays available. Batches are computed only from replication that the files state, or that the user enters where they
 * state none. If that is not enough, nodes restart one at a time.
 */

import { dependsOnPaths } from '../../analysis/cut-sets/degraded-cut-sets.ts'
import {
  listDefaultRestartWorkloads,
  planRestartBatches,
  type RestartWorkload,
} from '../../analysis/cut-sets/restart-batches.ts'
import { resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { msg } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { KeyspaceViews } from '../../model/keyspace/views.ts'
import { findKeyspaceViews } from '../../model/keyspace/views.ts'
import type { Node } from '../../model/node/node.ts'
import { isPartlyObserved } from '../../model/observed/cluster-membership.ts'
import { listDisputes } from '../../model/observed/differences.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { evaluateDownNodes, toRestartWorkload } from '../assessment/down-node-impact.ts'
import type { DependencyScope } from '../requests/dependencies.ts'
import { listDependencies } from '../requests/dependencies.ts'
import { listExpectedRequests, listLoginRequests } from '../requests/expected-requests.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { prepareCluster } from '../scenario/prepare-cluster.ts'
import { buildScenario, type Scenario, type ScenarioOptions } from '../scenario/scenario.ts'
import { computeTolerance } from '../tolerance/compute-tolerance.ts'
import { judgeTolerance } from '../tolerance/tolerance.ts'
import { explainDependency } from '../wording/dependency-messages.ts'
import { describeMismatch } from '../wording/difference-messages.ts'
import { describeDoubts } from '../wording/doubt-messages.ts'
import { describeTopologyChanges, nameTopologyChanges } from '../wording/topology-changes.ts'
import { findUnconfirmed } from './doubts.ts'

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
  /** Nodes whose restart, on top of the down nodes, can break a request. This may rest on an assumed replication. */
  readonly criticalNodes: readonly string[]
  /** The reason that the other blocked nodes are not known to be safe, as a clause. */
  readonly unprovenReason?: string
  /** Found output differs from the files, so every node is blocked. `sequentialReason` says that. */
  readonly isDisputed?: true
  /** The plan rests on a replication that the user entered. */
  readonly isReplicationEntered: boolean
}

/**
 * Returns the restart plan of a cluster. It protects the expected requests. As a precaution, it also protects
 * LOCAL_QUORUM and QUORUM on keyspaces whose levels foretell.yaml does not declare, because code can raise the level of
 * a client and other applications may use the keyspace.
 */
export function getRestartPlan(
  original: Cluster,
  options: ScenarioOptions = {},
  ignoredKeyspaces: readonly string[] = [],
): ClusterRestartPlan {
  if (['none', 'counted'].includes(getKnowledge(original).hosts)) return noRestartPlan

  const running = prepareCluster(getRunningCluster(original), 'strict')
  const entered = enterMissingReplication(running, options)
  const isContradicted = entered !== undefined && contradictsOwnership(running, entered.substitute!)
  const cluster = entered && !isContradicted ? entered.cluster : running

  const scenario = buildScenario(cluster, { allUp: options.allUp, strict: 'other' })
  const { protectedRequests: _, interruptedRequests: __, ...healthy } = getHealthyRestartPlan(cluster, ignoredKeyspaces)
  const plan = { ...healthy, isReplicationEntered: cluster !== running }
  const down = scenario.savedState?.down ?? []

  const disputes = listDisputes(original, name => !ignoredKeyspaces.includes(name))
  if (disputes.length > 0) {
    const blockedNodes = running.nodes.flatMap(node => (down.includes(node) ? [] : node.name)).sort(compareAscending)
    const reason = describeMismatch(disputes)
    return { ...plan, batches: [], blockedNodes, criticalNodes: [], sequentialReason: reason, isDisputed: true }
  }
  if (down.length === 0) return { ...plan, blockedNodes: [], criticalNodes: [] }

  // With nodes down, the batches of the healthy cluster no longer hold. Each remaining node is judged by itself.
  const { protectedRequests, interruptedRequests } = getHealthyRestartPlan(scenario.cluster, ignoredKeyspaces)
  const findCritical = (requests: readonly ExpectedRequest[]): ReadonlySet<Node> =>
    new Set(evaluateDownNodes(scenario, requests).flatMap(impact => impact.criticalNodes))
  const [unsafe, interrupting] = [findCritical(protectedRequests), findCritical(interruptedRequests)]
  // If the replication or some nodes are unknown, or coordinators differ, nothing shows that more can be down.
  const unprovenReason =
    (isContradicted ? 'the Owns column shows another replication than you entered' : describeMissingInput(cluster)) ??
    (dependsOnPaths(getClusterAnalysisInput(scenario.cluster).simulated) ? unreachableReplicasReason : undefined)

  const isBlocked = (node: Node) => unprovenReason !== undefined || unsafe.has(node)
  const listNames = (isListed: (node: Node) => boolean) =>
    scenario.cluster.nodes
      .flatMap(node => (!down.includes(node) && isListed(node) ? node.name : []))
      .sort(compareAscending)
  return {
    ...plan,
    batches: listNames(node => !isBlocked(node)).map(name => [name]),
    sequentialReason: msg`[node|nodes] ${down} [is|are] already down`,
    blockedNodes: listNames(isBlocked),
    criticalNodes: listNames(node => unsafe.has(node) || interrupting.has(node)),
    ...(unprovenReason && { unprovenReason }),
  }
}

/** Nobody can restart an assumed or counted node. */
const noRestartPlan: ClusterRestartPlan = {
  batches: [],
  interruptedWorkloads: [],
  sequentialReason: undefined,
  blockedNodes: [],
  criticalNodes: [],
  isReplicationEntered: false,
}

const unreachableReplicasReason = 'some coordinators cannot reach every replica'

/**
 * Returns the scenario in which the entered replication fills in what the input leaves undecided. Real nodes are
 * restarted, so it replaces no replication that is stated.
 */
function enterMissingReplication(cluster: Cluster, { replication, keyspaces }: ScenarioOptions): Scenario | undefined {
  if (replication === undefined) return undefined
  const stated = listUserKeyspaces(cluster)
  const unknown = stated.filter(keyspace => !getRingReplication(keyspace)).map(({ name }): string => name)
  const unstated = stated.length === 0 ? keyspaces : unknown.filter(name => keyspaces?.includes(name) ?? true)
  const scenario = buildScenario(cluster, {
    replication,
    strict: 'other',
    keyspaces: unstated?.filter(name => name !== authKeyspaceName),
  })
  return scenario.substitute && scenario
}

/** Checks whether the `Owns` column of saved output proves that the cluster has another replication. */
function contradictsOwnership(cluster: Cluster, entered: RingReplication): boolean {
  const { derived } = buildScenario(cluster)
  if (!derived || derived.mayBeSystem) return false
  const differences =
    entered.kind === 'simple' || derived.replication.kind === 'simple'
      ? [getTotalRf(entered) - derived.total]
      : cluster.datacenters.map(
          ({ name }) => getDatacenterRf(entered, name) - getDatacenterRf(derived.replication, name),
        )
  return differences.some(difference => difference < 0 || (difference > 0 && !derived.isLowerBound))
}

interface HealthyRestartPlan extends Pick<ClusterRestartPlan, 'batches' | 'interruptedWorkloads' | 'sequentialReason'> {
  /** The requests that have enough replicas during the restart of any one node. */
  readonly protectedRequests: readonly ExpectedRequest[]
  /** The others, without TRUNCATE and without logins whose replication is assumed. */
  readonly interruptedRequests: readonly ExpectedRequest[]
}

const getHealthyRestartPlan = memoizeWithKey(planHealthyRestart, (cluster, ignored) => [cluster, ignored.join()])

function planHealthyRestart(cluster: PreparedCluster, ignoredKeyspaces: readonly string[]): HealthyRestartPlan {
  const { simulated, keyspaces } = getClusterAnalysisInput(cluster)

  // The batches protect the clients' requests, logins, and default levels on keyspaces without a declared workload.
  const { requests, leftOut } = listExpectedRequests(cluster, { ignoredKeyspaces })
  const clientRequests = [...requests, ...leftOut]
  const clientWorkloads = clientRequests.map(toRestartWorkload)
  const declared = new Set(requests.flatMap(({ source, keyspace }) => (source === 'workload' ? keyspace : [])))
  const precautions = listDefaultRestartWorkloads(
    simulated,
    keyspaces.filter(({ name }) => !declared.has(name) && !ignoredKeyspaces.includes(name)),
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

  // Some requests fail as soon as any one node restarts. `workloads`, `all` and `interruptions` share their indexes.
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
    (simulated.topologyChanges &&
      describeTopologyChanges(nameTopologyChanges(simulated.topology, simulated.topologyChanges))) ??
    (isAllInterrupted ? 'each additional node that is down causes more errors' : undefined) ??
    explainUnsafeBatch(cluster, all.filter(hasSpareReplica), plan.batches)

  const isProtected = (_: unknown, index: number): boolean => !plan.interruptedWorkloads.includes(workloads[index]!)
  const common = {
    interruptedWorkloads,
    protectedRequests: all.filter(isProtected),
    interruptedRequests: all.filter(
      ({ source, operation }, index) =>
        interruptions[index] && operation !== 'truncate' && !(source === 'login' && logins!.isAssumed),
    ),
    sequentialReason,
  }
  if (sequentialReason === undefined) return { ...common, batches: plan.batches }
  const names = cluster.nodes.map(({ name }) => name).sort(compareAscending)
  return { ...common, batches: names.map(name => [name]) }
}

/** Returns undefined if the request tolerates the restart of any node. Logins stand for the roles of all requests. */
function findInterruption(
  cluster: PreparedCluster,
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
  cluster: PreparedCluster,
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
      if (assessment?.result !== 'ok') return unreachableReplicasReason
    }
  }
  return undefined
}

const listUserKeyspaces = ({ keyspaces }: Cluster): Cluster['keyspaces'] =>
  keyspaces.filter(({ isSystem, replication }) => !isSystem && replication.kind !== 'local')

function describeMissingInput(cluster: Cluster): string | undefined {
  if (isPartlyObserved(cluster)) return 'the saved nodetool output does not list every node'
  const unconfirmed = findUnconfirmed(cluster)
  if (unconfirmed) return describeDoubts([unconfirmed])[0]!.cause

  if (cluster.keyspaces.some(({ stated }) => stated)) return 'no script or saved output shows the stated replication'
  const userKeyspaces = listUserKeyspaces(cluster)
  if (userKeyspaces.length === 0) return 'the real replication of your keyspaces is unknown'
  const unknown = userKeyspaces.filter(keyspace => !getRingReplication(keyspace))
  if (unknown.length > 0) return msg`the replication of [keyspace|keyspaces] ${unknown} is unknown`

  return describeUnknownLayout(cluster)
}

function describeUnknownLayout(cluster: Cluster): string | undefined {
  const { nodesWithoutDatacenter } = cluster
  if (nodesWithoutDatacenter.length > 0) return msg`the datacenter of ${nodesWithoutDatacenter} is unknown`
  const { datacenters, extent, routes } = getKnowledge(cluster)
  if (extent === 'open') return 'the cluster may have more nodes than the files show'
  if (routes.possibleGateways.length > 0) return 'a node may forward the WireGuard traffic of others'

  // Without tokens, one rack for all nodes is the worst case. One further rack beside known ones is not.
  const hasTokens = getClusterAnalysisInput(cluster).simulated.ring !== undefined
  const unracked = [...datacenters].flatMap(([name, { racks }]) =>
    racks === 'some' || (racks === 'none' && hasTokens) ? name : [],
  )
  return unracked.length > 0 ? msg`the racks of some nodes in ${unracked} are unknown` : undefined
}
