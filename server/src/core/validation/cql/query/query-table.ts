/** What the validation and classification of a query need to know about its table. */
import { formatCqlIdentifier } from '../../../catalog/cql-keywords.ts'
import type { Span } from '../../../source/span.ts'
import type { ColumnDefinition, IndexDefinition } from '../../../syntax/cql/definitions.ts'
import type { CqlTableName } from '../../../syntax/cql/query-tree.ts'

export interface QueryTable {
  readonly name: string
  readonly keyspace: string | undefined
  /** The name in the CREATE statement. */
  readonly span: Span
  /** Set if a migration drops the table. The other fields then describe it before that. */
  readonly droppedAt?: Span
  readonly isView: boolean
  /** The text of the option `comment`. */
  readonly comment?: string
  readonly hasCounters: boolean
  readonly columns: ReadonlyMap<string, ColumnDefinition>
  readonly partitionKey: readonly string[]
  readonly clusteringKey: readonly string[]
  readonly descendingColumns: readonly string[]
  readonly indexes: readonly IndexDefinition[]
  /** The user-defined types whose fields are fully known. */
  readonly types: ReadonlyMap<string, readonly ColumnDefinition[]>
  /** Finds where a column that it no longer has was dropped or renamed. */
  readonly findRemoval: (column: string) => { readonly span: Span; readonly newName?: string } | undefined
  /** Names that may be user-defined functions, which can take the name of a native one. */
  readonly userFunctions: ReadonlySet<string>
}

/** Returns a table only if it is fully known. */
export type TableLookup = (name: CqlTableName) => QueryTable | undefined

export const isKeyColumn = ({ partitionKey, clusteringKey }: QueryTable, name: string): boolean =>
  partitionKey.includes(name) || clusteringKey.includes(name)

export const formatColumnTuple = (names: readonly string[]): string => `(${names.map(formatCqlIdentifier).join(', ')})`

/** Formats the key as CREATE TABLE declares it, such as `((sku, region), day)`. */
export function formatPrimaryKey({
  partitionKey,
  clusteringKey,
}: Pick<QueryTable, 'partitionKey' | 'clusteringKey'>): string {
  if (partitionKey.length === 1) return formatColumnTuple([...partitionKey, ...clusteringKey])
  return `(${[formatColumnTuple(partitionKey), ...clusteringKey.map(formatCqlIdentifier)].join(', ')})`
}
