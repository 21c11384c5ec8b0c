/**
 * Finds consistency clauses after statements, which CQL does not have: USING CONSISTENCY, WITH CONSISTENCY, WITH CL.
 * Outside quotes and comments.
 */
import { isWord } from './cursor.ts'
import { type CqlToken, tokenizeCql } from './lexer.ts'

export interface ConsistencyClause {
  /** From USING or WITH to the level. */
  readonly start: number
  readonly end: number
  /** Upper case; empty when none is written. */
  readonly level: string
}

/** Spellings that are searched as they are, so that a dump without any costs next to nothing. */
const spellings = ['CONSISTENCY', 'onsistency']

/** Whether a text may hold such a clause. */
export function mayContainConsistencyClause(text: string): boolean {
  if (spellings.some(spelling => text.includes(spelling))) return true
  for (let offset = text.indexOf('='); offset >= 0; offset = text.indexOf('=', offset + 1))
    if (/\bcl\s*$/i.test(text.slice(Math.max(0, offset - 8), offset))) return true
  return false
}

/** Clauses between two offsets. */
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

/** The clause that a token begins. */
function parseClause(tokens: readonly CqlToken[], index: number): ConsistencyClause | undefined {
  const keyword = tokens[index]!
  const name = tokens[index + 1]
  if (!isWord(keyword, 'using', 'with') || !isWord(name, 'consistency', 'cl')) return undefined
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
