/**
 * Finds the table of a query. A query in a migration sees the schema up to its own position, and any other query sees
 * the final one. A table is fully known only if every script that creates it leads to the same definition.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { dirName, isInFolder } from '../../source/source-file.ts'
import { parseViewDefinition } from '../../syntax/cql/definitions.ts'
import { hasBranches } from '../../syntax/cql/placeholders.ts'
import type { CqlTableName } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { buildQueryTable, serializeQueryTable } from '../../validation/cql/query/build-query-table.ts'
import type { QueryTable, TableLookup } from '../../validation/cql/query/query-table.ts'
import { isInProgram } from '../../validation/cql/schema/schema-state.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import { compareScriptPaths, getSequence } from './migration-name.ts'
import { anyColumn } from './program-tables.ts'
import { findHistory } from './replay-history.ts'
import { getScriptServiceFolder, isNumberedScript } from './schema-scripts.ts'
import type { ScriptedOperation } from './scripted-operations.ts'
import { findSelectedKeyspace, getOperationKeyspace, mayBeIn, removesSomething } from './scripted-operations.ts'
import { indexTableCatalog, type TableCatalog } from './table-catalog.ts'

export interface QueryPosition {
  /** The keyspace of a table name without one. If it is undefined too, the table may be in any keyspace. */
  readonly keyspace?: string | undefined
  /** For a query in a CQL script, the script's path and the end of the schema statement before the query. */
  readonly path?: string
  readonly offset?: number
  /** For a query in source code, the path of its file. */
  readonly codePath?: string
}

export interface ResolvedTable {
  /** One for each script or series of migrations that creates the table. */
  readonly definitions: readonly QueryTable[]
  /** Its different definitions, or none if one of them is not certain. A fully known table has exactly one. */
  readonly variants: readonly QueryTable[]
  /** The statements that may concern it, even if it is dropped in the end or no script creates it. */
  readonly operations: readonly ScriptedOperation[]
}

export function createTableLookup(catalog: TableCatalog, position: QueryPosition = {}): TableLookup {
  return name => {
    const { variants } = resolveTable(catalog, name, position)
    return variants.length === 1 ? variants[0] : undefined
  }
}

/** Returns lookups that together give each variant of these tables. */
export function createVariantLookups(
  catalog: TableCatalog,
  names: readonly CqlTableName[],
  position: QueryPosition,
): readonly TableLookup[] {
  const listVariants = (name: CqlTableName) => resolveTable(catalog, name, position).variants
  const length = names.reduce((max, name) => Math.max(max, listVariants(name).length), 0)
  return Array.from({ length }, (_, index) => name => listVariants(name)[index] ?? listVariants(name)[0])
}

/** Returns the keyspace of a query, unless the client or a template chooses it. */
export function getQueryKeyspace({ keyspace }: CqlTableName, position: QueryPosition): string | undefined {
  return keyspace?.kind === 'placeholder' ? undefined : (keyspace?.text ?? position.keyspace)
}

const getResolvedTables = memoize((_: TableCatalog) => new Map<string, ResolvedTable>())

export function resolveTable(catalog: TableCatalog, table: CqlTableName, position: QueryPosition): ResolvedTable {
  const selected = table.keyspace ? undefined : findSelectedKeyspace(catalog.selected, position.path ?? '')
  const keyspace = getQueryKeyspace(table, position) ?? selected
  return resolveNamedTable(catalog, table.name.text, { ...position, keyspace })
}

export function resolveNamedTable(catalog: TableCatalog, name: string, position: QueryPosition): ResolvedTable {
  if (!indexTableCatalog(catalog).operationsByTable.has(name)) return unknownTable
  const key = `${position.keyspace}\n${name}\n${position.path}\n${position.offset}\n${position.codePath}`
  const cache = getResolvedTables(catalog)
  if (!cache.has(key)) cache.set(key, replayTable(catalog, name, position))
  return cache.get(key)!
}

