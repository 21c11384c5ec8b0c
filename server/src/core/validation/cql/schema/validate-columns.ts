/** Validates the columns of CREATE TABLE and the fields of CREATE TYPE. */
import { nativeTypeNames } from '../../../catalog/cql-keywords.ts'
import { cqlTypeByForeignName, isSqlTypeName } from '../../../catalog/cql-schema-errors.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import { type CqlType, flattenCqlType, isMultiCell, isNativeType } from '../../../syntax/cql/column-type.ts'
import type { ColumnDefinition } from '../../../syntax/cql/definitions.ts'
import type { CqlName, CqlProperty, CqlTableStatement } from '../../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from '../replication-map.ts'
import { createSchemaError, readNumberOption, type SchemaError, type SchemaState } from './schema-state.ts'

export const isCounterColumn = ({ type }: ColumnDefinition): boolean => isNativeType(type, 'counter')

export function* validateNewTable(
  { name, partitionKey, clusteringKey, properties }: CqlTableStatement,
  columns: readonly ColumnDefinition[],
  state: SchemaState,
): Iterable<SchemaError> {
  yield* findDuplicates(columns).map(column => createSchemaError('duplicate-column', column))
  const key = [...partitionKey, ...clusteringKey]
  const columnsByName = new Map(columns.map(column => [column.name, column]))
  for (const error of validatePrimaryKey(key, columnsByName, state))
    yield error.kind === 'key-not-frozen' ? blameUnknownType(error, columnsByName.get(error.name)!, state) : error
  for (const { text } of key) columnsByName.delete(text)
  for (const column of columns) yield* validateColumnType(column, state)
  const otherColumns = [...columnsByName.values()]
  const counter = otherColumns.find(isCounterColumn)
  if (!counter) return
  const nonCounter = otherColumns.find(column => !isCounterColumn(column) && column.type.kind !== 'other')
  if (nonCounter) yield createSchemaError('counter-mixed', nonCounter, counter.name)
  yield* validateCounterOptions(properties, name!.text)
}

/** `uu` in a key is more likely a mistyped `uuid` than a user-defined type. Cassandra rejects it either way. */
function blameUnknownType(error: SchemaError, { type, span }: ColumnDefinition, { types }: SchemaState): SchemaError {
  if (type.kind !== 'user' || types.has(type.name)) return error
  const longer = nativeTypeNames.filter(name => name.startsWith(type.name))
  const replacement = findClosestName(type.name, nativeTypeNames) ?? (longer.length === 1 ? longer[0] : undefined)
  return { ...error, span, other: type.name, replacement }
}

export function* validateCounterOptions(properties: readonly CqlProperty[], name: string): Iterable<SchemaError> {
  const ttl = findCqlProperty(properties, 'default_time_to_live')
  if (ttl && (readNumberOption(ttl) ?? 0) > 0) yield { kind: 'counter-ttl', span: ttl.span, name }
}

export function* validatePrimaryKey(
  key: readonly CqlName[],
  columns: ReadonlyMap<string, ColumnDefinition>,
  state: SchemaState,
): Iterable<SchemaError> {
  const names = key.map(({ text, span }) => ({ name: text, span }))
  yield* findDuplicates(names).map(name => createSchemaError('duplicate-key-column', name))
  for (const name of names) {
    const column = columns.get(name.name)
    if (!column || isSqlType(column.type, state)) continue
    if (isMultiCell(column.type)) yield createSchemaError('key-not-frozen', name)
    else if (isCounterColumn(column)) yield createSchemaError('key-counter', name)
    else if (containsDuration(column.type)) yield createSchemaError('key-duration', name)
    else if (column.isStatic) yield createSchemaError('key-static', name)
  }
}

export function containsDuration(type: CqlType): boolean {
  return flattenCqlType(type).some(part => isNativeType(part, 'duration'))
}

const isForeignType = ({ kind, name }: CqlType) => kind === 'user' && cqlTypeByForeignName.has(name)

/** Such a name has a finding of its own, and `frozen<datetime>` would not help. */
const isSqlType = ({ kind, name }: CqlType, { types }: SchemaState) =>
  kind === 'user' && isSqlTypeName(name) && !types.has(name)

export function* validateColumnType(column: ColumnDefinition, state: SchemaState): Iterable<SchemaError> {
  const { types } = state
  const parts = flattenCqlType(column.type)
  const foreignType = parts.find(part => isForeignType(part) && !types.has(part.name))
  if (foreignType) {
    yield createSchemaError('unknown-type', column, foreignType.name)
    return
  }

  // Freezing the outermost part that needs it freezes all parts inside it.
  const unfrozen = parts.find(({ parameters }) => parameters.some(part => isMultiCell(part) && !isSqlType(part, state)))
  for (const part of parts) {
    const { kind, name, parameters } = part
    if (parameters.some(inner => isNativeType(inner, 'counter')))
      yield createSchemaError('nested-counter', column, name)
    else if (part === unfrozen) yield createSchemaError('nested-not-frozen', column, name)
    else if (kind === 'collection' && name !== 'list' && isNativeType(parameters[0], 'duration'))
      yield createSchemaError('sorted-duration', column, name)
  }
  const fields = column.type.kind === 'user' && !column.type.isFrozen ? types.get(column.type.name)?.fields : undefined
  if (fields?.some(({ type }) => isMultiCell(type)))
    yield createSchemaError('type-with-collection', column, column.type.name)
}

export function* validateFields(fields: readonly ColumnDefinition[], state: SchemaState): Iterable<SchemaError> {
  yield* findDuplicates(fields).map(field => createSchemaError('duplicate-field', field))
  for (const field of fields) {
    const [typeError] = validateColumnType(field, state)
    if (typeError && typeError.kind !== 'type-with-collection') yield typeError
    else if (isCounterColumn(field)) yield createSchemaError('nested-counter', field, 'user-defined type')
    else if (field.type.kind === 'user' && !field.type.isFrozen && !isSqlType(field.type, state))
      yield createSchemaError('field-not-frozen', field, field.type.name)
    else if (flattenCqlType(field.type).some(({ name }) => name === 'vector'))
      yield createSchemaError('vector-field', field)
  }
}

function findDuplicates<T extends { readonly name: string }>(items: readonly T[]): readonly T[] {
  const seen = new Set<string>()
  return items.filter(({ name }) => seen.has(name) || !seen.add(name))
}
