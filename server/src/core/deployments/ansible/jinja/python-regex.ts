/** Regular expressions in Jinja tests and filters. The result is unknown where it could differ from Python's. */
import type { RE2JS } from 're2js'
import { compilePythonRegex, isSupportedText, type MatchMode, matchesRegex } from '../python-regex.ts'
import { toStringValue } from './python-format.ts'
import { type CallArguments, isIndeterminate, type JinjaValue } from './value.ts'

const maxPatternLength = 200
const maxSubjectLength = 2000

/** Returns undefined if the pattern cannot be evaluated on this subject. */
export function compileForSubject(pattern: string, subject: string): RE2JS | undefined {
  if (pattern.length > maxPatternLength || subject.length > maxSubjectLength) return undefined
  // Python's character classes cover all of Unicode, RE2's only ASCII.
  const needsUnicodeClasses = /[^\0-\x7f]/.test(subject) && /\\[dDwWsSb]/.test(pattern)
  return isSupportedText(subject) && !needsUnicodeClasses ? compilePythonRegex(pattern) : undefined
}

/** Evaluates a `match`, `search` or `fullmatch` test. Returns undefined if the result is unknown. */
export function matchesPythonRegex(
  value: JinjaValue,
  { positional: [pattern], named }: CallArguments,
  mode: MatchMode,
): boolean | undefined {
  const subject = toStringValue(value)?.text
  if (subject === undefined || pattern?.kind !== 'text' || isIndeterminate(pattern) || named.size > 0) return undefined
  const regex = compileForSubject(pattern.text, subject)
  return regex && matchesRegex(regex, subject, mode)
}
