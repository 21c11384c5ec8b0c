/**
 * Terminal output of `foretell check`. An error or warning has its headline, its source line and its help. An info
 * has no source line, and a hint takes one line. `--verbose` adds the detail, the rule's background and the related
 * locations.
 */

import { addToGroup, groupBy } from '../../core/collections/group-by.ts'
import { unique } from '../../core/collections/lists.ts'
import { type Finding, formatHelp, listFixes, type RawFinding } from '../../core/findings/finding.ts'
import { hasTrait } from '../../core/findings/rule-by-id.ts'
import { foldConsequences } from '../../core/findings/views/consequences.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { joinSentences, msg } from '../../core/format/message-template.ts'
import { renderText } from '../../core/format/text.ts'
import { formatList, pluralize } from '../../core/format/text-format.ts'
import { parseProse } from '../../core/help/page-blocks.ts'
import { findRuleById } from '../../core/help/rule-page.ts'
import { checklistHeading, stepsHeading } from '../../core/new-cluster/first-start.ts'
import { addRemedies, type FindingRemedy } from '../../core/remedies/finding-remedies.ts'
import { formatAllClear, formatSavedOutputNotes } from '../../core/reports/coverage-text.ts'
import { describeQueryCount, groupUncheckedQueries } from '../../core/reports/query-count.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import type { Span } from '../../core/source/span.ts'
import { type CheckSummary, describeCheckScope, describeEmptyCheck } from '../formats/print-json.ts'
import { printCoverage } from './coverage.ts'
import { wrapText } from './print-document.ts'
import {
  formatOtherOccurrences,
  getSeverityColor,
  printConsequences,
  printHeadline,
  printItems,
  printNote,
} from './print-finding-text.ts'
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
  /** Says what `--fix` did or could do. */
  readonly listFixLines?: () => readonly string[]
  readonly columns: number
  readonly colors: boolean
  /** Prints the findings without the summary. */
  readonly quiet?: boolean
  readonly verbose: boolean
  /** If false, `verbose` omits the rule's rationale and remedy, for output beside the rule's documentation. */
  readonly explainRules?: boolean
  formatPath(path: string): string
}

/** The number of errors or warnings per rule that are shown in full. Further ones take one line each. */
const maxFullFindings = 3
/** The number of one-line entries per rule. */
const maxShortFindings = 20
/** The number of other locations that are listed under a finding. */
const maxListedLocations = 5

const severityOrder: readonly Severity[] = ['error', 'warning', 'info', 'hint']

export function printPrettyReport(complete: PrettyReport): string {
  const report = complete.verbose ? complete : { ...complete, findings: foldConsequences(complete.findings) }
  const layout = createTerminalLayout(report)
  const lines = listParagraphs(report, layout).flatMap(paragraph => [...paragraph, ''])
  if (report.quiet) return lines.length === 0 ? '' : `${lines.join('\n')}\n`
  lines.push(...printSummary(report, layout))
  const coverage = printCoverage(mapCoveragePaths(report.coverage, report.formatPath), layout)
  return `${lines.join('\n')}\n${coverage}${printFirstStart(report, layout)}`
}

function printFirstStart({ firstStart }: PrettyReport, { width }: TerminalLayout): string {
  if (!firstStart) return ''
  const wrap = (text: string, columns: number) => wrapText(replaceControlCharacters(text), columns, columns)
  const toItem = (mark: string, text: string) =>
    wrap(text, width - mark.length).map((line, index) => (index ? ' '.repeat(mark.length) : mark) + line)

  const { checklist, steps, isBlocked } = firstStart
  const numbered = steps.flatMap((step, index) => toItem(`${index + 1}. `.padStart(5), step))
  const lines = [
    ...wrap(checklistHeading, width),
    ...checklist.flatMap(item => toItem('  - ', item)),
    ...(isBlocked || steps.length === 0 ? steps.flatMap(step => wrap(step, width)) : [stepsHeading, ...numbered]),
  ]
  return `\n${lines.join('\n')}\n`
}

