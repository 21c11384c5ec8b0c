/** The consistency levels in use on a keyspace, how many nodes each can do without, and the one to speak of first. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { memoize, memoizeGenerator } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import { getSimulatedName } from '../../model/client/name-keyspace.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import { authKeyspaceName, findLoginWorkload, findPossibleLoginWorkload } from '../../model/keyspace/logins.ts'
import { hasUnknownRoles } from '../../simulation/requests/dependencies.ts'
import { listLoginRequests } from '../../simulation/requests/expected-requests.ts'
import { selectKeyspaceRequests } from '../../simulation/requests/select-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { canLeaveLiveDatacenter, listKeyspaceRequests } from '../../simulation/requests/workload-requests.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import type { KeyspaceSurvival } from '../../simulation/tolerance/keyspace-survival.ts'
import { computeSingleFailureTolerance } from '../../simulation/tolerance/keyspace-survival.ts'
import type { FailureSize, Tolerance, ToleranceOptions } from '../../simulation/tolerance/tolerance.ts'
import { computeListedTolerance } from '../../simulation/tolerance/tolerance-rows.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ReplicaRequirement } from './explain-quorum.ts'
import type { Weakness } from './weakest-failure.ts'
import { findWeakness, replaceRequests } from './weakest-failure.ts'

export interface KeyspaceTolerance extends Weakness {
  /** As it is simulated, so with the replication of saved output. */
  readonly keyspace: Keyspace
  readonly survival: KeyspaceSurvival
  /** The level that the weakest point breaks comes first, then those that tolerate the fewest nodes. */
  readonly levels: readonly LevelInUse[]
}

export interface LevelInUse {
  readonly level: ConsistencyLevel
  readonly requests: readonly ExpectedRequest[]
  readonly required: readonly ReplicaRequirement[]
  /** The replicas of a range that may be down. */
  readonly spare: number
  /** The nodes that may be down, whichever they are. Roles, views and routes can make them fewer than `spare`. */
  readonly nodes: number
  /** The replicas do not set that number, and the files do not show whether one more node may be down. */
  readonly isLowerBound: boolean
  /** The smallest failure that may break the requests. */
  readonly limit: FailureSize
}

/** Lists the requests that rely on a keyspace. A system keyspace has none, unless it has logins or a workload. */
export function listRequestsInUse(keyspace: Keyspace): readonly ExpectedRequest[] {
  const { cluster, name, isSystem } = keyspace
  if (!isSystem || !cluster) return selectKeyspaceRequests(keyspace, {})
  const logins = name === authKeyspaceName && (findLoginWorkload(cluster) ?? findPossibleLoginWorkload(cluster))
  const replication = logins && getRingReplication(keyspace)
  return replication ? listLoginRequests(cluster, { level: logins.level, replication }) : listKeyspaceRequests(keyspace)
}

/** Chooses the requests to answer for, instead of all that are expected. */
export type RequestChooser = (subject: AssessedCluster) => readonly ExpectedRequest[]

/** Returns undefined if nothing can be simulated. TRUNCATE is left out, because it would always be the weakest. */
export const answerForKeyspace = (
  snapshot: Snapshot,
  keyspace: Keyspace,
  choose?: RequestChooser,
): KeyspaceTolerance | undefined =>
  runToCompletion(choose ? computeAnswer(snapshot, keyspace, choose) : getAnswerTask(snapshot)(keyspace))

export const getAnswerTask = memoize((snapshot: Snapshot) =>
  memoizeGenerator((keyspace: Keyspace) => computeAnswer(snapshot, keyspace)),
)

/** Checks, without a simulation, whether `answerForKeyspace` has a result. */
export const hasAnswer = (snapshot: Snapshot, keyspace: Keyspace): boolean =>
  prepareUsualAnswer(snapshot)(keyspace) !== undefined

const prepareUsualAnswer = memoize((snapshot: Snapshot) =>
  memoize((keyspace: Keyspace) => prepareAnswer(snapshot, keyspace)),
)

/** Returns undefined if the keyspace cannot be simulated, or no request goes to it. */
function prepareAnswer(snapshot: Snapshot, { name: written, cluster }: Keyspace, choose?: RequestChooser) {
  if (!cluster || isSingleNodeWithoutGoal(cluster)) return undefined
  // Unknown roles would leave every result undecided, so the lens and the hover state them as a condition.
  const scenario = buildScenario(cluster, { noAuth: hasUnknownRoles(cluster) })
  const name = getSimulatedName(scenario.cluster, written)
  const all = prepareAssessment(scenario, { keyspaces: [name] }, snapshot)
  const keyspace = all.scenario.cluster.keyspaces.find(other => other.name === name)
  const survival = keyspace && computeSingleFailureTolerance(keyspace)
  if (!keyspace || !survival?.ok) return undefined
  const logins = keyspace.isSystem ? listRequestsInUse(keyspace) : []
  const requests = (choose?.(all) ?? (logins.length > 0 ? logins : all.expected.requests)).filter(
    ({ operation }) => operation !== 'truncate',
  )
  return requests.length > 0 ? { all, keyspace, survival: survival.value, requests } : undefined
}

function* computeAnswer(
  snapshot: Snapshot,
  asked: Keyspace,
  choose?: RequestChooser,
): Task<KeyspaceTolerance | undefined> {
  const prepared = choose ? prepareAnswer(snapshot, asked, choose) : prepareUsualAnswer(snapshot)(asked)
  if (!prepared) return undefined
  const { all, keyspace, survival, requests } = prepared

  yield 'simulating'
  const weakness = yield* findWeakness(replaceRequests(all, requests))
  yield 'counting the nodes that may fail'
  const broken = selectWorstResults(weakness.assessment).find(request => request.keyspace === keyspace.name)?.level
  const levels = [...groupBy(requests, ({ level }) => level).values()]
    .map(group => measureLevel(all.scenario, survival, group))
    .sort((a, b) => Number(b.level === broken) - Number(a.level === broken) || a.nodes - b.nodes || a.spare - b.spare)
  return { ...weakness, keyspace, survival, levels }
}

/** The requests have one level. */
export function measureLevel(
  scenario: Scenario,
  survival: KeyspaceSurvival,
  requests: readonly ExpectedRequest[],
): LevelInUse {
  const { level } = requests[0]!
  const rows = survival.levels.filter(
    row => row.level === level && requests.some(({ client }) => (row.clientDatacenter ?? client) === client),
  )
  const spare = Math.min(scenario.cluster.nodes.length - 1, ...rows.map(({ tolerated }) => tolerated))
  const mayUseRemoteReplicas = requests.some(request => !request.isLocationAssumed && canLeaveLiveDatacenter(request))
  const most =
    mayUseRemoteReplicas && !scenario.cluster.hasAssumedNodes ? scenario.cluster.nodes.length - 1 : Math.max(1, spare)
  const find = (options: ToleranceOptions): Tolerance => computeListedTolerance(scenario, requests, 'node', options)
  // Single failures are much cheaper than the cut sets of a mesh, and settle the common RF 3.
  const single = find({ upTo: 1 })
  const { mayFail, fails } = single.mayFail.size <= 1 || most === 1 ? single : find({})
  const nodes = single.mayFail.size <= 1 ? 0 : Math.min(most, Math.max(1, mayFail.size - 1))
  const limit = fails.size === mayFail.size ? fails : mayFail
  const isLowerBound = nodes > 0 && nodes !== spare && fails.size > nodes + 1
  return { level, requests, required: rows.flatMap(({ required }) => required), spare, nodes, limit, isLowerBound }
}
