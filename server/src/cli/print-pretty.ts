/**
 * Terminal output of `foretell check`. Shows each finding with its source line, why it matters, how to fix it, and
 * related locations. Repeated explanations are printed once.
 */

import { addToGroup } from '../core/collections/group-by.ts'
import type { Finding, RawFinding } from '../core/findings/finding.ts'
import { pluralize } from '../core/format/text-format.ts'
import { parseProse } from '../core/help/page-blocks.ts'
import { findRuleById } from '../core/help/rule-page.ts'
import { formatAllClear, formatSnapshotNotes } from '../core/reports/coverage-text.ts'
import type { Severity } from '../core/rules/rule.ts'
import { offsetToPosition } from '../core/source/line-index.ts'
import { mapCoveragePaths } from '../core/source/not-analyzed.ts'
import type { Span } from '../core/source/span.ts'
import { printCoverage } from './coverage.ts'
import { summarizeFixes } from './fix-files.ts'
import { type CheckSummary, describeCheckScope, describeEmptyCheck } from './print-json.ts'
import { printProseBlock } from './print-prose.ts'
import { printSourceExcerpt } from './source-excerpt.ts'
import {
  createTerminalLayout,
  formatLabeledBlock,
  formatLabeledLines,
  replaceControlCharacters,
  type TerminalLayout,
  type TerminalPainter,
  wordWrap,
} from './terminal-text.ts'

export interface PrettyReport extends CheckSummary {
  readonly findings: readonly Finding[]
  /** The number of fixes that were applied before this report. Undefined without `--fix`. */
  readonly fixCount?: number | undefined
  readonly columns: number
  readonly colors: boolean
  /** Prints the findings without the summary. */
  readonly quiet?: boolean
  /** If false, omits the rule's rationale and remedy, for output that appears beside the rule's documentation. */
  readonly explainRules?: boolean
  formatPath(path: string): string
}

/** The number of findings per rule that are shown in full. Further findings get a short entry. */
const maxFullFindings = 3
/** The number of other locations that are listed under a finding. */
const maxListedLocations = 5

const severityOrder: readonly Severity[] = ['error', 'warning', 'info', 'hint']

export function printPrettyReport(report: PrettyReport): string {
  const layout = createTerminalLayout(report)
  const lines: string[] = []
  const byRule = new Map<string, Finding[]>()
  for (const severity of severityOrder)
    for (const finding of report.findings.filter(candidate => candidate.severity === severity)) {
      const key = `${severity} ${finding.rule}`
      addToGroup(byRule, key, finding)
    }
  const explainedRules = new Set<string>()
  for (const findings of byRule.values()) {
    for (const finding of findings.slice(0, maxFullFindings)) {
      const explain = report.explainRules !== false && !explainedRules.has(finding.rule)
      explainedRules.add(finding.rule)
      lines.push(...printFinding(finding, explain, report, layout), '')
    }
    if (findings.length > maxFullFindings)
      lines.push(...printRemainingFindings(findings.slice(maxFullFindings), report, layout), '')
  }
  if (report.quiet) return lines.length === 0 ? '' : `${lines.join('\n')}\n`
  lines.push(...printSummary(report, layout.paint))
  return `${lines.join('\n')}\n${printCoverage(mapCoveragePaths(report.coverage, report.formatPath), layout)}`
}

function getSeverityColor(severity: Severity, paint: TerminalPainter): (text: string) => string {
  return { error: paint.red, warning: paint.yellow, info: paint.blue, hint: paint.cyan }[severity]
}

/** Prints one finding in full. If `explain` is true, adds the rationale and remedy of its rule. */
function printFinding(finding: Finding, explain: boolean, report: PrettyReport, layout: TerminalLayout): string[] {
  const { paint, width } = layout
  const color = getSeverityColor(finding.severity, paint)
  const lines = [
    `${color(paint.bold(finding.severity))} ${paint.bold(finding.rule)}  ${paint.faint(formatLocation(finding.span, report))}`,
  ]
  lines.push(...wordWrap(replaceControlCharacters(finding.message), width - 2).map(line => `  ${line}`))
  const subject = { span: finding.span, isSyntaxError: /^syntax\/(?!cql-).*-unreadable$/.test(finding.rule) }
  if (!finding.span.isAnchor && finding.span.file.text.trim() !== '')
    lines.push('', ...printSourceExcerpt(subject, width, paint, color))
  const notes = printNotes(finding, explain, report, layout)
  return notes.length === 0 ? lines : [...lines, '', ...notes]
}

