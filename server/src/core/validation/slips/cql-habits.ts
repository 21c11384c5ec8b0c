/** Recognizes the habit behind an error in a CQL statement, and corrects every habit in that statement. */

import { lazy } from '../../cache/memoize.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import type { QueryError } from '../cql/query/query-error.ts'
import {
  type CqlFault,
  checkFirstStatement,
  createFault,
  findMisreading,
  getToken,
  maxStatementLength,
  type StatementSetting,
} from './cql-fault.ts'
import type { Correction, Habit, HabitMatcher } from './habit.ts'
import { punctuationHabits } from './punctuation-habits.ts'
import { queryHabits, valueHabits } from './query-habits.ts'
import { matchHyphenatedName, matchReservedName, quotingHabits } from './quoting-habits.ts'
import { matchSqlHabit } from './sql-habits.ts'

/** The first that matches decides. Any keyword in the wrong place could pass for a reserved name, so that is last. */
const syntaxHabits: readonly HabitMatcher[] = [
  ...queryHabits,
  ...quotingHabits,
  matchSqlHabit,
  ...punctuationHabits,
  matchReservedName,
]

const habitsByQueryError: { readonly [Kind in QueryError['kind']]?: readonly HabitMatcher[] } = {
  'wrong-type': valueHabits,
  'unknown-column': [matchHyphenatedName],
}

function matchHabit(fault: CqlFault | undefined): Habit | undefined {
  const token = fault && getToken(fault)
  if (!token) return undefined
  for (const match of (fault.queryError ? habitsByQueryError[fault.queryError.kind] : syntaxHabits) ?? []) {
    const habit = match(fault, token)
    if (habit) return habit
  }
  return undefined
}

export interface StatementRewrite {
  readonly edits: readonly TextEdit[]
  /** The habits that it corrects, in the order of the text. */
  readonly habits: readonly Habit[]
}

export interface RecognizedHabit extends Habit {
  /** Returns undefined if the corrections would leave the statement wrong. A dump may have thousands to compute. */
  readonly getRewrite: () => StatementRewrite | undefined
}

/** Explains the syntax error of a statement, or else `queryError`, whose offsets are relative to the statement. */
export function findCqlHabit(
  statement: Span,
  setting: StatementSetting,
  queryError?: QueryError,
): RecognizedHabit | undefined {
  if (queryError && !habitsByQueryError[queryError.kind]) return undefined
  const { file, start, end } = statement
  const text = file.text.slice(start, Math.min(end, start + maxStatementLength))
  const fault = createFault(text, checkFirstStatement(text, setting), setting, queryError)
  const habit = matchHabit(fault)
  return fault && habit && { ...habit, getRewrite: lazy(() => rewrite(statement, fault, habit)) }
}

/** A statement under correction. `origins` has the first offset of each character, or -1 if it is new. */
interface Draft {
  readonly text: string
  readonly origins: readonly number[]
}

const maxHabits = 100

function rewrite(statement: Span, fault: CqlFault, first: Habit): StatementRewrite | undefined {
  const { text, queryError } = fault
  // The last origin is that of the end, so that an edit there has a neighbor too.
  let draft: Draft = { text, origins: Array.from({ length: text.length + 1 }, (_, offset) => offset) }
  const habits: Habit[] = []
  let partial: StatementRewrite | undefined

  for (let habit: Habit | undefined = first; habit?.corrections.length && habits.length < maxHabits; ) {
    habits.push(habit)
    if (habits.some(each => each.mustBeAlone && habits.some(({ mustBeAlone }) => !mustBeAlone))) return undefined
    draft = applyCorrections(draft, habit.corrections)
    const verdict = checkFirstStatement(draft.text, fault)
    const result = { edits: listEdits(statement, draft), habits: [...habits] }

    // A value that has the wrong type even now is a part of the same habit, as with a UUID in double quotes.
    const isOwn = (range: CqlRange) => isNearEdit(draft, range) || queryError?.kind === 'wrong-type'
    const misreading = findMisreading(verdict, isOwn)
    if (!verdict.syntaxError && !misreading) return result

    const isCertain = habits.every(({ confidence }) => confidence)
    if (misreading) partial = undefined
    else if (isCertain && verdict.syntaxError && !isNearEdit(draft, verdict.syntaxError)) partial = result
    habit = matchHabit(createFault(draft.text, verdict, fault, misreading))
  }
  return partial
}

function applyCorrections(draft: Draft, corrections: readonly Correction[]): Draft {
  let { text, origins } = draft
  for (const { start, end, newText } of corrections.toSorted((a, b) => a.start - b.start || a.end - b.end).reverse()) {
    text = text.slice(0, start) + newText + text.slice(end)
    origins = origins.slice(0, start).concat(Array<number>(newText.length).fill(-1), origins.slice(end))
  }
  return { text, origins }
}

/** Checks for an edit in a range, or just beside it. */
function isNearEdit({ origins }: Draft, { start, end }: CqlRange): boolean {
  const near = origins.slice(Math.max(0, start - 1), end + 1)
  return near.some((origin, i) => origin < 0 || origin !== near[0]! + i)
}

function listEdits({ file, start }: Span, { text, origins }: Draft): readonly TextEdit[] {
  const edits: TextEdit[] = []
  let [expected, newText] = [0, '']
  for (const [offset, origin] of origins.entries()) {
    if (origin < 0) {
      newText += text[offset]
      continue
    }
    if (origin > expected || newText) edits.push({ span: createSpan(file, start + expected, start + origin), newText })
    ;[expected, newText] = [origin + 1, '']
  }
  return edits
}
