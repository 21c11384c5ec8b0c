/** Converts spans to one-based lines and columns, as shown to users and in the stable JSON output. */
import { offsetToPosition } from './line-index.ts'
import type { Span } from './span.ts'

/** Columns count UTF-16 code units, and the end is exclusive. */
export function toOneBasedRange(span: Span) {
  const start = offsetToPosition(span.file, span.start)
  const end = offsetToPosition(span.file, span.end)
  return {
    start: { line: start.line + 1, column: start.column + 1 },
    end: { line: end.line + 1, column: end.column + 1 },
  }
}
