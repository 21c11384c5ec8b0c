/** The ways in which SQL, JSON and word processors write text and names, and CQL does not. */

import { cqlFunctions } from '../../catalog/cql-functions.ts'
import { canBeCqlIdentifier, formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import { type CqlFault, findOpeningOffset, getToken, isAt, isInBraces } from './cql-fault.ts'
import { type Correction, type HabitMatcher, insert, matchAt, replace, replaceEnds, surround } from './habit.ts'

/** A closing quote is followed by no letter, unlike the apostrophe in ‘O’Brien’. */
const typographicPatterns: readonly (readonly [pattern: RegExp, quote: string])[] = [
  [/[‘’‚´][^\n]{0,500}?[’‘´'](?![\p{L}\d])/uy, "'"],
  [/[“”„«][^\n"]{0,500}?[”“»"]/y, '"'],
]

/** Text in “…” gets straight double quotes first. Where it is a value, the next habit makes them single. */
const matchTypographicQuotes: HabitMatcher = ({ text }, { start }) => {
  const corrections = typographicPatterns.flatMap(([pattern, quote]) => {
    const range = matchAt(pattern, text, start)
    return range ? replaceEnds(range, quote) : []
  })
  return (
    corrections.length > 0 && {
      reason: 'its quotes are typographic',
      help: 'Use straight quotes',
      corrections,
      confidence: 'certain',
    }
  )
}

/** In `'O\'Brien'` and `'O'Brien'`, the string ends at the apostrophe. */
const matchApostrophe: HabitMatcher = (fault, token) => {
  const previous = getToken(fault, -1)
  if (previous?.kind !== 'string' || fault.text[previous.end - 1] !== "'") return false

  const quote = previous.end - 1
  const help = "Write an apostrophe in a string as `''`"
  if (previous.text.endsWith('\\')) {
    const corrections = [replace({ start: quote - 1, end: quote }, "'")]
    return { reason: 'a backslash does not escape a quote', help, corrections }
  }

  // In `'Mira, 'Ana'`, a closing quote is missing instead.
  const isInWord = token.start === previous.end && token.kind === 'word' && /\p{L}$/u.test(previous.text)
  return isInWord && { reason: 'an apostrophe ends a string too early', help, corrections: [insert(quote, "'")] }
}

const wantsValue = ({ syntaxError }: CqlFault): boolean =>
  syntaxError?.wanted === 'value' || syntaxError?.mistake === 'unquoted'

const matchDoubleQuotedText: HabitMatcher = (fault, token) => {
  if (!wantsValue(fault) || (token.kind !== 'quoted-name' && token.kind !== 'empty-quoted-name')) return false

  // Without the column's type, `{"city": "Oslo"}` may be a map or a user-defined type.
  const { text, query, table } = fault
  const hasUnknownKeys = query !== undefined && !table && isInBraces(fault) && isAt(fault, -1, ':')
  const isDoubtful =
    hasUnknownKeys || table?.columns.has(token.text) || token.text.includes('\\') || /\w/.test(text[token.end] ?? '')
  return {
    reason: 'double quotes make a name, not text',
    help: 'Put the text in single quotes',
    corrections: isDoubtful ? [] : convertToString(text, token),
    confidence: fault.syntaxError?.mistake === 'unquoted' ? 'safe' : 'certain',
  }
}

/** Turns a word or a name in double quotes into a string. */
export function convertToString(text: string, token: CqlToken): readonly Correction[] {
  if (token.kind === 'word') return surround(token, "'")
  const inner = [...text.slice(token.start + 1, token.end - 1).matchAll(/""|'/g)].map(({ 0: quote, index }) => {
    const start = token.start + 1 + index
    return replace({ start, end: start + quote.length }, quote === "'" ? "''" : '"')
  })
  return [...replaceEnds(token, "'"), ...inner]
}

const optionWordPattern = /[\w.-]{1,200}(?=\s{0,99}[:=,}])/y

/** As in `{class: SimpleStrategy}` and `{us-east: 3}`. */
const matchUnquotedOption: HabitMatcher = ({ text, syntaxError }, { start }) => {
  const range = syntaxError?.mistake === 'unquoted' && matchAt(optionWordPattern, text, start)
  return range && { help: 'Put the text in single quotes', corrections: surround(range, "'"), confidence: 'safe' }
}

const dateOrAddressPattern =
  /\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:?\d\d)?)?(?![\w-])|\d\d:\d\d:\d\d\b|\d{1,3}(?:\.\d{1,3}){3}\b/y

/** `2026-01-31` is three numbers to the lexer, which rejects the second. */
const matchUnquotedDate: HabitMatcher = fault => {
  const previous = getToken(fault, -1)
  const range = previous && matchAt(dateOrAddressPattern, fault.text, previous.start)
  return (
    range && {
      reason: 'a date, a time or an address needs quotes',
      help: 'Put the value in single quotes',
      corrections: surround(range, "'"),
    }
  )
}

/** What other languages write for a value that is no text. */
const specialValuePattern = /^(?:default|unset|none|nil|undefined|sysdate|current_\w{1,20})$/
/** `userName` and `user_name` are more likely variables than text. */
const variablePattern = /^[a-z]{1,99}[A-Z_]/
const bareTextPattern = /\p{L}[\p{L}\d_-]{0,99}/uy

