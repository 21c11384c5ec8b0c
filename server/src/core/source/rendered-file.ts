/**
 * Files that exist only where something is deployed: what an entry point, an operator or a template makes of a
 * declaration. Each piece of such a text knows where it is written, so that it is parsed and judged like any file, and
 * what is found in it is shown where an operator edits.
 */

import { memoize } from '../cache/memo.ts'
import type { SourceFile } from './source-file.ts'
import { createSpan, getSpanText, type Span } from './span.ts'
import type { TextEdit } from './text-edit.ts'

export interface MappedSegment {
  /** In the rendered text; the next piece begins where this one ends. */
  readonly end: number
  /** Where it comes from, the last place being where an operator edits: template, then variable. */
  readonly origins: readonly [Span, ...Span[]]
  /**
   * `verbatim`: each character stands for the one at the same distance in the last place. `made`: the whole piece
   * stands for the whole place. `shipped`: nobody here wrote it; the image or the operator has it, and the place
   * names that.
   */
  readonly kind: 'verbatim' | 'made' | 'shipped'
}

export interface RenderedFile extends SourceFile {
  /** Without gaps, in order. */
  readonly segments: readonly MappedSegment[]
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
export interface RenderedFileBuilder {
  /** A part of a file, character by character. */
  appendVerbatim(origin: Span, via?: readonly Span[]): void
  /** What a place comes to: unquoted, computed, a default. */
  appendComputed(text: string, origin: Span, via?: readonly Span[]): void
  /** What is there without anybody's writing it. `at` names who has it: the line of the image. */
  appendDefault(text: string, origin: Span): void
  /** `path` is what faces never show; it is unique, and its last part says what kind of file it is. */
  build(path: string, declaration: Span): RenderedFile
}

export function createRenderedFileBuilder(): RenderedFileBuilder {
  const texts: string[] = []
  const segments: MappedSegment[] = []
  let end = 0
  const add = (text: string, kind: MappedSegment['kind'], origins: MappedSegment['origins']) => {
    if (text === '') return
    texts.push(text)
    end += text.length
    segments.push({ end, origins, kind })
  }
  return {
    appendVerbatim(origin, via = []) {
      add(origin.file.text.slice(origin.start, origin.end), 'verbatim', buildOriginChain(via, origin))
    },
    appendComputed(text, origin, via = []) {
      add(text, 'made', buildOriginChain(via, origin))
    },
    appendDefault(text, origin) {
      add(text, 'shipped', [origin])
    },
    build(path, declaration) {
      return { path, text: texts.join(''), segments, declaration }
    },
  }
}

function buildOriginChain(via: readonly Span[], last: Span): MappedSegment['origins'] {
  const [first, ...rest] = via
  return first ? [first, ...rest, last] : [last]
}

/** Whether two say the same and come from the same places: then the older one may stay. */
export function isSameRenderedFile(a: RenderedFile, b: RenderedFile): boolean {
  if (a.text !== b.text || a.path !== b.path || a.segments.length !== b.segments.length) return false
  const isSameSpan = (left: Span, right: Span) =>
    left === right || (left.file === right.file && left.start === right.start && left.end === right.end)
  return (
    isSameSpan(a.declaration, b.declaration) &&
    a.segments.every(({ end, kind, origins }, i) => {
      const other = b.segments[i]!
      const hasSameShape = end === other.end && kind === other.kind && origins.length === other.origins.length
      return hasSameShape && origins.every((origin, j) => isSameSpan(origin, other.origins[j]!))
    })
  )
}

/** The piece that holds an offset; at the end of the text the last one. */
function findSegment(
  { segments }: RenderedFile,
  offset: number,
): { readonly segment?: MappedSegment; readonly start: number } {
  let [low, high] = [0, segments.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (segments[middle]!.end > offset) high = middle
    else low = middle + 1
  }
  const segment = segments[low]
  return { start: segments[low - 1]?.end ?? 0, ...(segment ? { segment } : {}) }
}

/** Where a place is written: itself, or for one of a rendered file the last place of its chain. */
export function resolveOrigin(span: Span): Span {
  return getOriginChain(span).at(-1)!
}

/** The places that a place comes from, the last being where an operator edits. One for a file of the workspace. */
export function getOriginChain(span: Span): readonly [Span, ...Span[]] {
  const { file } = span
  if (!isRendered(file)) return [span]
  const unquoted = excludeTemplateQuotes(span, file)
  const { segment, start } = findSegment(file, unquoted.start)
  if (!segment) return getOriginChain(file.declaration)
  const chain = segment.origins.flatMap((origin, index) => {
    const isExact = segment.kind === 'verbatim' && index === segment.origins.length - 1
    return getOriginChain(isExact ? narrowOrigin(origin, unquoted, { start, end: segment.end }) : origin)
  })
  return chain as unknown as readonly [Span, ...Span[]]
}

/** A value is written where its text is, and not where a template has the quotes around it. */
function excludeTemplateQuotes(span: Span, file: RenderedFile): Span {
  const { start, end } = span
  const quote = file.text[start]
  if ((quote !== '"' && quote !== "'") || end - start < 3 || file.text[end - 1] !== quote) return span
  return findSegment(file, start).segment?.end === start + 1 ? createSpan(file, start + 1, end - 1) : span
}

/** The part of a verbatim piece's place that a span covers. */
function narrowOrigin(origin: Span, span: Span, segment: { readonly start: number; readonly end: number }): Span {
  const start = origin.start + Math.max(0, span.start - segment.start)
  const end = origin.start + Math.min(span.end, segment.end) - segment.start
  return createSpan(origin.file, Math.min(start, origin.end), Math.max(start, end))
}

/** Whether nobody here wrote what stands at a place. */
export function isDeploymentDefault(span: Span): boolean {
  if (!isRendered(span.file)) return false
  const { segment } = findSegment(span.file, span.start)
  if (!segment || segment.kind === 'shipped') return true
  return isDeploymentDefault(segment.origins.at(-1)!)
}

/** An edit where it is written; undefined where the text is not copied from there. */
export function mapEditToSource(edit: TextEdit): TextEdit | undefined {
  const { file } = edit.span
  if (!isRendered(file)) return edit
  // New text would need the quoting and escaping of the string that it goes into.
  if (file.embedding) return undefined
  const mapped =
    edit.newText.includes('\n') || getSpanText(edit.span).includes('\n')
      ? mapLineEdit(edit, file)
      : mapInlineEdit(edit, file)
  return mapped && mapEditToSource(mapped)
}

/** Something inside of a line. */
function mapInlineEdit({ span, newText }: TextEdit, file: RenderedFile): TextEdit | undefined {
  const { segment, start } = findSegment(file, span.start)
  if (segment?.kind !== 'verbatim' || span.end > segment.end) return undefined
  return { span: narrowOrigin(segment.origins.at(-1)!, span, { start, end: segment.end }), newText }
}

/**
 * Lines that are put in or taken out whole. They may stand deeper where they are written, and nothing else may stand on
 * their lines there.
 */
function mapLineEdit({ span, newText }: TextEdit, file: RenderedFile): TextEdit | undefined {
  const lineStart = file.text.lastIndexOf('\n', span.start - 1) + 1
  const first = findSourceLine(file, lineStart)
  if (!first) return undefined
  if (span.start === span.end) {
    const offset = span.start === lineStart ? first.start : first.end
    const isAtEdge = span.start === lineStart || file.text[span.start] === '\n'
    const indented = newText.replaceAll('\n', `\n${' '.repeat(first.indent)}`)
    return isAtEdge ? { span: createSpan(first.file, offset, offset), newText: indented } : undefined
  }
  const last = findSourceLine(file, file.text.lastIndexOf('\n', span.end - 2) + 1)
  const deletesWholeLines = newText === '' && span.start === lineStart && file.text[span.end - 1] === '\n'
  if (!deletesWholeLines || last?.file !== first.file || last.end < first.start) return undefined
  const end = first.file.text.indexOf('\n', last.end)
  const start = first.file.text.lastIndexOf('\n', first.start - 1) + 1
  return { span: createSpan(first.file, start, end < 0 ? first.file.text.length : end + 1), newText }
}

/** The place of a line that is copied whole from a line of its own, and how much deeper it stands there. */
function findSourceLine(file: RenderedFile, lineStart: number): (Span & { readonly indent: number }) | undefined {
  const newline = file.text.indexOf('\n', lineStart)
  const lineEnd = newline < 0 ? file.text.length : newline
  const contentStart = lineStart + /^ */.exec(file.text.slice(lineStart, lineEnd))![0].length
  const { segment, start } = findSegment(file, contentStart)
  if (segment?.kind !== 'verbatim' || segment.end < lineEnd) return undefined
  const origin = narrowOrigin(segment.origins.at(-1)!, createSpan(file, contentStart, lineEnd), {
    start,
    end: segment.end,
  })
  const { text } = origin.file
  const linePrefix = text.slice(text.lastIndexOf('\n', origin.start - 1) + 1, origin.start)
  const isAlone =
    linePrefix.trim() === '' && /^[ \t\r]*(?:#.*)?$/m.exec(text.slice(origin.end, origin.end + 1000))?.index === 0
  const indent = linePrefix.length - (contentStart - lineStart)
  return isAlone && indent >= 0 ? { ...origin, indent } : undefined
}

/** Where in a rendered file a place of a file of the workspace comes to stand: the other way round. */
export function findRenderedOffsets(rendered: RenderedFile, file: SourceFile, offset: number): readonly number[] {
  return listSegmentOrigins(rendered).flatMap(({ start, origin, isVerbatim }) => {
    const originOffset = translateOffset(origin.file, file, offset)
    if (originOffset === undefined || originOffset < origin.start || originOffset > origin.end) return []
    return [isVerbatim ? start + originOffset - origin.start : start]
  })
}

/** Where pieces of a rendered file begin that are made from a place of a file, by whatever way. */
export function findDerivedOffsets(rendered: RenderedFile, { file, start, end }: Span): readonly number[] {
  return rendered.segments.flatMap(({ origins, kind, end: segmentEnd }, index) => {
    let segmentStart = rendered.segments[index - 1]?.end ?? 0
    while (rendered.text[segmentStart] === '\n') segmentStart++
    const source = origins
      .map(resolveOrigin)
      .find(origin => origin.file === file && origin.start < end && origin.end > start)
    if (!source || kind === 'shipped' || segmentStart >= segmentEnd) return []
    return [kind === 'verbatim' ? segmentStart + Math.max(0, start - source.start) : segmentStart]
  })
}

/** An offset of a file of the workspace in that file or in an excerpt of it. */
function translateOffset(target: SourceFile, file: SourceFile, offset: number): number | undefined {
  if (target === file) return offset
  if (!isExcerpt(target) || !isRendered(target)) return undefined
  const parentOffset = translateOffset(target.declaration.file, file, offset)
  return parentOffset === undefined ? undefined : parentOffset - target.declaration.start
}

/** By its path: what is made stays the same object while an edit only moves what it is made from. */
export function isRenderedFrom(file: SourceFile, { path }: SourceFile): boolean {
  return listOriginFiles(file).some(source => source.path === path)
}

/**
 * The files of the workspace that a file is made from: itself, when nothing renders it. Their texts may be older ones.
 */
export const listOriginFiles: (file: SourceFile) => readonly SourceFile[] = memoize(file => {
  if (!isRendered(file)) return [file]
  const files = new Set(file.segments.flatMap(({ origins }) => origins.flatMap(origin => listOriginFiles(origin.file))))
  return files.size === 0 ? listOriginFiles(file.declaration.file) : [...files]
})

const listSegmentOrigins = memoize((rendered: RenderedFile) =>
  rendered.segments.map(({ origins, kind }, index) => ({
    start: rendered.segments[index - 1]?.end ?? 0,
    origin: origins.at(-1)!,
    isVerbatim: kind === 'verbatim',
  })),
)

/** See excerpt.ts. */
function isExcerpt(file: SourceFile): boolean {
  return 'isExcerpt' in file
}
