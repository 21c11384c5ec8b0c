/** The tables and columns that queries name, each linked to its declarations. */

import { latestSeries } from '../../catalog/versions/version-series.ts'
import { listScriptedOperations } from '../../model/keyspace/scripted-operations.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { getSpanKey } from '../../source/span.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { PlacedQuery } from './placed-queries.ts'
import { findPlacedQuery, listPlacedQueries } from './placed-queries.ts'
import { getTableCatalog, listQueryTables } from './query-context.ts'

export interface SchemaName {
  readonly span: Span
  /** The definitions of the table. For a column, only those that have it. Never empty. */
  readonly tables: readonly QueryTable[]
  /** Undefined for the name of the table. */
  readonly column: string | undefined
}

export const listDeclarations = ({ tables, column }: SchemaName): readonly Span[] =>
  tables.map(table => resolveOrigin(column === undefined ? table.span : table.columns.get(column)!.span))

function createName(
  span: Span | undefined,
  definitions: readonly QueryTable[],
  column?: string,
): readonly SchemaName[] {
  const tables = definitions.filter(({ columns }) => column === undefined || columns.has(column))
  return span && tables.length > 0 ? [{ span, tables, column }] : []
}

/** Navigation uses the newest grammar, which includes the older ones. */
function listNamesInQuery(snapshot: Snapshot, { text, position, locate }: PlacedQuery): readonly SchemaName[] {
  const parsed = parseCqlQuery(text, latestSeries)
  return (parsed ? listSingleQueries(parsed.query) : []).flatMap(query => {
    if (!query.table) return []
    const tables = listQueryTables(snapshot, query, position)
    return [
      ...createName(locate(query.table.name), tables),
      ...query.mentions.flatMap(({ name }) => createName(locate(name), tables, name.text)),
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
  const parsed = snapshot.findFile(path)
  const query = parsed && findPlacedQuery(snapshot, parsed, offset)
  const declared = !query && parsed?.kind === 'cql' ? listNamesInDeclaration(snapshot, parsed, offset) : []
  const names = query ? listNamesInQuery(snapshot, query) : declared
  return names.find(({ span }) => span.start <= offset && offset <= span.end)
}

/** Lists the mentions of a table or column in the queries of some scripts and source files. */
export function findQueryReferences(
  snapshot: Snapshot,
  name: SchemaName,
  files: readonly ParsedFile[],
): readonly Span[] {
  const declarations = listDeclarations(name)
  const isDeclaration = ({ file, start }: Span) => declarations.some(span => span.file === file && span.start === start)
  const word = (name.column ?? name.tables[0]!.name).toLowerCase()
  const hasWord = ({ text }: { readonly text: string }): boolean => text.toLowerCase().includes(word)
  const spans = files
    .filter(({ file }) => hasWord(file))
    .flatMap(parsed => listPlacedQueries(snapshot, parsed).filter(hasWord))
    .flatMap(query => listNamesInQuery(snapshot, query))
    .flatMap(other => (listDeclarations(other).some(isDeclaration) ? other.span : []))
  // Several queries may take a name from one constant.
  return [...new Map(spans.map(span => [getSpanKey(span), span])).values()]
}
