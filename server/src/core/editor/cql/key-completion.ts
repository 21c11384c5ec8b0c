/**
 * Completion where a schema statement names columns: the primary key, the clustering order and the target of an index.
 */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { parseCqlColumnDefinitions, parseCqlColumns } from '../../syntax/cql/column-parser.ts'
import type { CqlType } from '../../syntax/cql/column-type.ts'
import { formatCqlType } from '../../syntax/cql/column-type.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { parseCqlQualifiedName } from '../../syntax/cql/name-parser.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import { getTableCatalog } from './query-context.ts'
import { listOpenParentheses, type StatementContext, type Suggestion, suggestKeywords } from './suggestion.ts'

export const startsItem = (tokens: readonly CqlToken[]): boolean =>
  isCqlSymbol(tokens.at(-1), '(') || isCqlSymbol(tokens.at(-1), ',')

/** Finds the table whose name follows a keyword. */
export function findTableAfter(
  keyword: string,
  { snapshot, file, tokens, keyspace }: StatementContext,
): QueryTable | undefined {
  const index = tokens.findIndex(token => isCqlWord(token, keyword)) + 1
  const { keyspace: qualifier, name } = parseCqlQualifiedName({ file, tokens, index })
  // The statement itself may drop the column that is being typed.
  const position = { keyspace: qualifier?.text ?? keyspace, path: file.path, offset: tokens[0]!.start }
  return name && resolveNamedTable(getTableCatalog(snapshot), name.text, position).definitions[0]
}

/** Suggests the columns that the list at the cursor does not have yet. */
function suggestUnlisted(names: readonly string[], listed: readonly CqlToken[]): readonly Suggestion[] {
  return names
    .filter(name => !listed.some(({ text }) => text === name))
    .map(formatCqlIdentifier)
    .map((label, rank) => ({ label, kind: 'key', detail: 'column', insertText: label, rank }))
}

/** Completes the key of a table or view. */
export function suggestInKey(context: StatementContext, isView: boolean): readonly Suggestion[] {
  const { file, tokens, offset } = context
  const open = listOpenParentheses(tokens)
  const keyIndex = tokens.findIndex(token => isCqlWord(token, 'primary'))
  const { columns, clusteringKey } = isView
    ? parseCqlColumnDefinitions({ file, tokens, index: Math.max(keyIndex, 0) })
    : parseCqlColumns({ file, tokens, index: tokens.findIndex(token => isCqlSymbol(token, '(')) })
  if (isCqlWord(tokens.at(-1), 'primary')) return suggestKeywords(['KEY'])
  if (keyIndex >= 0 && open.includes(keyIndex + 2)) {
    const names = isView
      ? [...(findTableAfter('from', context)?.columns.keys() ?? [])]
      : columns.flatMap(({ name, isStatic }) => (isStatic ? [] : name.text))
    return startsItem(tokens) ? suggestUnlisted(names, tokens.slice(keyIndex + 2)) : []
  }
  if (open.length !== 1) return []
  if (isCqlWord(tokens[open[0]! - 1], 'by')) {
    const names = clusteringKey.map(({ text }) => text)
    if (startsItem(tokens)) return suggestUnlisted(names, tokens.slice(open[0]))
    return names.includes(tokens.at(-1)!.text) ? suggestKeywords(['ASC', 'DESC']) : []
  }
  // Directly after a comma, Enter must start a new line and not accept a suggestion.
  if (isView || keyIndex >= 0 || columns.length === 0 || file.text[offset - 1] === ',') return []
  if (startsItem(tokens))
    return [{ label: 'PRIMARY KEY', kind: 'snippet', insertText: 'PRIMARY KEY ($1)', snippet: true }]
  const { type } = columns.at(-1)!
  return type.end > type.start && type.end === tokens.at(-1)!.end ? suggestKeywords(['PRIMARY KEY', 'STATIC']) : []
}

/** Completes the parentheses of CREATE INDEX with the columns that can have an index. */
export function suggestIndexTargets(context: StatementContext): readonly Suggestion[] {
  const { tokens } = context
  const open = listOpenParentheses(tokens)
  const table = open.length > 0 && startsItem(tokens) ? findTableAfter('on', context) : undefined
  if (!table) return []
  const selector = open.length > 1 ? tokens[open[1]! - 1]!.text : undefined
  return [...table.columns.values()].flatMap(({ name, type }, rank): readonly Suggestion[] => {
    if (table.partitionKey.join() === name || type.name === 'counter') return []
    const label = formatCqlIdentifier(name)
    const column: Suggestion = { label, kind: 'key', detail: formatCqlType(type), insertText: label, rank }
    const selectors = listSelectors(type)
    if (selector !== undefined) return selectors.includes(selector) ? [column] : []
    const calls = selectors.map(part => ({ ...column, label: `${part}(${label})`, insertText: `${part}(${label})` }))
    return selectors.includes('full') ? calls : [column, ...calls]
  })
}

/** The parts of a collection that an index can cover. A frozen one can only be indexed as a whole. */
function listSelectors({ kind, name, isFrozen }: CqlType): readonly string[] {
  if (kind !== 'collection') return []
  if (isFrozen) return ['full']
  return name === 'map' ? ['keys', 'values', 'entries'] : ['values']
}
