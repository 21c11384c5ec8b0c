/** Methods of Python's texts, lists and dictionaries that templates call. */
import { writtenOut } from './python-text.ts'
import {
  type Dictionary,
  type Given,
  isOpen,
  joinedText,
  type List,
  list,
  nothing,
  replacedText,
  type Text,
  text,
  truth,
  undefinedValue,
  unknownValue,
  type Value,
  whole,
} from './value.ts'

type Method<T> = (value: T, given: Given) => Value

/** The text of an argument, or undefined when it is none. */
const textAt = (given: Given, at: number): string | undefined => {
  const value = given.positional[at]
  return value?.kind === 'text' && !isOpen(value) ? value.text : undefined
}

const changed =
  (change: (value: string) => string): Method<Text> =>
  value =>
    text(change(value.text), value.at)

const isTrueOf =
  (ask: (value: string, part: string) => boolean): Method<Text> =>
  (value, given) => {
    const [part] = given.positional
    const parts = part?.kind === 'list' ? part.items : [part]
    if (!parts.every(each => each?.kind === 'text')) return unknownValue
    return truth(parts.some(each => ask(value.text, (each as Text).text)))
  }

const blanks = ' \t\n\r\v\f'

/** Python strips any of the characters given, by default blanks. */
function stripped(value: string, characters: string, sides: 'both' | 'left' | 'right'): string {
  let [start, end] = [0, value.length]
  if (sides !== 'right') while (start < end && characters.includes(value[start]!)) start++
  if (sides !== 'left') while (end > start && characters.includes(value[end - 1]!)) end--
  return value.slice(start, end)
}

const stripping =
  (sides: 'both' | 'left' | 'right'): Method<Text> =>
  (value, given) =>
    text(stripped(value.text, textAt(given, 0) ?? blanks, sides), value.at)

/** `split()`: at blanks when nothing is given, else at each separator. */
export function splitText(value: Text, given: Given): Value {
  const separator = textAt(given, 0)
  if (given.positional.length > 1 || given.named.size > 0 || separator === '') return unknownValue
  if (separator === undefined && given.positional.length > 0) return unknownValue
  const parts = separator === undefined ? value.text.split(/\s+/).filter(Boolean) : value.text.split(separator)
  return list(parts.map(part => text(part, value.at)))
}

export function joinValues(values: readonly Value[], separator: Text): Value {
  const parts: Text[] = []
  for (const [i, value] of values.entries()) {
    const written = isOpen(value) ? undefined : writtenOut(value)
    if (!written) return unknownValue
    if (i > 0) parts.push(separator)
    parts.push(written)
  }
  return joinedText(parts)
}

export const titled = (value: string): string =>
  value.replace(/\p{L}+/gu, word => word[0]!.toUpperCase() + word.slice(1).toLowerCase())
export const capitalized = (value: string): string => value.slice(0, 1).toUpperCase() + value.slice(1).toLowerCase()

const ofTexts: { readonly [name: string]: Method<Text> } = {
  lower: changed(value => value.toLowerCase()),
  upper: changed(value => value.toUpperCase()),
  title: changed(titled),
  capitalize: changed(capitalized),
  strip: stripping('both'),
  lstrip: stripping('left'),
  rstrip: stripping('right'),
  startswith: isTrueOf((value, part) => value.startsWith(part)),
  endswith: isTrueOf((value, part) => value.endsWith(part)),
  isdigit: value => truth(/^\d+$/.test(value.text)),
  isnumeric: value => truth(/^\d+$/.test(value.text)),
  split: splitText,
  splitlines: value =>
    list(
      value.text
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map(line => text(line, value.at)),
    ),
  replace(value, given) {
    const [old, next] = [textAt(given, 0), textAt(given, 1)]
    if (old === undefined || next === undefined || given.positional.length > 2) return unknownValue
    return replacedText(value, old, next)
  },
  join(value, given) {
    const [values] = given.positional
    return values?.kind === 'list' ? joinValues(values.items, value) : unknownValue
  },
  find(value, given) {
    const part = textAt(given, 0)
    return part === undefined || given.positional.length > 1 ? unknownValue : whole(value.text.indexOf(part))
  },
}

const pairs = ({ entries, keys }: Dictionary): readonly Value[] =>
  [...entries].map(([key, value]) => list([keys?.get(key) ?? text(key), value]))

const ofDictionaries: { readonly [name: string]: Method<Dictionary> } = {
  items: value => list(pairs(value)),
  keys: ({ entries, keys }) => list([...entries.keys()].map(key => keys?.get(key) ?? text(key))),
  values: ({ entries }) => list([...entries.values()]),
  get(value, { positional: [key, otherwise] }) {
    if (!key || isOpen(key)) return unknownValue
    const written = writtenOut(key)
    if (!written) return unknownValue
    return value.entries.get(written.text) ?? otherwise ?? nothing
  },
}

const ofLists: { readonly [name: string]: Method<List> } = {
  count(value, { positional: [wanted] }) {
    if (wanted?.kind !== 'text' || !value.items.every(item => item.kind === 'text')) return unknownValue
    return whole(value.items.filter(item => (item as Text).text === wanted.text).length)
  },
  index(value, { positional: [wanted] }) {
    if (wanted?.kind !== 'text' || !value.items.every(item => item.kind === 'text')) return unknownValue
    const at = value.items.findIndex(item => (item as Text).text === wanted.text)
    return at < 0 ? undefinedValue : whole(at)
  },
}

/** A method bound to its value. Undefined where the value has none of that name. */
export function methodOf(value: Value, name: string): Value | undefined {
  if (value.kind === 'text') return isOpen(value) ? unknownValue : bound(ofTexts, value, name)
  if (value.kind === 'dictionary') return bound(ofDictionaries, value, name)
  return value.kind === 'list' ? bound(ofLists, value, name) : undefined
}

function bound<T>(methods: { readonly [name: string]: Method<T> }, value: T, name: string): Value | undefined {
  const method = Object.hasOwn(methods, name) ? methods[name] : undefined
  return method && { kind: 'routine', call: given => method(value, given) }
}

/** Methods that change a list or a dictionary in place, which is not followed. */
export const changesInPlace: ReadonlySet<string> = new Set(
  'append extend insert remove pop clear sort reverse update setdefault popitem'.split(' '),
)
