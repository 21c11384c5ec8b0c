/** The nodes that must stay up because of those that a snapshot shows as down. */
import {
  type DegradedCluster,
  findDegradedVerdict,
  listCriticalNodes,
  servesRequest,
} from '../../analysis/cut-sets/degraded-cut-sets.ts'
import type { RestartWorkload } from '../../analysis/cut-sets/restart-batches.ts'
import { createRequestEvaluator } from '../../analysis/failure/request-evaluator.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { OutcomeBasis } from './simulated-failure.ts'

export interface DownNodeImpact {
  readonly workload: RestartWorkload
  /** The nodes whose restart may now break the request, or break it for more of the data. */
  readonly criticalNodes: readonly Node[]
}

export function toRestartWorkload({
  keyspace,
  operation,
  level,
  commitLevel,
  client,
}: ExpectedRequest): RestartWorkload {
  return { keyspace, operation, level, ...(commitLevel && { commitLevel }), clientDatacenter: client }
}

/** Returns the indexes of the nodes that are down before any simulated failure. */
export const findDownNodeIndexes = memoize(({ cluster, snapshot }: OutcomeBasis): ReadonlySet<number> => {
  const down = new Set(snapshot?.down)
  if (down.size === 0) return noFailure.hosts
  return new Set(getClusterAnalysisInput(cluster).nodes.flatMap((node, index) => (down.has(node) ? index : [])))
})

export function addDownNodes(basis: OutcomeBasis, failure: Failure): Failure {
  return basis.snapshot?.down.length ? addHosts(failure, findDownNodeIndexes(basis)) : failure
}

/** Outcomes are cached by the identity of their failure. */
const addHosts = memoizeWithKey(
  (failure: Failure, hosts: ReadonlySet<number>): Failure => ({
    ...failure,
    hosts: new Set([...failure.hosts, ...hosts]),
  }),
  (failure, hosts) => [failure, hosts],
)

/** Evaluates the workloads that are certain to succeed with all nodes up. */
export function evaluateDownNodes(
  scenario: Scenario,
  workloads: readonly RestartWorkload[],
): readonly DownNodeImpact[] {
  const { simulated: cluster, keyspaces, nodes } = getClusterAnalysisInput(scenario.cluster)
  const degraded: DegradedCluster = {
    cluster,
    down: findDownNodeIndexes(scenario),
    evaluate: createRequestEvaluator(cluster),
  }
  const replications = new Map(keyspaces.map(({ name, replication }) => [name, replication]))
  if (scenario.logins) replications.set(authKeyspaceName, scenario.logins.replication)
  const results = new Map<string, Omit<DownNodeImpact, 'workload'>>()
  return workloads.flatMap(workload => {
    const { keyspace, operation, level, commitLevel, clientDatacenter: datacenter } = workload
    const query = { operation, level, datacenter, ...(commitLevel ? { commitLevel } : {}) }
    const replication = replications.get(keyspace)
    if (replication?.kind !== 'simple' && replication?.kind !== 'networkTopology') return []
    const key = JSON.stringify([getReplicationKey(replication), query])
    if (!results.has(key)) {
      const request = resolveClientRequest(cluster, replication, query)
      if (!request || findDegradedVerdict({ ...degraded, down: new Set() }, request) !== 'survives') return []
      const critical =
        findDegradedVerdict(degraded, request) === 'survives'
          ? listCriticalNodes(degraded, request)
          : [...nodes.keys()].filter(node => !degraded.down.has(node) && servesRequest(cluster, request, node))
      results.set(key, { criticalNodes: critical.map(node => nodes[node]!) })
    }
    return { workload, ...results.get(key)! }
  })
}
