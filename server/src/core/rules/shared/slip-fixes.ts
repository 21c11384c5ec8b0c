/** Turns a slip into a fix, and moves the finding to it if the parser noticed it only on a later line. */

import { createSpan, getSpanText } from '../../source/span.ts'
import type { Slip } from '../../validation/slips/slip.ts'
import { getLineSpan } from '../../validation/slips/slip.ts'
import type { Fix, Violation } from '../rule.ts'
import { getLineNumber } from './line-edits.ts'

const symbolNames: Readonly<Record<string, string>> = {
  '': 'space',
  ',': 'comma',
  ':': 'colon',
  ';': 'semicolon',
  "'": 'quote',
  '"': 'quote',
}

function describeSlip(slip: Slip): string {
  const [{ span, newText }] = slip
  const name = (text: string) => symbolNames[text.trim()] ?? text.trim()
  const old = getSpanText(span)
  if ((old + newText).trim() === '' && getLineSpan(span).start === span.start) return 'Correct the indentation'
  if (newText === ' ' && old !== '') return 'Replace with an ordinary space'
  if (old === '') return `Insert the missing ${name(newText)}`
  if (newText === '') return `Remove the ${name(old)}${slip.length > 1 ? 's' : ''}`
  return /\w/.test(newText) ? `Replace with ${newText}` : `Replace "${old.trim() || ' '}" with "${newText.trim()}"`
}

/** The fix is not safe, because another edit may also give valid text. */
export const createSlipFixes = (slip: Slip | undefined): readonly Fix[] =>
  slip ? [{ title: describeSlip(slip), safe: false, edits: slip }] : []

/** `subject` starts the headline of a moved finding, as in `Cassandra will not start`. */
export function addSlip(violation: Violation, slip: Slip | undefined, subject: string): Violation {
  if (!slip) return violation
  const [{ span }] = slip
  const fixed = { ...violation, fixes: () => createSlipFixes(slip) }
  const line = getLineSpan(span)
  // An open quote would otherwise be underlined to the end of the file.
  if (line.start === getLineSpan(violation.span).start)
    return {
      ...fixed,
      span: { ...violation.span, end: Math.min(violation.span.end, Math.max(line.end, violation.span.start + 1)) },
    }
  // An insertion is underlined at the character before it.
  const start = span.start === span.end ? Math.max(line.start, span.start - 1) : span.start
  return {
    ...fixed,
    span: createSpan(span.file, start, Math.max(span.end, start + 1)),
    formerSpan: violation.span,
    headline: `${subject} because of a syntax error`,
    detail: `The parser notices it on line ${getLineNumber(violation.span)}.`,
    help: describeSlip(slip),
  }
}
