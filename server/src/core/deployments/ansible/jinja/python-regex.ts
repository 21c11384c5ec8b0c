/** Regular expressions in Jinja tests and filters. The result is unknown where it could differ from Python's. */
import type { RE2JS } from 're2js'
import {
  compilePythonRegex,
  isSupportedRegexInput,
  matchesCompiledRegex,
  type PythonRegexMatchMode,
} from '../python-regex.ts'
import { toJinjaString } from './python-format.ts'
import { isIndeterminateJinjaValue, type JinjaCallArguments, type JinjaValue } from './value.ts'

const maxPatternLength = 200
const maxSubjectLength = 2000

/** Returns undefined if the pattern cannot be evaluated on this subject. */
export function compilePythonRegexForText(pattern: string, subject: string): RE2JS | undefined {
  if (pattern.length > maxPatternLength || subject.length > maxSubjectLength) return undefined
  // Python's character classes cover all of Unicode, RE2's only ASCII.
  const needsUnicodeClasses = /[^\0-\x7f]/.test(subject) && /\\[dDwWsSb]/.test(pattern)
  return isSupportedRegexInput(subject) && !needsUnicodeClasses ? compilePythonRegex(pattern) : undefined
}

/** Evaluates a `match`, `search` or `fullmatch` test. Returns undefined if the result is unknown. */
export function matchesPythonRegex(
  value: JinjaValue,
  { positional: [pattern], named }: JinjaCallArguments,
  mode: PythonRegexMatchMode,
): boolean | undefined {
  const subject = toJinjaString(value)?.text
  if (subject === undefined || pattern?.kind !== 'text' || isIndeterminateJinjaValue(pattern) || named.size > 0)
    return undefined
  const regex = compilePythonRegexForText(pattern.text, subject)
  return regex && matchesCompiledRegex(regex, subject, mode)
}
