/** Validates the values in a query against the types that receive them. A value of unknown type fits everywhere. */
import { type CqlFunction, cqlFunctions, findFunctionPlace, hasCqlFunction } from '../../../catalog/cql-functions.ts'
import { formatCqlIdentifier } from '../../../catalog/cql-keywords.ts'
import { isSqlTypeName } from '../../../catalog/cql-schema-errors.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import type { CqlType } from '../../../syntax/cql/column-type.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import type { CqlTarget, CqlTerm } from '../../../syntax/cql/query-tree.ts'
import { canAssignResult, validateNativeLiteral } from './native-literals.ts'
import { getColumnType, type QueryCheck } from './query-error.ts'

/** The column that a value is for, and the type of the part of it that the value fills. */
export interface Receiver {
  readonly name: string
  readonly type: CqlType
}

export const intType: CqlType = { kind: 'native', name: 'int', isFrozen: true, parameters: [] }

export const readIntegerTerm = (term: CqlTerm | undefined): number | undefined =>
  term?.kind === 'constant' && term.token.kind === 'integer' ? Number(term.token.text) : undefined

export function suggestIdentifier(name: string, candidates: Iterable<string>): string | undefined {
  const closest = findClosestName(name, candidates)
  return closest && formatCqlIdentifier(closest)
}

