/**
 * The text of a scalar with the place of each of its characters: quotes, escapes, folded lines and the indentation of
 * block texts are gone, and what is left still knows where it stands.
 */
import { computedText, concatMapped, emptyMappedText, type MappedText, verbatimText } from '../../source/placed-text.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { YamlScalar } from './yaml-tree.ts'

export function toMappedScalar(scalar: YamlScalar): MappedText {
  const { text, span, style } = scalar
  if (text === '') return emptyMappedText
  const quotes = style === 'plain' ? 0 : 1
  const contentSpan = createSpan(span.file, span.start + quotes, span.end - quotes)
  if (contentSpan.end - contentSpan.start === text.length && contentSpan.file.text.startsWith(text, contentSpan.start))
    return verbatimText(contentSpan)
  const isBlock = style === 'literal' || style === 'folded'
  const mapped = isBlock ? mapBlockScalar(scalar) : mapFlowScalar(scalar, contentSpan)
  return mapped.text === text ? mapped : computedText(text, span)
}

/** Each line of the text stands in the file behind the same indentation; between them are breaks, or a blank. */
function mapBlockScalar({ text, span }: YamlScalar): MappedText {
  const { file } = span
  let from = findNextLineStart(file.text, span.start)
  const emptyLines = /^\n*/.exec(text)![0]
  const parts = [computedText(emptyLines, createSpan(file, span.start, from))]
  let offset = emptyLines.length
  while (offset < text.length && from <= span.end) {
    const end = Math.min(span.end, findLineEnd(file.text, from))
    const line = file.text.slice(from, end)
    const indent = findIndent(line, text, offset)
    if (indent !== undefined) {
      parts.push(verbatimText(createSpan(file, from + indent, end)))
      offset += line.length - indent
      const separator = /^(?:\n+| )/.exec(text.slice(offset, offset + 1000))?.[0] ?? ''
      if (separator !== '')
        parts.push(computedText(separator, createSpan(file, end, Math.min(end + 1, file.text.length))))
      offset += separator.length
    }
    from = findNextLineStart(file.text, from)
  }
  return concatMapped(parts)
}

/** How far a line is indented whose rest comes next in the text; undefined for an empty one. */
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

/** Escapes, doubled quotes and folded breaks; all else is copied. */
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
    // Blanks within a line stay.
    if (!/[^ \t]/.test(raw)) continue
    parts.push(verbatimText(createSpan(file, start + from, start + index)))
    offset += index - from
    const length = getDecodedLength(raw, text, offset)
    parts.push(
      computedText(text.slice(offset, offset + length), createSpan(file, start + index, start + index + raw.length)),
    )
    offset += length
    from = index + raw.length
  }
  return concatMapped([...parts, verbatimText(createSpan(file, start + from, end))])
}

/** How many characters of the text a changed part stands for. */
function getDecodedLength(raw: string, text: string, offset: number): number {
  if (/^\\\r?\n/.test(raw)) return 0
  if (raw.startsWith('\\') || raw === "''") return text.codePointAt(offset)! > 0xffff ? 2 : 1
  return Math.max(1, raw.split('\n').length - 2)
}
