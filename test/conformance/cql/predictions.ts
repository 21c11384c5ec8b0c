/** Foretell's predictions for the CQL statements that tasks/conformance-cql.mjs runs through Cassandra's own jars. */

import { hasCqlConstruct } from '../../../server/src/core/catalog/cql-grammar-changes.ts'
import type { QueryErrorKind } from '../../../server/src/core/catalog/cql-query-errors.ts'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { createTableCatalog } from '../../../server/src/core/model/keyspace/table-catalog.ts'
import { createTableLookup } from '../../../server/src/core/model/keyspace/table-lookup.ts'
import { parseCql } from '../../../server/src/core/syntax/cql/parser.ts'
import type { CqlTableStatement } from '../../../server/src/core/syntax/cql/syntax-tree.ts'
import {
  findQueryRejection,
  type QueryRejection,
} from '../../../server/src/core/validation/cql/query/validate-query.ts'
import { validateTableStatement } from '../../../server/src/core/validation/cql/validate-table.ts'
import { validateCqlText } from '../../unit/validation/validators.ts'
import { listSchemaStatements } from './query-schema.ts'

/**
 * Checks whether the parser of a version accepts a statement. Returns undefined if Foretell does not validate the
 * statement.
 */
export function acceptsSyntax(statement: string, series: VersionSeries): boolean | undefined {
  return validateCqlText(statement, series).accepted
}

/** Checks whether a version accepts both the syntax and the options of a CREATE TABLE statement. */
export function acceptsTableOptions(statement: string, series: VersionSeries): boolean {
  const table = parseCql({ path: 'a.cql', text: statement }).statements[0] as CqlTableStatement
  return acceptsSyntax(statement, series) !== false && validateTableStatement(table, series).length === 0
}

/** Validates queries against query-schema.ts. */
export function predictRejections(
  queries: readonly string[],
  series: VersionSeries,
): readonly (QueryRejection | undefined)[] {
  const text = listSchemaStatements(hasCqlConstruct('vector-type', series)).join(';\n')
  const findTable = createTableLookup(createTableCatalog([parseCql({ path: 'schema.cql', text })]))
  return queries.map(query => findQueryRejection(query, { series, candidates: [series] }, findTable))
}

/** Some versions raise these only when they execute a query, and one with bind markers is only prepared. */
const executionErrors: ReadonlySet<QueryErrorKind> = new Set([
  'ann-without-limit',
  'conditional-in',
  'counter-option',
  'key-range',
  'limit-range',
  'missing-key',
  'null-key',
  'ttl-range',
  'view-write',
])

/** `letters` has a node's result for each query. See README.md. */
export function compareQueryResults(
  queries: readonly string[],
  letters: readonly string[],
  series: VersionSeries,
): { readonly falseErrors: readonly string[]; readonly rejected: number; readonly reported: number } {
  const predictions = predictRejections(queries, series)
  const isRefuted = ({ syntaxError, errors }: QueryRejection, letter: string) =>
    letter === 'a' || (letter === 'p' && (syntaxError || errors.some(({ kind }) => !executionErrors.has(kind))))
  const ofRejected = predictions.filter((_, i) => letters[i] === 'r')
  return {
    falseErrors: queries.filter((_, i) => predictions[i] && isRefuted(predictions[i], letters[i]!)),
    rejected: ofRejected.length,
    reported: ofRejected.filter(Boolean).length,
  }
}
