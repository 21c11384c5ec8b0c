/**
 * Lexer for plain, quoted and block scalars in YAML, including unescaping and line folding. Also defines the cursor
 * that the YAML lexer uses.
 */

import type { YamlErrorDetail } from './yaml-problem.ts'

/** The position of the lexer. `keyAllowed` is true if a key may start here. */
export interface YamlCursor {
  readonly text: string
  offset: number
  lineStart: number
  keyAllowed: boolean
}

export interface ScannedYamlScalar {
  readonly start: number
  readonly end: number
  readonly text: string
}

const lineEndPattern = /[\n\r\x85\u2028\u2029\0]/g
const plainBlockStop = /[ \t\n\r\0\x85\u2028\u2029]|:(?=[ \t\n\r\0\x85\u2028\u2029]|$)/g
const plainFlowStop = /[ \t\n\r\0\x85\u2028\u2029,?[\]{}]|:(?=[ \t\n\r\0\x85\u2028\u2029,[\]{}]|$)/g
const escapes: { readonly [letter: string]: string } = {
  '0': '\0',
  a: '\x07',
  b: '\b',
  t: '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\x1b',
  ' ': ' ',
  '"': '"',
  '\\': '\\',
  N: '\x85',
  _: '\xa0',
  L: '\u2028',
  P: '\u2029',
}
const escapeLengths: { readonly [letter: string]: number } = { x: 2, u: 4, U: 8 }

/** Thrown for text that SnakeYAML rejects. The lexer catches it and recovers. */
export class YamlLexerError extends Error {
  readonly detail: YamlErrorDetail
  readonly start: number
  readonly end: number
  constructor(detail: YamlErrorDetail, start: number, end: number) {
    super(detail.kind)
    this.detail = detail
    this.start = start
    this.end = end
  }
}

export function throwYamlLexerError(
  cursor: YamlCursor,
  detail: YamlErrorDetail,
  start: number,
  end = start + 1,
): never {
  throw new YamlLexerError(detail, start, Math.max(start, Math.min(end, cursor.text.length)))
}

export function getYamlCursorColumn(cursor: YamlCursor): number {
  return cursor.offset - cursor.lineStart
}

/**
 * Returns whether the cursor is at the end of the text. As in SnakeYAML, a NUL character ends the text. The NUL itself
 * is reported elsewhere.
 */
export function isAtYamlEnd(cursor: YamlCursor): boolean {
  return cursor.offset >= cursor.text.length || cursor.text.charCodeAt(cursor.offset) === 0
}

export function isLineBreak(code: number): boolean {
  return code === 10 || code === 13 || code === 0x85 || code === 0x2028 || code === 0x2029
}

/** Returns whether a character code is a space, tab, line break or the end of the text (NaN). */
export function isWhitespaceOrEnd(code: number): boolean {
  return code === 32 || code === 9 || code === 0 || Number.isNaN(code) || isLineBreak(code)
}

/**
 * Consumes one line break, if present, and returns it. All breaks except the Unicode separators are normalized to `\n`.
 */
export function scanYamlLineBreak(cursor: YamlCursor): string {
  const code = cursor.text.charCodeAt(cursor.offset)
  if (!isLineBreak(code)) return ''
  cursor.offset += code === 13 && cursor.text.charCodeAt(cursor.offset + 1) === 10 ? 2 : 1
  cursor.lineStart = cursor.offset
  return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n'
}

export function skipToYamlLineEnd(cursor: YamlCursor): void {
  lineEndPattern.lastIndex = cursor.offset
  cursor.offset = lineEndPattern.exec(cursor.text)?.index ?? cursor.text.length
}

function isSpaceOrTab(code: number): boolean {
  return code === 32 || code === 9
}

/** The indentation of a block scalar, and the empty lines after the last line scanned so far. */
interface BlockScalarState {
  /** The column of the content lines. */
  column: number
  /** The line breaks of the empty lines. */
  breaks: string
  /** The offset after the empty lines. */
  end: number
}

/** Scans a block scalar from its `|` or `>`. `indent` is the indentation of the enclosing block collection. */
export function scanBlockScalar(cursor: YamlCursor, style: 'literal' | 'folded', indent: number): ScannedYamlScalar {
  const start = cursor.offset
  const { chomping, digit } = scanBlockHeader(cursor)
  const minColumn = Math.max(1, indent + 1)
  const block: BlockScalarState = { column: minColumn, breaks: '', end: cursor.offset }
  if (digit === '') block.column = Math.max(minColumn, scanLeadingLines(cursor, block))
  else {
    block.column = minColumn + Number(digit) - 1
    scanEmptyLines(cursor, block)
  }
  const parts: string[] = []
  const lastBreak = scanContentLines(cursor, block, style, parts)
  if (chomping !== '-') parts.push(lastBreak)
  if (chomping === '+') parts.push(block.breaks)
  return { start, end: Math.min(block.end, cursor.offset), text: parts.join('') }
}

const blockHeaderPattern = /([+-]?)(\d?)([+-]?)/y

