/**
 * Replays the operations of one keyspace, and validates each against the schema that the earlier ones built. What an
 * operation refers to may have been created elsewhere, so a table that is unknown or uncertain proves no error.
 *
 * A rejected statement is applied as it was meant, so that one mistake gives one error.
 */

import { memoize } from '../../../cache/memoize.ts'
import type { SchemaErrorKind } from '../../../catalog/cql-schema-errors.ts'
import { getSpanText, type Located, located } from '../../../source/span.ts'
import { flattenCqlType } from '../../../syntax/cql/column-type.ts'
import {
  type ColumnDefinition,
  getTargetName,
  parseAlterClause,
  parseColumnDefinitions,
  parseIndexDefinition,
  parseViewDefinition,
} from '../../../syntax/cql/definitions.ts'
import { listHiddenStatements } from '../../../syntax/cql/hidden-statements.ts'
import { hasBranches } from '../../../syntax/cql/placeholders.ts'
import { listDescendingColumns } from '../../../syntax/cql/schema-operations.ts'
import {
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from '../../../syntax/cql/syntax-tree.ts'
import { hasValidSyntax } from '../grammar/validate-syntax.ts'
import { dropColumn, renameColumn } from './change-columns.ts'
import {
  createSchemaError,
  getNamespace,
  isInProgram,
  knowsAllChanges,
  listTableIndexes,
  type SchemaError,
  type SchemaKey,
  type SchemaNamespace,
  type SchemaState,
  type SchemaTable,
  type ScriptOperation,
  selectObjects,
} from './schema-state.ts'
import { validateAlteration, validateDroppedTable } from './validate-alteration.ts'
import { isCounterColumn, validateColumnType, validateFields, validateNewTable } from './validate-columns.ts'
import {
  isSameIndex,
  validateIndex,
  validateIndexClass,
  validateView,
  validateViewOptions,
} from './validate-dependents.ts'
import { findIndexConflict, validateNewName, validateReference } from './validate-names.ts'
import { validateAlteredType, validateDroppedType, validateTypeClause } from './validate-types.ts'

export interface ReplayError extends SchemaError {
  readonly operation: ScriptOperation
  /** The statement that created the table which the operation changes or builds on. */
  readonly origin: ScriptOperation | undefined
}

export interface ReplayedSchema extends SchemaState {
  readonly errors: readonly ReplayError[]
}

const repetitionErrors: ReadonlySet<SchemaErrorKind> = new Set([
  'existing-column',
  'existing-field',
  'existing-object',
  'index-duplicate',
])

/** A program brings the tables of its earlier releases up to date, and ignores the error if one is so already. */
export const isExpectedByProgram = ({ kind, operation }: ReplayError): boolean =>
  isInProgram(operation) &&
  (repetitionErrors.has(kind) || (operation.verb === 'alter' && /^(?:unknown|missing|dropped)-column$/.test(kind)))

export function replaySchema(
  operations: readonly ScriptOperation[],
  isTrusted: SchemaState['isTrusted'] = () => false,
): ReplayedSchema {
  const state: SchemaState = {
    tables: new Map(),
    indexes: new Map(),
    types: new Map(),
    removals: new Map(),
    dependents: new Map(),
    isTrusted,
  }
  const errors = operations.flatMap(operation => {
    const origin = state.tables.get(getTargetName(operation).value)?.creation
    return applyOperation(operation, state).map(error => ({ ...error, operation, origin }))
  })
  return { ...state, errors }
}

function applyOperation(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { verb, objectKind, name, conditional } = operation
  if (objectKind === 'keyspace') return verb === 'drop' ? dropKeyspace(operation, state) : []
  if (verb === 'create') return createObject(operation, state)
  const errors = [
    ...(conditional ? [] : validateReference(getNamespace(operation), name, operation, state)),
    ...validateObjectKind(operation, state),
  ]
  if (verb === 'drop') return [...errors, ...dropObject(operation, state)]
  if (objectKind === 'type') return [...errors, ...alterType(operation, state)]
  const statement = findTableStatement(operation)
  return statement ? [...errors, ...alterTable(operation, statement, state)] : errors
}

function createObject(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { objectKind } = operation
  const statement = findTableStatement(operation)
  if (objectKind === 'index') return createNamedIndex(operation, state)
  const errors = [...validateNewName(operation, state)]
  if (!statement) return [...errors, ...createType(operation, state)]
  return [...errors, ...(objectKind === 'view' ? createView : createTable)(operation, statement, state)]
}

const indexTableStatements = memoize(
  ({ statements }: ParsedCql) =>
    new Map(statements.filter(isTableStatement).map(statement => [statement.span.start, statement])),
)

const findTableStatement = ({ script, span }: ScriptOperation) => indexTableStatements(script).get(span.start)

/**
 * Checks whether the operations of a script are all that it does. The branches of a template are alternatives, a script
 * that cqlsh includes can change any table, and a broken statement can swallow the next one.
 */
export const isSequential = memoize((script: ParsedCql): boolean => {
  const hidesChanges = (statement: CqlStatement) =>
    statement.kind === 'broken' || (statement.kind === 'cqlsh' && statement.command === 'source')
  return !hasBranches(script) && !script.statements.some(hidesChanges) && listHiddenStatements(script).length === 0
})

function findCertainTable(name: string, { script }: ScriptOperation, state: SchemaState): SchemaTable | undefined {
  const table = state.tables.get(name)
  return table?.isCertain && isSequential(script) ? table : undefined
}

function* validateObjectKind(operation: ScriptOperation, state: SchemaState): Iterable<SchemaError> {
  const { verb, objectKind, name } = operation
  const table = getNamespace(operation) === 'table' ? findCertainTable(name.value, operation, state) : undefined
  if (!table || !knowsAllChanges(table, operation, state) || table.isView === (objectKind === 'view')) return
  // To DROP MATERIALIZED VIEW IF EXISTS, a table is a view that does not exist.
  if (verb === 'drop' && operation.conditional && !table.isView) return
  const kind = table.isView ? 'view-as-table' : 'table-as-view'
  yield {
    kind: verb === 'truncate' ? 'view-truncated' : kind,
    span: name.span,
    name: name.value,
    other: verb.toUpperCase(),
  }
}

function addDependent({ dependents }: SchemaState, key: SchemaKey, name: string): void {
  dependents.set(key, (dependents.get(key) ?? new Set<string>()).add(name))
}

/** Records the user-defined types that new columns or fields use, and reports those that do not exist. */
function useTypes(
  columns: readonly ColumnDefinition[],
  operation: ScriptOperation,
  state: SchemaState,
): readonly SchemaError[] {
  return columns.flatMap(({ type, span }) =>
    flattenCqlType(type).flatMap(({ kind, name }) => {
      if (kind !== 'user') return []
      addDependent(state, `type ${name}`, operation.name.value)
      return [...validateReference('type', located(name, span), operation, state)]
    }),
  )
}

function remove(namespace: SchemaNamespace, { value, span }: Located<string>, state: SchemaState): void {
  if (selectObjects(state, namespace).delete(value)) state.removals.set(`${namespace} ${value}`, { span })
}

function dropKeyspace({ name: { span } }: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  for (const name of state.tables.keys()) remove('table', located(name, span), state)
  for (const name of state.indexes.keys()) remove('index', located(name, span), state)
  for (const name of state.types.keys()) remove('type', located(name, span), state)
  return []
}

function dropObject(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { objectKind, name } = operation
  const namespace = getNamespace(operation)
  const table = namespace === 'table' ? state.tables.get(name.value) : undefined
  if (table?.isView === false && objectKind === 'view' && operation.conditional) return []
  const errors = [
    ...(table && findCertainTable(name.value, operation, state) ? validateDroppedTable(operation, state) : []),
    ...(namespace === 'type' && isSequential(operation.script) ? validateDroppedType(operation, state) : []),
  ]
  remove(namespace, name, state)
  if (namespace !== 'table') return errors
  for (const [index] of listTableIndexes(state, name.value)) remove('index', located(index, name.span), state)
  for (const column of table?.columns.keys() ?? []) state.removals.set(`table ${name.value}.${column}`, name)
  return errors
}

/** A second CREATE with IF NOT EXISTS does nothing. If scripts may be missing, it is not known which one ran. */
const isSkipped = (earlier: object | undefined, operation: ScriptOperation, state: SchemaState): boolean =>
  earlier !== undefined && operation.conditional && state.isTrusted(operation)

function createType(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const fields = parseColumnDefinitions(operation)
  const earlier = state.types.get(operation.name.value)
  if (isSkipped(earlier, operation, state)) return []
  const errors = [...validateFields(fields ?? [], state), ...useTypes(fields ?? [], operation, state)]
  const isCertain = fields !== undefined && fields.length > 0 && !earlier
  state.types.set(operation.name.value, { creation: operation, fields: fields ?? [], isCertain })
  return errors
}

function alterType(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const added = parseColumnDefinitions(operation)
  const type = state.types.get(operation.name.value)
  if (!type && operation.conditional) return [...validateTypeClause(operation)]
  const errors = [
    ...validateTypeClause(operation),
    ...(added && type?.isCertain && isSequential(operation.script)
      ? validateAlteredType(operation, added, type, state)
      : []),
    ...validateFields(added ?? [], state),
    ...useTypes(added ?? [], operation, state),
  ]
  if (!type) return errors
  type.isCertain &&= added !== undefined
  const newNames = new Map(operation.renamedColumns.map(({ from, to }) => [from.value, to]))
  const fields = type.fields.map(field => {
    const renamed = newNames.get(field.name)
    if (!renamed) return field
    const { value: name, span } = renamed
    if (name !== field.name) state.removals.set(`type ${operation.name.value}.${field.name}`, { span, newName: name })
    return { ...field, name, span }
  })
  type.fields = [...fields, ...(added ?? []).filter(({ name }) => !fields.some(field => field.name === name))]
  return errors
}

function createNamedIndex(operation: ScriptOperation, state: SchemaState): readonly SchemaError[] {
  const { name } = operation
  const conflict = isSequential(operation.script) ? findIndexConflict(operation, state) : undefined
  const errors = conflict ? [conflict] : [...validateNewName(operation, state)]
  if (!conflict) return errors.length > 0 ? errors : createIndex(operation, name, state)

  // It is recorded under another name, so that the queries that need it get no errors of their own.
  const otherName = located(`${getTargetName(operation).value}_${name.value}`, name.span)
  return [...errors, ...createIndex(operation, otherName, state)]
}

function createIndex(operation: ScriptOperation, name: Located<string>, state: SchemaState): readonly SchemaError[] {
  const index = parseIndexDefinition(operation)
  if (!index) return []

  // An index without a name gets one from its table and column, located at the name of the table.
  const isNamed = name.span.start !== index.table.span.start
  if (isNamed && isSkipped(state.indexes.get(name.value), operation, state))
    return [...validateIndexClass(index, operation)]

  const table = findCertainTable(index.table.text, operation, state)
  const errors = [
    ...validateReference('table', getTargetName(operation), operation, state),
    ...(table ? validateIndex(index, table, operation, state) : []),
  ]
  // An index on something unknown is still recorded, because its table or column may have been created elsewhere.
  const isBuilt = errors.every(({ kind }) => kind.startsWith('missing-'))
  if (!isBuilt) return errors
  errors.push(...validateIndexClass(index, operation))

  const [twinName, twin] =
    listTableIndexes(state, index.table.text).find(([, other]) => isSameIndex(index, other)) ?? []
  const isTrusted = table !== undefined && state.isTrusted(operation)
  if (twin && isTrusted && !operation.conditional)
    errors.push({ ...createSchemaError('index-duplicate', index.table, twinName), earlier: twin.creation.name.span })
  if (twin && (isTrusted || !isNamed)) return errors

  // A second index without a name on one column, such as on the keys and on the values of a map, gets a suffix.
  let chosen = name.value
  for (let suffix = 1; !isNamed && state.indexes.has(chosen); suffix++) chosen = `${name.value}_${suffix}`
  state.indexes.set(chosen, { ...index, creation: operation })
  addDependent(state, `table ${index.table.text}`, chosen)
  return errors
}

function createTable(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  if (isSkipped(state.tables.get(operation.name.value), operation, state)) return []
  const columns = hasValidSyntax(statement) ? parseColumnDefinitions(operation) : undefined
  const errors = columns ? [...validateNewTable(statement, columns, state)] : []
  // Compact tables have hidden columns, and their own rules for keys.
  const isCompact = /\bcompact\s{1,99}storage\b/i.test(getSpanText(operation.span))
  addTable(state, statement, {
    creation: operation,
    isView: false,
    baseTable: undefined,
    hasCounters: columns?.some(isCounterColumn) ?? false,
    columns: new Map(columns?.map(column => [column.name, column])),
    isCertain: columns !== undefined && statement.partitionKey.length > 0 && errors.length === 0 && !isCompact,
  })
  return [...errors, ...useTypes(columns ?? [], operation, state)]
}

function createView(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  if (isSkipped(state.tables.get(operation.name.value), operation, state)) return []
  const view = parseViewDefinition(operation)
  const base = view && findCertainTable(view.baseTable.text, operation, state)
  const errors = [
    ...validateViewOptions(statement.properties, operation),
    ...(view ? validateReference('table', getTargetName(operation), operation, state) : []),
    ...(base ? validateView(view, base, operation, state) : []),
  ]
  addTable(state, statement, {
    creation: operation,
    isView: true,
    baseTable: view?.baseTable.text,
    hasCounters: false,
    columns: new Map(),
    isCertain: true,
  })
  if (view) addDependent(state, `table ${view.baseTable.text}`, operation.name.value)
  return errors
}

function addTable(
  { tables }: SchemaState,
  statement: CqlTableStatement,
  fields: Omit<SchemaTable, 'partitionKey' | 'clusteringKey' | 'descendingColumns' | 'options' | 'droppedColumns'>,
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
    droppedColumns: new Map(),
    isCertain: fields.isCertain && !earlier,
  })
}

