/** A reason for which Cassandra rejects a query, and the context in which the checks of a query collect them. */
import type { CqlFunction } from '../../../catalog/cql-functions.ts'
import type { QueryErrorKind } from '../../../catalog/cql-query-errors.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import type { CqlType } from '../../../syntax/cql/column-type.ts'
import type { CqlQuery, CqlRange } from '../../../syntax/cql/query-tree.ts'
import type { QueryTable } from './query-table.ts'

/** Holds names, but never a value, which may be a secret. */
export interface QueryErrorDetails {
  /** The column, field or function at fault. */
  readonly name?: string
  /** Other names that the message needs, such as the missing key columns. */
  readonly others?: readonly string[]
  readonly type?: CqlType
  /** The CQL keyword or operator at fault. */
  readonly keyword?: string
  /** Set if the version has the function, but only in another place. */
  readonly onlyAs?: CqlFunction['onlyAs']
  readonly counts?: readonly [found: number, expected: number]
  /** The name that was probably meant, as it must be written in the range of the error. */
  readonly replacement?: string | undefined
}

export interface QueryError extends CqlRange, QueryErrorDetails {
  readonly kind: QueryErrorKind
  /** Undefined for an error that needs no table, if the table is unknown. */
  readonly table?: QueryTable
}

export interface QueryCheck {
  readonly query: CqlQuery
  readonly table: QueryTable
  readonly series: VersionSeries
  readonly report: (kind: QueryErrorKind, range: CqlRange, details?: QueryErrorDetails) => void
}

/** The checks run only after all columns of a query were found in its table. */
export const getColumnType = ({ table }: QueryCheck, name: string): CqlType => table.columns.get(name)!.type
