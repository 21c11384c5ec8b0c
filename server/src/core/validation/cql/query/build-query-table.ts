/** Replays the history of a table or view into the form in which queries use it. */
import type { SchemaErrorKind } from '../../../catalog/cql-schema-errors.ts'
import { flattenCqlType } from '../../../syntax/cql/column-type.ts'
import { type ColumnDefinition, parseViewDefinition } from '../../../syntax/cql/definitions.ts'
import { isExpectedByProgram, replaySchema } from '../schema/replay-schema.ts'
import type { SchemaState, ScriptOperation } from '../schema/schema-state.ts'
import type { QueryTable } from './query-table.ts'

/** Only older versions reject these statements. */
const harmlessErrors: ReadonlySet<SchemaErrorKind> = new Set([
  'index-sai',
  'index-class',
  'alter-condition',
  'vector-field',
])

/** `unreplayedNames` has the tables, types and functions that other statements define or change. */
export function buildQueryTable(
  history: readonly ScriptOperation[],
  { name, keyspace }: Pick<QueryTable, 'name' | 'keyspace'>,
  {
    unreplayedNames,
    hasOtherDefaultIndex,
  }: { readonly unreplayedNames: ReadonlySet<string>; readonly hasOtherDefaultIndex: boolean },
): { readonly table: QueryTable; readonly isCertain: boolean } | undefined {
  const { tables, indexes, types, removals, errors } = replaySchema(history)
  const replayed = tables.get(name)
  if (!replayed) return undefined

  // A view takes its columns from its base table, and has a primary key of its own.
  const { creation, isView, hasCounters, descendingColumns } = replayed
  const view = isView ? parseViewDefinition(creation) : undefined
  const base = isView ? tables.get(view?.baseTable.text ?? '') : replayed
  if (!base) return undefined
  const viewKey = view?.primaryKey.map(({ text }) => text) ?? []
  const selected =
    view && view.selectedColumns !== '*' ? [...viewKey, ...view.selectedColumns.map(({ text }) => text)] : undefined
  const columns = new Map([...base.columns].filter(([column]) => selected?.includes(column) ?? true))

  const comment = replayed.options.get('comment')?.value
  const table: QueryTable = {
    name,
    keyspace,
    span: creation.name.span,
    isView,
    ...(comment?.kind === 'constant' && { comment: comment.text }),
    hasCounters,
    columns,
    partitionKey: view ? viewKey.slice(0, view.partitionKey.length) : replayed.partitionKey,
    clusteringKey: view ? viewKey.slice(view.partitionKey.length) : replayed.clusteringKey,
    descendingColumns,
    indexes: [...indexes.values()]
      .filter(index => index.table.text === name)
      .map(index => (hasOtherDefaultIndex ? { ...index, implementation: index.implementation ?? 'unknown' } : index)),
    types: selectKnownTypes([...columns.values()], types, unreplayedNames),
    findRemoval: column => removals.get(`table ${base.creation.name.value}.${column}`),
    userFunctions: unreplayedNames,
  }

  // The table may really look different if a statement of its history was rejected or could not be replayed.
  const isCertain =
    replayed.isCertain &&
    base.isCertain &&
    viewKey.every(column => columns.has(column)) &&
    errors.every(
      error => harmlessErrors.has(error.kind) || error.kind.startsWith('view-') || isExpectedByProgram(error),
    ) &&
    !unreplayedNames.has(base.creation.name.value.toLowerCase())
  return { table, isCertain }
}

/** Selects the types that some columns use, if all their fields are known. */
function selectKnownTypes(
  columns: readonly ColumnDefinition[],
  types: SchemaState['types'],
  unreplayedNames: ReadonlySet<string>,
): QueryTable['types'] {
  const known = new Map<string, readonly ColumnDefinition[]>()
  const pending = new Set(columns)
  for (const column of pending)
    for (const { name } of flattenCqlType(column.type)) {
      const type = known.has(name) || unreplayedNames.has(name.toLowerCase()) ? undefined : types.get(name)
      if (!type?.isCertain) continue
      known.set(name, type.fields)
      for (const field of type.fields) pending.add(field)
    }
  return known
}

/** Tables with the same text accept the same queries. */
export function serializeQueryTable({
  columns,
  partitionKey,
  clusteringKey,
  descendingColumns,
  indexes,
  types,
  isView,
}: QueryTable): string {
  const serializeAll = (items: Iterable<unknown>) =>
    [...items]
      .map(item => JSON.stringify(item, (key, value) => (key === 'span' || key === 'creation' ? undefined : value)))
      .sort()
  return JSON.stringify([
    isView,
    partitionKey,
    clusteringKey,
    descendingColumns,
    ...[columns, indexes, types].map(serializeAll),
  ])
}
