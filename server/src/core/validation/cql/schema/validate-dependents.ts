/** Validates an index or a materialized view against the table that it is built on. */

import type { SchemaErrorKind } from '../../../catalog/cql-schema-errors.ts'
import { getSpanText, type Located, located } from '../../../source/span.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import type { CqlType } from '../../../syntax/cql/column-type.ts'
import type { ColumnDefinition } from '../../../syntax/cql/definitions.ts'
import { type IndexDefinition, parseIndexDefinition, type ViewDefinition } from '../../../syntax/cql/definitions.ts'
import type { CqlProperty } from '../../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from '../replication-map.ts'
import type { SchemaState } from './schema-state.ts'
import {
  createSchemaError,
  listKeyColumns,
  readNumberOption,
  type SchemaError,
  type SchemaTable,
  type ScriptOperation,
} from './schema-state.ts'
import { containsDuration, validatePrimaryKey } from './validate-columns.ts'
import { reportAbsentColumn } from './validate-names.ts'

/** Returns the table and the columns of a CREATE INDEX, unless a template fills them in. */
export function listIndexedColumns(
  operation: ScriptOperation,
): { readonly table: Located<string>; readonly columns: readonly Located<string>[] } | undefined {
  const index = parseIndexDefinition(operation)
  if (!index || index.table.placeholder) return undefined
  const columns = index.targets.map(({ column }) => located(column.text, column.span))
  return { table: located(index.table.text, index.table.span), columns }
}

export const isStorageAttached = ({ implementation }: Pick<IndexDefinition, 'implementation'>): boolean =>
  implementation === 'sai' || implementation === 'storageattachedindex'

/** A column of a collection without a selector stands for its values. */
const serializeIndex = (index: IndexDefinition): string =>
  JSON.stringify([
    index.targets.map(({ column, selector = 'values' }) => [column.text, selector]),
    isStorageAttached(index) || index.implementation,
    index.options.map(([key, value]) => `${key.value}=${value}`).sort(),
  ])

/** Compares two indexes of one table, apart from their names. */
export const isSameIndex = (a: IndexDefinition, b: IndexDefinition): boolean => serializeIndex(a) === serializeIndex(b)

const analyzerOptions = ['case_sensitive', 'normalize', 'ascii']
export const saiOptions = [
  ...analyzerOptions,
  'similarity_function',
  'maximum_node_connections',
  'construction_beam_width',
  'optimize_for',
]

/** Other distributions have more options, so only a name that is close to a known one counts as a mistake. */
function* validateSaiOptions({ options }: IndexDefinition, column: ColumnDefinition): Iterable<SchemaError> {
  const isText = column.type.kind !== 'native' || ['text', 'varchar', 'ascii'].includes(column.type.name)
  for (const [{ value: name, span }] of options) {
    const replacement = saiOptions.includes(name) ? undefined : findClosestName(name, saiOptions)
    if (replacement) yield { kind: 'index-option', span, name, other: replacement }
    else if (!isText && analyzerOptions.includes(name))
      return yield { kind: 'index-analyzer', span, name, other: column.name }
  }
}

/** Reports what only newer versions accept. These errors do not depend on the table. */
export function* validateIndexClass(index: IndexDefinition, { span }: ScriptOperation): Iterable<SchemaError> {
  const isCustom = /^create\s{1,99}custom\b/i.test(getSpanText(span))
  const { implementation, table } = index
  if (isStorageAttached(index)) yield createSchemaError('index-sai', table)
  else if (implementation !== undefined && !isCustom) yield createSchemaError('index-class', table)
}

export function* validateIndex(
  index: IndexDefinition,
  table: SchemaTable,
  operation: ScriptOperation,
  state: SchemaState,
): Iterable<SchemaError> {
  if (table.isView) return yield createSchemaError('index-on-view', index.table)
  if (table.hasCounters) return yield createSchemaError('index-on-counters', index.table)
  const isDefault = index.implementation === undefined
  if (isDefault && index.targets.length > 1) return yield createSchemaError('index-of-several-columns', index.table)
  for (const { column: name, selector } of index.targets) {
    const column = table.columns.get(name.text)
    if (!column) yield* reportAbsentColumn(located(name.text, name.span), table, operation, state)
    else if (table.partitionKey.length === 1 && table.partitionKey[0] === name.text)
      yield createSchemaError('index-on-partition-key', name)
    else {
      const kind = validateIndexTarget(column.type, selector)
      // Custom indexes have their own rules for what they can index.
      if (kind && isDefault) yield createSchemaError(kind, name, selector)
      else if (isStorageAttached(index)) yield* validateSaiOptions(index, column)
    }
  }
}

