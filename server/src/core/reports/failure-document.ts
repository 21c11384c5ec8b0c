/**
 * The human-readable report of `simulate`. It gives the verdict, the table that explains it and one line about repair.
 * Everything else is added on request.
 */

import { isAnythingDown } from '../analysis/network/reachability.ts'
import { groupBy } from '../collections/group-by.ts'
import { formatDuration } from '../format/duration.ts'
import { formatEstimate } from '../format/estimate.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { capitalize } from '../format/text-format.ts'
import { needsAssumedRole } from '../simulation/assessment/assess-request.ts'
import { adviseOnSavedState, hasOnlySingleReplicas } from '../simulation/recovery/down-node-advice.ts'
import { summarizeRecovery } from '../simulation/recovery/recovery-advice.ts'
import { canLeaveLiveDatacenter } from '../simulation/requests/workload-requests.ts'
import { listSavedStateNotices } from '../simulation/scenario/saved-state.ts'
import { canWork, countsForVerdict, type RequestResult } from '../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnSite, rankBySite } from '../simulation/verdict/lost-sites.ts'
import { isSplitDoubt } from '../simulation/verdict/network-doubts.ts'
import { listStatedDoubts } from '../simulation/wording/doubt-messages.ts'
import { describeDriverFailover } from '../simulation/wording/gate-messages.ts'
import {
  describeHealthyResult,
  getVerdictStatus,
  type SimulationSummaryLine,
  type SummarizedResult,
  summaryLineStatuses,
} from '../simulation/wording/summary-lines.ts'
import {
  describeChronicFailures,
  describeHowToSettle,
  describeIgnoredKeyspaces,
  describeOwnSiteClients,
  describeVerdict,
  selectWorstResults,
} from '../simulation/wording/verdict-messages.ts'
import type { Coverage } from '../source/not-analyzed.ts'
import { buildSummaryBlock, summarizeCluster, summarizeMesh } from './cluster-summaries.ts'
import { renderCoverageMarkdown } from './coverage-text.ts'
import {
  buildReportListBlock,
  joinLastFootnotes,
  limitStatusLines,
  noClusterText,
  type ReportBlock,
  type ReportStatusLine,
  renderMarkdown,
} from './document.ts'
import { buildFailingStatementBlocks, listShownStatements } from './failing-statements.ts'
import type { ClusterFailureReport, FailureReportResult, FailureTextReportData } from './failure-report.ts'
import { describeSituation, selectShownLines } from './failure-summary.ts'
import { buildOutageGateBlocks } from './gate-report.ts'
import { buildMeshFailureBlocks } from './mesh/mesh-failure-report.ts'
import { buildOutcomeTables } from './outcome-tables.ts'
import {
  buildAssumptionBlocks,
  buildMissingFactBlocks,
  describeCluster,
  sortLargestClusterFirst,
} from './scenario-lines.ts'
import { omitQuotedEntries } from './simulated-coverage.ts'

export interface FailureDocumentOptions {
  readonly verbose: boolean
  /** Adds the timeline and the advice for long outages. */
  readonly showsTimeline: boolean
  readonly formatPath?: (path: string) => string
}

/** Keeps a cluster with dozens of keyspaces on one screen. `--verbose` lifts the limit. */
const maxLinesPerStatus = 3

export function buildFailureDocument(
  { report, pages }: FailureReportResult,
  options: FailureDocumentOptions,
): readonly ReportBlock[] {
  const gate = report.gate ? buildOutageGateBlocks(report.gate) : []
  const count = pages.length + report.meshes.length
  if (count === 0) return [...gate, { kind: 'footnote', text: noClusterText }]
  const rank = ({ assessment }: FailureTextReportData): number =>
    summaryLineStatuses.indexOf(getVerdictStatus(assessment))
  const sorted = sortLargestClusterFirst(pages, ({ subject }) => subject.scenario).toSorted((a, b) => rank(a) - rank(b))
  const summaries = [...sorted.map(summarizeCluster), ...report.meshes.map(summarizeMesh)]
  return joinLastFootnotes([
    ...gate,
    ...(count > 1 ? [buildSummaryBlock(summaries)] : []),
    ...sorted.flatMap(page => [
      ...(count > 1 ? [{ kind: 'title', text: describeCluster(page.subject.scenario.cluster) } as const] : []),
      ...buildClusterBlocks(report.clusters[pages.indexOf(page)]!, page, options, report.gate !== undefined),
    ]),
    ...buildMissingFactBlocks(
      pages.map(({ subject, missing, assessment }) => ({
        ...subject,
        missing,
        isUnknown: assessment.result === 'unknown',
      })),
      report.gate !== undefined,
    ),
    ...report.meshes.flatMap(mesh => buildMeshFailureBlocks(mesh, options.verbose)),
  ])
}

/** Renders the report for an editor, with the timeline and what was not analyzed. */
export function renderFailureMarkdown(result: FailureReportResult): string {
  const blocks = buildFailureDocument(result, { verbose: false, showsTimeline: true })
  return renderMarkdown(blocks) + renderCoverageMarkdown(getUnquotedCoverage(result))
}

/** Returns what is left to list below the document. Only its first doubts are certain to be shown. */
export function getUnquotedCoverage({ report, pages }: FailureReportResult, verbose = false): Coverage {
  const all = pages.flatMap(({ assessment }) => assessment.doubts)
  const first = pages.flatMap(({ assessment }) => listStatedDoubts(assessment).slice(0, maxLinesPerStatus - 1))
  return omitQuotedEntries(report.coverage, all, verbose || report.gate ? all : first)
}

