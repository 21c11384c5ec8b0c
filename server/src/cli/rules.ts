/** `foretell rules`: all rules, for people and for programs. */

import { count } from '../core/format/words.ts'
import { docsOf } from '../core/help/documentation-address.ts'
import { type RuleEntry, ruleEntries } from '../core/help/rule-list.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { paintFor } from './paint.ts'

export async function rules(argv: readonly string[], host: Host): Promise<number> {
  const { values } = parseArguments('rules', argv)
  const entries = ruleEntries()
  switch (values.format) {
    case 'json':
      host.write(json(entries))
      break
    case 'markdown':
      host.write(`| rule | severity | certainty | what |\n|---|---|---|---|\n${entries.map(markdownRow).join('')}`)
      break
    case 'pretty':
      host.write(pretty(entries, host))
      break
  }
  return 0
}

function json(entries: readonly RuleEntry[]): string {
  const rules = entries.map(entry => ({ ...entry, docs: docsOf(entry.id) }))
  return `${JSON.stringify({ version: 1, rules }, undefined, 2)}\n`
}

function markdownRow({ id, severities, certainty, title }: RuleEntry): string {
  return `| [${id}](${docsOf(id)}) | ${severities.join(', ')} | ${certainty} | ${title.replaceAll('|', '\\|')} |\n`
}

function pretty(entries: readonly RuleEntry[], host: Host): string {
  const paint = paintFor(host.terminal.colours)
  const width = Math.max(...entries.map(({ id }) => id.length))
  const lines: string[] = []
  let group = ''
  for (const { id, severities, title } of entries) {
    const own = id.slice(0, id.indexOf('/'))
    if (own !== group && group !== '') lines.push('')
    group = own
    lines.push(`${id.padEnd(width)}  ${paint.faint(severities.join('/').padEnd(7))}  ${title}`)
  }
  return `${lines.join('\n')}\n\n${count(entries.length, 'rule')}; foretell explain RULE says more.\n`
}
