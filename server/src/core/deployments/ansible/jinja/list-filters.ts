/** Jinja filters for lists: sorting, selection, set operations and aggregation. */

import { groupBy } from '../../../collections/group-by.ts'
import {
  defineJinjaFilter,
  getJinjaArgument,
  type JinjaEvaluationContext,
  type JinjaFilter,
} from './evaluation-context.ts'
import { evaluateJinjaAttribute, evaluateJinjaSubscript } from './member-access.ts'
import { joinJinjaValues } from './methods.ts'
import { applyJinjaArithmetic, compareJinjaValues } from './operators.ts'
import { findJinjaTest } from './tests.ts'
import {
  containsUnknownJinjaValue,
  createJinjaInteger,
  createJinjaList,
  createJinjaString,
  isIndeterminateJinjaValue,
  isJinjaTruthy,
  type JinjaCallArguments,
  type JinjaValue,
  jinjaBooleanValue,
  jinjaUndefinedValue,
  jinjaUnknownValue,
  toPythonNumber,
} from './value.ts'

export type JinjaListFilter = (
  items: readonly JinjaValue[],
  args: JinjaCallArguments,
  context: JinjaEvaluationContext,
) => JinjaValue

/** Returns the items that Python iterates over. Returns undefined if the value is unknown or not iterable. */
export function getIterableItems(value: JinjaValue): readonly JinjaValue[] | undefined {
  if (isIndeterminateJinjaValue(value)) return undefined
  if (value.kind === 'list') return value.items
  if (value.kind === 'text') return [...value.text].map(char => createJinjaString(char, value.span))
  if (value.kind === 'dictionary')
    return [...value.entries.keys()].map(key => value.keys?.get(key) ?? createJinjaString(key))
  return value.kind === 'thing' ? value.names?.().map(name => createJinjaString(name)) : undefined
}

export const defineJinjaListFilter =
  (filter: JinjaListFilter): JinjaFilter =>
  (value, args, context) => {
    const items = getIterableItems(value)
    return items ? filter(items, args, context) : jinjaUnknownValue
  }

/** Resolves a dotted path, such as `a.b` in `map(attribute='a.b')`. */
export function resolveJinjaAttributePath(value: JinjaValue, path: JinjaValue | undefined): JinjaValue {
  if (path?.kind === 'whole') return evaluateJinjaSubscript(value, path)
  if (path?.kind !== 'text') return jinjaUnknownValue
  return path.text
    .split('.')
    .reduce(
      (target: JinjaValue, name) =>
        /^\d+$/.test(name)
          ? evaluateJinjaSubscript(target, createJinjaInteger(BigInt(name)))
          : getEntryOrAttribute(target, name),
      value,
    )
}

const getEntryOrAttribute = (target: JinjaValue, name: string): JinjaValue =>
  target.kind === 'dictionary'
    ? (target.entries.get(name) ?? jinjaUndefinedValue)
    : evaluateJinjaAttribute(target, name)

export const dropJinjaArguments = (args: JinjaCallArguments, count: number): JinjaCallArguments => ({
  ...args,
  positional: args.positional.slice(count),
})

/**
 * Creates `select`, `reject`, `selectattr` or `rejectattr`. The result is unknown if the test is unknown for any item.
 */
const createSelectFilter =
  (byAttribute: boolean, expected: boolean): JinjaListFilter =>
  (items, args) => {
    const [attribute, ...afterAttribute] = args.positional
    const [name, ...testArgs] = byAttribute ? afterAttribute : args.positional
    const test = name?.kind === 'text' ? findJinjaTest(name.text) : undefined
    if (name && !test) return jinjaUnknownValue
    const results = items.map(item => {
      const value = byAttribute ? resolveJinjaAttributePath(item, attribute) : item
      return test ? test(value, { positional: testArgs, named: args.named }) : isJinjaTruthy(value)
    })
    return results.includes(undefined)
      ? jinjaUnknownValue
      : createJinjaList(items.filter((_, i) => results[i] === expected))
  }

