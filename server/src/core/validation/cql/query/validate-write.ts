/** Validates an INSERT, UPDATE or DELETE against its table. */

import { maxTtlSeconds } from '../../../catalog/cql-table-options.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { type CqlType, isMultiCell, isNativeType } from '../../../syntax/cql/column-type.ts'
import type { CqlAssignment, CqlQuery, CqlTarget, CqlTerm } from '../../../syntax/cql/query-tree.ts'
import type { QueryError } from './query-error.ts'
import { getColumnType, type QueryCheck } from './query-error.ts'
import { isKeyColumn } from './query-table.ts'
import { isEquality, isEqualityOrIn, isRange, isSlice, listRestrictions, planRead } from './read-plan.ts'
import {
  findClusteringRestriction,
  mayMatchNothing,
  validateComparison,
  validateRestrictions,
} from './validate-relations.ts'
import {
  hasPlaceholderTerm,
  type Receiver,
  readIntegerTerm,
  resolveTarget,
  validateKeyValue,
  validateValue,
} from './validate-values.ts'

export function validateWrite(check: QueryCheck): void {
  const { query, table, report } = check
  if (table.isView) report('view-write', query.table!.name)
  if (query.kind !== 'insert') {
    validateAssignments(check)
    for (const target of query.targets) resolveChangedTarget(check, target)
    validateRestrictions(check)
    validateWrittenRows(check)
  } else if (table.hasCounters) report('counter-set', query.verb)
  else if (query.json) validateJson(check, query.json)
  else validateInsert(check)
  validateOptions(check)
}

/** A placeholder can stand for several values, or for several columns. */
export function listValueCountErrors({ clauses: { VALUES }, targets, values }: CqlQuery): readonly QueryError[] {
  const mayHaveMore =
    values.length < targets.length
      ? hasPlaceholderTerm(values)
      : targets.some(({ column }) => column.kind === 'placeholder')
  if (!VALUES || values.length === targets.length || mayHaveMore) return []
  return [{ kind: 'value-count', ...VALUES, counts: [values.length, targets.length] }]
}

function validateInsert(check: QueryCheck): void {
  const { query, table, report } = check
  const { targets, values } = query
  const names = new Set<string>()
  for (const error of listValueCountErrors(query)) report(error.kind, error, error)
  for (const [i, { column }] of targets.entries()) {
    const name = column.text
    if (names.has(name)) report('repeated-column', column, { name })
    names.add(name)
    if (values.length !== targets.length) continue
    validateValue(check, values[i]!, { name, type: getColumnType(check, name) })
    validateKeyValue(check, name, values[i]!)
    if (values[i]!.kind === 'null' && isKeyColumn(table, name)) report('null-key', values[i]!, { name })
  }
  const isMissing = (name: string) => !names.has(name)
  if (!table.partitionKey.some(isMissing) && !table.clusteringKey.some(isMissing)) return
  const isStaticOnly = areAllStatic(
    check,
    targets.filter(({ column }) => !table.partitionKey.includes(column.text)),
  )
  reportMissingKey(check, table.partitionKey.filter(isMissing))
  if (!isStaticOnly) reportMissingKey(check, table.clusteringKey.filter(isMissing))
}

function reportMissingKey({ query, report }: QueryCheck, others: readonly string[]): void {
  if (others.length > 0) report('missing-key', query.clauses.WHERE ?? query.table!.name, { others })
}

const areAllStatic = ({ table }: QueryCheck, targets: readonly CqlTarget[]) =>
  targets.length > 0 && targets.every(({ column }) => table.columns.get(column.text)!.isStatic)

/** Checks only the keys. Cassandra's JSON parser accepts more than JavaScript's, so other text proves nothing. */
function validateJson({ table, report }: QueryCheck, json: CqlTerm): void {
  const entries = json.kind === 'constant' ? parseJsonObject(json.token.text) : undefined
  const values = new Map(
    entries?.map(([key, value]) => [key.startsWith('"') ? key.slice(1, -1) : key.toLowerCase(), value]),
  )
  const isLiteral = (name: string) => /^\w+$/.test(name) && !containsPlaceholder(name)
  for (const name of values.keys())
    if (isLiteral(name) && !table.columns.has(name)) report('unknown-column', json, { name })
  if (!entries || ![...values.keys()].every(isLiteral)) return
  const missing = [...table.partitionKey, ...table.clusteringKey].filter(name => (values.get(name) ?? null) === null)
  if (missing.length > 0) report('missing-key', json, { others: missing })
}

function parseJsonObject(text: string): readonly (readonly [string, unknown])[] | undefined {
  try {
    return text.trimStart().startsWith('{') ? Object.entries(JSON.parse(text)) : undefined
  } catch {
    return undefined
  }
}

