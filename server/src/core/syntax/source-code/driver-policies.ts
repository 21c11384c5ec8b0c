/** Reads the policies and failover options that source code gives to a driver. */

import { type Code, getText, joinTokens, type TokenRange } from './call-arguments.ts'
import { resolveValue } from './constants.ts'
import type { Driver } from './driver-table.ts'

const listNames = (code: Code, range: TokenRange, suffix: string): readonly string[] =>
  joinTokens(code, resolveValue(code, range), ' ')
    .split(' ')
    .filter(name => /^[A-Z]/.test(name) && name.endsWith(suffix))

/** Returns the class of a retry policy. Undefined if the code does not show exactly one. */
export function findRetryPolicyName(code: Code, range: TokenRange): string | undefined {
  const [name, second] = listNames(code, range, 'RetryPolicy').filter(name => name !== 'LoggingRetryPolicy')
  return second === undefined ? name : undefined
}

/** These wrap another policy, and only reorder its nodes. */
const orderingPolicies = ['TokenAwarePolicy', 'TokenAwareHostPolicy', 'LatencyAwarePolicy']

/** Checks for a class around a known policy, such as `new Pinned(new RoundRobinPolicy())`. */
export const wrapsPolicy = (code: Code, range: TokenRange, { policies = [] }: Driver): boolean =>
  listNames(code, range, 'Policy').some(
    name => !orderingPolicies.includes(name) && !policies.some(([, places]) => places.split(/\W/).includes(name)),
  )

/** Checks for a loader of the Java driver 4 whose settings are written in the same file. */
export function isProgrammaticLoader(code: Code, range: TokenRange): boolean {
  const value = resolveValue(code, range)
  const builder = resolveValue(code, { first: value.first, end: value.first + 1 })
  return [value, builder].some(part => joinTokens(code, part).includes('programmaticBuilder()'))
}

/** Checks that a Python file has one policy, and gives it to every request. Each execution profile has its own. */
export function hasSinglePolicy({ source }: Code): boolean {
  const count = (call: string): number => source.split(call).length - 1
  const profiles = count('ExecutionProfile(')
  const isUsed = profiles === 0 ? source.includes('load_balancing_policy') : source.includes('EXEC_PROFILE_DEFAULT:')
  return count('RoundRobinPolicy(') === 1 && profiles <= 1 && isUsed
}

const sendingCallPattern = /^(?:execute|(?:eachRow|Query)$)/
const mapperPattern = /\.(?:mapper|mapping|springframework)\.|cqlengine|gocqlx|\bMapper\(/

/** Checks that a file has no more calls that send a request than a number of statements that were seen in it. */
export function sendsOnly(code: Code, statementCount: number): boolean {
  const isCall = (index: number): boolean => getText(code, index + 1) === '(' || getText(code, index - 1) === ':'
  const calls = code.tokens.filter(({ text }, index) => sendingCallPattern.test(text) && isCall(index))
  return calls.length <= statementCount && !mapperPattern.test(code.source)
}
