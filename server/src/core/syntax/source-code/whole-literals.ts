/** Decides whether a string in source code is a whole statement, to which the program adds nothing. */
import { type Code, getText, joinTokens, readValue } from './call-arguments.ts'
import { findAssignment, listUses } from './constants.ts'
import type { SourceCodeString } from './string-expressions.ts'

/** The functions of the drivers that take the text of a statement. A program's own function may extend it. */
const senderPattern =
  /^(?:(?:execute|prepare)(?:_?async|Reactive)?|@?Query|SimpleStatement|newInstance|builder|eachRow|stream)$/i

/** Checks for the first argument of such a function. */
function isSent(code: Code, first: number): boolean {
  const start = /^(?:self|this)\.$/.test(joinTokens(code, { first: first - 2, end: first })) ? first - 2 : first
  return getText(code, start - 1) === '(' && senderPattern.test(getText(code, start - 2))
}

/** Checks whether a name is only sent until it is assigned again, and is sent at least once. */
function isOnlySent(code: Code, name: number): boolean {
  const isKey = (use: number) => getText(code, use + 1) === ':' && /^[{,]$/.test(getText(code, use - 1))
  const later = listUses(code, name).filter(use => use > name && !isKey(use))
  const next = later.findIndex(use => findAssignment(code, use))
  const uses = next < 0 ? later : later.slice(0, next)
  return uses.length > 0 && uses.every(use => isSent(code, use) && /^[,)]$/.test(getText(code, use + 1)))
}

export function isWholeLiteral(code: Code, index: number, { parts, end }: SourceCodeString): boolean {
  if (parts.some(({ kind }) => kind === 'expression')) return false
  const last = readValue(code, index).end - 1
  if (code.tokens[last]!.end !== end) return false
  // Python puts adjacent literals in parentheses.
  const isWrapped = getText(code, index - 2) === '=' && readValue(code, index - 1).end === last + 2
  const first = isWrapped ? index - 1 : index
  if (getText(code, first - 1) !== '=') return isSent(code, index)
  return isOnlySent(code, first - (getText(code, first - 2) === ':' ? 3 : 2))
}
