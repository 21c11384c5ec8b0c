/**
 * Evaluates Jinja expressions with three-valued logic. Whatever the files determine is evaluated as Ansible does;
 * anything that depends on facts, secrets or unsupported features is unknown. Evaluation has a step budget and never
 * throws.
 */

import { chargeForSize, type EvaluationContext } from './evaluation-context.ts'
import type { ArgumentNode, JinjaExpression } from './expression-ast.ts'
import { jinjaFilters } from './filters.ts'
import { getAttribute, getItem, toDictKey } from './member-access.ts'
import { applyArithmetic, applyComparison, containsValue } from './operators.ts'
import { toStringValue } from './python-format.ts'
import { jinjaTests } from './tests.ts'
import {
  booleanValue,
  type CallArguments,
  concatStrings,
  dictValue,
  isTruthy,
  type JinjaValue,
  listValue,
  noneValue,
  type StringValue,
  stringValue,
  undefinedValue,
  unknownValue,
} from './value.ts'

/** Expressions that are nested more deeply evaluate to unknown. */
const maxDepth = 400

export function evaluateExpression(expression: JinjaExpression, context: EvaluationContext): JinjaValue {
  return chargeForSize(evaluateStep(expression, context), context.budget)
}

/**
 * Evaluates the target of a member access. Reading a member of a list or dictionary costs the same regardless of its
 * size.
 */
function evaluateTarget(expression: JinjaExpression, context: EvaluationContext): JinjaValue {
  const value = evaluateStep(expression, context)
  const isReference = value.kind !== 'text' && ['name', 'attribute', 'item'].includes(expression.kind)
  return isReference ? value : chargeForSize(value, context.budget)
}

function evaluateStep(expression: JinjaExpression, context: EvaluationContext): JinjaValue {
  const { budget } = context
  if (--budget.steps < 0 || budget.depth > maxDepth) return unknownValue
  budget.depth++
  const value = computeValue(expression, context)
  budget.depth--
  return value
}

function computeValue(expression: JinjaExpression, context: EvaluationContext): JinjaValue {
  switch (expression.kind) {
    case 'constant':
      return expression.value
    case 'name':
      return context.lookup(expression.name)
    case 'list':
      return listValue(expression.items.map(item => evaluateExpression(item, context)))
    case 'dictionary':
      return evaluateDict(expression.entries, context)
    case 'attribute':
      return getAttribute(evaluateTarget(expression.target, context), expression.name)
    case 'item':
      return getItem(evaluateTarget(expression.target, context), evaluateExpression(expression.key, context))
    case 'slice':
      return applySlice(
        evaluateExpression(expression.target, context),
        expression.bounds.map(bound => bound && evaluateExpression(bound, context)),
      )
    case 'call':
      return evaluateCall(expression.target, evaluateArguments(expression.arguments, context), context)
    case 'filter':
      return applyFilter(expression, context)
    case 'binary':
      return evaluateBinary(expression, context)
    case 'condition':
      return evaluateConditional(expression, context)
    default:
      return toBooleanOrUnknown(evaluateCondition(expression, context))
  }
}

/** Evaluates an expression as a condition. Returns undefined if the files do not determine the result. */
export function evaluateCondition(expression: JinjaExpression, context: EvaluationContext): boolean | undefined {
  const { budget } = context
  if (--budget.steps < 0 || budget.depth > maxDepth) return undefined
  budget.depth++
  const result = computeTruth(expression, context)
  budget.depth--
  return result
}

function computeTruth(expression: JinjaExpression, context: EvaluationContext): boolean | undefined {
  switch (expression.kind) {
    case 'unary': {
      if (expression.operator !== 'not') break
      const inner = evaluateCondition(expression.target, context)
      return inner === undefined ? undefined : !inner
    }
    case 'binary': {
      const { operator } = expression
      if (operator !== 'and' && operator !== 'or') break
      const left = evaluateCondition(expression.left, context)
      // Short-circuit, so that `x is defined and x.y` does not evaluate `x.y` when `x` is undefined.
      if (left === (operator === 'or')) return left
      const right = evaluateCondition(expression.right, context)
      if (left !== undefined) return right
      return right === (operator === 'or') && !isUndefined(expression.left, context) ? right : undefined
    }
    case 'test':
      return applyTest(expression, context)
    case 'comparison':
      return evaluateComparison(expression, context)
  }
  if (expression.kind === 'unary') return isTruthy(evaluateSign(expression, context))
  return isTruthy(evaluateExpression(expression, context))
}

/** An undefined variable aborts the whole template, whatever the right operand is. */
const isUndefined = (expression: JinjaExpression, context: EvaluationContext): boolean =>
  ['name', 'attribute', 'item'].includes(expression.kind) &&
  evaluateExpression(expression, context).kind === 'undefined'

const toBooleanOrUnknown = (value: boolean | undefined): JinjaValue =>
  value === undefined ? unknownValue : booleanValue(value)

function evaluateSign(
  expression: JinjaExpression & { readonly kind: 'unary' },
  context: EvaluationContext,
): JinjaValue {
  const zero: JinjaValue = { kind: 'whole', value: 0n }
  return applyArithmetic(expression.operator === '-' ? '-' : '+', zero, evaluateExpression(expression.target, context))
}

