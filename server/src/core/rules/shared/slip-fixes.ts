/** Turns a slip or a habit into a fix, and moves the finding to it if the parser noticed it only on a later line. */

import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { StatementSetting } from '../../validation/slips/cql-fault.ts'
import { findCqlHabit, type RecognizedHabit } from '../../validation/slips/cql-habits.ts'
import { findCqlSlip } from '../../validation/slips/cql-slips.ts'
import type { Slip } from '../../validation/slips/slip.ts'
import { getLineSpan } from '../../validation/slips/slip.ts'
import type { Fix, Violation } from '../rule.ts'
import { getLineNumber, isFirstOnLine } from './line-edits.ts'

const symbolNames: Readonly<Record<string, string>> = {
  '': 'space',
  ',': 'comma',
  ':': 'colon',
  ';': 'semicolon',
  "'": 'quote',
  '"': 'quote',
}

const correctsIndentation = ([{ span, newText }]: Slip): boolean =>
  (getSpanText(span) + newText).trim() === '' && getLineSpan(span).start === span.start

function describeSlip(slip: Slip): string {
  const [{ span, newText }] = slip
  const name = (text: string) => symbolNames[text.trim()] ?? text.trim()
  const old = getSpanText(span)
  if (correctsIndentation(slip)) return 'Correct the indentation'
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
    headline: `${subject} because ${correctsIndentation(slip) ? 'this line has the wrong indentation' : 'of a syntax error'}`,
    detail: `The parser notices it on line ${getLineNumber(violation.span)}.`,
    help: describeSlip(slip),
  }
}

export function createHabitFixes({ help, getRewrite }: RecognizedHabit): readonly Fix[] {
  const rewrite = getRewrite()
  if (!rewrite) return []

  const { habits, edits } = rewrite
  const isOneStep = habits.every(habit => habit.help === help && !habit.mayBeColumn)
  const title = isOneStep ? help.replaceAll('`', '') : 'Rewrite the statement as CQL'
  return [{ title, safe: habits.every(({ confidence }) => confidence === 'safe'), edits }]
}

interface CqlSyntaxProblem extends StatementSetting {
  readonly statement: Span
  /** Starts the headline, as in `Cassandra will reject this query`. */
  readonly subject: string
  /** The search for a slip is slow, so only the first errors of a file get one. */
  readonly maySearch: boolean
}

/** A habit shows what was meant, so it comes before the search for an edit that parses. */
export function addCqlCorrection(violation: Violation, problem: CqlSyntaxProblem): Violation {
  const { statement, subject, maySearch } = problem
  const habit = findCqlHabit(statement, problem)

  // After a missing comma, a word such as `first` is the name of the next column.
  const isCorrected = maySearch && habit?.getRewrite() !== undefined
  const isSettled = isCorrected && !(habit.mayBeColumn && isFirstOnLine(violation.span))
  const slip = maySearch && !isSettled ? findCqlSlip(statement, problem) : undefined
  if (slip || !habit) return addSlip(violation, slip, subject)

  const { reason, help, place } = habit
  const fixed = { ...violation, fixes: () => createHabitFixes(habit) }
  if (reason) return { ...fixed, headline: `${subject} because ${reason}`, detail: undefined, help }
  if (!isCorrected) return fixed

  const span = place && createSpan(statement.file, statement.start + place.start, statement.start + place.end)
  if (!span || getLineNumber(span) === getLineNumber(violation.span)) return { ...fixed, help }
  return { ...fixed, span, formerSpan: violation.span, headline: `${subject} because of a syntax error`, help }
}
