/** Validates ALTER TABLE and DROP TABLE against the table and the views and indexes that depend on it. */
import type { Located } from '../../../source/span.ts'
import { formatCqlType, isMultiCell } from '../../../syntax/cql/column-type.ts'
import { type ColumnDefinition, parseAlterClause } from '../../../syntax/cql/definitions.ts'
import type { CqlProperty } from '../../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from '../replication-map.ts'
import {
  createSchemaError,
  knowsAllChanges,
  listDependents,
  listKeyColumns,
  listTableIndexes,
  readNumberOption,
  type SchemaError,
  type SchemaState,
  type SchemaTable,
  type ScriptOperation,
} from './schema-state.ts'
import { mayReplaceType } from './type-compatibility.ts'
import { isCounterColumn, validateCounterOptions } from './validate-columns.ts'
import { reportAbsentColumn } from './validate-names.ts'

export interface Alteration {
  readonly operation: ScriptOperation
  readonly addedColumns: readonly ColumnDefinition[]
  readonly properties: readonly CqlProperty[]
  readonly table: SchemaTable
  readonly state: SchemaState
}

export function* validateAlteration(alteration: Alteration): Iterable<SchemaError> {
  const { operation, properties, table, state } = alteration
  const tableName = operation.name.value
  yield* validateAddedColumns(alteration)
  for (const column of operation.droppedColumns) yield* validateDroppedColumn(column, alteration)
  yield* validateRenamedColumns(alteration)
  if (table.hasCounters) yield* validateCounterOptions(properties, tableName)
  const gcGrace = findCqlProperty(properties, 'gc_grace_seconds')
  const view = readNumberOption(gcGrace) === 0 ? findView(tableName, state) : undefined
  if (view !== undefined) yield { kind: 'base-gc-grace', span: gcGrace!.span, name: tableName, other: view }
}

function* validateAddedColumns(alteration: Alteration): Iterable<SchemaError> {
  const { operation, addedColumns, table, state } = alteration
  const isStrict = knowsAllChanges(table, operation, state) && !hasColumnCondition(operation)
  const added = new Map<string, ColumnDefinition>()
  for (const column of addedColumns) {
    const existing = table.columns.get(column.name) ?? added.get(column.name)
    added.set(column.name, column)
    if (!existing) yield* validateNewColumn(column, alteration)
    else if (isStrict)
      yield { ...createSchemaError('existing-column', column, operation.name.value), earlier: existing.span }
  }
}

function* validateNewColumn(column: ColumnDefinition, { operation, table, state }: Alteration): Iterable<SchemaError> {
  const tableName = operation.name.value
  const dropped = knowsAllChanges(table, operation, state) ? table.droppedColumns.get(column.name) : undefined
  const error = dropped && validateReturningColumn(column, dropped)
  if (column.isStatic && table.clusteringKey.length === 0) yield createSchemaError('static-added', column)
  else if (table.hasCounters !== isCounterColumn(column) && column.type.kind !== 'other')
    yield createSchemaError(table.hasCounters ? 'non-counter-added' : 'counter-added', column, tableName)
  else if (error) yield { ...error, earlier: state.removals.get(`table ${tableName}.${column.name}`)?.span }
}

function validateReturningColumn(column: ColumnDefinition, dropped: ColumnDefinition): SchemaError | undefined {
  if (isCounterColumn(dropped)) return createSchemaError('readded-counter', column)
  if (!mayReplaceType(dropped.type, column.type))
    return createSchemaError('readded-type', column, formatCqlType(dropped.type))
  if (column.isStatic === dropped.isStatic) return undefined
  return createSchemaError('readded-kind', column, dropped.isStatic ? 'static' : 'regular')
}

function* validateDroppedColumn(
  dropped: Located<string>,
  { operation, table, state }: Alteration,
): Iterable<SchemaError> {
  const { value: name, span } = dropped
  const column = table.columns.get(name)
  const index = findIndex(name, operation.name.value, state)
  const view = findView(operation.name.value, state)
  if (listKeyColumns(table).includes(name)) yield { kind: 'key-dropped', span, name }
  else if (!column) {
    if (!hasColumnCondition(operation)) yield* reportAbsentColumn(dropped, table, operation, state)
  } else if (index !== undefined) yield { kind: 'indexed-column-dropped', span, name, other: index }
  else if (view !== undefined) yield { kind: 'base-column-dropped', span, name, other: view }
  else if (column.type.kind === 'user' && isMultiCell(column.type) && knowsAllChanges(table, operation, state))
    yield { kind: 'unfrozen-type-dropped', span, name, other: column.type.name }
}

function* validateRenamedColumns({ operation, table, state }: Alteration): Iterable<SchemaError> {
  const tableName = operation.name.value
  // In `RENAME a TO b AND b TO c`, the result depends on an order that Cassandra does not define.
  const names = operation.renamedColumns.flatMap(({ from, to }) => [...new Set([from.value, to.value])])
  const isKnown = knowsAllChanges(table, operation, state) && new Set(names).size === names.length
  for (const { from, to } of operation.renamedColumns) {
    const taken = table.columns.get(to.value)
    const index = findIndex(from.value, tableName, state)
    if (table.columns.has(from.value) && !listKeyColumns(table).includes(from.value))
      yield { kind: 'non-key-renamed', span: to.span, name: from.value }
    else if (!isKnown) continue
    // IF EXISTS does not excuse a missing column.
    else if (!table.columns.has(from.value)) yield* reportAbsentColumn(from, table, operation, state)
    else if (taken)
      yield { kind: 'existing-column', span: to.span, name: to.value, other: tableName, earlier: taken.span }
    else if (index !== undefined)
      yield { kind: 'indexed-column-renamed', span: from.span, name: from.value, other: index }
  }
}

/** ADD IF NOT EXISTS and DROP IF EXISTS are valid whichever columns the table has. */
export const hasColumnCondition = (operation: ScriptOperation): boolean => parseAlterClause(operation).isConditional

export function* validateDroppedTable({ name }: ScriptOperation, state: SchemaState): Iterable<SchemaError> {
  const view = findView(name.value, state)
  if (view !== undefined) yield { kind: 'base-dropped', span: name.span, name: name.value, other: view }
}

/** Returns the name of an index on a column. */
const findIndex = (columnName: string, tableName: string, state: SchemaState): string | undefined =>
  listTableIndexes(state, tableName).find(([, { targets }]) =>
    targets.some(({ column }) => column.text === columnName),
  )?.[0]

/** Returns the name of a view that is built on a table. */
const findView = (tableName: string, state: SchemaState): string | undefined =>
  listDependents(state, `table ${tableName}`).find(name => state.tables.get(name)?.baseTable === tableName)
