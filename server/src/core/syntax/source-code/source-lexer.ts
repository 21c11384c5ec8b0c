/**
 * A lexer for source code that is just precise enough to tell string literals from comments and code. It accepts any
 * text and never backtracks. A single-line string that is not closed ends with its line, which limits the damage of
 * syntax that the lexer does not know, such as an apostrophe in JSX text.
 */
import { detectStringLiteralSyntax, type ProgrammingLanguage, type StringLiteralSyntax } from './languages.ts'

/** Offsets in the source text; `end` is exclusive. */
export interface SourceCodeRange {
  readonly start: number
  readonly end: number
}

/** `text` is part of the value as written, `escape` stands for `value`, and `expression` is interpolated. */
export type StringLiteralPart =
  | (SourceCodeRange & { readonly kind: 'text' | 'expression' })
  | (SourceCodeRange & { readonly kind: 'escape'; readonly value: string })

export interface SourceCodeToken extends SourceCodeRange {
  readonly kind: 'string' | 'word' | 'symbol'
  /** Empty for a string. */
  readonly text: string
  /** The contents of a string; empty for other tokens. */
  readonly parts: readonly StringLiteralPart[]
  /** A line break that is not escaped precedes the token. */
  readonly startsLine: boolean
}

interface Lexer {
  readonly text: string
  readonly language: ProgrammingLanguage
  offset: number
  /** The number of interpolations that are open. */
  depth: number
}

/** Interpolations nested deeper than this are read as text, so that the stack cannot overflow. */
const maxDepth = 20
const noParts: readonly StringLiteralPart[] = []

export function tokenizeSourceCode(text: string, language: ProgrammingLanguage): readonly SourceCodeToken[] {
  const lexer: Lexer = { text, language, offset: 0, depth: 0 }
  const tokens: SourceCodeToken[] = []
  for (let token = scanToken(lexer, undefined); token; token = scanToken(lexer, token)) tokens.push(token)
  return tokens
}

const wordPattern = /[\w$@\u0080-\ufefe]+/y
const characterLiteralPattern = /'(?:[^\\\n]|\\.\w{0,4})'/y

function matchLength(pattern: RegExp, { text, offset }: Lexer): number {
  pattern.lastIndex = offset
  return pattern.test(text) ? pattern.lastIndex - offset : 0
}

function scanToken(lexer: Lexer, previous: SourceCodeToken | undefined): SourceCodeToken | undefined {
  const startsLine = skipTrivia(lexer) || previous === undefined
  const { text, language, offset: start } = lexer
  if (start >= text.length) return undefined
  lexer.offset += matchLength(wordPattern, lexer)
  const word = text.slice(start, lexer.offset)
  const syntax = detectStringLiteralSyntax(language, text, lexer.offset, word)
  if (syntax) {
    const parts = scanString(lexer, syntax)
    return { kind: 'string', text: '', parts, start, end: lexer.offset, startsLine }
  }
  if (word === '')
    lexer.offset += matchLength(characterLiteralPattern, lexer) || measureRegexLiteral(lexer, previous) || 1
  const end = lexer.offset
  return { kind: word === '' ? 'symbol' : 'word', text: text.slice(start, end), parts: noParts, start, end, startsLine }
}

/** Skips whitespace and comments, and returns whether they contain a line break. */
function skipTrivia(lexer: Lexer): boolean {
  const { text, language } = lexer
  let hasLineBreak = false
  while (lexer.offset < text.length) {
    const { offset } = lexer
    const character = text[offset]!
    if (character <= ' ' || character === '\ufeff') {
      hasLineBreak ||= character === '\n'
      lexer.offset++
    } else if (character === '\\') lexer.offset += text[offset + 1] === '\r' ? 3 : 2
    else if (text.startsWith(language === 'python' ? '#' : '//', offset)) skipLineComment(lexer)
    else if (language !== 'python' && text.startsWith('/*', offset)) skipBlockComment(lexer)
    else break
  }
  return hasLineBreak
}

function skipLineComment(lexer: Lexer): void {
  const lineEnd = lexer.text.indexOf('\n', lexer.offset)
  lexer.offset = lineEnd < 0 ? lexer.text.length : lineEnd
}

function skipBlockComment(lexer: Lexer): void {
  const { text, language } = lexer
  const canNest = language === 'kotlin' || language === 'scala'
  lexer.offset += 2
  for (let depth = 1; depth > 0 && lexer.offset < text.length; ) {
    const closes = text.startsWith('*/', lexer.offset)
    const opens = canNest && text.startsWith('/*', lexer.offset)
    depth += Number(opens) - Number(closes)
    lexer.offset += opens || closes ? 2 : 1
  }
}

const maxRegexLength = 300

/**
 * Returns the length of the JavaScript regular expression at the current offset, or 0. Quotes inside it do not open a
 * string.
 */
