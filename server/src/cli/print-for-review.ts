/** Findings where a change is reviewed: workflow commands of GitHub Actions, and Markdown for a comment. */

import type { Finding } from '../core/findings/finding.ts'
import { markdownCode, markdownWords, workflowData, workflowProperty } from '../core/format/names-as-data.ts'
import { count } from '../core/format/words.ts'
import { docsOf } from '../core/help/documentation-address.ts'
import type { Severity } from '../core/rules/rule.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import { harmless } from './paint.ts'
import { judgedWords, type Summary } from './print-json.ts'

const commandOf: { readonly [S in Severity]: string } = {
  error: 'error',
  warning: 'warning',
  info: 'notice',
  hint: 'notice',
}

/** One workflow command per finding. */
export function printGithub(findings: readonly Finding[], shownPath: (path: string) => string): string {
  return findings
    .map(({ span, severity, rule, message }) => {
      const { start, end } = rangeOf(span)
      const properties = [
        `file=${workflowProperty(shownPath(span.file.path))}`,
        `line=${start.line}`,
        `endLine=${end.line}`,
        // A column of the end counts only on the line of the start.
        ...(start.line === end.line ? [`col=${start.column}`, `endColumn=${end.column}`] : []),
        `title=${workflowProperty(rule)}`,
      ]
      return `::${commandOf[severity]} ${properties.join(',')}::${workflowData(harmless(message))}\n`
    })
    .join('')
}

export function printMarkdown(
  findings: readonly Finding[],
  summary: Summary,
  shownPath: (path: string) => string,
): string {
  const cell = (text: string) => markdownWords(harmless(text))
  const read = judgedWords(summary)
  if (findings.length === 0) return `### Foretell\n\nNothing found in ${read}.\n`
  const severities: readonly Severity[] = ['error', 'warning', 'info', 'hint']
  const numbers = severities.map(
    severity => [severity, findings.filter(finding => finding.severity === severity).length] as const,
  )
  const total = numbers.flatMap(([severity, number]) => (number > 0 ? [count(number, severity)] : [])).join(', ')
  const rows = severities.flatMap(severity => findings.filter(finding => finding.severity === severity))
  const most = 200
  const table = rows.slice(0, most).map(finding => {
    const { start } = rangeOf(finding.span)
    const where = markdownCode(`${shownPath(finding.span.file.path)}:${start.line}`)
    const rule = `[${finding.rule}](${docsOf(finding.rule)})`
    return `| ${finding.severity} | ${where} | ${cell(finding.message)} | ${rule} |`
  })
  const more = rows.length > most ? `\n… and ${count(rows.length - most, 'more finding')}.\n` : ''
  const head = `### Foretell\n\n${total} in ${read}.\n\n| | where | what | rule |\n|---|---|---|---|`
  return `${head}\n${table.join('\n')}\n${more}`
}
