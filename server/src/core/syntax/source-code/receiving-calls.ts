/** Finds the calls that receive a string in source code: directly, or under the name that it is assigned to. */
import { type Code, findTokenAt, getText, joinTokens, readValue, type TokenRange } from './call-arguments.ts'
import { findAssignment, listUses } from './constants.ts'
import { formatFunctionPattern, mayBeExecuted, type SourceCodeString } from './string-expressions.ts'

export interface ReceivingCall {
  /** The function with its receivers, and without their arguments: `db.getSession.execute`. */
  readonly name: string
  /** The index of the first word of the name. */
  readonly first: number
  /** The index of the bracket before its arguments. */
  readonly open: number
}

export interface StringUses {
  readonly calls: readonly ReceivingCall[]
  /** The string goes only to functions of a driver, and the program adds nothing but the values of its fields. */
  readonly isWhole: boolean
  /** The program fills in fields such as `%s` itself, before the driver can take them for bind markers. */
  readonly isFormatted: boolean
}

/** The functions of the drivers that take the text of a statement. A program's own function may extend it. */
export const senderPattern =
  /(?:^|\.)(?:(?:execute|prepare)(?:_?async|Reactive)?|@?Query|SimpleStatement|newInstance|builder|eachRow|stream)$/i
const formatMethodPattern = /^(?:format|formatted|strip|stripIndent|stripMargin|trim|trimIndent|trimMargin)$/

/** Keeps the work for one string constant. Beyond it, a string is not whole, or its call is unknown. */
const maxSteps = 12

/** Returns the index of the first token of `name` or `name(…)`, given that of the last. */
function findLinkStart(code: Code, last: number): number {
  if (getText(code, last) !== ')') return last
  return (getText(code, last - 1) === '(' ? last - 1 : code.enclosing[last - 1]!) - 1
}

export function readCall(code: Code, open: number): ReceivingCall | undefined {
  if (getText(code, open) !== '(' || code.tokens[open - 1]?.kind !== 'word') return undefined
  if (/^(?:return|const|var)$/.test(getText(code, open - 1))) return undefined
  let first = open - 1
  let name = getText(code, first)
  for (let steps = 0; steps < maxSteps && getText(code, first - 1) === '.'; steps++) {
    const receiver = findLinkStart(code, first - (/^[?!]$/.test(getText(code, first - 2)) ? 3 : 2))
    if (code.tokens[receiver]?.kind !== 'word') break
    first = receiver
    name = `${getText(code, first)}.${name}`
  }
  return { name, first, open }
}

/** Widens a range by one step that fills in fields or removes whitespace, or by its parentheses. */
function widenOnce(code: Code, { first, end }: TokenRange): TokenRange | undefined {
  if (getText(code, end) === '.' && formatMethodPattern.test(getText(code, end + 1)))
    return { first, end: getText(code, end + 2) === '(' ? (code.closing.get(end + 2) ?? end) + 1 : end + 2 }
  if (getText(code, end) === '%') return { first, end: (code.closing.get(end + 1) ?? end + 1) + 1 }
  const close = getText(code, first - 1) === '(' ? code.closing.get(first - 1) : undefined
  if (close === undefined) return undefined
  const call = readCall(code, first - 1)
  if (!call) return close === end ? { first: first - 1, end: close + 1 } : undefined
  const isFormatted = formatFunctionPattern.test(call.name) && (close === end || getText(code, end) === ',')
  return isFormatted ? { first: call.first, end: close + 1 } : undefined
}

export function includeFormatting(code: Code, range: TokenRange, steps = 0): TokenRange {
  const wider = steps < maxSteps ? widenOnce(code, range) : undefined
  return wider ? includeFormatting(code, wider, steps + 1) : range
}

