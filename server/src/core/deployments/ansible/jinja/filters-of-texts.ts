/** Filters that make texts of texts. */

import { replaceMatches } from '../python-regex.ts'
import { argument, type Filter, known } from './filter.ts'
import { capitalized, splitText, titled } from './methods.ts'
import { compileForSubject } from './patterns.ts'
import { writtenOut } from './python-text.ts'
import {
  isOpen,
  joinedText,
  longestText,
  replacedText,
  type Text,
  text,
  truthOf,
  unknownValue,
  type Value,
} from './value.ts'

/** Of anything that can be written, as Jinja takes it. */
const changing = (change: (value: string) => string): Filter =>
  known(value => {
    const written = writtenOut(value)
    return written ? text(change(written.text), written.at) : unknownValue
  })

const textArgument = (value: Value | undefined): string | undefined =>
  value?.kind === 'text' && !isOpen(value) ? value.text : undefined

const trimmed = known((value, given) => {
  const characters = argument(given, 0, 'chars')
  const written = writtenOut(value)
  if (!written || (characters && characters.kind !== 'nothing')) return unknownValue
  const short = written.text.trim()
  // What stays whole keeps the places of its parts.
  return short === written.text ? written : text(short, written.at)
})

const replaced = known((value, given) => {
  const written = writtenOut(value)
  const [old, next] = [textArgument(argument(given, 0, 'old')), textArgument(argument(given, 1, 'new'))]
  if (!written || old === undefined || next === undefined || given.positional.length > 2) return unknownValue
  return replacedText(written, old, next)
})

/** Blanks before all lines but the first and empty ones; also of texts with placeholders. */
const indented: Filter = (value, given) => {
  const width = argument(given, 0, 'width')
  const [first, blank] = [argument(given, 1, 'first'), argument(given, 2, 'blank')]
  if (value.kind !== 'text' || (width && width.kind !== 'whole' && width.kind !== 'text')) return unknownValue
  const before = width?.kind === 'text' ? width.text : ' '.repeat(Math.min(200, Number(width?.value ?? 4n)))
  const isFirst = first !== undefined && truthOf(first) === true
  const takesBlank = blank !== undefined && truthOf(blank) === true
  let isAtStart = true
  const parts = (value.parts ?? [value]).flatMap((part): Text[] =>
    part.text.split(/(?<=\n)/).map((line, i) => {
      const begins = i > 0 || isAtStart
      const isInner = i > 0 || part !== (value.parts ?? [value])[0]
      isAtStart = line.endsWith('\n')
      const isIndented = begins && (isInner ? takesBlank || !/^\n?$/.test(line) : isFirst)
      if (i === 0 && !isIndented && line === part.text) return part
      return { ...part, parts: undefined, text: (isIndented ? before : '') + line }
    }),
  )
  return joinedText(parts)
}

/** As a shell needs it. */
const quoted = changing(value => {
  if (value === '') return "''"
  return /[^\w@%+=:,./-]/.test(value) ? `'${value.replaceAll("'", `'"'"'`)}'` : value
})

const inComment = known((value, given) => {
  if (value.kind !== 'text' || given.named.size > 0 || given.positional.length > 1) return unknownValue
  const style = textArgument(given.positional[0]) ?? 'plain'
  const sign = { plain: '#', erlang: '%', c: '//' }[style]
  if (!sign) return unknownValue
  const lines = value.text.split('\n').map(line => (line === '' ? sign : `${sign} ${line}`))
  return text([sign, ...lines, sign].join('\n'), value.at)
})

const expressionReplaced = known((value, given) => {
  const written = writtenOut(value)
  const pattern = textArgument(argument(given, 0, 'pattern'))
  const next = textArgument(argument(given, 1, 'replacement')) ?? ''
  if (!written || pattern === undefined || given.positional.length > 2 || given.named.size > 0) return unknownValue
  const expression = compileForSubject(pattern, written.text)
  if (!expression || written.text.length * next.length > longestText || /\\[^\d]/.test(next)) return unknownValue
  const expandReplacement = (groups: readonly string[]) => next.replace(/\\(\d)/g, (_, group) => groups[group] ?? '')
  return text(replaceMatches(expression, written.text, expandReplacement), written.at)
})

/** The part of an address before or behind its prefix length; other questions about addresses are not followed. */
const ofAddress = known((value, given) => {
  const asked = given.positional.length === 1 ? textArgument(given.positional[0]) : ''
  if (value.kind !== 'text' || asked === undefined) return unknownValue
  const parts = /^((?:\d{1,3}\.){3}\d{1,3})(?:\/(\d{1,2}))?$/.exec(value.text)
  if (!parts) return unknownValue
  if (asked === '') return value
  if (asked === 'address') return text(parts[1]!, value.at)
  return asked === 'prefix' && parts[2] ? { kind: 'whole', value: BigInt(parts[2]), at: value.at } : unknownValue
})

const afterSlash = (value: string): string => value.slice(value.lastIndexOf('/') + 1)

export const textFilters: { readonly [name: string]: Filter } = {
  lower: changing(value => value.toLowerCase()),
  upper: changing(value => value.toUpperCase()),
  capitalize: changing(capitalized),
  title: changing(titled),
  trim: trimmed,
  replace: replaced,
  indent: indented,
  quote: quoted,
  comment: inComment,
  regex_replace: expressionReplaced,
  basename: changing(afterSlash),
  dirname: changing(value => value.slice(0, Math.max(0, value.lastIndexOf('/'))) || (value[0] === '/' ? '/' : '')),
  split: known((value, given) => (value.kind === 'text' ? splitText(value, given) : unknownValue)),
  ipaddr: ofAddress,
  'ansible.utils.ipaddr': ofAddress,
  'ansible.netcommon.ipaddr': ofAddress,
  ipv4: ofAddress,
}
