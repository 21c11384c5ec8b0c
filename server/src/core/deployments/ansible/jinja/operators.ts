/** Python's operators on values; unknown where a side is, and where Python would fail. */
import type { BinaryOperator, Comparison } from './expression-tree.ts'
import {
  isEqual,
  isOpen,
  joinedText,
  list,
  longestText,
  numberOf,
  text,
  unknownValue,
  type Value,
  whole,
} from './value.ts'

/** Greater numbers are nobody's settings. */
const mostDigits = 4000

export function arithmetic(operator: BinaryOperator, left: Value, right: Value): Value {
  const [a, b] = [numberOf(left), numberOf(right)]
  if (a !== undefined && b !== undefined) return ofNumbers(operator, a, b)
  if (operator === '+') {
    if (left.kind === 'text' && right.kind === 'text') return joinedText([left, right])
    if (left.kind === 'list' && right.kind === 'list') return list([...left.items, ...right.items])
  }
  if (operator === '*' && left.kind === 'text' && right.kind === 'whole') return repeated(left.text, right.value)
  if (operator === '*' && left.kind === 'whole' && right.kind === 'text') return repeated(right.text, left.value)
  return unknownValue
}

function repeated(value: string, times: bigint): Value {
  const count = Number(times)
  return count * value.length > longestText ? unknownValue : text(value.repeat(Math.max(0, count)))
}

const fraction = (value: number): Value => (Number.isFinite(value) ? { kind: 'fraction', value } : unknownValue)

function ofNumbers(operator: BinaryOperator, a: bigint | number, b: bigint | number): Value {
  if (operator === '/') return Number(b) === 0 ? unknownValue : fraction(Number(a) / Number(b))
  if (typeof a === 'bigint' && typeof b === 'bigint') return ofWholes(operator, a, b)
  const [x, y] = [Number(a), Number(b)]
  switch (operator) {
    case '+':
      return fraction(x + y)
    case '-':
      return fraction(x - y)
    case '*':
      return fraction(x * y)
    case '//':
      return fraction(Math.floor(x / y))
    case '%':
      return fraction(x - y * Math.floor(x / y))
    case '**':
      return fraction(x ** y)
    default:
      return unknownValue
  }
}

function ofWholes(operator: BinaryOperator, a: bigint, b: bigint): Value {
  switch (operator) {
    case '+':
      return whole(a + b)
    case '-':
      return whole(a - b)
    case '*':
      return isHuge(a) || isHuge(b) ? unknownValue : whole(a * b)
    case '//':
      return b === 0n ? unknownValue : whole((a - remainder(a, b)) / b)
    case '%':
      return b === 0n ? unknownValue : whole(remainder(a, b))
    case '**':
      if (b < 0n) return fraction(Number(a) ** Number(b))
      return a.toString(2).length * Number(b) > 2 * mostDigits ? unknownValue : whole(a ** b)
    default:
      return unknownValue
  }
}

const isHuge = (value: bigint): boolean => BigInt.asIntN(mostDigits, value) !== value

/** With the sign of the divisor, as Python has it. */
function remainder(a: bigint, b: bigint): bigint {
  const rest = a % b
  return rest !== 0n && rest < 0n !== b < 0n ? rest + b : rest
}

export function compare(operator: Comparison, a: Value, b: Value): boolean | undefined {
  if (operator === '==' || operator === '!=') {
    const same = isEqual(a, b)
    return same === undefined ? undefined : same === (operator === '==')
  }
  const order = orderOf(a, b)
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

/** Negative where `a` comes first; undefined for what Python does not compare. */
export function orderOf(a: Value, b: Value): number | undefined {
  const [x, y] = [numberOf(a), numberOf(b)]
  if (x !== undefined && y !== undefined) return x < y ? -1 : Number(x > y)
  if (a.kind === 'text' && b.kind === 'text') return orderOfTexts(a.text, b.text)
  if (a.kind !== 'list' || b.kind !== 'list') return undefined
  for (const [i, item] of a.items.entries()) {
    const other = b.items[i]
    if (!other) return 1
    const order = orderOf(item, other)
    if (order !== 0) return order
  }
  return a.items.length - b.items.length
}

/** By code points, not by UTF-16 units. */
function orderOfTexts(a: string, b: string): number {
  if (a === b) return 0
  let at = 0
  while (a[at] === b[at]) at++
  const [x, y] = [a.charCodeAt(at), b.charCodeAt(at)]
  if (Number.isNaN(x)) return -1
  if (Number.isNaN(y)) return 1
  const isPair = (unit: number) => unit >= 0xd800 && unit < 0xe000
  return isPair(x) === isPair(y) ? x - y : Number(isPair(x)) - Number(isPair(y))
}

/** `part in whole` */
export function contains(container: Value, part: Value): boolean | undefined {
  if (isOpen(part)) return undefined
  switch (container.kind) {
    case 'text':
      return part.kind === 'text' ? container.text.includes(part.text) : undefined
    case 'dictionary':
      return part.kind === 'text' || part.kind === 'whole'
        ? container.entries.has(part.kind === 'text' ? part.text : String(part.value))
        : undefined
    case 'thing':
      return part.kind === 'text' ? container.names().includes(part.text) : undefined
    case 'list': {
      let answer: boolean | undefined = false
      for (const item of container.items) {
        const same = isEqual(item, part)
        if (same) return true
        if (same === undefined) answer = undefined
      }
      return answer
    }
    default:
      return undefined
  }
}
