/** `foretell rules`: lists all rules as text, Markdown or JSON. */

import { escapeMarkdownText } from '../../core/format/escape.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { getRuleDocsLocation, getRuleDocsUrl, getRuleGroup } from '../../core/help/documentation-url.ts'
import { listRuleEntries, type RuleListEntry } from '../../core/help/rule-list.ts'
import { certaintyLabels } from '../../core/help/rule-page.ts'
import { renderMarkdownTable } from '../../core/reports/document.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import type { CliHost } from '../host.ts'
import { createPainter } from '../terminal/terminal-text.ts'

export async function runRulesCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values } = parseCliArguments('rules', argv)
  const entries = listRuleEntries()
  switch (values.format) {
    case 'json':
      host.write(printRulesJson(entries))
      break
    case 'markdown':
      host.write(printRulesMarkdown(entries))
      break
    case 'pretty':
      host.write(printRuleList(entries, host))
      break
  }
  return 0
}

function printRulesJson(entries: readonly RuleListEntry[]): string {
  const rules = entries.map(entry => ({ ...entry, docs: getRuleDocsLocation(entry.id) }))
  return `${JSON.stringify({ version: 1, rules }, undefined, 2)}\n`
}

const explainHint = 'Run `foretell explain RULE` to read about a rule.'

function printRulesMarkdown(entries: readonly RuleListEntry[]): string {
  const rows = entries.map(({ id, severities, certainty, title }) => {
    const url = getRuleDocsUrl(id)
    const rule = url === undefined ? id : `[${id}](${url})`
    return [rule, severities.join(', '), certaintyLabels[certainty], escapeMarkdownText(title)]
  })
  return `${renderMarkdownTable(['Rule', 'Severity', 'Basis', 'Title'], rows)}\n\n${explainHint}\n`
}

function printRuleList(entries: readonly RuleListEntry[], host: CliHost): string {
  const paint = createPainter(host.terminal.colors)
  const width = Math.max(...entries.map(({ id }) => id.length))
  const lines: string[] = []
  let previousGroup = ''
  for (const { id, severities, title } of entries) {
    const group = getRuleGroup(id)
    if (group !== previousGroup && previousGroup !== '') lines.push('')
    previousGroup = group
    lines.push(`${id.padEnd(width)}  ${paint.faint(severities.join('/').padEnd(7))}  ${title}`)
  }
  return `${lines.join('\n')}\n\n${pluralize(entries.length, 'rule')}. ${explainHint}\n`
}
