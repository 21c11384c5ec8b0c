/** Finds the text that the user edited, given where a value is in the old and in the new revision. */

import { offsetToPosition } from '../source/line-index.ts'
import { isDeploymentDefault, isRendered, resolveOrigin } from '../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'

export interface EditedSpan {
  readonly span: Span
  /** The revision that contains the span. */
  readonly side: 'before' | 'after'
}

/**
 * Returns the new text, or the old text if it was removed. Returns undefined if both are missing or defaults of an
 * image or operator.
 */
export function findEditedSpan(before: Span | undefined, after: Span | undefined): EditedSpan | undefined {
  const newSpan = after && narrowToDifference(after, before)
  if (newSpan && !isDeploymentDefault(newSpan)) return { span: newSpan, side: 'after' }
  const oldSpan = before && narrowToDifference(before, after)
  return oldSpan && !isDeploymentDefault(oldSpan) ? { span: oldSpan, side: 'before' } : undefined
}

/**
 * A rendered entry may take its key from a template or an image, and its value from a variable. Returns the part from
 * the first difference on if that part comes from another line.
 */
function narrowToDifference(span: Span, other: Span | undefined): Span {
  if (!isRendered(span.file)) return span
  const [text, otherText] = [getSpanText(span), other ? getSpanText(other) : '']
  if (!other && !isDeploymentDefault(span)) return span
  let offset = other ? 0 : text.length
  while (offset < text.length && text[offset] === otherText[offset]) offset++
  // A removed suffix leaves the difference at the end of the value, or at its closing quote.
  const candidates = [offset, offset - 1, offset - 2].filter(start => start >= 0 && start < text.length)
  const parts = candidates.map(start => createSpan(span.file, span.start + start, span.end))
  const part = parts.find(candidate => !isDeploymentDefault(candidate) && !isSameLine(candidate, span))
  return part ?? span
}

function isSameLine(a: Span, b: Span): boolean {
  const [left, right] = [resolveOrigin(a), resolveOrigin(b)]
  const getLine = ({ file, start }: Span) => offsetToPosition(file, start).line
  return (
    left.file === right.file && getLine(left) === getLine(right) && isDeploymentDefault(a) === isDeploymentDefault(b)
  )
}
