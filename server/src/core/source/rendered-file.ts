/**
 * Files that exist only where something is deployed: what an entry point, an operator or a template makes of a
 * declaration. Each piece of such a text knows where it is written, so that it is parsed and judged like any file, and
 * what is found in it is shown where an operator edits.
 */

import { memo } from '../cache/memo.ts'
import type { SourceFile } from './source-file.ts'
import { type Span, spanOf, textAt } from './span.ts'
import type { TextEdit } from './text-edit.ts'

export interface RenderedPiece {
  /** In the rendered text; the next piece begins where this one ends. */
  readonly end: number
  /** Where it comes from, the last place being where an operator edits: template, then variable. */
  readonly from: readonly [Span, ...Span[]]
  /**
   * `verbatim`: each character stands for the one at the same distance in the last place. `made`: the whole piece
   * stands for the whole place. `shipped`: nobody here wrote it; the image or the operator has it, and the place
   * names that.
   */
  readonly kind: 'verbatim' | 'made' | 'shipped'
}

export interface RenderedFile extends SourceFile {
  /** Without gaps, in order. */
  readonly pieces: readonly RenderedPiece[]
  /** What it is made for: the service, the resource, the host. */
  readonly declaration: Span
  /** Set for a CQL statement that was extracted from a file that is not a script. */
  readonly embedding?: Embedding
}

/** `program`: a string in source code. `notes`: prose, a terminal transcript, or a script for another product. */
export type Embedding = 'program' | 'notes'

export function isRendered(file: SourceFile): file is RenderedFile {
  return 'pieces' in file
}

export function getEmbedding(file: SourceFile): Embedding | undefined {
  return isRendered(file) ? file.embedding : undefined
}

/** A rendered text while it is put together. */
export interface RenderedText {
  /** A part of a file, character by character. */
  copy(from: Span, through?: readonly Span[]): void
  /** What a place comes to: unquoted, computed, a default. */
  make(text: string, at: Span, through?: readonly Span[]): void
  /** What is there without anybody's writing it. `at` names who has it: the line of the image. */
  ship(text: string, at: Span): void
  /** `path` is what faces never show; it is unique, and its last part says what kind of file it is. */
  finish(path: string, declaration: Span): RenderedFile
}

export function renderedText(): RenderedText {
  const texts: string[] = []
  const pieces: RenderedPiece[] = []
  let end = 0
  const add = (text: string, kind: RenderedPiece['kind'], from: RenderedPiece['from']) => {
    if (text === '') return
    texts.push(text)
    end += text.length
    pieces.push({ end, from, kind })
  }
  return {
    copy(from, through = []) {
      add(from.file.text.slice(from.start, from.end), 'verbatim', chain(through, from))
    },
    make(text, at, through = []) {
      add(text, 'made', chain(through, at))
    },
    ship(text, at) {
      add(text, 'shipped', [at])
    },
    finish(path, declaration) {
      return { path, text: texts.join(''), pieces, declaration }
    },
  }
}

function chain(through: readonly Span[], last: Span): RenderedPiece['from'] {
  const [first, ...others] = through
  return first ? [first, ...others, last] : [last]
}

/** Whether two say the same and come from the same places: then the older one may stay. */
export function isSameRendered(a: RenderedFile, b: RenderedFile): boolean {
  if (a.text !== b.text || a.path !== b.path || a.pieces.length !== b.pieces.length) return false
  const isSamePlace = (one: Span, other: Span) =>
    one === other || (one.file === other.file && one.start === other.start && one.end === other.end)
  return (
    isSamePlace(a.declaration, b.declaration) &&
    a.pieces.every(({ end, kind, from }, i) => {
      const other = b.pieces[i]!
      const isAlike = end === other.end && kind === other.kind && from.length === other.from.length
      return isAlike && from.every((place, at) => isSamePlace(place, other.from[at]!))
    })
  )
}

