/**
 * Resolves a value as far as its own file shows it: through a name that is assigned once, a conversion, and a read of
 * an environment variable with its default. It follows no call and no parameter.
 */
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import {
  type Code,
  findLastGroup,
  getText,
  joinTokens,
  listItems,
  readString,
  readValue,
  type TokenRange,
} from './call-arguments.ts'
import { isConditional } from './conditions.ts'

/** With a variable, the range is its default, or else the expression that reads it. */
export interface ResolvedValue extends TokenRange {
  readonly variable?: string | undefined
}

/** These limits keep the work for one value constant. */
const maxSteps = 8
const maxUses = 200
const maxLineTokens = 24

const indexWords = memoize(({ tokens }: Code) => groupBy([...tokens.keys()], index => tokens[index]!.text))

/** Lists the places where the name at an index occurs. */
export function listUses(code: Code, index: number): readonly number[] {
  const uses = code.tokens[index]?.kind === 'word' ? indexWords(code).get(getText(code, index))! : []
  return uses.length > maxUses ? [] : uses
}

/** Like `listUses`, without the members of other objects, such as `request.query`. */
export const listOwnUses = (code: Code, index: number): readonly number[] =>
  listUses(code, index).filter(use => getText(code, use - 1) !== '.' || /^(?:self|this)$/.test(getText(code, use - 2)))

/** Returns the tokens between the start of a line or statement and an index, with spaces between them. */
export function readLineBefore(code: Code, index: number): string {
  let first = index
  while (
    first > 0 &&
    index - first < maxLineTokens &&
    !code.tokens[first]!.startsLine &&
    getText(code, first - 1) !== ';'
  )
    first--
  return joinTokens(code, { first, end: index }, ' ')
}

/** Returns the value in `name = x`, `name := x`, `name: Type = x` or Go's `name string = x`. */
export function findAssignment(code: Code, index: number): TokenRange | undefined {
  const open = code.enclosing[index]!
  if (getText(code, open) === '(' && !/^(?:const|var)$/.test(getText(code, open - 1))) return undefined
  for (let next = index + 1; next < index + 9 && code.tokens[next]?.startsLine === false; next++) {
    if (getText(code, next) !== '=') continue
    const isTyped = /^(?:|string|:[\w.<>[\]?]{0,99})$/.test(joinTokens(code, { first: index + 1, end: next }))
    return isTyped && !/^[=>]$/.test(getText(code, next + 1)) ? readValue(code, next + 1) : undefined
  }
  return undefined
}

