/**
 * Lists the values that source code passes or assigns, each with the names of its place. It looks only at neighboring
 * tokens and brackets, so it serves every language and follows no variable.
 *
 * | Place | Example |
 * |---|---|
 * | `f()` | A call of `f`. The value is the call with the calls that are chained to it |
 * | `f(0)`, `f(*)` | Its first argument, and any of its arguments |
 * | `f(key)` | `f(key=x)`, `f({ key: x })`, `f: { key: x }`, `f{key: x}` and `f(Option.key, x)` |
 * | `key=` | `key = x`, `key: x`, and JavaScript's `{ key }` |
 * | `f()=` | The value that the method `f` returns at once |
 *
 * A place may have a receiver, as in `connection.setup()`. `cluster` stands for any receiver that may be a cluster,
 * `QueryOptions` for an object of that class, and an empty one for none.
 */
import { substringBefore } from '../../strings/trim.ts'
import type { SourceCodeToken } from './source-lexer.ts'
import { matchBrackets } from './string-expressions.ts'

/** Token indexes; `end` is exclusive. */
export interface TokenRange {
  readonly first: number
  readonly end: number
}

export interface Code extends ReturnType<typeof matchBrackets> {
  readonly source: string
  readonly tokens: readonly SourceCodeToken[]
}

export interface CodeArgument extends TokenRange {
  /** The most specific of the requested places that the value is in. */
  readonly place: string
}

export const createCode = (source: string, tokens: readonly SourceCodeToken[]): Code => ({
  source,
  tokens,
  ...matchBrackets(tokens),
})

export const getText = ({ tokens }: Code, index: number): string => tokens[index]?.text ?? ''

/** Returns the index of the last token that starts at or before an offset. */
export function findTokenAt({ tokens }: Code, offset: number): number {
  let [low, high] = [0, tokens.length - 1]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (tokens[middle]!.start <= offset) low = middle
    else high = middle - 1
  }
  return low
}

/** Returns the start of a range without its comments, with `"` in place of each string. */
export const joinTokens = ({ tokens }: Code, { first, end }: TokenRange, separator = ''): string =>
  tokens
    .slice(Math.max(0, first), Math.min(end, first + maxValueSteps))
    .map(({ text }) => text || '"')
    .join(separator)

export function readString({ source, tokens }: Code, index: number): string | undefined {
  const contents = findPlainString(tokens[index])
  return contents && source.slice(contents.start, contents.end)
}

/** Returns the index of the bracket that the last token of a range closes. */
export function findLastGroup({ closing }: Code, { first, end }: TokenRange): number | undefined {
  let open = first
  while (open < end && closing.get(open) !== end - 1) open = (closing.get(open) ?? open) + 1
  return open < end ? open : undefined
}

/** Returns the range of a string's contents in the source, unless it has escapes or interpolations. */
export function findPlainString(token: SourceCodeToken | undefined): { start: number; end: number } | undefined {
  return token?.parts.length === 1 ? token.parts[0] : undefined
}

/** No literal is longer, and the limit keeps the work for one value constant. */
const maxValueSteps = 200

export function readValue(code: Code, first: number): TokenRange {
  const { tokens, closing, enclosing } = code
  const open = enclosing[first] ?? -1
  const endsWithLine = !/^[([]$/.test(getText(code, open)) || /^(?:const|var)$/.test(getText(code, open - 1))
  let end = first
  for (let steps = 0; end < tokens.length && steps < maxValueSteps; steps++) {
    const { text, kind, startsLine } = tokens[end]!
    const startsStatement = endsWithLine && startsLine && kind !== 'symbol' && end > first
    if (/^[,;)\]}]$/.test(text) || (startsStatement && !/^[.+|?]$/.test(getText(code, end - 1)))) break
    end = (closing.get(end) ?? end) + 1
  }
  return { first, end }
}

/** Lists the comma-separated items inside the bracket at an index. */
export function listItems(code: Code, open: number): readonly TokenRange[] {
  const items: TokenRange[] = []
  for (let first = open + 1; first < (code.closing.get(open) ?? 0); first = items.at(-1)!.end + 1)
    items.push(readValue(code, first))
  return items
}