/** Scans the header of a block scalar, and returns its chomping indicator and indentation indicator. */
function scanBlockHeader(cursor: YamlCursor): { readonly chomping: string; readonly digit: string } {
  cursor.offset++
  blockHeaderPattern.lastIndex = cursor.offset
  const [header = '', before = '', digit = '', after = ''] = blockHeaderPattern.exec(cursor.text) ?? []
  cursor.offset += before === '' || after === '' ? header.length : header.length - 1
  if (digit === '0') throwYamlLexerError(cursor, { kind: 'block-text-indented-by-zero' }, cursor.offset - 1)
  const next = cursor.text.charCodeAt(cursor.offset)
  if (!isWhitespaceOrEnd(next) || next === 9) throwYamlLexerError(cursor, { kind: 'block-text-header' }, cursor.offset)
  while (cursor.text.charCodeAt(cursor.offset) === 32) cursor.offset++
  if (cursor.text.charCodeAt(cursor.offset) === 35) skipToYamlLineEnd(cursor)
  if (scanYamlLineBreak(cursor) === '' && !isAtYamlEnd(cursor))
    throwYamlLexerError(cursor, { kind: 'block-text-header' }, cursor.offset)
  return { chomping: before || after, digit }
}

/** Scans the empty lines before the first content line, and returns the largest indentation. */
function scanLeadingLines(cursor: YamlCursor, block: BlockScalarState): number {
  let maxIndent = 0
  for (;;) {
    while (cursor.text.charCodeAt(cursor.offset) === 32) cursor.offset++
    maxIndent = Math.max(maxIndent, getYamlCursorColumn(cursor))
    const lineBreak = scanYamlLineBreak(cursor)
    if (lineBreak === '') return maxIndent
    block.breaks += lineBreak
    block.end = cursor.offset
  }
}

/** Scans empty lines and the indentation of the line that follows them. */
function scanEmptyLines(cursor: YamlCursor, block: BlockScalarState): void {
  block.breaks = ''
  block.end = cursor.offset
  for (;;) {
    while (getYamlCursorColumn(cursor) < block.column && cursor.text.charCodeAt(cursor.offset) === 32) cursor.offset++
    const lineBreak = scanYamlLineBreak(cursor)
    if (lineBreak === '') return
    block.breaks += lineBreak
    block.end = cursor.offset
  }
}

/** Scans the content lines and the line breaks between them. Returns the line break after the last line. */
function scanContentLines(
  cursor: YamlCursor,
  block: BlockScalarState,
  style: 'literal' | 'folded',
  parts: string[],
): string {
  let lastBreak = ''
  while (getYamlCursorColumn(cursor) === block.column && !isAtYamlEnd(cursor)) {
    parts.push(block.breaks)
    const startsWithSpace = isSpaceOrTab(cursor.text.charCodeAt(cursor.offset))
    const from = cursor.offset
    skipToYamlLineEnd(cursor)
    parts.push(cursor.text.slice(from, cursor.offset))
    lastBreak = scanYamlLineBreak(cursor)
    scanEmptyLines(cursor, block)
    if (getYamlCursorColumn(cursor) !== block.column || isAtYamlEnd(cursor)) break
    const folds =
      style === 'folded' &&
      lastBreak === '\n' &&
      !startsWithSpace &&
      !isSpaceOrTab(cursor.text.charCodeAt(cursor.offset))
    if (!folds) parts.push(lastBreak)
    else if (block.breaks === '') parts.push(' ')
  }
  return lastBreak
}

/** Scans and folds the spaces and line breaks inside a quoted scalar. */
function scanQuotedSpaces(cursor: YamlCursor, start: number): string {
  const from = cursor.offset
  while (isSpaceOrTab(cursor.text.charCodeAt(cursor.offset))) cursor.offset++
  const spaces = cursor.text.slice(from, cursor.offset)
  if (isAtYamlEnd(cursor)) throwYamlLexerError(cursor, { kind: 'quote-not-closed' }, start, cursor.text.length)
  const firstBreak = scanYamlLineBreak(cursor)
  if (firstBreak === '') return spaces
  const breaks = scanQuotedBreaks(cursor, start)
  if (firstBreak !== '\n') return firstBreak + breaks
  return breaks === '' ? ' ' : breaks
}

function scanQuotedBreaks(cursor: YamlCursor, start: number): string {
  let breaks = ''
  for (;;) {
    if (
      (cursor.text.startsWith('---', cursor.offset) || cursor.text.startsWith('...', cursor.offset)) &&
      isWhitespaceOrEnd(cursor.text.charCodeAt(cursor.offset + 3))
    )
      throwYamlLexerError(cursor, { kind: 'quote-open-at-document-end' }, start)
    while (isSpaceOrTab(cursor.text.charCodeAt(cursor.offset))) cursor.offset++
    const lineBreak = scanYamlLineBreak(cursor)
    if (lineBreak === '') return breaks
    breaks += lineBreak
  }
}

