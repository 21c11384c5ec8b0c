/**
 * Parser for cassandra-rackdc.properties and cassandra-topology.properties that matches java.util.Properties and
 * records spans.
 */

import { countLeading } from '../../collections/lists.ts'
import { containsPlaceholder, hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { isInUnresolvedBranch } from '../../source/unresolved-branches.ts'
import { blankLeftoverMarkers } from '../leftover-markers.ts'
import { findMergeConflict, type MergeConflict } from '../merge-conflict.ts'
import { maskTemplateTags } from '../template-tags.ts'

export interface PropertiesFileEntry {
  /** The key after unescaping. */
  readonly key: string
  /**
   * The value as Java reads it in ISO-8859-1: trailing spaces are kept, and a non-ASCII character becomes one character
   * per byte.
   */
  readonly value: string
  readonly keySpan: Span
  /** An empty span after the separator if there is no value. */
  readonly valueSpan: Span
  /** The whole logical line. */
  readonly span: Span
  readonly placeholder: boolean
}

/** A `\u` escape without four hexadecimal digits, which makes Java reject the file. */
export interface PropertiesEscapeProblem {
  readonly kind: 'properties-escape'
  readonly span: Span
}

export interface ParsedSnitchProperties {
  readonly kind: 'rackdc' | 'topology'
  readonly file: SourceFile
  /** All entries in order, including duplicates. The last entry of a key wins (see `findPropertyEntry`). */
  readonly entries: readonly PropertiesFileEntry[]
  /** The file has a whole-line expression, a loop or a condition, so a missing key may still be set. */
  readonly keysMayBeElsewhere: boolean
  readonly template: boolean
  readonly problems: readonly (PropertiesEscapeProblem | MergeConflict)[]
}

/** Returns the effective entry for a key, which is the last one. Keys are case-sensitive. */
export function findPropertyEntry(
  parsed: ParsedSnitchProperties | undefined,
  key: string,
): PropertiesFileEntry | undefined {
  return parsed?.entries.findLast(entry => entry.key === key)
}

/**
 * Parses a file like java.util.Properties (JDK 17). As in Java, a malformed `\u` escape stops parsing, and it is
 * reported as a problem.
 */
export function parseSnitchProperties(file: SourceFile, kind: 'rackdc' | 'topology'): ParsedSnitchProperties {
  const conflict = findMergeConflict(file)
  const entries: PropertiesFileEntry[] = []
  const problems: (PropertiesEscapeProblem | MergeConflict)[] = conflict ? [conflict] : []
  const masked = maskTemplateTags(file)
  let keysMayBeElsewhere = conflict !== undefined
  const isUndecided = isInUnresolvedBranch(file)

  for (const line of conflict ? [] : readLogicalLines(blankLeftoverMarkers(file, 'lines', masked.text))) {
    if (masked.findTag(line.start)?.kind === 'statement') continue
    const raw = file.text.slice(line.start, line.end)
    const placeholder =
      containsPlaceholder(raw) || masked.listTags(line.start, line.end).length > 0 || isUndecided(line.start)

    const split = splitKeyAndValue(line.text)
    const key = decodeEscapes(line.text.slice(0, split.keyEnd))
    const value = decodeEscapes(line.text.slice(split.valueStart))
    if (key === undefined || value === undefined) {
      problems.push({
        kind: 'properties-escape',
        span: { file, start: line.start, end: line.end },
      })
      break
    }

    // A placeholder in the place of a key, as in the line `{{ extra_settings }}`, may stand for any settings.
    if (
      placeholder &&
      (containsPlaceholder(line.text.slice(0, split.keyEnd)) ||
        masked.findTag(line.start) ||
        '%$'.includes(line.text[0]!))
    )
      keysMayBeElsewhere = true

    entries.push({
      key,
      value,
      keySpan: { file, start: line.toSourceOffset(0), end: line.toSourceEnd(split.keyEnd) },
      valueSpan: getValueSpan(file, line, split.valueStart),
      span: { file, start: line.start, end: line.end },
      placeholder,
    })
  }

  const hasControlStructure = !conflict && masked.hasStatements
  return {
    kind,
    file,
    entries,
    keysMayBeElsewhere: keysMayBeElsewhere || hasControlStructure,
    template: hasTemplateSuffix(file.path) || hasControlStructure,
    problems,
  }
}

interface LogicalLine {
  /** The text of the line, without continuation backslashes and the whitespace that follows them. */
  readonly text: string
  readonly start: number
  readonly end: number
  /** Returns the file offset of the character at an index of `text`. */
  toSourceOffset(index: number): number
  /** Returns the file offset after the character that precedes an index of `text`. */
  toSourceEnd(index: number): number
}

function* readLogicalLines(text: string): Generator<LogicalLine> {
  let offset = 0
  while (offset < text.length) {
    offset = skipWhitespace(text, offset)
    if (offset >= text.length) return
    if (text[offset] === '#' || text[offset] === '!') offset = findNaturalLineEnd(text, offset)
    else {
      const { segments, end } = readSegments(text, offset)
      if (segments.length > 0) yield createLogicalLine(text, segments)
      offset = end
    }
  }
}

/** The part of a logical line that comes from one natural line. */
interface LineSegment {
  readonly from: number
  readonly to: number
}

/**
 * Returns the segments of the logical line that starts at an offset, and the offset after that line. An empty line has
 * no segments.
 */
function readSegments(
  text: string,
  start: number,
): { readonly segments: readonly LineSegment[]; readonly end: number } {
  const segments: LineSegment[] = []
  let offset = start
  let length = 0
  for (;;) {
    const lineEnd = findNaturalLineEnd(text, offset)
    const continued = endsInOddBackslashes(text, offset, lineEnd)
    const to = continued ? lineEnd - 1 : lineEnd
    segments.push({ from: offset, to })
    length += to - offset
    if (!continued) return { segments, end: lineEnd }
    offset = skipSpaces(text, skipLineBreak(text, lineEnd))
    // The logical line is still empty, so the next natural line starts a new one and may be a comment.
    if (length === 0) return { segments: [], end: offset }
    if (offset >= text.length) return { segments, end: offset }
  }
}

function createLogicalLine(text: string, segments: readonly LineSegment[]): LogicalLine {
  const first = segments[0]!
  const last = segments.findLast(segment => segment.to > segment.from) ?? first
  if (segments.length === 1)
    return {
      text: text.slice(first.from, first.to),
      start: first.from,
      end: first.to,
      toSourceOffset: index => first.from + index,
      toSourceEnd: index => first.from + index,
    }
  const starts: number[] = []
  let length = 0
  for (const segment of segments) {
    starts.push(length)
    length += segment.to - segment.from
  }
  const mapIndex = (index: number): number => {
    const position = countLeading(starts, start => start <= index) - 1
    return segments[position]!.from + (index - starts[position]!)
  }
  return {
    text: segments.map(segment => text.slice(segment.from, segment.to)).join(''),
    start: first.from,
    end: last.to,
    toSourceOffset: index => (index >= length ? last.to : mapIndex(index)),
    toSourceEnd: index => (index <= 0 ? first.from : mapIndex(index - 1) + 1),
  }
}

function getValueSpan(file: SourceFile, line: LogicalLine, valueStart: number): Span {
  const start = Math.min(line.toSourceOffset(valueStart), line.end)
  return { file, start, end: Math.max(start, line.end) }
}

function splitKeyAndValue(line: string): { readonly keyEnd: number; readonly valueStart: number } {
  let keyEnd = 0
  let escaped = false
  for (; keyEnd < line.length; keyEnd++) {
    const character = line[keyEnd]!
    if (!escaped && (character === '=' || character === ':' || isSpace(character))) break
    escaped = character === '\\' && !escaped
  }
  let valueStart = keyEnd
  let hasSeparator = false
  for (; valueStart < line.length; valueStart++) {
    const character = line[valueStart]!
    if (isSpace(character)) continue
    if (hasSeparator || (character !== '=' && character !== ':')) break
    hasSeparator = true
  }
  return { keyEnd, valueStart }
}

/** Decodes escape sequences. Returns undefined for a malformed `\u` escape. */
function decodeEscapes(raw: string): string | undefined {
  const text = decodeAsLatin1(raw)
  if (!text.includes('\\')) return text
  let result = ''
  for (let i = 0; i < text.length; i++) {
    if (text[i] !== '\\') {
      result += text[i]
      continue
    }
    const escaped = text[++i]
    if (escaped === undefined) break
    if (escaped === 'u') {
      const digits = text.slice(i + 1, i + 5)
      if (!/^[0-9A-Fa-f]{4}$/.test(digits)) return undefined
      result += String.fromCharCode(Number.parseInt(digits, 16))
      i += 4
    } else result += namedEscapes[escaped] ?? escaped
  }
  return result
}

const namedEscapes: Readonly<Record<string, string>> = { t: '\t', r: '\r', n: '\n', f: '\f' }

/** Returns the result of decoding UTF-8 text as ISO-8859-1. */
function decodeAsLatin1(text: string): string {
  if (!/[^\0-\x7f]/.test(text)) return text
  const parts: string[] = []
  let asciiStart = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i)!
    if (code < 0x80) continue
    parts.push(text.slice(asciiStart, i), encodeUtf8(code >= 0xd800 && code < 0xe000 ? 0xfffd : code))
    if (code > 0xffff) i++
    asciiStart = i + 1
  }
  parts.push(text.slice(asciiStart))
  return parts.join('')
}