/** Prints the notes below a finding: the rationale, the remedy, other locations and the fix. */
function printNotes(finding: Finding, explain: boolean, report: PrettyReport, layout: TerminalLayout): string[] {
  const notes: string[] = []
  const column = { width: layout.width, labelWidth: 11, paint: layout.paint.faint }
  const addNote = (label: string, text: string) =>
    notes.push(...formatLabeledLines(label, replaceControlCharacters(text), column))
  const addProse = (label: string, text: string) => {
    const print = (width: number) => parseProse(text).flatMap(block => printProseBlock(block, width))
    notes.push(...formatLabeledBlock(label, print, column))
  }
  const rule = explain ? findRuleById(finding.rule) : undefined
  if (rule) {
    addProse('Why', rule.rationale)
    addProse('Solution', rule.remedy)
  }
  for (const { span, message } of finding.related.slice(0, maxListedLocations))
    addNote('Related', `${formatLocation(span, report)} ${message}`)
  if (finding.related.length > maxListedLocations)
    addNote('', `… and ${pluralize(finding.related.length - maxListedLocations, 'more location')}`)
  if (finding.occurrences.length > 1) addNote('Also at', formatLocations(finding.occurrences.slice(1), report))
  const fix = finding.fixes()[0]
  if (fix) addNote('Quick fix', `${fix.title} (${fix.safe ? 'foretell check --fix' : 'not applied by --fix'})`)
  return notes
}

function formatLocations(occurrences: readonly RawFinding[], report: PrettyReport): string {
  const listed = occurrences.slice(0, maxListedLocations).map(({ span }) => formatLocation(span, report))
  const omittedCount = occurrences.length - listed.length
  return `${listed.join(' ')}${omittedCount > 0 ? ` and ${pluralize(omittedCount, 'more location')}` : ''}`
}

function printRemainingFindings(
  findings: readonly Finding[],
  report: PrettyReport,
  { paint, width }: TerminalLayout,
): string[] {
  const { severity, rule } = findings[0]!
  const lines = [
    `${getSeverityColor(severity, paint)(severity)} ${rule}  ${paint.faint(`${pluralize(findings.length, 'more finding')} of this rule`)}`,
  ]
  for (const { span, message, occurrences } of findings.slice(0, 20)) {
    const location =
      formatLocation(span, report) +
      (occurrences.length > 1 ? ` and ${pluralize(occurrences.length - 1, 'more location')}` : '')
    lines.push(
      `  ${paint.faint(location)}`,
      ...wordWrap(replaceControlCharacters(message), width - 4).map(line => `    ${line}`),
    )
  }
  if (findings.length > 20) lines.push(`  … and ${findings.length - 20} more`)
  return lines
}

function formatLocation(span: Span, report: PrettyReport): string {
  const { line, column } = offsetToPosition(span.file, span.start)
  return replaceControlCharacters(`${report.formatPath(span.file.path)}:${line + 1}:${column + 1}`)
}

function printSummary(report: PrettyReport, paint: TerminalPainter): string[] {
  const counts = severityOrder.map(severity => report.findings.filter(finding => finding.severity === severity).length)
  const totals = severityOrder.flatMap((severity, i) =>
    counts[i]! > 0 ? [getSeverityColor(severity, paint)(pluralize(counts[i]!, severity))] : [],
  )
  const { coverage } = report
  const scope = describeCheckScope(report)
  const lines: string[] = []
  if (totals.length > 0) lines.push(`${totals.join(', ')} in ${scope}.`)
  else if (report.requestedFiles === 0) lines.push(describeEmptyCheck(coverage))
  else
    lines.push(
      (coverage.complete ? paint.green : paint.yellow)(formatAllClear({ kind: 'no-findings', scope }, coverage)),
    )
  for (const note of formatSnapshotNotes(report.snapshots, report.formatPath))
    lines.push(...wordWrap(replaceControlCharacters(note), report.columns))
  const fixable = report.findings.filter(finding => finding.fixes().some(fix => fix.safe)).length
  if (report.fixCount !== undefined) lines.push(...summarizeFixes(report.fixCount, report.findings))
  else if (fixable > 0)
    lines.push(paint.faint(`Run \`foretell check --fix\` to fix ${pluralize(fixable, 'finding')} automatically.`))
  if (totals.length > 0) lines.push(paint.faint('Run `foretell explain RULE` to read about a rule.'))
  return lines
}
