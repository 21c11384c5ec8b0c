/** Filters of lists: order, choice, and what is done to each. */
import { attributeOf, itemOf } from './access.ts'
import { argument, type Evaluation, type Filter, known } from './filter.ts'
import { joinValues } from './methods.ts'
import { arithmetic, orderOf } from './operators.ts'
import { tests } from './tests.ts'
import {
  type Given,
  holdsUnknown,
  isOpen,
  list,
  numberOf,
  text,
  truthOf,
  undefinedValue,
  unknownValue,
  type Value,
  whole,
} from './value.ts'

export type ListFilter = (items: readonly Value[], given: Given, evaluation: Evaluation) => Value

/** What Python goes through; undefined for what it does not, and for what is not known. */
export function itemsOf(value: Value): readonly Value[] | undefined {
  if (isOpen(value)) return undefined
  if (value.kind === 'list') return value.items
  if (value.kind === 'text') return [...value.text].map(one => text(one, value.at))
  if (value.kind === 'dictionary') return [...value.entries.keys()].map(key => value.keys?.get(key) ?? text(key))
  return value.kind === 'thing' ? value.names().map(name => text(name)) : undefined
}

export const ofItems =
  (filter: ListFilter): Filter =>
  (value, given, evaluation) => {
    const items = itemsOf(value)
    return items ? filter(items, given, evaluation) : unknownValue
  }

/** `a.b` in `map(attribute='a.b')` */
export function attributePath(value: Value, path: Value | undefined): Value {
  if (path?.kind === 'whole') return itemOf(value, path)
  if (path?.kind !== 'text') return unknownValue
  return path.text
    .split('.')
    .reduce(
      (of: Value, name) => (/^\d+$/.test(name) ? itemOf(of, whole(BigInt(name))) : entryOrAttribute(of, name)),
      value,
    )
}

const entryOrAttribute = (of: Value, name: string): Value =>
  of.kind === 'dictionary' ? (of.entries.get(name) ?? undefinedValue) : attributeOf(of, name)

export const withoutFirst = (given: Given, count: number): Given => ({
  ...given,
  positional: given.positional.slice(count),
})

/** `select`, `reject`, `selectattr`, `rejectattr`: unknown when one item's answer is. */
const chosen =
  (ofAttribute: boolean, wanted: boolean): ListFilter =>
  (items, given) => {
    const [attribute, ...others] = given.positional
    const [name, ...rest] = ofAttribute ? others : given.positional
    const test = name?.kind === 'text' && Object.hasOwn(tests, name.text) ? tests[name.text] : undefined
    if (name && !test) return unknownValue
    const answers = items.map(item => {
      const value = ofAttribute ? attributePath(item, attribute) : item
      return test ? test(value, { positional: rest, named: given.named }) : truthOf(value)
    })
    return answers.includes(undefined) ? unknownValue : list(items.filter((_, i) => answers[i] === wanted))
  }

const sorted: ListFilter = (items, given) => {
  const attribute = argument(given, 2, 'attribute')
  const isReversed = truthOf(argument(given, 0, 'reverse') ?? whole(0))
  const isExact = truthOf(argument(given, 1, 'case_sensitive') ?? whole(0))
  if (isReversed === undefined || isExact === undefined) return unknownValue
  const keyed = items.map(item => {
    const key = attribute ? attributePath(item, attribute) : item
    return { item, key: key.kind === 'text' && !isExact ? { ...key, text: key.text.toLowerCase() } : key }
  })
  let isKnown = keyed.every(({ key }) => !holdsUnknown(key))
  const ordered = keyed.sort((a, b) => {
    const order = orderOf(a.key, b.key)
    if (order === undefined) isKnown = false
    return (isReversed ? -1 : 1) * (order ?? 0)
  })
  return isKnown || items.length < 2 ? list(ordered.map(({ item }) => item)) : unknownValue
}

/** In the order of their first appearance. */
function withoutRepeats(items: readonly Value[]): readonly Value[] | undefined {
  if (items.some(holdsUnknown)) return undefined
  const seen = new Set<string>()
  return items.filter(item => seen.size < seen.add(identityOf(item)).size)
}

/** Equal for known values that Python takes for equal. */
function identityOf(value: Value): string {
  if (value.kind === 'text') return JSON.stringify(value.text)
  if (value.kind === 'list') return `[${value.items.map(identityOf)}]`
  if (value.kind !== 'dictionary') return String(numberOf(value))
  return `{${[...value.entries].map(([key, item]) => JSON.stringify(key) + identityOf(item)).sort()}}`
}