const unknownTable: ResolvedTable = { definitions: [], variants: [], operations: [] }

/** Each position in a migration replays its table, once for each definition, so these keep the time linear. */
const maxOperations = 500
const maxDefinitions = 30

const getPath = ({ script }: ScriptedOperation) => script.file.path

const isCreation = ({ verb, objectKind }: ScriptedOperation) =>
  verb === 'create' && (objectKind === 'table' || objectKind === 'view')

const hasHiddenChanges = memoize(
  (script: ParsedCql) =>
    hasBranches(script) ||
    script.statements.some(statement =>
      statement.kind === 'cqlsh' ? statement.command === 'source' : script.template && statement.kind === 'broken',
    ),
)

function replayTable(catalog: TableCatalog, name: string, position: QueryPosition): ResolvedTable {
  const { operationsByTable, sharedOperations, hasTemplatedChange, looseColumns } = indexTableCatalog(catalog)
  const own = operationsByTable.get(name)!

  // A schema without a keyspace does not describe `system.local`.
  if (own.length + sharedOperations.length > maxOperations || /^system(?:_|$)/.test(position.keyspace ?? ''))
    return unknownTable

  const creations = own.filter(operation => isCreation(operation) && mayBeIn(operation, position.keyspace))
  const bases = creations.flatMap(creation => parseViewDefinition(creation)?.baseTable.text ?? [])
  const names = [...new Set([name, ...bases])]
  const operations = [...names.flatMap(table => operationsByTable.get(table) ?? []), ...sharedOperations]

  // Each script or history that creates the table is an origin, and is replayed by itself. A query inside one of them
  // sees only that one.
  const origins = [
    ...groupBy(creations, creation => `${getSequence(getPath(creation))}\n${getOperationKeyspace(creation)}`).values(),
  ].map(([first]) => first!)
  if (origins.length > maxDefinitions) return unknownTable
  if (origins.length === 0)
    return { ...unknownTable, operations: operations.filter(operation => mayBeIn(operation, position.keyspace)) }

  const local = origins.filter(origin => getSequence(getPath(origin)) === getSequence(position.path ?? ''))
  const results = (local.length > 0 ? local : selectOwnService(origins, position)).map(origin => {
    const keyspace = getOperationKeyspace(origin) ?? position.keyspace
    const follows = createOriginTest(origin, origins)
    const related = operations
      .filter(operation => mayBeIn(operation, keyspace) && follows(operation))
      .sort((a, b) => compareScriptPaths(getPath(a), getPath(b)) || a.span.start - b.span.start)

    const { history, isOrderKnown } = orderHistory(related, origin, position)
    const drop = findFinalDrop(history, origin, catalog)
    const built = buildQueryTable(
      drop ? history.slice(0, history.indexOf(drop)) : history,
      { name, keyspace },
      indexTableCatalog(catalog),
    )
    return {
      history,
      table: built && drop ? { ...built.table, droppedAt: drop.name.span } : built?.table,
      isCertain: built?.isCertain && isOrderKnown && !history.some(({ script }) => hasHiddenChanges(script)),
    }
  })

  // The definitions are always returned, but queries are checked against them only if nothing else may change the
  // table.
  const tables = results.flatMap(({ table }) => table ?? [])
  const definitions = tables.filter(({ droppedAt }) => !droppedAt)
  const isPartlyDropped = definitions.length > 0 && definitions.length < tables.length
  const mayBeChanged = looseColumns.has(anyColumn) && (position.codePath !== undefined || origins.some(isInProgram))
  const found = { definitions, operations: results.flatMap(({ history }) => history) }
  if (hasTemplatedChange || mayBeChanged || isPartlyDropped || !results.every(({ isCertain }) => isCertain))
    return { ...found, variants: [] }

  if (tables.length === 1) return { ...found, variants: tables }
  return { ...found, variants: [...groupBy(tables, serializeQueryTable).values()].map(([first]) => first!) }
}