function alterTable(
  operation: ScriptOperation,
  statement: CqlTableStatement,
  state: SchemaState,
): readonly SchemaError[] {
  const { name, objectKind, conditional } = operation
  const { properties } = statement
  const addedColumns = hasValidSyntax(statement) ? parseColumnDefinitions(operation) : undefined
  const table = state.tables.get(name.value)
  // After a statement that cannot be parsed, the columns of the table are no longer known.
  if (table && !addedColumns) table.isCertain = false
  const condition =
    objectKind === 'view' && conditional
      ? [{ kind: 'alter-condition', span: name.span, name: name.value } as const]
      : []
  if (!addedColumns || (!table && conditional && state.isTrusted(operation))) return condition

  const { retyped } = parseAlterClause(operation)
  const isCertain = findCertainTable(name.value, operation, state)?.isView === false
  const errors = [
    ...condition,
    ...(retyped ? [createSchemaError('type-changed', retyped)] : []),
    ...(objectKind === 'view' ? validateViewOptions(properties, operation) : []),
    ...addedColumns.flatMap(column => [...validateColumnType(column, state)]),
    ...(table && isCertain ? validateAlteration({ operation, addedColumns, properties, table, state }) : []),
    ...useTypes(addedColumns, operation, state),
  ]

  // The change is applied even if it is rejected, so that later statements cause no further errors.
  if (!table) return errors
  if (errors.some(({ kind }) => kind === 'key-dropped' || kind === 'type-changed')) table.isCertain = false
  for (const property of properties) table.options.set(property.name.value, property)
  for (const column of addedColumns) if (!table.columns.has(column.name)) table.columns.set(column.name, column)
  for (const column of operation.droppedColumns) dropColumn(table, column, state)
  for (const { from, to } of operation.renamedColumns) renameColumn(table, from.value, to, state)
  return errors
}
