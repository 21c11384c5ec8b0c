/**
 * A recursive descent parser for HOCON that follows Lightbend Config and records spans. The parsers on npm do not fit:
 * the core does no I/O, needs a span for every value, and must leave a substitution unknown.
 */
import { memoize } from '../../cache/memoize.ts'
import { type InputLimit, inputLimits } from '../../source/limits.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { HoconDocument, HoconExpression, HoconInclude, HoconMember, HoconPart, HoconText } from './hocon-tree.ts'

interface Cursor {
  readonly file: SourceFile
  offset: number
  errorSpan?: Span
  exceededLimit?: InputLimit
}

export const parseHocon: (file: SourceFile) => HoconDocument = memoize(file => {
  const cursor: Cursor = { file, offset: 0 }
  skipBlankLines(cursor)
  const members = parseMembers(cursor, accept(cursor, '{') ? '}' : undefined, 0)
  skipBlankLines(cursor)
  if (!isAtEnd(cursor)) fail(cursor)
  const { errorSpan, exceededLimit } = cursor
  return { members: errorSpan ? [] : members, errorSpan, exceededLimit }
})

const isAtEnd = ({ file, offset }: Cursor): boolean => offset >= file.text.length
const spanFrom = ({ file, offset }: Cursor, start: number): Span => createSpan(file, start, offset)

/** Records the first error and moves to the end of the file, which ends every loop. */
function fail(cursor: Cursor): void {
  cursor.errorSpan ??= spanFrom(cursor, cursor.offset)
  cursor.offset = cursor.file.text.length
}

function accept(cursor: Cursor, token: string): boolean {
  const isMatch = cursor.file.text.startsWith(token, cursor.offset)
  if (isMatch) cursor.offset += token.length
  return isMatch
}

/** Consumes the match of a sticky pattern. Returns an empty string if there is none. */
function scan(cursor: Cursor, pattern: RegExp): string {
  pattern.lastIndex = cursor.offset
  const text = pattern.exec(cursor.file.text)?.[0] ?? ''
  cursor.offset += text.length
  return text
}

const skipSpaces = (cursor: Cursor): string => scan(cursor, /[^\S\n]+/y)