function evaluateDict(
  entries: readonly (readonly [JinjaExpression, JinjaExpression])[],
  context: EvaluationContext,
): JinjaValue {
  const values = new Map<string, JinjaValue>()
  const keys = new Map<string, JinjaValue>()
  for (const [key, value] of entries) {
    const name = evaluateExpression(key, context)
    const keyText = toDictKey(name)
    if (keyText === undefined) return unknownValue
    keys.set(keyText, name)
    values.set(keyText, evaluateExpression(value, context))
  }
  return dictValue(values, keys)
}

function applySlice(value: JinjaValue, bounds: readonly (JinjaValue | undefined)[]): JinjaValue {
  if (value.kind !== 'list' && value.kind !== 'text') return unknownValue
  const numbers = bounds.map(bound => (bound?.kind === 'whole' ? Number(bound.value) : undefined))
  if (bounds.some((bound, i) => bound && bound.kind !== 'nothing' && numbers[i] === undefined)) return unknownValue
  const [from, to, step = 1] = numbers
  if (step === 0) return undefinedValue
  const pick = <T>(items: readonly T[]): readonly T[] => {
    if (step === 1) return items.slice(from, to)
    if (step > 0) return items.slice(from, to).filter((_, i) => i % step === 0)
    const clamp = (bound: number | undefined, fallback: number) => {
      if (bound === undefined) return fallback
      return Math.min(items.length - 1, bound < 0 ? Math.max(-1, bound + items.length) : bound)
    }
    const picked: T[] = []
    for (let i = clamp(from, items.length - 1); i > clamp(to, -1); i += step) picked.push(items[i]!)
    return picked
  }
  return value.kind === 'list' ? listValue(pick(value.items)) : stringValue(pick([...value.text]).join(''), value.span)
}

export function evaluateArguments(args: readonly ArgumentNode[], context: EvaluationContext): CallArguments {
  const named = new Map<string, JinjaValue>()
  const positional: JinjaValue[] = []
  for (const { name, value } of args) {
    const evaluated = evaluateExpression(value, context)
    if (name === undefined) positional.push(evaluated)
    else named.set(name, evaluated)
  }
  return { positional, named }
}

function evaluateCall(callee: JinjaExpression, args: CallArguments, context: EvaluationContext): JinjaValue {
  const fn = evaluateExpression(callee, context)
  return fn.kind === 'routine' ? fn.call(args) : unknownValue
}

/** Strips the prefix of a fully qualified name, which Ansible's built-in filters and tests may be called by. */
const stripBuiltinPrefix = (name: string): string => name.replace(/^ansible\.builtin\./, '')

function applyFilter(
  expression: JinjaExpression & { readonly kind: 'filter' },
  context: EvaluationContext,
): JinjaValue {
  const name = stripBuiltinPrefix(expression.name)
  const filter = Object.hasOwn(jinjaFilters, name) ? jinjaFilters[name] : undefined
  const value = evaluateExpression(expression.target, context)
  if (!filter) return unknownValue
  return filter(value, evaluateArguments(expression.arguments, context), context)
}

function applyTest(
  expression: JinjaExpression & { readonly kind: 'test' },
  context: EvaluationContext,
): boolean | undefined {
  const name = stripBuiltinPrefix(expression.name)
  const test = Object.hasOwn(jinjaTests, name) ? jinjaTests[name] : undefined
  return test?.(evaluateExpression(expression.target, context), evaluateArguments(expression.arguments, context))
}

function evaluateComparison(
  { first, rest }: JinjaExpression & { readonly kind: 'comparison' },
  context: EvaluationContext,
): boolean | undefined {
  let left = evaluateExpression(first, context)
  let chainResult: boolean | undefined = true
  for (const [operator, expression] of rest) {
    const right = evaluateExpression(expression, context)
    const matches =
      operator === 'in' || operator === 'not in' ? containsValue(right, left) : applyComparison(operator, left, right)
    const result = operator === 'not in' && matches !== undefined ? !matches : matches
    if (result === false) return false
    if (result === undefined) chainResult = undefined
    left = right
  }
  return chainResult
}

function evaluateBinary(
  expression: JinjaExpression & { readonly kind: 'binary' },
  context: EvaluationContext,
): JinjaValue {
  const { operator } = expression
  const left = evaluateExpression(expression.left, context)
  if (operator === 'and' || operator === 'or') {
    const isLeftTruthy = isTruthy(left)
    if (isLeftTruthy === undefined) return unknownValue
    return isLeftTruthy === (operator === 'or') ? left : evaluateExpression(expression.right, context)
  }
  const right = evaluateExpression(expression.right, context)
  if (operator !== '~') return applyArithmetic(operator, left, right)
  const parts = [toStringValue(left), toStringValue(right)]
  return parts.every(part => part !== undefined) ? concatStrings(parts) : unknownValue
}

function evaluateConditional(
  expression: JinjaExpression & { readonly kind: 'condition' },
  context: EvaluationContext,
): JinjaValue {
  const result = evaluateCondition(expression.test, context)
  if (result === undefined) return unknownValue
  if (result) return evaluateExpression(expression.then, context)
  return expression.otherwise ? evaluateExpression(expression.otherwise, context) : noneValue
}

/** Converts a value to the text that a template outputs: Python's `str()`, except that None is empty. */
export function toOutputString(value: JinjaValue): StringValue | undefined {
  return value.kind === 'nothing' ? stringValue('', value.span) : toStringValue(value)
}