/** Only the column's type shows that a word is text, and not a variable whose colon is missing. */
const matchUnquotedText: HabitMatcher = (fault, token) => {
  const { text, table, series } = fault
  const range = wantsValue(fault) && matchAt(bareTextPattern, text, token.start)
  if (!range || !table || !isWholeValue(fault)) return false

  const mayBeMore =
    table.columns.has(token.text) ||
    cqlFunctions.has(token.text) ||
    specialValuePattern.test(token.text) ||
    variablePattern.test(text.slice(range.start, range.end)) ||
    isTypoOf(token.text, 'null')
  if (mayBeMore) return false

  // `New York` is one value.
  const isName = ({ kind, text }: CqlToken) => kind === 'word' && canBeCqlIdentifier(text, series)
  let { end } = range
  for (const next of fault.tokens.slice(fault.index)) if (next.start === end + 1 && isName(next)) end = next.end
  return { help: 'Put the text in single quotes', corrections: surround({ start: range.start, end }, "'") }
}

/** The type of an argument or an operand is not checked. */
function isWholeValue(fault: CqlFault): boolean {
  const opening = findOpeningOffset(fault)
  const isArgument =
    opening !== undefined &&
    isAt(fault, opening, '(') &&
    getToken(fault, opening - 1)?.kind === 'word' &&
    !isAt(fault, opening - 1, 'values', 'in')
  return !isArgument && !isAt(fault, -1, '+', '-', '*', '/', '%')
}

const foreignNamePattern = /`\w{1,99}`|\[[a-z]\w{0,99}\]|'[a-z][a-z\d_]{0,99}'/iy

/** MySQL puts names in backticks, and SQL Server in brackets. Neither makes the case matter. */
const matchForeignQuotedName: HabitMatcher = ({ text, syntaxError }, token) => {
  const isAtName = token.text === '`' ? syntaxError?.wanted !== 'value' : syntaxError?.wanted === 'name'
  const range = isAtName && matchAt(foreignNamePattern, text, token.start)
  if (!range) return false

  const marks = { '`': 'backticks', '[': 'brackets' }[text[range.start]!] ?? 'single quotes'
  // `'userId'` may stand for `userId` or for `"userId"`.
  const mayKeepCase = token.kind === 'string' && token.text !== token.text.toLowerCase()
  return {
    reason: `CQL puts no name in ${marks}`,
    help: `Remove the ${marks}`,
    corrections: mayKeepCase ? [] : replaceEnds(range, ''),
  }
}

const hyphenatedPattern = /[a-z]\w{0,99}(?:-\w{1,99}){1,9}/iy

/** In double quotes, a column may have a hyphen. A keyspace or table never can. */
export const matchHyphenatedName: HabitMatcher = (fault, token) => {
  const { text, tokens, table, queryError } = fault
  if (wantsValue(fault)) return false
  const ranges = tokens.flatMap(({ kind, start }) =>
    kind === 'word' && text[start - 1] !== '-' ? (matchAt(hyphenatedPattern, text, start) ?? []) : [],
  )
  const read = ({ start, end }: CqlRange) => text.slice(start, end)
  const own = ranges.find(({ start, end }) => start <= token.start && token.start < end)
  if (!own) return false

  // After a value, the word may be the rest of a string with a stray quote, and so a secret.
  const before = tokens.findLast(({ end }) => end <= own.start)
  if (before?.kind !== 'word' && before?.kind !== 'symbol') return false

  const name = read(own)
  const quoted = [name, name.toLowerCase()].find(each => table?.columns.has(each))
  const newName = quoted ? formatCqlIdentifier(quoted) : name.replaceAll('-', '_')
  // In a selector, `price-tax` is a subtraction unless the table has such a column.
  if (queryError && !quoted && !table?.columns.has(newName.toLowerCase())) return false
  return {
    reason: 'a hyphen ends a name',
    help: `Write \`${newName}\``,
    corrections: ranges.filter(range => read(range) === name).map(range => replace(range, newName)),
  }
}

const irregularNamePattern = /(?:_|\d{1,9}[a-z_])\w{0,99}/iy

/** As in `_id` and `2fa`. */
const matchIrregularName: HabitMatcher = ({ text, syntaxError }, token) => {
  const isAtName = token.text === '_' ? syntaxError?.wanted !== 'value' : syntaxError?.wanted === 'name'
  const range = isAtName && matchAt(irregularNamePattern, text, token.start)
  return (
    range && {
      reason: 'a name without double quotes must start with a letter',
      help: 'Put the name in double quotes',
      corrections: surround(range, '"'),
    }
  )
}

export const matchReservedName: HabitMatcher = ({ syntaxError, series }, token) =>
  syntaxError?.wanted === 'name' &&
  token.kind === 'word' &&
  !canBeCqlIdentifier(token.text, series) && {
    help: `Put the reserved word in double quotes: \`"${token.text}"\``,
    corrections: [replace(token, `"${token.text}"`)],
  }

export const quotingHabits: readonly HabitMatcher[] = [
  matchTypographicQuotes,
  matchApostrophe,
  matchDoubleQuotedText,
  matchUnquotedOption,
  matchUnquotedDate,
  matchUnquotedText,
  matchForeignQuotedName,
  matchHyphenatedName,
  matchIrregularName,
]