/** Checks for a parameter, a loop variable, an import, an edit, or a field that a framework may fill. */
function mayGetOtherValue(code: Code, index: number): boolean {
  const before = readLineBefore(code, index)
  const after = joinTokens(code, { first: index + 1, end: index + 3 })

  // The name is edited (`hosts += x`, `hosts.append(x)`), or is the parameter of a lambda (`hosts => …`).
  if (/^(?:[+%]=|=>|->|\.(?:append|extend|push|add|addAll|update)$)/.test(after)) return true

  // A loop or an import binds the name, or Go passes its address (`&hosts`). `for h in hosts.split()` only reads it.
  if (after.startsWith('.') && /\bfor\b/.test(before)) return false
  if (/\b(?:for|as|lambda|for \( \w{1,30})$|\bimport\b|&$/.test(before)) return true
  if (/\bfor /.test(before) && !/[=:.]| (?:in|of)\b/.test(before)) return true

  // `a, hosts = f()` does not show the value, and a framework may inject a private field that is not final.
  if (findAssignment(code, index))
    return (
      before.endsWith(',') || (/\b(?:private|protected)\b/.test(before) && !/\b(?:final|val|readonly)\b/.test(before))
    )

  // What remains is a parameter: a name in the parentheses of a definition, as opposed to those of a call.
  const inner = code.enclosing[index]!
  const open = getText(code, inner - 1) === '(' ? inner - 1 : inner
  if (getText(code, open) !== '(' || getText(code, index - 1) === '=') return false
  const head = readLineBefore(code, open).split(/[{=]/).at(-1)!
  const close = code.closing.get(open) ?? open
  const hasBody = /^(?:\{|=>|->|throws)/.test(joinTokens(code, { first: close + 1, end: close + 3 }))
  return /\b(?:def|fun|func|function|class)\b/.test(head) || (hasBody && !/\b(?:if|while|try)\b/.test(head))
}

/** Checks whether the name at an index has one value wherever it occurs. */
export function isAssignedOnce(code: Code, index: number): boolean {
  const uses = listOwnUses(code, index)
  return uses.filter(use => findAssignment(code, use)).length === 1 && !uses.some(use => mayGetOtherValue(code, use))
}

function resolveName(code: Code, range: TokenRange, steps: number): ResolvedValue | undefined {
  if (!/^(?:(?:self|this)\.)?[A-Za-z_]\w{0,99}$/.test(joinTokens(code, range, ' ').replace(' . ', '.')))
    return undefined
  const uses = listOwnUses(code, range.end - 1)
  const [value, second, third] = uses.flatMap(index => findAssignment(code, index) ?? [])
  if (!value || third || uses.some(index => mayGetOtherValue(code, index))) return undefined
  const resolved = resolveValue(code, value, steps)
  if (!second) return resolved
  // Go writes a default as `if name == "" { name = "x" }`.
  const isDefault = joinTokens(code, { first: second.first - 6, end: second.first - 2 }) === '=="{'
  return isDefault ? addDefault(resolved, resolveValue(code, second, steps)) : undefined
}

const addDefault = ({ variable }: Pick<ResolvedValue, 'variable'>, value: ResolvedValue): ResolvedValue | undefined =>
  variable === undefined || value.variable !== undefined ? undefined : { ...value, variable }

/** Resolves `a || b`, `a ?? b`, `a ?: b` and `a or b`. */
function resolveAlternative(code: Code, { first, end }: TokenRange, steps: number): ResolvedValue | undefined {
  for (let index = first; index < end; index = (code.closing.get(index) ?? index) + 1) {
    const isWord = getText(code, index) === 'or'
    if (!isWord && !['||', '??', '?:'].includes(getText(code, index) + getText(code, index + 1))) continue
    const fallback = resolveValue(code, { first: index + (isWord ? 1 : 2), end }, steps)
    return addDefault(resolveValue(code, { first, end: index }, steps), fallback) ?? { first, end }
  }
  return undefined
}

/** Functions that only change the type of their first argument. */
const conversionPattern =
  /^(?:int|str|Number|(?:Integer\.)?parseInt|strings\.Split|CqlIdentifier\.fromCql|gocql\.ParseConsistency|(?:Default)?ConsistencyLevel\.valueOf)$/
/** `os.getenv`, `os.environ.get`, `System.getenv().getOrDefault`, and a program's own `getEnv`. */
const isEnvironmentReader = (callee: string): boolean => /env/i.test(callee) && /^[\w.()]{1,60}$/.test(callee)

function resolveCall(code: Code, range: TokenRange, steps: number): ResolvedValue | undefined {
  const open = findLastGroup(code, range)
  const [argument, second] = open === undefined ? [] : listItems(code, open)
  if (open === undefined || !argument) return undefined

  // `int(port)`, `(port)` and `hosts.split(",")` stand for the value inside them.
  const callee = joinTokens(code, { first: range.first, end: open })
  if (conversionPattern.test(callee) || (callee === '' && getText(code, open) === '(' && !second))
    return resolveValue(code, argument, steps)
  const string = argument.end === argument.first + 1 ? readString(code, argument.first) : undefined
  if (callee.endsWith('.split') && string === ',') return resolveValue(code, { ...range, end: open - 2 }, steps)

  // `os.getenv("DC", "east")` gives the variable DC with the default "east", and so does `default="east"`.
  if (!isEnvironmentReader(callee) || !/^[A-Za-z_]\w{0,99}$/.test(string ?? '')) return undefined
  if (!second) return { ...range, variable: string }
  const first = second.first + (getText(code, second.first + 1) === '=' ? 2 : 0)
  return addDefault({ variable: string }, resolveValue(code, { ...second, first }, steps))
}

/** Returns the range itself if the file does not show more. */
export function resolveValue(code: Code, { first, end }: TokenRange, steps = 0): ResolvedValue {
  let last = end - 1
  // Go's `hosts...`, and TypeScript's `host!` and `hosts?.split`.
  while (last > first && /^[.!?]$/.test(getText(code, last))) last--
  const range = { first, end: last + 1 }
  if (steps > maxSteps || last < first) return range
  if (joinTokens(code, { first, end: last }) === 'process.env.') return { ...range, variable: getText(code, last) }
  const resolved =
    resolveAlternative(code, range, steps + 1) ??
    resolveCall(code, range, steps + 1) ??
    resolveName(code, range, steps + 1)
  return resolved && resolved.end > resolved.first ? resolved : range
}

/** Returns the index at which a name gets its only value, and that value. */
const findDefinition = memoizeByKey((code: Code, name: string) => {
  const [use = -1] = indexWords(code).get(name) ?? []
  const [index, second] = listUses(code, use).filter(other => findAssignment(code, other))
  const value =
    index === undefined || second !== undefined ? undefined : resolveName(code, { first: index, end: index + 1 }, 0)
  return { index: index ?? -1, value: value?.variable === undefined ? value : undefined }
})

/** A local variable is visible from its assignment to the end of its block or, in Python, of its function. */
function isVisible(code: Code, definition: number, use: number): boolean {
  if (getText(code, definition - 1) === '.') return false
  const open = code.enclosing[definition]!
  if (getText(code, open) === '{') return open < use && use < (code.closing.get(open) ?? code.tokens.length)
  const isIndented = /[ \t]/.test(code.source.charAt(code.tokens[definition]!.start - 1))
  const functions = isIndented && code.tokens[definition]!.startsLine && open < 0 ? indexWords(code).get('def') : []
  return !functions?.some(start => start > definition !== start > use)
}

/** Resolves `NAME`, `self.name` or `Class.NAME`, as it is written at the token `use`, if nothing can replace it. */
export function resolveConstant(code: Code, written: string, use: number): TokenRange | undefined {
  const [name, owner, outer] = written.split('.').reverse()
  const { index, value } = findDefinition(code, name!)
  if (!value || outer !== undefined) return undefined
  if (owner === undefined) return name === name!.toUpperCase() || isVisible(code, index, use) ? value : undefined
  const isClass = (word: number) => word < index && /^(?:class|object|interface)$/.test(getText(code, word - 1))
  return /^(?:self|this|cls)$/.test(owner) || indexWords(code).get(owner)?.some(isClass) ? value : undefined
}

/** Returns the type with which a name is declared at an index, or else the value that it gets there. */
function readDeclarationAt(code: Code, use: number): string | undefined {
  const before = getText(code, use - (getText(code, use - 1) === '>' ? 4 : 1))
  if (before === ']' || getText(code, use - 2) + before === '..') return 'Array'
  if (/^(?:[A-Z]|(?:int|long|double|boolean)$)/.test(before) && !code.tokens[use]!.startsLine) return before
  if (getText(code, use + 1) === ':' && /^[A-Z]/.test(getText(code, use + 2))) return getText(code, use + 2)
  const value = /^va[lr]$/.test(before) ? findAssignment(code, use) : undefined
  if (!value) return undefined
  let chain = ''
  for (let index = value.first; index < value.end; index = (code.closing.get(index) ?? index) + 1)
    chain += getText(code, index)
  return chain
}

/** Returns the type in the last declaration of a name in Java or Kotlin, or else the calls that give it its value. */
export const readDeclaration = (code: Code, name: number): string | undefined =>
  listUses(code, name)
    .flatMap(use => (use < name && readDeclarationAt(code, use)) || [])
    .at(-1)

/** Returns the index at which the function around an index ends, or undefined outside a function. */
function findFunctionEnd(code: Code, index: number): number | undefined {
  let body: number | undefined
  for (
    let open = code.enclosing[index]!, steps = 0;
    open >= 0 && steps < maxLineTokens;
    open = code.enclosing[open]!, steps++
  ) {
    const head = readLineBefore(code, open)
    if (getText(code, open) === '{' && /\)|throws|= >/.test(head) && !/\b(?:class|record|object)\b/.test(head))
      body = open
  }
  if (body !== undefined) return code.closing.get(body)
  const isIndented = /[ \t]/.test(code.source.charAt(code.tokens[index]!.start - 1)) && code.enclosing[index] === -1
  const functions = isIndented ? indexWords(code).get('def') : undefined
  return functions && functions[0]! < index ? (functions.find(start => start > index) ?? code.tokens.length) : undefined
}

/** Lists where the value that a name gets at an index may be used: in the rest of its function, or else anywhere. */
export function listFollowingUses(
  code: Code,
  name: number,
): { readonly uses: readonly number[]; readonly range: TokenRange } {
  const isLocal = getText(code, name - 1) !== '.' && !isAssignedOnce(code, name)
  const end = isLocal ? findFunctionEnd(code, name) : undefined
  const range = { first: end === undefined ? 0 : name, end: end ?? code.tokens.length }
  return { range, uses: listUses(code, name).filter(use => use !== name && range.first <= use && use < range.end) }
}

/** Lists where a name is read while it still has the value that it gets at an index. */
export function listValueReads(code: Code, name: number): readonly number[] {
  const { uses, range } = listFollowingUses(code, name)
  const isMember = (use: number) => getText(code, use - 1) === '.'
  const isOnly = isAssignedOnce(code, name) && uses.every(use => !findAssignment(code, use))
  const own = listOwnUses(code, name).filter(use => uses.includes(use) && (isOnly || isMember(use) === isMember(name)))
  if (isOnly) return own
  const { end } = findAssignment(code, name)!
  const later = own.filter(use => use >= end)
  const isReplaced = (use: number) =>
    findAssignment(code, use) ||
    mayGetOtherValue(code, use) ||
    (/^,\w{1,99}:?=/.test(joinTokens(code, { first: use + 1, end: use + 5 })) && code.tokens[use]!.startsLine)
  const next = later.find(isReplaced)
  // `query = prepare(query)` still reads the old value.
  const limit = next === undefined ? range.end : (findAssignment(code, next)?.end ?? next)
  // If each is under a condition of its own, the assignment and the read may never run together.
  const maySkip = (index: number, base: number) =>
    isConditional(code.source, code.tokens[index]!.start, code.tokens[base]!.start)
  return later.filter(use => use !== next && use < limit && !(maySkip(name, use) && maySkip(use, name)))
}
