/** The constants that each native CQL type accepts. Where versions differ, a constant counts as valid. */
import type { CqlToken } from '../../../syntax/cql/lexer.ts'

type LiteralKind = 'string' | 'integer' | 'float' | 'boolean' | 'uuid' | 'hex' | 'duration'
type LiteralTests = { readonly [Kind in LiteralKind]?: (text: string) => boolean }

const always = () => true
const fitsBits = (bits: number) => (text: string) =>
  text.length < bits / 4 || (text.length < 100 && BigInt.asIntN(bits, BigInt(text)) === BigInt(text))
const isEmptyOrInteger = (text: string) => /^-?\d*$/.test(text)

function isDate(text: string): boolean {
  const [, year, month, day] = /^[+-]?(\d{1,9})-(\d\d?)-(\d\d?)$/.exec(text)?.map(Number) ?? []
  if (year === undefined) return isEmptyOrInteger(text)
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const days = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month! - 1] ?? 0
  return day! >= 1 && day! <= days
}

function isTimestamp(text: string): boolean {
  const [, month, day] = /^[+-]?\d{1,9}-(\d{1,9})-(\d{1,9})/.exec(text.trim())?.map(Number) ?? []
  if (month === undefined) return isEmptyOrInteger(text) || text.toLowerCase() === 'now'
  return month >= 1 && month <= 12 && day! >= 1 && day! <= 31
}

function isTime(text: string): boolean {
  const [, hour, minute, second] = /^(\d{1,9}):(\d{1,9}):(\d{1,9})/.exec(text.trim())?.map(Number) ?? []
  return hour === undefined ? isEmptyOrInteger(text) : hour < 24 && minute! < 60 && second! < 60
}

const testsByType: Readonly<Record<string, LiteralTests>> = {
  ascii: { string: text => !/[^\0-\x7f]/.test(text) },
  bigint: { integer: fitsBits(64) },
  blob: { hex: text => text.length % 2 === 0 },
  boolean: { boolean: always },
  counter: { integer: fitsBits(64) },
  date: { string: isDate, integer: always },
  decimal: { integer: always, float: text => /\d/.test(text) },
  double: { integer: always, float: always },
  duration: { duration: always, string: always, integer: always },
  float: { integer: always, float: always },
  inet: { string: always },
  int: { integer: fitsBits(32) },
  smallint: { integer: fitsBits(16) },
  text: { string: always },
  time: { string: isTime, integer: always },
  timestamp: { string: isTimestamp, integer: fitsBits(64) },
  timeuuid: { uuid: text => text[14] === '1' },
  tinyint: { integer: fitsBits(8) },
  uuid: { uuid: always },
  varchar: { string: always },
  varint: { integer: always },
}

function getLiteralKind({ kind, text }: CqlToken): LiteralKind {
  if (kind === 'word' && (text === 'true' || text === 'false')) return 'boolean'
  return kind === 'word' || kind === 'negative-constant' ? 'float' : (kind as LiteralKind)
}

export function validateNativeLiteral(token: CqlToken, typeName: string): 'wrong-type' | 'invalid-value' | undefined {
  const test = testsByType[typeName]?.[getLiteralKind(token)]
  if (!test) return 'wrong-type'
  return test(token.text) ? undefined : 'invalid-value'
}

export const numericTypes: ReadonlySet<string> = new Set(
  'bigint counter decimal double float int smallint tinyint varint'.split(' '),
)

/** Cassandra assigns the result of a function to another type if that can read its bytes. A blob can read any. */
const compatibleTypes: Readonly<Record<string, readonly string[]>> = {
  timeuuid: ['uuid'],
  timestamp: ['bigint', 'varint', 'counter'],
  bigint: ['timestamp', 'time', 'varint', 'counter'],
}

export const canAssignResult = (result: string, typeName: string): boolean =>
  result === typeName || typeName === 'blob' || compatibleTypes[result]?.includes(typeName) === true
