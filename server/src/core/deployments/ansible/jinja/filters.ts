/** The Jinja and Ansible filters that Cassandra and WireGuard templates use. Any other filter evaluates to unknown. */

import { dictFilters } from './dict-filters.ts'
import { chargeForSize, defineFilter, getArgument, type JinjaFilter } from './evaluation-context.ts'
import { defineListFilter, dropArguments, type ListFilter, listFilters, resolveAttributePath } from './list-filters.ts'
import { toStringValue } from './python-format.ts'
import { stringFilters } from './string-filters.ts'
import {
  booleanValue,
  integerValue,
  isIndeterminate,
  isTruthy,
  listValue,
  stringValue,
  toPythonNumber,
  undefinedValue,
  unknownValue,
} from './value.ts'

/** `default(other)` replaces an undefined value; `default(other, true)` also replaces a falsy one. */
const defaultFilter: JinjaFilter = (value, args) => {
  const fallback = getArgument(args, 0, 'default_value') ?? stringValue('')
  if (value.kind === 'undefined') return fallback
  const replacesFalsy = getArgument(args, 1, 'boolean')
  if (!replacesFalsy || isTruthy(replacesFalsy) === false) return value
  const truthy = isTruthy(value)
  if (truthy === undefined || isTruthy(replacesFalsy) === undefined) return unknownValue
  return truthy ? value : fallback
}

const boolFilter = defineFilter(value => {
  if (value.kind === 'truth') return value
  if (value.kind === 'nothing') return value
  if (value.kind === 'text') return booleanValue(/^(?:yes|on|1|true)$/i.test(value.text), value.span)
  const number = toPythonNumber(value)
  return number === undefined ? unknownValue : booleanValue(Number(number) === 1, value.span)
})

const intFilter = defineFilter((value, args) => {
  const number = toPythonNumber(value)
  if (number !== undefined) return integerValue(typeof number === 'bigint' ? number : Math.trunc(number), value.span)
  const base = getArgument(args, 1, 'base')
  if (base && !(base.kind === 'whole' && base.value === 10n)) return unknownValue
  const text = value.kind === 'text' ? value.text.trim().replace(/(?<=\d)_(?=\d)/g, '') : ''
  if (/^[-+]?\d+$/.test(text)) return integerValue(BigInt(text.replace('+', '')), value.span)
  if (/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text))
    return integerValue(Math.trunc(Number(text)), value.span)
  return getArgument(args, 0, 'default') ?? integerValue(0)
})

const floatFilter = defineFilter((value, args) => {
  const number = toPythonNumber(value)
  const text = value.kind === 'text' ? value.text.trim() : ''
  if (number === undefined && !/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text))
    return getArgument(args, 0, 'default') ?? { kind: 'fraction', value: 0 }
  return { kind: 'fraction', value: Number(number ?? text), span: value.span }
})

/** Rounds half to even, as Python does. */
const roundFilter = defineFilter((value, args) => {
  const number = toPythonNumber(value)
  const precision = getArgument(args, 0, 'precision')
  const method = getArgument(args, 1, 'method')
  if (number === undefined || (precision && (precision.kind !== 'whole' || precision.value !== 0n))) return unknownValue
  if (typeof number === 'bigint') return integerValue(number, value.span)
  const mode = method?.kind === 'text' ? method.text : 'common'
  const floor = Math.floor(number)
  const fraction = number - floor
  const roundsUp =
    mode === 'ceil' ? fraction > 0 : mode === 'common' && (fraction > 0.5 || (fraction === 0.5 && floor % 2 !== 0))
  return { kind: 'fraction', value: roundsUp ? floor + 1 : floor, span: value.span }
})

const absFilter = defineFilter(value => {
  const number = toPythonNumber(value)
  if (number === undefined) return unknownValue
  if (typeof number === 'bigint') return integerValue(number < 0n ? -number : number, value.span)
  return { kind: 'fraction', value: Math.abs(number), span: value.span }
})

/** `condition | ternary(yes, no, none)` */
const ternary = defineFilter((value, args) => {
  const none = getArgument(args, 2, 'none_val')
  if (value.kind === 'nothing' && none && none.kind !== 'nothing') return none
  const truthy = isTruthy(value)
  const branch = truthy ? getArgument(args, 0, 'true_val') : getArgument(args, 1, 'false_val')
  return truthy === undefined ? unknownValue : (branch ?? unknownValue)
})

const stringFilter = defineFilter(value => toStringValue(value) ?? unknownValue)

const length = defineFilter(value => {
  if (value.kind === 'text') return integerValue([...value.text].length)
  if (value.kind === 'list') return integerValue(value.items.length)
  if (value.kind === 'dictionary') return integerValue(value.entries.size)
  return value.kind === 'thing' ? integerValue(value.names().length) : unknownValue
})

/** Replaces `%s` and `%d` with the filter's arguments. */
const formatFilter = defineFilter((value, { positional, named }) => {
  if (value.kind !== 'text' || named.size > 0) return unknownValue
  let argIndex = 0
  let isSupported = true
  const formatted = value.text.replace(/%(?:(%)|(0?)(\d{0,3})([sd])|)/g, (...match) => {
    const [, percent, zero, width, kind] = match
    if (percent) return '%'
    const arg = positional[argIndex++]
    const number = arg && toPythonNumber(arg)
    const text = kind === 's' ? arg && toStringValue(arg)?.text : number?.toString()
    if (!arg || isIndeterminate(arg) || text === undefined || typeof number === 'number') isSupported = false
    return String(text).padStart(Number(width), zero && kind === 'd' ? '0' : ' ')
  })
  return isSupported && argIndex === positional.length ? stringValue(formatted, value.span) : unknownValue
})

const mapFilter: ListFilter = (items, args, context) => {
  const attribute = args.named.get('attribute')
  if (attribute) {
    const fallback = args.named.get('default')
    return listValue(
      items.map(item => {
        const value = resolveAttributePath(item, attribute)
        return value.kind === 'undefined' && fallback ? fallback : value
      }),
    )
  }
  const [name] = args.positional
  const filter = name?.kind === 'text' ? findFilter(name.text) : undefined
  if (!filter) return unknownValue
  return listValue(
    items.map(item =>
      --context.budget.steps < 0
        ? unknownValue
        : chargeForSize(filter(item, dropArguments(args, 1), context), context.budget),
    ),
  )
}

function findFilter(name: string): JinjaFilter | undefined {
  const shortName = name.replace(/^ansible\.builtin\./, '')
  return Object.hasOwn(jinjaFilters, shortName) ? jinjaFilters[shortName] : undefined
}

const generalFilters: { readonly [name: string]: JinjaFilter } = {
  default: defaultFilter,
  d: defaultFilter,
  mandatory: value => (value.kind === 'undefined' ? undefinedValue : value),
  bool: boolFilter,
  int: intFilter,
  float: floatFilter,
  round: roundFilter,
  abs: absFilter,
  string: stringFilter,
  ternary,
  length,
  count: length,
  format: formatFilter,
  safe: value => value,
}

export const jinjaFilters: { readonly [name: string]: JinjaFilter } = {
  ...generalFilters,
  ...stringFilters,
  ...listFilters,
  ...dictFilters,
  map: defineListFilter(mapFilter),
}
