/** The tables and columns that queries name, each linked to its declarations. */
import { listScriptedOperations } from '../../model/keyspace/scripted-operations.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { listQueryRanges, type QueryRange } from '../../syntax/cql/query-ranges.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import {
  findQueryRange,
  getQueryPosition,
  getTableCatalog,
  listQueryTables,
  parseQueryRange,
  toQuerySpan,
} from './query-context.ts'

export interface SchemaName {
  readonly span: Span
  /** The definitions of the table. For a column, only those that have it. Never empty. */
  readonly tables: readonly QueryTable[]
  /** Undefined for the name of the table. */
  readonly column: string | undefined
}

export const listDeclarations = ({ tables, column }: SchemaName): readonly Span[] =>
  tables.map(table => resolveOrigin(column === undefined ? table.span : table.columns.get(column)!.span))

function createName(span: Span, definitions: readonly QueryTable[], column?: string): readonly SchemaName[] {
  const tables = definitions.filter(({ columns }) => column === undefined || columns.has(column))
  return tables.length > 0 ? [{ span, tables, column }] : []
}

function listNamesInQuery(snapshot: Snapshot, script: ParsedCql, range: QueryRange): readonly SchemaName[] {
  const parsed = parseQueryRange(script, range)
  return (parsed ? listSingleQueries(parsed.query) : []).flatMap(query => {
    if (!query.table) return []
    const tables = listQueryTables(snapshot, query, getQueryPosition(script, range))
    return [
      ...createName(toQuerySpan(script, range, query.table.name), tables),
      ...query.mentions.flatMap(({ name }) => createName(toQuerySpan(script, range, name), tables, name.text)),
    ]
  })
}

function listNamesInDeclaration(snapshot: Snapshot, script: ParsedCql, offset: number): readonly SchemaName[] {
  const operation = listScriptedOperations(script).find(({ span }) => span.start <= offset && offset < span.end)
  if (operation?.objectKind !== 'table' && operation?.objectKind !== 'view') return []
  const { verb, name, keyspace, span, attributes } = operation
  const position = { keyspace, path: script.file.path, offset: verb === 'drop' ? span.start : span.end }
  const { definitions } = resolveNamedTable(getTableCatalog(snapshot), name.value, position)
  return [
    ...createName(name.span, definitions),
    ...attributes.flatMap(attribute =>
      attribute.kind === 'column' ? createName(attribute.span, definitions, attribute.name) : [],
    ),
  ]
}

/** Finds the table or column at an offset, in a query or where it is declared. */
export function findSchemaName(snapshot: Snapshot, path: string, offset: number): SchemaName | undefined {
  const script = snapshot.findFile(path)
  if (script?.kind !== 'cql') return undefined
  const range = findQueryRange(script, offset)
  const names = range ? listNamesInQuery(snapshot, script, range) : listNamesInDeclaration(snapshot, script, offset)
  return names.find(({ span }) => span.start <= offset && offset <= span.end)
}

/** Lists the mentions of a table or column in the queries of some scripts. */
export function findQueryReferences(
  snapshot: Snapshot,
  name: SchemaName,
  scripts: readonly ParsedCql[],
): readonly Span[] {
  const declarations = listDeclarations(name)
  const isDeclaration = ({ file, start }: Span) => declarations.some(span => span.file === file && span.start === start)
  const word = (name.column ?? name.tables[0]!.name).toLowerCase()
  return scripts.flatMap(script =>
    listQueryRanges(script)
      .filter(({ start, end }) => script.file.text.slice(start, end).toLowerCase().includes(word))
      .flatMap(range => listNamesInQuery(snapshot, script, range))
      .flatMap(other => (listDeclarations(other).some(isDeclaration) ? other.span : [])),
  )
}
