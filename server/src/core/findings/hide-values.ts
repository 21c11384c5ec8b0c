/** Keeps the hidden values on a violation's own lines out of its texts, so that no rule has to remember them. */

import { unique } from '../collections/lists.ts'
import { maskHiddenValues } from '../model/node/hidden-values.ts'
import type { Violation } from '../rules/rule.ts'
import { findLineAt } from '../source/line-index.ts'
import { isHarmlessValue } from '../source/redact-secrets.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'

/** A message quotes one or two of the other places, and only the start of a block. */
const [maxRelated, maxLength] = [4, 4000]

export function listHiddenValues({ span, related = [] }: Violation): readonly string[] {
  const spans = [span, ...related.slice(0, maxRelated).map(other => other.span)]
  return unique(spans.flatMap(listOnLines)).sort((a, b) => b.length - a.length)
}

function listOnLines({ file, start, end, isAnchor }: Span): readonly string[] {
  if (isAnchor) return []
  const first = findLineAt(file, start).start
  const lines = createSpan(file, first, Math.min(findLineAt(file, end).end, first + maxLength))
  const [text, masked] = [getSpanText(lines), maskHiddenValues(lines)]
  if (text === masked) return []

  // The finding may be about one word of a value.
  const [from, to] = [start - first, end - first]
  return [...listMaskedParts(text, masked), ...listMaskedParts(text.slice(from, to), masked.slice(from, to))]
}

/** Each item of a list is a part. A short word or a number may be the rule's own, unless it is in quotes. */
function listMaskedParts(text: string, masked: string): readonly string[] {
  return Array.from(masked.matchAll(/•(?:[• '"{}]{0,4000}•)?/g), ({ 0: dots, index }) => {
    const value = text.slice(index, index + dots.length)
    return value.length < 6 || /^[a-z]{1,11}$/i.test(value) || isHarmlessValue(value) ? `"${value}"` : value
  })
}

/** Replaces each value, also where the text has cut it short. */
export function hideValues(text: string, values: readonly string[], replacement = '•••'): string {
  return values.reduce((rest, value) => {
    const start = rest.indexOf(value.slice(0, 12))
    const cut = start < 0 ? '' : rest.slice(start, Math.max(start, rest.indexOf('…', start)))
    const isCut = cut.length >= 12 && value.startsWith(cut)
    const whole = rest.replaceAll(value, value.startsWith('"') ? `"${replacement}"` : replacement)
    return isCut ? whole.replace(`${cut}…`, replacement) : whole
  }, text)
}
