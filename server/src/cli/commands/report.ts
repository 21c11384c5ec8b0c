/**
 * `foretell report`: writes a standalone HTML page that works offline. It contains the what-if panel, a table of
 * single failures, findings, assertions, the changes since a base, and the same data as JSON for programs.
 */

import { Module } from 'node:module'
import { groupChanges, summarizeChangeReport } from '../../core/change-review/change-groups.ts'
import { unique } from '../../core/collections/lists.ts'
import { packJson } from '../../core/collections/pack-json.ts'
import { formatHelp } from '../../core/findings/finding.ts'
import { escapeHtml, renderHtmlText } from '../../core/format/escape.ts'
import { renderText } from '../../core/format/text.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { formatExplainCommand, getRuleDocsUrl } from '../../core/help/documentation-url.ts'
import { formatAllClear, listNotAnalyzed, notAnalyzedHeading } from '../../core/reports/coverage-text.ts'
import type { ReportStep } from '../../core/reports/document.ts'
import { listScorecardSteps } from '../../core/reports/failure/next-steps.ts'
import { buildClusterMaps } from '../../core/reports/map/cluster-map.ts'
import { precomputeSimulations } from '../../core/reports/map/precomputed-simulations.ts'
import { type AssertionReportEntry, buildAssertionReport } from '../../core/reports/resilience/assertion-report.ts'
import {
  buildResilienceReportTask,
  limitResilienceRows,
  type ResilienceTextReportData,
} from '../../core/reports/resilience/resilience-report.ts'
import { describeToleranceChange, summarizeToleranceChanges } from '../../core/reports/resilience/tolerance-changes.ts'
import { sortLargestClusterFirst } from '../../core/reports/scenarios/scenario-lines.ts'
import { buildStanding } from '../../core/reports/what-if/scorecard-answer.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { type Coverage, mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import type { Span } from '../../core/source/span.ts'
import { type Snapshot, summarizeCheckScope } from '../../core/workspace/snapshot.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { severityThresholds } from '../arguments/command-table.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import { changeReportToJson } from '../formats/print-changes-json.ts'
import { printFailureOverviews, printScorecard } from '../formats/print-failure-overview.ts'
import { buildCheckReport, type CheckReport } from '../formats/print-json.ts'
import { listInputFileIds, requireSafeOutput } from '../formats/write-report.ts'
import type { CliHost } from '../host.ts'
import { loadSketchOrClusters } from '../input/load-sketch.ts'
import { getCoverageStatus } from '../terminal/coverage.ts'
import { runWithProgress } from '../terminal/progress.ts'
import { compareDirectoryWithBase } from './diff.ts'

/** The number of failure targets per cluster for which the page has precomputed results. */
const maxFailureTargets = 100
/** The number of resilience rows per cluster up to which the data lists every keyspace. A row takes about 1 kB. */
const maxResilienceRows = 1500

export async function runReportCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('report', argv)
  if (values.replication !== undefined && values.sketch === undefined)
    throw new UsageError('In a report, option --replication needs --sketch.')

  const workspace = loadSketchOrClusters(positionals, values, host)
  const { snapshot, incomplete, root } = workspace
  runWithProgress(workspace.workspace.check(), 'Running rules', host)
  const check = buildCheckReport(snapshot.findings, summarizeCheckScope(snapshot), host.version, path =>
    host.formatPath(root, path),
  )

  const comparison =
    values.base === undefined ? undefined : compareDirectoryWithBase(values.base, positionals[0], values, host)
  requireSafeOutput(
    values.output,
    () => [...listInputFileIds(workspace, host), ...(comparison?.listInputIds() ?? [])],
    host,
  )

  host.showProgress?.('Checking assertions')
  const assertions = buildAssertionReport(snapshot)
  const resilienceTask = buildResilienceReportTask(snapshot, {})
  const resilience = requireOk(runWithProgress(resilienceTask, 'Finding the smallest failing sets', host))
  const pages = sortLargestClusterFirst(resilience.pages, ({ scenario }) => scenario)
  const remedies = pages.map(page => listScorecardSteps(page, page.scorecard, false))
  const standings = new Map(
    pages.map((page, i) => [page.scenario.cluster.name, buildReportStanding(snapshot, page, remedies[i])]),
  )

  const simulationTask = precomputeSimulations(snapshot, maxFailureTargets, standings)
  const { answers, overviews } = runWithProgress(simulationTask, 'Simulating failures', host)
  const maps = buildClusterMaps(snapshot)
  const cluster = pages[0]?.scenario.cluster.name ?? maps[0]?.cluster ?? ''
  const answer = answers.find(candidate => candidate.cluster === cluster)
  const [scorecard = '', ...otherScorecards] = pages.map((page, i) => printScorecard(page, remedies[i]!))

  const assets = host.readPageAssets()
  const names = maps.flatMap(({ title }) => title ?? [])
  const title = names.length > 0 ? `Foretell: ${names.join(', ')}` : 'Foretell report'
  const page = renderReportPage(assets, {
    title,
    header: renderHeader(title, check, comparison, host.today()),
    scorecard,
    body: [
      ...otherScorecards,
      printFailureOverviews(overviews, maps),
      comparison ? renderChangesSection(comparison) : '',
      renderAssertionsSection(assertions),
      renderFindingsSection(check),
    ].join(''),
    initialState: packJson({
      clusters: maps,
      now: { cluster, lose: [], phase: 'ready', answer, sketch: values.sketch },
      answers,
    }),
    data: {
      check,
      promises: assertions,
      resilience: limitResilienceRows(resilience, maxResilienceRows),
      diff: comparison && changeReportToJson(comparison.report, comparison),
    },
  })

  const writeError = host.writeFile('', values.output, page)
  if (writeError) throw new UsageError(`Cannot write ${values.output}: ${writeError.reason}`)
  host.writeStderr(`Wrote ${values.output} (${Math.round(page.length / 1024)} kB).\n`)

  if (incomplete || comparison?.incomplete) return 2
  const coverages = comparison ? [snapshot.coverage, comparison.report.coverage] : [snapshot.coverage]
  return Math.max(...coverages.map(coverage => getCoverageStatus(coverage, values['require-complete'])))
}

