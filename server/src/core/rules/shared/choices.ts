/** Locates and identifies a value that operators also choose on purpose, as for a canary or a larger machine. */

import { findSegmentIndex, isRendered } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Violation } from '../violation.ts'

export const heapKey = 'heap'

/** `values` are the one that was chosen, and any that it is compared with. */
export function markChoice(
  span: Span,
  key: string,
  ...values: readonly (string | number | undefined)[]
): Pick<Violation, 'span' | 'formerSpan' | 'choice'> {
  const own = findVariablePart(span)
  return { span: own, ...(own !== span && { formerSpan: span }), choice: { key, values: values.join('\n') } }
}

/** In `-Xmx{{ heap }}`, the value of a host is in its variable, and not in the line of the template. */
export function findVariablePart(span: Span): Span {
  const { file, start, end } = span
  if (!isRendered(file) || span.isAnchor) return span

  const { segments } = file
  const [first, last] = [findSegmentIndex(segments, start), findSegmentIndex(segments, end - 1)]
  const offset = segments.slice(first, last + 1).findIndex(({ origins }) => origins.length > 1)
  if (offset < 0 || first === last) return span

  const index = first + offset
  return createSpan(file, Math.max(start, segments[index - 1]?.end ?? 0), Math.min(end, segments[index]!.end))
}

/** Leaves out the text around a variable if an edit keeps it, so that the edit can be carried over to the variable. */
export function narrowToVariable(edit: TextEdit): TextEdit {
  const { span, newText } = edit
  const part = findVariablePart(span)
  const [head, tail] = [getSpanText({ ...span, end: part.start }), getSpanText({ ...span, start: part.end })]
  const isKept = newText.startsWith(head) && newText.slice(head.length).endsWith(tail)
  return isKept ? { span: part, newText: newText.slice(head.length, newText.length - tail.length) } : edit
}
