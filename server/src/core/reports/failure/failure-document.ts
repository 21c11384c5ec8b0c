/**
 * The human-readable report of `simulate`: the verdict, other results, the assumptions, the table that explains it, the
 * next step and what to do afterward. Everything else is added on request.
 */

import { isAnythingDown } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { renderOn, type Surface } from '../../format/text.ts'
import { needsAssumedRole } from '../../simulation/assessment/assess-request.ts'
import { adviseOnSavedState, hasOnlySingleReplicas } from '../../simulation/recovery/down-node-advice.ts'
import { summarizeRecovery } from '../../simulation/recovery/recovery-advice.ts'
import { canLeaveLiveDatacenter } from '../../simulation/requests/workload-requests.ts'
import { listSavedStateNotices } from '../../simulation/scenario/saved-state.ts'
import { canWork, countsForVerdict, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter, rankByDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { isSplitDoubt } from '../../simulation/verdict/network-doubts.ts'
import { awaitsLogin } from '../../simulation/verdict/unknown-logins.ts'
import { describeUnknownRoles } from '../../simulation/wording/dependency-messages.ts'
import { formatEditorDoubt, listStatedDoubts } from '../../simulation/wording/doubt-messages.ts'
import {
  describeHealthyResult,
  getVerdictStatus,
  type SimulationSummaryLine,
  type SummarizedResult,
  summaryLineStatuses,
} from '../../simulation/wording/summary-lines.ts'
import {
  describeChronicFailures,
  describeIgnoredKeyspaces,
  describeOwnDatacenterClients,
  selectWorstResults,
} from '../../simulation/wording/verdict-messages.ts'
import { listVerdictDetails, statesUnknownRoles } from '../../simulation/wording/verdict-text.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import { renderCoverageMarkdown } from '../coverage-text.ts'
import {
  buildReportListBlock,
  limitStatusLines,
  noClusterText,
  type ReportBlock,
  type ReportStatusLine,
  renderMarkdown,
  verboseOffer,
} from '../document.ts'
import { buildMeshFailureBlocks } from '../mesh/mesh-failure-report.ts'
import {
  buildAssumptionBlocks,
  buildFooterBlocks,
  buildVerdictAssumptionBlocks,
  describeCluster,
  describeReplacement,
  offerCheck,
  schemaOffer,
  sortLargestClusterFirst,
} from '../scenarios/scenario-lines.ts'
import { omitQuotedEntries } from '../scenarios/simulated-coverage.ts'
import { buildSummaryBlock, summarizeCluster, summarizeMesh } from './cluster-summaries.ts'
import { buildFailingStatementBlocks, listShownStatements } from './failing-statements.ts'
import type { ClusterFailureReport, FailureReportResult, FailureTextReportData } from './failure-report.ts'
import { selectShownLines, withEditorHelp } from './failure-summary.ts'
import { buildOutageGateBlocks, type OutageGate } from './gate-report.ts'
import { listFailureSteps, toStepBlock } from './next-steps.ts'
import { buildOutcomeTables } from './outcome-tables.ts'

export interface FailureDocumentOptions {
  readonly verbose: boolean
  /** Adds the timeline and the advice for long outages. */
  readonly showsTimeline: boolean
  /** The cluster is only being tried, so no remedy could be applied to its files. */
  readonly isTrial?: boolean
  readonly formatPath?: (path: string) => string
}

/** Keeps a cluster with dozens of keyspaces on one screen. `--verbose` lifts the limit. */
const maxLinesPerStatus = 3

export function buildFailureDocument(
  { report, pages, surface, hasOthers }: FailureReportResult,
  options: FailureDocumentOptions,
): readonly ReportBlock[] {
  const gate = report.gate ? buildOutageGateBlocks(report.gate) : []
  const count = pages.length + report.meshes.length
  if (count === 0) return [...gate, { kind: 'footnote', text: renderOn(surface, noClusterText) }]
  const rank = ({ assessment }: FailureTextReportData): number =>
    summaryLineStatuses.indexOf(getVerdictStatus(assessment))
  const sorted = sortLargestClusterFirst(pages, ({ subject }) => subject.scenario).toSorted((a, b) => rank(a) - rank(b))
  const summaries = [...sorted.map(summarizeCluster), ...report.meshes.map(summarizeMesh)]
  const getFailure = (page: FailureTextReportData): ClusterFailureReport => report.clusters[pages.indexOf(page)]!

  const answers = pages.map(page => ({
    scenario: page.subject.scenario,
    missing: page.missing,
    isUnknown: page.assessment.result === 'unknown',
    assumptions: getFailure(page).decidingAssumptions,
  }))
  const isNamed = hasOthers && count === 1
  const replacement = !report.gate && describeReplacement(answers, surface)
  return [
    ...gate,
    ...(count > 1 ? [buildSummaryBlock(summaries)] : []),
    ...sorted.flatMap(page => [
      ...(count > 1 ? [{ kind: 'title', text: describeCluster(page.subject.scenario.cluster) } as const] : []),
      ...buildClusterBlocks(getFailure(page), page, options, { gate: report.gate, replacement, isNamed }),
    ]),
    ...buildFooterBlocks(answers, listFooterOptions(pages, options, surface), report.gate !== undefined, surface),
    ...report.meshes.flatMap(mesh => buildMeshFailureBlocks(mesh, options.verbose)),
  ]
}

function listFooterOptions(
  pages: readonly FailureTextReportData[],
  { verbose, showsTimeline }: FailureDocumentOptions,
  surface: Surface,
): readonly (string | false)[] {
  const scenarios = pages.map(({ subject }) => subject.scenario)
  const isBrief = !verbose && pages.length > 0
  return [
    ...(isBrief
      ? unique(scenarios.flatMap(({ savedState }) => (savedState ? listSavedStateNotices(savedState) : [])))
      : []),
    offerCheck(
      pages.flatMap(({ assessment }) => assessment.doubts),
      surface,
    ),
    scenarios.some(({ assumedKeyspaces }) => assumedKeyspaces.size > 0) && schemaOffer,
    isBrief &&
      surface === 'terminal' &&
      (!showsTimeline && pages.some(({ timeline }) => timeline.length > 0)
        ? 'Add `--for 6h` for a timeline of hints and repairs, or `--verbose` for more detail.'
        : verboseOffer),
  ]
}

/** Renders the report for an editor, with the timeline and what was not analyzed. */
export function renderFailureMarkdown(result: FailureReportResult, isTrial = false): string {
  const blocks = buildFailureDocument(result, { verbose: false, showsTimeline: true, isTrial })
  return renderMarkdown(blocks) + renderCoverageMarkdown(getUnquotedCoverage(result), result.surface)
}

/** Returns what is left to list below the document. Only its first doubts are certain to be shown. */
export function getUnquotedCoverage({ report, pages }: FailureReportResult, verbose = false): Coverage {
  const all = pages.flatMap(({ assessment }) => assessment.doubts)
  const first = pages.flatMap(({ assessment }) => listStatedDoubts(assessment).slice(0, maxLinesPerStatus - 1))
  return omitQuotedEntries(report.coverage, all, verbose || report.gate ? all : first)
}

interface ClusterBlockContext {
  readonly gate: OutageGate | undefined
  readonly replacement: string | false
  /** The verdict is followed by the name of its cluster, because no title has it. */
  readonly isNamed: boolean
}

function buildClusterBlocks(
  failure: ClusterFailureReport,
  page: FailureTextReportData,
  { verbose, showsTimeline, isTrial, formatPath }: FailureDocumentOptions,
  { gate, replacement, isNamed }: ClusterBlockContext,
): readonly ReportBlock[] {
  const { subject, assessment } = page
  // Whoever reads only the first line must not take an OK for an all-clear.
  const above = page.lines.filter(({ fault, isDispute }) => isDispute || (fault && canWork(assessment)))
  const others = page.lines.filter(line => !above.includes(line))
  const below = { ...page, lines: page.surface === 'editor' ? others.map(withEditorHelp) : others }
  const lines = [
    ...above.flatMap(({ status, says, isInGate }) => (gate && isInGate ? [] : { status, text: says })),
    buildVerdictLine(failure, page, gate, verbose),
    ...listFurtherLines(below, verbose, gate !== undefined),
  ]
  // A gate is asked whether to go on now, and a remedy takes days.
  const { targets, surface } = page
  const steps = gate || isTrial ? [] : listFailureSteps(subject, assessment, targets, { verbose, surface })

  const isLong = verbose || showsTimeline
  const closing = joinSentences(
    !gate && describeScopeAndStart(page),
    !isLong && summarizeRecovery(subject, page.failure),
    ...(isLong ? [] : page.wayBack),
  )

  return [
    { kind: 'statuses', lines },
    ...(isNamed ? [{ kind: 'paragraph', text: `This answer is about cluster ${failure.cluster}.` } as const] : []),
    ...buildFailingStatementBlocks(listShownStatements(assessment, verbose), verbose, formatPath),
    ...buildVerdictAssumptionBlocks(omitNotedByGate(failure.decidingAssumptions, gate), replacement),
    ...buildOutcomeTables(page, verbose),
    ...steps.map(toStepBlock),
    ...(closing === '' ? [] : [{ kind: 'paragraph', text: closing } as const]),
    ...(isLong ? buildRecoveryBlocks(page) : []),
    ...(verbose ? buildAssumptionBlocks(failure.assuming, failure.unknown, subject.scenario) : []),
  ]
}

/** Leaves out the conditions and assumptions that a gate lists when it passes. */
function omitNotedByGate<T extends { readonly kind: string }>(
  parts: readonly T[],
  gate: OutageGate | undefined,
): readonly T[] {
  return parts.filter(({ kind }) => !gate?.passed || (kind !== 'driver' && kind !== 'ordinary-role'))
}

/** Leaves out the parts that the lines of a gate or of `--verbose` have. The assumptions get their own paragraph. */
function buildVerdictLine(
  failure: ClusterFailureReport,
  page: FailureTextReportData,
  gate: OutageGate | undefined,
  verbose: boolean,
): ReportStatusLine {
  const { headline, reason, conditions } = failure
  const doubt =
    failure.doubt && ((page.surface === 'editor' && formatEditorDoubt(page.assessment.doubts)) || failure.doubt)
  const details = listVerdictDetails({
    headline,
    ...(reason && { reason }),
    ...(doubt && !gate && !verbose && { doubt }),
    conditions: omitNotedByGate(conditions, gate),
    decidingAssumptions: [],
  })
  const unaffected = !verbose && describeUnaffected(page)
  return { status: getVerdictStatus(failure), text: headline, details: unaffected ? [...details, unaffected] : details }
}

function listFurtherLines(
  page: FailureTextReportData,
  verbose: boolean,
  hasGate: boolean,
): readonly ReportStatusLine[] {
  const toLines = (lines: readonly Pick<SimulationSummaryLine, 'status' | 'says'>[]): readonly ReportStatusLine[] =>
    lines.map(({ status, says }) => ({ status, text: says }))
  // The notice about assumed nodes is the first line, and stands once for all clusters.
  const all = page.lines.slice(page.subject.scenario.cluster.hasAssumedNodes ? 1 : 0)
  if (verbose) return toLines(sortLinesByDatacenter(selectShownLines(all)))
  // The gate has already listed the problems of requests.
  const warnings = all.filter(
    ({ status, results, isInGate }) => status === 'WARN' && !isInGate && results.every(({ isLeftOut }) => isLeftOut),
  )
  const stated = listStatedDoubts(page.assessment)
  const problems = selectFurtherProblems(page).filter(({ doubt }) => !doubt || stated.includes(doubt))
  const further = limitStatusLines(toLines(hasGate ? warnings : problems), maxLinesPerStatus)
  if (hasGate) return further
  const ownDatacenter = describeOwnDatacenterClients(page.assessment)
  const afterFailures = further.findLastIndex(({ status }) => status === 'FAIL') + 1
  return [
    ...(ownDatacenter ? further.toSpliced(afterFailures, 0, ...toLines([ownDatacenter])) : further),
    ...toLines(listChronicLine(page)),
  ]
}

/** The headline of an OK names the ignored keyspaces. */
function describeScopeAndStart({ subject, targets, assessment }: FailureTextReportData): string {
  const advice = targets.length === 0 && adviseOnSavedState(subject.scenario)
  return joinSentences(assessment.result !== 'ok' && describeIgnoredKeyspaces(subject), advice && `${advice.start}.`)
}

/** Lists the one line for what fails with all nodes up too, unless the verdict has said all of that. */
export function listChronicLine({
  assessment,
}: FailureTextReportData): readonly Pick<SimulationSummaryLine, 'status' | 'says'>[] {
  const stated = selectWorstResults(assessment)
  const isStated = (result: RequestResult): boolean =>
    !result.chronic || (result.chronic === 'same' && stated.includes(result))
  const says = !assessment.results.every(isStated) && describeChronicFailures(assessment)
  return says ? [{ status: 'FAIL', says }] : []
}

/** Within each status, the lines about clients that keep their datacenter come first. */
function sortLinesByDatacenter(lines: readonly SimulationSummaryLine[]): readonly SimulationSummaryLine[] {
  const rank = ({ status, results }: SimulationSummaryLine): number =>
    3 * summaryLineStatuses.indexOf(status) +
    results.reduce((min, result) => Math.min(min, rankByDatacenter(result)), results.length > 0 ? 2 : 0)
  return lines.toSorted((a, b) => rank(a) - rank(b))
}

/** Selects the problems that neither the verdict, `describeOwnDatacenterClients` nor `listChronicLine` states. */
export function selectFurtherProblems(page: FailureTextReportData): readonly SimulationSummaryLine[] {
  const { lines, assessment, failure } = page
  const stated = selectWorstResults(assessment)
  const isStated = ({ outcome, keyspace, client }: RequestResult): boolean =>
    stated.some(other => other.outcome === outcome && other.keyspace === keyspace && other.client === client)
  const doubts = lines.filter(({ status, results }) => status === 'UNKNOWN' && results.length === 0)
  const others = lines.filter(
    ({ results }) =>
      results.length === 0 || !results.every(result => losesOnlyOwnDatacenter(result) && !result.isLeftOut),
  )
  const hasUnknownRoles = page.subject.scenario.logins?.isAssumed === true && assessment.results.some(awaitsLogin)
  // One line about system_auth, or the assumption about the superuser, stands for the lines about logins.
  const repeatsLogins = ({ status, results }: SimulationSummaryLine): boolean =>
    results.some(({ login }) => login) && (hasUnknownRoles || (status === 'OK' && assessment.assumesOrdinaryRole))
  const candidates = sortLinesByDatacenter(selectShownLines(others)).filter(line => !repeatsLogins(line))

  const further = candidates.filter(line => {
    const { status, results } = line
    if (line === doubts[0] && (assessment.result === 'unknown' || assessment.doubts.some(isSplitDoubt))) return false
    if (status === 'OK') return results.length === 0 || results.some(hasCaveat)
    if (results.length > 0 && results.every(({ chronic }) => chronic)) return false
    // The line about logins stands for these.
    if (results.some(needsAssumedRole)) return false
    if (results.some(result => result.unmet && canLeaveLiveDatacenter(result))) return true
    // The verdict alone would blame the outage for a problem that exists without it.
    if (isAnythingDown(failure) && results.some(describeHealthyResult)) return true
    return status !== 'NOTE' && !(results.length > 0 && results.every(isStated))
  })
  if (!hasUnknownRoles || statesUnknownRoles(page.subject, assessment)) return further

  const says = `Logins may fail. ${describeUnknownRoles(page.subject.scenario, assessment.results)}`
  return [...further, { kind: 'unknown', status: 'UNKNOWN', says, results: [] }]
}

/** A request that succeeds, but may miss a write or exclude the default superuser. */
function hasCaveat({ outcome, login }: SummarizedResult): boolean {
  return outcome.freshness === 'stale' || (login !== undefined && login.superuser !== 'survives')
}

export function describeUnaffected({
  assessment: { result, results, doubts },
  lines,
  subject,
}: FailureTextReportData): string | false {
  if (result === 'ok' || doubts.length > 0) return false
  const logins = results.filter(request => request.source === 'login' && countsForVerdict(request))
  const clients = listUnaffected(results, 'client')
  const canLogIn =
    logins.length > 0 &&
    !subject.scenario.logins!.isAssumed &&
    logins.every(login => login.result === 'ok') &&
    !lines.some(line => line.results.some(request => request.login && hasCaveat(request)))
  const keyspaces = listUnaffected(
    results.filter(({ source }) => source !== 'login'),
    'keyspace',
  )
  return joinSentences(
    keyspaces.length > 0 && msg`[Keyspace|Keyspaces] ${keyspaces} [is|are] not affected.`,
    clients.length > 0 && msg`Clients in ${clients} are not affected.`,
    canLogIn && 'Logins still work.',
  )
}

/** Lists the clients or keyspaces whose requests all succeed without a failover. */
function listUnaffected(results: readonly RequestResult[], by: 'client' | 'keyspace'): readonly string[] {
  return [...groupBy(results, request => request[by])].flatMap(([name, requests]) =>
    requests.every(({ result, outcome, client }) => result === 'ok' && outcome.clientDatacenter === client) ? name : [],
  )
}

function buildRecoveryBlocks(page: FailureTextReportData): readonly ReportBlock[] {
  const { advice, wayBack, costNotes, timeline, subject } = page
  // The later events are deadlines for a repair.
  const events = hasOnlySingleReplicas(subject.scenario)
    ? timeline.filter(({ event }) => ['convicted', 'stays-up', 'driver-failover'].includes(event))
    : timeline
  return [
    ...buildReportListBlock('What to do', [...advice, ...wayBack]),
    ...buildReportListBlock('Load and recovery time', costNotes),
    ...buildTimeline(events),
  ]
}

function buildTimeline(timeline: ClusterFailureReport['timeline']): readonly ReportBlock[] {
  // Hint expiry has no effect once coordinators have stopped storing hints.
  const lastStored = Math.max(0, ...timeline.filter(({ event }) => event === 'hints-stop').map(({ after }) => after))
  const rows = timeline
    .filter(({ event, after }) => event !== 'hints-expire' || after < lastStored)
    .map(({ event, after, text }) => [formatEventTime(event, after), text])
  return rows.length > 0
    ? [{ kind: 'table', heading: 'Timeline', columns: ['After', 'Event'], hideHeader: true, rows }]
    : []
}

function formatEventTime(event: ClusterFailureReport['timeline'][number]['event'], after: number): string {
  if (event === 'hints-full') return formatEstimate({ value: after, unit: 's', relation: 'about' })
  if (event === 'hints-delivered') return formatEstimate({ value: after, unit: 's', relation: 'atLeast' })
  return formatDuration(Math.round(after) * 1000, 'rounded')
}
