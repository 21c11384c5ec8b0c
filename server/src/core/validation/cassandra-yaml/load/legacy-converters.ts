/**
 * Converts the values of old setting names to those of their replacements. A table reproduces the converters of
 * Cassandra's `@Replaces` annotation, with the units that the old names implied.
 */

import { listSeriesSince } from '../../../catalog/cassandra-version.ts'
import {
  createQuantity,
  findQuantityType,
  parseQuantity,
  type Quantity,
  type QuantityError,
  type QuantityKind,
  type QuantityType,
  toBaseAmount,
} from '../../../catalog/quantity.ts'
import {
  findConfigClassProperty,
  getSettingsCatalog,
  type ResolvedSettingSchema,
  rootConfigClass,
} from '../../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { err, ok, type Result } from '../../../control-flow/result.ts'
import { isLoadedQuantity, type LoadedSettingValue, toLoadedQuantity } from './loaded-value.ts'

interface Converter {
  /** The unit of a number under the old name. */
  readonly unit?: string
  /** A factor that is applied to the number first. */
  readonly multiplier?: number
  /** The numbers that mean "no value": −1, or any negative number. */
  readonly nullWhen?: 'minus-one' | 'negative'
  /** Negative numbers count as zero. */
  readonly negativeIsZero?: true
  /** The old value is a string that holds either an integer in `unit` or a quantity. */
  readonly isString?: true
  /** The reverse conversion turns null into −1, so Cassandra rejects an empty value even if the new name allows one. */
  readonly reportsNullAsMinusOne?: true
  /** The old threshold included the system keyspaces. */
  readonly subtractsSystemKeyspaces?: true
  /** A bug in Cassandra makes the conversion fail for every value, so the node does not start. */
  readonly alwaysFails?: true
}

const converters: { readonly [name: string]: Converter } = {
  IDENTITY: {},
  INTEGER_PRIMITIVE_LONG: {},
  MILLIS_DURATION_LONG: { unit: 'ms' },
  MILLIS_DURATION_INT: { unit: 'ms' },
  MILLIS_DURATION_DOUBLE: { unit: 'ms' },
  MILLIS_CUSTOM_DURATION: { unit: 'ms', nullWhen: 'minus-one', reportsNullAsMinusOne: true },
  SECONDS_DURATION: { unit: 's' },
  NEGATIVE_SECONDS_DURATION: { unit: 's', negativeIsZero: true },
  SECONDS_CUSTOM_DURATION: { unit: 's', isString: true },
  MINUTES_CUSTOM_DURATION: { unit: 'm', nullWhen: 'minus-one', reportsNullAsMinusOne: true },
  MEBIBYTES_DATA_STORAGE_LONG: { unit: 'MiB' },
  MEBIBYTES_DATA_STORAGE_INT: { unit: 'MiB' },
  NEGATIVE_MEBIBYTES_DATA_STORAGE_INT: { unit: 'MiB', nullWhen: 'negative', reportsNullAsMinusOne: true },
  KIBIBYTES_DATASTORAGE: { unit: 'KiB' },
  BYTES_DATASTORAGE: { unit: 'B' },
  BYTES_CUSTOM_DATASTORAGE: { unit: 'B', nullWhen: 'minus-one' },
  LONG_BYTES_DATASTORAGE_MEBIBYTES_INT: { unit: 'MiB' },
  LONG_BYTES_DATASTORAGE_MEBIBYTES_DATASTORAGE: {},
  MEBIBYTES_PER_SECOND_DATA_RATE: { unit: 'MiB/s' },
  MEGABITS_TO_BYTES_PER_SECOND_DATA_RATE: { unit: 'B/s', multiplier: 125000 },
  KEYSPACE_COUNT_THRESHOLD_TO_GUARDRAIL: { subtractsSystemKeyspaces: true },
  // Counts the system tables before a partitioner is set, and therefore fails for every value.
  TABLE_COUNT_THRESHOLD_TO_GUARDRAIL: { alwaysFails: true },
}

export interface LegacySettingConverter extends Converter {
  readonly name: string
}

export function findLegacyConverter(name: string | undefined): LegacySettingConverter | undefined {
  return name !== undefined && Object.hasOwn(converters, name) ? { name, ...converters[name]! } : undefined
}

/** The unit that an old setting name implies for a plain number. */
export interface LegacySettingUnit {
  readonly kind: QuantityKind
  /** For example `ms`, `MiB` or `Mbit/s`. */
  readonly unit: string
  /** The size of one unit in milliseconds, bytes or bytes per second. */
  readonly amount: number
}

