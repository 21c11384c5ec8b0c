/**
 * Serializes partition keys as Cassandra does. A single column is just its bytes. In a composite key, each column has a
 * two-byte length before it and a zero byte after it.
 */
import { sumBy } from '../../collections/lists.ts'

export const partitionKeyTypes = [
  'ascii',
  'bigint',
  'blob',
  'boolean',
  'date',
  'decimal',
  'double',
  'float',
  'inet',
  'int',
  'smallint',
  'text',
  'time',
  'timestamp',
  'timeuuid',
  'tinyint',
  'uuid',
  'varchar',
  'varint',
] as const
export type PartitionKeyType = (typeof partitionKeyTypes)[number]

export interface PartitionKeyColumn {
  readonly type: PartitionKeyType
  /**
   * The value as cqlsh accepts it, without quotes: `42`, `2024-02-29`, `0x00ff`. A timestamp is in milliseconds or an
   * ISO date, in UTC unless it has a time zone.
   */
  readonly value: string
}

export type SerializedPartitionKey =
  { readonly kind: 'bytes'; readonly bytes: Uint8Array } | { readonly kind: 'refused'; readonly reason: string }

export function isPartitionKeyType(text: string): text is PartitionKeyType {
  return (partitionKeyTypes as readonly string[]).includes(text)
}

export function serializePartitionKey(columns: readonly PartitionKeyColumn[]): SerializedPartitionKey {
  const parts: Uint8Array[] = []
  for (const column of columns) {
    const part = serializePartitionKeyColumn(column)
    if (part.kind === 'refused') return part
    parts.push(part.bytes)
  }
  if (parts.length === 1) return { kind: 'bytes', bytes: parts[0]! }
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length + 3, 0))
  let offset = 0
  for (const part of parts) {
    if (part.length > 0xffff)
      return reject(`A column of a composite partition key has ${part.length} bytes, but the maximum is 65535.`)
    bytes[offset++] = part.length >> 8
    bytes[offset++] = part.length & 255
    bytes.set(part, offset)
    offset += part.length + 1
  }
  return { kind: 'bytes', bytes }
}

function reject(reason: string): { readonly kind: 'refused'; readonly reason: string } {
  return { kind: 'refused', reason }
}

export function serializePartitionKeyColumn({ type, value }: PartitionKeyColumn): SerializedPartitionKey {
  const bytes = serializers[type](value)
  return bytes ? { kind: 'bytes', bytes } : reject(`${JSON.stringify(value)} is not a valid ${type} value.`)
}

const serializers: { readonly [T in PartitionKeyType]: (value: string) => Uint8Array | undefined } = {
  ascii: value => ([...value].every(c => c.codePointAt(0)! < 128) ? encodeJavaUtf8(value) : undefined),
  text: encodeJavaUtf8,
  varchar: encodeJavaUtf8,
  blob: value => parseHex(/^0x/i.test(value) ? value.slice(2) : value),
  boolean: value => (/^(?:true|false)$/i.test(value) ? Uint8Array.of(/^t/i.test(value) ? 1 : 0) : undefined),
  tinyint: value => serializeInteger(value, 1),
  smallint: value => serializeInteger(value, 2),
  int: value => serializeInteger(value, 4),
  bigint: value => serializeInteger(value, 8),
  varint: value => (/^[+-]?\d+$/.test(value) ? toTwosComplement(BigInt(value.replace('+', ''))) : undefined),
  decimal: serializeDecimal,
  float: value => serializeFloat(value, 4),
  double: value => serializeFloat(value, 8),
  uuid: value => (uuidPattern.test(value) ? parseHex(value.replaceAll('-', '')) : undefined),
  timeuuid: value => (uuidPattern.test(value) && value[14] === '1' ? parseHex(value.replaceAll('-', '')) : undefined),
  timestamp: serializeTimestamp,
  date: serializeDate,
  time: serializeTime,
  inet: serializeInet,
}

const uuidPattern = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i

/** Encodes text as UTF-8. A lone surrogate becomes a question mark, as in Java. */
export function encodeJavaUtf8(text: string): Uint8Array {
  const bytes: number[] = []
  for (const character of text) {
    const code = character.codePointAt(0)!
    if (code < 0x80) bytes.push(code)
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63))
    else if (code >= 0xd800 && code < 0xe000) bytes.push(63)
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63))
    else bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63))
  }
  return Uint8Array.from(bytes)
}