/** Encodes a non-ASCII code point in UTF-8, with one character per byte. */
function encodeUtf8(code: number): string {
  const last = 0x80 | (code & 63)
  if (code < 0x800) return String.fromCharCode(0xc0 | (code >> 6), last)
  const middle = 0x80 | ((code >> 6) & 63)
  if (code < 0x10000) return String.fromCharCode(0xe0 | (code >> 12), middle, last)
  return String.fromCharCode(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), middle, last)
}

function isSpace(character: string): boolean {
  return character === ' ' || character === '\t' || character === '\f'
}

function skipSpaces(text: string, from: number): number {
  let offset = from
  while (offset < text.length && isSpace(text[offset]!)) offset++
  return offset
}

function skipWhitespace(text: string, from: number): number {
  let offset = from
  while (offset < text.length && (isSpace(text[offset]!) || text[offset] === '\n' || text[offset] === '\r')) offset++
  return offset
}

function findNaturalLineEnd(text: string, from: number): number {
  let offset = from
  while (offset < text.length && text[offset] !== '\n' && text[offset] !== '\r') offset++
  return offset
}

function skipLineBreak(text: string, offset: number): number {
  return text[offset] === '\r' && text[offset + 1] === '\n' ? offset + 2 : Math.min(offset + 1, text.length)
}

function endsInOddBackslashes(text: string, from: number, to: number): boolean {
  let count = 0
  while (to - count > from && text[to - count - 1] === '\\') count++
  return count % 2 === 1
}