/**
 * Returns the unit that an old name has according to its converter in the same version. Undefined for a name without a
 * unit.
 */
export function findLegacyConverterUnit({ renamed, property }: ResolvedSettingSchema): LegacySettingUnit | undefined {
  const converter = findLegacyConverter(renamed?.converter)
  const type = findQuantityType(property.type)
  if (!converter?.unit || !type) return undefined
  const { unit, multiplier = 1 } = converter
  return {
    kind: type.kind,
    unit: multiplier === 125000 ? 'Mbit/s' : unit,
    amount: toBaseAmount(1n, unit, type.kind) * multiplier,
  }
}

/** Returns the largest number under an old name that fits the type of the new setting. Undefined without a unit. */
export function findLegacyMaximum(resolved: ResolvedSettingSchema): bigint | undefined {
  const unit = findLegacyConverterUnit(resolved)
  const type = findQuantityType(resolved.property.type)
  if (!unit || !type) return undefined
  const ratio = Math.round(unit.amount / toBaseAmount(1n, type.minUnit, type.kind))
  return ratio < 1 ? undefined : (type.bound - 1n) / BigInt(ratio)
}

/**
 * Returns the unit of an old name, from its converter in 4.1 or later. Before 4.1, only the name indicates the unit.
 */
export function findLegacyUnit(name: string): LegacySettingUnit | undefined {
  for (const series of listSeriesSince('4.1')) {
    const match = findConfigClassProperty(series, rootConfigClass, name)
    const unit = match && findLegacyConverterUnit(match)
    if (unit) return unit
  }
  return undefined
}

/** Checks whether an old name has a non-null default, in which case Cassandra rejects an empty value. */
export function hasLegacyDefault(converter: string, defaultValue: unknown): boolean {
  return defaultValue !== undefined || findLegacyConverter(converter)?.reportsNullAsMinusOne === true
}

export type LegacyConversionResult = Result<LoadedSettingValue, QuantityError | 'never-converted'>

/** Converts the loaded value of an old name to a value of the new setting, whose Java type is `type`. */
export function convertLegacySettingValue(
  value: LoadedSettingValue,
  converterName: string | undefined,
  type: string,
  series: VersionSeries,
): LegacyConversionResult {
  const converter = findLegacyConverter(converterName)
  if (converter?.alwaysFails) return err('never-converted')
  if (converter?.subtractsSystemKeyspaces && typeof value === 'number')
    return ok(value - (getSettingsCatalog(series).words.systemKeyspaces ?? 0))
  const targetType = findQuantityType(type)
  if (!converter || !targetType) return ok(value)
  if (isLoadedQuantity(value))
    return toConversion(createQuantity(roundLikeJava(value.amount), baseUnits[targetType.kind], targetType))
  if (typeof value === 'number') return convertNumber(value, converter, targetType)
  if (typeof value !== 'string' || !converter.isString) return ok(value)
  return /^[+-]?\d{1,19}$/.test(value)
    ? convertNumber(Number(value), converter, targetType)
    : toConversion(parseQuantity(value, targetType))
}

/** The units that amounts are expressed in. */
const baseUnits: { readonly [K in QuantityKind]: string } = { duration: 'ms', storage: 'B', rate: 'B/s' }

/** Converts a plain number in the unit of the old name. */
function convertNumber(number: number, converter: Converter, targetType: QuantityType): LegacyConversionResult {
  if ((converter.nullWhen === 'minus-one' && number === -1) || (converter.nullWhen === 'negative' && number < 0))
    return ok(null)
  const clamped = Number.isNaN(number) || (converter.negativeIsZero && number < 0) ? 0 : number
  return toConversion(
    createQuantity(
      roundLikeJava(clamped * (converter.multiplier ?? 1)),
      converter.unit ?? targetType.minUnit,
      targetType,
    ),
  )
}

function toConversion(result: Result<Quantity, QuantityError>): LegacyConversionResult {
  return result.ok ? ok(toLoadedQuantity(result.value)) : result
}

const minLong = -9223372036854775808n
const maxLong = 9223372036854775807n

/** Rounds like Java's `Math.round(double)`, which clamps infinity to the range of a long. */
function roundLikeJava(number: number): bigint {
  if (!Number.isFinite(number)) return number > 0 ? maxLong : minLong
  return BigInt(Math.round(number))
}
