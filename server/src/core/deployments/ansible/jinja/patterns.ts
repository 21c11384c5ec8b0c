/** Regular expressions of templates: those that mean the same in Python and here. All others are unknown. */
import { type LinearPattern, matchIn, readPattern } from '../../../strings/linear-pattern.ts'
import { writtenOut } from './python-text.ts'
import { type Given, isOpen, type Value } from './value.ts'

const longestPattern = 200
const longestSubject = 2000

/** Letters and digits of other scripts are letters and digits to Python only. */
const isSame = (pattern: string, subject: string): boolean =>
  /^[\0-\x7f]*$/.test(subject) || !/\\[dDwWsSb]/.test(pattern)

/** Undefined for a pattern that is not followed on this text. */
export function patternOf(pattern: string, subject: string): LinearPattern | undefined {
  if (pattern.length > longestPattern || subject.length > longestSubject) return undefined
  return isSame(pattern, subject) ? readPattern(pattern) : undefined
}

/** Whether `match`, `search` find something; undefined where that is not known. */
export function isMatched(
  value: Value,
  { positional: [pattern], named }: Given,
  how: 'match' | 'search' | 'fullmatch',
): boolean | undefined {
  const subject = writtenOut(value)?.text
  if (subject === undefined || pattern?.kind !== 'text' || isOpen(pattern) || named.size > 0) return undefined
  // All of it is meant, also where a shorter match comes first.
  const expression = patternOf(how === 'fullmatch' ? `(?:${pattern.text})$` : pattern.text, subject)
  const found = expression && matchIn(expression, subject, 0, how !== 'search')
  return expression && (how === 'fullmatch' ? found?.end === subject.length : found !== undefined)
}
