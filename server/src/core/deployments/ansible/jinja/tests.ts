/**
 * Jinja and Ansible tests, such as `is defined` and `is version(…)`. A test returns undefined if its result is unknown.
 */
import { applyJinjaComparison, evaluateJinjaIn } from './operators.ts'
import { matchesPythonRegex } from './python-regex.ts'
import {
  areJinjaValuesEqual,
  isIndeterminateJinjaValue,
  isJinjaDefined,
  isJinjaTruthy,
  type JinjaCallArguments,
  type JinjaValue,
  toPythonNumber,
} from './value.ts'
import { evaluateJinjaVersionTest } from './version-comparison.ts'

type JinjaTest = (value: JinjaValue, args: JinjaCallArguments) => boolean | undefined

/** Wraps a test so that it only runs on known values. */
const defineTest =
  (predicate: (value: JinjaValue, args: JinjaCallArguments) => boolean | undefined): JinjaTest =>
  (value, args) =>
    isIndeterminateJinjaValue(value) || value.kind === 'thing' ? undefined : predicate(value, args)

const createComparisonTest = (operator: '==' | '!=' | '<' | '<=' | '>' | '>='): JinjaTest =>
  defineTest((value, { positional: [other] }) => other && applyJinjaComparison(operator, value, other))

const createIntegerTest = (predicate: (value: bigint) => boolean): JinjaTest =>
  defineTest(value => (value.kind === 'whole' ? predicate(value.value) : undefined))

const createRegexTest = (mode: 'match' | 'search' | 'fullmatch'): JinjaTest =>
  defineTest((value, args) => matchesPythonRegex(value, args, mode))

const version = defineTest((value, { positional: [other, operator], named }) => {
  if (named.size > 0 || !other || isIndeterminateJinjaValue(other)) return undefined
  return evaluateJinjaVersionTest(value, other, operator?.kind === 'text' ? operator.text : '==')
})

const inTest = defineTest((value, { positional: [container] }) => container && evaluateJinjaIn(container, value))

export const jinjaTests: { readonly [name: string]: JinjaTest } = {
  defined: isJinjaDefined,
  undefined(value) {
    const result = isJinjaDefined(value)
    return result === undefined ? undefined : !result
  },
  none: defineTest(value => value.kind === 'nothing'),
  string: defineTest(value => value.kind === 'text'),
  number: defineTest(value => toPythonNumber(value) !== undefined),
  integer: defineTest(value => value.kind === 'whole'),
  float: defineTest(value => value.kind === 'fraction'),
  boolean: defineTest(value => value.kind === 'truth'),
  mapping: defineTest(value => value.kind === 'dictionary'),
  sequence: defineTest(value => value.kind === 'list' || value.kind === 'text' || value.kind === 'dictionary'),
  iterable: defineTest(value => value.kind === 'list' || value.kind === 'text' || value.kind === 'dictionary'),
  true: defineTest(value => value.kind === 'truth' && value.value),
  false: defineTest(value => value.kind === 'truth' && !value.value),
  truthy: defineTest(isJinjaTruthy),
  falsy: defineTest(value => {
    const result = isJinjaTruthy(value)
    return result === undefined ? undefined : !result
  }),
  odd: createIntegerTest(value => value % 2n !== 0n),
  even: createIntegerTest(value => value % 2n === 0n),
  lower: defineTest(value => (value.kind === 'text' ? value.text === value.text.toLowerCase() : undefined)),
  upper: defineTest(value => (value.kind === 'text' ? value.text === value.text.toUpperCase() : undefined)),
  in: inTest,
  contains: defineTest((value, { positional: [part] }) => part && evaluateJinjaIn(value, part)),
  sameas: defineTest((value, { positional: [other] }) =>
    // Equal strings need not be the same object, and different strings never are.
    other && areJinjaValuesEqual(value, other) === false ? false : isSameConstant(value, other),
  ),
  eq: createComparisonTest('=='),
  equalto: createComparisonTest('=='),
  ne: createComparisonTest('!='),
  lt: createComparisonTest('<'),
  lessthan: createComparisonTest('<'),
  le: createComparisonTest('<='),
  gt: createComparisonTest('>'),
  greaterthan: createComparisonTest('>'),
  ge: createComparisonTest('>='),
  match: createRegexTest('match'),
  search: createRegexTest('search'),
  regex: createRegexTest('search'),
  version,
  version_compare: version,
}

function isSameConstant(value: JinjaValue, other: JinjaValue | undefined): boolean | undefined {
  if (!other || isIndeterminateJinjaValue(other)) return undefined
  if (value.kind === 'truth' || value.kind === 'nothing')
    return areJinjaValuesEqual(value, other) && value.kind === other.kind
  return undefined
}
