/** Detects comment lines, using the comment markers of all the file formats that Foretell reads. */
import { getLineText, offsetToPosition } from './line-index.ts'
import type { Span } from './span.ts'

/** Checks whether the span starts on a line that is entirely a comment. */
export function isOnCommentLine({ file, start }: Span): boolean {
  return /^[ \t]*(?:#|--|\/\/|!|;)/.test(getLineText(file, offsetToPosition(file, start).line).slice(0, 2000))
}
