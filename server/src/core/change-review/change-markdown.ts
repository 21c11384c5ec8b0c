/**
 * Renders a change report as a single pull request comment. The summary comes first, then one row per cause with the
 * most serious first, then the rest in collapsed sections. The same edit always produces the same text, and the text
 * never exceeds the size limit of a comment.
 */

import { escapeMarkdownText, formatCodeSpan, renderMarkdownText } from '../format/escape.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { formatRuleReference } from '../help/documentation-url.ts'
import { formatSnapshotNotes, listAllEditsCommand, renderCoverageMarkdown } from '../reports/coverage-text.ts'
import { summarizeToleranceChanges } from '../reports/tolerance-changes.ts'
import { mapCoveragePaths } from '../source/not-analyzed.ts'
import { toOneBasedRange } from '../source/one-based-range.ts'
import { type ChangeReportRow, describeStreamedAmount, groupChanges, summarizeChangeReport } from './change-groups.ts'
import type { ChangeReport } from './change-report.ts'

/** GitHub rejects comments of more than 65,536 characters. */
const maxCommentLength = 60_000

const findingTableHeader = '| Severity | Location | Description |\n|---|---|---|'

export function renderChangeMarkdown(report: ChangeReport, formatPath: (path: string) => string): string {
  const heading = `### Foretell: ${escapeCell(summarizeChangeReport(report))}\n`
  const sections = [
    ...formatSnapshotNotes(report.snapshots, formatPath).map(note => `${escapeCell(note)}\n`),
    ...report.procedures.map(renderProcedure),
    renderToleranceChanges(report),
    renderMovedData(report),
    renderFixedFindings(report, formatPath),
  ].filter(text => text !== '')
  const groups = groupChanges(report).map(({ title, rows }) => ({
    title,
    rows: rows.map(row => renderRow(row, formatPath)),
  }))
  const notAnalyzed = renderCoverageMarkdown(
    mapCoveragePaths(report.coverage, formatPath),
    listAllEditsCommand,
  ).trimStart()
  let remaining = maxCommentLength - heading.length - notAnalyzed.length - 200
  const parts: string[] = []
  let omitted = 0
  for (const { title, rows } of groups) {
    const shown: string[] = []
    for (const row of rows) {
      if (row.length + title.length > remaining) omitted++
      else {
        shown.push(row)
        remaining -= row.length + 1
      }
    }
    if (shown.length > 0) parts.push(`**${title}**\n\n${findingTableHeader}\n${shown.join('\n')}\n`)
    remaining -= title.length + findingTableHeader.length + 30
  }
  if (omitted > 0) parts.push(`… and ${pluralize(omitted, 'more row')}. Run \`foretell diff\` to see all rows.\n`)
  if (notAnalyzed !== '') parts.push(notAnalyzed)
  for (const text of sections) {
    if (text.length > remaining) continue
    parts.push(text)
    remaining -= text.length + 1
  }
  return [heading, ...parts].join('\n')
}

const escapeCell = (text: string) => renderMarkdownText(text)

function renderRow({ finding, text, span, steps = [] }: ChangeReportRow, formatPath: (path: string) => string): string {
  const occurrenceCount = finding ? finding.occurrences.length : 1
  const first = formatCodeSpan(`${formatPath(span.file.path)}:${toOneBasedRange(span).start.line}`)
  const location = occurrenceCount > 1 ? `${first} and ${occurrenceCount - 1} more` : first
  const list = steps.map((step, index) => `<br>${index + 1}. ${escapeCell(step)}`).join('')
  const rule = finding ? ` (${formatRuleReference(finding.rule)})` : ''
  return `| ${finding?.severity ?? ''} | ${location} | ${escapeCell(text)}${list}${rule} |`
}

const renderDetails = (summary: string, body: string) =>
  `<details><summary>${summary}</summary>\n\n${body}\n</details>\n`

const checkboxMarks = { before: 'x', done: 'x', missing: ' ', later: ' ' } as const

function renderProcedure({ title, explanation, steps }: ChangeReport['procedures'][number]): string {
  const rows = steps.map(
    step =>
      `- [${checkboxMarks[step.state]}] ${escapeCell(step.title)}${step.state === 'missing' ? ' **(skipped)**' : ''}`,
  )
  // A <summary> is raw HTML, in which backticks do not form a code span.
  const summary = escapeMarkdownText(`"${title}": ${explanation}`.replaceAll('`', ''))
  return renderDetails(summary, `${rows.join('\n')}\n`)
}

function renderToleranceChanges({ resilience }: ChangeReport): string {
  const lines = summarizeToleranceChanges(resilience)
  if (lines.length === 0) return ''
  const regressionCount = lines.filter(({ isRegression }) => isRegression).length
  const formatAvailability = (isAvailable: boolean) => (isAvailable ? 'reads succeed' : 'reads fail')
  const rows = lines.map(({ keyspaces, levels, clients, isRegression, changesAvailability, unit, before, after }) => {
    const change = changesAvailability
      ? ['none (all nodes up)', formatAvailability(isRegression), formatAvailability(!isRegression)]
      : [unit, before, after]
    const cells = [escapeCell(formatList(keyspaces)), levels.join(', '), escapeCell(formatList(clients)), ...change]
    return `| ${cells.join(' | ')} |`
  })
  const header = '| Keyspace | Consistency level | Clients in | Failures | Before | After |\n|---|---|---|---|---|---|'
  const summary = `Failures tolerated: ${regressionCount} worse, ${lines.length - regressionCount} better`
  return renderDetails(summary, `${header}\n${rows.join('\n')}\n`)
}

function renderMovedData({ moved }: ChangeReport): string {
  const rows = moved.flatMap(movement => {
    const amount = describeStreamedAmount(movement)
    return amount === undefined
      ? []
      : [`| ${escapeCell(movement.keyspace)} | ${amount} | ${formatPercent(movement.ringShare!)} |`]
  })
  if (rows.length === 0) return ''
  return renderDetails(
    `Data to stream: ${pluralize(rows.length, 'keyspace')}`,
    `| Keyspace | Data to stream | Share of the ring with new replicas |\n|---|---|---|\n${rows.join('\n')}\n`,
  )
}

const formatPercent = (share: number) => `${Math.round(share * 100)} %`

function renderFixedFindings({ fixed }: ChangeReport, formatPath: (path: string) => string): string {
  if (fixed.length === 0) return ''
  const rows = fixed
    .slice(0, 50)
    .map(finding => renderRow({ finding, text: finding.message, span: finding.span }, formatPath))
  return renderDetails(`Fixed: ${pluralize(fixed.length, 'finding')}`, `${findingTableHeader}\n${rows.join('\n')}\n`)
}