const doubleQuotedStop = /["\\ \t\n\r\0\x85\u2028\u2029]/g
const singleQuotedStop = /[' \t\n\r\0\x85\u2028\u2029]/g

/** Scans a quoted scalar from its opening quote. */
export function scanQuotedScalar(cursor: YamlCursor, double: boolean): ScannedYamlScalar {
  const start = cursor.offset
  const stop = double ? doubleQuotedStop : singleQuotedStop
  const quote = double ? 34 : 39
  cursor.offset++
  const parts: string[] = []
  for (;;) {
    stop.lastIndex = cursor.offset
    const next = stop.exec(cursor.text)?.index ?? cursor.text.length
    if (next > cursor.offset) parts.push(cursor.text.slice(cursor.offset, next))
    cursor.offset = next
    const code = cursor.text.charCodeAt(cursor.offset)
    if (code === 92) parts.push(scanEscape(cursor, start))
    else if (code !== quote) parts.push(scanQuotedSpaces(cursor, start))
    else if (double || cursor.text.charCodeAt(cursor.offset + 1) !== 39) break
    else {
      parts.push("'")
      cursor.offset += 2
    }
  }
  cursor.offset++
  return { start, end: cursor.offset, text: parts.join('') }
}

/**
 * Scans an escape sequence in a double-quoted scalar and returns its value. `start` is the offset of the opening quote.
 */
function scanEscape(cursor: YamlCursor, start: number): string {
  const letter = cursor.text[cursor.offset + 1] ?? ''
  const replacement = escapes[letter]
  if (replacement !== undefined) {
    cursor.offset += 2
    return replacement
  }
  const digits = escapeLengths[letter]
  if (digits !== undefined) return scanHexEscape(cursor, letter, digits)
  cursor.offset++
  if (scanYamlLineBreak(cursor) === '')
    throwYamlLexerError(cursor, { kind: 'unknown-escape', character: letter }, cursor.offset - 1, cursor.offset + 1)
  return scanQuotedBreaks(cursor, start)
}

function scanHexEscape(cursor: YamlCursor, letter: string, digits: number): string {
  const hex = cursor.text.slice(cursor.offset + 2, cursor.offset + 2 + digits)
  const value =
    hex.length === digits && /^[0-9A-Fa-f]+$/.test(hex) ? Number.parseInt(hex, 16) : Number.POSITIVE_INFINITY
  if (value > 0x10ffff)
    throwYamlLexerError(cursor, { kind: 'escape-without-digits', letter, digits }, cursor.offset, cursor.offset + 2)
  cursor.offset += 2 + digits
  return String.fromCodePoint(value)
}

/**
 * Scans the whitespace after a word of a plain scalar. Returns the spaces, the folded line breaks, or an empty string
 * if the document ends there.
 */
function scanPlainSpaces(cursor: YamlCursor): string {
  const from = cursor.offset
  while (isSpaceOrTab(cursor.text.charCodeAt(cursor.offset))) cursor.offset++
  const spaces = cursor.text.slice(from, cursor.offset)
  const firstBreak = scanYamlLineBreak(cursor)
  if (firstBreak === '') return spaces
  cursor.keyAllowed = true
  const isAtDocumentMarker = (): boolean =>
    cursor.text.startsWith('---', cursor.offset) ||
    (cursor.text.startsWith('...', cursor.offset) && isWhitespaceOrEnd(cursor.text.charCodeAt(cursor.offset + 3)))
  if (isAtDocumentMarker()) return ''
  let breaks = ''
  for (;;) {
    while (cursor.text.charCodeAt(cursor.offset) === 32) cursor.offset++
    const lineBreak = scanYamlLineBreak(cursor)
    if (lineBreak === '') break
    breaks += lineBreak
    if (isAtDocumentMarker()) return ''
  }
  if (firstBreak !== '\n') return firstBreak + breaks
  return breaks === '' ? ' ' : breaks
}

/**
 * Scans a plain scalar. Inside a flow collection (`flow`), it also ends at flow indicators. It may continue on lines
 * that are indented more than `indent`.
 */
export function scanPlainScalar(cursor: YamlCursor, flow: boolean, indent: number): ScannedYamlScalar {
  const start = cursor.offset
  let end = cursor.offset
  const minColumn = indent + 1
  const stop = flow ? plainFlowStop : plainBlockStop
  let value = ''
  let separator = ''
  for (;;) {
    if (cursor.text.charCodeAt(cursor.offset) === 35) break
    stop.lastIndex = cursor.offset
    const next = stop.exec(cursor.text)?.index ?? cursor.text.length
    if (next === cursor.offset) break
    cursor.keyAllowed = false
    value += separator + cursor.text.slice(cursor.offset, next)
    cursor.offset = next
    end = next
    separator = scanPlainSpaces(cursor)
    if (
      separator === '' ||
      cursor.text.charCodeAt(cursor.offset) === 35 ||
      (!flow && getYamlCursorColumn(cursor) < minColumn)
    )
      break
  }
  return { start, end, text: value }
}
