/** Lines that are comments in every format that is read here. */
import { getLineText, offsetToPosition } from './line-index.ts'
import type { Span } from './span.ts'

/** Whether a place stands on a line that is a comment from its beginning. */
export function isOnCommentLine({ file, start }: Span): boolean {
  return /^[ \t]*(?:#|--|\/\/|!|;)/.test(getLineText(file, offsetToPosition(file, start).line).slice(0, 2000))
}