/** Lists the findings by severity and rule. The one-line entries of hints form the last paragraph. */
function listParagraphs(report: PrettyReport, layout: TerminalLayout): readonly (readonly string[])[] {
  const byRule = new Map<string, Finding[]>()
  for (const severity of severityOrder)
    for (const finding of report.findings.filter(candidate => candidate.severity === severity))
      addToGroup(byRule, `${severity} ${finding.rule}`, finding)
  const explainedRules = new Set<string>()
  const paragraphs: string[][] = []
  const minorLines: string[] = []
  for (const findings of byRule.values()) {
    const { severity, rule } = findings[0]!
    if (!report.verbose && severity === 'hint') {
      minorLines.push(...new Set(printShortFindings(summarizeMinorFindings(findings), report, layout.paint)))
      continue
    }
    if (!report.verbose && severity === 'info') {
      const infos = summarizeMinorFindings(findings).map(finding => printInfo(finding, report, layout))
      paragraphs.push(...[...groupBy(infos, lines => lines.join('\n')).values()].map(([first]) => first!))
      continue
    }
    const fullCount = report.verbose ? findings.length : maxFullFindings
    for (const finding of findings.slice(0, fullCount)) {
      const explain = report.explainRules !== false && !explainedRules.has(rule)
      explainedRules.add(rule)
      paragraphs.push(printFinding(finding, explain, report, layout))
    }
    paragraphs.push(printShortFindings(findings.slice(fullCount), report, layout.paint))
  }
  return [...paragraphs, minorLines].filter(paragraph => paragraph.length > 0)
}

function printInfo(finding: Finding, report: PrettyReport, layout: TerminalLayout): string[] {
  return [
    ...printHeadline(finding, layout),
    `  ${layout.paint.faint(formatLocation(finding.span, report) + formatOtherOccurrences(finding))}`,
    ...printItems(finding, layout),
    ...printNote('help', formatHelp(addRemedies(finding)), layout),
  ]
}

/** Prints one finding in full. If `explain` is true, a verbose report adds the rationale and remedy of its rule. */
function printFinding(finding: Finding, explain: boolean, report: PrettyReport, layout: TerminalLayout): string[] {
  const advised = addRemedies(finding)
  const { span, severity, rule, detail, obstacle = '', recommended, alternatives = [] } = advised
  const printCost = (remedy: FindingRemedy | undefined) =>
    remedy && (report.verbose || remedy.isPartial) ? printNote('cost', joinSentences(...remedy.expenses), layout) : []
  const { paint, width } = layout
  const subject = { span, isSyntaxError: hasTrait(rule, 'unreadable-file'), showsContext: report.verbose }
  const hasExcerpt = !span.isAnchor && span.file.text.trim() !== ''
  const notes = report.verbose ? printNotes(finding, explain, report, layout) : []
  return [
    ...printHeadline(finding, layout),
    `  ${paint.faint(formatLocation(span, report) + formatOtherOccurrences(finding))}`,
    ...(hasExcerpt ? printSourceExcerpt(subject, width, paint, getSeverityColor(severity, paint)) : []),
    ...(report.verbose ? [] : printItems(finding, layout)),
    ...printNote('note', renderText(report.verbose ? detail : obstacle), layout),
    ...printConsequences(finding, layout),
    ...printNote('help', formatHelp(advised), layout),
    ...printCost(recommended),
    ...alternatives.flatMap(remedy => [...printNote('or', remedy.help, layout), ...printCost(remedy)]),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ]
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
    addProse('Solution', renderText(rule.remedy))
  }
  for (const { span, message } of finding.related.slice(0, maxListedLocations))
    addNote('Related', `${formatLocation(span, report)} ${message}`)
  const omitted = Math.max(0, finding.related.length - maxListedLocations) + (finding.omittedRelated ?? 0)
  if (omitted > 0) addNote('', `… and ${pluralize(omitted, 'more location')}`)
  if (finding.occurrences.length > 1) addNote('Also at', formatLocations(finding.occurrences.slice(1), report))
  const fix = listFixes(finding)[0]
  if (fix) addNote('Quick fix', `${fix.title} (${fix.safe ? 'foretell check --fix' : 'not applied by --fix'})`)
  return notes
}

function formatLocations(occurrences: readonly RawFinding[], report: PrettyReport): string {
  const listed = occurrences.slice(0, maxListedLocations).map(({ span }) => formatLocation(span, report))
  const omittedCount = occurrences.length - listed.length
  return `${listed.join(' ')}${omittedCount > 0 ? ` and ${pluralize(omittedCount, 'more location')}` : ''}`
}