/** The piece that holds an offset; at the end of the text the last one. */
function pieceAt({ pieces }: RenderedFile, offset: number): { readonly piece?: RenderedPiece; readonly start: number } {
  let [low, high] = [0, pieces.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (pieces[middle]!.end > offset) high = middle
    else low = middle + 1
  }
  const piece = pieces[low]
  return { start: pieces[low - 1]?.end ?? 0, ...(piece ? { piece } : {}) }
}

/** Where a place is written: itself, or for one of a rendered file the last place of its chain. */
export function writtenAt(span: Span): Span {
  return chainOf(span).at(-1)!
}

/** The places that a place comes from, the last being where an operator edits. One for a file of the workspace. */
export function chainOf(place: Span): readonly [Span, ...Span[]] {
  const { file } = place
  if (!isRendered(file)) return [place]
  const span = insideQuotes(place, file)
  const { piece, start } = pieceAt(file, span.start)
  if (!piece) return chainOf(file.declaration)
  const places = piece.from.flatMap((from, at) => {
    const isExact = piece.kind === 'verbatim' && at === piece.from.length - 1
    return chainOf(isExact ? within(from, span, { start, end: piece.end }) : from)
  })
  return places as unknown as readonly [Span, ...Span[]]
}

/** A value is written where its text is, and not where a template has the quotes around it. */
function insideQuotes(span: Span, file: RenderedFile): Span {
  const { start, end } = span
  const quote = file.text[start]
  if ((quote !== '"' && quote !== "'") || end - start < 3 || file.text[end - 1] !== quote) return span
  return pieceAt(file, start).piece?.end === start + 1 ? spanOf(file, start + 1, end - 1) : span
}

/** The part of a verbatim piece's place that a span covers. */
function within(place: Span, span: Span, piece: { readonly start: number; readonly end: number }): Span {
  const start = place.start + Math.max(0, span.start - piece.start)
  const end = place.start + Math.min(span.end, piece.end) - piece.start
  return spanOf(place.file, Math.min(start, place.end), Math.max(start, end))
}

/** Whether nobody here wrote what stands at a place. */
export function isShipped(span: Span): boolean {
  if (!isRendered(span.file)) return false
  const { piece } = pieceAt(span.file, span.start)
  if (!piece || piece.kind === 'shipped') return true
  return isShipped(piece.from.at(-1)!)
}

/** An edit where it is written; undefined where the text is not copied from there. */
export function writtenEdit(edit: TextEdit): TextEdit | undefined {
  const { file } = edit.at
  if (!isRendered(file)) return edit
  // New text would need the quoting and escaping of the string that it goes into.
  if (file.embedding) return undefined
  const written =
    edit.newText.includes('\n') || textAt(edit.at).includes('\n') ? linesEdit(edit, file) : wordsEdit(edit, file)
  return written && writtenEdit(written)
}

/** Something inside of a line. */
function wordsEdit({ at, newText }: TextEdit, file: RenderedFile): TextEdit | undefined {
  const { piece, start } = pieceAt(file, at.start)
  if (piece?.kind !== 'verbatim' || at.end > piece.end) return undefined
  return { at: within(piece.from.at(-1)!, at, { start, end: piece.end }), newText }
}

/**
 * Lines that are put in or taken out whole. They may stand deeper where they are written, and nothing else may stand on
 * their lines there.
 */
function linesEdit({ at, newText }: TextEdit, file: RenderedFile): TextEdit | undefined {
  const lineStart = file.text.lastIndexOf('\n', at.start - 1) + 1
  const first = writtenLine(file, lineStart)
  if (!first) return undefined
  if (at.start === at.end) {
    const written = at.start === lineStart ? first.start : first.end
    const isAtEdge = at.start === lineStart || file.text[at.start] === '\n'
    const indented = newText.replaceAll('\n', `\n${' '.repeat(first.indent)}`)
    return isAtEdge ? { at: spanOf(first.file, written, written), newText: indented } : undefined
  }
  const last = writtenLine(file, file.text.lastIndexOf('\n', at.end - 2) + 1)
  const isWhole = newText === '' && at.start === lineStart && file.text[at.end - 1] === '\n'
  if (!isWhole || last?.file !== first.file || last.end < first.start) return undefined
  const end = first.file.text.indexOf('\n', last.end)
  const start = first.file.text.lastIndexOf('\n', first.start - 1) + 1
  return { at: spanOf(first.file, start, end < 0 ? first.file.text.length : end + 1), newText }
}