function measureRegexLiteral({ text, offset, language }: Lexer, previous: SourceCodeToken | undefined): number {
  if (language !== 'javascript' || text[offset] !== '/') return 0
  if (previous && !/^(?:[(,=:[!&|?{;>]|return)$/.test(previous.text)) return 0
  let isInClass = false
  for (let i = offset + 1; i < offset + maxRegexLength && text[i] !== '\n'; i++) {
    if (text[i] === '\\') i++
    else if (text[i] === '[' || text[i] === ']') isInClass = text[i] === '['
    else if (text[i] === '/' && !isInClass) return i + 1 - offset
  }
  return 0
}

function scanString(lexer: Lexer, syntax: StringLiteralSyntax): readonly StringLiteralPart[] {
  const { text } = lexer
  const parts: StringLiteralPart[] = []
  lexer.offset += syntax.quote.length
  let textStart = lexer.offset
  while (lexer.offset < text.length && !isStringEnd(lexer, syntax)) {
    const start = lexer.offset
    const part = scanEscape(lexer, syntax) ?? scanInterpolation(lexer, syntax)
    if (!part) {
      lexer.offset++
      continue
    }
    parts.push({ kind: 'text', start: textStart, end: start }, part)
    textStart = lexer.offset
  }
  parts.push({ kind: 'text', start: textStart, end: Math.min(lexer.offset, text.length) })
  if (text.startsWith(syntax.quote, lexer.offset)) lexer.offset += syntax.quote.length
  return parts
}

function isStringEnd({ text, offset }: Lexer, { quote, isMultiline, escapes }: StringLiteralSyntax): boolean {
  if (text[offset] === '\n') return !isMultiline
  if (!text.startsWith(quote, offset)) return false
  // In `""""` the first quote belongs to the value.
  const isQuoteInValue = escapes === 'doubled-quote' || (escapes === 'none' && quote.length === 3)
  return !(isQuoteInValue && text[offset + quote.length] === '"')
}

const escapeSequencePattern = /\\(?:\r\n|u[\da-fA-F]{4}|x[\da-fA-F]{2}|[\s\S])/y
const escapeValues: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', s: ' ', '\n': '', '\r': '' }

function scanEscape(lexer: Lexer, { escapes, interpolation }: StringLiteralSyntax): StringLiteralPart | undefined {
  const { text, offset: start } = lexer
  const character = text[start]!
  if (character === '\\' && escapes === 'backslash') return scanEscapeSequence(lexer)
  if (character === '\\' && escapes === 'raw-backslash') {
    lexer.offset = Math.min(start + 2, text.length)
    return { kind: 'text', start, end: lexer.offset }
  }
  const isEscapedByDoubling =
    (character === '"' && escapes === 'doubled-quote') ||
    ((character === '{' || character === '}') && interpolation === '{') ||
    (character === '$' && lexer.language === 'scala' && interpolation === '$')
  if (!isEscapedByDoubling || text[start + 1] !== character) return undefined
  lexer.offset += 2
  // The character that is adjacent to the contents of a map is kept, so that the map is one range of the source.
  const keptOffset = character === '{' ? start + 1 : start
  return { kind: 'text', start: keptOffset, end: keptOffset + 1 }
}

function scanEscapeSequence(lexer: Lexer): StringLiteralPart {
  const { text, offset: start } = lexer
  lexer.offset += matchLength(escapeSequencePattern, lexer) || 1
  const end = lexer.offset
  const isCharacterCode = end - start > 3
  const value = isCharacterCode
    ? String.fromCharCode(Number.parseInt(text.slice(start + 2, end), 16))
    : escapeValues[text.charAt(start + 1)]
  return value === undefined ? { kind: 'text', start: start + 1, end } : { kind: 'escape', start, end, value }
}

const dollarNamePattern = /\$[A-Za-z_]\w*/y

function scanInterpolation(lexer: Lexer, { interpolation }: StringLiteralSyntax): StringLiteralPart | undefined {
  if (interpolation === undefined || lexer.depth >= maxDepth) return undefined
  const { text, offset: start } = lexer
  const opening = interpolation === '$' ? '${' : interpolation
  // In `{{{name}}` of C#, the first brace is text.
  const opensExpression = text.startsWith(opening, start) && !(opening === '{{' && text[start + 2] === '{')
  if (opensExpression) skipExpression(lexer, opening)
  else if (interpolation === '$') lexer.offset += matchLength(dollarNamePattern, lexer)
  return lexer.offset > start ? { kind: 'expression', start, end: Math.min(lexer.offset, text.length) } : undefined
}

function skipExpression(lexer: Lexer, opening: string): void {
  lexer.offset += opening.length
  lexer.depth++
  let token: SourceCodeToken | undefined
  for (let braces = opening === '{{' ? 2 : 1; braces > 0; ) {
    // The format specifier in `{value:#x}` does not start a comment.
    if (lexer.text[lexer.offset] === '#') lexer.offset++
    token = scanToken(lexer, token)
    if (!token) break
    braces += Number(token.text === '{') - Number(token.text === '}')
  }
  lexer.depth--
}
