/** Splits configuration files into the pieces that many hosts have in common: single settings and runs of comments. */

import { LruCache, memoizeByText } from '../cache/lru-cache.ts'
import { baseName } from './source-file.ts'

export interface MappedPiece<V> {
  /** Equal pieces of different files share this string. */
  readonly text: string
  readonly value: V
}

/** Maps the pieces of the file at `path`. */
export type PieceMapper<V> = (path: string, pieces: readonly string[]) => readonly MappedPiece<V>[]

/** More than the files of one host. */
const maxFileNames = 16

/** Memoizes `compute` for pieces that total at most `maxCharacters`. */
export function createPieceMapper<V>(maxCharacters: number, compute: (piece: string) => V): PieceMapper<V> {
  const mapPiece = memoizeByText(maxCharacters, (text): MappedPiece<V> => ({ text, value: compute(text) }))
  // Comparing a piece with its counterpart in another file of the same name is much faster than hashing it.
  const samples = new LruCache<string, readonly MappedPiece<V>[]>(maxFileNames)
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
 * Together they are the text. Each begins at the start of a line: with a letter where something is set, with a comment
 * sign or a blank line behind that.
 */
export function splitIntoPieces(text: string): readonly string[] {
  const pieces: string[] = []
  let start = 0
  /** Where the last line ends that belongs to the setting. */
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
