/** Text edits that insert or delete whole lines, for use in fixes, and line numbers for use in messages. */

import { memoize } from '../../cache/memoize.ts'
import { findCommentedSetting } from '../../source/commented-setting.ts'
import { getTextLength, listTextPieces } from '../../source/file-interner.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Fix } from '../rule.ts'

/** Returns the one-based number of the line on which a span starts. */
export function getLineNumber(span: Span): number {
  return offsetToPosition(span.file, span.start).line + 1
}

export function replaceSpan(span: Span, newText: string): TextEdit {
  return { span, newText }
}

/** Deletes all lines that a span touches, including the final line break. */
export function deleteLines(span: Span): TextEdit {
  const { text } = span.file
  let { start, end } = span
  while (start > 0 && !lineTerminators.includes(text[start - 1]!)) start--
  while (end < text.length && !lineTerminators.includes(text[end]!)) end++
  const nextLineStart = Math.min(text.length, end + (text.startsWith('\r\n', end) ? 2 : 1))
  return { span: createSpan(span.file, start, nextLineStart), newText: '' }
}

/** The line terminators that SnakeYAML recognizes. Another setting can begin after any of them. */
const lineTerminators = '\n\r\x85\u2028\u2029'

/** Deletes a YAML key and its value. Whole lines are deleted, except for the parts that belong to other keys. */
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
  // The dash of a sequence item also belongs to the other keys of the item.
  const sharesDash =
    text[previous] === '-' &&
    next < text.length &&
    offsetToPosition(file, next).column === offsetToPosition(file, start).column
  return sharesDash ? replaceSpan(createSpan(file, start, next), '') : deleteLines(entrySpan)
}

/** Checks whether only spaces and tabs precede the span on its line. */
export function isFirstOnLine(span: Span): boolean {
  return lineTerminators.includes(span.file.text[skipSpacesBackward(span)] ?? '\n')
}

/**
 * Returns the offset of the last character before a span that is not a space or tab. It does not read the whole line,
 * because a file may consist of a single line.
 */
function skipSpacesBackward({ file: { text }, start }: Span): number {
  let offset = start - 1
  while (text[offset] === ' ' || text[offset] === '\t') offset--
  return offset
}

/** Checks whether a plain YAML value that ends with the span stands in `[ ]` or `{ }`, where a comma ends it. */
export const isInFlowCollection = ({ file: { text }, end }: Span): boolean =>
  [',', ']', '}'].includes(text[skipTrivia(text, end)] ?? '')

/** Comments out each line of a YAML entry. Returns undefined if the entry shares a line with something else. */
export function commentOutYamlEntry(entry: YamlEntry): readonly TextEdit[] | undefined {
  if (!isFirstOnLine(resolveOrigin(entry.key.span)) || isInFlowCollection(entry.span)) return undefined

  // An edit of a word can be followed to its place in a template, and one between two words cannot.
  const { file, start } = entry.span
  let offset = start
  return getSpanText(entry.span)
    .split('\n')
    .flatMap(line => {
      const [word = ''] = line.trim().split(' ', 1)
      const wordStart = offset + line.indexOf(word)
      offset += line.length + 1
      if (word === '' || word.startsWith('#')) return []
      return replaceSpan(createSpan(file, wordStart, wordStart + word.length), `# ${word}`)
    })
}

/** Returns the offset of the next character that is not whitespace or part of a comment. */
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

/** Inserts lines below the line on which a span ends. */
export function insertLinesBelow(span: Span, ...lines: readonly string[]): TextEdit {
  const { text } = span.file
  const newlineOffset = text.indexOf('\n', span.end)
  const offset = newlineOffset < 0 ? text.length : newlineOffset
  const lineBreak = text[offset - 1] === '\r' ? '\r\n' : '\n'
  const end = text[offset - 1] === '\r' ? offset - 1 : offset
  return { span: createSpan(span.file, end, end), newText: lines.map(line => lineBreak + line).join('') }
}

/** Inserts a line above the line on which a span starts. */
export function insertLineAbove({ file, start }: Span, line: string): TextEdit {
  const offset = file.text.lastIndexOf('\n', start - 1) + 1
  return { span: createSpan(file, offset, offset), newText: `${line}\n` }
}

/** One fix can append to the file of each node, whose text is joined for every read. */
const getEnd = memoize((file: SourceFile) => {
  const end = getTextLength(file)
  return { end, lineBreak: end === 0 || listTextPieces(file).at(-1)!.endsWith('\n') ? '' : '\n' }
})

/** Appends lines to the file that contains the span. */
export function appendLines({ file }: Span, ...lines: readonly string[]): TextEdit {
  const { end, lineBreak } = getEnd(file)
  return { span: createSpan(file, end, end), newText: `${lineBreak}${lines.join('\n')}\n` }
}

/** Adds a top-level setting to a cassandra.yaml: in place of its commented line, or else at the end. */
export function addSetting(span: Span, line: string): TextEdit {
  const commented = findCommentedSetting(span.file, line.split(':', 1)[0]!)
  return commented ? replaceSpan(commented.line, line) : appendLines(span, line)
}
/** The fix is not safe, because the replacement is a guess, and puts into effect what did nothing before. */
export const offerReplacement = (span: Span, newText: string | undefined): readonly Fix[] =>
  newText === undefined ? [] : [{ title: `Replace with ${newText}`, safe: false, edits: [{ span, newText }] }]

/** Finds the first place in a span where a name stands as a whole. */
export function findWordSpan(span: Span, word: string): Span | undefined {
  const index = [...getSpanText(span).matchAll(/[\w.-]+/g)].find(([text]) => text === word)?.index
  return index === undefined ? undefined : createSpan(span.file, span.start + index, span.start + index + word.length)
}
