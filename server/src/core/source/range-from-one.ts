/** Places as people and the stable JSON count them: lines and columns from 1. */
import { offsetToPosition } from './line-index.ts'
import type { Span } from './span.ts'

/** Columns in UTF-16 units, the end exclusive. */
export function toOneBasedRange(span: Span) {
  const start = offsetToPosition(span.file, span.start)
  const end = offsetToPosition(span.file, span.end)
  return {
    start: { line: start.line + 1, column: start.column + 1 },
    end: { line: end.line + 1, column: end.column + 1 },
  }
}
