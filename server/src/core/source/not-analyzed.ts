/**
 * Input that may affect a cluster or a mesh, but that Foretell could not interpret. Readers return these entries beside
 * what they read, and no result is an all-clear while there are any.
 */
import { toOneBasedRange } from './one-based-range.ts'
import { resolveOrigin } from './rendered-file.ts'
import type { Span } from './span.ts'

export interface NotAnalyzed {
  /** The path in the workspace. */
  readonly file: string
  /** One-based. Absent if the entry is about the whole file. */
  readonly line?: number
  /** One or two full sentences that name what was skipped. They may quote keys and paths, but never values. */
  readonly reason: string
}

/** Creates an entry for the line on which a span starts. A span in a rendered file is traced to its source. */
export function notAnalyzedAt(span: Span, reason: string): NotAnalyzed {
  const origin = resolveOrigin(span)
  return { file: origin.file.path, line: toOneBasedRange(origin).start.line, reason }
}