function resolveChangedTarget(check: QueryCheck, target: CqlTarget): Receiver | undefined {
  const { column, element, field } = target
  const name = column.text
  const type = getColumnType(check, name)
  if (isKeyColumn(check.table, name)) check.report('key-changed', column, { name })
  if ((element || field) && type.isFrozen && type.kind !== 'other')
    check.report('unsupported-operation', column, { name, type, keyword: 'changing a part' })
  if (element && type.name === 'set' && check.query.kind === 'update')
    check.report('unsupported-operation', column, { name, type, keyword: '[…]' })
  return resolveTarget(check, target)
}

function validateAssignments(check: QueryCheck): void {
  const replaced = new Set<string>()
  for (const assignment of check.query.assignments) {
    const { column, element, field, operation, value } = assignment
    const name = column.text
    if (replaced.has(name)) check.report('repeated-column', column, { name })
    if (operation === 'set' && !element && !field) replaced.add(name)
    const receiver = resolveChangedTarget(check, assignment)
    // Newer versions can add to a number or a text in a transaction.
    if (!receiver || (operation !== 'set' && receiver.type.kind === 'native' && check.query.clauses.IF)) continue
    const type = findAssignedType(assignment, receiver.type)
    if (operation === 'set' && isNativeType(type, 'counter')) check.report('counter-set', column, { name })
    else if (type) validateValue(check, value, { name: receiver.name, type })
    else
      check.report('unsupported-operation', column, {
        ...receiver,
        keyword: operation === 'prepend' ? 'prepending' : '+ or -',
      })
  }
}

/** Returns the type of the value that an operation takes, or undefined if the column's type lacks the operation. */
function findAssignedType({ operation }: CqlAssignment, type: CqlType): CqlType | undefined {
  if (operation === 'set' || type.kind === 'other') return type
  if (operation === 'prepend' && type.name !== 'list') return undefined
  if (type.kind !== 'collection' || !isMultiCell(type)) return isNativeType(type, 'counter') ? type : undefined
  const removesKeys = operation === 'subtract' && type.name === 'map'
  return removesKeys ? { ...type, name: 'set', parameters: type.parameters.slice(0, 1) } : type
}

function validateWrittenRows(check: QueryCheck): void {
  const { query, table, report } = check
  const changed = [...query.assignments, ...query.targets]
  const isStaticOnly = areAllStatic(check, [...changed, ...query.conditions])
  // Only a DELETE of whole rows without a condition can cover a range of them.
  const needsRow =
    !isStaticOnly &&
    (query.kind === 'update' || query.clauses.IF !== undefined || (changed.length > 0 && !mayMatchNothing(query)))
  const { unboundPartitionColumns, gap } = planRead(query, table)

  for (const relation of query.where.filter(({ form }) => form !== 'token')) {
    const name = relation.column.text
    const allowsRange = !needsRow && table.clusteringKey.includes(name) && isSlice(relation)
    if (!isKeyColumn(table, name)) report('non-key-restriction', relation, { name })
    else if (!(isEqualityOrIn(relation) || allowsRange)) report('key-range', relation, { name })
  }

  reportMissingKey(check, unboundPartitionColumns)
  const clustering = findClusteringRestriction(check)
  if (isStaticOnly && changed.length > 0 && clustering)
    report('static-with-clustering', clustering, { name: clustering.column.text })
  if (needsRow)
    reportMissingKey(
      check,
      table.clusteringKey.filter(name => listRestrictions(query, name).length === 0),
    )

  // A clustering column was skipped. With the key (day, hour), `hour = 1` needs `day = …`, and `day > …` is not enough.
  if (!gap) return
  const [range] = listRestrictions(query, gap.after)
  if (range) report('key-range', range, { name: gap.after })
  else reportMissingKey(check, [gap.after])
}

function validateOptions(check: QueryCheck): void {
  const { query, table, report } = check
  const { ttl, timestamp, clauses } = query

  const seconds = readIntegerTerm(ttl) ?? 0
  if (table.hasCounters && clauses.USING)
    report('counter-option', clauses.USING, { keyword: ttl ? 'USING TTL' : 'USING TIMESTAMP' })
  // A transaction checks its TTL only if its condition holds.
  if (!clauses.IF && (seconds < 0 || seconds > maxTtlSeconds)) report('ttl-range', ttl!)

  // The rest applies to lightweight transactions.
  if (!clauses.IF) return
  if (table.hasCounters) report('counter-option', clauses.IF, { keyword: 'IF' })
  if (timestamp) report('conditional-timestamp', timestamp)

  for (const condition of query.conditions) {
    const name = condition.column.text
    if (isKeyColumn(table, name)) report('key-condition', condition, { name })
    if (isRange(condition) && condition.values?.[0]?.kind === 'null')
      report('null-comparison', condition.values[0], { name })
    validateComparison(check, condition)
  }

  // A transaction works on a single row, so IN cannot list several values.
  const list = query.where.find(relation => relation.operator === 'IN' && relation.values && !isEquality(relation))
  if (list) report('conditional-in', list, { name: list.column.text })
}
