/** The tables, views and indexes of one keyspace, and the errors with which Cassandra rejects a change to them. */

import type { SchemaErrorKind } from '../../../catalog/cql-schema-errors.ts'
import { omitUndefined } from '../../../collections/omit-undefined.ts'
import type { Span } from '../../../source/span.ts'
import type { ColumnDefinition, IndexDefinition } from '../../../syntax/cql/definitions.ts'
import type { SchemaOperation } from '../../../syntax/cql/schema-operations.ts'
import type { CqlProperty, ParsedCql } from '../../../syntax/cql/syntax-tree.ts'

export interface ScriptOperation extends SchemaOperation {
  readonly script: ParsedCql
}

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
  /** False if the table has several definitions, or was changed by a statement that is not understood. */
  isCertain: boolean
}

export interface SchemaIndex extends IndexDefinition {
  readonly creation: ScriptOperation
}

export interface SchemaState {
  /** Tables and views share their names. */
  readonly tables: Map<string, SchemaTable>
  readonly indexes: Map<string, SchemaIndex>
  /** The fields of each user-defined type. */
  readonly types: Map<string, readonly ColumnDefinition[]>
}

export interface SchemaError {
  readonly kind: SchemaErrorKind
  readonly span: Span
  /** The column, table or view that the message names. */
  readonly name: string
  /** A second name, such as that of the conflicting column. */
  readonly other?: string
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

/** Another script may add or drop columns in between, so only the script that creates a table knows all of them. */
export function knowsAllColumns({ creation }: SchemaTable, { script }: ScriptOperation): boolean {
  return creation.script === script
}
