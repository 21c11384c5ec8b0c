/** Edits of whole lines, and the numbers by which messages speak of lines. */

import { positionAt } from '../source/line-index.ts'
import { type Span, spanOf, textAt } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** The line on which a span starts, from 1. */
export function lineNumber(span: Span): number {
  return positionAt(span.file, span.start).line + 1
}

export function replace(at: Span, newText: string): TextEdit {
  return { at, newText }
}

/** Takes the whole lines of a span away, with their line break. */
export function deleteLines(span: Span): TextEdit {
  const { text } = span.file
  let { start, end } = span
  while (start > 0 && !lineEnds.includes(text[start - 1]!)) start--
  while (end < text.length && !lineEnds.includes(text[end]!)) end++
  const behind = Math.min(text.length, end + (text.startsWith('\r\n', end) ? 2 : 1))
  return { at: spanOf(span.file, start, behind), newText: '' }
}

/** As SnakeYAML has them: behind any of these another setting may begin. */
const lineEnds = '\n\r\x85\u2028\u2029'

/** Takes a key of YAML away with its value: its lines, but not what other keys have in them. */
export function deleteEntry({ span }: YamlEntry): TextEdit {
  const { file, start } = span
  const { text } = file
  const written = spanOf(file, start, start + textAt(span).trimEnd().length)
  const [before, next] = [signBefore(span), nextSign(text, written.end)]
  if (text[next] === '}' && text[before] === ',') return replace(spanOf(file, before, written.end), '')
  if (text[next] === ',' || text[next] === '}') {
    const following = text[next] === ',' ? nextSign(text, next + 1) : next
    const lines = beginsItsLine(span) ? deleteLines(written) : undefined
    return lines && next < lines.at.end && following >= lines.at.end
      ? lines
      : replace(spanOf(file, start, following), '')
  }
  // The dash of a list is that of the other keys of the item, too.
  const sharesDash =
    text[before] === '-' && next < text.length && positionAt(file, next).column === positionAt(file, start).column
  return sharesDash ? replace(spanOf(file, start, next), '') : deleteLines(written)
}

/** Nothing but blanks stands before it. */
export function beginsItsLine(span: Span): boolean {
  return lineEnds.includes(span.file.text[signBefore(span)] ?? '\n')
}

/** The offset of what stands before the blanks before a span. No line is read whole: one may hold a whole file. */
function signBefore({ file: { text }, start }: Span): number {
  let at = start - 1
  while (text[at] === ' ' || text[at] === '\t') at--
  return at
}

/** The offset of what comes next beside blanks and comments. */
function nextSign(text: string, from: number): number {
  let isComment = false
  for (let at = from; at < text.length; at++) {
    const sign = text[at]!
    if (lineEnds.includes(sign)) isComment = false
    else if (sign === '#') isComment = true
    else if (!isComment && sign !== ' ' && sign !== '\t') return at
  }
  return text.length
}

/** Puts lines below the line in which a span ends. */
export function insertBelow(span: Span, ...lines: readonly string[]): TextEdit {
  const { text } = span.file
  const after = text.indexOf('\n', span.end)
  const at = after < 0 ? text.length : after
  const lineBreak = text[at - 1] === '\r' ? '\r\n' : '\n'
  const end = text[at - 1] === '\r' ? at - 1 : at
  return { at: spanOf(span.file, end, end), newText: lines.map(line => lineBreak + line).join('') }
}

/** Puts a line above the line in which a span starts. */
export function insertAbove({ file, start }: Span, line: string): TextEdit {
  const at = file.text.lastIndexOf('\n', start - 1) + 1
  return { at: spanOf(file, at, at), newText: `${line}\n` }
}

/** Puts lines at the end of a file. */
export function appendLines(span: Span, ...lines: readonly string[]): TextEdit {
  const { text } = span.file
  return {
    at: spanOf(span.file, text.length, text.length),
    newText: `${text === '' || text.endsWith('\n') ? '' : '\n'}${lines.join('\n')}\n`,
  }
}
