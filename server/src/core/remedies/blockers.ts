/** Finds the fault that must be corrected before more replicas, machines or other levels are worth a thought. */

import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import { routeCodes } from '../analysis/network/reachability.ts'
import { getDistinctRoutes } from '../analysis/network/route-table.ts'
import { memoize } from '../cache/memoize.ts'
import type { RawFinding } from '../findings/finding.ts'
import { ruleById } from '../findings/rule-by-id.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { copyCluster } from '../model/cluster/copy-cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import type { DependencyScope } from '../simulation/requests/dependencies.ts'
import { selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import { isStrayRequest, type KeyspaceRequest } from '../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { asGiven } from '../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../simulation/tolerance/compute-tolerance.ts'
import { runClusterRule, runClusterRulesOfGroups, runMeshRules } from '../workspace/checks/check-subjects.ts'
import type { Goal } from './goals.ts'
import { listFindings } from './side-effects.ts'

/** Identifies a finding. */
export type BlockingFinding = Pick<RawFinding, 'rule' | 'span'>

export interface Blocker<F = RawFinding> {
  /** Undefined for a fault of the network that no rule about the mesh names. */
  readonly finding: F | undefined
}

/** The rules that explain why requests lack replicas with all nodes up, the root causes first. */
const replicaRules: readonly string[] = [
  'replication/zero-factor',
  'consistency/level-never-met',
  'client/no-local-replicas',
  'replication/factor-exceeds-nodes',
  'consistency/read-may-be-empty',
]

export function findBlocker(goal: Goal): Blocker | undefined {
  const { keyspace, kinds } = goal
  const cluster = keyspace.cluster!

  // The network is to blame if the requests would work, or the goal be reached, once all nodes reach each other. What
  // a lost tunnel or gateway does depends on the missing route in any case.
  const connected = hasMissingRoutes(cluster) ? connect(keyspace) : keyspace
  if (connected !== keyspace) {
    const finding = findRouteFinding(cluster)
    if (failsWithAllUp(keyspace, 'stated') && !failsWithAllUp(connected, 'stated')) return { finding }
    if (finding && kinds.length > 0 && (kinds.some(isMeshKind) || goal.isReached(connected))) return { finding }
  }

  // Any other blocker makes requests fail with all nodes up. They lack either replicas of their own keyspace, or those
  // of their role in system_auth.
  // Clients in a datacenter that is down have to leave it anyway.
  const failing = listFailingWithAllUp(connected, 'stated')
  if (failing.every(({ client }) => goal.lostDatacenters?.includes(client))) return undefined
  const isOfReplicas = failsWithAllUp(connected, 'none')
  const roaming = isOfReplicas && findRoamingFinding(connected)
  if (roaming) return { finding: roaming }

  const name = isOfReplicas ? keyspace.name : authKeyspaceName
  const findings = listFindings(cluster, [name]).filter(
    ({ goal, entities, relatedEntities }) =>
      goal?.keyspace.name === name ||
      [...entities, ...relatedEntities].some(entity => entity.kind === 'keyspace' && entity.name === name),
  )
  const rules = isOfReplicas ? replicaRules : ['replication/system-keyspace-not-per-datacenter']
  const [finding] = rules.flatMap(rule => findings.filter(other => other.rule === rule))
  return finding && { finding }
}

const failsWithAllUp = (keyspace: Keyspace, dependencies: DependencyScope): boolean =>
  listFailingWithAllUp(keyspace, dependencies).length > 0

function listFailingWithAllUp(keyspace: Keyspace, dependencies: DependencyScope): readonly KeyspaceRequest[] {
  return selectKeyspaceRequests(keyspace, {}).filter(
    request =>
      computeTolerance(asGiven(keyspace.cluster!), request, 'node', { upTo: 1, dependencies }).fails.size === 0,
  )
}

/** Finds the finding of a client that fails only on the coordinators that it should not have picked. */
function findRoamingFinding(keyspace: Keyspace): RawFinding | undefined {
  const cluster = keyspace.cluster!
  const [first, ...others] = listFailingWithAllUp(keyspace, 'none').map(request =>
    isStrayRequest(cluster, request) ? request.workload.config!.failoverFrom!.client : undefined,
  )
  if (!first || others.includes(undefined)) return undefined
  return runClusterRulesOfGroups(cluster, ['client']).find(
    ({ rule, span }) => rule === 'client/remote-coordinators' && span.file === (first.codeFile ?? first.span.file),
  )
}

function hasMissingRoutes(cluster: Cluster): boolean {
  const { network } = getClusterAnalysisInput(cluster)
  return network !== undefined && getDistinctRoutes(network.routes).has(routeCodes.none)
}

/** Returns the keyspace in a copy of its cluster in which all nodes reach each other. */
const connect = ({ cluster, name }: Keyspace): Keyspace =>
  dropMesh(cluster!).keyspaces.find(other => other.name === name)!

const dropMesh = memoize((cluster: Cluster) => copyCluster(cluster, { mesh: undefined }))

const neverWorks = (rule: string): boolean => ruleById.get(rule)?.effects.includes('never-works') === true

export const canCutHostsOff = (rule: string): boolean => neverWorks(rule) || ruleById.get(rule)?.warnsOfOutage === true

/** A fault that keeps traffic from ever passing is an error, or a warning where it is not confirmed. */
const findRouteFinding = memoize((cluster: Cluster): RawFinding | undefined => {
  const findings = [
    ...runClusterRule(cluster, 'identity/loopback-in-cluster'),
    ...runMeshRules(cluster.mesh!),
    ...runClusterRulesOfGroups(cluster, ['reach']),
  ].filter(({ rule }) => canCutHostsOff(rule))
  const warnings = findings.filter(({ severity }) => severity === 'warning')
  return (
    findings.find(({ severity }) => severity === 'error') ??
    warnings.find(({ rule }) => neverWorks(rule)) ??
    warnings[0]
  )
})
