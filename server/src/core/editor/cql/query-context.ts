/** Finds the query at an offset of a CQL file, and the tables that it can name. */
import { memoize } from '../../cache/memoize.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { createTableCatalog, type TableCatalog } from '../../model/keyspace/table-catalog.ts'
import { type QueryPosition, resolveTable } from '../../model/keyspace/table-lookup.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { listQueryRanges, type QueryRange } from '../../syntax/cql/query-ranges.ts'
import type { CqlQuery, CqlRange } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type ParsedQuery, parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export const getTableCatalog = (snapshot: Snapshot): TableCatalog => buildTableCatalog(snapshot.tableSource ?? snapshot)

const buildTableCatalog = memoize(({ parsed, renderedFiles, selectedKeyspaces, getPurpose }: Snapshot) =>
  createTableCatalog([...parsed.values(), ...renderedFiles], { selectedKeyspaces, getPurpose }),
)

/** An offset after the `;` is outside the query. */
export function findQueryRange(script: ParsedCql, offset: number): QueryRange | undefined {
  return listQueryRanges(script).find(
    ({ start, end }) => start <= offset && (offset < end || (offset === end && script.file.text[end - 1] !== ';')),
  )
}

export const getQueryPosition = ({ file }: ParsedCql, { session }: QueryRange): QueryPosition => ({
  ...session,
  path: file.path,
})

/** Navigation uses the newest grammar, which includes the older ones. */
export const parseQueryRange = ({ file }: ParsedCql, { start, end }: QueryRange): ParsedQuery | undefined =>
  parseCqlQuery(file.text.slice(start, end), latestSeries)

export const toQuerySpan = ({ file }: ParsedCql, { start }: QueryRange, part: CqlRange): Span =>
  createSpan(file, start + part.start, start + part.end)

/** Lists every definition that the table of a query may have. Unlike findings, navigation needs no certainty. */
export function listQueryTables(
  snapshot: Snapshot,
  { table }: CqlQuery,
  position: QueryPosition,
): readonly QueryTable[] {
  return table ? resolveTable(getTableCatalog(snapshot), table, position).definitions : []
}
