/**
 * Expressions of Jinja in three values: what files tell is worked out as Ansible does, what depends on facts, secrets
 * or anything that is not followed here is unknown. Bounded in steps; never throws.
 */
import { attributeOf, itemOf, keyOf } from './access.ts'
import type { Argument, Expression } from './expression-tree.ts'
import { type Evaluation, paidFor } from './filter.ts'
import { filters } from './filters.ts'
import { arithmetic, compare, contains } from './operators.ts'
import { writtenOut } from './python-text.ts'
import { tests } from './tests.ts'
import {
  dictionary,
  type Given,
  joinedText,
  list,
  nothing,
  type Text,
  text,
  truth,
  truthOf,
  undefinedValue,
  unknownValue,
  type Value,
} from './value.ts'

/** What is built up deeper than that is not followed. */
const deepest = 400

export function evaluate(expression: Expression, evaluation: Evaluation): Value {
  return paidFor(inOneStep(expression, evaluation), evaluation.budget)
}

/** To take a member of a list or a dictionary costs the same whatever its size. */
function ownerOf(expression: Expression, evaluation: Evaluation): Value {
  const value = inOneStep(expression, evaluation)
  const isAtHand = value.kind !== 'text' && ['name', 'attribute', 'item'].includes(expression.kind)
  return isAtHand ? value : paidFor(value, evaluation.budget)
}

function inOneStep(expression: Expression, evaluation: Evaluation): Value {
  const { budget } = evaluation
  if (--budget.steps < 0 || budget.depth > deepest) return unknownValue
  budget.depth++
  const value = valueOfExpression(expression, evaluation)
  budget.depth--
  return value
}

function valueOfExpression(expression: Expression, evaluation: Evaluation): Value {
  switch (expression.kind) {
    case 'constant':
      return expression.value
    case 'name':
      return evaluation.lookup(expression.name)
    case 'list':
      return list(expression.items.map(item => evaluate(item, evaluation)))
    case 'dictionary':
      return dictionaryOf(expression.entries, evaluation)
    case 'attribute':
      return attributeOf(ownerOf(expression.of, evaluation), expression.name)
    case 'item':
      return itemOf(ownerOf(expression.of, evaluation), evaluate(expression.key, evaluation))
    case 'slice':
      return sliceOf(
        evaluate(expression.of, evaluation),
        expression.bounds.map(bound => bound && evaluate(bound, evaluation)),
      )
    case 'call':
      return callOf(expression.of, givenOf(expression.arguments, evaluation), evaluation)
    case 'filter':
      return filterOf(expression, evaluation)
    case 'binary':
      return binaryOf(expression, evaluation)
    case 'condition':
      return conditionOf(expression, evaluation)
    default:
      return truthValue(decide(expression, evaluation))
  }
}

/** Whether an expression holds; undefined where files do not tell. */
export function decide(expression: Expression, evaluation: Evaluation): boolean | undefined {
  const { budget } = evaluation
  if (--budget.steps < 0 || budget.depth > deepest) return undefined
  budget.depth++
  const is = truthOfExpression(expression, evaluation)
  budget.depth--
  return is
}

function truthOfExpression(expression: Expression, evaluation: Evaluation): boolean | undefined {
  switch (expression.kind) {
    case 'unary': {
      if (expression.operator !== 'not') break
      const inner = decide(expression.of, evaluation)
      return inner === undefined ? undefined : !inner
    }
    case 'binary': {
      const { operator } = expression
      if (operator !== 'and' && operator !== 'or') break
      const left = decide(expression.left, evaluation)
      // What decides alone ends it: `x is defined and x.y` asks no further.
      if (left === (operator === 'or')) return left
      const right = decide(expression.right, evaluation)
      if (left !== undefined) return right
      return right === (operator === 'or') && !isUndefined(expression.left, evaluation) ? right : undefined
    }
    case 'test':
      return testOf(expression, evaluation)
    case 'comparison':
      return comparisonOf(expression, evaluation)
  }
  if (expression.kind === 'unary') return truthOf(signed(expression, evaluation))
  return truthOf(evaluate(expression, evaluation))
}

/** A variable that nobody sets ends the whole template, whatever comes behind it. */
const isUndefined = (expression: Expression, evaluation: Evaluation): boolean =>
  ['name', 'attribute', 'item'].includes(expression.kind) && evaluate(expression, evaluation).kind === 'undefined'

const truthValue = (value: boolean | undefined): Value => (value === undefined ? unknownValue : truth(value))

function signed(expression: Expression & { readonly kind: 'unary' }, evaluation: Evaluation): Value {
  const zero: Value = { kind: 'whole', value: 0n }
  return arithmetic(expression.operator === '-' ? '-' : '+', zero, evaluate(expression.of, evaluation))
}

