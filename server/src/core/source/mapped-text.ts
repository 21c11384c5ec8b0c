/**
 * Mapped text: text with a source map, in which each segment records the span it came from.
 *
 * It represents values after unquoting and interpolation, lines that a container's entry point rewrites, and statements
 * inside scripts. The final result becomes a rendered file.
 */

import type { RenderedFile, RenderedFileSegment } from './rendered-file.ts'
import { buildOriginChain, findSegmentIndex } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

export interface MappedText {
  readonly text: string
  /** Contiguous and in order, as in a rendered file. */
  readonly segments: readonly RenderedFileSegment[]
}

export const emptyMappedText: MappedText = { text: '', segments: [] }

/** Creates mapped text that copies a span character by character. `via` lists the spans that led to it, in order. */
export function mapVerbatimText(origin: Span, via: readonly Span[] = []): MappedText {
  return createSingleSegment(
    origin.file.text.slice(origin.start, origin.end),
    'verbatim',
    buildOriginChain(via, origin),
  )
}

export function mapWholeFile(file: SourceFile): MappedText {
  return mapVerbatimText(createSpan(file, 0, file.text.length))
}

/**
 * Creates mapped text that is computed from a span, such as an unquoted value, an evaluated expression or a default.
 */
export function createComputedMappedText(text: string, origin: Span, via: readonly Span[] = []): MappedText {
  return createSingleSegment(text, 'made', buildOriginChain(via, origin))
}

/**
 * Creates mapped text for a default that no workspace file contains. `origin` names its provider, such as the line that
 * selects the image.
 */
export function createBuiltInDefaultText(text: string, origin: Span): MappedText {
  return createSingleSegment(text, 'shipped', [origin])
}

function createSingleSegment(
  text: string,
  kind: RenderedFileSegment['kind'],
  origins: RenderedFileSegment['origins'],
): MappedText {
  return text === '' ? emptyMappedText : { text, segments: [{ end: text.length, kind, origins }] }
}

export function concatMappedText(parts: readonly MappedText[]): MappedText {
  const nonEmpty = parts.filter(part => part.text !== '')
  if (nonEmpty.length < 2) return nonEmpty[0] ?? emptyMappedText
  const segments: RenderedFileSegment[] = []
  let start = 0
  for (const part of nonEmpty) {
    for (const segment of part.segments) segments.push({ ...segment, end: start + segment.end })
    start += part.text.length
  }
  return { text: nonEmpty.map(part => part.text).join(''), segments }
}

/** Returns the mapped text between two offsets. */
export function sliceMappedText(mapped: MappedText, start: number, end = mapped.text.length): MappedText {
  if (start <= 0 && end >= mapped.text.length) return mapped
  const text = mapped.text.slice(start, end)
  if (text === '') return emptyMappedText
  const segments: RenderedFileSegment[] = []
  const firstIndex = findSegmentIndex(mapped.segments, start)
  let segmentStart = mapped.segments[firstIndex - 1]?.end ?? 0
  for (let index = firstIndex; index < mapped.segments.length && segmentStart < end; index++) {
    const segment = mapped.segments[index]!
    const range = {
      start: Math.max(start, segmentStart) - segmentStart,
      end: Math.min(end, segment.end) - segmentStart,
    }
    segments.push({ ...segment, end: Math.min(end, segment.end) - start, origins: sliceOrigins(segment, range) })
    segmentStart = segment.end
  }
  return { text, segments }
}

function sliceOrigins(
  segment: RenderedFileSegment,
  { start, end }: { start: number; end: number },
): RenderedFileSegment['origins'] {
  if (segment.kind !== 'verbatim') return segment.origins
  const last = segment.origins.at(-1)!
  return buildOriginChain(segment.origins.slice(0, -1), createSpan(last.file, last.start + start, last.start + end))
}

/**
 * Returns the span at which to report the text as a whole. It runs from the origin of the first segment to that of the
 * last, if they are in order in one file. Otherwise it is the origin of the first segment.
 */
export function findMappedSpan({ segments }: MappedText): Span | undefined {
  const first = segments[0]?.origins.at(-1)
  const last = segments.at(-1)?.origins.at(-1)
  if (!first || !last) return undefined
  return first.file === last.file && last.end >= first.start ? createSpan(first.file, first.start, last.end) : first
}

export function toRenderedFile({ text, segments }: MappedText, path: string, declaration: Span): RenderedFile {
  return { path, text, segments, declaration }
}

/**
 * Creates a size budget for interpolating variables into one text. The returned function charges a value to the budget
 * and returns whether it fits. A value that does not fit must be left unknown, because variables that refer to each
 * other twice double in size with every line.
 */
export function createInterpolationBudget({ text }: MappedText): (value: MappedText) => boolean {
  let remaining = 8000 + 20 * text.length
  return value => {
    if (remaining >= 0)
      remaining -= value.segments.reduce((sum, { origins }) => sum + costPerOrigin * origins.length, value.text.length)
    return remaining >= 0
  }
}

/** The cost of one origin span, in characters. */
const costPerOrigin = 50
