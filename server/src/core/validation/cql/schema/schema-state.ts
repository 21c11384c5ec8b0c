/** The tables, views and indexes of one keyspace, and the errors with which Cassandra rejects a change to them. */

import type { SchemaErrorKind } from '../../../catalog/cql-schema-errors.ts'
import { omitUndefined } from '../../../collections/omit-undefined.ts'
import { getEmbedding } from '../../../source/rendered-file.ts'
import type { Span } from '../../../source/span.ts'
import type { ColumnDefinition, IndexDefinition } from '../../../syntax/cql/definitions.ts'
import type { SchemaOperation } from '../../../syntax/cql/schema-operations.ts'
import type { CqlProperty, ParsedCql } from '../../../syntax/cql/syntax-tree.ts'

export interface ScriptOperation extends SchemaOperation {
  readonly script: ParsedCql
}

export const isInProgram = ({ script }: ScriptOperation): boolean => getEmbedding(script.file) === 'program'

/** A table or materialized view. */
export interface SchemaTable {
  readonly creation: ScriptOperation
  readonly isView: boolean
  /** For a view, the name of its base table, if that is known. */
  readonly baseTable: string | undefined
  /** A table that is created with counters stays a counter table, even if they are dropped. */
  readonly hasCounters: boolean
  /** Empty for a view. */
  readonly columns: Map<string, ColumnDefinition>
  partitionKey: readonly string[]
  clusteringKey: readonly string[]
  descendingColumns: readonly string[]
  readonly options: Map<string, CqlProperty>
  /** Cassandra remembers a dropped column for as long as its table exists. */
  readonly droppedColumns: Map<string, ColumnDefinition>
  /** False if the table has several definitions, or was changed by a statement that is not understood. */
  isCertain: boolean
}

export interface SchemaIndex extends IndexDefinition {
  readonly creation: ScriptOperation
}

export interface SchemaType {
  readonly creation: ScriptOperation
  fields: readonly ColumnDefinition[]
  /** False if the type has several definitions, or was changed by a statement that is not understood. */
  isCertain: boolean
}

/** Tables and views share their names. */
export type SchemaNamespace = 'table' | 'index' | 'type'

export const getNamespace = ({ objectKind }: SchemaOperation): SchemaNamespace =>
  objectKind === 'index' || objectKind === 'type' ? objectKind : 'table'

export const selectObjects = ({ tables, indexes, types }: SchemaState, namespace: SchemaNamespace) =>
  ({ table: tables, index: indexes, type: types })[namespace]

/** Identifies an object, or with a dot a column or field: `table orders`, `type address.zip`. */
export type SchemaKey = `${SchemaNamespace} ${string}`

export interface SchemaState {
  readonly tables: Map<string, SchemaTable>
  readonly indexes: Map<string, SchemaIndex>
  readonly types: Map<string, SchemaType>
  /** Where each name was last dropped or renamed. */
  readonly removals: Map<SchemaKey, { readonly span: Span; readonly newName?: string }>
  /** For a table or type, the names of the objects that have ever been built on it. Some may be gone. */
  readonly dependents: Map<SchemaKey, Set<string>>
  /** Checks whether every statement that ran before this one is among the replayed ones. */
  readonly isTrusted: (operation: ScriptOperation) => boolean
}

export interface SchemaError {
  readonly kind: SchemaErrorKind
  readonly span: Span
  /** The column, table or view that the message names. */
  readonly name: string
  /** A second name, such as that of the conflicting column. */
  readonly other?: string
  /** The earlier statement that created, dropped or renamed it. */
  readonly earlier?: Span | undefined
  /** The name that was probably meant. */
  readonly replacement?: string | undefined
}

export function createSchemaError(
  kind: SchemaErrorKind,
  subject: { readonly span: Span } & ({ readonly name: string } | { readonly text: string }),
  other?: string,
): SchemaError {
  const name = 'name' in subject ? subject.name : subject.text
  return { kind, span: subject.span, name, ...omitUndefined({ other }) }
}

export const listKeyColumns = (table: SchemaTable): readonly string[] => [...table.partitionKey, ...table.clusteringKey]

/** Returns the value of a numeric option, or undefined if it is not set or a template fills it in. */
export function readNumberOption(property: CqlProperty | undefined): number | undefined {
  const value = property?.value
  const number = value?.kind === 'constant' && value.text !== '' ? Number(value.text) : Number.NaN
  return Number.isFinite(number) ? number : undefined
}

/** Another script may have changed an object, unless the same script created it or no script is missing. */
export function knowsAllChanges(
  { creation }: SchemaTable | SchemaType | SchemaIndex,
  operation: ScriptOperation,
  { isTrusted }: SchemaState,
): boolean {
  return creation.script === operation.script || isTrusted(operation)
}

export const listDependents = ({ dependents }: SchemaState, key: SchemaKey): readonly string[] => [
  ...(dependents.get(key) ?? []),
]

export const listTableIndexes = (state: SchemaState, tableName: string): readonly (readonly [string, SchemaIndex])[] =>
  listDependents(state, `table ${tableName}`).flatMap(name => {
    const index = state.indexes.get(name)
    return index?.table.text === tableName ? [[name, index] as const] : []
  })
