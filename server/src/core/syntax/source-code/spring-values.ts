/** Finds the Spring property that supplies a value in Java or Kotlin code. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import {
  type Code,
  getText,
  joinTokens,
  listCodeArguments,
  listItems,
  readString,
  type TokenRange,
} from './call-arguments.ts'
import { findAssignment, listOwnUses, type ResolvedValue, resolveValue } from './constants.ts'

/** Follows constants, and a call of a method such as `getKeyspaceName()` that returns a value at once. */
export function resolveGetter(code: Code, range: TokenRange): ResolvedValue {
  const value = resolveValue(code, range)
  const call = /^(?:this\.)?(\w{1,99}\(\))$/.exec(joinTokens(code, value))?.[1]
  const [returned, second] = call === undefined ? [] : listReturned(code, call)
  return returned && !second ? resolveValue(code, returned) : value
}

const listReturned = memoizeByKey((code: Code, call: string) =>
  call.startsWith('get') ? listCodeArguments(code, new Set([`${call}=`])) : [],
)

/** Returns the placeholder, such as `${shop.hosts:localhost}`, of a `@Value` or a call of `getProperty`. */
export function findInjectedProperty(code: Code, range: TokenRange): string | undefined {
  if (!usesSpring(code)) return undefined
  const value = resolveGetter(code, range)
  const text = joinTokens(code, value)
  if (/^\w{0,30}env\w{0,9}\.get(?:Required)?Property\("(?:,")?\)$/i.test(text)) {
    const parts = listItems(code, value.first + 3).map(({ first }) => readString(code, first))
    return parts.includes(undefined) ? undefined : `\${${parts.join(':')}}`
  }
  if (!/^(?:this\.)?\w{1,99}$/.test(text)) return undefined
  const name = getText(code, value.end - 1)
  const uses = listOwnUses(code, value.end - 1)
  // A constructor only hands its parameter on, with `this.name = name`.
  const isReplaced = (use: number): boolean => {
    const assigned = findAssignment(code, use)
    return assigned !== undefined && joinTokens(code, assigned) !== name && readAnnotation(code, use) === undefined
  }
  const [placeholder, second] = unique(uses.flatMap(use => readAnnotation(code, use) ?? []))
  return second === undefined && !uses.some(isReplaced) ? placeholder : undefined
}

const usesSpring = memoize(({ source }: Code) => source.includes('org.springframework.'))

/** Reads the `@Value` before the modifiers and the type of a declared name. */
function readAnnotation(code: Code, name: number): string | undefined {
  let close = name - 1
  while (name - close < 9 && /^[\w<>[\]]/.test(getText(code, close))) close--
  if (!joinTokens(code, { first: close - 4, end: close + 1 }).endsWith('@Value(")')) return undefined
  const { start, end } = code.tokens[close - 1]!
  const text = code.source.slice(start + 1, end - 1).replaceAll('\\$', '$')
  return text.startsWith('${') && !text.includes('#{') ? text : undefined
}

/** Returns `shop.hosts` for `${shop.hosts:localhost}`. */
export const getPropertyKey = (placeholder: string): string => placeholder.slice(2).split(/[:}]/, 1)[0]!
