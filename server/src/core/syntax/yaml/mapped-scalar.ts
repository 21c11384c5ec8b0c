/**
 * Converts a YAML scalar to mapped text, which traces each character of its value back to the source.
 *
 * The value no longer contains quotes, escapes, folded line breaks or the indentation of a block scalar.
 */
import {
  concatMappedText,
  createComputedMappedText,
  emptyMappedText,
  type MappedText,
  mapVerbatimText,
} from '../../source/mapped-text.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { YamlScalar } from './yaml-tree.ts'

export function toMappedScalar(scalar: YamlScalar): MappedText {
  const { text, span, style } = scalar
  if (text === '') return emptyMappedText
  const quotes = style === 'plain' ? 0 : 1
  const contentSpan = createSpan(span.file, span.start + quotes, span.end - quotes)
  if (contentSpan.end - contentSpan.start === text.length && contentSpan.file.text.startsWith(text, contentSpan.start))
    return mapVerbatimText(contentSpan)
  const isBlock = style === 'literal' || style === 'folded'
  const mapped = isBlock ? mapBlockScalar(scalar) : mapFlowScalar(scalar, contentSpan)
  return mapped.text === text ? mapped : createComputedMappedText(text, span)
}

/**
 * Maps a block scalar. Each line of the value appears in the file after the same indentation, and the lines are joined
 * by line breaks or a space.
 */
function mapBlockScalar({ text, span }: YamlScalar): MappedText {
  const { file } = span
  let from = findNextLineStart(file.text, span.start)
  const emptyLines = /^\n*/.exec(text)![0]
  const parts = [createComputedMappedText(emptyLines, createSpan(file, span.start, from))]
  let offset = emptyLines.length
  while (offset < text.length && from <= span.end) {
    const end = Math.min(span.end, findLineEnd(file.text, from))
    const line = file.text.slice(from, end)
    const indent = findIndent(line, text, offset)
    if (indent !== undefined) {
      parts.push(mapVerbatimText(createSpan(file, from + indent, end)))
      offset += line.length - indent
      const separator = /^(?:\n+| )/.exec(text.slice(offset, offset + 1000))?.[0] ?? ''
      if (separator !== '')
        parts.push(createComputedMappedText(separator, createSpan(file, end, Math.min(end + 1, file.text.length))))
      offset += separator.length
    }
    from = findNextLineStart(file.text, from)
  }
  return concatMappedText(parts)
}

/** Returns the indentation of a source line whose content comes next in the value, or undefined for an empty line. */
function findIndent(line: string, text: string, offset: number): number | undefined {
  const leadingSpaces = /^ */.exec(line)![0].length
  if (leadingSpaces === line.trimEnd().length) return undefined
  for (let indent = leadingSpaces; indent >= 0; indent--) if (text.startsWith(line.slice(indent), offset)) return indent
  return undefined
}

function findLineEnd(text: string, from: number): number {
  const pattern = /\r?\n|$/g
  pattern.lastIndex = from
  return pattern.exec(text)!.index
}

function findNextLineStart(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length + 1 : end + 1
}

/**
 * Matches escapes, doubled quotes and folded line breaks in each flow scalar style. All other text is copied verbatim.
 */
const transformPatterns = {
  'double-quoted': /\\(?:\r?\n[ \t]*|x..|u.{4}|U.{8}|[\s\S])|[ \t\r\n]+/g,
  'single-quoted': /''|[ \t\r\n]+/g,
  plain: /[ \t\r\n]+/g,
}

function mapFlowScalar({ text, style }: YamlScalar, { file, start, end }: Span): MappedText {
  const parts: MappedText[] = []
  const source = file.text.slice(start, end)
  let [from, offset] = [0, 0]
  for (const { 0: raw, index } of source.matchAll(transformPatterns[style as keyof typeof transformPatterns])) {
    // Spaces within a line are preserved.
    if (!/[^ \t]/.test(raw)) continue
    parts.push(mapVerbatimText(createSpan(file, start + from, start + index)))
    offset += index - from
    const length = getDecodedLength(raw, text, offset)
    parts.push(
      createComputedMappedText(
        text.slice(offset, offset + length),
        createSpan(file, start + index, start + index + raw.length),
      ),
    )
    offset += length
    from = index + raw.length
  }
  return concatMappedText([...parts, mapVerbatimText(createSpan(file, start + from, end))])
}

/** Returns the number of characters in the value that an escape, doubled quote or folded line break produces. */
function getDecodedLength(raw: string, text: string, offset: number): number {
  if (/^\\\r?\n/.test(raw)) return 0
  if (raw.startsWith('\\') || raw === "''") return text.codePointAt(offset)! > 0xffff ? 2 : 1
  return Math.max(1, raw.split('\n').length - 2)
}
