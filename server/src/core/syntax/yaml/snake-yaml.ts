/**
 * SnakeYAML's interpretation of plain scalars: its implicit types (YAML 1.1, not 1.2) and how its constructors parse
 * them.
 *
 * Cassandra 3.11 to 4.1 use SnakeYAML 1.26, and 5.0 and later use 2.x. The only relevant difference is which scalars
 * count as numbers.
 */
import { parseJavaDouble } from '../../strings/java-number.ts'

export type YamlScalarType = 'bool' | 'int' | 'float' | 'merge' | 'null' | 'timestamp' | 'str'
export type SnakeYamlVersion = 'snake-1' | 'snake-2'

const boolPattern = /^(?:yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF)$/
const intPatternV1 =
  /^(?:[-+]?0b[0-1_]+|[-+]?0[0-7_]+|[-+]?(?:0|[1-9][0-9_]*)|[-+]?0x[0-9a-fA-F_]+|[-+]?[1-9][0-9_]*(?::[0-5]?[0-9])+)$/
const intPatternV2 =
  /^(?:[-+]?0b_*[0-1][0-1_]*|[-+]?0_*[0-7][0-7_]*|[-+]?(?:0|[1-9][0-9_]*)|[-+]?0x_*[0-9a-fA-F][0-9a-fA-F_]*|[-+]?[1-9][0-9_]*(?::[0-5]?[0-9])+)$/
const floatPatternV1 =
  /^(?:[-+]?(?:\.[0-9]+|[0-9_]+(?:\.[0-9_]*)?)(?:[eE][-+]?[0-9]+)?|[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/
const floatPatternV2 =
  /^(?:[-+]?[0-9][0-9_]*\.[0-9_]*(?:[eE][-+]?[0-9]+)?|[-+]?[0-9][0-9_]*[eE][-+]?[0-9]+|[-+]?\.[0-9_]+(?:[eE][-+]?[0-9]+)?|[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/
const timestampPattern =
  /^(?:[0-9]{4}-[0-9][0-9]-[0-9][0-9]|[0-9]{4}-[0-9][0-9]?-[0-9][0-9]?(?:[Tt]|[ \t]+)[0-9][0-9]?:[0-9][0-9]:[0-9][0-9](?:\.[0-9]*)?(?:[ \t]*(?:Z|[-+][0-9][0-9]?(?::[0-9][0-9])?))?)$/

/**
 * Resolves the implicit type of a plain scalar. As in SnakeYAML 2.x, a scalar longer than 1,024 characters is a string,
 * which keeps matching linear.
 */
export function resolveImplicitType(text: string, version: SnakeYamlVersion): YamlScalarType {
  if (text === '') return 'null'
  if (text.length > 1024) return 'str'

  // As in SnakeYAML, the first character selects the patterns to try. In YAML 1.1, `no` and `off` are booleans.
  const first = text[0]!
  if ('yYnNtTfFoO'.includes(first) && boolPattern.test(text)) return 'bool'
  if ('-+0123456789'.includes(first) && (version === 'snake-1' ? intPatternV1 : intPatternV2).test(text)) return 'int'
  if ('-+0123456789.'.includes(first) && (version === 'snake-1' ? floatPatternV1 : floatPatternV2).test(text))
    return 'float'
  if (text === '<<') return 'merge'
  if ('~nN '.includes(first) && /^(?:~|null|Null|NULL| )$/.test(text)) return 'null'
  if (first >= '0' && first <= '9' && timestampPattern.test(text)) return 'timestamp'
  return 'str'
}

/**
 * Parses `yes`, `no`, `true`, `false`, `on` or `off`, ignoring case. Returns null for anything else, like SnakeYAML's
 * lookup table.
 */
export function parseYamlBoolean(text: string): boolean | null {
  switch (text.toLowerCase()) {
    case 'yes':
    case 'true':
    case 'on':
      return true
    case 'no':
    case 'false':
    case 'off':
      return false
  }
  return null
}

/**
 * Parses an integer like SnakeYAML's constructor: `_` is dropped, `0b` is binary, `0x` is hexadecimal, a leading 0 is
 * octal, and `:` is base 60. Returns undefined if Java rejects the text.
 */
export function parseYamlInteger(text: string): bigint | undefined {
  let value = text.replaceAll('_', '')
  if (value === '') return undefined
  let negative = false
  if (value[0] === '-' || value[0] === '+') {
    negative = value[0] === '-'
    value = value.slice(1)
  }
  const parseSigned = (digits: string, radix: 2 | 8 | 10 | 16): bigint | undefined => {
    const number = parseUnboundedLong(negative ? `-${digits}` : digits, radix)
    return number
  }
  if (value === '0') return 0n
  if (value.startsWith('0b')) return parseSigned(value.slice(2), 2)
  if (value.startsWith('0x')) return parseSigned(value.slice(2), 16)
  if (value.startsWith('0')) return parseSigned(value.slice(1), 8)
  if (!value.includes(':')) return parseSigned(value, 10)
  let total = 0n
  let base = 1n
  for (const digits of dropEmptyTail(value.split(':')).reverse()) {
    const digit = parseUnboundedLong(digits, 10)
    if (digit === undefined || BigInt.asIntN(64, digit) !== digit) return undefined
    total = BigInt.asIntN(32, total + digit * base)
    base = BigInt.asIntN(32, base * 60n)
  }
  return negative ? -total : total
}

function dropEmptyTail(parts: string[]): string[] {
  while (parts.length > 0 && parts.at(-1) === '') parts.pop()
  return parts
}

/** Parses like `Long.parseLong(text, radix)` without the range check: an optional sign, then digits of the radix. */
function parseUnboundedLong(text: string, radix: 2 | 8 | 10 | 16): bigint | undefined {
  const match = /^([-+]?)([0-9a-zA-Z]+)$/.exec(text)
  if (!match) return undefined
  const digitsPattern = { 2: /^[01]+$/, 8: /^[0-7]+$/, 10: /^[0-9]+$/, 16: /^[0-9a-fA-F]+$/ }[radix]
  if (!digitsPattern.test(match[2]!)) return undefined
  const prefix = { 2: '0b', 8: '0o', 10: '', 16: '0x' }[radix]
  const value = BigInt(prefix + match[2]!)
  return match[1] === '-' ? -value : value
}

/** Parses a floating-point number like SnakeYAML's constructor. Returns undefined if Java rejects the text. */
export function parseYamlFloat(text: string): number | undefined {
  let value = text.replaceAll('_', '')
  if (value === '') return undefined
  let sign = 1
  if (value[0] === '-' || value[0] === '+') {
    sign = value[0] === '-' ? -1 : 1
    value = value.slice(1)
  }
  const lower = value.toLowerCase()
  if (lower === '.inf') return sign * Number.POSITIVE_INFINITY
  if (lower === '.nan') return Number.NaN
  if (!value.includes(':')) {
    const number = parseJavaDouble(value)
    return number === undefined ? undefined : sign * number
  }
  let total = 0
  let base = 1
  for (const digits of dropEmptyTail(value.split(':')).reverse()) {
    const number = parseJavaDouble(digits)
    if (number === undefined) return undefined
    total += number * base
    base *= 60
  }
  return sign * total
}
