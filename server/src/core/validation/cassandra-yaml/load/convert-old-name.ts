/**
 * Values of old names become values of new ones: the converters of the `@Replaces` annotation, as a table. Units are
 * those that the old names implied.
 */

import {
  amountOf,
  makeQuantity,
  parseQuantity as parseText,
  type Quantity,
  type QuantityKind,
  type QuantityProblem,
  type QuantityType,
  quantityType,
} from '../../../catalog/quantity.ts'
import { linesSince } from '../../../catalog/release.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { catalogueOf, type FoundProperty, findProperty, topClass } from '../../../catalog/settings-catalogue.ts'
import { err, ok, type Result } from '../../../control-flow/result.ts'
import { isQuantity, type LoadedValue, loadedQuantity } from './loaded-value.ts'

interface Converter {
  /** Unit of the old name's number. */
  readonly unit?: string
  /** Multiplies the number first. */
  readonly times?: number
  /** −1, or any negative number, means no value. */
  readonly none?: 'minus-one' | 'negative'
  /** Negative numbers count as zero. */
  readonly negativeIsZero?: true
  /** A text: a whole number in this unit, or a quantity. */
  readonly text?: true
  /**
   * Asked for its old value, it answers −1 for none: so an empty value is refused even where the new name allows it.
   */
  readonly showsNone?: true
  /** The old threshold counted the system's keyspaces in. */
  readonly lessSystemKeyspaces?: true
  /** The release cannot convert any value: a bug of its own, and a start that fails. */
  readonly alwaysFails?: true
}

const converters: { readonly [name: string]: Converter } = {
  IDENTITY: {},
  INTEGER_PRIMITIVE_LONG: {},
  MILLIS_DURATION_LONG: { unit: 'ms' },
  MILLIS_DURATION_INT: { unit: 'ms' },
  MILLIS_DURATION_DOUBLE: { unit: 'ms' },
  MILLIS_CUSTOM_DURATION: { unit: 'ms', none: 'minus-one', showsNone: true },
  SECONDS_DURATION: { unit: 's' },
  NEGATIVE_SECONDS_DURATION: { unit: 's', negativeIsZero: true },
  SECONDS_CUSTOM_DURATION: { unit: 's', text: true },
  MINUTES_CUSTOM_DURATION: { unit: 'm', none: 'minus-one', showsNone: true },
  MEBIBYTES_DATA_STORAGE_LONG: { unit: 'MiB' },
  MEBIBYTES_DATA_STORAGE_INT: { unit: 'MiB' },
  NEGATIVE_MEBIBYTES_DATA_STORAGE_INT: { unit: 'MiB', none: 'negative', showsNone: true },
  KIBIBYTES_DATASTORAGE: { unit: 'KiB' },
  BYTES_DATASTORAGE: { unit: 'B' },
  BYTES_CUSTOM_DATASTORAGE: { unit: 'B', none: 'minus-one' },
  LONG_BYTES_DATASTORAGE_MEBIBYTES_INT: { unit: 'MiB' },
  LONG_BYTES_DATASTORAGE_MEBIBYTES_DATASTORAGE: {},
  MEBIBYTES_PER_SECOND_DATA_RATE: { unit: 'MiB/s' },
  MEGABITS_TO_BYTES_PER_SECOND_DATA_RATE: { unit: 'B/s', times: 125000 },
  KEYSPACE_COUNT_THRESHOLD_TO_GUARDRAIL: { lessSystemKeyspaces: true },
  // Counts the system's tables before a partitioner is set, and fails whatever the value.
  TABLE_COUNT_THRESHOLD_TO_GUARDRAIL: { alwaysFails: true },
}

export interface ConverterShape extends Converter {
  readonly name: string
}

export function converterOf(name: string | undefined): ConverterShape | undefined {
  return name !== undefined && Object.hasOwn(converters, name) ? { name, ...converters[name]! } : undefined
}

/** What a plain number under an old name counts. */
export interface PlainUnit {
  readonly kind: QuantityKind
  /** `ms`, `MiB`, `Mbit/s`. */
  readonly unit: string
  /** One of it in milliseconds, bytes or bytes a second. */
  readonly amount: number
}

/** By the converter that the line itself gives an old name; undefined for names without a unit. */
export function unitOfConverter({ renamed, property }: FoundProperty): PlainUnit | undefined {
  const converter = converterOf(renamed?.converter)
  const type = quantityType(property.type)
  if (!converter?.unit || !type) return undefined
  const { unit, times = 1 } = converter
  return { kind: type.kind, unit: times === 125000 ? 'Mbit/s' : unit, amount: amountOf(1n, unit, type.kind) * times }
}

/** By the converter that a later line gives it: before 4.1 the name itself says what its number counts. */
export function unitOfOldName(name: string): PlainUnit | undefined {
  for (const line of linesSince('4.1')) {
    const found = findProperty(line, topClass, name)
    const unit = found && unitOfConverter(found)
    if (unit) return unit
  }
  return undefined
}

/** Whether the old name shows a value, so that an empty one is refused. */
export function nullOfOldName(converter: string, defaultValue: unknown): boolean {
  return defaultValue !== undefined || converterOf(converter)?.showsNone === true
}

export type Converted = Result<LoadedValue, QuantityProblem | 'never-converted'>

/** A loaded value of an old name as the new name's; `type` is the new name's type. */
export function convertOldValue(
  value: LoadedValue,
  converterName: string | undefined,
  type: string,
  line: ReleaseLine,
): Converted {
  const converter = converterOf(converterName)
  if (converter?.alwaysFails) return err('never-converted')
  if (converter?.lessSystemKeyspaces && typeof value === 'number')
    return ok(value - (catalogueOf(line).words.systemKeyspaces ?? 0))
  const wanted = quantityType(type)
  if (!converter || !wanted) return ok(value)
  if (isQuantity(value)) return asConverted(makeQuantity(javaRound(value.amount), baseUnits[wanted.kind], wanted))
  if (typeof value === 'number') return convertNumber(value, converter, wanted)
  if (typeof value !== 'string' || !converter.text) return ok(value)
  return /^[+-]?\d{1,19}$/.test(value)
    ? convertNumber(Number(value), converter, wanted)
    : asConverted(parseText(value, wanted))
}

/** Units that amounts are counted in. */
const baseUnits: { readonly [K in QuantityKind]: string } = { duration: 'ms', storage: 'B', rate: 'B/s' }

/** A plain number in the unit of the old name. */
function convertNumber(number: number, converter: Converter, wanted: QuantityType): Converted {
  if ((converter.none === 'minus-one' && number === -1) || (converter.none === 'negative' && number < 0))
    return ok(null)
  const counted = Number.isNaN(number) || (converter.negativeIsZero && number < 0) ? 0 : number
  return asConverted(makeQuantity(javaRound(counted * (converter.times ?? 1)), converter.unit ?? wanted.least, wanted))
}

function asConverted(made: Result<Quantity, QuantityProblem>): Converted {
  return made.ok ? ok(loadedQuantity(made.value)) : made
}

const longMinimum = -9223372036854775808n
const longMaximum = 9223372036854775807n

/** Java's `Math.round(double)`: what is beyond a long becomes the last long. */
function javaRound(number: number): bigint {
  if (!Number.isFinite(number)) return number > 0 ? longMaximum : longMinimum
  return BigInt(Math.round(number))
}