const buildReportStanding = (snapshot: Snapshot, page: ResilienceTextReportData, steps?: readonly ReportStep[]) =>
  buildStanding(snapshot, page.original, { subject: page, computed: page.scorecard }, steps)

type Comparison = ReturnType<typeof compareDirectoryWithBase>

/** Two zeros must not read as an all-clear, so gaps in the check and the result of a comparison stand beside them. */
function renderHeader(
  title: string,
  { summary, coverage }: CheckReport,
  comparison: Comparison | undefined,
  date: string,
): string {
  const link = (id: string, tone: string, text: string) => `<a href="#${id}" class="${tone}">${escapeHtml(text)}</a>`
  const count = (severity: Severity, tone: string, number: number) =>
    link(number > 0 ? `first-${severity}` : 'findings', number > 0 ? tone : 'unused', pluralize(number, severity))
  return [
    `<header class="summary"><h1>${escapeHtml(title)}</h1>`,
    count('error', 'fail', summary.errors),
    count('warning', 'warn', summary.warnings),
    coverage.complete ? '' : link('not-analyzed', 'unknown', 'The check is incomplete'),
    comparison ? link('changes', '', describeComparison(comparison)) : '',
    `<span class="quiet">checked on ${date}</span></header>`,
  ].join(' ')
}

function renderFindingsSection({ summary, findings, coverage }: CheckReport): string {
  const counts = [
    pluralize(summary.files, 'file'),
    pluralize(summary.nodes, 'node'),
    pluralize(summary.clusters, 'cluster'),
  ]
  const items = severityThresholds.flatMap(severity =>
    findings
      .filter(finding => finding.severity === severity)
      .map((finding, index) => {
        const locations = [
          ...[finding, ...(finding.places ?? [])].map(place => renderLocation(place.file, place.range)),
          ...finding.related.map(
            ({ file, range, message }) => `${renderLocation(file, range)} ${renderHtmlText(message)}`,
          ),
        ]
        const moreHtml = `<p>${renderRuleReference(finding.rule)}</p>`
        return renderFinding(finding, unique(locations), moreHtml, index === 0 ? `first-${severity}` : undefined)
      }),
  )
  return [
    '<section aria-labelledby="findings" class="findings">',
    `<h2 id="findings">${items.length === 0 ? 'Findings' : pluralize(items.length, 'finding')}</h2>`,
    `<p class="quiet">${counts.join(', ')}</p>`,
    items.length > 0
      ? `<ol>${items.join('')}</ol>`
      : `<p>${formatAllClear({ kind: 'no-findings', scope: 'these files' }, coverage)}</p>`,
    `<div id="not-analyzed">${renderNotAnalyzed(coverage)}</div>`,
    '</section>',
  ].join('')
}

const renderLocation = (file: string, { start }: ReturnType<typeof toOneBasedRange>): string =>
  `<code>${escapeHtml(file)}:${start.line}</code>`

/** Renders the headline, the help and the locations, which are HTML. The detail is folded, together with `moreHtml`. */
function renderFinding(
  {
    severity,
    headline,
    detail,
    help,
    omittedRelated = 0,
  }: Pick<CheckReport['findings'][number], 'severity' | 'headline' | 'detail' | 'help' | 'omittedRelated'>,
  [first, ...others]: readonly string[],
  moreHtml: string,
  id?: string,
): string {
  const rest = omittedRelated > 0 ? [`… and ${omittedRelated} more, which this list leaves out`] : []
  const list = [...others, ...rest].map(location => `<li>${location}</li>`).join('')
  return [
    `<li class="${severity}"${id ? ` id="${id}"` : ''}><p><strong>${severity}: ${escapeHtml(headline)}</strong></p>`,
    `<p>${renderHtmlText(help)}</p><p class="quiet">${first}</p>`,
    list &&
      `<details><summary>${pluralize(others.length + omittedRelated, 'more location')}</summary><ul class="quiet">${list}</ul></details>`,
    `<details><summary>Details</summary>${detail && `<p>${renderHtmlText(detail)}</p>`}${moreHtml}</details></li>`,
  ].join('')
}

