/**
 * Finds consistency clauses, which CQL does not support: USING CONSISTENCY, WITH CONSISTENCY and WITH CL. Strings and
 * comments are skipped.
 */
import { isCqlWord } from './cursor.ts'
import { type CqlToken, tokenizeCql } from './lexer.ts'

export interface ConsistencyClause {
  /** The offsets of the clause, from USING or WITH through the consistency level. */
  readonly start: number
  readonly end: number
  /** The consistency level in uppercase, or empty if it is missing. */
  readonly level: string
}

/** Substrings for a fast case-sensitive search, so that a dump without such clauses costs almost nothing. */
const spellings = ['CONSISTENCY', 'onsistency']

/** Returns whether a text may contain a consistency clause, without tokenizing it. */
export function mayContainConsistencyClause(text: string): boolean {
  if (spellings.some(spelling => text.includes(spelling))) return true
  for (let offset = text.indexOf('='); offset >= 0; offset = text.indexOf('=', offset + 1))
    if (/\bcl\s*$/i.test(text.slice(Math.max(0, offset - 8), offset))) return true
  return false
}

/** Returns the consistency clauses between two offsets. */
export function findConsistencyClauses(text: string, start: number, end: number): readonly ConsistencyClause[] {
  if (!mayContainConsistencyClause(text.slice(start, end))) return []
  const tokens = tokenizeCql(text, start, end)
  const clauses: ConsistencyClause[] = []
  for (let i = 0; i < tokens.length; i++) {
    const clause = parseClause(tokens, i)
    if (clause) clauses.push(clause)
  }
  return clauses
}

/** Parses the clause that starts at a token index, if there is one. */
function parseClause(tokens: readonly CqlToken[], index: number): ConsistencyClause | undefined {
  const keyword = tokens[index]!
  const name = tokens[index + 1]
  if (!isCqlWord(keyword, 'using', 'with') || !isCqlWord(name, 'consistency', 'cl')) return undefined
  let next = index + 2
  const hasEquals = tokens[next]?.text === '='
  if (name!.text === 'cl' && !hasEquals) return undefined
  if (hasEquals) next++
  if (tokens[next]?.text === 'level') next++
  const level = tokens[next]
  if (level?.kind !== 'word' && level?.kind !== 'string')
    return { start: keyword.start, end: tokens[next - 1]!.end, level: '' }
  return { start: keyword.start, end: level.end, level: level.text.toUpperCase() }
}