const listOrUnknown = (items: readonly Value[] | undefined): Value => (items ? list(items) : unknownValue)

const withOther =
  (combine: (items: readonly Value[], others: readonly Value[]) => readonly Value[]): ListFilter =>
  (items, { positional: [other] }) => {
    const others = other && itemsOf(other)
    if (!others || [...items, ...others].some(holdsUnknown)) return unknownValue
    return listOrUnknown(withoutRepeats(combine(items, others)))
  }

const byPresence = (isWanted: boolean) =>
  withOther((items, others) => {
    const present = new Set(others.map(identityOf))
    return items.filter(item => present.has(identityOf(item)) === isWanted)
  })

const extreme =
  (sign: 1 | -1): ListFilter =>
  (items, { named, positional }) => {
    if (named.size > 0 || positional.length > 0) return unknownValue
    const all = sorted(
      items,
      { positional: [], named: new Map() },
      { lookup: () => unknownValue, budget: { steps: 0, depth: 0 } },
    )
    return all.kind === 'list' ? (all.items.at(sign === 1 ? -1 : 0) ?? undefinedValue) : unknownValue
  }

function flattened(items: readonly Value[], levels: number): readonly Value[] {
  return items.flatMap(item => (item.kind === 'list' && levels > 0 ? flattened(item.items, levels - 1) : [item]))
}

export const listFilters: { readonly [name: string]: Filter } = {
  list: ofItems(items => list(items)),
  join: ofItems((items, given) => {
    const separator = argument(given, 0, 'd') ?? text('')
    const attribute = argument(given, 1, 'attribute')
    if (separator.kind !== 'text') return unknownValue
    return joinValues(attribute ? items.map(item => attributePath(item, attribute)) : items, separator)
  }),
  first: ofItems(items => items[0] ?? undefinedValue),
  last: ofItems(items => items.at(-1) ?? undefinedValue),
  reverse: known(value => {
    if (value.kind === 'text') return text([...value.text].reverse().join(''), value.at)
    return listOrUnknown(itemsOf(value)?.toReversed())
  }),
  sort: ofItems(sorted),
  unique: ofItems(items => listOrUnknown(withoutRepeats(items))),
  select: ofItems(chosen(false, true)),
  reject: ofItems(chosen(false, false)),
  selectattr: ofItems(chosen(true, true)),
  rejectattr: ofItems(chosen(true, false)),
  /** `key | extract(container, further keys)` */
  extract: known((key, { positional: [container, further] }) => {
    if (!container) return unknownValue
    const value = itemOf(container, key)
    if (!further || further.kind === 'nothing') return value
    return (further.kind === 'list' ? further.items : [further]).reduce(itemOf, value)
  }),
  sum: ofItems((items, given) => {
    const attribute = argument(given, 0, 'attribute')
    const values = attribute ? items.map(item => attributePath(item, attribute)) : items
    return values.reduce((sum, value) => arithmetic('+', sum, value), argument(given, 1, 'start') ?? whole(0))
  }),
  min: ofItems(extreme(-1)),
  max: ofItems(extreme(1)),
  union: ofItems(withOther((items, others) => [...items, ...others])),
  intersect: ofItems(byPresence(true)),
  difference: ofItems(byPresence(false)),
  flatten: ofItems((items, given) => {
    const levels = argument(given, 0, 'levels')
    return list(
      flattened(items, levels?.kind === 'whole' ? Number(levels.value) : 50).filter(item => item.kind !== 'nothing'),
    )
  }),
  zip: ofItems((items, { positional, named }) => {
    const others = positional.map(itemsOf)
    if (named.size > 0 || others.includes(undefined)) return unknownValue
    const all = [items, ...(others as (readonly Value[])[])]
    const count = Math.min(...all.map(each => each.length))
    return list(items.slice(0, count).map((_, i) => list(all.map(each => each[i]!))))
  }),
  batch: ofItems((items, { positional: [size, fill] }) => {
    if (size?.kind !== 'whole' || size.value < 1n || fill) return unknownValue
    const count = Number(size.value)
    return list(
      Array.from({ length: Math.ceil(items.length / count) }, (_, i) => list(items.slice(i * count, (i + 1) * count))),
    )
  }),
}
