/**
 * Suggestions for a duration, size or rate that Cassandra cannot parse: the same amount in a form that it accepts.
 *
 * Bits and bytes are kept apart. If a unit could be either, there is no suggestion.
 */
import { formatQuantity, type QuantityError, type QuantityType } from '../../catalog/quantity.ts'
import { listSettingAliases } from '../../catalog/settings-catalog.ts'
import { findLegacyUnit } from '../../validation/cassandra-yaml/load/legacy-converters.ts'

/**
 * Suggests valid text for a quantity, or returns undefined if the intent is unclear. A bare number is read in the unit
 * of the legacy name of `setting`.
 */
export function suggestQuantityCorrection(
  text: string,
  type: QuantityType,
  setting: string,
  error: QuantityError,
): string | undefined {
  const match = /^(\d{1,15})\s*([a-zA-Zµ]*)(\/s(?:ec)?)?$/.exec(text.trim())
  if (!match) return undefined
  const [, digits = '', unit = '', perSecond = ''] = match
  const number = Number(digits)
  if (unit === '') return suggestForBareNumber(number, type, setting)
  if (type.kind === 'duration') return perSecond === '' ? suggestDuration(number, unit, type, error) : undefined
  if (error !== 'grammar') return undefined
  if (type.kind === 'rate') return suggestRate(number, unit, type)
  const storageUnit = storageUnits[unit.toLowerCase()]
  return storageUnit === undefined || perSecond !== '' ? undefined : `${digits}${storageUnit}`
}

function suggestForBareNumber(number: number, type: QuantityType, setting: string): string | undefined {
  const legacyUnitSize = listSettingAliases(setting)
    .map(name => findLegacyUnit(name)?.amount)
    .find(size => size !== undefined)
  return legacyUnitSize === undefined ? undefined : formatQuantity(number * legacyUnitSize, type)
}

const durationUnits: { [unit: string]: { readonly symbol: string; readonly millis: number } } = {}
for (const [symbol, millis, ...spellings] of [
  ['ns', 1e-6],
  ['us', 1e-3, 'µs'],
  ['ms', 1, 'msec', 'millis'],
  ['s', 1e3, 'sec', 'secs', 'seconds'],
  ['m', 6e4, 'min', 'mins', 'minutes'],
  ['h', 36e5, 'hour', 'hours'],
  ['d', 864e5, 'day', 'days'],
] as const)
  for (const spelling of [symbol, ...spellings]) durationUnits[spelling] = { symbol, millis }

function suggestDuration(number: number, unit: string, type: QuantityType, error: QuantityError): string | undefined {
  const durationUnit = unit === 'M' ? undefined : durationUnits[unit.toLowerCase()]
  if (durationUnit === undefined || error === 'too-large') return undefined
  if (error !== 'unit-too-small') return `${number}${durationUnit.symbol}`
  const minUnitMillis = durationUnits[type.minUnit]!.millis
  return formatQuantity(Math.max(1, Math.round((number * durationUnit.millis) / minUnitMillis)) * minUnitMillis, type)
}

const storageUnits: { readonly [unit: string]: string } = {
  b: 'B',
  byte: 'B',
  bytes: 'B',
  k: 'KiB',
  kb: 'KiB',
  kib: 'KiB',
  m: 'MiB',
  mb: 'MiB',
  mib: 'MiB',
  g: 'GiB',
  gb: 'GiB',
  gib: 'GiB',
}

const siMultipliers: { readonly [prefix: string]: number } = { k: 1e3, m: 1e6, g: 1e9 }

/** `Mb`, `mbps` and `Mbit` are bits, and `MB` and `MiB` are bytes. `mb` is ambiguous. */
function suggestRate(number: number, unit: string, type: QuantityType): string | undefined {
  const bits = /^(?:([kKmMgG])(?:bits?|bps)|([KMG])b)$/.exec(unit)
  if (bits) return formatQuantity((number * siMultipliers[(bits[1] ?? bits[2])!.toLowerCase()]!) / 8, type)
  if (/^(?:B|bytes?)$/.test(unit)) return `${number}B/s`
  const bytes = /^(?:([KMG])i?B(?:ps)?|([kmg])ib|([kKmMgG]))$/.exec(unit)
  if (!bytes) return undefined
  const prefix = (bytes[1] ?? bytes[2] ?? bytes[3])!.toUpperCase()
  return prefix === 'G' ? `${number * 1024}MiB/s` : `${number}${prefix}iB/s`
}
