/** Validates a SELECT against its table: selectors, filtering, DISTINCT, GROUP BY, ORDER BY and limits. */
import { allowsFilterBesideIndex } from '../../../catalog/cql-query-errors.ts'
import { isMultiCell } from '../../../syntax/cql/column-type.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import type { CqlOrdering, CqlTerm } from '../../../syntax/cql/query-tree.ts'
import { cellMetadataSelectors } from '../grammar/terms.ts'
import { numericTypes } from './native-literals.ts'
import { getColumnType, type QueryCheck } from './query-error.ts'
import { isKeyColumn } from './query-table.ts'
import {
  classifyIndex,
  isEquality,
  listRestrictions,
  listServingIndexes,
  mayUseCustomIndex,
  planRead,
  type ReadPlan,
} from './read-plan.ts'
import { findClusteringRestriction, validateRestrictions } from './validate-relations.ts'
import {
  intType,
  type Receiver,
  readIntegerTerm,
  resolveField,
  resolveFunction,
  validateValue,
} from './validate-values.ts'

export function validateSelect(check: QueryCheck): void {
  const { query, table } = check
  for (const selector of query.selectors) validateSelector(check, selector)
  validateRestrictions(check)
  const plan = planRead(query, table)
  if (!query.selectors.some(hidesColumns)) validateSelectedColumns(check, plan)
  validateGrouping(check)
  const [ordering] = query.orderBy
  if (ordering?.vector) validateVectorSearch(check, ordering, plan)
  else if (ordering) validateOrdering(check, plan)
  validateFiltering(check, plan)
  for (const limit of query.limits) {
    validateValue(check, limit, { name: 'LIMIT', type: intType })
    if ((readIntegerTerm(limit) ?? 1) < 1) check.report('limit-range', limit)
  }
}

const hidesColumns = (term: CqlTerm): boolean =>
  term.kind === 'placeholder' || term.kind === 'fields' || ('items' in term && term.items.some(hidesColumns))

/** An int passes as a date, and a bigint as a timestamp. */
const timeTypes: ReadonlySet<string> = new Set(['date', 'timestamp', 'timeuuid', 'int', 'bigint'])

function validateSelector(check: QueryCheck, term: CqlTerm): void {
  if (term.kind === 'column') validateSelectorPath(check, term)
  if ('items' in term) for (const item of term.items) validateSelector(check, item)

  // The rest is for a native function that is called on a plain column, such as `writetime(name)` or `sum(price)`.
  if (term.kind !== 'call' || term.isQualified || check.table.userFunctions.has(term.name.text)) return
  const native = resolveFunction(check, term, 'selector')
  const [argument] = term.items
  if (argument?.kind !== 'column' || argument.path.length > 0) return
  const [keyword, name] = [term.name.text, argument.name.text]
  const type = getColumnType(check, name)

  if (cellMetadataSelectors.has(keyword)) {
    if (isKeyColumn(check.table, name)) check.report('key-metadata', term, { name, keyword })
    else if (isMultiCell(type) && type.kind === 'collection')
      check.report('collection-metadata', term, { name, keyword })
  }

  if (native?.convertsTime && type.kind !== 'other' && !timeTypes.has(type.name))
    check.report('not-a-time', term, { name, type, keyword })
  // A timestamp passes as a bigint.
  const isNumeric = type.kind === 'other' || numericTypes.has(type.name) || type.name === 'timestamp'
  if ((keyword === 'sum' || keyword === 'avg') && !isNumeric) check.report('not-numeric', term, { name, type, keyword })
}

function validateSelectorPath(check: QueryCheck, term: CqlTerm & { kind: 'column' }): void {
  let receiver: Receiver | undefined = { name: term.name.text, type: getColumnType(check, term.name.text) }
  for (const step of term.path) {
    if (!receiver || receiver.type.kind === 'other') return
    if (step === 'element' && receiver.type.kind !== 'collection')
      check.report('unsupported-operation', term, { ...receiver, keyword: '[…]' })
    else if (step === 'element' && receiver.type.name === 'list') check.report('list-selection', term, receiver)
    receiver = step === 'element' ? undefined : resolveField(check, step, receiver)
  }
}

function validateSelectedColumns(check: QueryCheck, { unboundPartitionColumns }: ReadPlan): void {
  const { query, table, report } = check
  const selected =
    query.selectors.length === 0
      ? [...table.columns.keys()]
      : query.mentions.filter(({ clause }) => clause === 'SELECT').map(({ name }) => name.text)
  const isStatic = (name: string) => table.columns.get(name)!.isStatic
  const isPerPartition = (name: string) => isStatic(name) || table.partitionKey.includes(name)

  // DISTINCT returns one row for each partition, so it can use only the partition key and static columns.
  if (query.modifier) {
    const lacksKey = unboundPartitionColumns.length > 0 && !table.partitionKey.every(name => selected.includes(name))
    if (lacksKey || !selected.every(isPerPartition)) report('distinct-columns', query.modifier)
    const restriction = query.where.find(({ column }) => !isPerPartition(column.text))
    if (restriction) report('distinct-restriction', restriction, { name: restriction.column.text })
    const limit = query.clauses['PER PARTITION LIMIT']
    if (limit) report('partition-limit', limit)
  }

  // The rest applies only if WHERE restricts a clustering column.
  const clustering = findClusteringRestriction(check)
  if (!clustering) return
  if (selected.some(isStatic) && selected.every(isPerPartition))
    report('static-with-clustering', clustering, { name: clustering.column.text })

  const list = query.where.find(
    relation =>
      relation.operator === 'IN' && !isEquality(relation) && table.clusteringKey.includes(relation.column.text),
  )
  const collection = list && selected.find(name => isMultiCell(getColumnType(check, name)))
  if (collection) report('in-with-collections', list, { name: collection })
}

