/** A habit is a way of writing that is right in another language, such as `==`. It shows what was meant. */

import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import type { CqlFault } from './cql-fault.ts'

/** Replaces a range of the statement. It never copies a value, which may be a secret. */
export interface Correction extends CqlRange {
  readonly newText: string
}

export interface Habit {
  /** Follows "because". Without a reason, it is only a possibility until its correction gives a valid statement. */
  readonly reason?: string
  /** It is also the title of the fix. */
  readonly help: string
  /** Where the mistake is, if that is before the rejected token. */
  readonly place?: CqlRange
  /** Empty if the files do not show what was meant, or if CQL has no equivalent. */
  readonly corrections: readonly Correction[]
  /**
   * A `certain` habit is corrected even if the statement has another mistake. `--fix` also corrects a `safe` one. No
   * habit in a query is safe, because a corrected DELETE starts to delete.
   */
  readonly confidence?: 'certain' | 'safe' | undefined
  /** It is corrected only if the statement has no other habit. */
  readonly mustBeAlone?: true
  /** Its first word may instead be the name of a column, after a missing comma. */
  readonly mayBeColumn?: true
}

export type HabitMatcher = (fault: CqlFault, token: CqlToken) => Habit | false | undefined

export const replace = ({ start, end }: CqlRange, newText: string): Correction => ({ start, end, newText })

export const insert = (offset: number, newText: string): Correction => ({ start: offset, end: offset, newText })

export const surround = ({ start, end }: CqlRange, opening: string, closing = opening): readonly Correction[] => [
  insert(start, opening),
  insert(end, closing),
]

/** Replaces the first and the last character, such as the quotes of a string. */
export const replaceEnds = ({ start, end }: CqlRange, opening: string, closing = opening): readonly Correction[] => [
  { start, end: start + 1, newText: opening },
  { start: end - 1, end, newText: closing },
]

/** Replaces a separator with a word, which needs a space on both sides. */
export function replaceWithWord(text: string, range: CqlRange, word: string): Correction {
  const pad = (neighbor = ' ') => (neighbor.trim() === '' ? '' : ' ')
  return replace(range, pad(text[range.start - 1]) + word + pad(text[range.end]))
}

/** Also removes the spaces after the range. */
export function removeWithSpace(text: string, { start, end }: CqlRange): Correction {
  let next = end
  while (text[next] === ' ') next++
  return { start, end: next, newText: '' }
}

/** Returns the range of a sticky pattern at an offset. */
export function matchAt(pattern: RegExp, text: string, start: number): CqlRange | undefined {
  pattern.lastIndex = start
  return pattern.test(text) ? { start, end: pattern.lastIndex } : undefined
}
