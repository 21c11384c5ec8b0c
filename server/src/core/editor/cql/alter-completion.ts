/** Completion in ALTER TABLE, after the name of the table. */

import { isSince } from '../../catalog/cassandra-version.ts'
import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { formatCqlType } from '../../syntax/cql/column-type.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { isKeyColumn } from '../../validation/cql/query/query-table.ts'
import { findTableAfter, startsItem } from './key-completion.ts'
import { type StatementContext, type Suggestion, suggestKeywords, suggestTypes } from './suggestion.ts'

export function suggestInAlterTable(context: StatementContext): readonly Suggestion[] {
  const { tokens, series } = context
  const nameIndex = isCqlWord(tokens[2], 'if') ? 4 : 2
  const actionIndex = nameIndex + (isCqlSymbol(tokens[nameIndex + 1], '.') ? 3 : 1)
  if (tokens.length === actionIndex) return suggestKeywords(['ADD', 'DROP', 'WITH', 'RENAME'])
  const action = tokens[actionIndex]?.text
  const rest = skipCondition(tokens.slice(actionIndex + 1))
  if (action === 'add') {
    if (tokens.length === actionIndex + 1) return suggestNewColumn(isSince(series, '4.1'))
    return expectsType(rest) ? suggestTypes(series) : []
  }
  if (action !== 'drop' && action !== 'rename') return []
  if (action === 'rename' && rest.length === 1) return suggestKeywords(['TO'])
  const table = rest.length === 0 || startsItem(rest) ? findTableAfter(tokens[nameIndex - 1]!.text, context) : undefined
  // Only the columns of the primary key can be renamed, and only the others can be dropped.
  return [...(table?.columns.values() ?? [])]
    .filter(
      ({ name }) => isKeyColumn(table!, name) === (action === 'rename') && !rest.some(({ text }) => text === name),
    )
    .map(({ name, type }, rank) => {
      const label = formatCqlIdentifier(name)
      return { label, kind: 'key', detail: formatCqlType(type), insertText: label, rank }
    })
}

/** Removes `IF EXISTS` or `IF NOT EXISTS` from the start. */
const skipCondition = (tokens: readonly CqlToken[]): readonly CqlToken[] =>
  isCqlWord(tokens[0], 'if') ? tokens.slice(isCqlWord(tokens[1], 'not') ? 3 : 2) : tokens

function suggestNewColumn(hasCondition: boolean): readonly Suggestion[] {
  const column: Suggestion = {
    label: 'name type',
    kind: 'snippet',
    detail: 'a new column',
    insertText: '${1:name} ${2:text}',
    snippet: true,
    rank: -1,
  }
  return [column, ...suggestKeywords(hasCondition ? ['IF NOT EXISTS'] : [])]
}

/** A type follows the name of a column, and stands between `<` and `>`. */
function expectsType(tokens: readonly CqlToken[]): boolean {
  const count = (symbol: string): number => tokens.filter(token => isCqlSymbol(token, symbol)).length
  const last = tokens.at(-1)
  if (count('<') > count('>')) return isCqlSymbol(last, '<') || isCqlSymbol(last, ',')
  const isName = last?.kind === 'word' || last?.kind === 'quoted-name'
  return isName && (tokens.length === 1 || (startsItem(tokens.slice(0, -1)) && count('(') > count(')')))
}
