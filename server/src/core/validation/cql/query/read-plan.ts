/** Decides how Cassandra finds the rows of a WHERE clause: by key, through an index, or by filtering. */
import type { IndexDefinition } from '../../../syntax/cql/definitions.ts'
import type { CqlOperator, CqlQuery, CqlRelation } from '../../../syntax/cql/query-tree.ts'
import { isKeyColumn, type QueryTable } from './query-table.ts'

export interface ReadPlan {
  /** The partition key columns that `=` or IN does not restrict. If there are any, all token ranges are read. */
  readonly unboundPartitionColumns: readonly string[]
  /** The first restriction of a clustering column that follows a column without `=` or IN. */
  readonly gap: { readonly relation: CqlRelation; readonly after: string } | undefined
  /** The restrictions that the primary key cannot serve. */
  readonly filters: readonly CqlRelation[]
  /** Undefined if that depends on an index class that is not modeled. */
  readonly usesIndex: boolean | undefined
}

const rangeOperators: ReadonlySet<CqlOperator> = new Set(['<', '<=', '>', '>=', 'BETWEEN'])

export const isRange = ({ operator }: CqlRelation): boolean => rangeOperators.has(operator)

/** Cassandra reads an IN with one value as `=`. */
export const isEquality = ({ operator, values }: CqlRelation): boolean =>
  operator === '=' || (operator === 'IN' && values?.length === 1)

export const isEqualityOrIn = ({ operator, element }: CqlRelation): boolean =>
  !element && (operator === '=' || operator === 'IN')

export const isSlice = (relation: CqlRelation): boolean =>
  isRange(relation) || relation.operator === '!=' || relation.operator === 'NOT IN'

export function listRestrictions({ where }: CqlQuery, column: string): readonly CqlRelation[] {
  return where.filter(({ form, columns }) => form !== 'token' && columns.some(({ text }) => text === column))
}

export function classifyIndex({ implementation }: IndexDefinition): 'legacy' | 'sai' | 'custom' {
  if (implementation === undefined || implementation === 'legacy_local_table') return 'legacy'
  return implementation === 'sai' || implementation === 'storageattachedindex' ? 'sai' : 'custom'
}

/** SASI serves only its own column. Any other custom index may serve any column. */
export function mayUseCustomIndex(query: CqlQuery, { indexes }: QueryTable): boolean {
  return indexes.some(index =>
    index.implementation === 'sasiindex'
      ? index.targets.some(({ column }) => listRestrictions(query, column.text).length > 0)
      : classifyIndex(index) === 'custom',
  )
}

const typesWithoutIndexedRanges: ReadonlySet<string> = new Set(['text', 'varchar', 'ascii', 'boolean'])

/** Lists the legacy and storage-attached indexes that can serve a restriction. */
export function listServingIndexes(relation: CqlRelation, table: QueryTable): readonly IndexDefinition[] {
  const { operator, element, columns } = relation
  return table.indexes.filter(index => {
    const target = index.targets.find(({ column }) => columns.some(({ text }) => text === column.text))
    const type = target && table.columns.get(target.column.text)?.type
    if (!type || classifyIndex(index) === 'custom') return false
    if (element) return target.selector === 'entries'
    if (operator === 'CONTAINS KEY') return target.selector === 'keys'
    if (operator === 'CONTAINS') return (target.selector ?? 'values') === 'values'
    if (isRange(relation)) return classifyIndex(index) === 'sai' && !typesWithoutIndexedRanges.has(type.name)
    return isEquality(relation)
  })
}

export function planRead(query: CqlQuery, table: QueryTable): ReadPlan {
  const { partitionKey, clusteringKey } = table
  const relations = query.where.filter(({ form }) => form !== 'token')
  const isUnbound = (column: string) => !listRestrictions(query, column).some(isEqualityOrIn)
  const unboundPartitionColumns = partitionKey.filter(isUnbound)
  const firstUnbound = clusteringKey.findIndex(isUnbound)
  const afterGap =
    firstUnbound < 0 ? undefined : relations.find(({ column }) => clusteringKey.indexOf(column.text) > firstUnbound)
  const filters = relations.filter(relation => {
    const { text } = relation.column
    if (!isKeyColumn(table, text) || unboundPartitionColumns.length > 0) return true
    return (
      (firstUnbound >= 0 && clusteringKey.indexOf(text) > firstUnbound) ||
      !(isEqualityOrIn(relation) || isSlice(relation))
    )
  })
  const isIndexed =
    query.hasIndexExpression ||
    query.orderBy.some(({ vector }) => vector) ||
    (filters.length > 0 && relations.some(relation => listServingIndexes(relation, table).length > 0))
  const mayBeIndexed = filters.length > 0 && mayUseCustomIndex(query, table)
  return {
    unboundPartitionColumns,
    gap: afterGap && { relation: afterGap, after: clusteringKey[firstUnbound]! },
    filters,
    usesIndex: isIndexed || (mayBeIndexed ? undefined : false),
  }
}