function buildClusterBlocks(
  failure: ClusterFailureReport,
  page: FailureTextReportData,
  { verbose, showsTimeline, formatPath }: FailureDocumentOptions,
  hasGate: boolean,
): readonly ReportBlock[] {
  const { scenario } = page.subject
  const verdict = { status: getVerdictStatus(failure), text: describeFirstLine(failure, page, hasGate, verbose) }
  const shown = buildOutcomeTables(page, verbose)
  const isLong = verbose || showsTimeline
  const repair = !isLong && summarizeRecovery(scenario, page.failure, page.subject.selection.keyspaces)
  const closing = joinSentences(
    !verbose && describeUnaffected(page),
    !hasGate && describeScopeAndStart(page),
    repair,
    ...(isLong ? [] : page.wayBack),
  )
  const footnote = joinSentences(
    shown.length > 0 && '* used by your clients, or assumed.',
    !verbose && scenario.savedState && listSavedStateNotices(scenario.savedState).join(' '),
    scenario.assumedKeyspaces.size > 0 && 'For real results, add the schema, or try `--replication`.',
    !verbose && describeMoreDetails(Boolean(repair)),
  )
  return [
    { kind: 'statuses', lines: [verdict, ...listFurtherLines(page, verbose, hasGate)] },
    ...buildFailingStatementBlocks(listShownStatements(page.assessment, verbose), verbose, formatPath),
    ...shown,
    ...(closing === '' ? [] : [{ kind: 'paragraph', text: closing } as const]),
    ...(isLong ? buildRecoveryBlocks(page) : []),
    ...(verbose ? buildAssumptionBlocks(failure.assuming, failure.unknown, scenario) : []),
    ...(footnote === '' ? [] : [{ kind: 'footnote', text: footnote } as const]),
  ]
}

/** The reasons of a gate and the lines of `--verbose` name every doubt, so the verdict then names none. */
function describeFirstLine(
  { headline, result }: ClusterFailureReport,
  page: FailureTextReportData,
  hasGate: boolean,
  verbose: boolean,
): string {
  if (result === 'unknown' && (hasGate || verbose))
    return describeVerdict(describeSituation(page.targets, page.subject.scenario, page.forSeconds), page, false)
  return joinSentences(
    headline,
    describeHowToSettle(page.assessment),
    !hasGate && canWork(page.assessment) && describeDriverFailover(page),
  )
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
  if (verbose) return toLines(sortLinesBySite(selectShownLines(all)))
  // The gate has already listed the problems of requests.
  const warnings = all.filter(
    ({ status, results, isInGate }) => status === 'WARN' && !isInGate && results.every(({ isLeftOut }) => isLeftOut),
  )
  const stated = listStatedDoubts(page.assessment)
  const problems = selectFurtherProblems(page).filter(({ doubt }) => !doubt || stated.includes(doubt))
  const further = limitStatusLines(toLines(hasGate ? warnings : problems), maxLinesPerStatus)
  if (hasGate) return further
  const ownSite = describeOwnSiteClients(page.assessment)
  const afterFailures = further.findLastIndex(({ status }) => status === 'FAIL') + 1
  return [
    ...(ownSite ? further.toSpliced(afterFailures, 0, ...toLines([ownSite])) : further),
    ...toLines(listChronicLine(page)),
  ]
}

const describeMoreDetails = (hasTimeline: boolean): string =>
  `Use ${hasTimeline ? '`--for DURATION` for a timeline, or ' : ''}\`--verbose\` for all details.`

function describeScopeAndStart({ subject, targets }: FailureTextReportData): string {
  const advice = targets.length === 0 && adviseOnSavedState(subject.scenario)
  return joinSentences(describeIgnoredKeyspaces(subject), advice && `${advice.start}.`)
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
function sortLinesBySite(lines: readonly SimulationSummaryLine[]): readonly SimulationSummaryLine[] {
  const rank = ({ status, results }: SimulationSummaryLine): number =>
    3 * summaryLineStatuses.indexOf(status) +
    results.reduce((min, result) => Math.min(min, rankBySite(result)), results.length > 0 ? 2 : 0)
  return lines.toSorted((a, b) => rank(a) - rank(b))
}

/** Selects the problems that neither the verdict, `describeOwnSiteClients` nor `listChronicLine` states. */
export function selectFurtherProblems(page: FailureTextReportData): readonly SimulationSummaryLine[] {
  const { lines, assessment, failure } = page
  const stated = selectWorstResults(assessment)
  const isStated = ({ outcome, keyspace, client }: RequestResult): boolean =>
    stated.some(other => other.outcome === outcome && other.keyspace === keyspace && other.client === client)
  const doubts = lines.filter(({ status, results }) => status === 'UNKNOWN' && results.length === 0)
  const others = lines.filter(
    ({ results }) => results.length === 0 || !results.every(result => losesOnlyOwnSite(result) && !result.isLeftOut),
  )
  return sortLinesBySite(selectShownLines(others)).filter(line => {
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
  const parts = [
    clients.length > 0 && msg`clients in ${clients}`,
    logins.length > 0 &&
      !subject.scenario.logins!.isAssumed &&
      logins.every(login => login.result === 'ok') &&
      !lines.some(line => line.results.some(request => request.login && hasCaveat(request))) &&
      'logins',
  ].filter(part => part !== false)
  const keyspaces = listUnaffected(
    results.filter(({ source }) => source !== 'login'),
    'keyspace',
  )
  return joinSentences(
    keyspaces.length > 0 && msg`[Keyspace|Keyspaces] ${keyspaces} [is|are] not affected.`,
    parts.length > 0 && `${capitalize(parts.join(' and '))} are not affected.`,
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
