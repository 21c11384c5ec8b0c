/**
 * Finds the reasons for which Cassandra rejects a query. If its table is not fully known, only its syntax, its number
 * of values and `= NULL` are checked.
 */

import type { CassandraVersion } from '../../../catalog/cassandra-version.ts'
import { raisesQueryError } from '../../../catalog/cql-query-errors.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { containsControlStructure } from '../../../source/placeholder.ts'
import { type CqlQuery, listSingleQueries } from '../../../syntax/cql/query-tree.ts'
import { hasOtherProductSyntax, parseCqlQuery } from '../grammar/parse-query.ts'
import type { CqlSyntaxError } from '../grammar/parser-primitives.ts'
import type { QueryCheck, QueryError } from './query-error.ts'
import type { QueryTable, TableLookup } from './query-table.ts'
import { listNullRestrictions } from './validate-relations.ts'
import { validateSelect } from './validate-select.ts'
import { suggestIdentifier } from './validate-values.ts'
import { listValueCountErrors, validateWrite } from './validate-write.ts'

/** Has either a syntax error or other errors. */
export interface QueryRejection {
  readonly query: CqlQuery
  readonly syntaxError: CqlSyntaxError | undefined
  readonly errors: readonly QueryError[]
}

/**
 * For a caller that knows what the placeholders of a query stand for: `report` takes a syntax error as certain, and
 * `skip` checks the columns around it.
 */
type SyntaxErrorHandling = 'report' | 'skip'

/** Returns why a query is rejected, if every version that may be running rejects it. */
export function findQueryRejection(
  text: string,
  { series, candidates }: Pick<CassandraVersion, 'series' | 'candidates'>,
  findTable: TableLookup,
  handling?: SyntaxErrorHandling,
): QueryRejection | undefined {
  const rejection = validateForSeries(text, series, findTable, handling)
  if (!rejection || hasOtherProductSyntax(text) || containsControlStructure(text)) return undefined
  return candidates.every(other => other === series || validateForSeries(text, other, findTable, handling))
    ? rejection
    : undefined
}

function validateForSeries(
  text: string,
  series: VersionSeries,
  findTable: TableLookup,
  handling: SyntaxErrorHandling | undefined,
): QueryRejection | undefined {
  const parsed = parseCqlQuery(text, series)
  if (!parsed || (parsed.isErrorUncertain && !handling)) return undefined

  const { query, error: syntaxError } = parsed
  const errors: QueryError[] = []
  if (syntaxError && handling !== 'skip') return { query, syntaxError, errors }

  // A batch is checked query by query. Without its table, a query gets only the checks that need no schema.
  const checks: QueryCheck[] = []
  for (const single of listSingleQueries(query)) {
    const table = single.table && findTable(single.table)
    if (table) checks.push(createCheck(single, table, series, errors))
    else if (!syntaxError) errors.push(...listValueCountErrors(single), ...listNullRestrictions(single))
  }

  // After a syntax error, only the names are checked, because the rest of the query may have been misread.
  for (const check of checks)
    if (check.table.droppedAt) check.report('dropped-table', check.query.table!.name)
    else if (validateColumnNames(check) && !syntaxError) validateSingleQuery(check)
  if (query.kind === 'batch' && !syntaxError && errors.length === 0) validateBatch(query, checks)
  return errors.length > 0 ? { query, syntaxError: undefined, errors } : undefined
}

/** Later errors of a statement often follow from its first, so it keeps only that one, or all its unknown columns. */
function createCheck(query: CqlQuery, table: QueryTable, series: VersionSeries, errors: QueryError[]): QueryCheck {
  let hasFailed = false
  const report: QueryCheck['report'] = (kind, { start, end }, details) => {
    if ((hasFailed && kind !== 'unknown-column') || !raisesQueryError(kind, series)) return
    hasFailed = true
    errors.push({ kind, start, end, table, ...details })
  }
  return { query, table, series, report }
}

/** Returns whether the table has every column that the query mentions. */
function validateColumnNames(check: QueryCheck): boolean {
  const { query, table } = check
  const unknown = query.mentions.filter(({ name }) => !table.columns.has(name.text))
  for (const { name } of unknown)
    check.report('unknown-column', name, {
      name: name.text,
      replacement: suggestIdentifier(name.text, table.columns.keys()),
    })
  return unknown.length === 0
}

function validateSingleQuery(check: QueryCheck): void {
  if (check.query.kind === 'select') validateSelect(check)
  else validateWrite(check)
}

function validateBatch({ ttl, timestamp, modifier, children }: CqlQuery, checks: readonly QueryCheck[]): void {
  const [first] = checks
  if (!first) return
  const counter = checks.find(({ table }) => table.hasCounters)
  const nonCounter = checks.find(({ table }) => !table.hasCounters)
  const isConditional = children.some(({ clauses }) => clauses.IF)
  const otherTable = checks.find(({ table }) => table.name !== first.table.name)
  if (ttl) first.report('batch-ttl', ttl)
  else if (counter && !modifier) counter.report('batch-counters', counter.query.table!.name)
  else if (nonCounter && (counter || modifier?.text === 'counter'))
    nonCounter.report('batch-non-counters', nonCounter.query.table!.name)
  else if (isConditional && otherTable) otherTable.report('batch-conditions', otherTable.query.table!.name)
  else if (timestamp) {
    if (isConditional) first.report('conditional-timestamp', timestamp)
    if (counter) first.report('counter-option', timestamp, { keyword: 'USING TIMESTAMP' })
    if (children.some(child => child.timestamp)) first.report('batch-timestamps', timestamp)
  }
}
