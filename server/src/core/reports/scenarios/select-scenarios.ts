/**
 * Validates the options that `simulate` and `resilience` share, and builds the scenario of each cluster they select.
 */

import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import { consistencyLevels, isConsistencyLevel, requestOperations } from '../../analysis/requests/consistency-level.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { unique } from '../../collections/lists.ts'
import { type Err, err, ok, type Result } from '../../control-flow/result.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { type Cluster, isClusterCalled } from '../../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { isIdleContainer } from '../../model/cluster/single-node.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import type { RequestSelection } from '../../simulation/requests/select-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { buildScenario, type Scenario, type ScenarioOptions } from '../../simulation/scenario/scenario.ts'
import { type AssessedCluster, prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { applyOverruling } from '../../simulation/verdict/overruled-tunnels.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { addSavedErrors } from '../diagnosis/saved-errors.ts'
import { assumeKeyspaces } from './assume-keyspaces.ts'
import { selectByReplication } from './select-by-replication.ts'

type OneOrMore = string | readonly string[] | undefined

export interface ScenarioRequest extends Pick<ScenarioOptions, 'strict'> {
  readonly cluster?: string | undefined
  readonly keyspace?: OneOrMore
  /** Keyspaces to leave out, such as one that a load test left behind. */
  readonly ignoreKeyspace?: OneOrMore
  readonly level?: OneOrMore
  readonly operation?: OneOrMore
  readonly clientDatacenter?: OneOrMore
  /** A replication to try instead of the one in the files: `dc1:3,dc2:2`, `3` or `SimpleStrategy:3`. */
  readonly replication?: string | undefined
  /** Treats the nodes that saved output shows as down as if they were up. */
  readonly allUp?: boolean | undefined
  /** States that authentication is disabled, unless the input shows that it is enabled. */
  readonly noAuth?: boolean | undefined
}

export interface SelectedScenario extends AssessedCluster {
  /** The cluster as the files and the saved output describe it. */
  readonly original: Cluster
}

const toList = (value: OneOrMore): readonly string[] => unique([value ?? []].flat())

export function toScenarioOptions({ replication, keyspace, allUp, noAuth, strict }: ScenarioRequest): ScenarioOptions {
  const keyspaces = toList(keyspace)
  return { replication, allUp, noAuth, strict, keyspaces: keyspaces.length > 0 ? keyspaces : undefined }
}

export function selectScenarios(files: Snapshot, request: ScenarioRequest): Result<readonly SelectedScenario[]> {
  const snapshot = request.replication === undefined ? files : assumeKeyspaces(files, request.replication)
  const named = snapshot.clusters.filter(cluster => isClusterCalled(cluster, request.cluster ?? cluster.name))
  if (named.length === 0 && request.cluster !== undefined) {
    const names = [...snapshot.clusters, ...listStandaloneMeshes(snapshot)].map(({ name }) => name)
    if (!names.includes(request.cluster)) return err(formatUnknownName('cluster', request.cluster, names))
  }
  const matching = selectByReplication(named, request.replication, snapshot)
  if (!matching.ok) return matching
  // An empty container would answer for the keyspace of a workload too, with an assumed replication.
  const hasKeyspace = matching.value
    .filter(needsAssumedNodes)
    .some(({ keyspaces }) => keyspaces.some(({ name }) => toList(request.keyspace).includes(name)))
  const clusters = matching.value.filter(cluster => !(hasKeyspace && isIdleContainer(cluster)))
  const keyspaceError = checkKeyspace(clusters, request)
  if (keyspaceError) return keyspaceError
  const scenarios = clusters.map(original =>
    buildScenario(applyOverruling(original, snapshot), toScenarioOptions(request)),
  )
  const selection = parseSelection(request, scenarios)
  if (!selection.ok) return selection
  return ok(
    scenarios.map((scenario, index) => {
      const ignoredKeyspaces = toList(request.ignoreKeyspace).filter(name => listKeyspaceNames(scenario).includes(name))
      const own = { ...selection.value, ...(ignoredKeyspaces.length > 0 && { ignoredKeyspaces }) }
      const subject = { original: clusters[index]!, ...prepareAssessment(scenario, own, snapshot) }
      return request.allUp ? subject : addSavedErrors(subject, snapshot, subject.original)
    }),
  )
}

const listKeyspaceNames = ({ cluster, skippedKeyspaces, logins }: Scenario): readonly string[] => [
  ...cluster.keyspaces.map(({ name }) => name),
  ...skippedKeyspaces.keys(),
  ...(logins ? [authKeyspaceName] : []),
]

/** Returns the filter for the tables of a report, which leave out the ignored keyspaces too. */
export function toTableFilter({ scenario, selection }: AssessedCluster): SimulationFilter {
  const { ignoredKeyspaces, ...filter } = selection
  if (!ignoredKeyspaces) return selection
  const names = filter.keyspaces ?? getClusterAnalysisInput(scenario.cluster).keyspaces.map(({ name }) => name)
  return { ...filter, keyspaces: names.filter(name => !ignoredKeyspaces.includes(name)) }
}

function checkKeyspace(clusters: readonly Cluster[], request: ScenarioRequest): Err | undefined {
  const { keyspace, replication } = request
  const ignored = toList(request.ignoreKeyspace)
  if (toList(keyspace).length + ignored.length === 0) return undefined
  if (ignored.includes(authKeyspaceName)) return err('Keyspace system_auth cannot be left out, because logins read it.')
  const keyspaces = toList(keyspace).filter(name => name !== authKeyspaceName)
  const scenarios = clusters.map(cluster => buildScenario(cluster, { strict: request.strict, keyspaces }))
  const names = new Set(scenarios.flatMap(listKeyspaceNames))
  // Without a schema there is nothing to misspell, and the name is only a label for the replication.
  const isLabel = replication !== undefined && scenarios.every(({ assumedKeyspaces }) => assumedKeyspaces.size > 0)
  const unknown = [...(isLabel ? [] : toList(keyspace)), ...ignored].find(name => !names.has(name))
  return unknown === undefined ? undefined : err(formatUnknownName('keyspace', unknown, names))
}

function parseSelection(request: ScenarioRequest, scenarios: readonly Scenario[]): Result<RequestSelection> {
  const unknownLevel = toList(request.level).find(level => !isConsistencyLevel(level.toUpperCase()))
  if (unknownLevel !== undefined) return err(formatUnknownName('consistency level', unknownLevel, consistencyLevels))
  const parseOperation = (text: string) => requestOperations.find(name => name === text.toLowerCase())
  const unknownOperation = toList(request.operation).find(text => !parseOperation(text))
  if (unknownOperation !== undefined) {
    const names = requestOperations.filter(name => name !== 'truncate')
    return err(formatUnknownName('operation', unknownOperation, names))
  }
  const datacenters = new Set<string>(
    scenarios.flatMap(({ cluster, hasUnplacedNodes }) =>
      cluster.datacenters.map(({ name }) => name).filter(name => name !== unknownDatacenter || !hasUnplacedNodes),
    ),
  )
  const unknownDatacenterName = toList(request.clientDatacenter).find(name => !datacenters.has(name))
  if (unknownDatacenterName !== undefined)
    return err(formatUnknownName('datacenter', unknownDatacenterName, datacenters))
  const selection: RequestSelection = {
    levels: toList(toList(request.level).map(level => level.toUpperCase())).filter(isConsistencyLevel),
    operations: unique(toList(request.operation).flatMap(text => parseOperation(text) ?? [])),
    clientDatacenters: toList(request.clientDatacenter),
    keyspaces: toList(request.keyspace),
  }
  return ok(Object.fromEntries(Object.entries(selection).filter(([, values]) => values.length > 0)))
}