/** A template, a shell or an application may fill in a string. */
export const isTemplatedString = (text: string): boolean =>
  containsPlaceholder(text) || /[$`]|%[\w(]|\{[\w.]{0,99}\}/.test(text)

export function validateValue(check: QueryCheck, term: CqlTerm, receiver: Receiver): void {
  const { type } = receiver
  if (type.kind === 'other' && type.dimensions === undefined) return
  // With a type such as `datetime`, the mistake is in the table.
  if (type.kind === 'user' && isSqlTypeName(type.name) && !check.table.types.has(type.name)) return

  switch (term.kind) {
    case 'constant': {
      // Cassandra parses a constant for a tuple as its parts, separated by colons.
      if (type.kind === 'tuple') break
      const kind = type.kind === 'native' ? validateNativeLiteral(term.token, type.name) : 'wrong-type'
      // A string with a template placeholder may get a valid value later, but it stays a string.
      if (kind === 'wrong-type' || (kind && !isTemplatedString(term.token.text))) check.report(kind, term, receiver)
      break
    }
    case 'call': {
      const result = resolveFunction(check, term, 'value')?.returns
      if (result && !canAssignResult(result, type.name)) check.report('wrong-type', term, receiver)
      break
    }
    case 'tuple':
      validateTuple(check, term, receiver)
      break
    case 'fields':
      validateFields(check, term, receiver)
      break
    case 'list':
    case 'set':
    case 'map':
      validateCollection(check, term, receiver)
  }
}

/** Returns a native function, and reports it if this version lacks it there. Any other function may be user-defined. */
export function resolveFunction(
  check: QueryCheck,
  term: CqlTerm & { kind: 'call' },
  place: CqlFunction['onlyAs'],
): CqlFunction | undefined {
  const { name, isQualified } = term
  const native = isQualified || check.table.userFunctions.has(name.text) ? undefined : cqlFunctions.get(name.text)
  if (native && !hasCqlFunction(native, check.series))
    check.report('unavailable-function', name, { name: name.text, replacement: native.replacement })

  // In a selector, the argument of another function receives a value.
  const isArgument = place === 'selector' && !check.query.selectors.includes(term)
  const onlyAs = native && findFunctionPlace(native, check.series)
  if (onlyAs && !isArgument && onlyAs !== place)
    check.report('unavailable-function', name, { name: native.spelling ?? name.text, onlyAs })
  return native
}

type CompoundTerm = Extract<CqlTerm, { readonly items: readonly CqlTerm[] }>

export const hasPlaceholderTerm = (terms: readonly CqlTerm[]): boolean =>
  terms.some(({ kind }) => kind === 'placeholder')

function validateTuple(check: QueryCheck, term: CompoundTerm, receiver: Receiver): void {
  const { items } = term
  const { name, type } = receiver
  // A tuple can also fill a user-defined type by position.
  if (type.kind === 'user' || hasPlaceholderTerm(items)) return
  if (type.kind !== 'tuple') {
    if (items.length === 1) validateValue(check, items[0]!, receiver)
    else check.report('wrong-type', term, receiver)
  } else if (items.length > type.parameters.length)
    check.report('element-count', term, { name, counts: [items.length, type.parameters.length] })
  else for (const [i, item] of items.entries()) validateValue(check, item, { name, type: type.parameters[i]! })
}

function validateFields(check: QueryCheck, term: CqlTerm & { kind: 'fields' }, receiver: Receiver): void {
  if (receiver.type.kind !== 'user') check.report('wrong-type', term, receiver)
  for (const [i, field] of receiver.type.kind === 'user' ? term.names.entries() : []) {
    const fieldReceiver = resolveField(check, field, receiver)
    if (fieldReceiver) validateValue(check, term.items[i]!, fieldReceiver)
  }
}

function validateCollection(check: QueryCheck, term: CompoundTerm, receiver: Receiver): void {
  const { kind, items } = term
  const { name, type } = receiver
  const { dimensions, parameters } = type
  // `{}` and `{0}` are also the placeholders of format strings.
  const isFormat = type.kind === 'native' && items.length === 1 && term.end - term.start === 3
  if (hasPlaceholderTerm(items) || (kind === 'set' && (isFormat || (items.length === 0 && type.name !== 'list'))))
    return

  // A vector is written as a list, with exactly as many items as it has dimensions.
  if (kind !== (dimensions === undefined ? type.name : 'list') || parameters.length === 0)
    check.report('wrong-type', term, receiver)
  else if (dimensions !== undefined && items.length !== dimensions)
    check.report('element-count', term, { name, counts: [items.length, dimensions] })
  else
    for (const [i, item] of items.entries()) {
      if (dimensions === undefined && (item.kind === 'marker' || item.kind === 'null'))
        check.report(`${item.kind}-in-collection`, item, receiver)
      // The items of a map alternate between keys and values, like its two type parameters.
      validateValue(check, item, { name, type: parameters[i % parameters.length]! })
    }
}

/** Returns a field of a user-defined type, and reports it if the type is known and lacks it. */
export function resolveField(check: QueryCheck, field: CqlToken, { name, type }: Receiver): Receiver | undefined {
  if (type.kind !== 'user' && type.kind !== 'other')
    check.report('unsupported-operation', field, { name, type, keyword: 'fields' })
  const fields = type.kind === 'user' ? check.table.types.get(type.name) : undefined
  const found = fields?.find(candidate => candidate.name === field.text)
  if (found) return { name: `${name}.${found.name}`, type: found.type }
  const others = fields?.map(candidate => candidate.name)
  if (others)
    check.report('unknown-field', field, {
      name: field.text,
      type,
      others,
      replacement: suggestIdentifier(field.text, others),
    })
  return undefined
}

/** Validates `column`, `column[element]` or `column.field`, and returns what receives a value there. */
export function resolveTarget(check: QueryCheck, { column, element, field }: CqlTarget): Receiver | undefined {
  const name = column.text
  const type = getColumnType(check, name)
  if (field) return resolveField(check, field, { name, type })
  if (!element) return { name, type }
  if (type.kind !== 'collection') {
    if (type.kind !== 'other') check.report('unsupported-operation', column, { name, type, keyword: '[…]' })
    return undefined
  }
  validateValue(check, element, { name, type: type.name === 'list' ? intType : type.parameters[0]! })
  return { name, type: type.parameters.at(-1)! }
}

/** A clustering column may be empty, and so may the parts of a partition key with several columns. */
export function validateKeyValue({ table, report }: QueryCheck, name: string, value: CqlTerm): void {
  const isEmpty =
    value.kind === 'constant' &&
    (value.token.kind === 'string' ? value.token.text === '' : /^0x$/i.test(value.token.text))
  if (isEmpty && table.partitionKey.join() === name) report('empty-key', value, { name })
}
