/** Jinja filters for strings. */

import { substitutePythonRegex } from '../python-regex.ts'
import { defineJinjaFilter, getJinjaArgument, type JinjaFilter } from './evaluation-context.ts'
import { capitalizeString, splitJinjaString, toTitleCase } from './methods.ts'
import { toJinjaString } from './python-format.ts'
import { compilePythonRegexForText } from './python-regex.ts'
import {
  concatJinjaStrings,
  createJinjaList,
  createJinjaString,
  isIndeterminateJinjaValue,
  isJinjaTruthy,
  type JinjaCallArguments,
  type JinjaStringValue,
  type JinjaValue,
  jinjaNoneValue,
  jinjaUnknownValue,
  maxJinjaStringLength,
  replaceJinjaSubstring,
} from './value.ts'

/** Creates a filter that transforms a string. As in Jinja, any other value is converted to a string first. */
const createStringFilter = (transform: (value: string) => string): JinjaFilter =>
  defineJinjaFilter(value => {
    const input = toJinjaString(value)
    return input ? createJinjaString(transform(input.text), input.span) : jinjaUnknownValue
  })

const getKnownString = (value: JinjaValue | undefined): string | undefined =>
  value?.kind === 'text' && !isIndeterminateJinjaValue(value) ? value.text : undefined

const trimFilter = defineJinjaFilter((value, args) => {
  const characters = getJinjaArgument(args, 0, 'chars')
  const input = toJinjaString(value)
  if (!input || (characters && characters.kind !== 'nothing')) return jinjaUnknownValue
  const trimmed = input.text.trim()
  // An unchanged string keeps the spans of its parts.
  return trimmed === input.text ? input : createJinjaString(trimmed, input.span)
})

const replaceFilter = defineJinjaFilter((value, args) => {
  const input = toJinjaString(value)
  const [old, replacement] = [
    getKnownString(getJinjaArgument(args, 0, 'old')),
    getKnownString(getJinjaArgument(args, 1, 'new')),
  ]
  if (!input || old === undefined || replacement === undefined || args.positional.length > 2) return jinjaUnknownValue
  return replaceJinjaSubstring(input, old, replacement)
})

/** Indents all lines except the first line and empty lines. Also works on strings that contain placeholders. */
const indentFilter: JinjaFilter = (value, args) => {
  const width = getJinjaArgument(args, 0, 'width')
  const [first, blank] = [getJinjaArgument(args, 1, 'first'), getJinjaArgument(args, 2, 'blank')]
  if (value.kind !== 'text' || (width && width.kind !== 'whole' && width.kind !== 'text')) return jinjaUnknownValue
  if (width?.kind === 'whole' && Number(width.value) > 200) return jinjaUnknownValue

  const indent = width?.kind === 'text' ? width.text : ' '.repeat(Number(width?.value ?? 4n))
  const indentsFirst = first !== undefined && isJinjaTruthy(first) === true
  const indentsBlank = blank !== undefined && isJinjaTruthy(blank) === true

  // A string with placeholders consists of parts, and a line can span several. So `isAtLineStart` carries over from one
  // part to the next, and `isInner` is false only at the very start of the string.
  let isAtLineStart = true
  const parts = (value.parts ?? [value]).flatMap((part): JinjaStringValue[] =>
    part.text.split(/(?<=\n)/).map((line, i) => {
      const startsLine = i > 0 || isAtLineStart
      const isInner = i > 0 || part !== (value.parts ?? [value])[0]
      isAtLineStart = line.endsWith('\n')
      const isIndented = startsLine && (isInner ? indentsBlank || !/^\n?$/.test(line) : indentsFirst)
      if (i === 0 && !isIndented && line === part.text) return part
      return { ...part, parts: undefined, text: (isIndented ? indent : '') + line }
    }),
  )
  return concatJinjaStrings(parts)
}

/** Quotes a string for a shell. */
const quoteFilter = createStringFilter(value => {
  if (value === '') return "''"
  return /[^\w@%+=:,./-]/.test(value) ? `'${value.replaceAll("'", `'"'"'`)}'` : value
})

