/** `foretell rules`: lists all rules as text, Markdown or JSON. */

import { pluralize } from '../core/format/text-format.ts'
import { getRuleDocsUrl } from '../core/help/documentation-url.ts'
import { listRuleEntries, type RuleEntry } from '../core/help/rule-list.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { createPainter } from './terminal-text.ts'

export async function runRulesCommand(argv: readonly string[], host: Host): Promise<number> {
  const { values } = parseArguments('rules', argv)
  const entries = listRuleEntries()
  switch (values.format) {
    case 'json':
      host.write(printRulesJson(entries))
      break
    case 'markdown':
      host.write(`| rule | severity | certainty | what |\n|---|---|---|---|\n${entries.map(printMarkdownRow).join('')}`)
      break
    case 'pretty':
      host.write(printRuleList(entries, host))
      break
  }
  return 0
}

function printRulesJson(entries: readonly RuleEntry[]): string {
  const rules = entries.map(entry => ({ ...entry, docs: getRuleDocsUrl(entry.id) }))
  return `${JSON.stringify({ version: 1, rules }, undefined, 2)}\n`
}

function printMarkdownRow({ id, severities, certainty, title }: RuleEntry): string {
  return `| [${id}](${getRuleDocsUrl(id)}) | ${severities.join(', ')} | ${certainty} | ${title.replaceAll('|', '\\|')} |\n`
}

function printRuleList(entries: readonly RuleEntry[], host: Host): string {
  const paint = createPainter(host.terminal.colors)
  const width = Math.max(...entries.map(({ id }) => id.length))
  const lines: string[] = []
  let previousGroup = ''
  for (const { id, severities, title } of entries) {
    const group = id.slice(0, id.indexOf('/'))
    if (group !== previousGroup && previousGroup !== '') lines.push('')
    previousGroup = group
    lines.push(`${id.padEnd(width)}  ${paint.faint(severities.join('/').padEnd(7))}  ${title}`)
  }
  return `${lines.join('\n')}\n\n${pluralize(entries.length, 'rule')}; foretell explain RULE says more.\n`
}