/** Skips whitespace and comments. Returns whether they contained a line break. */
function skipBlankLines(cursor: Cursor): boolean {
  let hasLineBreak = false
  do if (scan(cursor, /\s+/y).includes('\n')) hasLineBreak = true
  while (scan(cursor, /(?:#|\/\/)[^\n]*/y) !== '')
  return hasLineBreak
}

/** Parses items that are separated by commas or line breaks, up to `closer` or the end of the file. */
function parseSeparated<T>(cursor: Cursor, closer: string | undefined, parseItem: () => T): readonly T[] {
  const items: T[] = []
  let isSeparated = true
  skipBlankLines(cursor)
  while (closer === undefined || !accept(cursor, closer)) {
    if (isAtEnd(cursor) || !isSeparated) {
      if (closer !== undefined || !isAtEnd(cursor)) fail(cursor)
      break
    }
    items.push(parseItem())
    const hasLineBreak = skipBlankLines(cursor)
    isSeparated = accept(cursor, ',') || hasLineBreak
    skipBlankLines(cursor)
  }
  return items
}

function parseMembers(cursor: Cursor, closer: string | undefined, depth: number): readonly HoconMember[] {
  return parseSeparated(cursor, closer, (): HoconMember => {
    const start = cursor.offset
    if (scan(cursor, /include(?=[\s"])/y) !== '') return parseInclude(cursor, start)
    const path = parsePath(cursor)
    const keySpan = spanFrom(cursor, start)
    skipBlankLines(cursor)
    const isAppended = accept(cursor, '+=')
    if (!isAppended && !accept(cursor, '=') && !accept(cursor, ':') && cursor.file.text[cursor.offset] !== '{')
      fail(cursor)
    skipBlankLines(cursor)
    const written = parseExpression(cursor, depth + path.length)
    const { span } = written
    const value: HoconExpression = isAppended ? { parts: [{ kind: 'array', items: [written], span }], span } : written
    return { kind: 'field', path, keySpan, value, isAppended }
  })
}

function parseInclude(cursor: Cursor, start: number): HoconInclude {
  const openers: string[] = []
  skipBlankLines(cursor)
  for (const pattern of [/required\(/y, /(?:classpath|file|url)\(/y]) {
    const opener = scan(cursor, pattern)
    if (opener !== '') openers.push(opener.slice(0, -1))
    skipSpaces(cursor)
  }
  const name = parseText(cursor)
  if (name?.style !== 'quoted') fail(cursor)
  for (const _ of openers) {
    skipSpaces(cursor)
    if (!accept(cursor, ')')) fail(cursor)
  }
  const source = (['classpath', 'file', 'url'] as const).find(kind => openers.includes(kind)) ?? 'relative'
  return { kind: 'include', name: name?.text ?? '', source, span: spanFrom(cursor, start) }
}

/** Parses a key. Dots separate its elements, except in quotes. */
function parsePath(cursor: Cursor): readonly string[] {
  const texts = parseParts(cursor, () => parseText(cursor))
  const path = ['']
  for (const { text, style } of texts) {
    const [first, ...rest] = style === 'quoted' ? [text] : text.split('.')
    path[path.length - 1] += first!
    for (const element of rest) path.push(element)
  }
  if (path.includes('') && !texts.some(({ text }) => text === '')) fail(cursor)
  return path
}

/** Parses the parts on one line, and keeps the whitespace between them. */
function parseParts<T>(cursor: Cursor, parsePart: () => T | undefined): readonly (T | HoconText)[] {
  const parts: (T | HoconText)[] = []
  for (;;) {
    const start = cursor.offset
    const space: HoconText = { kind: 'text', text: skipSpaces(cursor), style: 'space', span: spanFrom(cursor, start) }
    const part = parsePart()
    if (part === undefined) {
      if (!cursor.errorSpan) cursor.offset = start
      return parts
    }
    if (space.text !== '' && parts.length > 0) parts.push(space)
    parts.push(part)
  }
}

function parseExpression(cursor: Cursor, depth: number): HoconExpression {
  if (depth > inputLimits.clientConfigDepth.max && !cursor.errorSpan) {
    cursor.exceededLimit = inputLimits.clientConfigDepth
    fail(cursor)
  }
  const start = cursor.offset
  const parts = parseParts(cursor, () => parsePart(cursor, depth))
  if (parts.length === 0) fail(cursor)
  return { parts, span: spanFrom(cursor, start) }
}

function parsePart(cursor: Cursor, depth: number): HoconPart | undefined {
  const start = cursor.offset
  if (accept(cursor, '{'))
    return { kind: 'object', members: parseMembers(cursor, '}', depth), span: spanFrom(cursor, start) }
  if (accept(cursor, '[')) {
    const items = parseSeparated(cursor, ']', () => parseExpression(cursor, depth + 1))
    return { kind: 'array', items, span: spanFrom(cursor, start) }
  }
  if (!accept(cursor, '${')) return parseText(cursor)
  const isOptional = accept(cursor, '?')
  const path = parsePath(cursor)
  skipSpaces(cursor)
  if (!accept(cursor, '}')) fail(cursor)
  return { kind: 'substitution', path, isOptional, span: spanFrom(cursor, start) }
}

function parseText(cursor: Cursor): HoconText | undefined {
  const { file, offset: start } = cursor
  if (accept(cursor, '"""')) {
    const closer = file.text.indexOf('"""', cursor.offset)
    if (closer < 0) return void fail(cursor)
    // Extra quotes before the closing ones belong to the string.
    cursor.offset = closer
    scan(cursor, /"+/y)
    const span = createSpan(file, start + 3, cursor.offset - 3)
    return { kind: 'text', text: file.text.slice(span.start, span.end), style: 'quoted', span }
  }
  if (accept(cursor, '"')) {
    while (scan(cursor, /[^"\\\0-\x1f]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4}/y) !== '');
    if (!accept(cursor, '"')) return void fail(cursor)
    const text: string = JSON.parse(file.text.slice(start, cursor.offset))
    return { kind: 'text', text, style: 'quoted', span: createSpan(file, start + 1, cursor.offset - 1) }
  }
  // A plus sign is reserved, except in the exponent of a number.
  scan(cursor, /-?\d{1,99}(?:\.\d{0,99})?[eE]\+\d/y)
  while (scan(cursor, /[^\s$"{}[\]:=,+#`^?!@*&\\/]+|\/(?!\/)/y) !== '');
  if (cursor.offset === start) return undefined
  return { kind: 'text', text: file.text.slice(start, cursor.offset), style: 'unquoted', span: spanFrom(cursor, start) }
}