/** The place of a line that is copied whole from a line of its own, and how much deeper it stands there. */
function writtenLine(file: RenderedFile, lineStart: number): (Span & { readonly indent: number }) | undefined {
  const newline = file.text.indexOf('\n', lineStart)
  const lineEnd = newline < 0 ? file.text.length : newline
  const begin = lineStart + /^ */.exec(file.text.slice(lineStart, lineEnd))![0].length
  const { piece, start } = pieceAt(file, begin)
  if (piece?.kind !== 'verbatim' || piece.end < lineEnd) return undefined
  const place = within(piece.from.at(-1)!, spanOf(file, begin, lineEnd), { start, end: piece.end })
  const { text } = place.file
  const before = text.slice(text.lastIndexOf('\n', place.start - 1) + 1, place.start)
  const isAlone =
    before.trim() === '' && /^[ \t\r]*(?:#.*)?$/m.exec(text.slice(place.end, place.end + 1000))?.index === 0
  const indent = before.length - (begin - lineStart)
  return isAlone && indent >= 0 ? { ...place, indent } : undefined
}

/** Where in a rendered file a place of a file of the workspace comes to stand: the other way round. */
export function renderedPlaces(rendered: RenderedFile, file: SourceFile, offset: number): readonly number[] {
  return piecesFrom(rendered).flatMap(({ start, last, isVerbatim }) => {
    const at = offsetIn(last.file, file, offset)
    if (at === undefined || at < last.start || at > last.end) return []
    return [isVerbatim ? start + at - last.start : start]
  })
}

/** Where pieces of a rendered file begin that are made from a place of a file, by whatever way. */
export function placesMadeFrom(rendered: RenderedFile, { file, start, end }: Span): readonly number[] {
  return rendered.pieces.flatMap(({ from, kind, end: pieceEnd }, at) => {
    let begin = rendered.pieces[at - 1]?.end ?? 0
    while (rendered.text[begin] === '\n') begin++
    const source = from.map(writtenAt).find(one => one.file === file && one.start < end && one.end > start)
    if (!source || kind === 'shipped' || begin >= pieceEnd) return []
    return [kind === 'verbatim' ? begin + Math.max(0, start - source.start) : begin]
  })
}

/** An offset of a file of the workspace in that file or in an excerpt of it. */
function offsetIn(place: SourceFile, file: SourceFile, offset: number): number | undefined {
  if (place === file) return offset
  if (!isExcerpt(place) || !isRendered(place)) return undefined
  const at = offsetIn(place.declaration.file, file, offset)
  return at === undefined ? undefined : at - place.declaration.start
}

/** By its path: what is made stays the same object while an edit only moves what it is made from. */
export function isMadeFrom(file: SourceFile, { path }: SourceFile): boolean {
  return filesBehind(file).some(behind => behind.path === path)
}

/**
 * The files of the workspace that a file is made from: itself, when nothing renders it. Their texts may be older ones.
 */
export const filesBehind: (file: SourceFile) => readonly SourceFile[] = memo(file => {
  if (!isRendered(file)) return [file]
  const files = new Set(file.pieces.flatMap(({ from }) => from.flatMap(place => filesBehind(place.file))))
  return files.size === 0 ? filesBehind(file.declaration.file) : [...files]
})

const piecesFrom = memo((rendered: RenderedFile) =>
  rendered.pieces.map(({ from, kind }, at) => ({
    start: rendered.pieces[at - 1]?.end ?? 0,
    last: from.at(-1)!,
    isVerbatim: kind === 'verbatim',
  })),
)

/** See excerpt.ts. */
function isExcerpt(file: SourceFile): boolean {
  return 'isExcerpt' in file
}
