/**
 * The text of a scalar with the place of each of its characters: quotes, escapes, folded lines and the indentation of
 * block texts are gone, and what is left still knows where it stands.
 */
import { copied, joined, made, noText, type PlacedText } from '../../source/placed-text.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { YamlScalar } from './yaml-tree.ts'

export function placedScalar(scalar: YamlScalar): PlacedText {
  const { text, span, style } = scalar
  if (text === '') return noText
  const quotes = style === 'plain' ? 0 : 1
  const inner = spanOf(span.file, span.start + quotes, span.end - quotes)
  if (inner.end - inner.start === text.length && inner.file.text.startsWith(text, inner.start)) return copied(inner)
  const isBlock = style === 'literal' || style === 'folded'
  const placed = isBlock ? blockText(scalar) : flowText(scalar, inner)
  return placed.text === text ? placed : made(text, span)
}

/** Each line of the text stands in the file behind the same indentation; between them are breaks, or a blank. */
function blockText({ text, span }: YamlScalar): PlacedText {
  const { file } = span
  let from = lineAfter(file.text, span.start)
  const emptyLines = /^\n*/.exec(text)![0]
  const parts = [made(emptyLines, spanOf(file, span.start, from))]
  let at = emptyLines.length
  while (at < text.length && from <= span.end) {
    const end = Math.min(span.end, endOfLine(file.text, from))
    const line = file.text.slice(from, end)
    const indent = indentOf(line, text, at)
    if (indent !== undefined) {
      parts.push(copied(spanOf(file, from + indent, end)))
      at += line.length - indent
      const blank = /^(?:\n+| )/.exec(text.slice(at, at + 1000))?.[0] ?? ''
      if (blank !== '') parts.push(made(blank, spanOf(file, end, Math.min(end + 1, file.text.length))))
      at += blank.length
    }
    from = lineAfter(file.text, from)
  }
  return joined(parts)
}

/** How far a line is indented whose rest comes next in the text; undefined for an empty one. */
function indentOf(line: string, text: string, at: number): number | undefined {
  const written = /^ */.exec(line)![0].length
  if (written === line.trimEnd().length) return undefined
  for (let indent = written; indent >= 0; indent--) if (text.startsWith(line.slice(indent), at)) return indent
  return undefined
}

function endOfLine(text: string, from: number): number {
  const end = /\r?\n|$/g
  end.lastIndex = from
  return end.exec(text)!.index
}

function lineAfter(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length + 1 : end + 1
}

/** Escapes, doubled quotes and folded breaks; all else is copied. */
const changed = {
  'double-quoted': /\\(?:\r?\n[ \t]*|x..|u.{4}|U.{8}|[\s\S])|[ \t\r\n]+/g,
  'single-quoted': /''|[ \t\r\n]+/g,
  plain: /[ \t\r\n]+/g,
}

function flowText({ text, style }: YamlScalar, { file, start, end }: Span): PlacedText {
  const parts: PlacedText[] = []
  const source = file.text.slice(start, end)
  let [from, at] = [0, 0]
  for (const { 0: written, index } of source.matchAll(changed[style as keyof typeof changed])) {
    // Blanks within a line stay.
    if (!/[^ \t]/.test(written)) continue
    parts.push(copied(spanOf(file, start + from, start + index)))
    at += index - from
    const length = lengthOf(written, text, at)
    parts.push(made(text.slice(at, at + length), spanOf(file, start + index, start + index + written.length)))
    at += length
    from = index + written.length
  }
  return joined([...parts, copied(spanOf(file, start + from, end))])
}

/** How many characters of the text a changed part stands for. */
function lengthOf(written: string, text: string, at: number): number {
  if (/^\\\r?\n/.test(written)) return 0
  if (written.startsWith('\\') || written === "''") return text.codePointAt(at)! > 0xffff ? 2 : 1
  return Math.max(1, written.split('\n').length - 2)
}
