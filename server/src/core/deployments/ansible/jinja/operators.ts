/**
 * Python's operators on Jinja values. The result is unknown if an operand is unknown or Python would raise an error.
 */
import type { JinjaBinaryOperator, JinjaComparisonOperator } from './expression-ast.ts'
import {
  areJinjaValuesEqual,
  concatJinjaStrings,
  createJinjaInteger,
  createJinjaList,
  createJinjaString,
  isIndeterminateJinjaValue,
  isJinjaDefined,
  type JinjaValue,
  jinjaUnknownValue,
  maxJinjaStringLength,
  toPythonNumber,
} from './value.ts'

/** The size limit for integer operands, in bits. No real setting is larger. */
const maxIntegerBits = 4000

export function applyJinjaArithmetic(operator: JinjaBinaryOperator, left: JinjaValue, right: JinjaValue): JinjaValue {
  const [a, b] = [toPythonNumber(left), toPythonNumber(right)]
  if (a !== undefined && b !== undefined) return applyToNumbers(operator, a, b)
  if (operator === '+') {
    if (left.kind === 'text' && right.kind === 'text') return concatJinjaStrings([left, right])
    if (left.kind === 'list' && right.kind === 'list') return createJinjaList([...left.items, ...right.items])
  }
  if (operator === '*' && left.kind === 'text' && right.kind === 'whole') return repeatString(left.text, right.value)
  if (operator === '*' && left.kind === 'whole' && right.kind === 'text') return repeatString(right.text, left.value)
  return jinjaUnknownValue
}

function repeatString(value: string, times: bigint): JinjaValue {
  const count = Number(times)
  return count * value.length > maxJinjaStringLength
    ? jinjaUnknownValue
    : createJinjaString(value.repeat(Math.max(0, count)))
}

const toFloatOrUnknown = (value: number): JinjaValue =>
  Number.isFinite(value) ? { kind: 'fraction', value } : jinjaUnknownValue

function applyToNumbers(operator: JinjaBinaryOperator, a: bigint | number, b: bigint | number): JinjaValue {
  if (operator === '/') return Number(b) === 0 ? jinjaUnknownValue : toFloatOrUnknown(Number(a) / Number(b))
  if (typeof a === 'bigint' && typeof b === 'bigint') return applyToIntegers(operator, a, b)
  const [x, y] = [Number(a), Number(b)]
  switch (operator) {
    case '+':
      return toFloatOrUnknown(x + y)
    case '-':
      return toFloatOrUnknown(x - y)
    case '*':
      return toFloatOrUnknown(x * y)
    case '//':
      return toFloatOrUnknown(Math.floor(x / y))
    case '%':
      return toFloatOrUnknown(x - y * Math.floor(x / y))
    case '**':
      return toFloatOrUnknown(x ** y)
    default:
      return jinjaUnknownValue
  }
}

function applyToIntegers(operator: JinjaBinaryOperator, a: bigint, b: bigint): JinjaValue {
  switch (operator) {
    case '+':
      return createJinjaInteger(a + b)
    case '-':
      return createJinjaInteger(a - b)
    case '*':
      return isHuge(a) || isHuge(b) ? jinjaUnknownValue : createJinjaInteger(a * b)
    case '//':
      return b === 0n ? jinjaUnknownValue : createJinjaInteger((a - floorMod(a, b)) / b)
    case '%':
      return b === 0n ? jinjaUnknownValue : createJinjaInteger(floorMod(a, b))
    case '**':
      if (b < 0n) return toFloatOrUnknown(Number(a) ** Number(b))
      return a.toString(2).length * Number(b) > 2 * maxIntegerBits ? jinjaUnknownValue : createJinjaInteger(a ** b)
    default:
      return jinjaUnknownValue
  }
}

const isHuge = (value: bigint): boolean => BigInt.asIntN(maxIntegerBits, value) !== value

/** Returns the remainder with the sign of the divisor, as Python does. */
function floorMod(a: bigint, b: bigint): bigint {
  const remainder = a % b
  return remainder !== 0n && remainder < 0n !== b < 0n ? remainder + b : remainder
}

export function applyJinjaComparison(
  operator: JinjaComparisonOperator,
  a: JinjaValue,
  b: JinjaValue,
): boolean | undefined {
  if (operator === '==' || operator === '!=') {
    const equal = areJinjaValuesEqual(a, b)
    return equal === undefined ? undefined : equal === (operator === '==')
  }
  const order = compareJinjaValues(a, b)
  if (order === undefined) return undefined
  switch (operator) {
    case '<':
      return order < 0
    case '<=':
      return order <= 0
    case '>':
      return order > 0
    case '>=':
      return order >= 0
    default:
      return undefined
  }
}

/**
 * Compares two values for sorting. Returns a negative number if `a` comes first, and undefined if Python cannot compare
 * them.
 */
export function compareJinjaValues(a: JinjaValue, b: JinjaValue): number | undefined {
  const [x, y] = [toPythonNumber(a), toPythonNumber(b)]
  if (x !== undefined && y !== undefined) return x < y ? -1 : Number(x > y)
  if (a.kind === 'text' && b.kind === 'text') return compareStrings(a.text, b.text)
  if (a.kind !== 'list' || b.kind !== 'list') return undefined
  for (const [i, item] of a.items.entries()) {
    const other = b.items[i]
    if (!other) return 1
    const order = compareJinjaValues(item, other)
    if (order !== 0) return order
  }
  return a.items.length - b.items.length
}

/** Compares by code points, not by UTF-16 code units. */
function compareStrings(a: string, b: string): number {
  if (a === b) return 0
  let index = 0
  while (a[index] === b[index]) index++
  const [x, y] = [a.charCodeAt(index), b.charCodeAt(index)]
  if (Number.isNaN(x)) return -1
  if (Number.isNaN(y)) return 1
  const isSurrogate = (unit: number) => unit >= 0xd800 && unit < 0xe000
  return isSurrogate(x) === isSurrogate(y) ? x - y : Number(isSurrogate(x)) - Number(isSurrogate(y))
}

/** Evaluates `part in container`. */
export function evaluateJinjaIn(container: JinjaValue, part: JinjaValue): boolean | undefined {
  if (isIndeterminateJinjaValue(part)) return undefined
  switch (container.kind) {
    case 'text':
      return part.kind === 'text' ? container.text.includes(part.text) : undefined
    case 'dictionary':
      return part.kind === 'text' || part.kind === 'whole'
        ? container.entries.has(part.kind === 'text' ? part.text : String(part.value))
        : undefined
    case 'thing':
      return part.kind === 'text' ? isJinjaDefined(container.get(part.text)) : undefined
    case 'list': {
      let result: boolean | undefined = false
      for (const item of container.items) {
        const equal = areJinjaValuesEqual(item, part)
        if (equal) return true
        if (equal === undefined) result = undefined
      }
      return result
    }
    default:
      return undefined
  }
}
