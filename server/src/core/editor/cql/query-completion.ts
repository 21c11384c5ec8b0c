/** Completion in queries. The parser reads the query with a probe at the cursor, and shows what can stand there. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import { createSpan } from '../../source/span.ts'
import { type CqlType, formatCqlType } from '../../syntax/cql/column-type.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { tokenizeCqlQuery } from '../../syntax/cql/query-tokens.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import { type CqlClauseName, type CqlQuery, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import { cellMetadataSelectors } from '../../validation/cql/grammar/terms.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import { isKeyColumn } from '../../validation/cql/query/query-table.ts'
import { isEqualityOrIn, listRestrictions } from '../../validation/cql/query/read-plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { suggestSelectorFunctions, suggestValueFunctions } from './function-completion.ts'
import { suggestTables } from './name-completion.ts'
import { findInnermostType, listLiteralBrackets } from './open-literal.ts'
import { findPlacedQuery } from './placed-queries.ts'
import { listQueryTables, parseQueryRange } from './query-context.ts'
import { describeColumnRole } from './query-hover.ts'
import { listOpenParentheses, type Suggestion, suggestKeywords } from './suggestion.ts'

/** `word` is the word at the cursor. Returns undefined if it is not in a query. */
export function suggestInQuery(
  snapshot: Snapshot,
  source: ParsedFile,
  word: Span,
  series: VersionSeries,
): readonly Suggestion[] | undefined {
  const placed = findPlacedQuery(snapshot, source, word.start)
  if (!placed) return undefined
  const { text, position } = placed
  const start = placed.findOffset(word.start)!
  const [before, after] = [text.slice(0, start), text.slice(start + word.end - word.start)]
  if (before.trim().toLowerCase() === 'begin') return suggestKeywords(['BATCH', 'UNLOGGED BATCH', 'COUNTER BATCH'])

  // Parse the query with a made-up name in place of the word. In `SELECT probe FROM users`, the parser takes it for a
  // column, so columns are suggested.
  const parseWith = (probe: string) => parseCqlQuery(`${before}${probe} ${after}`, series)
  const parsed = parseWith('probe')
  if (!parsed) return undefined
  const probe = before.length

  const findTable = (query: CqlQuery) => listQueryTables(snapshot, query, position)[0]
  for (const query of listSingleQueries(parsed.query)) {
    const { keyspace, name } = query.table ?? {}
    if (name?.start === probe) return suggestTables(snapshot, keyspace?.text, position.keyspace)
    const owner = query.mentions.find(mention => mention.name.end === probe - 1 && before.endsWith('.'))
    if (owner) return suggestFields(findTable(query), findTable(query)?.columns.get(owner.name.text)?.type)
    const clause = query.mentions.find(mention => mention.name.start === probe)?.clause
    if (clause) return suggestAtColumn({ query, clause, table: findTable(query), series }, before)
  }

  const fields = suggestInLiteral(before, series, findTable)
  if (fields.length > 0) return fields

  // An error at the probe means that no name can stand there, which leaves keywords and values.
  if (parsed.error?.start !== probe || before.endsWith('.')) return []
  // A value can stand wherever the parser rejects a name, but accepts a call.
  const called = parseWith('probe()')!
  if (called.error && called.error.start < probe + 'probe()'.length) return suggestKeywords(parsed.error.keywords)

  const [type] = listSingleQueries(called.query).flatMap(query => {
    const column = findReceivingColumn(query, probe)
    return (column && findTable(query)?.columns.get(column.text)?.type) ?? []
  })
  return suggestValueFunctions(series, type, word.end > word.start)
}

/** Completes a query in a string of source code. Returns undefined anywhere else. */
export function completeInString(
  snapshot: Snapshot,
  parsed: ParsedFile,
  offset: number,
): readonly CompletionItem[] | undefined {
  const query = parsed.kind === 'cql' ? undefined : findPlacedQuery(snapshot, parsed, offset)
  if (!query) return undefined
  const cursor = query.findOffset(offset)!
  const token = tokenizeCqlQuery(query.text).findLast(({ kind, start, end }) =>
    kind === 'word' ? start <= cursor && cursor <= end : start < cursor && cursor < end,
  )
  const replace = token ? token.kind === 'word' && query.locate(token) : createSpan(parsed.file, offset, offset)
  if (!replace) return []
  const { series } = snapshot.getFallbackVersion(parsed.file.path)
  // The quotes of a name such as "userId" might end the string.
  return (suggestInQuery(snapshot, parsed, replace, series) ?? []).flatMap(item =>
    item.insertText.includes('"') ? [] : { ...item, replace },
  )
}

/** Checks whether the last statement before an offset is a batch that has no APPLY BATCH yet. */
export function followsOpenBatch(script: ParsedCql, offset: number): boolean {
  const range = listQueryRanges(script).findLast(({ end }) => end <= offset)
  const query = range && parseQueryRange(script, range)?.query
  return query?.kind === 'batch' && !query.clauses['APPLY BATCH']
}

