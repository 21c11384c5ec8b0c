/**
 * Formatter for CQL keyspace statements: one space between words, uppercase keywords and single spaces in maps.
 * Comments and statements that cannot be parsed are left unchanged.
 */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { CqlKeyspaceStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'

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

/** Returns the edits for the statements that are valid in the version series and contain no comment. */
export function formatKeyspaceStatements(parsed: ParsedCql, series: VersionSeries): readonly TextEdit[] {
  return parsed.statements.flatMap(statement => {
    if (statement.kind !== 'create-keyspace' && statement.kind !== 'alter-keyspace') return []
    if (statement.placeholder || validateCqlSyntax(statement, series).accepted !== true) return []
    const newText = formatStatement(statement)
    return newText === undefined || newText === getSpanText(statement.span) ? [] : { span: statement.span, newText }
  })
}

/** If a statement is longer than this, each property goes on its own line. */
const maxLineWidth = 120

function formatStatement({ span, properties, name, tree }: CqlKeyspaceStatement): string | undefined {
  const { file, start } = span
  if (!name || tree.comments.some(comment => comment.start >= start)) return undefined
  const tokens = tree.tokens.slice(tree.firstIndex)
  const propertyStarts = new Set(properties.map(property => property.span.start))
  const parts: string[] = []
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
    const previous = tokens[i - 1]
    const omitSpace = previous === undefined || ['{'].includes(previous.text) || ['}', ',', ':', ';'].includes(raw)
    if (raw === '{') depth++
    if (raw === '}') depth--
    parts.push(omitSpace ? text : ` ${text}`)
  }
  const oneLine = parts.join('')
  if (oneLine.length <= maxLineWidth) return oneLine
  const breaks = new Set(
    tokens.flatMap((token, i) =>
      token.kind === 'word' &&
      (token.text === 'with' || token.text === 'and') &&
      parts[i]!.trim() === token.text.toUpperCase()
        ? i
        : [],
    ),
  )
  return parts.map((part, i) => (breaks.has(i) ? `\n  ${part.trimStart()}` : part)).join('')
}