function dictionaryOf(entries: readonly (readonly [Expression, Expression])[], evaluation: Evaluation): Value {
  const values = new Map<string, Value>()
  const keys = new Map<string, Value>()
  for (const [key, value] of entries) {
    const name = evaluate(key, evaluation)
    const written = keyOf(name)
    if (written === undefined) return unknownValue
    keys.set(written, name)
    values.set(written, evaluate(value, evaluation))
  }
  return dictionary(values, keys)
}

function sliceOf(value: Value, bounds: readonly (Value | undefined)[]): Value {
  if (value.kind !== 'list' && value.kind !== 'text') return unknownValue
  const numbers = bounds.map(bound => (bound?.kind === 'whole' ? Number(bound.value) : undefined))
  if (bounds.some((bound, i) => bound && bound.kind !== 'nothing' && numbers[i] === undefined)) return unknownValue
  const [from, to, step = 1] = numbers
  if (step === 0) return undefinedValue
  const pick = <T>(all: readonly T[]): readonly T[] => {
    if (step === 1) return all.slice(from, to)
    if (step > 0) return all.slice(from, to).filter((_, i) => i % step === 0)
    const clip = (bound: number | undefined, usual: number) => {
      if (bound === undefined) return usual
      return Math.min(all.length - 1, bound < 0 ? Math.max(-1, bound + all.length) : bound)
    }
    const picked: T[] = []
    for (let i = clip(from, all.length - 1); i > clip(to, -1); i += step) picked.push(all[i]!)
    return picked
  }
  return value.kind === 'list' ? list(pick(value.items)) : text(pick([...value.text]).join(''), value.at)
}

export function givenOf(given: readonly Argument[], evaluation: Evaluation): Given {
  const named = new Map<string, Value>()
  const positional: Value[] = []
  for (const { name, value } of given) {
    const evaluated = evaluate(value, evaluation)
    if (name === undefined) positional.push(evaluated)
    else named.set(name, evaluated)
  }
  return { positional, named }
}

function callOf(of: Expression, given: Given, evaluation: Evaluation): Value {
  const called = evaluate(of, evaluation)
  return called.kind === 'routine' ? called.call(given) : unknownValue
}

/** Ansible's own may be called by their full names. */
const shortName = (name: string): string => name.replace(/^ansible\.builtin\./, '')

function filterOf(expression: Expression & { readonly kind: 'filter' }, evaluation: Evaluation): Value {
  const name = shortName(expression.name)
  const filter = Object.hasOwn(filters, name) ? filters[name] : undefined
  const value = evaluate(expression.of, evaluation)
  if (!filter) return unknownValue
  return filter(value, givenOf(expression.arguments, evaluation), evaluation)
}

function testOf(expression: Expression & { readonly kind: 'test' }, evaluation: Evaluation): boolean | undefined {
  const name = shortName(expression.name)
  const test = Object.hasOwn(tests, name) ? tests[name] : undefined
  return test?.(evaluate(expression.of, evaluation), givenOf(expression.arguments, evaluation))
}

function comparisonOf(
  { first, others }: Expression & { readonly kind: 'comparison' },
  evaluation: Evaluation,
): boolean | undefined {
  let left = evaluate(first, evaluation)
  let answer: boolean | undefined = true
  for (const [operator, expression] of others) {
    const right = evaluate(expression, evaluation)
    const holds = operator === 'in' || operator === 'not in' ? contains(right, left) : compare(operator, left, right)
    const is = operator === 'not in' && holds !== undefined ? !holds : holds
    if (is === false) return false
    if (is === undefined) answer = undefined
    left = right
  }
  return answer
}

function binaryOf(expression: Expression & { readonly kind: 'binary' }, evaluation: Evaluation): Value {
  const { operator } = expression
  const left = evaluate(expression.left, evaluation)
  if (operator === 'and' || operator === 'or') {
    const is = truthOf(left)
    if (is === undefined) return unknownValue
    return is === (operator === 'or') ? left : evaluate(expression.right, evaluation)
  }
  const right = evaluate(expression.right, evaluation)
  if (operator !== '~') return arithmetic(operator, left, right)
  const parts = [writtenOut(left), writtenOut(right)]
  return parts.every(part => part !== undefined) ? joinedText(parts) : unknownValue
}

function conditionOf(expression: Expression & { readonly kind: 'condition' }, evaluation: Evaluation): Value {
  const is = decide(expression.test, evaluation)
  if (is === undefined) return unknownValue
  if (is) return evaluate(expression.then, evaluation)
  return expression.otherwise ? evaluate(expression.otherwise, evaluation) : nothing
}

/** A value as a template puts it into a text: as Python writes it, but nothing for None. */
export function textOf(value: Value): Text | undefined {
  return value.kind === 'nothing' ? text('', value.at) : writtenOut(value)
}
