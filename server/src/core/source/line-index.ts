/**
 * Converts between offsets and positions. Lines and columns are zero-based and count UTF-16 code units, as in LSP.
 * Output for users adds one.
 */

import { LruCache } from '../cache/lru-cache.ts'
import { memoizeByKey } from '../cache/memoize.ts'
import { countLeading } from '../collections/lists.ts'
import { trimEndChars } from '../strings/trim.ts'
import { getTextLength } from './file-interner.ts'
import type { SourceFile } from './source-file.ts'
import type { Span } from './span.ts'

export interface Position {
  readonly line: number
  readonly column: number
}

/** Bounded, because an index takes a fifth of the memory of its text and most are used once. */
const recentIndexes = new LruCache<SourceFile, readonly number[]>(16)

/** Returns the offsets at which lines start, beginning with 0. `\r\n`, `\n` and a lone `\r` each end a line. */
export function getLineStarts(file: SourceFile): readonly number[] {
  return recentIndexes.get(file) ?? recentIndexes.set(file, findLineStarts(file))
}

function findLineStarts({ text }: SourceFile): readonly number[] {
  const starts = [0]
  if (text.includes('\r')) {
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i)
      if (code === 10 || (code === 13 && text.charCodeAt(i + 1) !== 10)) starts.push(i + 1)
    }
  } else for (let i = text.indexOf('\n'); i >= 0; i = text.indexOf('\n', i + 1)) starts.push(i + 1)
  return starts
}

/** Converts an offset to a position. An offset outside the text is clamped. */
export function offsetToPosition(file: SourceFile, offset: number): Position {
  const starts = getLineStarts(file)
  const clamped = Math.max(0, Math.min(offset, getTextLength(file)))
  const line = countLeading(starts, start => start <= clamped) - 1
  return { line, column: clamped - starts[line]! }
}

/** Finds the line of an offset that every pass asks for again, which may be in more files than keep their index. */
export const findLineAt = memoizeByKey((file: SourceFile, offset: number) => {
  const [{ line }, starts] = [offsetToPosition(file, offset), getLineStarts(file)]
  return { line, start: starts[line]!, end: starts[line + 1] ?? getTextLength(file) }
})

/** Converts a position to an offset. A position outside the text is clamped. */
export function positionToOffset(file: SourceFile, position: Position): number {
  const starts = getLineStarts(file)
  if (position.line < 0) return 0
  if (position.line >= starts.length) return getTextLength(file)
  const nextLineStart = starts[position.line + 1] ?? getTextLength(file)
  return Math.max(starts[position.line]!, Math.min(starts[position.line]! + position.column, nextLineStart))
}

/** Returns the text of a zero-based line, without its line break. */
export function getLineText(file: SourceFile, line: number): string {
  const starts = getLineStarts(file)
  const start = starts[line]
  if (start === undefined) return ''
  return trimEndChars(file.text.slice(start, starts[line + 1] ?? getTextLength(file)), '\r\n')
}

export function shareLine(a: Span, b: Span): boolean {
  const getLine = (offset: number): number => offsetToPosition(a.file, offset).line
  const getLastLine = ({ start, end }: Span): number => getLine(Math.max(start, end - 1))
  return a.file.text === b.file.text && getLine(a.start) <= getLastLine(b) && getLine(b.start) <= getLastLine(a)
}
