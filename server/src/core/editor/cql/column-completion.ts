/** Completion where a schema statement names columns that exist: in a key, an index, a view or an ALTER TABLE. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { getTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { type CqlColumns, parseCqlColumnDefinitions, parseCqlColumns } from '../../syntax/cql/column-parser.ts'
import { type CqlType, formatCqlType } from '../../syntax/cql/column-type.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import type { ColumnDefinition } from '../../syntax/cql/definitions.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import { isKeyColumn, type QueryTable } from '../../validation/cql/query/query-table.ts'
import {
  findNameAt,
  listOpenParentheses,
  type QualifiedName,
  readName,
  type StatementContext,
  type Suggestion,
} from './suggestion.ts'

/** Finds the table that a statement alters or indexes, or that a view selects from. */
function findTable(context: StatementContext): QueryTable | undefined {
  const { snapshot, tokens, word } = context
  const named = findNameAt(context, 'table')
  const { keyspace, name } = named.name === undefined ? findLaterTable(context) : named
  if (name === undefined) return undefined

  // The statement itself may drop the column that is being typed.
  const position = { keyspace, path: word.file.path, offset: tokens[0]!.start }
  return resolveNamedTable(getTableCatalog(snapshot), name, position).definitions[0]
}

/** The FROM of a view comes after the columns that it selects. */
function findLaterTable(context: StatementContext): QualifiedName {
  const { file, end } = context.word
  const tokens = tokenizeCql(file.text, end, Math.min(file.text.length, end + 5000))
  const index = tokens.findIndex(token => isCqlWord(token, 'from') || isCqlSymbol(token, ';'))
  return isCqlWord(tokens[index], 'from') ? readName({ ...context, tokens }, index + 1) : {}
}

type Column = Pick<ColumnDefinition, 'name'> & Partial<Pick<ColumnDefinition, 'type'>>

function suggestColumn({ name, type }: Column, rank: number): Suggestion {
  const label = formatCqlIdentifier(name)
  return { label, kind: 'key', detail: type ? formatCqlType(type) : 'column', insertText: label, rank }
}

/** Suggests the columns that the list at the cursor does not have yet. */
function suggestUnlisted({ tokens, trace }: StatementContext, columns: readonly Column[]): readonly Suggestion[] {
  const slot = trace.slots.get(tokens.length)
  const listed = new Set(tokens.flatMap(({ text }, index) => (trace.slots.get(index) === slot ? text : [])))
  return columns.filter(({ name }) => !listed.has(name)).map(suggestColumn)
}

function listColumns(
  context: StatementContext,
  isWanted: (column: ColumnDefinition, table: QueryTable) => boolean,
): readonly ColumnDefinition[] {
  const table = findTable(context)
  return table ? [...table.columns.values()].filter(column => isWanted(column, table)) : []
}

export const suggestAnyColumns = (context: StatementContext): readonly Suggestion[] =>
  listColumns(context, () => true).map(suggestColumn)

/** Only the columns outside the primary key can be dropped. */
export const suggestDroppedColumns = (context: StatementContext): readonly Suggestion[] =>
  suggestUnlisted(
    context,
    listColumns(context, ({ name }, table) => !isKeyColumn(table, name)),
  )

/** Only the columns of the primary key can be renamed. */
export const suggestRenamedColumns = (context: StatementContext): readonly Suggestion[] =>
  suggestUnlisted(
    context,
    listColumns(context, ({ name }, table) => isKeyColumn(table, name)),
  )

/** Reads the columns of a new table, or only the key of a new view. */
function parseDeclarations({ word: { file }, tokens, trace }: StatementContext): CqlColumns {
  return trace.objectKind === 'view'
    ? parseCqlColumnDefinitions({ file, tokens, index: tokens.findIndex(token => isCqlWord(token, 'primary')) })
    : parseCqlColumns({ file, tokens, index: tokens.findIndex(token => isCqlSymbol(token, '(')) })
}

export function suggestKeyColumns(context: StatementContext): readonly Suggestion[] {
  const columns =
    context.trace.objectKind === 'view'
      ? listColumns(context, ({ isStatic }) => !isStatic)
      : parseDeclarations(context).columns.flatMap(({ name, isStatic }) => (isStatic ? [] : { name: name.text }))
  return suggestUnlisted(context, columns)
}

export const suggestOrderedColumns = (context: StatementContext): readonly Suggestion[] =>
  suggestUnlisted(
    context,
    parseDeclarations(context).clusteringKey.map(({ text }) => ({ name: text })),
  )

/** Suggests the columns that can have an index, and the parts of collections. */
export function suggestIndexTargets(context: StatementContext): readonly Suggestion[] {
  const { tokens } = context
  const [, inner] = listOpenParentheses(tokens)
  const selector = inner === undefined ? undefined : tokens[inner - 1]!.text
  const columns = listColumns(
    context,
    ({ name, type }, table) => table.partitionKey.join() !== name && type.name !== 'counter',
  )

  return columns.flatMap((definition, rank) => {
    const column = suggestColumn(definition, rank)
    const selectors = listSelectors(definition.type)
    if (selector !== undefined) return selectors.includes(selector) ? [column] : []

    const calls = selectors
      .map(part => `${part}(${column.label})`)
      .map(label => ({ ...column, label, insertText: label }))
    return selectors.includes('full') ? calls : [column, ...calls]
  })
}

/** The parts of a collection that an index can cover. A frozen one can only be indexed as a whole. */
function listSelectors({ kind, name, isFrozen }: CqlType): readonly string[] {
  if (kind !== 'collection') return []
  if (isFrozen) return ['full']
  return name === 'map' ? ['keys', 'values', 'entries'] : ['values']
}
