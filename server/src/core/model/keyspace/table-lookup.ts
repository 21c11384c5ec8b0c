/**
 * Finds the table of a query. A query in a migration sees the schema up to its own position, and any other query sees
 * the final one. A table is fully known only if every script that creates it leads to the same definition.
 */
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { dirName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import { parseViewDefinition } from '../../syntax/cql/definitions.ts'
import type { CqlTableName } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { buildQueryTable, serializeQueryTable } from '../../validation/cql/query/build-query-table.ts'
import type { QueryTable, TableLookup } from '../../validation/cql/query/query-table.ts'
import { countCommonFolders } from '../cluster/node-layout.ts'
import { isNumberedScript } from './schema-scripts.ts'
import type { ScriptedOperation } from './scripted-operations.ts'
import { indexTableCatalog, type TableCatalog } from './table-catalog.ts'

export interface QueryPosition {
  /** The keyspace of a table name without one. If it is undefined too, the table may be in any keyspace. */
  readonly keyspace?: string | undefined
  /** For a query in a CQL script, the script's path and the end of the schema statement before the query. */
  readonly path?: string
  readonly offset?: number
}

export interface ResolvedTable {
  /** One for each script or series of migrations that creates the table. */
  readonly definitions: readonly QueryTable[]
  /** Its different definitions, or none if one of them is not certain. A fully known table has exactly one. */
  readonly variants: readonly QueryTable[]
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
  return resolveNamedTable(catalog, table.name.text, { ...position, keyspace: getQueryKeyspace(table, position) })
}

export function resolveNamedTable(catalog: TableCatalog, name: string, position: QueryPosition): ResolvedTable {
  if (!indexTableCatalog(catalog).operationsByTable.has(name)) return unknownTable
  const key = `${position.keyspace}\n${name}\n${position.path}\n${position.offset}`
  const cache = getResolvedTables(catalog)
  if (!cache.has(key)) cache.set(key, replayTable(catalog, name, position))
  return cache.get(key)!
}

const unknownTable: ResolvedTable = { definitions: [], variants: [] }

/** Each position in a migration replays its table, once for each definition, so these keep the time linear. */
const maxOperations = 500
const maxDefinitions = 30

const getPath = ({ script }: ScriptedOperation) => script.file.path

/** Only the numbered scripts of one folder have a known order. Any other script is a sequence of its own. */
const getSequence = (path: string) => (isNumberedScript(path) ? `${dirName(path)}/` : path)

/** Returns the keyspace of an operation, unless the client or a template chooses it. */
export const getOperationKeyspace = memoize(({ objectKind, name, keyspace }: ScriptedOperation) => {
  const text = objectKind === 'keyspace' ? name.value : keyspace
  return text === undefined || containsPlaceholder(text) ? undefined : text
})

const mayBeIn = (operation: ScriptedOperation, keyspace: string | undefined) =>
  keyspace === undefined || (getOperationKeyspace(operation) ?? keyspace) === keyspace

const isCreation = ({ verb, objectKind }: ScriptedOperation) =>
  verb === 'create' && (objectKind === 'table' || objectKind === 'view')

const removesSomething = ({ verb, droppedColumns, renamedColumns }: ScriptedOperation) =>
  verb === 'drop' || droppedColumns.length > 0 || renamedColumns.length > 0

const hasHiddenChanges = memoize(
  (script: ParsedCql) =>
    script.template ||
    script.statements.some(statement => statement.kind === 'cqlsh' && statement.command === 'source'),
)

function replayTable(catalog: TableCatalog, name: string, position: QueryPosition): ResolvedTable {
  const { operationsByTable, sharedOperations, hasTemplatedChange } = indexTableCatalog(catalog)
  const own = operationsByTable.get(name)!
  // A schema without a keyspace does not describe `system.local`.
  if (own.length + sharedOperations.length > maxOperations || /^system(?:_|$)/.test(position.keyspace ?? ''))
    return unknownTable
  const creations = own.filter(operation => isCreation(operation) && mayBeIn(operation, position.keyspace))
  const bases = creations.flatMap(creation => parseViewDefinition(creation)?.baseTable.text ?? [])
  const names = [...new Set([name, ...bases])]
  const operations = [...names.flatMap(table => operationsByTable.get(table) ?? []), ...sharedOperations].sort(
    (a, b) => compareNaturally(getPath(a), getPath(b)) || a.span.start - b.span.start,
  )
  const origins = [
    ...groupBy(creations, creation => `${getSequence(getPath(creation))}\n${getOperationKeyspace(creation)}`).values(),
  ].map(([first]) => first!)
  if (origins.length > maxDefinitions) return unknownTable
  const local = origins.filter(origin => getSequence(getPath(origin)) === getSequence(position.path ?? ''))
  const results = (local.length > 0 ? local : origins).map(origin => {
    const keyspace = getOperationKeyspace(origin) ?? position.keyspace
    const related = operations.filter(
      operation => mayBeIn(operation, keyspace) && followsOrigin(operation, origin, origins),
    )
    const { history, isOrderKnown } = orderHistory(related, origin, position)
    const built = buildQueryTable(history, { name, keyspace }, indexTableCatalog(catalog))
    return {
      table: built?.table,
      isCertain: built?.isCertain && isOrderKnown && !history.some(({ script }) => hasHiddenChanges(script)),
    }
  })
  const definitions = results.flatMap(({ table }) => table ?? [])
  if (hasTemplatedChange || !results.every(({ isCertain }) => isCertain)) return { definitions, variants: [] }
  if (definitions.length === 1) return { definitions, variants: definitions }
  return { definitions, variants: [...groupBy(definitions, serializeQueryTable).values()].map(([first]) => first!) }
}

/** If several scripts create a table, another script continues those that are closest to it. */
function followsOrigin(
  operation: ScriptedOperation,
  origin: ScriptedOperation,
  origins: readonly ScriptedOperation[],
): boolean {
  const path = getPath(operation)
  const getProximity = (other: ScriptedOperation) =>
    getSequence(getPath(other)) === getSequence(path)
      ? Number.POSITIVE_INFINITY
      : countCommonFolders(getPath(other), path)
  const proximity = getProximity(origin)
  return origins.every(other => getProximity(other) <= proximity || !mayBeIn(other, getOperationKeyspace(origin)))
}

/** Lists the operations that run before a query: those of the sequence that creates its table, and then the others. */
function orderHistory(
  operations: readonly ScriptedOperation[],
  origin: ScriptedOperation,
  { path = '', offset = 0 }: QueryPosition,
): { readonly history: readonly ScriptedOperation[]; readonly isOrderKnown: boolean } {
  const [first, last] = [getSequence(getPath(origin)), getSequence(path)]
  const groups = groupBy(operations, operation => getSequence(getPath(operation)))
  const earlier = (groups.get(last) ?? []).filter(operation =>
    getPath(operation) === path ? operation.span.start < offset : compareNaturally(getPath(operation), path) < 0,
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
    isOrderKnown: !unordered.some(removesSomething),
  }
}
