/**
 * Lexer for CQL that splits text into the same tokens as Cassandra's lexer, and records their offsets.
 *
 * A template placeholder becomes a token that can stand for anything. The lexer does not distinguish keywords, because
 * they depend on the Cassandra version (see catalog/cql-keywords.ts).
 */

import { classifyCqlWord } from '../../catalog/cql-keywords.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { inputLimits } from '../../source/limits.ts'
import { findMarkerEnd } from '../merge-conflict.ts'
import { templateTagEnds } from '../template-tags.ts'

export type CqlTokenKind =
  /** A letter followed by letters, digits and `_`. */
  | 'word'
  | 'quoted-name'
  /** `""`, an empty quoted identifier. */
  | 'empty-quoted-name'
  | 'string'
  | 'integer'
  | 'float'
  /** `-NaN`, `-Infinity`. */
  | 'negative-constant'
  | 'duration'
  | 'uuid'
  | 'hex'
  | 'symbol'
  | 'placeholder'
  /** A lexical error: an unexpected character, or an unterminated string or comment. */
  | 'refused'

export interface CqlToken {
  readonly kind: CqlTokenKind
  /** Offsets in the file. */
  readonly start: number
  readonly end: number
  /** The lowercase text of a word, the content of a string or quoted name, or the source text of any other token. */
  readonly text: string
}

export interface CqlComment {
  readonly start: number
  readonly end: number
}

/** The state of the lexer. */
export interface CqlLexerState {
  /** The source text, truncated at the end of the range to scan. */
  readonly text: string
  /** The offset of the next character to scan. */
  offset: number
  readonly tokens: CqlToken[]
  readonly comments: CqlComment[]
  /** Caches the next offset of each searched string, so that scanning takes linear time even on malicious input. */
  readonly searchCache: Map<string, number>
}

/** No real statement has more tokens. The remaining text becomes one token of kind `refused`. */
const maxTokens = inputLimits.cqlTokens.max

/**
 * Returns all tokens between two offsets, without whitespace and comments. Runs in linear time and never fails: invalid
 * input becomes a token of kind `refused`.
 */
export function tokenizeCql(source: string, start: number, end: number): readonly CqlToken[] {
  const lexer = createCqlLexer(source, start, end)
  scanCqlToOffset(lexer, end)
  return lexer.tokens
}

/** Creates a lexer positioned at `start`. A word or number that continues past `end` is truncated there. */
export function createCqlLexer(source: string, start: number, end: number): CqlLexerState {
  const text = end < source.length ? source.slice(0, end) : source
  return { text, offset: start, tokens: [], comments: [], searchCache: new Map() }
}

/** Scans up to an offset. A token that starts before the offset is scanned in full. */
export function scanCqlToOffset(lexer: CqlLexerState, end: number): void {
  while (lexer.offset < end) {
    if (lexer.tokens.length < maxTokens) scanNext(lexer)
    else addToken(lexer, 'refused', lexer.text.length, lexer.text.charAt(lexer.offset))
  }
}

/** Adds a token from the lexer's current offset to `end`, and advances past it. */
function addToken(lexer: CqlLexerState, kind: CqlTokenKind, end: number, text: string): void {
  lexer.tokens.push({ kind, start: lexer.offset, end, text })
  lexer.offset = end
}

/** Scans one whitespace character, comment or token. */
function scanNext(lexer: CqlLexerState): void {
  const code = lexer.text.charCodeAt(lexer.offset)
  if (code === 32 || code === 9 || code === 10 || code === 13) {
    lexer.offset++
    return
  }
  if (scanComment(lexer, code) || skipConflictMarker(lexer)) return
  if (scanQuoted(lexer, code)) return
  if (scanPlaceholder(lexer, code)) return
  if (scanNumber(lexer, code)) return
  if (scanWord(lexer, code)) return
  scanSymbol(lexer, code)
}

function matchSticky(pattern: RegExp, { text, offset }: CqlLexerState): string | undefined {
  pattern.lastIndex = offset
  return pattern.exec(text)?.[0]
}

/**
 * Returns the offset after the comment that starts at `offset`, or undefined if none starts there. For an unterminated
 * comment, the result is greater than the length of the text.
 */
export function findCqlCommentEnd(text: string, offset: number): number | undefined {
  const code = text.charCodeAt(offset)
  const next = text.charCodeAt(offset + 1)
  if (code === 47 && next === 42) {
    const close = text.indexOf('*/', offset + 2)
    return close < 0 ? text.length + 1 : close + 2
  }
  if ((code === 45 && next === 45) || (code === 47 && next === 47)) return findLineEnd(text, offset + 2) + 1
  return undefined
}