const escapeRegexFilter = createStringFilter(value => value.replace(/[()[\]{}?*+\-|^$\\.&~# \t\n\r\v\f]/g, '\\$&'))

const commentFilter = defineJinjaFilter((value, args) => {
  if (value.kind !== 'text' || args.named.size > 0 || args.positional.length > 1) return jinjaUnknownValue
  const style = getKnownString(args.positional[0]) ?? 'plain'
  const marker = { plain: '#', erlang: '%', c: '//' }[style]
  if (!marker) return jinjaUnknownValue
  const lines = value.text.split('\n').map(line => (line === '' ? marker : `${marker} ${line}`))
  return createJinjaString([marker, ...lines, marker].join('\n'), value.span)
})

const regexReplaceFilter = defineJinjaFilter((value, args) => {
  const input = toJinjaString(value)
  const pattern = getKnownString(getJinjaArgument(args, 0, 'pattern'))
  const replacement = getKnownString(getJinjaArgument(args, 1, 'replacement') ?? createJinjaString(''))
  if (!input || pattern === undefined || args.positional.length > 2 || args.named.size > 0) return jinjaUnknownValue
  const regex = compilePythonRegexForText(pattern, input.text)
  if (!regex || replacement === undefined || input.text.length * replacement.length > maxJinjaStringLength)
    return jinjaUnknownValue
  const text = substitutePythonRegex(regex, input.text, replacement)
  return text === undefined ? jinjaUnknownValue : createJinjaString(text, input.span)
})

/** Lists the matches of a pattern, each with its groups. The first group is the whole match. */
function listMatches(
  value: JinjaValue,
  { positional, named }: JinjaCallArguments,
): readonly JinjaValue[][] | undefined {
  const [input, pattern] = [toJinjaString(value), getKnownString(positional[0])]
  if (!input || pattern === undefined || named.size > 0 || input.text.includes('\n')) return undefined
  const matcher = compilePythonRegexForText(pattern, input.text)?.matcher(input.text)
  if (!matcher) return undefined
  const matches: JinjaValue[][] = []
  while (matcher.find())
    matches.push(
      Array.from({ length: matcher.groupCount() + 1 }, (_, group) => {
        const text = matcher.group(group)
        return text === null ? jinjaUnknownValue : createJinjaString(text, input.span)
      }),
    )
  return matches
}

/** Returns the matched text, a list of the groups that the arguments select, or None. */
const regexSearchFilter = defineJinjaFilter((value, args) => {
  const matches = listMatches(value, args)
  const [groups] = matches ?? []
  if (!groups) return matches ? jinjaNoneValue : jinjaUnknownValue
  const selected = args.positional.slice(1).map(argument => /^\\(\d)$/.exec(getKnownString(argument) ?? '')?.[1])
  if (selected.length === 0) return groups[0]!
  return createJinjaList(selected.map(group => groups[Number(group)] ?? jinjaUnknownValue))
})

const regexFindAllFilter = defineJinjaFilter((value, args) => {
  const matches = args.positional.length === 1 ? listMatches(value, args) : undefined
  if (!matches) return jinjaUnknownValue
  return createJinjaList(matches.map(groups => (groups.length > 2 ? createJinjaList(groups.slice(1)) : groups.at(-1)!)))
})

const pathJoinFilter = defineJinjaFilter(value => {
  const parts = (value.kind === 'list' ? value.items : [value]).map(getKnownString)
  if (parts.length === 0 || !parts.every(part => part !== undefined)) return jinjaUnknownValue
  const join = (path: string, part: string) =>
    part.startsWith('/') ? part : `${path}${path === '' || path.endsWith('/') ? '' : '/'}${part}`
  return createJinjaString(parts.reduce(join), value.span)
})

const getBasename = (value: string): string => value.slice(value.lastIndexOf('/') + 1)

export const jinjaStringFilters: { readonly [name: string]: JinjaFilter } = {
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
  regex_search: regexSearchFilter,
  regex_findall: regexFindAllFilter,
  regex_escape: (value, args, context) =>
    args.positional.length + args.named.size > 0 ? jinjaUnknownValue : escapeRegexFilter(value, args, context),
  path_join: pathJoinFilter,
  basename: createStringFilter(getBasename),
  dirname: createStringFilter(
    value => value.slice(0, Math.max(0, value.lastIndexOf('/'))) || (value[0] === '/' ? '/' : ''),
  ),
  split: defineJinjaFilter((value, args) =>
    value.kind === 'text' ? splitJinjaString(value, args) : jinjaUnknownValue,
  ),
}