/** What a clause can have in place of its columns. */
const openingKeywords: { readonly [Name in CqlClauseName]?: readonly string[] } = { DELETE: ['FROM'], IF: ['EXISTS'] }

interface ColumnPosition {
  readonly query: CqlQuery
  readonly clause: CqlClauseName
  readonly table: QueryTable | undefined
  readonly series: VersionSeries
}

function suggestAtColumn({ query, clause, table, series }: ColumnPosition, before: string): readonly Suggestion[] {
  const listArguments = columnsByFunction.get(findOpenCall(before) ?? '')
  if (listArguments) return table ? suggestColumns(listArguments(table), table) : []
  const isFirst = query.mentions.find(mention => mention.clause === clause)!.name.start === before.length
  return [
    ...suggestKeywords(isFirst ? openingKeywords[clause] : []),
    ...(table ? suggestColumns(listUsableColumns(query, clause, table), table) : []),
    ...(clause === 'SELECT' ? suggestSelectorFunctions(series) : []),
  ]
}

/** Returns the word before the innermost open parenthesis. */
function findOpenCall(text: string): string | undefined {
  const tokens = tokenizeCqlQuery(text)
  return tokens[(listOpenParentheses(tokens).at(-1) ?? 0) - 1]?.text
}

const listValueColumns = (table: QueryTable): readonly string[] =>
  [...table.columns.keys()].filter(name => !isKeyColumn(table, name))

/** The functions that accept only some columns. */
const columnsByFunction = new Map<string, (table: QueryTable) => readonly string[]>([
  ['token', ({ partitionKey }) => partitionKey],
  ...[...cellMetadataSelectors].map(name => [name, listValueColumns] as const),
])

/** Finds the column that the value at an offset is written to or compared with. */
function findReceivingColumn(query: CqlQuery, offset: number): CqlToken | undefined {
  const isAtOffset = ({ start }: CqlRange) => start === offset
  const target =
    [...query.where, ...query.conditions].find(({ form, values }) => form === 'column' && values?.some(isAtOffset)) ??
    query.assignments.find(({ value }) => isAtOffset(value)) ??
    query.targets[query.values.findIndex(isAtOffset)]
  return target?.element || target?.field ? undefined : target?.column
}

/** Suggests the fields that the literal of a user-defined type does not have yet. */
function suggestInLiteral(
  before: string,
  series: VersionSeries,
  findTable: (query: CqlQuery) => QueryTable | undefined,
): readonly Suggestion[] {
  const brackets = listLiteralBrackets(tokenizeCqlQuery(before))
  if (brackets.length === 0) return []

  // With a marker in place of the unfinished literal, the parser tells which column gets it.
  const { start } = brackets[0]!.token
  const parsed = parseCqlQuery(`${before.slice(0, start)}?`, series)
  const listed = brackets.at(-1)!.keys.map(formatCqlIdentifier)
  return (parsed ? listSingleQueries(parsed.query) : []).flatMap(query => {
    const column = findReceivingColumn(query, start)
    const table = column && findTable(query)
    const type = table && findInnermostType(table.columns.get(column.text)?.type, brackets, table)
    return suggestFields(table, type).filter(({ label }) => !listed.includes(label))
  })
}

function suggestFields(table: QueryTable | undefined, type: CqlType | undefined): readonly Suggestion[] {
  const fields = type?.kind === 'user' ? table!.types.get(type.name) : undefined
  return (fields ?? []).map(({ name, type }, rank) => {
    const label = formatCqlIdentifier(name)
    return { label, kind: 'key', detail: formatCqlType(type), insertText: label, rank }
  })
}

function suggestColumns(names: readonly string[], table: QueryTable): readonly Suggestion[] {
  return names.flatMap((name, i) => {
    const column = table.columns.get(name)
    if (!column) return []
    const label = formatCqlIdentifier(name)
    return {
      label,
      kind: 'key',
      detail: `${formatCqlType(column.type)} · ${describeColumnRole(table, name)}`,
      insertText: label,
      rank: i + 1,
    }
  })
}

/** Key columns come first, in their order, so after WHERE the next one to restrict is at the top. */
function listUsableColumns(query: CqlQuery, clause: CqlClauseName, table: QueryTable): readonly string[] {
  const key = [...table.partitionKey, ...table.clusteringKey]
  const others = listValueColumns(table)
  const isUnused = (name: string) =>
    !query.mentions.some(mention => mention.clause === clause && mention.name.text === name)
  switch (clause) {
    case 'WHERE': {
      const indexed = table.indexes.flatMap(({ targets }) => targets.map(({ column }) => column.text))
      const names = query.kind === 'select' ? [...new Set([...key, ...indexed, ...others])] : key
      return names.filter(name => !listRestrictions(query, name).some(isEqualityOrIn))
    }
    case 'ORDER BY':
      return [...table.clusteringKey, ...others.filter(name => table.columns.get(name)!.type.dimensions)].filter(
        isUnused,
      )
    case 'GROUP BY':
      return key.filter(isUnused)
    case 'INSERT INTO':
      return [...key, ...others].filter(isUnused)
    case 'SELECT':
      return [...key, ...others]
    default:
      return others
  }
}
