/** Splits configuration files into the pieces that many hosts have in common: single settings and runs of comments. */

import { LruCache, memoizeByText } from '../cache/lru-cache.ts'
import { baseName } from './source-file.ts'

export interface ParsedTextPiece<V> {
  /** Equal pieces of different files share this string. */
  readonly text: string
  readonly value: V
}

/** Maps the pieces of the file at `path`. */
export type TextPieceMapper<V> = (path: string, pieces: readonly string[]) => readonly ParsedTextPiece<V>[]

/** Exceeds the number of files that one host has. */
const maxFileNames = 16

/** Memoizes `compute` for pieces that total at most `maxCharacters`. */
export function createTextPieceMapper<V>(maxCharacters: number, compute: (piece: string) => V): TextPieceMapper<V> {
  const mapPiece = memoizeByText(maxCharacters, (text): ParsedTextPiece<V> => ({ text, value: compute(text) }))
  // Comparing a piece with its counterpart in another file of the same name is much faster than hashing it.
  const samples = new LruCache<string, readonly ParsedTextPiece<V>[]>(maxFileNames)
  return (path, pieces) => {
    const name = baseName(path)
    const sample = samples.get(name) ?? []
    return samples.set(
      name,
      pieces.map((piece, i) => (sample[i]?.text === piece ? sample[i] : mapPiece(piece))),
    )
  }
}

const [lineFeed, hashSign] = [10, 35]

/**
 * Splits a text into pieces whose concatenation is the text. Each piece starts at the start of a line: a setting starts
 * with a letter, and the piece after it with `#` or a blank line.
 */
export function splitIntoTextPieces(text: string): readonly string[] {
  const pieces: string[] = []
  let start = 0
  /** The end of the last line that belongs to the current setting. */
  let settingEnd = 0
  for (let lineStart = 0; lineStart < text.length; ) {
    const nextLineStart = text.indexOf('\n', lineStart) + 1 || text.length
    const code = text.charCodeAt(lineStart)
    if (isLetter(code)) {
      if (settingEnd > start) pieces.push(text.slice(start, settingEnd))
      if (lineStart > settingEnd) pieces.push(text.slice(settingEnd, lineStart))
      start = lineStart
    }
    if (code !== lineFeed && code !== hashSign) settingEnd = nextLineStart
    lineStart = nextLineStart
  }
  if (settingEnd > start) pieces.push(text.slice(start, settingEnd))
  if (text.length > settingEnd) pieces.push(text.slice(settingEnd))
  return pieces
}

function isLetter(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95
}
