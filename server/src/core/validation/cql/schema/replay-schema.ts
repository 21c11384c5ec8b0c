/**
 * Replays the operations of one keyspace, and validates each against the schema that the earlier ones built. What an
 * operation refers to may have been created elsewhere, so a table that is unknown or uncertain proves no error.
 */

import { memoize } from '../../../cache/memoize.ts'
import { allVersionSeries } from '../../../catalog/versions/version-series.ts'
import {
  findRetypedColumn,
  type IndexDefinition,
  parseColumnDefinitions,
  parseIndexDefinition,
  parseViewDefinition,
} from '../../../syntax/cql/definitions.ts'
import { listDescendingColumns } from '../../../syntax/cql/schema-operations.ts'
import {
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from '../../../syntax/cql/syntax-tree.ts'
import { validateCqlSyntax } from '../grammar/validate-syntax.ts'
import {
  createSchemaError,
  type SchemaError,
  type SchemaState,
  type SchemaTable,
  type ScriptOperation,
} from './schema-state.ts'
import { validateAlteration, validateDroppedTable } from './validate-alteration.ts'
import { isCounterColumn, validateColumnType, validateNewTable, validateNewType } from './validate-columns.ts'
import { validateIndex, validateIndexClass, validateView, validateViewOptions } from './validate-dependents.ts'

export interface ReplayedSchema extends SchemaState {
  readonly errors: readonly (SchemaError & { readonly operation: ScriptOperation })[]
}

export function replaySchema(operations: readonly ScriptOperation[]): ReplayedSchema {
  const state: SchemaState = { tables: new Map(), indexes: new Map(), types: new Map() }
  const errors = operations.flatMap(operation =>
    applyOperation(operation, state).map(error => ({ ...error, operation })),
  )
  return { ...state, errors }
}

function applyOperation(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { verb, objectKind } = operation
  if (verb === 'drop') return dropObject(operation, state)
  if (objectKind === 'type') return defineType(operation, state)
  if (objectKind === 'index') return verb === 'create' ? createIndex(operation, state) : []
  const statement = indexTableStatements(operation.script).get(operation.span.start)
  if (!statement) return []
  if (verb === 'alter') return alterTable(operation, statement, state)
  return objectKind === 'view' ? createView(operation, statement, state) : createTable(operation, statement, state)
}

const indexTableStatements = memoize(
  ({ statements }: ParsedCql) =>
    new Map(statements.filter(isTableStatement).map(statement => [statement.span.start, statement])),
)

/**
 * The branches of a template are alternatives, a script that cqlsh includes can change any table, and a broken
 * statement can swallow the next one.
 */
const isSequential = memoize(({ template, statements }: ParsedCql) => {
  const hidesChanges = (statement: CqlStatement) =>
    statement.kind === 'broken' || (statement.kind === 'cqlsh' && statement.command === 'source')
  return !template && !statements.some(hidesChanges)
})

function findCertainTable(name: string, { script }: ScriptOperation, state: SchemaState): SchemaTable | undefined {
  const table = state.tables.get(name)
  return table?.isCertain && isSequential(script) ? table : undefined
}

/** Starts with the newest version, which accepts nearly every statement that an older one accepts. */
const hasValidSyntax = (statement: CqlTableStatement) =>
  allVersionSeries.findLast(series => validateCqlSyntax(statement, series).accepted !== false) !== undefined

function dropObject(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { objectKind, name } = operation
  if (objectKind === 'keyspace') for (const objects of [state.tables, state.indexes, state.types]) objects.clear()
  else if (objectKind === 'type') state.types.delete(name.value)
  else if (objectKind === 'index') state.indexes.delete(name.value)
  else {
    const errors = findCertainTable(name.value, operation, state) ? [...validateDroppedTable(operation, state)] : []
    state.tables.delete(name.value)
    for (const [indexName, { table }] of state.indexes) if (table.text === name.value) state.indexes.delete(indexName)
    return errors
  }
  return []
}

function defineType(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const fields = parseColumnDefinitions(operation) ?? []
  const errors = operation.verb === 'create' ? [...validateNewType(fields, state)] : []
  const earlierFields = operation.verb === 'create' ? [] : (state.types.get(operation.name.value) ?? [])
  state.types.set(operation.name.value, [...earlierFields, ...fields])
  return errors
}

function createIndex(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const index = parseIndexDefinition(operation)
  if (!index) return []
  const table = findCertainTable(index.table.text, operation, state)
  const errors = table ? [...validateIndex(index, table, operation)] : []
  if (errors.length === 0)
    state.indexes.set(chooseIndexName(operation, index, state), { ...index, creation: operation })
  return errors.length > 0 ? errors : [...validateIndexClass(index, operation)]
}

/** A second index without a name on one column, such as on the keys and on the values of a map, gets a suffix. */
function chooseIndexName({ name }: ScriptOperation, index: IndexDefinition, { indexes }: SchemaState): string {
  const isTaken = (candidate: string) => {
    const other = indexes.get(candidate)
    return (
      other &&
      (other.targets[0]?.selector !== index.targets[0]?.selector || other.implementation !== index.implementation)
    )
  }
  const isUnnamed = name.span.start === index.table.span.start
  return (
    ['', '_1', '_2', '_3'].map(suffix => name.value + suffix).find(candidate => !isUnnamed || !isTaken(candidate)) ??
    name.value
  )
}

function createTable(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  const columns = hasValidSyntax(statement) ? parseColumnDefinitions(operation) : undefined
  const errors = columns ? [...validateNewTable(statement, columns, state)] : []
  addTable(state, statement, {
    creation: operation,
    isView: false,
    baseTable: undefined,
    hasCounters: columns?.some(isCounterColumn) ?? false,
    columns: new Map(columns?.map(column => [column.name, column])),
    isCertain: columns !== undefined && statement.partitionKey.length > 0 && errors.length === 0,
  })
  return errors
}

function createView(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  const view = parseViewDefinition(operation)
  const base = view && findCertainTable(view.baseTable.text, operation, state)
  const errors = [
    ...validateViewOptions(statement.properties, operation),
    ...(base ? validateView(view, base, operation) : []),
  ]
  addTable(state, statement, {
    creation: operation,
    isView: true,
    baseTable: view?.baseTable.text,
    hasCounters: false,
    columns: new Map(),
    isCertain: true,
  })
  return errors
}

function addTable(
  { tables }: SchemaState,
  statement: CqlTableStatement,
  fields: Omit<SchemaTable, 'partitionKey' | 'clusteringKey' | 'descendingColumns' | 'options'>,
): void {
  const { partitionKey, clusteringKey, properties, conditional } = statement
  const name = fields.creation.name.value
  const earlier = tables.get(name)
  if (earlier) earlier.isCertain = false
  if (earlier && conditional) return
  tables.set(name, {
    ...fields,
    partitionKey: partitionKey.map(({ text }) => text),
    clusteringKey: clusteringKey.map(({ text }) => text),
    descendingColumns: listDescendingColumns(statement).map(({ text }) => text),
    options: new Map(properties.map(property => [property.name.value, property])),
    isCertain: fields.isCertain && !earlier,
  })
}

function alterTable(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  const { name, objectKind, droppedColumns, renamedColumns } = operation
  const { properties } = statement
  const addedColumns = hasValidSyntax(statement) ? parseColumnDefinitions(operation) : undefined
  const table = state.tables.get(name.value)
  if (table && !addedColumns) table.isCertain = false
  if (!addedColumns) return []
  const retyped = findRetypedColumn(operation)
  const isCertain = findCertainTable(name.value, operation, state)?.isView === false
  const errors = [
    ...(retyped ? [createSchemaError('type-changed', retyped)] : []),
    ...(objectKind === 'view' ? validateViewOptions(properties, operation) : []),
    ...addedColumns.flatMap(column => [...validateColumnType(column, state)]),
    ...(table && isCertain ? validateAlteration({ operation, addedColumns, properties }, table, state) : []),
  ]
  if (!table) return errors
  if (errors.length > 0) table.isCertain = false
  for (const property of properties) table.options.set(property.name.value, property)
  for (const column of addedColumns) if (!table.columns.has(column.name)) table.columns.set(column.name, column)
  for (const { value } of droppedColumns) table.columns.delete(value)
  for (const { from, to } of renamedColumns) renameColumn(table, from, to.value)
  return errors
}

function renameColumn(table: SchemaTable, from: string, to: string): void {
  const column = table.columns.get(from)
  const rename = (name: string) => (name === from ? to : name)
  table.columns.delete(from)
  if (column) table.columns.set(to, { ...column, name: to })
  table.partitionKey = table.partitionKey.map(rename)
  table.clusteringKey = table.clusteringKey.map(rename)
  table.descendingColumns = table.descendingColumns.map(rename)
}
