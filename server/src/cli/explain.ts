/** `foretell explain RULE`: prints the documentation of a rule. */
import { findRuleById, listRuleTitles, renderRulePage } from '../core/help/rule-page.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { createUnknownNameError, UsageError } from './usage.ts'

export async function runExplainCommand(argv: readonly string[], host: Host): Promise<number> {
  const { positionals } = parseArguments('explain', argv)
  const [id] = positionals
  if (id === undefined) throw new UsageError('Missing rule. Example: foretell explain seeds/too-few')
  const rule = findRuleById(id)
  if (!rule) throw createUnknownRuleError(id)
  host.write(`${renderRulePage(rule)}\n`)
  return 0
}

/**
 * Creates an error that lists the rules whose id, or else whose title, contains the word. If there are none, it
 * suggests the closest id.
 */
function createUnknownRuleError(word: string): UsageError {
  const rules = listRuleTitles()
  const containsWord = (text: string) => text.toLowerCase().includes(word.toLowerCase())
  const idMatches = rules.filter(({ id }) => containsWord(id))
  const matches = idMatches.length > 0 ? idMatches : rules.filter(({ title }) => containsWord(title))
  if (matches.length === 0)
    return createUnknownNameError(
      'rule',
      word,
      rules.map(({ id }) => id),
    )
  const width = Math.max(...matches.map(({ id }) => id.length))
  const lines = matches.map(({ id, title }) => `  ${id.padEnd(width)}  ${title}`)
  return new UsageError(`Unknown rule "${word}". These rules contain that word:\n${lines.join('\n')}`)
}
