/** `foretell explain RULE`: a rule's page. */
import { ruleNamed, rulePage, ruleTitles } from '../core/help/rule-page.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { UsageError, unknownName } from './usage.ts'

export async function explain(argv: readonly string[], host: Host): Promise<number> {
  const { positionals } = parseArguments('explain', argv)
  const [id] = positionals
  if (id === undefined) throw new UsageError('Missing rule. Example: foretell explain seeds/too-few')
  const rule = ruleNamed(id)
  if (!rule) throw unknownRule(id)
  host.write(`${rulePage(rule)}\n`)
  return 0
}

/** The rules that hold the word, in their names or else in their titles; without any, the nearest name. */
function unknownRule(word: string): UsageError {
  const all = ruleTitles()
  const holds = (text: string) => text.toLowerCase().includes(word.toLowerCase())
  const byName = all.filter(({ id }) => holds(id))
  const found = byName.length > 0 ? byName : all.filter(({ title }) => holds(title))
  if (found.length === 0)
    return unknownName(
      'rule',
      word,
      all.map(({ id }) => id),
    )
  const width = Math.max(...found.map(({ id }) => id.length))
  const lines = found.map(({ id, title }) => `  ${id.padEnd(width)}  ${title}`)
  return new UsageError(`Unknown rule "${word}". These rules contain that word:\n${lines.join('\n')}`)
}
