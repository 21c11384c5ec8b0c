/** Validates the restrictions after WHERE and the conditions after IF, as far as reads and writes share their rules. */

import { type CqlType, isMultiCell, isNativeType } from '../../../syntax/cql/column-type.ts'
import type { CqlQuery, CqlRelation } from '../../../syntax/cql/query-tree.ts'
import { getColumnType, type QueryCheck, type QueryError } from './query-error.ts'
import { isKeyColumn } from './query-table.ts'
import { isEqualityOrIn, isRange, isSlice, mayUseCustomIndex } from './read-plan.ts'
import { hasPlaceholderTerm, resolveTarget, validateKeyValue, validateValue } from './validate-values.ts'

const isContains = ({ operator }: CqlRelation) => operator.includes('CONTAINS')

/** Cassandra skips a query whose restrictions contradict each other before it checks them further. */
export const mayMatchNothing = ({ where }: CqlQuery) =>
  where.some(({ form, values }) => form === 'token' || values?.length === 0) ||
  where.filter(isSlice).flatMap(({ values }) => values ?? []).length > 1

/** No column can be restricted with `= NULL`, so this needs no table. */
export const listNullRestrictions = (query: CqlQuery): readonly QueryError[] =>
  (mayMatchNothing(query) ? [] : query.where).flatMap(({ operator, values, column }) =>
    operator === '=' && values?.[0]?.kind === 'null'
      ? { kind: 'null-comparison', start: values[0].start, end: values[0].end, name: column.text }
      : [],
  )

export function validateRestrictions(check: QueryCheck): void {
  const { query, table, report } = check
  for (const relation of query.where) {
    const { form, operator, columns, column } = relation
    if (operator === 'IS NOT NULL') report('is-not-null', relation)
    if (operator === '!=') report('not-equal', relation)
    if (operator === 'LIKE' && !mayUseCustomIndex(query, table))
      report('like-without-index', relation, { name: column.text })
    if (form === 'column') validateColumnRestriction(check, relation)
    else if (form === 'tuple') validateTupleRestriction(check, relation)
    else if (columns.map(({ text }) => text).join() !== table.partitionKey.join()) report('token-arguments', relation)
  }
  if (query.where.length > 1) validateRepeatedRestrictions(check)
}

function validateColumnRestriction(check: QueryCheck, relation: CqlRelation): void {
  const { column, element, operator, values } = relation
  const name = column.text
  const type = getColumnType(check, name)

  // WHERE cannot pick an element of a list or set (`tags[0] = …`). A collection that is not frozen cannot be compared
  // as a whole, and needs CONTAINS.
  if (element && type.name === 'list') check.report('list-element', relation, { name })
  if (element ? type.name === 'set' : isMultiCell(type) && !isContains(relation))
    check.report('unsupported-operation', relation, {
      name,
      type,
      keyword: `${element ? '[…]' : operator} after WHERE`,
    })

  validateComparison(check, relation)
  if (isEqualityOrIn(relation) && !mayMatchNothing(check.query))
    for (const value of values ?? []) validateKeyValue(check, name, value)

  // What remains is a comparison with NULL.
  if (values?.[0]?.kind !== 'null' || operator.endsWith('IN')) return
  if (isKeyColumn(check.table, name)) {
    if (operator === '=') check.report('null-key', values[0], { name })
  } else if (check.query.kind === 'select' && !mayMatchNothing(check.query))
    check.report('null-comparison', values[0], { name })
}

/** Returns the type of the values that an operator compares with, or undefined if the type lacks the operator. */
function findOperandType(relation: CqlRelation, type: CqlType): CqlType | undefined {
  if (!isContains(relation)) return isRange(relation) && isNativeType(type, 'duration') ? undefined : type
  if (type.kind !== 'collection') return undefined
  if (!relation.operator.endsWith('KEY')) return type.parameters.at(-1)
  return type.name === 'map' ? type.parameters[0] : undefined
}

export function validateComparison(check: QueryCheck, relation: CqlRelation): void {
  const receiver = resolveTarget(check, relation)
  if (!receiver) return
  const type = findOperandType(relation, receiver.type)
  if (type) for (const value of relation.values ?? []) validateValue(check, value, { name: receiver.name, type })
  else if (receiver.type.kind !== 'other')
    check.report('unsupported-operation', relation, { ...receiver, keyword: relation.operator })
}

function validateTupleRestriction(check: QueryCheck, relation: CqlRelation): void {
  const names = relation.columns.map(({ text }) => text)
  const { clusteringKey } = check.table
  const first = clusteringKey.indexOf(names[0]!)
  if (names.some((name, i) => clusteringKey[first + i] !== name)) check.report('tuple-columns', relation)
  for (const value of relation.values ?? []) {
    if (value.kind !== 'tuple' || hasPlaceholderTerm(value.items)) continue
    if (value.items.length !== names.length)
      check.report('element-count', value, {
        name: `(${names.join(', ')})`,
        counts: [value.items.length, names.length],
      })
    else
      for (const [i, name] of names.entries())
        validateValue(check, value.items[i]!, { name, type: getColumnType(check, name) })
  }
}

/** A column can have one lower and one upper bound. `=` and IN take the place of both. */
function validateRepeatedRestrictions({ query, report }: QueryCheck): void {
  const taken = new Set<string>()
  for (const relation of query.where) {
    const { form, element, operator, column, columns } = relation
    if (form === 'token' || element) continue
    const isExact = isEqualityOrIn(relation)
    const bounds = ['<', '>'].filter(bound => isExact || operator === 'BETWEEN' || operator.startsWith(bound))
    for (const { text: name } of isExact ? columns : [column])
      for (const bound of bounds) {
        if (taken.has(bound + name)) report('restricted-twice', relation, { name })
        taken.add(bound + name)
      }
  }
}

export const findClusteringRestriction = ({ query, table }: QueryCheck): CqlRelation | undefined =>
  query.where.find(({ column }) => table.clusteringKey.includes(column.text))
