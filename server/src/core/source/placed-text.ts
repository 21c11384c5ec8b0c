/**
 * Texts that are put together from others, in which every piece knows where it is written: values after unquoting and
 * filling in, lines that an entry point changes, statements inside of scripts. What is made of them at the end is a
 * rendered file.
 */
import type { RenderedFile, RenderedPiece } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { type Span, spanOf } from './span.ts'

export interface PlacedText {
  readonly text: string
  /** Without gaps, in order, as those of a rendered file. */
  readonly pieces: readonly RenderedPiece[]
}

export const noText: PlacedText = { text: '', pieces: [] }

/** A part of a file, character by character; `through` are the places that led there, the first one first. */
export function copied(from: Span, through: readonly Span[] = []): PlacedText {
  return one(from.file.text.slice(from.start, from.end), 'verbatim', chain(through, from))
}

export function wholeFile(file: SourceFile): PlacedText {
  return copied(spanOf(file, 0, file.text.length))
}

/** What a place comes to: unquoted, computed, a default. */
export function made(text: string, at: Span, through: readonly Span[] = []): PlacedText {
  return one(text, 'made', chain(through, at))
}

/** What is there without anybody's writing it. `at` names who has it: the line of the image. */
export function shipped(text: string, at: Span): PlacedText {
  return one(text, 'shipped', [at])
}

function one(text: string, kind: RenderedPiece['kind'], from: RenderedPiece['from']): PlacedText {
  return text === '' ? noText : { text, pieces: [{ end: text.length, kind, from }] }
}

function chain(through: readonly Span[], last: Span): RenderedPiece['from'] {
  const [first, ...others] = through
  return first ? [first, ...others, last] : [last]
}

export function joined(parts: readonly PlacedText[]): PlacedText {
  const full = parts.filter(part => part.text !== '')
  if (full.length < 2) return full[0] ?? noText
  const pieces: RenderedPiece[] = []
  let start = 0
  for (const part of full) {
    for (const piece of part.pieces) pieces.push({ ...piece, end: start + piece.end })
    start += part.text.length
  }
  return { text: full.map(part => part.text).join(''), pieces }
}

/** The part between two offsets. */
export function cut(placed: PlacedText, start: number, end = placed.text.length): PlacedText {
  if (start <= 0 && end >= placed.text.length) return placed
  const text = placed.text.slice(start, end)
  if (text === '') return noText
  const pieces: RenderedPiece[] = []
  const first = pieceAt(placed.pieces, start)
  let pieceStart = placed.pieces[first - 1]?.end ?? 0
  for (let at = first; at < placed.pieces.length && pieceStart < end; at++) {
    const piece = placed.pieces[at]!
    const from = { start: Math.max(start, pieceStart) - pieceStart, end: Math.min(end, piece.end) - pieceStart }
    pieces.push({ ...piece, end: Math.min(end, piece.end) - start, from: partOf(piece, from) })
    pieceStart = piece.end
  }
  return { text, pieces }
}

/** The piece that holds the character at an offset. */
function pieceAt(pieces: readonly RenderedPiece[], offset: number): number {
  let [low, high] = [0, pieces.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (pieces[middle]!.end > offset) high = middle
    else low = middle + 1
  }
  return low
}

function partOf(piece: RenderedPiece, { start, end }: { start: number; end: number }): RenderedPiece['from'] {
  if (piece.kind !== 'verbatim') return piece.from
  const last = piece.from.at(-1)!
  return chain(piece.from.slice(0, -1), spanOf(last.file, last.start + start, last.start + end))
}

/** The last place of what stands first in a text: where to speak of it as a whole. */
export function placeOf({ pieces }: PlacedText): Span | undefined {
  const first = pieces[0]?.from.at(-1)
  const last = pieces.at(-1)?.from.at(-1)
  if (!first || !last) return undefined
  return first.file === last.file && last.end >= first.start ? spanOf(first.file, first.start, last.end) : first
}

export function renderedFrom({ text, pieces }: PlacedText, path: string, declaration: Span): RenderedFile {
  return { path, text, pieces, declaration }
}

/**
 * For filling variables into one text: tells of each value whether it still has room. One that has none is to be left
 * unknown, as variables that name each other twice double with every line.
 */
export function roomIn({ text }: PlacedText): (value: PlacedText) => boolean {
  let room = 8000 + 20 * text.length
  return value => {
    if (room >= 0) room -= value.pieces.reduce((sum, { from }) => sum + weightOfPlace * from.length, value.text.length)
    return room >= 0
  }
}

/** In characters. */
const weightOfPlace = 50
