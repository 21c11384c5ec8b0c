/**
 * Finds the queries to which a program visibly adds text. One more restriction or ALLOW FILTERING may correct such a
 * query, so its keys cannot be checked.
 */
import { memoize } from '../../cache/memoize.ts'
import { type Code, findTokenAt, getText, joinTokens, listItems, type TokenRange } from './call-arguments.ts'
import { listFollowingUses, listUses } from './constants.ts'
import { type FilledString, listFilledStrings, readStringValue } from './filled-strings.ts'
import type { ProgrammingLanguage } from './languages.ts'
import {
  findAssignedName,
  findStringRange,
  includeFormatting,
  isExecuted,
  type ReceivingCall,
} from './receiving-calls.ts'
import { formatFunctionPattern, mayBeExecuted } from './string-expressions.ts'

type CodeFile = Code & { readonly language: ProgrammingLanguage }

const editorPattern =
  /^(?:append\w{0,9}|concat|join\w{0,9}|mkString|push|replace\w{0,9}|sub|write(?:String)?|Fprintf?|String(?:Builder|Buffer|Joiner)|NewBufferString)$/i
const clausePattern =
  /^(?:value)?\s{0,99}(?:(?:and|where)\s{1,99}(?:$|value|[\w"%{}()]{1,99}\s{0,9}(?:[=<>]|in\b|contains\b))|allow filtering)/i

/** Checks for an operand of `+`, or the receiver or an argument of a function such as `append`. */
function isEdited(code: Code, { first, end }: TokenRange): boolean {
  const open = code.enclosing[first]!
  const callee = getText(code, open) === '(' ? getText(code, open - 1) : ''
  return (
    getText(code, end) === '+' ||
    (getText(code, end) === '.' && editorPattern.test(getText(code, end + 1))) ||
    getText(code, first - 2) + getText(code, first - 1) === '+=' ||
    editorPattern.test(callee) ||
    (formatFunctionPattern.test(callee) && first > open + 1)
  )
}

/** Lists the strings that start with a name, as `${query} LIMIT 1` does, by that name. */
const listLeadingNames = memoize((code: CodeFile) =>
  listFilledStrings(code)
    .filter(mayBeExecuted)
    .flatMap(({ start }) => {
      const name = /^\W?\w?["'`]{1,3}[${]{1,2}(?:self\.|this\.)?(\w{1,99})/.exec(
        code.source.slice(start, start + 120),
      )?.[1]
      return name === undefined ? [] : { name, index: findTokenAt(code, start) }
    }),
)

function isNameEdited(code: CodeFile, name: number): boolean {
  // The uses of a very frequent name are not listed.
  if (code.tokens[name]!.kind === 'word' && listUses(code, name).length === 0) return true
  const { uses, range } = listFollowingUses(code, name)
  return (
    uses.some(
      use => isExecuted(code, use) && isEdited(code, { first: use, end: (code.closing.get(use + 1) ?? use) + 1 }),
    ) ||
    listLeadingNames(code).some(
      other => other.name === getText(code, name) && range.first <= other.index && other.index < range.end,
    )
  )
}

/** Lists the indexes of the names with which the file defines functions. */
const listFunctions = memoize((code: Code): readonly number[] =>
  [...code.closing]
    .flatMap(([open, close]) => {
      if (getText(code, open) !== '(') return []
      const after = getText(code, close + 1)
      const name = open - (getText(code, open - 1) === 'async' ? 2 : 1)
      if (getText(code, name) === '=') return after === '=' ? name - 1 : []
      if (
        !/^\w/.test(getText(code, name)) ||
        /^(?:if|for|while|switch|catch|try|when|func|function)$/.test(getText(code, name))
      )
        return []
      const before = getText(code, name - 1)
      const isDefinition =
        /^(?:def|fun|func|function|async)$/.test(before) || (before === ')' && !code.tokens[name]!.startsLine)
      return isDefinition || (before !== '.' && (after === '{' || after === 'throws')) ? name : []
    })
    .sort((a, b) => a - b),
)

const findFunctionAround = (code: Code, index: number): number =>
  listFunctions(code).findLast(name => name < index) ?? -1

/** Checks whether a function of the same file edits its parameters, or is told to allow filtering. */
function mayEditArgument(code: CodeFile, { open }: ReceivingCall): boolean {
  const items = listItems(code, open)
  if (items.some(item => /filtering/i.test(joinTokens(code, item)))) return true
  return listUses(code, open - 1)
    .filter(use => listFunctions(code).includes(use))
    .flatMap(name => listItems(code, [1, 2, 3].map(offset => name + offset).find(index => code.closing.has(index))!))
    .some(({ first, end }) => [first, end - 1].some(parameter => isNameEdited(code, parameter)))
}

const listClauses = memoize((code: CodeFile) =>
  listFilledStrings(code).filter(
    string => mayBeExecuted(string) && clausePattern.test(readStringValue(code.source, string)),
  ),
)

/**
 * Lists the names under which a query of any file may get a further clause in this one: `BASE` for
 * `Queries.BASE + " AND day = ?"`, and the function that has this expression.
 */
export function listExtendingNames(code: CodeFile): readonly string[] {
  return listClauses(code).flatMap(({ start, parts }) => {
    const index = findTokenAt(code, start)
    const leading = parts.find(part => part.end > part.start)
    const operand = leading?.kind === 'expression' ? code.source.slice(leading.start, leading.end) : ''
    const before = getText(code, index - 1) === '+' ? joinTokens(code, { first: index - 4, end: index }, ' ') : ''
    const owner = findFunctionAround(code, index)
    // The function may have copied a constant into a variable first.
    const constants = joinTokens(code, { first: Math.max(owner, index - 150), end: index }, ' ').match(
      /\b[A-Z][A-Z_\d]{2,99}/g,
    )
    return [...(`${before} ${operand}`.match(/\w+/g)?.slice(-1) ?? []), getText(code, owner), ...(constants ?? [])]
  })
}

export interface StringExtension {
  readonly isExtended: boolean
  /** The names under which other code can get the string: its constant, its key, and the functions that take it. */
  readonly names: readonly string[]
}

export function findExtension(code: CodeFile, string: FilledString, calls: readonly ReceivingCall[]): StringExtension {
  // A string in a list (`[a, b]`, or `[]string{a, b}` in Go) may be joined with the others, so the list is followed.
  const own = includeFormatting(code, findStringRange(code, string))
  const open = code.enclosing[own.first]!
  const isInList = getText(code, open) === '[' || getText(code, open - 1) === 'string'
  const whole = isInList
    ? { first: open - (getText(code, open) === '[' ? 0 : 3), end: (code.closing.get(open) ?? open) + 1 }
    : own

  // The holder is the token under which other code gets the string: the function that returns it, the name that it is
  // assigned to, or its key in an object.
  const before = getText(code, whole.first - 1)
  const name = findAssignedName(code, whole.first)
  const holder =
    before === 'return' ? findFunctionAround(code, whole.first) : (name ?? (before === ':' ? whole.first - 2 : -1))
  const isLocal = name !== undefined && calls.length > 0 && !/^[A-Z]/.test(getText(code, name))

  const isFollowed = name !== undefined || (before === '(' && getText(code, own.end) === ')' && calls.length > 0)
  // A string in a conditional expression or an object goes ways that are not followed, so any clause nearby counts.
  const clause = isFollowed ? undefined : listClauses(code).find(({ start }) => start > string.start)

  return {
    isExtended:
      isEdited(code, whole) ||
      (holder >= 0 && isNameEdited(code, holder)) ||
      calls.some(call => mayEditArgument(code, call)) ||
      (clause !== undefined && findFunctionAround(code, findTokenAt(code, clause.start)) < own.first),
    names: [...(isLocal || holder < 0 ? [] : [holder]), ...calls.map(call => call.open - 1)].flatMap(
      index => getText(code, index) || [],
    ),
  }
}
