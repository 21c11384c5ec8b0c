/** The methods of Python strings, lists and dictionaries that templates call. */
import { toStringValue } from './python-format.ts'
import {
  booleanValue,
  type CallArguments,
  concatStrings,
  type DictValue,
  integerValue,
  isIndeterminate,
  type JinjaValue,
  type ListValue,
  listValue,
  noneValue,
  replaceSubstring,
  type StringValue,
  stringValue,
  undefinedValue,
  unknownValue,
} from './value.ts'

type Method<T> = (value: T, args: CallArguments) => JinjaValue

/** Returns a positional argument if it is a known string, and undefined otherwise. */
const getStringArgument = (args: CallArguments, index: number): string | undefined => {
  const value = args.positional[index]
  return value?.kind === 'text' && !isIndeterminate(value) ? value.text : undefined
}

const createTransformMethod =
  (transform: (value: string) => string): Method<StringValue> =>
  value =>
    stringValue(transform(value.text), value.span)

const createAffixMethod =
  (predicate: (value: string, part: string) => boolean): Method<StringValue> =>
  (value, args) => {
    const [part] = args.positional
    const parts = part?.kind === 'list' ? part.items : [part]
    if (!parts.every(affix => affix?.kind === 'text')) return unknownValue
    return booleanValue(parts.some(affix => predicate(value.text, (affix as StringValue).text)))
  }

const whitespace = ' \t\n\r\v\f'

/** Strips any of the given characters, as Python does. The methods default to whitespace. */
function strip(value: string, characters: string, sides: 'both' | 'left' | 'right'): string {
  let [start, end] = [0, value.length]
  if (sides !== 'right') while (start < end && characters.includes(value[start]!)) start++
  if (sides !== 'left') while (end > start && characters.includes(value[end - 1]!)) end--
  return value.slice(start, end)
}

const createStripMethod =
  (sides: 'both' | 'left' | 'right'): Method<StringValue> =>
  (value, args) =>
    stringValue(strip(value.text, getStringArgument(args, 0) ?? whitespace, sides), value.span)

/** Implements `split()`: splits at each separator, or at whitespace if no separator is given. */
export function splitString(value: StringValue, args: CallArguments): JinjaValue {
  const separator = getStringArgument(args, 0)
  if (args.positional.length > 1 || args.named.size > 0 || separator === '') return unknownValue
  if (separator === undefined && args.positional.length > 0) return unknownValue
  const parts = separator === undefined ? value.text.split(/\s+/).filter(Boolean) : value.text.split(separator)
  return listValue(parts.map(part => stringValue(part, value.span)))
}

export function joinValues(values: readonly JinjaValue[], separator: StringValue): JinjaValue {
  const parts: StringValue[] = []
  for (const [i, value] of values.entries()) {
    const part = isIndeterminate(value) ? undefined : toStringValue(value)
    if (!part) return unknownValue
    if (i > 0) parts.push(separator)
    parts.push(part)
  }
  return concatStrings(parts)
}

export const toTitleCase = (value: string): string =>
  value.replace(/\p{L}+/gu, word => word[0]!.toUpperCase() + word.slice(1).toLowerCase())
export const capitalizeString = (value: string): string =>
  value.slice(0, 1).toUpperCase() + value.slice(1).toLowerCase()

const stringMethods: { readonly [name: string]: Method<StringValue> } = {
  lower: createTransformMethod(value => value.toLowerCase()),
  upper: createTransformMethod(value => value.toUpperCase()),
  title: createTransformMethod(toTitleCase),
  capitalize: createTransformMethod(capitalizeString),
  strip: createStripMethod('both'),
  lstrip: createStripMethod('left'),
  rstrip: createStripMethod('right'),
  startswith: createAffixMethod((value, part) => value.startsWith(part)),
  endswith: createAffixMethod((value, part) => value.endsWith(part)),
  isdigit: value => booleanValue(/^\d+$/.test(value.text)),
  isnumeric: value => booleanValue(/^\d+$/.test(value.text)),
  split: splitString,
  splitlines: value =>
    listValue(
      value.text
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map(line => stringValue(line, value.span)),
    ),
  replace(value, args) {
    const [old, replacement] = [getStringArgument(args, 0), getStringArgument(args, 1)]
    if (old === undefined || replacement === undefined || args.positional.length > 2) return unknownValue
    return replaceSubstring(value, old, replacement)
  },
  join(value, args) {
    const [values] = args.positional
    return values?.kind === 'list' ? joinValues(values.items, value) : unknownValue
  },
  find(value, args) {
    const part = getStringArgument(args, 0)
    return part === undefined || args.positional.length > 1 ? unknownValue : integerValue(value.text.indexOf(part))
  },
}

const toPairs = ({ entries, keys }: DictValue): readonly JinjaValue[] =>
  [...entries].map(([key, value]) => listValue([keys?.get(key) ?? stringValue(key), value]))

const dictMethods: { readonly [name: string]: Method<DictValue> } = {
  items: value => listValue(toPairs(value)),
  keys: ({ entries, keys }) => listValue([...entries.keys()].map(key => keys?.get(key) ?? stringValue(key))),
  values: ({ entries }) => listValue([...entries.values()]),
  get(value, { positional: [key, fallback] }) {
    if (!key || isIndeterminate(key)) return unknownValue
    const keyString = toStringValue(key)
    if (!keyString) return unknownValue
    return value.entries.get(keyString.text) ?? fallback ?? noneValue
  },
}

const listMethods: { readonly [name: string]: Method<ListValue> } = {
  count(value, { positional: [needle] }) {
    if (needle?.kind !== 'text' || !value.items.every(item => item.kind === 'text')) return unknownValue
    return integerValue(value.items.filter(item => (item as StringValue).text === needle.text).length)
  },
  index(value, { positional: [needle] }) {
    if (needle?.kind !== 'text' || !value.items.every(item => item.kind === 'text')) return unknownValue
    const index = value.items.findIndex(item => (item as StringValue).text === needle.text)
    return index < 0 ? undefinedValue : integerValue(index)
  },
}

/** Returns a method bound to its value, or undefined if the value has no method of that name. */
export function findMethod(value: JinjaValue, name: string): JinjaValue | undefined {
  if (value.kind === 'text') return isIndeterminate(value) ? unknownValue : bindMethod(stringMethods, value, name)
  if (value.kind === 'dictionary') return bindMethod(dictMethods, value, name)
  return value.kind === 'list' ? bindMethod(listMethods, value, name) : undefined
}

function bindMethod<T>(
  methods: { readonly [name: string]: Method<T> },
  value: T,
  name: string,
): JinjaValue | undefined {
  const method = Object.hasOwn(methods, name) ? methods[name] : undefined
  return method && { kind: 'routine', call: args => method(value, args) }
}

/** The methods that mutate a list or dictionary in place. They are not evaluated here. */
export const mutatingMethods: ReadonlySet<string> = new Set(
  'append extend insert remove pop clear sort reverse update setdefault popitem'.split(' '),
)
