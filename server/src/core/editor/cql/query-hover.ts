/** The hover of the keywords of a query in a CQL file, and the role of a column. */

import { isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { completeKeyspace } from '../../model/cluster/complete-cluster.ts'
import { getTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { createTableLookup, getQueryKeyspace } from '../../model/keyspace/table-lookup.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { classifyQuery } from '../../validation/cql/query/classify-query.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import { findQueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findQueryRange, getQueryPosition, parseQueryRange, toQuerySpan } from './query-context.ts'
import { describeStatement } from './statement-hover.ts'

/** Such as `clustering column 1 of 2, descending`. */
export function describeColumnRole(table: QueryTable, name: string): string {
  const { partitionKey, clusteringKey, descendingColumns, indexes, columns } = table
  const place = (key: readonly string[]) => (key.length > 1 ? ` ${key.indexOf(name) + 1} of ${key.length}` : '')
  const indexed = indexes.some(({ targets }) => targets.some(({ column }) => column.text === name)) ? ', indexed' : ''
  if (partitionKey.includes(name)) return `partition key column${place(partitionKey)}${indexed}`
  if (!clusteringKey.includes(name)) return `${columns.get(name)!.isStatic ? 'static' : 'regular'} column${indexed}`
  return `clustering column${place(clusteringKey)}, ${descendingColumns.includes(name) ? 'descending' : 'ascending'}${indexed}`
}

const toLevel = (text: string | undefined) => (text !== undefined && isConsistencyLevel(text) ? text : undefined)

export function getQueryHover(snapshot: Snapshot, script: ParsedCql, offset: number): Hover | undefined {
  const range = findQueryRange(script, offset)
  const parsed = range && parseQueryRange(script, range)
  if (!parsed || parsed.error) return undefined

  const { query } = parsed
  const span = [query, ...query.children]
    .flatMap(({ clauses }) => Object.values(clauses))
    .map(keywords => toQuerySpan(script, range, keywords))
    .find(({ start, end }) => start <= offset && offset <= end)
  if (!span) return undefined

  const position = getQueryPosition(script, range)
  const findTable = createTableLookup(getTableCatalog(snapshot), position)
  const { path, text } = script.file
  const names = unique(
    listSingleQueries(query).map(({ table }) => getQueryKeyspace(table!, position) ?? findTable(table!)?.keyspace),
  )

  const candidates = snapshot.keyspaces.filter(({ name }) => names.length === 1 && name === names[0])
  const isMain = ({ cluster, nameSpan }: (typeof candidates)[number]) =>
    cluster && cluster === snapshot.reportingClusters.get(nameSpan.file)?.[0]
  const found = candidates.find(isMain) ?? candidates.find(({ scripts }) => scripts.includes(script)) ?? candidates[0]
  const keyspace = found && completeKeyspace(found)

  // A rejected query asks nothing of the cluster.
  const version = keyspace?.version ?? snapshot.getFallbackVersion(path)
  if (findQueryRejection(text.slice(range.start, range.end), version, findTable)) return undefined

  const { level, serialLevel } = range.session
  const queryClass = classifyQuery(query, findTable)
  return {
    span,
    ...describeStatement(snapshot, { queryClass, keyspace, level: toLevel(level), serialLevel: toLevel(serialLevel) }),
  }
}