function validateIndexTarget(type: CqlType, selector: string | undefined): SchemaErrorKind | undefined {
  if (type.kind === 'other') return undefined
  if (containsDuration(type)) return 'index-on-duration'
  if (type.kind === 'user' && !type.isFrozen) return 'index-on-type'
  const isCollection = type.kind === 'collection'
  if (isCollection && type.isFrozen) return selector === 'full' ? undefined : 'index-needs-full'
  if (selector === undefined) return undefined
  const fits = isCollection && (selector === 'values' || (selector !== 'full' && type.name === 'map'))
  return fits ? undefined : 'index-selector'
}

export function* validateViewOptions(
  properties: readonly CqlProperty[],
  operation: ScriptOperation,
): Iterable<SchemaError> {
  const name = operation.name.value
  const gcGrace = findCqlProperty(properties, 'gc_grace_seconds')
  if (gcGrace && operation.verb === 'alter' && readNumberOption(gcGrace) === 0)
    yield { kind: 'view-gc-grace-altered', span: gcGrace.span, name }
  const ttl = findCqlProperty(properties, 'default_time_to_live')
  if (ttl && (readNumberOption(ttl) ?? 0) > 0) yield { kind: 'view-ttl', span: ttl.span, name }
}

export function* validateView(
  view: ViewDefinition,
  base: SchemaTable,
  operation: ScriptOperation,
  state: SchemaState,
): Iterable<SchemaError> {
  const { baseTable, selectedColumns, primaryKey } = view
  if (base.isView) return yield createSchemaError('view-on-view', baseTable)
  if (base.hasCounters) return yield createSchemaError('view-on-counters', baseTable)
  if (readNumberOption(base.options.get('gc_grace_seconds')) === 0) yield createSchemaError('view-gc-grace', baseTable)
  const named = [...(selectedColumns === '*' ? [] : selectedColumns), ...primaryKey]
  const unknownColumn = named.find(({ text }) => !base.columns.has(text))
  if (unknownColumn)
    return yield* reportAbsentColumn(located(unknownColumn.text, unknownColumn.span), base, operation, state)
  const included = selectedColumns === '*' ? [...base.columns.keys()] : named.map(({ text }) => text)
  const staticColumn = included.find(name => base.columns.get(name)!.isStatic)
  if (staticColumn !== undefined) return yield createSchemaError('view-static', baseTable, staticColumn)
  yield* validatePrimaryKey(primaryKey, base.columns, state)
  yield* validateViewKey(view, base)
  const filtered = view.filteredColumns.find(
    ({ text }) => base.columns.has(text) && !listKeyColumns(base).includes(text),
  )
  if (filtered) yield createSchemaError('view-filter', filtered, baseTable.text)
  const [ordered, clustering] = [view.orderedColumns, primaryKey.slice(view.partitionKey.length)].map(names =>
    names.map(({ text }) => text).join(', '),
  )
  if (ordered && ordered !== clustering) yield createSchemaError('view-order', view.orderedColumns[0]!, clustering)
}

function* validateViewKey(view: ViewDefinition, base: SchemaTable): Iterable<SchemaError> {
  const baseKey = new Set(listKeyColumns(base))
  const { baseTable, selectedColumns, primaryKey, restrictedNames } = view
  const keyNames = new Set(primaryKey.map(({ text }) => text))
  const missing = [...baseKey].find(name => !keyNames.has(name))
  if (missing !== undefined) yield createSchemaError('view-key-incomplete', baseTable, missing)
  const [first, second] = primaryKey.filter(({ text }) => !baseKey.has(text))
  if (first && second) yield createSchemaError('view-key-too-wide', second, first.text)
  for (const column of primaryKey.filter(({ text }) => !restrictedNames.has(text))) {
    const isOnlyPartitionKey = base.partitionKey.length === 1 && base.partitionKey[0] === column.text
    yield createSchemaError(isOnlyPartitionKey ? 'view-partition-key-nullable' : 'view-key-nullable', column)
  }
  if (selectedColumns === '*') return
  const selectedNames = new Set(selectedColumns.map(({ text }) => text))
  const unselected = primaryKey.find(({ text }) => !selectedNames.has(text))
  if (unselected) yield createSchemaError('view-key-not-selected', unselected)
}
