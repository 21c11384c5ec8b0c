/** Jinja's and Ansible's filters that templates of Cassandra and WireGuard use. Any other gives something unknown. */
import { argument, type Filter, known, paidFor } from './filter.ts'
import { dictionaryFilters } from './filters-of-dictionaries.ts'
import { attributePath, type ListFilter, listFilters, ofItems, withoutFirst } from './filters-of-lists.ts'
import { textFilters } from './filters-of-texts.ts'
import { writtenOut } from './python-text.ts'
import { isOpen, list, numberOf, text, truth, truthOf, undefinedValue, unknownValue, whole } from './value.ts'

/** `default(other)`, and `default(other, true)` for what is empty, too. */
const defaulted: Filter = (value, given) => {
  const other = argument(given, 0, 'default_value') ?? text('')
  if (value.kind === 'undefined') return other
  const alsoForEmpty = argument(given, 1, 'boolean')
  if (!alsoForEmpty || truthOf(alsoForEmpty) === false) return value
  const is = truthOf(value)
  if (is === undefined || truthOf(alsoForEmpty) === undefined) return unknownValue
  return is ? value : other
}

const toTruth = known(value => {
  if (value.kind === 'truth') return value
  if (value.kind === 'nothing') return value
  if (value.kind === 'text') return truth(/^(?:yes|on|1|true)$/i.test(value.text), value.at)
  const number = numberOf(value)
  return number === undefined ? unknownValue : truth(Number(number) === 1, value.at)
})

const toWhole = known((value, given) => {
  const number = numberOf(value)
  if (number !== undefined) return whole(typeof number === 'bigint' ? number : Math.trunc(number), value.at)
  const base = argument(given, 1, 'base')
  if (base && !(base.kind === 'whole' && base.value === 10n)) return unknownValue
  const written = value.kind === 'text' ? value.text.trim().replace(/(?<=\d)_(?=\d)/g, '') : ''
  if (/^[-+]?\d+$/.test(written)) return whole(BigInt(written.replace('+', '')), value.at)
  if (/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(written)) return whole(Math.trunc(Number(written)), value.at)
  return argument(given, 0, 'default') ?? whole(0)
})

const toFraction = known((value, given) => {
  const number = numberOf(value)
  const written = value.kind === 'text' ? value.text.trim() : ''
  if (number === undefined && !/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(written))
    return argument(given, 0, 'default') ?? { kind: 'fraction', value: 0 }
  return { kind: 'fraction', value: Number(number ?? written), at: value.at }
})

/** To the even neighbour, as Python does. */
const rounded = known((value, given) => {
  const number = numberOf(value)
  const precision = argument(given, 0, 'precision')
  const method = argument(given, 1, 'method')
  if (number === undefined || (precision && (precision.kind !== 'whole' || precision.value !== 0n))) return unknownValue
  if (typeof number === 'bigint') return whole(number, value.at)
  const how = method?.kind === 'text' ? method.text : 'common'
  const floor = Math.floor(number)
  const half = number - floor
  const up = how === 'ceil' ? half > 0 : how === 'common' && (half > 0.5 || (half === 0.5 && floor % 2 !== 0))
  return { kind: 'fraction', value: up ? floor + 1 : floor, at: value.at }
})

const absolute = known(value => {
  const number = numberOf(value)
  if (number === undefined) return unknownValue
  if (typeof number === 'bigint') return whole(number < 0n ? -number : number, value.at)
  return { kind: 'fraction', value: Math.abs(number), at: value.at }
})

/** `condition | ternary(yes, no, none)` */
const ternary = known((value, given) => {
  const none = argument(given, 2, 'none_val')
  if (value.kind === 'nothing' && none && none.kind !== 'nothing') return none
  const is = truthOf(value)
  const chosen = is ? argument(given, 0, 'true_val') : argument(given, 1, 'false_val')
  return is === undefined ? unknownValue : (chosen ?? unknownValue)
})

const toText = known(value => writtenOut(value) ?? unknownValue)

const length = known(value => {
  if (value.kind === 'text') return whole([...value.text].length)
  if (value.kind === 'list') return whole(value.items.length)
  if (value.kind === 'dictionary') return whole(value.entries.size)
  return value.kind === 'thing' ? whole(value.names().length) : unknownValue
})

/** `%s` and `%d` with the values behind it. */
const formatted = known((value, { positional, named }) => {
  if (value.kind !== 'text' || named.size > 0) return unknownValue
  let next = 0
  let isFollowed = true
  const filled = value.text.replace(/%(?:(%)|(0?)(\d{0,3})([sd])|)/g, (...found) => {
    const [, percent, zero, width, kind] = found
    if (percent) return '%'
    const given = positional[next++]
    const number = given && numberOf(given)
    const written = kind === 's' ? given && writtenOut(given)?.text : number?.toString()
    if (!given || isOpen(given) || written === undefined || typeof number === 'number') isFollowed = false
    return String(written).padStart(Number(width), zero && kind === 'd' ? '0' : ' ')
  })
  return isFollowed && next === positional.length ? text(filled, value.at) : unknownValue
})

const mapped: ListFilter = (items, given, evaluation) => {
  const attribute = given.named.get('attribute')
  if (attribute) {
    const otherwise = given.named.get('default')
    return list(
      items.map(item => {
        const value = attributePath(item, attribute)
        return value.kind === 'undefined' && otherwise ? otherwise : value
      }),
    )
  }
  const [name] = given.positional
  const filter = name?.kind === 'text' ? filterCalled(name.text) : undefined
  if (!filter) return unknownValue
  return list(
    items.map(item =>
      --evaluation.budget.steps < 0
        ? unknownValue
        : paidFor(filter(item, withoutFirst(given, 1), evaluation), evaluation.budget),
    ),
  )
}

function filterCalled(name: string): Filter | undefined {
  const short = name.replace(/^ansible\.builtin\./, '')
  return Object.hasOwn(filters, short) ? filters[short] : undefined
}

const general: { readonly [name: string]: Filter } = {
  default: defaulted,
  d: defaulted,
  mandatory: value => (value.kind === 'undefined' ? undefinedValue : value),
  bool: toTruth,
  int: toWhole,
  float: toFraction,
  round: rounded,
  abs: absolute,
  string: toText,
  ternary,
  length,
  count: length,
  format: formatted,
  safe: value => value,
}

export const filters: { readonly [name: string]: Filter } = {
  ...general,
  ...textFilters,
  ...listFilters,
  ...dictionaryFilters,
  map: ofItems(mapped),
}
