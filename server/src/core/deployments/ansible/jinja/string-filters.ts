/** Jinja filters for strings. */

import { replaceMatches } from '../python-regex.ts'
import { defineFilter, getArgument, type JinjaFilter } from './evaluation-context.ts'
import { capitalizeString, splitString, toTitleCase } from './methods.ts'
import { toStringValue } from './python-format.ts'
import { compileForSubject } from './python-regex.ts'
import {
  concatStrings,
  isIndeterminate,
  isTruthy,
  type JinjaValue,
  maxStringLength,
  replaceSubstring,
  type StringValue,
  stringValue,
  unknownValue,
} from './value.ts'

/** Creates a filter that transforms a string. As in Jinja, any other value is converted to a string first. */
const createStringFilter = (transform: (value: string) => string): JinjaFilter =>
  defineFilter(value => {
    const input = toStringValue(value)
    return input ? stringValue(transform(input.text), input.span) : unknownValue
  })

const getKnownString = (value: JinjaValue | undefined): string | undefined =>
  value?.kind === 'text' && !isIndeterminate(value) ? value.text : undefined

const trimFilter = defineFilter((value, args) => {
  const characters = getArgument(args, 0, 'chars')
  const input = toStringValue(value)
  if (!input || (characters && characters.kind !== 'nothing')) return unknownValue
  const trimmed = input.text.trim()
  // An unchanged string keeps the spans of its parts.
  return trimmed === input.text ? input : stringValue(trimmed, input.span)
})

const replaceFilter = defineFilter((value, args) => {
  const input = toStringValue(value)
  const [old, replacement] = [getKnownString(getArgument(args, 0, 'old')), getKnownString(getArgument(args, 1, 'new'))]
  if (!input || old === undefined || replacement === undefined || args.positional.length > 2) return unknownValue
  return replaceSubstring(input, old, replacement)
})

/** Indents all lines except the first line and empty lines. Also works on strings that contain placeholders. */
const indentFilter: JinjaFilter = (value, args) => {
  const width = getArgument(args, 0, 'width')
  const [first, blank] = [getArgument(args, 1, 'first'), getArgument(args, 2, 'blank')]
  if (value.kind !== 'text' || (width && width.kind !== 'whole' && width.kind !== 'text')) return unknownValue
  const indent = width?.kind === 'text' ? width.text : ' '.repeat(Math.min(200, Number(width?.value ?? 4n)))
  const indentsFirst = first !== undefined && isTruthy(first) === true
  const indentsBlank = blank !== undefined && isTruthy(blank) === true
  let isAtLineStart = true
  const parts = (value.parts ?? [value]).flatMap((part): StringValue[] =>
    part.text.split(/(?<=\n)/).map((line, i) => {
      const startsLine = i > 0 || isAtLineStart
      const isInner = i > 0 || part !== (value.parts ?? [value])[0]
      isAtLineStart = line.endsWith('\n')
      const isIndented = startsLine && (isInner ? indentsBlank || !/^\n?$/.test(line) : indentsFirst)
      if (i === 0 && !isIndented && line === part.text) return part
      return { ...part, parts: undefined, text: (isIndented ? indent : '') + line }
    }),
  )
  return concatStrings(parts)
}

/** Quotes a string for a shell. */
const quoteFilter = createStringFilter(value => {
  if (value === '') return "''"
  return /[^\w@%+=:,./-]/.test(value) ? `'${value.replaceAll("'", `'"'"'`)}'` : value
})

const commentFilter = defineFilter((value, args) => {
  if (value.kind !== 'text' || args.named.size > 0 || args.positional.length > 1) return unknownValue
  const style = getKnownString(args.positional[0]) ?? 'plain'
  const marker = { plain: '#', erlang: '%', c: '//' }[style]
  if (!marker) return unknownValue
  const lines = value.text.split('\n').map(line => (line === '' ? marker : `${marker} ${line}`))
  return stringValue([marker, ...lines, marker].join('\n'), value.span)
})

const regexReplaceFilter = defineFilter((value, args) => {
  const input = toStringValue(value)
  const pattern = getKnownString(getArgument(args, 0, 'pattern'))
  const replacement = getKnownString(getArgument(args, 1, 'replacement')) ?? ''
  if (!input || pattern === undefined || args.positional.length > 2 || args.named.size > 0) return unknownValue
  const regex = compileForSubject(pattern, input.text)
  if (!regex || input.text.length * replacement.length > maxStringLength || /\\[^\d]/.test(replacement))
    return unknownValue
  const expandReplacement = (groups: readonly string[]) =>
    replacement.replace(/\\(\d)/g, (_, group) => groups[group] ?? '')
  return stringValue(replaceMatches(regex, input.text, expandReplacement), input.span)
})

/** Extracts the address or the prefix length from CIDR notation. Other `ipaddr` queries are not supported. */
const ipaddrFilter = defineFilter((value, args) => {
  const query = args.positional.length === 1 ? getKnownString(args.positional[0]) : ''
  if (value.kind !== 'text' || query === undefined) return unknownValue
  const parts = /^((?:\d{1,3}\.){3}\d{1,3})(?:\/(\d{1,2}))?$/.exec(value.text)
  if (!parts) return unknownValue
  if (query === '') return value
  if (query === 'address') return stringValue(parts[1]!, value.span)
  return query === 'prefix' && parts[2] ? { kind: 'whole', value: BigInt(parts[2]), span: value.span } : unknownValue
})

const getBasename = (value: string): string => value.slice(value.lastIndexOf('/') + 1)

export const stringFilters: { readonly [name: string]: JinjaFilter } = {
  lower: createStringFilter(value => value.toLowerCase()),
  upper: createStringFilter(value => value.toUpperCase()),
  capitalize: createStringFilter(capitalizeString),
  title: createStringFilter(toTitleCase),
  trim: trimFilter,
  replace: replaceFilter,
  indent: indentFilter,
  quote: quoteFilter,
  comment: commentFilter,
  regex_replace: regexReplaceFilter,
  basename: createStringFilter(getBasename),
  dirname: createStringFilter(
    value => value.slice(0, Math.max(0, value.lastIndexOf('/'))) || (value[0] === '/' ? '/' : ''),
  ),
  split: defineFilter((value, args) => (value.kind === 'text' ? splitString(value, args) : unknownValue)),
  ipaddr: ipaddrFilter,
  'ansible.utils.ipaddr': ipaddrFilter,
  'ansible.netcommon.ipaddr': ipaddrFilter,
  ipv4: ipaddrFilter,
}
