/** Output formats for code review: GitHub Actions workflow commands, and Markdown for a pull request comment. */

import { renderFindingMarkdown } from '../../core/change-review/finding-markdown.ts'
import { type Finding, formatMessage } from '../../core/findings/finding.ts'
import {
  escapeWorkflowData,
  escapeWorkflowProperty,
  formatCodeSpan,
  renderMarkdownText,
} from '../../core/format/escape.ts'
import { numberedList } from '../../core/format/message-template.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { formatRuleReference } from '../../core/help/documentation-url.ts'
import { checklistHeading, stepsHeading } from '../../core/new-cluster/first-start.ts'
import {
  formatAllClear,
  formatSavedOutputNotes,
  notAnalyzedHeading,
  renderCoverageMarkdown,
} from '../../core/reports/coverage-text.ts'
import { describeQueryCount } from '../../core/reports/query-count.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import { replaceControlCharacters } from '../terminal/terminal-text.ts'
import { type CheckSummary, describeCheckScope, describeEmptyCheck } from './print-json.ts'

const workflowCommands: { readonly [S in Severity]: string } = {
  error: 'error',
  warning: 'warning',
  info: 'notice',
  hint: 'notice',
}

/** Prints one GitHub Actions workflow command per finding, and notices for unanalyzed parts and for saved output. */
export function printGithub(
  findings: readonly Finding[],
  { coverage, savedOutputs }: Pick<CheckSummary, 'coverage' | 'savedOutputs'>,
  formatPath: (path: string) => string,
): string {
  const notices = coverage.notAnalyzed.map(({ file, line = 1, reason }) => {
    const properties = `file=${escapeWorkflowProperty(formatPath(file))},line=${line},title=${notAnalyzedHeading}`
    return `::notice ${properties}::${escapeWorkflowData(replaceControlCharacters(reason))}\n`
  })
  const notes = formatSavedOutputNotes(savedOutputs, formatPath).map(
    note => `::notice title=Saved output::${escapeWorkflowData(replaceControlCharacters(note))}\n`,
  )
  return findings
    .map(finding => {
      const { span, severity, rule, headline } = finding
      const { start, end } = toOneBasedRange(span)
      const properties = [
        `file=${escapeWorkflowProperty(formatPath(span.file.path))}`,
        `line=${start.line}`,
        `endLine=${end.line}`,
        // Columns are valid only if the range starts and ends on the same line.
        ...(start.line === end.line ? [`col=${start.column}`, `endColumn=${end.column}`] : []),
        `title=${escapeWorkflowProperty(replaceControlCharacters(`${rule}: ${headline}`))}`,
      ]
      return `::${workflowCommands[severity]} ${properties.join(',')}::${escapeWorkflowData(replaceControlCharacters(formatMessage(finding)))}\n`
    })
    .concat(notices, notes)
    .join('')
}

export function printMarkdownFindings(
  findings: readonly Finding[],
  summary: CheckSummary,
  formatPath: (path: string) => string,
): string {
  const { coverage, requestedFiles } = summary
  const scope = describeCheckScope(summary)
  const notes = formatSavedOutputNotes(summary.savedOutputs, formatPath).map(note => `\n${renderMarkdownText(note)}\n`)
  if (summary.queries?.unchecked.length) notes.unshift(`\n${describeQueryCount(summary.queries)}\n`)
  const coverageSection =
    notes.join('') + renderCoverageMarkdown(mapCoveragePaths(coverage, formatPath)) + renderFirstStart(summary)

  if (findings.length === 0) {
    const result =
      requestedFiles === 0 ? describeEmptyCheck(coverage) : formatAllClear({ kind: 'no-findings', scope }, coverage)
    return `### Foretell\n\n${result}\n${coverageSection}`
  }

  const severities: readonly Severity[] = ['error', 'warning', 'info', 'hint']
  const counts = severities.map(
    severity => [severity, findings.filter(finding => finding.severity === severity).length] as const,
  )
  const total = counts.flatMap(([severity, number]) => (number > 0 ? [pluralize(number, severity)] : [])).join(', ')

  const rows = severities.flatMap(severity => findings.filter(finding => finding.severity === severity))
  const maxRows = 200
  const table = rows.slice(0, maxRows).map(finding => {
    const { start } = toOneBasedRange(finding.span)
    const location = formatCodeSpan(`${formatPath(finding.span.file.path)}:${start.line}`)
    const rule = formatRuleReference(finding.rule)
    return `| ${finding.severity} | ${location} | ${replaceControlCharacters(renderFindingMarkdown(finding))} | ${rule} |`
  })

  const omittedNote = rows.length > maxRows ? `\n… and ${pluralize(rows.length - maxRows, 'more finding')}.\n` : ''
  const header = `### Foretell\n\n${total} in ${scope}.\n\n| Severity | Location | Problem | Rule |\n|---|---|---|---|`
  return `${header}\n${table.join('\n')}\n${omittedNote}${coverageSection}`
}

function renderFirstStart({ firstStart }: CheckSummary): string {
  if (!firstStart) return ''
  const list = firstStart.checklist.map(item => `- ${renderMarkdownText(item)}`).join('\n')
  const steps = firstStart.steps.map(step => renderMarkdownText(step))
  const work = firstStart.isBlocked || steps.length === 0 ? steps : [stepsHeading, numberedList(...steps)]
  return `\n${[checklistHeading, list, ...work].join('\n\n')}\n`
}
