/** The nodes that must stay up because of those that saved output shows as down. */

import { dependsOnPaths, servesRequest } from '../../analysis/cut-sets/degraded-cut-sets.ts'
import type { RestartWorkload } from '../../analysis/cut-sets/restart-batches.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import { classifyBesideDownNodes } from '../../analysis/failure/shared-ranges.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Node } from '../../model/node/node.ts'
import { isUnreachableJoiner } from '../../model/observed/state-doubts.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { SavedState } from '../scenario/saved-state.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { RequestAssessment } from './assess-request.ts'
import { assessRequest } from './assess-request.ts'
import type { OutcomeBasis } from './simulated-failure.ts'
import { getSimulatedCluster } from './simulated-failure.ts'

export interface DownNodeImpact {
  readonly request: ExpectedRequest
  /** What becomes of the request now. */
  readonly assessment: RequestAssessment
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
export const findDownNodeIndexes = memoize(({ cluster, savedState }: OutcomeBasis): ReadonlySet<number> => {
  const down = new Set(savedState?.down)
  if (down.size === 0) return noFailure.hosts
  return new Set(getClusterAnalysisInput(cluster).nodes.flatMap((node, index) => (down.has(node) ? index : [])))
})

/** Returns the same basis with the nodes down that saved output shows as `?N`, or undefined if it shows none. */
export function assumeUnsureNodesDown(basis: OutcomeBasis): OutcomeBasis | undefined {
  return basis.savedState?.possiblyDown.length ? { ...basis, savedState: toWorstState(basis.savedState) } : undefined
}

const toWorstState = memoize(
  (state: SavedState): SavedState => ({ ...state, down: [...state.down, ...state.possiblyDown], possiblyDown: [] }),
)

export function addDownNodes(basis: OutcomeBasis, failure: Failure): Failure {
  return basis.savedState?.down.length ? addSavedState(basis, failure) : failure
}

/** Outcomes are cached by the identity of their failure. */
const addSavedState = memoizeWithKey(
  (basis: OutcomeBasis, failure: Failure): Failure => {
    const { nodes } = getClusterAnalysisInput(basis.cluster)
    const down = findDownNodeIndexes(basis)
    const replacements = [...down].flatMap(node => {
      const { observed } = nodes[node]!
      return observed?.isReplacement ? { node, isUp: !failure.hosts.has(node) && !isUnreachableJoiner(observed) } : []
    })
    return { ...failure, hosts: new Set([...failure.hosts, ...down]), ...(replacements.length > 0 && { replacements }) }
  },
  (basis, failure) => [failure, findDownNodeIndexes(basis)],
)

/**
 * Evaluates the requests that are certain to succeed with all nodes up. Like a restart plan, the critical nodes count
 * on no failover, and logins stand for the roles of all requests.
 */
export function evaluateDownNodes(scenario: Scenario, requests: readonly ExpectedRequest[]): readonly DownNodeImpact[] {
  const { nodes } = getClusterAnalysisInput(scenario.cluster)
  const failure = addDownNodes(scenario, noFailure)
  return requests.flatMap(request => {
    if (!succeedsLocally(scenario, noFailure, request)) return []
    const assessment = assessRequest({ basis: scenario, failure, onlyCertain: true, dependencies: 'stated' }, request)!
    return { request, assessment, criticalNodes: listCriticalNodes(scenario, request).map(node => nodes[node]!) }
  })
}

const succeedsLocally = (basis: OutcomeBasis, failure: Failure, request: ExpectedRequest): boolean =>
  assessRequest({ basis, failure, onlyCertain: true, dependencies: 'views' }, { ...request, failover: [] })?.result ===
  'ok'

const failNode = memoizeWithKey(
  (scenario: Scenario, node: number): Failure => addDownNodes(scenario, { ...noFailure, hosts: new Set([node]) }),
  (scenario, node) => [scenario, node],
)

/** One node is tried for all that have the same effect. */
function listCriticalNodes(scenario: Scenario, request: ExpectedRequest): readonly number[] {
  const cluster = getSimulatedCluster(scenario)
  const down = findDownNodeIndexes(scenario)
  const resolved = resolveClientRequest(cluster, request.replication, { ...request, datacenter: request.client })!
  const mayMatter = (node: number): boolean => dependsOnPaths(cluster) || servesRequest(cluster, resolved, node)
  if (![...down].some(mayMatter)) return []
  const live = [...cluster.topology.nodes.keys()].filter(node => !down.has(node) && mayMatter(node))
  if (!succeedsLocally(scenario, addDownNodes(scenario, noFailure), request)) return live
  // Any two nodes of a datacenter can be the partners of a view, even if they share no range.
  const differ = cluster.ring && (dependsOnPaths(cluster) || listDependencies(scenario, request, 'views').length > 0)
  const classes = differ ? undefined : classifyBesideDownNodes(cluster, request.replication, down)
  return [...groupBy(live, node => classes?.[node] ?? node).values()]
    .flatMap(group => (succeedsLocally(scenario, failNode(scenario, group[0]!), request) ? [] : group))
    .sort((a, b) => a - b)
}