/** Finds the first column that departs from the order of a key. A key column that `=` restricts can be skipped. */
function findMisplacedColumn(
  { query }: QueryCheck,
  columns: readonly CqlToken[],
  key: readonly string[],
): CqlToken | undefined {
  let next = 0
  return columns.find(({ text }) => {
    while (next < key.length && key[next] !== text && listRestrictions(query, key[next]!).some(isEquality)) next++
    return key[next++] !== text
  })
}

function validateGrouping(check: QueryCheck): void {
  const { query, table } = check
  const columns = query.groupBy.flatMap(term => (term.kind === 'column' ? term.name : []))
  const last = columns.at(-1)
  if (!last || columns.length < query.groupBy.length) return
  const misplaced = findMisplacedColumn(check, columns, [...table.partitionKey, ...table.clusteringKey])
  if (misplaced || table.partitionKey.slice(0, -1).includes(last.text)) check.report('group-columns', misplaced ?? last)
}

function validateOrdering(check: QueryCheck, { unboundPartitionColumns, usesIndex }: ReadPlan): void {
  const { query, table, report } = check
  const clause = query.clauses['ORDER BY']!
  // If a column is repeated, its last direction counts.
  const orderings = [...new Map(query.orderBy.map(ordering => [ordering.column.text, ordering])).values()]
  const columns = orderings.map(({ column }) => column)
  const misplaced = findMisplacedColumn(check, columns, table.clusteringKey)
  if (misplaced) report('order-columns', misplaced, { name: misplaced.text })
  if (usesIndex) report('order-with-index', clause)
  if (unboundPartitionColumns.length > 0) report('order-without-partition', clause, { others: unboundPartitionColumns })
  const skipped = columns.findIndex(({ text }, i) => text !== table.clusteringKey[i])
  if (!misplaced && skipped >= 0)
    report('order-skips-equality', columns[skipped]!, { name: table.clusteringKey[skipped]! })
  const isReversed = ({ column, isDescending }: CqlOrdering) =>
    isDescending !== table.descendingColumns.includes(column.text)
  const mixed = orderings.find(ordering => isReversed(ordering) !== isReversed(orderings[0]!))
  // Older versions give a view without CLUSTERING ORDER BY the directions of its base table.
  if (mixed && (!table.isView || table.descendingColumns.length > 0)) report('order-direction', mixed.column)
}

function validateVectorSearch(check: QueryCheck, { column, vector }: CqlOrdering, { filters }: ReadPlan): void {
  const { query, table, report } = check
  const name = column.text
  const type = getColumnType(check, name)
  if (type.kind !== 'other') report('unsupported-operation', column, { name, type, keyword: 'ANN OF' })
  validateValue(check, vector!, { name, type })
  if (mayUseCustomIndex(query, table)) return
  const isIndexed = (text: string) => table.indexes.some(({ targets }) => targets[0]?.column.text === text)
  if (!isIndexed(name)) report('ann-without-index', column, { name })
  if (query.limits.length === 0) report('ann-without-limit', query.clauses['ORDER BY']!)
  const filter = filters.find(({ column: { text } }) => !isIndexed(text) && !table.partitionKey.includes(text))
  if (filter) report('ann-filtered', filter, { name: filter.column.text })
}

function validateFiltering({ query, table, series, report }: QueryCheck, plan: ReadPlan): void {
  const { filters, gap, unboundPartitionColumns, usesIndex } = plan
  const list = filters.find(
    filter => filter.operator === 'IN' && !isEquality(filter) && !isKeyColumn(table, filter.column.text),
  )
  if (list) report('filtered-in', list, { name: list.column.text })

  if (query.clauses['ALLOW FILTERING'] || query.hasIndexExpression || mayUseCustomIndex(query, table)) return

  // If every filter has an index, only their number matters: a legacy index cannot be combined with another.
  const unserved = filters.find(filter => listServingIndexes(filter, table).length === 0)
  if (!unserved) {
    const hasLegacyIndex = filters.some(filter =>
      listServingIndexes(filter, table).every(index => classifyIndex(index) === 'legacy'),
    )
    if (filters[1] && hasLegacyIndex) report('filtered-indexes', filters[1], { name: filters[1].column.text })
    return
  }

  const name = unserved.column.text
  const isOnlyFilter = filters.every(({ column }) => column.text === name)
  if (usesIndex && isOnlyFilter && allowsFilterBesideIndex(series)) return

  // The query needs ALLOW FILTERING. The most specific reason is reported: an incomplete partition key, then a skipped
  // clustering column, then the filter itself.
  if (isKeyColumn(table, name) && unboundPartitionColumns.length > 0)
    report('filtered-partition', unserved, { others: unboundPartitionColumns })
  else if (gap && !usesIndex)
    report('filtered-gap', gap.relation, { name: gap.relation.column.text, others: [gap.after] })
  else report('filtered-column', unserved, { name, keyword: unserved.operator })
}