function parseHex(text: string): Uint8Array | undefined {
  if (text.length % 2 === 1 || !/^[0-9a-f]*$/i.test(text)) return undefined
  return Uint8Array.from({ length: text.length / 2 }, (_, i) => Number.parseInt(text.slice(2 * i, 2 * i + 2), 16))
}

function toBigEndian(value: bigint, width: number): Uint8Array {
  const bytes = new Uint8Array(width)
  for (let i = width - 1, rest = value; i >= 0; i--, rest >>= 8n) bytes[i] = Number(rest & 255n)
  return bytes
}

function serializeInteger(text: string, width: number): Uint8Array | undefined {
  if (!/^[+-]?\d{1,40}$/.test(text)) return undefined
  const value = BigInt(text.replace('+', ''))
  return BigInt.asIntN(width * 8, value) === value ? toBigEndian(value, width) : undefined
}

/** Returns the shortest two's complement representation, like java.math.BigInteger.toByteArray. */
function toTwosComplement(value: bigint): Uint8Array {
  const size = (value < 0n ? -value - 1n : value).toString(16).length
  let width = Math.max(1, Math.ceil(size / 2))
  if (BigInt.asIntN(width * 8, value) !== value) width++
  return toBigEndian(value, width)
}

function serializeDecimal(text: string): Uint8Array | undefined {
  const match = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,9}))?$/.exec(text)
  if (!match) return undefined
  const whole = match[2] ?? ''
  const fraction = match[3] ?? ''
  if (whole + fraction === '') return undefined
  const unscaled = BigInt(whole + fraction) * (match[1] === '-' ? -1n : 1n)
  const scale = fraction.length - Number(match[4] ?? 0)
  if (BigInt.asIntN(32, BigInt(scale)) !== BigInt(scale)) return undefined
  const digits = toTwosComplement(unscaled)
  const bytes = new Uint8Array(4 + digits.length)
  bytes.set(toBigEndian(BigInt(scale), 4))
  bytes.set(digits, 4)
  return bytes
}

function serializeFloat(text: string, width: 4 | 8): Uint8Array | undefined {
  const number = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?[fFdD]?$/.test(text)
    ? Number(text.replace(/[fFdD]$/, ''))
    : specialFloats[text]
  if (number === undefined) return undefined
  const view = new DataView(new ArrayBuffer(width))
  if (Number.isNaN(number)) view.setUint16(0, width === 4 ? 0x7fc0 : 0x7ff8)
  else if (width === 4) view.setFloat32(0, number)
  else view.setFloat64(0, number)
  return new Uint8Array(view.buffer)
}

const specialFloats: { readonly [text: string]: number } = {
  NaN: Number.NaN,
  Infinity: Infinity,
  '+Infinity': Infinity,
  '-Infinity': -Infinity,
}

const millisecondsPerDay = 86_400_000n

/** Serializes a timestamp as 8 bytes of milliseconds since 1970. A date without a time zone is taken as UTC. */
function serializeTimestamp(text: string): Uint8Array | undefined {
  if (/^[+-]?\d{5,}$/.test(text) || /^[+-]?\d{1,3}$/.test(text)) return serializeInteger(text, 8)

  // A date is `2024-05-01`, with an optional time and zone as in `2024-05-01 12:30:00.5+02:00`.
  const match =
    /^([+-]?\d{4,})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)?(?:\s*(Z|[+-]\d\d(?::?\d\d)?))?$/.exec(
      text,
    )
  if (!match) return serializeInteger(text, 8)

  const days = toEpochDays(match[1]!, match[2]!, match[3]!)
  if (days === undefined) return undefined
  const [hours, minutes, seconds] = [Number(match[4] ?? 0), Number(match[5] ?? 0), Number(match[6] ?? 0)]
  if (hours > 23 || minutes > 59 || seconds > 59) return undefined

  const zone = match[8] && match[8] !== 'Z' ? match[8].replace(':', '') : '+0000'
  const offset = (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3, 5) || 0)) * (zone[0] === '-' ? -1 : 1)
  // The fraction `.5` is 500 milliseconds. Digits after the third are dropped.
  const milliseconds =
    ((hours * 60 + minutes - offset) * 60 + seconds) * 1000 + Number((match[7] ?? '').padEnd(3, '0').slice(0, 3))
  return toBigEndian(BigInt(days) * millisecondsPerDay + BigInt(milliseconds), 8)
}