function renderNotAnalyzed(coverage: Coverage): string {
  const items = listNotAnalyzed(coverage).map(line => `<li class="unknown"><p>${renderHtmlText(line)}</p></li>`)
  return coverage.complete ? '' : `<h3>${notAnalyzedHeading}</h3><ol>${items.join('')}</ol>`
}

function renderRuleReference(ruleId: string): string {
  const url = getRuleDocsUrl(ruleId)
  return url === undefined
    ? `Details: <code>${formatExplainCommand(ruleId)}</code>`
    : `<a href="${escapeHtml(url)}">${ruleId}</a>`
}

const describeComparison = ({ base, report }: Comparison): string =>
  `Changes since ${base}: ${summarizeChangeReport(report)}`

function renderChangesSection(comparison: Comparison): string {
  const { report, formatPath } = comparison
  const locate = (span: Span) => renderLocation(formatPath(span.file.path), toOneBasedRange(span))
  const renderSubsection = (title: string, items: readonly string[]) =>
    items.length > 0 ? `<h3>${title}</h3><ol>${items.join('')}</ol>` : ''
  const renderItem = (kind: string, text: string, locationHtml = '') =>
    `<li class="${kind}">${locationHtml}<p>${renderHtmlText(text)}</p></li>`

  const groups = groupChanges(report).map(({ title, rows }) =>
    renderSubsection(
      title,
      rows.map(({ finding, text, note, span }) => {
        if (!finding) return renderItem('', text, `<p>${locate(span)}</p>`)
        const noteHtml = note === undefined ? '' : `<p>${renderHtmlText(note)}</p>`
        const locations = unique([span, ...finding.occurrences.map(occurrence => occurrence.span)].map(locate))
        const worded = { ...finding, detail: renderText(finding.detail), help: formatHelp(finding) }
        return renderFinding(worded, locations, `${noteHtml}<p>${renderRuleReference(finding.rule)}</p>`)
      }),
    ),
  )

  return [
    '<section aria-labelledby="changes" class="findings">',
    `<h2 id="changes">${escapeHtml(describeComparison(comparison))}</h2>`,
    ...groups,
    renderNotAnalyzed(mapCoveragePaths(report.coverage, formatPath)),
    renderSubsection(
      'Procedures',
      report.procedures.map(({ title, explanation, isOutOfOrder }) =>
        renderItem(isOutOfOrder ? 'warning' : '', `"${title}": ${explanation}`),
      ),
    ),
    renderSubsection(
      'Failure tolerance',
      summarizeToleranceChanges(report.resilience).map(line =>
        renderItem(line.isRegression ? 'warning' : 'kept', describeToleranceChange(line)),
      ),
    ),
    '</section>',
  ].join('')
}

const verdictLabels = { kept: 'passed', broken: 'failed', unknown: 'unknown' }

function renderAssertionsSection(assertions: readonly AssertionReportEntry[]): string {
  if (assertions.length === 0) return ''
  const items = assertions.map(({ promise: assertion, verdict, because }) => {
    const reasonHtml = because === undefined ? '' : `<p>${renderHtmlText(because)}</p>`
    return `<li class="${verdict}"><p><strong>${verdictLabels[verdict]}</strong> <code>${escapeHtml(assertion)}</code></p>${reasonHtml}</li>`
  })
  return `<section aria-labelledby="promises" class="findings"><h2 id="promises">Assertions</h2><ol>${items.join('')}</ol></section>`
}

interface ReportPage {
  readonly title: string
  readonly header: string
  /** Stands in for the what-if part of the page until its script runs. */
  readonly scorecard: string
  /** The HTML below that part. */
  readonly body: string
  /** The initial state of the what-if part of the page. */
  readonly initialState: unknown
  /** The JSON data for programs. */
  readonly data: unknown
}

/**
 * Renders the page. The data is escaped so that it cannot close its element, and the content security policy allows
 * only the one script, by its hash.
 */
function renderReportPage(
  { style, script }: ReturnType<CliHost['readPageAssets']>,
  { title, header, scorecard, body, initialState, data }: ReportPage,
): string {
  const toEscapedJson = (value: unknown) => JSON.stringify(value).replaceAll('<', '\\u003c')
  const code = script.replaceAll('</script', '<\\/script')

  // An import would slow the start of every command.
  const { createHash }: typeof import('node:crypto') = Module.createRequire(process.execPath)('node:crypto')
  const hash = createHash('sha256').update(code).digest('base64')
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
<style>${style}</style>
</head>
<body class="report">${header}<main aria-label="Failure simulation">${scorecard}</main>${body}
<script type="application/json" id="saved">${toEscapedJson(initialState)}</script>
<script type="application/json" id="data">${toEscapedJson(data)}</script>
<script>${code}</script>
</body>
</html>
`
}