const sortItems: JinjaListFilter = (items, args) => {
  const attribute = getJinjaArgument(args, 2, 'attribute')
  const isReversed = isJinjaTruthy(getJinjaArgument(args, 0, 'reverse') ?? createJinjaInteger(0))
  const isCaseSensitive = isJinjaTruthy(getJinjaArgument(args, 1, 'case_sensitive') ?? createJinjaInteger(0))
  if (isReversed === undefined || isCaseSensitive === undefined) return jinjaUnknownValue
  const keyed = items.map(item => {
    const key = attribute ? resolveJinjaAttributePath(item, attribute) : item
    return { item, key: key.kind === 'text' && !isCaseSensitive ? { ...key, text: key.text.toLowerCase() } : key }
  })
  let isKnown = keyed.every(({ key }) => !containsUnknownJinjaValue(key))
  const ordered = keyed.sort((a, b) => {
    const order = compareJinjaValues(a.key, b.key)
    if (order === undefined) isKnown = false
    return (isReversed ? -1 : 1) * (order ?? 0)
  })
  return isKnown || items.length < 2 ? createJinjaList(ordered.map(({ item }) => item)) : jinjaUnknownValue
}

/** Removes duplicates, keeping the first occurrence of each item. */
function deduplicate(items: readonly JinjaValue[]): readonly JinjaValue[] | undefined {
  if (items.some(containsUnknownJinjaValue)) return undefined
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
  items ? createJinjaList(items) : jinjaUnknownValue

const createSetFilter =
  (combine: (items: readonly JinjaValue[], others: readonly JinjaValue[]) => readonly JinjaValue[]): JinjaListFilter =>
  (items, { positional: [other] }) => {
    const others = other && getIterableItems(other)
    if (!others || [...items, ...others].some(containsUnknownJinjaValue)) return jinjaUnknownValue
    return toListOrUnknown(deduplicate(combine(items, others)))
  }

const createMembershipFilter = (keepsMembers: boolean) =>
  createSetFilter((items, others) => {
    const present = new Set(others.map(toEqualityKey))
    return items.filter(item => present.has(toEqualityKey(item)) === keepsMembers)
  })

const createMinMaxFilter =
  (isMax: boolean): JinjaListFilter =>
  (items, { named, positional }, context) => {
    if (positional.length > 0) return jinjaUnknownValue
    const sorted = sortItems(items, { positional: [jinjaBooleanValue(isMax)], named }, context)
    return sorted.kind === 'list' ? (sorted.items[0] ?? jinjaUndefinedValue) : jinjaUnknownValue
  }

/** Returns pairs of a value and the items that have it. Like sorting, grouping ignores case. */
const groupItems: JinjaListFilter = (items, args, context) => {
  const attribute = getJinjaArgument(args, 0, 'attribute')
  if (!attribute || args.positional.length + args.named.size > 1) return jinjaUnknownValue
  const sorted = sortItems(items, { positional: [], named: new Map([['attribute', attribute]]) }, context)
  const getKey = (item: JinjaValue) => resolveJinjaAttributePath(item, attribute)
  if (sorted.kind !== 'list' || items.map(getKey).some(containsUnknownJinjaValue)) return jinjaUnknownValue
  const groups = groupBy(sorted.items, item => toEqualityKey(getKey(item)).toLowerCase())
  return createJinjaList(
    [...groups.values()].map(group => {
      const pair = createJinjaList([getKey(group[0]!), createJinjaList(group)])
      return pair.kind === 'list' ? { ...pair, fields: ['grouper', 'list'] } : pair
    }),
  )
}

const maxProductSize = 10_000

const multiplyLists: JinjaListFilter = (items, { positional, named }) => {
  const others = positional.length === 1 && named.size === 0 ? getIterableItems(positional[0]!) : undefined
  if (!others || items.length * others.length > maxProductSize) return jinjaUnknownValue
  return createJinjaList(items.flatMap(item => others.map(other => createJinjaList([item, other]))))
}

function flatten(items: readonly JinjaValue[], levels: number): readonly JinjaValue[] {
  return items.flatMap(item => (item.kind === 'list' && levels > 0 ? flatten(item.items, levels - 1) : [item]))
}

export const jinjaListFilters: { readonly [name: string]: JinjaFilter } = {
  list: defineJinjaListFilter(items => createJinjaList(items)),
  join: defineJinjaListFilter((items, args) => {
    const separator = getJinjaArgument(args, 0, 'd') ?? createJinjaString('')
    const attribute = getJinjaArgument(args, 1, 'attribute')
    if (separator.kind !== 'text') return jinjaUnknownValue
    return joinJinjaValues(attribute ? items.map(item => resolveJinjaAttributePath(item, attribute)) : items, separator)
  }),
  first: defineJinjaListFilter(items => items[0] ?? jinjaUndefinedValue),
  last: defineJinjaListFilter(items => items.at(-1) ?? jinjaUndefinedValue),
  reverse: defineJinjaFilter(value => {
    if (value.kind === 'text') return createJinjaString([...value.text].reverse().join(''), value.span)
    return toListOrUnknown(getIterableItems(value)?.toReversed())
  }),
  sort: defineJinjaListFilter(sortItems),
  unique: defineJinjaListFilter((items, { positional, named }) =>
    positional.length + named.size > 0 ? jinjaUnknownValue : toListOrUnknown(deduplicate(items)),
  ),
  groupby: defineJinjaListFilter(groupItems),
  product: defineJinjaListFilter(multiplyLists),
  select: defineJinjaListFilter(createSelectFilter(false, true)),
  reject: defineJinjaListFilter(createSelectFilter(false, false)),
  selectattr: defineJinjaListFilter(createSelectFilter(true, true)),
  rejectattr: defineJinjaListFilter(createSelectFilter(true, false)),
  /** `key | extract(container, further keys)` */
  extract: defineJinjaFilter((key, { positional: [container, moreKeys] }) => {
    if (!container) return jinjaUnknownValue
    const value = evaluateJinjaSubscript(container, key)
    if (!moreKeys || moreKeys.kind === 'nothing') return value
    return (moreKeys.kind === 'list' ? moreKeys.items : [moreKeys]).reduce(evaluateJinjaSubscript, value)
  }),
  sum: defineJinjaListFilter((items, args) => {
    const attribute = getJinjaArgument(args, 0, 'attribute')
    const values = attribute ? items.map(item => resolveJinjaAttributePath(item, attribute)) : items
    return values.reduce(
      (sum, value) => applyJinjaArithmetic('+', sum, value),
      getJinjaArgument(args, 1, 'start') ?? createJinjaInteger(0),
    )
  }),
  min: defineJinjaListFilter(createMinMaxFilter(false)),
  max: defineJinjaListFilter(createMinMaxFilter(true)),
  union: defineJinjaListFilter(createSetFilter((items, others) => [...items, ...others])),
  intersect: defineJinjaListFilter(createMembershipFilter(true)),
  difference: defineJinjaListFilter(createMembershipFilter(false)),
  flatten: defineJinjaListFilter((items, args) => {
    const levels = getJinjaArgument(args, 0, 'levels')
    return createJinjaList(
      flatten(items, levels?.kind === 'whole' ? Number(levels.value) : Number.POSITIVE_INFINITY).filter(
        item => item.kind !== 'nothing',
      ),
    )
  }),
  zip: defineJinjaListFilter((items, { positional, named }) => {
    const others = positional.map(getIterableItems)
    if (named.size > 0 || others.includes(undefined)) return jinjaUnknownValue
    const lists = [items, ...(others as (readonly JinjaValue[])[])]
    const count = Math.min(...lists.map(list => list.length))
    return createJinjaList(items.slice(0, count).map((_, i) => createJinjaList(lists.map(list => list[i]!))))
  }),
  batch: defineJinjaListFilter((items, { positional: [size, fill] }) => {
    if (size?.kind !== 'whole' || size.value < 1n || fill) return jinjaUnknownValue
    const count = Number(size.value)
    return createJinjaList(
      Array.from({ length: Math.ceil(items.length / count) }, (_, i) =>
        createJinjaList(items.slice(i * count, (i + 1) * count)),
      ),
    )
  }),
}