/** Returns the call whose arguments contain a token, also in a list or an object, but not in a function's body. */
export function findEnclosingCall(code: Code, index: number): ReceivingCall | undefined {
  let open = code.enclosing[index]!
  for (let steps = 0; steps < maxSteps && open >= 0; steps++, open = code.enclosing[open]!) {
    if (getText(code, open) === '{' && !/^[(,=:[]$/.test(getText(code, open - 1))) break
    const call = readCall(code, open)
    if (call && !formatFunctionPattern.test(call.name)) return call
  }
  return undefined
}

/** Checks for the whole first argument of a driver's function, as in `execute(x)` or `@Query(value = x)`. */
function isSent(code: Code, { first, end }: TokenRange): boolean {
  const call = findEnclosingCall(code, first)
  if (!call || !senderPattern.test(call.name) || !/^[,)]$/.test(getText(code, end))) return false
  return /^(?:|(?:value|query|query_string)=)$/.test(joinTokens(code, { first: call.open + 1, end: first }))
}

/** Returns the index of the name that is given the value at an index. */
export function findAssignedName(code: Code, value: number): number | undefined {
  if (getText(code, value - 1) !== '=') return undefined
  // In `query: String = …`, the type looks like a name too.
  return [4, 3, 2]
    .map(distance => value - distance)
    .find(index => code.tokens[index]?.kind === 'word' && findAssignment(code, index)?.first === value)
}

/** Lists where a name is read after its assignment and before the next one. A constant may also be read above it. */
function listReads(code: Code, name: number): readonly number[] {
  const isKey = (use: number) => getText(code, use + 1) === ':' && /^[{,]$/.test(getText(code, use - 1))
  const uses = listUses(code, name).filter(use => use !== name && !isKey(use))
  const isAssigned = (use: number) => findAssignment(code, use) !== undefined
  if (/^[A-Z]/.test(getText(code, name)) && !uses.some(isAssigned)) return uses
  const later = uses.filter(use => use > name)
  const next = later.findIndex(isAssigned)
  return next < 0 ? later : later.slice(0, next)
}

/** `self.query` and `Queries.FIND` start before their last word. */
export const toNameRange = (code: Code, use: number): TokenRange => ({
  first: getText(code, use - 1) === '.' ? use - 2 : use,
  end: use + 1,
})

export const findStringRange = (code: Code, { start, end }: SourceCodeString): TokenRange => ({
  first: findTokenAt(code, start),
  end: findTokenAt(code, end - 1) + 1,
})

export const isExecuted = (code: Code, use: number): boolean =>
  mayBeExecuted({ callee: findEnclosingCall(code, use)?.name, isDocstring: false })

/** Lists where the name of a string is read, other than to log it. Undefined if the string has no name. */
export function listStringReads(code: Code, string: SourceCodeString): readonly number[] | undefined {
  const name = findAssignedName(code, includeFormatting(code, findStringRange(code, string)).first)
  return name === undefined ? undefined : listReads(code, name).filter(use => isExecuted(code, use))
}

export function findStringUses(code: Code, string: SourceCodeString): StringUses {
  const range = includeFormatting(code, findStringRange(code, string))
  const name = findAssignedName(code, range.first)
  const isFormatted = ({ first, end }: TokenRange) =>
    code.tokens.slice(first, end).some(({ text }) => text === '%' || /format|printf/i.test(text))
  if (name === undefined) {
    const call = findEnclosingCall(code, range.first)
    return { calls: call ? [call] : [], isWhole: isSent(code, range), isFormatted: isFormatted(range) }
  }
  const reads = listReads(code, name)
    .map(use => ({ range: includeFormatting(code, toNameRange(code, use)), call: findEnclosingCall(code, use) }))
    .filter(({ call }) => mayBeExecuted({ callee: call?.name, isDocstring: false }))
  return {
    calls: reads.flatMap(({ call }) => call ?? []),
    isWhole:
      readValue(code, range.first).end === range.end &&
      reads.length > 0 &&
      reads.every(read => isSent(code, read.range)),
    isFormatted: isFormatted(range) || reads.some(read => isFormatted(read.range)),
  }
}
