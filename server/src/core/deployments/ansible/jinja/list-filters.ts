/** Jinja filters for lists: sorting, selection, set operations and aggregation. */

import { defineFilter, type EvaluationContext, getArgument, type JinjaFilter } from './evaluation-context.ts'
import { getAttribute, getItem } from './member-access.ts'
import { joinValues } from './methods.ts'
import { applyArithmetic, compareValues } from './operators.ts'
import { jinjaTests } from './tests.ts'
import {
  type CallArguments,
  containsUnknown,
  integerValue,
  isIndeterminate,
  isTruthy,
  type JinjaValue,
  listValue,
  stringValue,
  toPythonNumber,
  undefinedValue,
  unknownValue,
} from './value.ts'

export type ListFilter = (items: readonly JinjaValue[], args: CallArguments, context: EvaluationContext) => JinjaValue

/** Returns the items that Python iterates over. Returns undefined if the value is unknown or not iterable. */
export function getIterableItems(value: JinjaValue): readonly JinjaValue[] | undefined {
  if (isIndeterminate(value)) return undefined
  if (value.kind === 'list') return value.items
  if (value.kind === 'text') return [...value.text].map(char => stringValue(char, value.span))
  if (value.kind === 'dictionary') return [...value.entries.keys()].map(key => value.keys?.get(key) ?? stringValue(key))
  return value.kind === 'thing' ? value.names().map(name => stringValue(name)) : undefined
}

export const defineListFilter =
  (filter: ListFilter): JinjaFilter =>
  (value, args, context) => {
    const items = getIterableItems(value)
    return items ? filter(items, args, context) : unknownValue
  }

/** Resolves a dotted path, such as `a.b` in `map(attribute='a.b')`. */
export function resolveAttributePath(value: JinjaValue, path: JinjaValue | undefined): JinjaValue {
  if (path?.kind === 'whole') return getItem(value, path)
  if (path?.kind !== 'text') return unknownValue
  return path.text
    .split('.')
    .reduce(
      (target: JinjaValue, name) =>
        /^\d+$/.test(name) ? getItem(target, integerValue(BigInt(name))) : getEntryOrAttribute(target, name),
      value,
    )
}

const getEntryOrAttribute = (target: JinjaValue, name: string): JinjaValue =>
  target.kind === 'dictionary' ? (target.entries.get(name) ?? undefinedValue) : getAttribute(target, name)

export const dropArguments = (args: CallArguments, count: number): CallArguments => ({
  ...args,
  positional: args.positional.slice(count),
})

/**
 * Creates `select`, `reject`, `selectattr` or `rejectattr`. The result is unknown if the test is unknown for any item.
 */
const createSelectFilter =
  (byAttribute: boolean, expected: boolean): ListFilter =>
  (items, args) => {
    const [attribute, ...afterAttribute] = args.positional
    const [name, ...testArgs] = byAttribute ? afterAttribute : args.positional
    const test = name?.kind === 'text' && Object.hasOwn(jinjaTests, name.text) ? jinjaTests[name.text] : undefined
    if (name && !test) return unknownValue
    const results = items.map(item => {
      const value = byAttribute ? resolveAttributePath(item, attribute) : item
      return test ? test(value, { positional: testArgs, named: args.named }) : isTruthy(value)
    })
    return results.includes(undefined) ? unknownValue : listValue(items.filter((_, i) => results[i] === expected))
  }

const sortItems: ListFilter = (items, args) => {
  const attribute = getArgument(args, 2, 'attribute')
  const isReversed = isTruthy(getArgument(args, 0, 'reverse') ?? integerValue(0))
  const isCaseSensitive = isTruthy(getArgument(args, 1, 'case_sensitive') ?? integerValue(0))
  if (isReversed === undefined || isCaseSensitive === undefined) return unknownValue
  const keyed = items.map(item => {
    const key = attribute ? resolveAttributePath(item, attribute) : item
    return { item, key: key.kind === 'text' && !isCaseSensitive ? { ...key, text: key.text.toLowerCase() } : key }
  })
  let isKnown = keyed.every(({ key }) => !containsUnknown(key))
  const ordered = keyed.sort((a, b) => {
    const order = compareValues(a.key, b.key)
    if (order === undefined) isKnown = false
    return (isReversed ? -1 : 1) * (order ?? 0)
  })
  return isKnown || items.length < 2 ? listValue(ordered.map(({ item }) => item)) : unknownValue
}

/** Removes duplicates, keeping the first occurrence of each item. */
function deduplicate(items: readonly JinjaValue[]): readonly JinjaValue[] | undefined {
  if (items.some(containsUnknown)) return undefined
  const seen = new Set<string>()
  return items.filter(item => seen.size < seen.add(toEqualityKey(item)).size)
}

/** Returns a key that is equal for known values that Python considers equal. */
function toEqualityKey(value: JinjaValue): string {
  if (value.kind === 'text') return JSON.stringify(value.text)
  if (value.kind === 'list') return `[${value.items.map(toEqualityKey)}]`
  if (value.kind !== 'dictionary') return String(toPythonNumber(value))
  return `{${[...value.entries].map(([key, item]) => JSON.stringify(key) + toEqualityKey(item)).sort()}}`
}