/** Returns the end of the line that contains `offset`. */
export function findLineEnd(text: string, offset: number): number {
  let i = offset
  while (i < text.length && text.charCodeAt(i) !== 10 && text.charCodeAt(i) !== 13) i++
  return i
}

function scanComment(lexer: CqlLexerState, code: number): boolean {
  if (code !== 45 && code !== 47) return false
  const { text, offset } = lexer
  const end = findCqlCommentEnd(text, offset)
  if (end === undefined) return false
  if (end > text.length) addToken(lexer, 'refused', text.length, text.slice(offset, offset + 2))
  else {
    lexer.comments.push({ start: offset, end })
    lexer.offset = end
  }
  return true
}

/** A leftover marker has a finding of its own, and must not hide the rest of its statement. */
function skipConflictMarker(lexer: CqlLexerState): boolean {
  const end = findMarkerEnd(lexer.text, lexer.offset)
  if (end !== undefined) lexer.offset = end
  return end !== undefined
}

/** Returns the end of the string, quoted name or `$$` string that starts at `offset`, and whether it is terminated. */
export function findCqlQuotedEnd(text: string, offset: number): { readonly end: number; readonly closed: boolean } {
  const quote = text[offset] === '$' ? '$$' : text[offset]!
  let from = offset + quote.length
  for (;;) {
    const close = text.indexOf(quote, from)
    if (close < 0) return { end: text.length, closed: false }
    if (quote === '$$' || text[close + 1] !== quote) return { end: close + quote.length, closed: true }
    from = close + 2
  }
}

function scanQuoted(lexer: CqlLexerState, code: number): boolean {
  const { text, offset } = lexer
  const isQuote = code === 39 || code === 34 || (code === 36 && text.charCodeAt(offset + 1) === 36)
  if (!isQuote) return false
  const quote = code === 36 ? '$$' : text.charAt(offset)
  const { end, closed } = findCqlQuotedEnd(text, offset)
  if (!closed) {
    addToken(lexer, 'refused', end, quote)
    return true
  }
  const content = text.slice(offset + quote.length, end - quote.length)
  if (quote === '$$') addToken(lexer, 'string', end, content)
  else if (quote === "'")
    addToken(lexer, 'string', end, content.includes("'") ? content.replaceAll("''", "'") : content)
  else if (content === '') addToken(lexer, 'empty-quoted-name', end, '')
  else addToken(lexer, 'quoted-name', end, content.includes('"') ? content.replaceAll('""', '"') : content)
  return true
}

const anglePlaceholderPattern = /<[A-Za-z][\w .-]{0,999}>/y
const namedPlaceholderPatterns: readonly RegExp[] = [
  /\$[A-Za-z_]\w*\$?/y,
  /@@\w{1,99}@@/y,
  /__[A-Za-z]\w{0,99}?__(?![A-Za-z0-9])/y,
]
/** The opening and closing delimiters of placeholders, and whether each kind can span lines. */
const placeholderDelimiters: readonly (readonly [open: string, close: string, severalLines: boolean])[] = [
  ...Object.entries(templateTagEnds).map(([open, close]) => [open, close, true] as const),
  ['${', '}', false],
  ['$(', ')', false],
]
const maxPlaceholderLength = 1000
const collectionTypePattern = /^(?:map|list|set|tuple|frozen|vector)$/

function scanPlaceholder(lexer: CqlLexerState, code: number): boolean {
  // { < $ @ _
  if (code !== 123 && code !== 60 && code !== 36 && code !== 64 && code !== 95) return false
  const end =
    findAnglePlaceholderEnd(lexer, code) ?? findDelimitedPlaceholderEnd(lexer) ?? findNamedPlaceholderEnd(lexer)
  if (end === undefined) return false
  addToken(lexer, 'placeholder', end, lexer.text.slice(lexer.offset, end))
  return true
}

/** Returns the end of a `<words>` placeholder. Type arguments do not count, even after a misspelled `map` or `list`. */
function findAnglePlaceholderEnd(lexer: CqlLexerState, code: number): number | undefined {
  const previous = lexer.tokens.at(-1)
  if (code !== 60 || (previous?.kind === 'word' && collectionTypePattern.test(previous.text))) return undefined
  const match = matchSticky(anglePlaceholderPattern, lexer)
  if (match === undefined) return undefined
  const isAdjacent = previous?.end === lexer.offset
  if (isAdjacent && classifyCqlWord(match.slice(1, -1).toLowerCase(), latestSeries) === 'native-type') return undefined
  return lexer.offset + match.length
}

function findDelimitedPlaceholderEnd(lexer: CqlLexerState): number | undefined {
  const { text, offset } = lexer
  for (const [open, close, multiline] of placeholderDelimiters) {
    if (!text.startsWith(open, offset)) continue
    const closing = cachedIndexOf(lexer, close, offset + 2)
    const end = closing + close.length
    if (end > text.length || end - offset > maxPlaceholderLength) continue
    if (multiline || cachedIndexOf(lexer, '\n', offset) > closing) return end
  }
  return undefined
}

