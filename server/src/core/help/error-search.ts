/** Finds the rules for an error message that the user copied from a log, in whole or in part. */
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule } from '../rules/rule.ts'
import { findPhraseEnd, parsePhrase, splitWords } from './errors/phrases.ts'

type SearchedRule = Pick<AnyRule, 'id' | 'title' | 'errorMessages'>

export interface ErrorMatch {
  readonly id: string
  readonly title: string
  /** The rule's first error message that matches. */
  readonly message: string
}

/**
 * Lists the rules with an error message that contains the text or is contained in it. In a message, `…` matches any
 * text. Case, punctuation and white space are ignored.
 */
export function findRulesByError(text: string, rules: readonly SearchedRule[] = allRules): readonly ErrorMatch[] {
  const query = normalize(text)
  if (query === '') return []
  return rules.flatMap(({ id, title, errorMessages = [] }) => {
    const message = errorMessages.find(candidate => matchesMessage(query, candidate))
    return message === undefined ? [] : [{ id, title, message }]
  })
}

/** Puts one space around each word, so that only whole words match. */
function normalize(text: string): string {
  const words = splitWords(text)
  return words.length === 0 ? '' : ` ${words.join(' ')} `
}

/** A wildcard alone would match any query, so a partial match needs this many literal characters. */
const minLiteralLength = 16

function matchesMessage(query: string, message: string): boolean {
  const literals = message.split('…').flatMap(part => normalize(part) || [])
  if (literals.length === 0) return false
  if (literals.some(literal => literal.includes(query))) return true
  if (findPhraseEnd(splitWords(query), parsePhrase(message)) !== undefined) return true
  const requiredLength = Math.max(minLiteralLength, query.length / 2)
  return literals.some((_, first) => countLiteralOverlap(query, literals.slice(first)) >= requiredLength)
}

/**
 * Counts the characters of a query that match literal text, if the query is an excerpt that starts in or before the
 * first literal. The excerpt may end anywhere.
 */
function countLiteralOverlap(query: string, literals: readonly string[]): number {
  let position = measureOverlap(literals[0]!, query)
  let count = position
  const isFirstLiteralCut = position > 0 && !query.includes(literals[0]!)
  if (!isFirstLiteralCut) position = count = 0
  for (const literal of literals.slice(isFirstLiteralCut ? 1 : 0)) {
    const index = query.indexOf(literal, position)
    if (index < 0) return count + measureOverlap(query.slice(position), literal)
    position = index + literal.length
    count += literal.length
  }
  return count
}

/** Returns the length of the longest end of `left` with which `right` starts. */
function measureOverlap(left: string, right: string): number {
  let length = Math.min(left.length, right.length)
  while (length > 0 && !left.endsWith(right.slice(0, length))) length--
  return length
}
