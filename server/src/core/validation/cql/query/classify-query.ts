/** Classifies what a query asks of the cluster. Without its table, only what the text proves is known. */
import {
  type CqlAssignment,
  type CqlQuery,
  type CqlRelation,
  type CqlTerm,
  listSingleQueries,
} from '../../../syntax/cql/query-tree.ts'
import type { QueryTable, TableLookup } from './query-table.ts'
import { isEquality, listRestrictions, planRead } from './read-plan.ts'

/** `index` and `scan` ask every token range. A query that uses an index within one partition is `partition`. */
export type QueryReach = 'partition' | 'partitions' | 'index' | 'scan'

export interface QueryClass {
  readonly operation: 'read' | 'write'
  /** Undefined if it depends on a table that is not known, or on bound values. */
  readonly reach: QueryReach | undefined
  /** Undefined for a read. A logged batch on one partition is `plain`, because Cassandra skips the batch log. */
  readonly writeKind: 'plain' | 'counter' | 'logged-batch' | 'transaction' | undefined
}

export function classifyQuery(query: CqlQuery, findTable: TableLookup = () => undefined): QueryClass {
  const getTable = ({ table }: CqlQuery) => table && findTable(table)
  if (query.kind === 'select')
    return { operation: 'read', reach: findReach(query, getTable(query)), writeKind: undefined }
  const writes = listSingleQueries(query)
  if (writes.some(({ clauses }) => clauses.IF))
    return { operation: 'write', reach: 'partition', writeKind: 'transaction' }
  const reach = writes.length === 1 ? findReach(writes[0]!, getTable(writes[0]!)) : findBatchReach(writes, findTable)
  const isCounter =
    query.modifier?.text === 'counter' ||
    writes.some(write => getTable(write)?.hasCounters ?? write.assignments.some(addsInteger))
  if (isCounter) return { operation: 'write', reach, writeKind: 'counter' }
  const isLogged = query.kind === 'batch' && !query.modifier && reach !== 'partition'
  return { operation: 'write', reach, writeKind: isLogged ? 'logged-batch' : 'plain' }
}

const addsInteger = ({ operation, value }: CqlAssignment) =>
  operation !== 'set' && value.kind === 'constant' && value.token.kind === 'integer'

/** A placeholder after IN can stand for several values. */
const hasOneValue = (relation: CqlRelation) =>
  relation.operator === '=' || (isEquality(relation) && relation.values![0]!.kind !== 'placeholder')

function findReach(query: CqlQuery, table: QueryTable | undefined): QueryReach | undefined {
  if (query.kind === 'insert') return 'partition'
  if (!table) return findReachFromText(query)
  const { unboundPartitionColumns, usesIndex } = planRead(query, table)
  if (unboundPartitionColumns.length === 0)
    return table.partitionKey.every(column => listRestrictions(query, column).some(hasOneValue))
      ? 'partition'
      : 'partitions'
  if (query.kind !== 'select') return undefined
  return (usesIndex ?? !query.clauses['ALLOW FILTERING']) ? 'index' : 'scan'
}

function findReachFromText({ kind, where, clauses, orderBy, hasIndexExpression }: CqlQuery): QueryReach | undefined {
  const isIncomplete = clauses.WHERE && where.length === 0 && !hasIndexExpression
  if (isIncomplete) return undefined
  if (kind !== 'select') return where.some(({ operator }) => operator === 'IN') ? undefined : 'partition'
  if (where.some(({ form }) => form !== 'token')) return undefined
  return hasIndexExpression || orderBy.some(({ vector }) => vector) ? 'index' : 'scan'
}

/** Returns the value that a write gives a key column, if it gives exactly one. */
function findKeyValue(query: CqlQuery, name: string): CqlTerm | undefined {
  if (query.kind === 'insert') return query.values[query.targets.findIndex(({ column }) => column.text === name)]
  return listRestrictions(query, name).find(relation => relation.form === 'column' && isEquality(relation))?.values?.[0]
}

/** Writes to the same key in one keyspace are one mutation, even if their tables differ. */
function findBatchReach(writes: readonly CqlQuery[], findTable: TableLookup): QueryReach | undefined {
  const keys = new Set<string>()
  for (const write of writes) {
    const table = write.table && findTable(write.table)
    if (!table) return undefined
    const parts = table.partitionKey.map(name => {
      const value = findKeyValue(write, name)
      return value?.kind === 'constant' ? [table.columns.get(name)?.type.name, value.token.text] : undefined
    })
    if (parts.includes(undefined)) return undefined
    keys.add(JSON.stringify([table.keyspace, parts]))
  }
  return keys.size > 1 ? 'partitions' : 'partition'
}
