/** The positions in the files of two revisions whose effect a change report covers. */
import { addToGroup } from '../../collections/group-by.ts'
import { getOriginChain, isDeploymentDefault, isRendered } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { OutlineEdit } from './outline.ts'

export const revisionSides = ['before', 'after'] as const
type Side = (typeof revisionSides)[number]

export interface ExplainedOffsets {
  /** Adds the start of a span, and of every span that it is rendered from. */
  addStart(side: Side, span: Span): void
  /** Adds all the text of an edit, and everything that it is rendered from. */
  addEdit(edit: OutlineEdit): void
  /** Returns whether either side of an edit contains one of the positions. */
  explains(edit: OutlineEdit): boolean
}

export function createExplainedOffsets(): ExplainedOffsets {
  const offsets = { before: new Map<string, number[]>(), after: new Map<string, number[]>() }
  const addStart = (side: Side, span: Span) => {
    const origins = isDeploymentDefault(span) ? [] : getOriginChain(span)
    for (const { file, start } of [span, ...origins]) addToGroup(offsets[side], file.path, start)
  }
  return {
    addStart,
    addEdit(edit) {
      for (const side of revisionSides) {
        const span = edit[side]?.span
        if (span) for (const start of listPieceStarts(span)) addStart(side, createSpan(span.file, start, start + 1))
      }
    },
    explains: edit =>
      revisionSides.some(side => {
        const span = edit[side]?.span
        return span && offsets[side].get(span.file.path)?.some(offset => span.start <= offset && offset < span.end)
      }),
  }
}

/** Lists the offsets at which a word or a rendered segment starts, because each can have a different origin. */
function listPieceStarts(span: Span): readonly number[] {
  const words = [...getSpanText(span).matchAll(/\S+/g)].map(({ index }) => span.start + index)
  const segments = isRendered(span.file) ? span.file.segments.map(({ end }) => end) : []
  return [...words, ...segments.filter(offset => span.start < offset && offset < span.end)]
}
