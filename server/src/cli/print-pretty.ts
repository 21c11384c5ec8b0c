/**
 * Findings for a person at a terminal: the line, why it matters, what to do, the other places. What repeats is said
 * once.
 */

import { addTo } from '../core/collections/groups.ts'
import type { Finding, UnnamedFinding } from '../core/findings/finding.ts'
import { count } from '../core/format/words.ts'
import { ruleNamed } from '../core/help/rule-page.ts'
import type { Severity } from '../core/rules/rule.ts'
import { positionAt } from '../core/source/line-index.ts'
import type { Span } from '../core/source/span.ts'
import { harmless, type Layout, labelled, layoutFor, type Paint, wrap } from './paint.ts'
import { judgedWords } from './print-json.ts'
import { excerpt } from './source-excerpt.ts'

export interface PrettyReport {
  readonly findings: readonly Finding[]
  readonly files: number
  readonly named: number
  readonly nodes: number
  readonly clusters: number
  /** Fixes that were applied before. */
  readonly fixed: number
  readonly columns: number
  readonly colours: boolean
  /** Findings and nothing else. */
  readonly quiet?: boolean
  /** False: leaves out why and what to do, where the rule's page stands beside it. */
  readonly explained?: boolean
  shownPath(path: string): string
}

/** Findings of one rule that are shown in full; further ones get a line each. */
const shownInFull = 3
/** Other places that are listed under a finding. */
const placesListed = 5

const order: readonly Severity[] = ['error', 'warning', 'info', 'hint']

export function printPretty(report: PrettyReport): string {
  const layout = layoutFor(report)
  const lines: string[] = []
  const byRule = new Map<string, Finding[]>()
  for (const severity of order)
    for (const finding of report.findings.filter(one => one.severity === severity)) {
      const key = `${severity} ${finding.rule}`
      addTo(byRule, key, finding)
    }
  const explained = new Set<string>()
  for (const findings of byRule.values()) {
    for (const finding of findings.slice(0, shownInFull)) {
      const isNew = report.explained !== false && !explained.has(finding.rule)
      explained.add(finding.rule)
      lines.push(...block(finding, isNew, report, layout), '')
    }
    if (findings.length > shownInFull) lines.push(...remainder(findings.slice(shownInFull), report, layout), '')
  }
  if (!report.quiet) lines.push(...summary(report, layout.paint))
  else if (lines.length === 0) return ''
  return `${lines.join('\n')}\n`
}

function colourOf(severity: Severity, paint: Paint): (text: string) => string {
  return { error: paint.red, warning: paint.yellow, info: paint.blue, hint: paint.cyan }[severity]
}

/** One finding in full; with `explained` also why its rule matters and what to do. */
function block(finding: Finding, explained: boolean, report: PrettyReport, layout: Layout): string[] {
  const { paint, width } = layout
  const colour = colourOf(finding.severity, paint)
  const lines = [
    `${colour(paint.bold(finding.severity))} ${paint.bold(finding.rule)}  ${paint.faint(place(finding.span, report))}`,
  ]
  lines.push(...wrap(harmless(finding.message), width - 2).map(line => `  ${line}`))
  if (finding.span.file.text.trim() !== '') lines.push('', ...excerpt(finding.span, width, paint, colour))
  const notes = notesOf(finding, explained, report, layout)
  return notes.length === 0 ? lines : [...lines, '', ...notes]
}

/** What stands below a finding: why, what to do, other places, the fix. */
function notesOf(finding: Finding, explained: boolean, report: PrettyReport, layout: Layout): string[] {
  const notes: string[] = []
  const column = { width: layout.width, labels: 6, paint: layout.paint.faint }
  const note = (label: string, text: string) => notes.push(...labelled(label, harmless(text), column))
  const rule = explained ? ruleNamed(finding.rule) : undefined
  if (rule) {
    note('why', rule.why)
    note('do', rule.remedy)
  }
  for (const { at, message } of finding.related.slice(0, placesListed))
    note(message.startsWith('and ') ? 'also' : 'see', `${place(at, report)} ${message.replace(/^and /, '')}`)
  if (finding.related.length > placesListed)
    note('', `… and ${count(finding.related.length - placesListed, 'more place')}`)
  if (finding.places.length > 1) note('also', placesOf(finding.places.slice(1), report))
  const fix = finding.fixes()[0]
  if (fix) note('fix', fix.safe ? `${fix.title} (foretell check --fix)` : fix.title)
  return notes
}

function placesOf(places: readonly UnnamedFinding[], report: PrettyReport): string {
  const listed = places.slice(0, placesListed).map(({ span }) => place(span, report))
  const more = places.length - listed.length
  return `${listed.join(' ')}${more > 0 ? ` and ${count(more, 'more place')}` : ''}`
}

function remainder(findings: readonly Finding[], report: PrettyReport, { paint, width }: Layout): string[] {
  const { severity, rule } = findings[0]!
  const lines = [
    `${colourOf(severity, paint)(severity)} ${rule}  ${paint.faint(`${count(findings.length, 'more finding')} of this rule`)}`,
  ]
  for (const { span, message, places } of findings.slice(0, 20)) {
    const where = place(span, report) + (places.length > 1 ? ` and ${count(places.length - 1, 'more place')}` : '')
    lines.push(`  ${paint.faint(where)}`, ...wrap(harmless(message), width - 4).map(line => `    ${line}`))
  }
  if (findings.length > 20) lines.push(`  … and ${findings.length - 20} more`)
  return lines
}

function place(span: Span, report: PrettyReport): string {
  const { line, column } = positionAt(span.file, span.start)
  return harmless(`${report.shownPath(span.file.path)}:${line + 1}:${column + 1}`)
}

function summary(report: PrettyReport, paint: Paint): string[] {
  const counts = order.map(severity => report.findings.filter(finding => finding.severity === severity).length)
  const found = order.flatMap((severity, i) =>
    counts[i]! > 0 ? [colourOf(severity, paint)(count(counts[i]!, severity))] : [],
  )
  const where = `in ${judgedWords(report)}`
  const lines: string[] = []
  if (report.files === 0) lines.push('Nothing here is configuration of Cassandra or WireGuard.')
  else lines.push(found.length === 0 ? `${paint.green('Nothing found')} ${where}.` : `${found.join(', ')} ${where}.`)
  if (report.fixed > 0) lines.push(`${count(report.fixed, 'fix', 'fixes')} applied.`)
  const fixable = report.findings.filter(finding => finding.fixes().some(fix => fix.safe)).length
  if (fixable > 0) lines.push(paint.faint(`${fixable} can be fixed: foretell check --fix`))
  return lines
}