/** Many infos or hints of one rule become one, which has their count and the first of them. */
function summarizeMinorFindings(findings: readonly Finding[]): readonly Finding[] {
  const first = findings[0]!
  return findings.length <= maxFullFindings
    ? findings
    : [{ ...first, headline: `${findings.length} findings, such as: ${first.headline}` }]
}

/** Prints findings of one rule on one line each. The lines are not wrapped, so that they can be searched. */
function printShortFindings(findings: readonly Finding[], report: PrettyReport, paint: TerminalPainter): string[] {
  const printLine = ({ severity, rule }: Finding, text: string): string =>
    `${getSeverityColor(severity, paint)(severity)} ${rule}: ${text}`
  const lines = findings.slice(0, maxShortFindings).map(finding => {
    const location = formatLocation(finding.span, report) + formatOtherOccurrences(finding)
    return printLine(finding, `${replaceControlCharacters(finding.headline)} ${paint.faint(`(${location})`)}`)
  })
  const omitted = findings.slice(maxShortFindings)
  return omitted[0] ? [...lines, printLine(omitted[0], `… and ${pluralize(omitted.length, 'more finding')}`)] : lines
}

function formatLocation(span: Span, report: PrettyReport): string {
  const { line, column } = offsetToPosition(span.file, span.start)
  return replaceControlCharacters(`${report.formatPath(span.file.path)}:${line + 1}:${column + 1}`)
}

function printSummary(report: PrettyReport, { paint, width }: TerminalLayout): string[] {
  const totals = severityOrder.flatMap(severity => {
    const count = report.findings.filter(finding => finding.severity === severity).length
    return count > 0 ? [{ severity, text: pluralize(count, severity) }] : []
  })
  const { coverage } = report
  const scope = describeCheckScope(report)
  const lines: string[] = []
  if (totals.length > 0) {
    const start = `Checked ${describeCheckedPart(report)}:`
    const list = (texts: readonly string[]): string => formatList(texts, texts.length)
    const result = `${start} ${list(totals.map(({ severity, text }) => getSeverityColor(severity, paint)(text)))}.`
    const more = report.verbose ? 'For more, run `foretell explain RULE`.' : 'Add `--verbose` for the reasons.'
    const fits = `${start} ${list(totals.map(({ text }) => text))}. ${more}`.length <= width
    lines.push(`${result}${fits ? ' ' : '\n'}${paint.faint(more)}`)
  } else if (report.requestedFiles === 0) lines.push(describeEmptyCheck(coverage))
  else
    lines.push(
      (coverage.complete ? paint.green : paint.yellow)(formatAllClear({ kind: 'no-findings', scope }, coverage)),
    )
  lines.push(...summarizeQueries(report))
  if (report.untracedNetworks) lines.push(...wordWrap(report.untracedNetworks, report.columns))
  for (const note of formatSavedOutputNotes(report.savedOutputs, report.formatPath))
    lines.push(...wordWrap(replaceControlCharacters(note), report.columns))
  // The items of a list are indented, and stay on one line so that they can be searched.
  for (const line of report.listFixLines?.() ?? [])
    lines.push(...(line.startsWith(' ') ? [line] : wrapText(line, width, width)))
  return lines
}

/** Returns text such as `6 nodes in 14 files`. */
function describeCheckedPart(summary: CheckSummary): string {
  const { files, requestedFiles, nodes, clusters } = summary
  if (requestedFiles !== files || nodes === 0) return describeCheckScope(summary)
  return msg`${pluralize(nodes, 'node')}${clusters > 1 && ` of ${clusters} clusters`} in ${pluralize(files, 'file')}`
}

function summarizeQueries({ queries, verbose, formatPath, columns }: PrettyReport): readonly string[] {
  if (!queries?.found || (!verbose && queries.unchecked.length === 0)) return []
  if (!verbose) return [`${describeQueryCount(queries)} Add \`--verbose\` to list the others.`]
  const groups = groupUncheckedQueries(queries).flatMap(({ reason, spans }) => [
    ...wordWrap(`${reason} (${spans.length}):`, columns - 2).map(line => `  ${line}`),
    ...[...groupBy(spans, ({ file }) => file.path)].map(([path, inFile]) => {
      const lines = inFile.map(({ file, start }) => offsetToPosition(file, start).line + 1)
      return `    ${escapeControlCharacters(formatPath(path))}:${unique(lines).join(', ')}`
    }),
  ])
  return [describeQueryCount(queries), ...groups]
}
