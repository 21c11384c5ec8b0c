/**
 * Texts that are put together from others, in which every piece knows where it is written: values after unquoting and
 * filling in, lines that an entry point changes, statements inside of scripts. What is made of them at the end is a
 * rendered file.
 */
import type { MappedSegment, RenderedFile } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

export interface MappedText {
  readonly text: string
  /** Without gaps, in order, as those of a rendered file. */
  readonly segments: readonly MappedSegment[]
}

export const emptyMappedText: MappedText = { text: '', segments: [] }

/** A part of a file, character by character; `through` are the places that led there, the first one first. */
export function verbatimText(origin: Span, via: readonly Span[] = []): MappedText {
  return createSingleSegment(
    origin.file.text.slice(origin.start, origin.end),
    'verbatim',
    buildOriginChain(via, origin),
  )
}

export function wholeFileText(file: SourceFile): MappedText {
  return verbatimText(createSpan(file, 0, file.text.length))
}

/** What a place comes to: unquoted, computed, a default. */
export function computedText(text: string, origin: Span, via: readonly Span[] = []): MappedText {
  return createSingleSegment(text, 'made', buildOriginChain(via, origin))
}

/** What is there without anybody's writing it. `at` names who has it: the line of the image. */
export function defaultText(text: string, origin: Span): MappedText {
  return createSingleSegment(text, 'shipped', [origin])
}

function createSingleSegment(text: string, kind: MappedSegment['kind'], origins: MappedSegment['origins']): MappedText {
  return text === '' ? emptyMappedText : { text, segments: [{ end: text.length, kind, origins }] }
}

function buildOriginChain(via: readonly Span[], last: Span): MappedSegment['origins'] {
  const [first, ...rest] = via
  return first ? [first, ...rest, last] : [last]
}

export function concatMapped(parts: readonly MappedText[]): MappedText {
  const nonEmpty = parts.filter(part => part.text !== '')
  if (nonEmpty.length < 2) return nonEmpty[0] ?? emptyMappedText
  const segments: MappedSegment[] = []
  let start = 0
  for (const part of nonEmpty) {
    for (const segment of part.segments) segments.push({ ...segment, end: start + segment.end })
    start += part.text.length
  }
  return { text: nonEmpty.map(part => part.text).join(''), segments }
}

/** The part between two offsets. */
export function sliceMapped(mapped: MappedText, start: number, end = mapped.text.length): MappedText {
  if (start <= 0 && end >= mapped.text.length) return mapped
  const text = mapped.text.slice(start, end)
  if (text === '') return emptyMappedText
  const segments: MappedSegment[] = []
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

/** The piece that holds the character at an offset. */
function findSegmentIndex(segments: readonly MappedSegment[], offset: number): number {
  let [low, high] = [0, segments.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (segments[middle]!.end > offset) high = middle
    else low = middle + 1
  }
  return low
}

function sliceOrigins(
  segment: MappedSegment,
  { start, end }: { start: number; end: number },
): MappedSegment['origins'] {
  if (segment.kind !== 'verbatim') return segment.origins
  const last = segment.origins.at(-1)!
  return buildOriginChain(segment.origins.slice(0, -1), createSpan(last.file, last.start + start, last.start + end))
}

/** The last place of what stands first in a text: where to speak of it as a whole. */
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
 * For filling variables into one text: tells of each value whether it still has room. One that has none is to be left
 * unknown, as variables that name each other twice double with every line.
 */
export function createExpansionBudget({ text }: MappedText): (value: MappedText) => boolean {
  let remaining = 8000 + 20 * text.length
  return value => {
    if (remaining >= 0)
      remaining -= value.segments.reduce((sum, { origins }) => sum + costPerOrigin * origins.length, value.text.length)
    return remaining >= 0
  }
}

/** In characters. */
const costPerOrigin = 50
