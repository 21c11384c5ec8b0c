/** Edits of whole lines, and the numbers by which messages speak of lines. */

import { offsetToPosition } from '../source/line-index.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** The line on which a span starts, from 1. */
export function getLineNumber(span: Span): number {
  return offsetToPosition(span.file, span.start).line + 1
}

export function replaceSpan(span: Span, newText: string): TextEdit {
  return { span, newText }
}

/** Takes the whole lines of a span away, with their line break. */
export function deleteLines(span: Span): TextEdit {
  const { text } = span.file
  let { start, end } = span
  while (start > 0 && !lineTerminators.includes(text[start - 1]!)) start--
  while (end < text.length && !lineTerminators.includes(text[end]!)) end++
  const nextLineStart = Math.min(text.length, end + (text.startsWith('\r\n', end) ? 2 : 1))
  return { span: createSpan(span.file, start, nextLineStart), newText: '' }
}

/** As SnakeYAML has them: behind any of these another setting may begin. */
const lineTerminators = '\n\r\x85\u2028\u2029'

/** Takes a key of YAML away with its value: its lines, but not what other keys have in them. */
export function deleteYamlEntry({ span }: YamlEntry): TextEdit {
  const { file, start } = span
  const { text } = file
  const entrySpan = createSpan(file, start, start + getSpanText(span).trimEnd().length)
  const [previous, next] = [skipSpacesBackward(span), skipTrivia(text, entrySpan.end)]
  if (text[next] === '}' && text[previous] === ',') return replaceSpan(createSpan(file, previous, entrySpan.end), '')
  if (text[next] === ',' || text[next] === '}') {
    const afterEntry = text[next] === ',' ? skipTrivia(text, next + 1) : next
    const lineEdit = isFirstOnLine(span) ? deleteLines(entrySpan) : undefined
    return lineEdit && next < lineEdit.span.end && afterEntry >= lineEdit.span.end
      ? lineEdit
      : replaceSpan(createSpan(file, start, afterEntry), '')
  }
  // The dash of a list is that of the other keys of the item, too.
  const sharesDash =
    text[previous] === '-' &&
    next < text.length &&
    offsetToPosition(file, next).column === offsetToPosition(file, start).column
  return sharesDash ? replaceSpan(createSpan(file, start, next), '') : deleteLines(entrySpan)
}

/** Nothing but blanks stands before it. */
export function isFirstOnLine(span: Span): boolean {
  return lineTerminators.includes(span.file.text[skipSpacesBackward(span)] ?? '\n')
}

/** The offset of what stands before the blanks before a span. No line is read whole: one may hold a whole file. */
function skipSpacesBackward({ file: { text }, start }: Span): number {
  let offset = start - 1
  while (text[offset] === ' ' || text[offset] === '\t') offset--
  return offset
}

/** The offset of what comes next beside blanks and comments. */
function skipTrivia(text: string, start: number): number {
  let isComment = false
  for (let offset = start; offset < text.length; offset++) {
    const char = text[offset]!
    if (lineTerminators.includes(char)) isComment = false
    else if (char === '#') isComment = true
    else if (!isComment && char !== ' ' && char !== '\t') return offset
  }
  return text.length
}

/** Puts lines below the line in which a span ends. */
export function insertBelow(span: Span, ...lines: readonly string[]): TextEdit {
  const { text } = span.file
  const newlineOffset = text.indexOf('\n', span.end)
  const offset = newlineOffset < 0 ? text.length : newlineOffset
  const lineBreak = text[offset - 1] === '\r' ? '\r\n' : '\n'
  const end = text[offset - 1] === '\r' ? offset - 1 : offset
  return { span: createSpan(span.file, end, end), newText: lines.map(line => lineBreak + line).join('') }
}

/** Puts a line above the line in which a span starts. */
export function insertAbove({ file, start }: Span, line: string): TextEdit {
  const offset = file.text.lastIndexOf('\n', start - 1) + 1
  return { span: createSpan(file, offset, offset), newText: `${line}\n` }
}

/** Puts lines at the end of a file. */
export function appendLines(span: Span, ...lines: readonly string[]): TextEdit {
  const { text } = span.file
  return {
    span: createSpan(span.file, text.length, text.length),
    newText: `${text === '' || text.endsWith('\n') ? '' : '\n'}${lines.join('\n')}\n`,
  }
}