/** Returns the days since 1970-01-01 in the proleptic Gregorian calendar, or undefined for an invalid date. */
function toEpochDays(year: string, month: string, day: string): number | undefined {
  const [y, m, d] = [Number(year), Number(month), Number(day)]
  const isLeapYear = (y % 4 === 0 && y % 100 !== 0) || y % 400 === 0
  const monthLengths = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
  if (m < 1 || m > 12 || d < 1 || d > monthLengths[m - 1]!) return undefined
  const shifted = m <= 2 ? y - 1 : y
  const era = Math.floor(shifted / 400)
  const yearOfEra = shifted - era * 400
  const dayOfYear = Math.floor((153 * (m + (m > 2 ? -3 : 9)) + 2) / 5) + d - 1
  return era * 146_097 + yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear - 719_468
}

function serializeDate(text: string): Uint8Array | undefined {
  const match = /^([+-]?\d{4,7})-(\d\d)-(\d\d)$/.exec(text)
  if (!match) return /^\d+$/.test(text) && BigInt(text) < 1n << 32n ? toBigEndian(BigInt(text), 4) : undefined
  const days = toEpochDays(match[1]!, match[2]!, match[3]!)
  return days === undefined ? undefined : toBigEndian(BigInt(days) + (1n << 31n), 4)
}

function serializeTime(text: string): Uint8Array | undefined {
  const match = /^(\d{1,2}):(\d\d):(\d\d)(?:\.(\d{1,9}))?$/.exec(text)
  if (!match)
    return /^\d+$/.test(text) && BigInt(text) < millisecondsPerDay * 1_000_000n
      ? toBigEndian(BigInt(text), 8)
      : undefined
  const [hours, minutes, seconds] = [Number(match[1]), Number(match[2]), Number(match[3])]
  if (hours > 23 || minutes > 59 || seconds > 59) return undefined
  return toBigEndian(
    BigInt((hours * 60 + minutes) * 60 + seconds) * 1_000_000_000n + BigInt((match[4] ?? '').padEnd(9, '0')),
    8,
  )
}

function serializeInet(text: string): Uint8Array | undefined {
  if (!text.includes(':')) return parseIpv4Bytes(text)
  const last = text.slice(text.lastIndexOf(':') + 1)
  const tail = last.includes('.') ? parseIpv4Bytes(last) : undefined
  if (last.includes('.') && !tail) return undefined
  const formatGroup = (high: number, low: number) => (high * 256 + low).toString(16)
  const groupsText = tail
    ? `${text.slice(0, text.length - last.length)}${formatGroup(tail[0]!, tail[1]!)}:${formatGroup(tail[2]!, tail[3]!)}`
    : text
  const halves = groupsText.split('::')
  if (halves.length > 2) return undefined
  const groups = halves.map(half => (half === '' ? [] : half.split(':')))
  const groupCount = sumBy(groups, half => half.length)
  if (halves.length === 1 ? groupCount !== 8 : groupCount > 7) return undefined
  const allGroups =
    halves.length === 1 ? groups[0]! : [...groups[0]!, ...new Array<string>(8 - groupCount).fill('0'), ...groups[1]!]
  if (!allGroups.every(group => /^[0-9a-f]{1,4}$/i.test(group))) return undefined
  const bytes = Uint8Array.from(
    allGroups.flatMap(group => [Number.parseInt(group, 16) >> 8, Number.parseInt(group, 16) & 255]),
  )
  // java.net.InetAddress turns an IPv4-mapped address into an IPv4 one.
  return bytes.subarray(0, 10).every(b => b === 0) && bytes[10] === 255 && bytes[11] === 255 ? bytes.slice(12) : bytes
}

function parseIpv4Bytes(text: string): Uint8Array | undefined {
  const parts = text.split('.')
  return parts.length === 4 && parts.every(part => /^\d{1,3}$/.test(part) && Number(part) < 256)
    ? Uint8Array.from(parts.map(Number))
    : undefined
}
