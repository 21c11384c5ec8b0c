/** Edits of whole lines, and the numbers by which messages speak of lines. */
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'
import { positionAt } from '../text/line-index.ts'
import { type Span, spanOf, textAt } from '../text/span.ts'
import type { TextEdit } from '../text/text-edit.ts'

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
  const end = start + textAt(span).trimEnd().length
  const lines = deleteLines(spanOf(file, start, end))
  const before = text.slice(lines.at.start, start)
  const next = nextSign(text, end)
  if (text[next] === ',' || text[next] === '}') {
    const following = text[next] === ',' ? nextSign(text, next + 1) : next
    if (before.trim() === '' && next < lines.at.end && following >= lines.at.end) return lines
    const comma = before.trimEnd()
    const isLast = text[next] === '}' && comma.endsWith(',')
    return replace(isLast ? spanOf(file, lines.at.start + comma.length - 1, end) : spanOf(file, start, following), '')
  }
  const isNextBelow = next < text.length && positionAt(file, next).column === before.length
  // The dash of a list is that of the other keys of the item, too.
  return before.includes('-') && isNextBelow ? replace(spanOf(file, start, next), '') : lines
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
