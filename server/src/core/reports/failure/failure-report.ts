/**
 * The result of `foretell simulate` for every cluster of a workspace: the stable JSON, and the extra data that the text
 * is built from. A name that does not exist is reported, never guessed.
 */

import { hasPartition } from '../../analysis/failure/gossip-views.ts'
import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import { failureKinds } from '../../analysis/network/failure-kinds.ts'
import { isAnythingDown, noFailure } from '../../analysis/network/reachability.ts'
import { lazy, memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { runToCompletion, type Task } from '../../control-flow/task.ts'
import type { Surface } from '../../format/text.ts'
import { listAnsweredClusters } from '../../model/cluster/assumed-layout.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { addFailureAdvice, type FailureAdvice } from '../../remedies/reported-remedies.ts'
import type { Verdict } from '../../simulation/assessment/assess-request.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import type { ExplainedOutcome } from '../../simulation/assessment/simulate-failure.ts'
import { addHealthyVerdicts, simulateScenario } from '../../simulation/assessment/simulated-failure.ts'
import type { ClusterEstimate } from '../../simulation/estimates/cluster-estimate.ts'
import { estimateOutageImpact } from '../../simulation/estimates/failure-estimates.ts'
import { estimateLinkUtilization, type LinkUtilization } from '../../simulation/estimates/link-utilization.ts'
import { findMeshTarget, resolveMeshFailure } from '../../simulation/mesh/mesh-failure.ts'
import { buildFailureTimeline, type ReportedTimelineEntry } from '../../simulation/recovery/failure-timeline.ts'
import { adviseRecovery } from '../../simulation/recovery/recovery-advice.ts'
import { describeWayBack } from '../../simulation/recovery/way-back.ts'
import { type AnswerAssumptions, reportAnswerAssumptions } from '../../simulation/scenario/answer-assumptions.ts'
import { getClusterAnalysisInput, type MissingFact } from '../../simulation/scenario/cluster-projection.ts'
import {
  describeUnknownFailureTarget,
  type FailureWithNames,
  getTargetKind,
  listFailureTargetNames,
  parseFailure,
  resolveFailureTarget,
  resolveNodeAlias,
  splitFailureTargets,
} from '../../simulation/scenario/failure-targets.ts'
import {
  expandToAllKeyspaces,
  type KeyspaceRepresentatives,
} from '../../simulation/scenario/representative-keyspaces.ts'
import { listOutageAssumptions } from '../../simulation/scenario/saved-state.ts'
import {
  type AssessedCluster,
  addKindDoubts,
  addPlaceDoubt,
  assessFailure,
  doubtPlacement,
} from '../../simulation/verdict/assess-failure.ts'
import type { UnstatedFact } from '../../simulation/verdict/missing-facts.ts'
import { combineMovedTraffic, type MovedTraffic } from '../../simulation/verdict/moved-traffic.ts'
import { describeSituation } from '../../simulation/wording/situation.ts'
import type { SimulationSummaryLine } from '../../simulation/wording/summary-lines.ts'
import { describeVerdict, type VerdictText } from '../../simulation/wording/verdict-text.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildMeshFailureReport, type MeshFailureReport } from '../mesh/mesh-failure-report.ts'
import { describeUnknownMeshTarget, selectMeshes } from '../mesh/select-meshes.ts'
import { listRestartRefusals } from '../resilience/restart-errors.ts'
import type { FactRequest } from '../scenarios/fact-request.ts'
import { requestFacts } from '../scenarios/fact-request.ts'
import { addLostMembers } from '../scenarios/lost-members.ts'
import {
  createRealTargetTest,
  describeNonMemberTarget,
  refuseSimulation,
  refuseTarget,
} from '../scenarios/refused-targets.ts'
import { type ReportedSavedState, reportNodeSource } from '../scenarios/scenario-lines.ts'
import {
  type ScenarioRequest,
  selectScenarios,
  toScenarioOptions,
  toTableFilter,
} from '../scenarios/select-scenarios.ts'
import { omitSimulatedClients } from '../scenarios/simulated-coverage.ts'
import { type FailingStatement, listFailingStatements } from './failing-statements.ts'
import { listSummaryLines, selectShownLines } from './failure-summary.ts'
import { buildOutageGate, type GatedFailure, type OutageGate } from './gate-report.ts'
import { searchFailure } from './next-steps.ts'
import { type FaultsField, reportClusterFaults } from './reported-faults.ts'
import { listWorkloads, type WorkloadReport } from './workload-report.ts'

/** If `cluster` is not set, every cluster that contains one of the targets in `lose` is simulated. */
export interface FailureRequest extends ScenarioRequest {
  /** The failure targets: `node:db1`, or `db1` if the name is unique. They add to the nodes already down. */
  readonly lose: readonly string[]
  readonly forSeconds?: number | undefined
  /** Whose commands the pages and errors name. The JSON is the same for both. */
  readonly surface?: Surface
  /** Adds `gate` to the report. */
  readonly failOnOutage?: boolean | undefined
  /** The gate also fails on input that was not analyzed and cannot affect an outage. */
  readonly requireComplete?: boolean | undefined
  /** Lists the outcomes of only one keyspace of each replication. */
  readonly onlyRepresentatives?: boolean
}

export interface ClusterFailureReport extends FaultsField, AnswerAssumptions, MovedTraffic, VerdictText, FailureAdvice {
  readonly cluster: string
  /** The verdict for the expected requests, under the listed assumptions. */
  readonly result: Verdict
  /** Set if the files lack some or all nodes, so that the rest is assumed from the replication of the keyspaces. */
  readonly assumedNodes?: true
  /** What foretell.yaml could state to change or decide the answer. */
  readonly missingFacts: readonly UnstatedFact[]
  /** Set if the results rest on saved output. */
  readonly snapshot?: ReportedSavedState
  /** The keyspaces that the request left out, if there are any. */
  readonly ignoredKeyspaces?: readonly string[]
  /** Everything that is down in the simulation, including the nodes that saved output shows as down. */
  readonly lost: {
    readonly nodes: readonly string[]
    readonly tunnels: readonly string[]
    readonly gateways: readonly string[]
    /** Set if links between datacenters are down. */
    readonly links?: readonly string[]
  }
  readonly outcomes: readonly ComparedOutcome[]
  /** The summary lines, sorted by status. */
  readonly says: readonly Pick<SimulationSummaryLine, 'kind' | 'status' | 'says' | 'isSnapshotSource'>[]
  readonly timeline: readonly ReportedTimelineEntry[]
  readonly unknown: readonly MissingFact[]
  /** Every assumption behind the outcomes, the workloads and the estimates. */
  readonly assuming: readonly string[]
  /** The workloads that foretell.yaml declares, and logins if authentication is enabled. */
  readonly workloads: readonly WorkloadReport[]
  /** The statements in source code that do not succeed, if there are any. */
  readonly statements?: readonly FailingStatement[]
  /** Estimates of latency, hint backlog and extra load. Empty unless foretell.yaml declares the inputs. */
  readonly numbers: readonly ClusterEstimate[]
  readonly links: readonly LinkUtilization[]
}

export interface ComparedOutcome extends ExplainedOutcome {
  /** The verdict with all nodes up. Set only for requests that do not succeed. */
  readonly before?: AvailabilityVerdict
  /** In a comparison, the verdict for the same failure in the base revision, if it differs. */
  readonly onBase?: AvailabilityVerdict
}

/** The data that the text report of one cluster needs in addition to the JSON. */
export interface FailureTextReportData extends GatedFailure {
  readonly missing: FactRequest
  /** The failure targets that exist in this cluster, in their full form: `node:db1`. */
  readonly targets: readonly string[]
  readonly forSeconds: number | undefined
  readonly surface: Surface
  /** Some nodes are up but cannot reach each other. */
  readonly isPartitioned: boolean
  readonly lines: readonly SimulationSummaryLine[]
  /** Recovery advice, with the most urgent first. */
  readonly advice: readonly string[]
  /** What else follows from the loss of a datacenter, however long it lasts. */
  readonly wayBack: readonly string[]
  /** Recovery times and extra load. */
  readonly costNotes: readonly string[]
  /** Unlike the JSON, it continues past `forSeconds`, to show the deadlines. */
  readonly timeline: readonly ReportedTimelineEntry[]
  /** Only for one representative keyspace of each replication. */
  readonly outcomes: readonly ComparedOutcome[]
  readonly representatives: KeyspaceRepresentatives
}

export interface FailureReport {
  readonly version: 1
  readonly clusters: readonly ClusterFailureReport[]
  /** The WireGuard meshes that no cluster uses. */
  readonly meshes: readonly MeshFailureReport[]
  readonly coverage: Coverage
  readonly gate?: OutageGate
}

export interface FailureReportResult {
  readonly report: FailureReport
  readonly pages: readonly FailureTextReportData[]
  readonly surface: Surface
  /** The workspace has several clusters, so even the report of one names it. */
  readonly hasOthers: boolean
}

export function buildFailureReport(snapshot: Snapshot, request: FailureRequest): Result<FailureReportResult> {
  return runToCompletion(buildFailureReportTask(snapshot, request))
}

/** Like `buildFailureReport`, but yields regularly so that the caller can handle other requests in between. */
export function* buildFailureReportTask(
  snapshot: Snapshot,
  request: FailureRequest,
): Task<Result<FailureReportResult>> {
  const { surface = 'terminal' } = request
  const question: ScenarioRequest = request.failOnOutage ? { ...request, strict: 'gate' } : request
  const selection = selectScenarios(snapshot, question)
  if (!selection.ok) return selection

  // One entry of `lose` can list several targets. It can also name a seed or a WireGuard host that is not known to be a
  // node, which `addLostMembers` turns into an assumed node.
  const selectedMeshes = selectMeshes(snapshot, request)
  const isMeshTarget = (text: string) => selectedMeshes.some(mesh => findMeshTarget(mesh, text) !== undefined)
  const split = (text: string) =>
    splitFailureTargets(
      text,
      lazy(() => listKnownTargets(selection.value)),
    )
  const listed = request.lose.flatMap(text => (isMeshTarget(text) ? text : split(text)))
  const { selected, lose } = addLostMembers(snapshot, question, { selected: selection.value, lose: listed })

  // Without a cluster, only the hosts and tunnels of a mesh can fail.
  const unmatched = lose.find(text => !isMeshTarget(text))
  if (selected.length === 0 && unmatched !== undefined)
    return selectedMeshes.length > 0
      ? err(describeUnknownMeshTarget(unmatched, selectedMeshes))
      : refuseSimulation(snapshot, surface)
  const nonMemberError = describeNonMemberTarget(snapshot, lose, surface)
  if (nonMemberError) return err(nonMemberError)

  const resolved = resolveTargets(lose, selected, isMeshTarget)
  if (!resolved.ok) return refuseTarget(resolved.error, selected, snapshot, surface)
  const targets = resolved.value

  // Each cluster gets the targets that it has. Nodes that saved output shows as down are added to every failure.
  const candidates = selected.map((subject): ClusterRequest => {
    const { scenario } = subject
    const down = (scenario.savedState?.down ?? []).map(({ name }) => `node:${name}`)
    const projection = getClusterAnalysisInput(scenario.cluster)
    const { named: namedFailure, unknownTargets } = parseFailure([...targets, ...down], projection)
    const clusterTargets = targets.filter(target => !unknownTargets.includes(target))
    const facts = requestFacts(snapshot, subject.original, subject, !request.failOnOutage)
    const asked = { forSeconds: request.forSeconds, surface, missing: facts }
    const failure = addDownNodes(scenario, parseFailure(targets, projection).named.failure)
    return { subject, namedFailure: { ...namedFailure, failure }, targets: clusterTargets, ...asked }
  })

  // A target may be missing from some clusters, but one that no cluster or mesh has is an error.
  const missing = targets.find(
    target => !isMeshTarget(target) && candidates.every(candidate => !candidate.targets.includes(target)),
  )
  if (missing !== undefined) {
    const real = listKnownTargets(selected).filter(createRealTargetTest(selected))
    return refuseTarget(describeUnknownFailureTarget(missing, real), selected, snapshot, surface)
  }

  // A cluster or mesh that the failure does not touch is left out. Without any target, all are reported.
  yield* snapshot.check()
  const pages: FailureTextReportData[] = []
  const clusters: ClusterFailureReport[] = []
  for (const candidate of candidates.filter(entry => lose.length === 0 || entry.targets.length > 0)) {
    const { scenario, listFaults } = candidate.subject
    const { nodes, gateways } = parseFailure(candidate.targets, getClusterAnalysisInput(scenario.cluster)).named
    const restarted = [...nodes, ...gateways]
    const refusals = listRestartRefusals(snapshot, scenario.cluster, listFaults(), restarted)
    const { failure, page } = yield* simulateCluster({ ...candidate, restarted, refusals }, request.onlyRepresentatives)
    // As in the text, a gate gets no remedy.
    const search = () => (request.failOnOutage ? [] : searchFailure(page.subject, page.assessment, page.targets))
    clusters.push(addFailureAdvice(failure, search))
    pages.push(page)
  }

  const meshes = selectedMeshes.flatMap(mesh => reportAffectedMesh(mesh, lose, snapshot) ?? [])

  const isIncomplete = request.requireComplete === true && !snapshot.coverage.complete
  const gate = request.failOnOutage
    ? { gate: buildOutageGate(pages, toScenarioOptions(request), isIncomplete, snapshot) }
    : {}
  const unsimulated = omitSimulatedClients(snapshot, selected, request.requireComplete)
  const hasOthers = listAnsweredClusters(snapshot).length > 1
  return ok({ report: { version: 1, clusters, meshes, coverage: unsimulated, ...gate }, pages, surface, hasOthers })
}

function reportAffectedMesh(mesh: StandaloneMesh, lose: readonly string[], snapshot: Snapshot) {
  const failure = resolveMeshFailure(mesh, lose)
  const isAffected = lose.length === 0 || failure.hosts.size + failure.tunnels.size > 0
  return isAffected ? buildMeshFailureReport(mesh, failure, snapshot) : undefined
}

/** Returns the full form of each target. One that only a mesh without Cassandra has is left out. */
function resolveTargets(
  lose: readonly string[],
  selected: readonly AssessedCluster[],
  isMeshTarget: (text: string) => boolean,
): Result<readonly string[]> {
  const clusters = selected.map(({ scenario }) => scenario.cluster)
  const getKnownTargets = lazy(() => listKnownTargets(selected))
  const targets: string[] = []
  for (const text of lose) {
    const name = resolveNodeAlias(text.replace(/^host:/, 'gateway:'), clusters)
    const target = resolveFailureTarget(name, getKnownTargets, createRealTargetTest(selected))
    if (!target.ok && !isMeshTarget(text)) return target
    if (target.ok) targets.push(target.value)
  }
  return ok(unique(targets))
}

const listKnownTargets = (selected: readonly AssessedCluster[]): readonly string[] =>
  selected.flatMap(({ scenario }) => listFailureTargetNames(getClusterAnalysisInput(scenario.cluster)))

interface ClusterRequest
  extends Pick<FailureTextReportData, 'subject' | 'targets' | 'forSeconds' | 'missing' | 'surface'> {
  readonly namedFailure: FailureWithNames
}

type SimulatedReport = Omit<ClusterFailureReport, keyof FailureAdvice>

function* simulateCluster(
  request: ClusterRequest & Pick<GatedFailure, 'restarted' | 'refusals'>,
  onlyRepresentatives = false,
): Task<{ readonly failure: SimulatedReport; readonly page: FailureTextReportData }> {
  const { subject, namedFailure, forSeconds } = request
  const { scenario, selection } = subject
  const { cluster } = scenario
  const failure = isAnythingDown(namedFailure.failure) ? namedFailure.failure : noFailure
  const projection = getClusterAnalysisInput(cluster)

  // The simulation gives the outcomes for the tables, and the assessment gives the verdict.
  const simulation = yield* simulateScenario(scenario, failure, toTableFilter(subject))
  const { representatives } = simulation
  const kinds = failureKinds.filter(kind => request.targets.some(target => getTargetKind(target) === kind))
  const assessment = assessFailure(addPlaceDoubt(addKindDoubts(subject, kinds, failure), request.targets), failure)
  const placed = simulation.outcomes.map(outcome => doubtPlacement(assessment.doubts, outcome))
  const outcomes = yield* addHealthyVerdicts(scenario, placed)
  const isPartitioned = hasPartition(projection.simulated, failure)
  const lines = listSummaryLines({ ...request, assessment, failure }, isPartitioned, namedFailure.idleTunnels)

  const assuming = [...scenario.notices, ...projection.assuming, ...subject.listAssumptions()]
  const outageAssumptions = scenario.savedState && isAnythingDown(failure) ? listOutageAssumptions(cluster) : []
  const addAssumptions = memoize((own: readonly string[]) => [...own, ...assuming])
  // The outcomes of every keyspace are expanded lazily, because only programs read them.
  const getAllOutcomes = lazy(() => {
    const listed = outcomes.map(outcome => ({ ...reportShare(outcome), assuming: addAssumptions(outcome.assuming) }))
    return onlyRepresentatives ? listed : expandToAllKeyspaces(listed, representatives)
  })

  const cost = estimateOutageImpact(cluster, failure, forSeconds)
  const workloads = listWorkloads(lines, scenario)
  const timeline = buildFailureTimeline(cluster, failure, selection.keyspaces, forSeconds)
  // The text also shows the events that would follow if the outage lasted longer than was asked.
  const later = buildFailureTimeline(cluster, failure, selection.keyspaces, undefined).filter(
    ({ event, after }) => event !== 'hints-full' && after > (forSeconds ?? after),
  )

  const statements = listFailingStatements(assessment)
  const clusterFailure: SimulatedReport = {
    cluster: cluster.name,
    result: assessment.result,
    ...combineMovedTraffic([assessment]),
    ...describeVerdict(describeSituation(request.targets, scenario, forSeconds).text, { subject, assessment, failure }),
    missingFacts: request.missing.facts,
    ...reportClusterFaults(subject.listFaults()),
    ...reportNodeSource(scenario),
    ...reportAnswerAssumptions(scenario),
    ...(selection.ignoredKeyspaces && { ignoredKeyspaces: selection.ignoredKeyspaces }),
    lost: reportLost(namedFailure),
    get outcomes() {
      return getAllOutcomes()
    },
    says: selectShownLines(lines).map(({ results: _, doubt: __, isInGate: ___, fault: ____, ...line }) => line),
    timeline,
    unknown: [...simulation.unknown, ...projection.unknown, ...cost.unknown],
    assuming: unique([
      ...unique(outcomes.map(outcome => outcome.assuming)).flatMap(addAssumptions),
      ...[...workloads, ...cost.estimates].flatMap(item => item.assuming),
      ...(scenario.savedState ? assuming : []),
      ...outageAssumptions,
    ]),
    workloads,
    ...(statements.length > 0 && { statements }),
    numbers: cost.estimates,
    links: estimateLinkUtilization(cluster, failure),
  }

  // The text needs more than the stable JSON has.
  const advice = adviseRecovery(subject, failure, forSeconds, request.surface === 'editor')
  const page = { ...request, failure, isPartitioned, lines, assessment, advice, outcomes, representatives }
  const wayBack = describeWayBack(scenario, failure, assessment.results)
  const fullTimeline = [...timeline, ...later].sort((a, b) => a.after - b.after)
  return { failure: clusterFailure, page: { ...page, wayBack, costNotes: cost.messages, timeline: fullTimeline } }
}

const reportLost = ({ nodes, tunnels, gateways, links }: FailureWithNames): ClusterFailureReport['lost'] => ({
  nodes,
  tunnels,
  gateways,
  ...(links.length > 0 && { links }),
})

/** The tokens are no less known for a route in doubt, so programs still get a number: the share that is certain. */
function reportShare(outcome: ComparedOutcome): ComparedOutcome {
  const { ring, routeDoubt } = outcome
  return routeDoubt && ring.basis === 'bounds' ? { ...outcome, ring: { ...ring, fraction: ring.lower } } : outcome
}
