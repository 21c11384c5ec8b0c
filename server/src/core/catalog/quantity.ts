/**
 * Parser for durations, data sizes and data rates with units, as in Cassandra 4.1 and later.
 *
 * It reproduces the case-sensitive units, and the minimum unit and upper bound of each type.
 */
import { err, ok, type Result } from '../control-flow/result.ts'

export type QuantityKind = 'duration' | 'storage' | 'rate'

export interface QuantityType {
  readonly kind: QuantityKind
  /** The smallest accepted unit, which is also the unit of `bound`. */
  readonly minUnit: string
  /** The exclusive upper bound, in `minUnit`. */
  readonly bound: bigint
}

export interface Quantity {
  readonly kind: QuantityKind
  readonly quantity: bigint
  readonly unit: string
  /** The value in milliseconds, bytes or bytes per second. Units below a millisecond give fractions. */
  readonly amount: number
}

const maxLong = 9223372036854775807n
const maxInt = 2147483647n

/** The accepted values of each of Cassandra's quantity classes. */
const quantityTypes: { readonly [type: string]: QuantityType } = {
  // Some versions declare a setting with the abstract base class as its type, which cannot be instantiated.
  'DurationSpec.LongNanosecondsBound': { kind: 'duration', minUnit: 'ns', bound: maxLong },
  'DurationSpec.LongMicrosecondsBound': { kind: 'duration', minUnit: 'us', bound: maxLong },
  'DurationSpec.LongMillisecondsBound': { kind: 'duration', minUnit: 'ms', bound: maxLong },
  'DurationSpec.LongSecondsBound': { kind: 'duration', minUnit: 's', bound: maxLong },
  'DurationSpec.IntMillisecondsBound': { kind: 'duration', minUnit: 'ms', bound: maxInt },
  'DurationSpec.IntSecondsBound': { kind: 'duration', minUnit: 's', bound: maxInt },
  'DurationSpec.IntMinutesBound': { kind: 'duration', minUnit: 'm', bound: maxInt },
  'DataStorageSpec.LongBytesBound': { kind: 'storage', minUnit: 'B', bound: maxLong },
  'DataStorageSpec.IntBytesBound': { kind: 'storage', minUnit: 'B', bound: maxInt },
  'DataStorageSpec.IntKibibytesBound': { kind: 'storage', minUnit: 'KiB', bound: maxInt },
  'DataStorageSpec.LongMebibytesBound': { kind: 'storage', minUnit: 'MiB', bound: maxLong },
  'DataStorageSpec.IntMebibytesBound': { kind: 'storage', minUnit: 'MiB', bound: maxInt },
  'DataRateSpec.LongBytesPerSecondBound': { kind: 'rate', minUnit: 'B/s', bound: maxLong },
}

/** The size of each unit in nanoseconds, bytes or bytes per second, in ascending order. */
const unitSizes: { readonly [K in QuantityKind]: { readonly [unit: string]: bigint } } = {
  duration: { ns: 1n, us: 1000n, ms: 1000000n, s: 1000000000n, m: 60000000000n, h: 3600000000000n, d: 86400000000000n },
  storage: { B: 1n, KiB: 1024n, MiB: 1048576n, GiB: 1073741824n },
  rate: { 'B/s': 1n, 'KiB/s': 1024n, 'MiB/s': 1048576n },
}
// In Java, `$` also matches before one trailing line break.
const quantityPatterns: { readonly [K in QuantityKind]: RegExp } = {
  duration: /^(\d+)(d|h|s|ms|us|µs|ns|m)(?:\r\n|[\n\r\x85\u2028\u2029])?$/,
  storage: /^(\d+)(GiB|MiB|KiB|B)(?:\r\n|[\n\r\x85\u2028\u2029])?$/,
  rate: /^(\d+)(MiB\/s|KiB\/s|B\/s)(?:\r\n|[\n\r\x85\u2028\u2029])?$/,
}

export function findQuantityType(type: string): QuantityType | undefined {
  return Object.hasOwn(quantityTypes, type) ? quantityTypes[type] : undefined
}

/** Returns all units of a kind, in ascending order. */
export function listQuantityUnits(kind: QuantityKind): readonly string[] {
  return Object.keys(unitSizes[kind])
}

/** Returns the units that a type accepts, in ascending order. */
export function listAcceptedQuantityUnits(type: QuantityType): readonly string[] {
  const units = listQuantityUnits(type.kind)
  return units.slice(units.indexOf(type.minUnit))
}

export type QuantityError = 'grammar' | 'unit-too-small' | 'too-large' | 'negative'

/** Parses a quantity such as `10s`. */
export function parseQuantity(text: string, type: QuantityType): Result<Quantity, QuantityError> {
  const match = quantityPatterns[type.kind].exec(text)
  if (!match) return err('grammar')
  const quantity = BigInt(match[1]!)
  if (quantity > maxLong) return err('too-large')
  return createQuantity(quantity, match[2] === 'µs' ? 'us' : match[2]!, type)
}

/** Checks an amount in a known unit against the limits of its type. */
export function createQuantity(quantity: bigint, unit: string, type: QuantityType): Result<Quantity, QuantityError> {
  const sizes = unitSizes[type.kind]
  const size = sizes[unit]!
  const minUnitSize = sizes[type.minUnit]!
  if (size < minUnitSize && type.kind !== 'rate') return err('unit-too-small')
  if (quantity < 0n) return err('negative')
  if ((quantity * size) / minUnitSize >= type.bound) return err('too-large')
  return ok({ kind: type.kind, quantity, unit, amount: toBaseAmount(quantity, unit, type.kind) })
}

/** Converts a quantity to milliseconds, bytes or bytes per second. */
export function toBaseAmount(quantity: bigint, unit: string, kind: QuantityKind): number {
  const size = unitSizes[kind][unit]!
  return kind === 'duration' ? Number(quantity * size) / 1e6 : Number(quantity * size)
}

/**
 * Formats an amount (milliseconds, bytes or bytes per second) in the largest unit that gives an integer, but no smaller
 * than the type's minimum unit.
 */
export function formatQuantity(amount: number, type: QuantityType): string {
  const base = type.kind === 'duration' ? BigInt(Math.round(amount * 1e6)) : BigInt(Math.round(amount))
  const sizes = unitSizes[type.kind]
  for (const unit of [...listAcceptedQuantityUnits(type)].reverse()) {
    const size = sizes[unit]!
    if (base !== 0n && base % size === 0n) return `${base / size}${unit}`
  }
  return `${base / sizes[type.minUnit]!}${type.minUnit}`
}
