/**
 * The result of `foretell resilience`: the failures that each keyspace tolerates, its smallest failing sets, and the
 * nodes that can be restarted together.
 */

import type { ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import type { SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { lazy } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { ok, type Result } from '../../control-flow/result.ts'
import { runToCompletion, type Task } from '../../control-flow/task.ts'
import type { Estimate } from '../../format/estimate.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { addFailureAdvice, type FailureAdvice } from '../../remedies/reported-remedies.ts'
import type { Verdict } from '../../simulation/assessment/assess-request.ts'
import { toTimedRequest } from '../../simulation/estimates/latency-estimates.ts'
import { computeRequestMinLatency } from '../../simulation/estimates/min-latency.ts'
import { listLoginRequests } from '../../simulation/requests/expected-requests.ts'
import { type AnswerAssumptions, reportAnswerAssumptions } from '../../simulation/scenario/answer-assumptions.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import {
  expandToAllKeyspaces,
  type KeyspaceRepresentatives,
} from '../../simulation/scenario/representative-keyspaces.ts'
import type { ToleranceTable } from '../../simulation/tolerance/tolerance-rows.ts'
import { computeToleranceTable } from '../../simulation/tolerance/tolerance-rows.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import { selectBarredHosts } from '../../simulation/verdict/cluster-faults.ts'
import { canOverturn } from '../../simulation/verdict/doubts.ts'
import type { UnstatedFact } from '../../simulation/verdict/missing-facts.ts'
import type { MovedTraffic } from '../../simulation/verdict/moved-traffic.ts'
import { applyOverruling } from '../../simulation/verdict/overruled-tunnels.ts'
import { type ClusterRestartPlan, getRestartPlan } from '../../simulation/verdict/restart-plan.ts'
import { computeScorecard, type Scorecard } from '../../simulation/verdict/scorecard.ts'
import { formatFailureTarget } from '../../simulation/wording/unit-names.ts'
import { listVerdictAssumptions, type VerdictAssumption } from '../../simulation/wording/verdict-assumptions.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { searchScorecard } from '../failure/next-steps.ts'
import { type FaultsField, type ReportedFault, reportClusterFaults } from '../failure/reported-faults.ts'
import { buildMeshResilience, type MeshResilience } from '../mesh/mesh-resilience-report.ts'
import { selectMeshes } from '../mesh/select-meshes.ts'
import type { FactRequest } from '../scenarios/fact-request.ts'
import { requestAllFacts, requestFacts } from '../scenarios/fact-request.ts'
import { type ReportedSavedState, reportNodeSource } from '../scenarios/scenario-lines.ts'
import {
  type ScenarioRequest,
  type SelectedScenario,
  selectScenarios,
  toScenarioOptions,
  toTableFilter,
} from '../scenarios/select-scenarios.ts'
import { omitSimulatedClients } from '../scenarios/simulated-coverage.ts'

export interface ResilienceRowWithLatency extends ResilienceRow {
  /** The minimum latency from cross-datacenter round trips, if foretell.yaml declares them. */
  readonly latencyFloor?: Estimate
}

export interface ScorecardEntry extends MovedTraffic {
  readonly failure: FailureKind
  /** The worst `result` of `simulate` over all single failures of this kind. */
  readonly result: Verdict
  /** The `--lose` targets of a failure whose result is `fails`. */
  readonly example: readonly string[] | null
}

export interface ClusterResilience extends FaultsField, AnswerAssumptions, FailureAdvice {
  readonly cluster: string
  /** One row for each kind of single failure that the cluster has. */
  readonly scorecard: readonly ScorecardEntry[]
  /** The assumptions without which a row of the scorecard could be another. */
  readonly decidingAssumptions: readonly VerdictAssumption[]
  /** Set if no file has the nodes, so that they are assumed from the replication of the keyspaces. */
  readonly assumedNodes?: true
  /** What foretell.yaml could state to change or decide the answer. */
  readonly missingFacts: readonly UnstatedFact[]
  /** Set if the results rest on saved output. The tolerated failures are in addition to its down nodes. */
  readonly snapshot?: ReportedSavedState
  /** The keyspaces that the request left out, if there are any. */
  readonly ignoredKeyspaces?: readonly string[]
  readonly rows: readonly ResilienceRowWithLatency[]
  /** Only after `limitResilienceRows`. Maps each keyspace that has no rows to the keyspace whose rows apply to it. */
  readonly sameReplicationAs?: Readonly<Record<string, string>>
  /** With authentication enabled, the read of `system_auth` behind a login, for each datacenter that has clients. */
  readonly workloads: readonly ResilienceRow[]
  /**
   * Never for an assumed replication. A requested one counts only where the input states none. A node is in no batch
   * if a fault closes its gate.
   */
  readonly restartBatches: readonly (readonly string[])[]
  /** With `snapshot`: the nodes that must wait for the down nodes, or for the fix of a fault. They are in no batch. */
  readonly unsafeToRestart?: readonly string[]
  /** Those of the faults that keep nodes from starting again once they are stopped. */
  readonly restartErrors?: readonly ReportedFault[]
  readonly assuming: readonly string[]
}

/** The data that the text report of one cluster needs in addition to the JSON. */
export interface ResilienceTextReportData extends Pick<ClusterResilience, 'workloads' | 'assuming'>, SelectedScenario {
  readonly missing: FactRequest
  readonly scorecard: Scorecard
  /** Only for one representative keyspace of each replication. */
  readonly rows: readonly ResilienceRowWithLatency[]
  readonly representatives: KeyspaceRepresentatives
  readonly restartPlan: ClusterRestartPlan
}

export interface ResilienceReport {
  readonly version: 1
  readonly clusters: readonly ClusterResilience[]
  /** The WireGuard meshes that no cluster uses. */
  readonly meshes: readonly MeshResilience[]
  readonly coverage: Coverage
  /** Set if too little is known to simulate anything. */
  readonly missingFacts?: readonly UnstatedFact[]
}

export type ResilienceRequest = ScenarioRequest & { readonly requireComplete?: boolean | undefined }

export interface ResilienceReportResult {
  readonly report: ResilienceReport
  readonly pages: readonly ResilienceTextReportData[]
}

export function buildResilienceReport(snapshot: Snapshot, request: ResilienceRequest): Result<ResilienceReportResult> {
  return runToCompletion(buildResilienceReportTask(snapshot, request))
}

/** Like `buildResilienceReport`, but yields regularly so that the caller can show progress. */
export function* buildResilienceReportTask(
  snapshot: Snapshot,
  request: ResilienceRequest,
): Task<Result<ResilienceReportResult>> {
  const selection = selectScenarios(snapshot, request)
  if (!selection.ok) return selection
  const pages: ResilienceTextReportData[] = []
  yield* snapshot.check()
  for (const selected of selection.value)
    pages.push({
      ...(yield* analyzeCluster(snapshot, selected, request)),
      missing: requestFacts(snapshot, selected.original, selected),
    })
  const clusters = pages.map(page => addFailureAdvice(reportCluster(page), () => searchScorecard(page, page.scorecard)))
  const meshes = selectMeshes(snapshot, request).map(mesh => buildMeshResilience(mesh, snapshot))
  return ok({
    report: {
      version: 1,
      clusters,
      meshes,
      coverage: omitSimulatedClients(snapshot, pages, request.requireComplete),
      ...(pages.length + meshes.length === 0 && {
        missingFacts: requestAllFacts(snapshot).flatMap(({ facts }) => facts),
      }),
    },
    pages,
  })
}

function reportCluster(page: ResilienceTextReportData): Omit<ClusterResilience, keyof FailureAdvice> {
  const { scenario, selection, scorecard, rows, representatives, workloads, restartPlan, assuming, missing } = page
  const { ignoredKeyspaces } = selection

  const faults = page.listFaults()
  const restartErrors = reportClusterFaults(faults.filter(({ unstartable }) => unstartable.length > 0)).faults
  const barred = selectBarredHosts(faults, restartPlan.batches.flat())

  // The rows of every keyspace are expanded lazily, because only programs read them.
  const getAllRows = lazy(() => expandToAllKeyspaces(rows.map(reportSizes), representatives))

  return {
    cluster: scenario.cluster.name,
    scorecard: scorecard.rows.map(({ kind, result, unit, assessment, trafficMovesTo }) => ({
      failure: kind,
      result,
      ...(trafficMovesTo && { trafficMovesTo }),
      example: assessment.result === 'fails' && unit ? [formatFailureTarget(unit)] : null,
    })),
    decidingAssumptions: listVerdictAssumptions(page, [
      scorecard.current,
      ...scorecard.rows.map(row => row.assessment),
    ]),
    missingFacts: missing.facts,
    ...reportNodeSource(scenario),
    ...reportAnswerAssumptions(scenario),
    ...(ignoredKeyspaces && { ignoredKeyspaces }),
    get rows() {
      return getAllRows()
    },
    workloads: workloads.map(reportSizes),
    restartBatches: restartPlan.batches
      .map(batch => batch.filter(name => !barred.has(name)))
      .filter(({ length }) => length > 0),
    ...(scenario.savedState && { unsafeToRestart: unique([...restartPlan.blockedNodes, ...barred]) }),
    ...reportClusterFaults(faults),
    ...(restartErrors && { restartErrors }),
    assuming,
  }
}

/** Returns the report. A cluster with more than `maxRows` rows keeps those of one keyspace of each replication. */
export function limitResilienceRows({ report, pages }: ResilienceReportResult, maxRows: number): ResilienceReport {
  const clusters = report.clusters.map((cluster, index) => {
    const { rows, representatives } = pages[index]!
    const represented = [...representatives].filter(([keyspace, representative]) => keyspace !== representative)
    return represented.length === 0 || cluster.rows.length <= maxRows
      ? cluster
      : { ...cluster, rows, sameReplicationAs: Object.fromEntries(represented) }
  })
  return { ...report, clusters }
}

function* analyzeCluster(
  snapshot: Snapshot,
  selected: SelectedScenario,
  request: ResilienceRequest,
): Task<Omit<ResilienceTextReportData, 'missing'>> {
  const { original, scenario, selection: filter } = selected
  const { cluster, logins, notices, hasUnplacedNodes } = scenario
  const projection = getClusterAnalysisInput(cluster)

  const table = yield* computeScenarioTable(selected, projection.keyspaces, toTableFilter(selected))
  const { representatives } = table
  const rows = table.rows
    .filter(({ clientDatacenter }) => !hasUnplacedNodes || clientDatacenter !== unknownDatacenter)
    .map(row => addMinLatency(cluster, row))

  const workloads: ResilienceRow[] = []
  for (const { replication, level, client } of logins ? listLoginRequests(cluster, logins, filter) : []) {
    const login = { operations: ['read'], levels: [level], clientDatacenters: [client] } as const
    workloads.push(...(yield* computeScenarioTable(selected, [{ name: authKeyspaceName, replication }], login)).rows)
  }

  const assuming = [
    notices,
    projection.network?.assumptions ?? [],
    projection.assuming,
    selected.listAssumptions(),
    logins?.assuming ?? [],
  ].flat()

  return {
    ...selected,
    scorecard: yield* computeScorecard(selected),
    rows,
    representatives,
    workloads,
    restartPlan: getRestartPlan(
      applyOverruling(original, snapshot),
      toScenarioOptions(request),
      filter.ignoredKeyspaces,
    ),
    assuming: unique(assuming),
  }
}

/** Computes the failures that are tolerated in addition to the down nodes. Partial saved output has no results. */
export function* computeScenarioTable(
  { scenario, expected, doubts }: AssessedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  filter: SimulationFilter,
): Task<ToleranceTable> {
  const table = yield* computeToleranceTable(scenario, keyspaces, filter, expected)
  // The replicas that a request lacks may be on nodes that are not known.
  const rows = table.rows.map(row => {
    if (row.smallestFatal.nodes.size !== 0) return row
    const replication = keyspaces.find(({ name }) => name === row.keyspace)!.replication as RingReplication
    if (!doubts.some(doubt => canOverturn(doubt, { replication }, { basis: scenario, failure: noFailure }))) return row
    const bounded = { ...row.smallestFatal.nodes, basis: 'bounds' } as const
    return {
      ...row,
      smallestFatal: { nodes: bounded, racks: bounded, datacenters: bounded, tunnels: bounded, gateways: bounded },
    }
  })
  return { ...table, rows }
}

/**
 * Programs take a `size` of null for a request that nothing breaks, so one that may fail already gets the empty set.
 */
function reportSizes<R extends ResilienceRow>(row: R): R {
  const entries = Object.entries(row.smallestFatal).map(([unit, sets]) => [
    unit,
    sets.size === null && sets.atLeast === 0 ? { ...sets, size: 0, count: 1, sets: [[]] } : sets,
  ])
  return { ...row, smallestFatal: Object.fromEntries(entries) }
}

function addMinLatency(cluster: Cluster, row: ResilienceRow): ResilienceRowWithLatency {
  const { operation, level, commitLevel, clientDatacenter: client } = row
  if (!cluster.config.links.some(({ roundTripMillis }) => roundTripMillis)) return row
  const keyspace = cluster.keyspaces.find(({ name }) => name === row.keyspace)
  const replication = keyspace && getRingReplication(keyspace)
  const { paxos = 'v1' } = getClusterAnalysisInput(cluster).simulated
  const request = { operation, level, client, ...(commitLevel ? { commitLevel } : {}) }
  const timed = toTimedRequest(request, paxos)
  const latency = replication && timed && computeRequestMinLatency(cluster, replication, timed)
  if (latency?.kind !== 'floor') return row
  return { ...row, latencyFloor: { value: latency.time.minMillis, unit: 'ms', relation: 'atLeast' } }
}