function findNamedPlaceholderEnd(lexer: CqlLexerState): number | undefined {
  for (const pattern of namedPlaceholderPatterns) {
    const match = matchSticky(pattern, lexer)
    if (match !== undefined) return lexer.offset + match.length
  }
  return undefined
}

/** Returns the offset of a string at or after `from`, or infinity if it does not occur. */
function cachedIndexOf({ text, searchCache }: CqlLexerState, search: string, from: number): number {
  const cached = searchCache.get(search)
  if (cached !== undefined && cached >= from) return cached
  const index = text.indexOf(search, from)
  const nextOffset = index < 0 ? Number.POSITIVE_INFINITY : index
  searchCache.set(search, nextOffset)
  return nextOffset
}

/** Patterns of numeric literals, in the order in which they are tried. */
const numberPatterns: readonly { readonly kind: CqlTokenKind; readonly pattern: RegExp }[] = [
  { kind: 'uuid', pattern: /[0-9A-Fa-f]{8}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{12}/y },
  {
    kind: 'duration',
    pattern:
      /-?P(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d|\d{1,20}W|(?:\d{1,20}Y(?:\d{1,20}M)?(?:\d{1,20}D)?|\d{1,20}M(?:\d{1,20}D)?|\d{1,20}D)(?:T(?:\d{1,20}H(?:\d{1,20}M)?(?:\d{1,20}S)?|\d{1,20}M(?:\d{1,20}S)?|\d{1,20}S))?|T(?:\d{1,20}H(?:\d{1,20}M)?(?:\d{1,20}S)?|\d{1,20}M(?:\d{1,20}S)?|\d{1,20}S))(?![A-Za-z0-9_])/y,
  },
  { kind: 'hex', pattern: /0[xX][0-9A-Fa-f]*/y },
  { kind: 'float', pattern: /-?\d+(?:\.\d+(?:e[+-]?\d+)?|\.(?!\.)(?:e[+-]?\d+)?|e[+-]?\d+)/iy },
  { kind: 'duration', pattern: /-?\d+(?:y|mo|ms|m|w|d|h|s|us|µs|ns)(?:\d+(?:y|mo|ms|m|w|d|h|s|us|µs|ns))*/iy },
  { kind: 'integer', pattern: /-?\d+/y },
  { kind: 'negative-constant', pattern: /-(?:nan|infinity)/iy },
]

const isLetter = (code: number): boolean => (code >= 65 && code <= 90) || (code >= 97 && code <= 122)

function scanNumber(lexer: CqlLexerState, code: number): boolean {
  const isDigit = code >= 48 && code <= 57
  const isHexLetter = isLetter(code) && (code | 32) <= 102
  // A literal can also start with `-` (45) or the `P` of a duration (80).
  if (!isDigit && code !== 45 && code !== 80 && !isHexLetter) return false
  for (const { kind, pattern } of numberPatterns) {
    const raw = matchSticky(pattern, lexer)
    if (raw === undefined) continue
    addToken(lexer, kind, lexer.offset + raw.length, raw)
    return true
  }
  return false
}

const wordPattern = /[A-Za-z][A-Za-z0-9_]*/y

function scanWord(lexer: CqlLexerState, code: number): boolean {
  if (!isLetter(code)) return false
  const raw = matchSticky(wordPattern, lexer)!
  addToken(lexer, 'word', lexer.offset + raw.length, raw.toLowerCase())
  return true
}

const twoCharacterSymbols: ReadonlySet<string> = new Set(['<=', '>=', '!=', '+=', '-=', '..'])
const symbols: ReadonlySet<string> = new Set([...'(){}[]<>=,;:.*+-/%?'])

/**
 * Scans a symbol. Any other character is a lexical error. The error for a `#`, which was meant as a comment, covers the
 * rest of the line.
 */
function scanSymbol(lexer: CqlLexerState, code: number): void {
  const { text, offset } = lexer
  if (code === 35) {
    addToken(lexer, 'refused', findLineEnd(text, offset), '#')
    return
  }
  const pair = text.slice(offset, offset + 2)
  const character = text.charAt(offset)
  // A `*` followed by `/` is never valid arithmetic, so it must be the terminator of a comment that already ended.
  if (pair === '*/') addToken(lexer, 'refused', offset + 2, pair)
  else if (twoCharacterSymbols.has(pair)) addToken(lexer, 'symbol', offset + 2, pair)
  else addToken(lexer, symbols.has(character) ? 'symbol' : 'refused', offset + 1, character)
}