/** Lists the values at the given places, in the notation of the table above. */
export function listCodeArguments(code: Code, places: ReadonlySet<string>): readonly CodeArgument[] {
  const found: CodeArgument[] = []
  const text = (index: number): string => getText(code, index)

  // These sets grow as the code is read: after `c = Cluster(…)`, the name `c` counts as a cluster.
  const clusters = new Set([')'])
  const queryOptions = new Set(['QueryOptions', 'getQueryOptions'])
  /** The closing brackets of the calls that return such an object. */
  const optionCalls = new Set<number | undefined>()
  const isOnOptions = (index: number): boolean =>
    text(index - 1) === '.' && (queryOptions.has(text(index - 2)) || optionCalls.has(index - 2))
  /** Returns the places with and without the receiver of the name at an index. */
  const qualify = (index: number, suffix: string, name = text(index)): readonly string[] => {
    const receiver = text(index - 1) === '.' ? text(index - 2) : ''
    const owner = clusters.has(receiver) || /cluster/i.test(receiver) ? 'cluster' : receiver
    return [`${isOnOptions(index) ? 'QueryOptions' : owner}.`, ''].map(prefix => prefix + name + suffix)
  }

  const add = (candidates: readonly string[], first: number): void => {
    const place = candidates.find(candidate => places.has(candidate))
    if (place !== undefined) found.push({ place, ...readValue(code, first) })
  }

  // Most calls are in no place, whatever their receiver and arguments are.
  const callees = new Set([...places].map(place => substringBefore(place, '(').split('.').at(-1)))
  const addCall = (index: number): void => {
    if (queryOptions.has(text(index)) || isOnOptions(index)) optionCalls.add(code.closing.get(index + 1))
    if (!callees.has(text(index))) return

    add(qualify(index, '()'), index)
    const items = listItems(code, index + 1)
    for (const [position, { first }] of items.entries()) {
      // An argument has several places. In `f(Option.key, x)`, `x` is at `f(1)`, `f(*)` and `f(key)`.
      const keys = [position, '*', ...(position === 1 ? [text(items[0]!.end - 1)] : [])]
      const candidates = keys.flatMap(key => qualify(index, `(${key})`))
      if (text(first + 1) !== '=') add(candidates, first)
    }
    const returned = items.length === 0 ? findReturnedValue(code, index + 3) : undefined
    if (returned !== undefined) add([`${text(index)}()=`], returned)
  }

  for (const [index, token] of code.tokens.entries()) {
    if (token.kind === 'symbol') continue
    if (text(index + 1) === '(') addCall(index)
    // Java's `builder::addContactPoint` passes a value that the code does not show.
    if (text(index - 1) + text(index - 2) === '::') add([`${token.text}(0)`], index)

    const first = findAssignedValue(code, index)
    if (first === undefined) continue
    const key = readString(code, index) ?? token.text
    if ([0, 1].some(offset => text(first + offset) === 'QueryOptions')) queryOptions.add(key)
    if ([0, 1, 2].some(offset => text(first + offset).endsWith('Cluster'))) clusters.add(key)
    add([...qualify(findOwner(code, index), `(${key})`), ...qualify(index, '=', key)], first)
  }
  return found
}

/** Returns the index of the value that the name at an index is given, if it is given one. */
function findAssignedValue(code: Code, index: number): number | undefined {
  const [before, next, second] = [-1, 1, 2].map(offset => getText(code, index + offset))
  if (next === '=') return second === '=' || second === '>' ? undefined : index + 2
  if (next === ':' && second === '=') return index + 3
  if (getText(code, code.enclosing[index]!) !== '{' || (before !== '{' && before !== ',')) return undefined
  if (next === ':') return index + 2
  return (next === ',' || next === '}') && code.tokens[index]!.kind === 'word' ? index : undefined
}

/** Returns the index of the function, type or key whose brackets are around an index. */
function findOwner(code: Code, index: number): number {
  const open = code.enclosing[index]!
  const before = getText(code, open - 1)
  if (before === ':' || before === '=') return open - 2
  return (before === '(' ? open - 1 : open) - 1
}

/** Finds `x` in `{ return x`, or in Kotlin's `= x`, after an optional result type. */
function findReturnedValue(code: Code, afterParameters: number): number | undefined {
  const typed = getText(code, afterParameters) === ':' ? afterParameters + 2 : afterParameters
  const body = getText(code, typed) === '?' ? typed + 1 : typed
  if (getText(code, body) === '=') return getText(code, body + 1) === '=' ? undefined : body + 1
  return getText(code, body) === '{' && getText(code, body + 1) === 'return' ? body + 2 : undefined
}