const toListOrUnknown = (items: readonly JinjaValue[] | undefined): JinjaValue =>
  items ? listValue(items) : unknownValue

const createSetFilter =
  (combine: (items: readonly JinjaValue[], others: readonly JinjaValue[]) => readonly JinjaValue[]): ListFilter =>
  (items, { positional: [other] }) => {
    const others = other && getIterableItems(other)
    if (!others || [...items, ...others].some(containsUnknown)) return unknownValue
    return toListOrUnknown(deduplicate(combine(items, others)))
  }

const createMembershipFilter = (keepsMembers: boolean) =>
  createSetFilter((items, others) => {
    const present = new Set(others.map(toEqualityKey))
    return items.filter(item => present.has(toEqualityKey(item)) === keepsMembers)
  })

const createMinMaxFilter =
  (sign: 1 | -1): ListFilter =>
  (items, { named, positional }) => {
    if (named.size > 0 || positional.length > 0) return unknownValue
    const sorted = sortItems(
      items,
      { positional: [], named: new Map() },
      { lookup: () => unknownValue, budget: { steps: 0, depth: 0 } },
    )
    return sorted.kind === 'list' ? (sorted.items.at(sign === 1 ? -1 : 0) ?? undefinedValue) : unknownValue
  }

function flatten(items: readonly JinjaValue[], levels: number): readonly JinjaValue[] {
  return items.flatMap(item => (item.kind === 'list' && levels > 0 ? flatten(item.items, levels - 1) : [item]))
}

export const listFilters: { readonly [name: string]: JinjaFilter } = {
  list: defineListFilter(items => listValue(items)),
  join: defineListFilter((items, args) => {
    const separator = getArgument(args, 0, 'd') ?? stringValue('')
    const attribute = getArgument(args, 1, 'attribute')
    if (separator.kind !== 'text') return unknownValue
    return joinValues(attribute ? items.map(item => resolveAttributePath(item, attribute)) : items, separator)
  }),
  first: defineListFilter(items => items[0] ?? undefinedValue),
  last: defineListFilter(items => items.at(-1) ?? undefinedValue),
  reverse: defineFilter(value => {
    if (value.kind === 'text') return stringValue([...value.text].reverse().join(''), value.span)
    return toListOrUnknown(getIterableItems(value)?.toReversed())
  }),
  sort: defineListFilter(sortItems),
  unique: defineListFilter(items => toListOrUnknown(deduplicate(items))),
  select: defineListFilter(createSelectFilter(false, true)),
  reject: defineListFilter(createSelectFilter(false, false)),
  selectattr: defineListFilter(createSelectFilter(true, true)),
  rejectattr: defineListFilter(createSelectFilter(true, false)),
  /** `key | extract(container, further keys)` */
  extract: defineFilter((key, { positional: [container, moreKeys] }) => {
    if (!container) return unknownValue
    const value = getItem(container, key)
    if (!moreKeys || moreKeys.kind === 'nothing') return value
    return (moreKeys.kind === 'list' ? moreKeys.items : [moreKeys]).reduce(getItem, value)
  }),
  sum: defineListFilter((items, args) => {
    const attribute = getArgument(args, 0, 'attribute')
    const values = attribute ? items.map(item => resolveAttributePath(item, attribute)) : items
    return values.reduce(
      (sum, value) => applyArithmetic('+', sum, value),
      getArgument(args, 1, 'start') ?? integerValue(0),
    )
  }),
  min: defineListFilter(createMinMaxFilter(-1)),
  max: defineListFilter(createMinMaxFilter(1)),
  union: defineListFilter(createSetFilter((items, others) => [...items, ...others])),
  intersect: defineListFilter(createMembershipFilter(true)),
  difference: defineListFilter(createMembershipFilter(false)),
  flatten: defineListFilter((items, args) => {
    const levels = getArgument(args, 0, 'levels')
    return listValue(
      flatten(items, levels?.kind === 'whole' ? Number(levels.value) : 50).filter(item => item.kind !== 'nothing'),
    )
  }),
  zip: defineListFilter((items, { positional, named }) => {
    const others = positional.map(getIterableItems)
    if (named.size > 0 || others.includes(undefined)) return unknownValue
    const lists = [items, ...(others as (readonly JinjaValue[])[])]
    const count = Math.min(...lists.map(list => list.length))
    return listValue(items.slice(0, count).map((_, i) => listValue(lists.map(list => list[i]!))))
  }),
  batch: defineListFilter((items, { positional: [size, fill] }) => {
    if (size?.kind !== 'whole' || size.value < 1n || fill) return unknownValue
    const count = Number(size.value)
    return listValue(
      Array.from({ length: Math.ceil(items.length / count) }, (_, i) =>
        listValue(items.slice(i * count, (i + 1) * count)),
      ),
    )
  }),
}