/** If the migrations of several services create a table of one name, a program means that of its own service. */
function selectOwnService(
  origins: readonly ScriptedOperation[],
  { codePath }: QueryPosition,
): readonly ScriptedOperation[] {
  if (codePath === undefined || !origins.every(origin => isNumberedScript(getPath(origin)))) return origins
  const own = origins.filter(origin => isInFolder(codePath, getScriptServiceFolder(getPath(origin))))
  return own.length > 0 ? own : origins
}

/** Finds the statement with which a history drops the table that it created, unless something creates it again. */
function findFinalDrop(
  history: readonly ScriptedOperation[],
  origin: ScriptedOperation,
  catalog: TableCatalog,
): ScriptedOperation | undefined {
  const name = origin.name.value
  const last = history.findLast(
    ({ objectKind, name: other }) => objectKind === origin.objectKind && other.value === name,
  )
  if (last?.verb !== 'drop' || getSequence(getPath(last)) !== getSequence(getPath(origin))) return undefined
  const replayed = findHistory(catalog, getPath(last))
  const isKnown = replayed?.knows(last, name) && replayed.trusted.size === replayed.scripts.length
  return isKnown && !indexTableCatalog(catalog).programNames.has(name.toLowerCase()) ? last : undefined
}

/** If several scripts create a table, another script continues those that are closest to it. */
function createOriginTest(
  origin: ScriptedOperation,
  origins: readonly ScriptedOperation[],
): (operation: ScriptedOperation) => boolean {
  const rivals = origins.filter(other => mayBeIn(other, getOperationKeyspace(origin))).map(getPath)
  const [sequence, rivalSequences] = [getSequence(getPath(origin)), new Set(rivals.map(getSequence))]
  return operation => {
    const path = getPath(operation)
    const own = getSequence(path)
    if (own === sequence || rivalSequences.has(own)) return own === sequence
    const proximity = countCommonFolders(getPath(origin), path)
    return rivals.every(rival => countCommonFolders(rival, path) <= proximity)
  }
}

/** A program drops a column after the table is created. Unless something adds it too, the order is clear. */
const isFinalDrop = (operation: ScriptedOperation, operations: readonly ScriptedOperation[]): boolean =>
  isInProgram(operation) &&
  !operations.some(
    ({ verb, attributes }) =>
      verb === 'alter' && attributes.some(({ name }) => operation.droppedColumns.some(({ value }) => value === name)),
  )

/** Lists the operations that run before a query: those of the sequence that creates its table, and then the others. */
function orderHistory(
  operations: readonly ScriptedOperation[],
  origin: ScriptedOperation,
  { path = '', offset = 0 }: QueryPosition,
): { readonly history: readonly ScriptedOperation[]; readonly isOrderKnown: boolean } {
  const [first, last] = [getSequence(getPath(origin)), getSequence(path)]
  const groups = groupBy(operations, operation => getSequence(getPath(operation)))
  const earlier = (groups.get(last) ?? []).filter(operation =>
    getPath(operation) === path ? operation.span.start < offset : compareScriptPaths(getPath(operation), path) < 0,
  )
  const others = [...groups]
    .flatMap(([sequence, group]) => (sequence === first || sequence === last ? [] : group))
    // A script that only resets the keyspace runs before the tables are created.
    .filter(({ objectKind }) => objectKind !== 'keyspace')
  const created = first === last ? [] : (groups.get(first) ?? [])
  const isMigration = groups.has(last) || isNumberedScript(path) || isNumberedScript(dirName(path))
  const unordered = [...others, ...(isMigration ? created.slice(created.indexOf(origin)) : [])]
  return {
    // What other scripts add may be there already, so it counts.
    history: first === last ? [...earlier, ...others] : [...created, ...others, ...earlier],
    isOrderKnown: !unordered.some(operation => removesSomething(operation) && !isFinalDrop(operation, operations)),
  }
}
