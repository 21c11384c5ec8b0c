/**
 * Formats keyspace statements: one blank between words, upper-case keywords, single spaces in maps. What cannot be
 * read, and comments, stay as they are.
 */

import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { textAt } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { CqlKeyspaceStatement, ParsedCql } from '../../syntax/cql/file.ts'
import { judgeSyntax } from '../../validation/cql/grammar/statement.ts'

const keywords: ReadonlySet<string> = new Set([
  'create',
  'alter',
  'keyspace',
  'schema',
  'if',
  'not',
  'exists',
  'with',
  'and',
])

/** Edits of the statements that the release takes and that hold no comment. */
export function formatKeyspaceStatements(parsed: ParsedCql, line: ReleaseLine): readonly TextEdit[] {
  return parsed.statements.flatMap(statement => {
    if (statement.kind !== 'create-keyspace' && statement.kind !== 'alter-keyspace') return []
    if (statement.placeholder || judgeSyntax(statement, line).accepted !== true) return []
    const newText = formatted(statement)
    return newText === undefined || newText === textAt(statement.span) ? [] : { at: statement.span, newText }
  })
}

/** The longest line before each property gets one of its own. */
const widest = 120

function formatted({ span, properties, name, tree }: CqlKeyspaceStatement): string | undefined {
  const { file, start } = span
  if (!name || tree.comments.some(comment => comment.start >= start)) return undefined
  const tokens = tree.tokens.slice(tree.first)
  const propertyStarts = new Set(properties.map(property => property.span.start))
  const words: string[] = []
  let depth = 0
  for (const [i, token] of tokens.entries()) {
    const raw = file.text.slice(token.start, token.end)
    const isKeyword =
      token.kind === 'word' &&
      depth === 0 &&
      keywords.has(token.text) &&
      token.start !== name.span.start &&
      !propertyStarts.has(token.start)
    const text = isKeyword ? raw.toUpperCase() : raw
    const last = tokens[i - 1]
    const glued = last === undefined || ['{'].includes(last.text) || ['}', ',', ':', ';'].includes(raw)
    if (raw === '{') depth++
    if (raw === '}') depth--
    words.push(glued ? text : ` ${text}`)
  }
  const oneLine = words.join('')
  if (oneLine.length <= widest) return oneLine
  const breaks = new Set(
    tokens.flatMap((token, i) =>
      token.kind === 'word' &&
      (token.text === 'with' || token.text === 'and') &&
      words[i]!.trim() === token.text.toUpperCase()
        ? i
        : [],
    ),
  )
  return words.map((word, i) => (breaks.has(i) ? `\n  ${word.trimStart()}` : word)).join('')
}
