/**
 * Suggestions for a duration, size or rate that Cassandra cannot parse: the same amount in a form that it accepts.
 *
 * Bits and bytes are kept apart. If a unit could be either, there is no suggestion.
 */
import {
  formatQuantity,
  listQuantityUnits,
  parseQuantity,
  type QuantityError,
  type QuantityType,
  toBaseAmount,
} from '../../catalog/quantity.ts'
import { listSettingAliases } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { findLegacyUnit } from '../../validation/cassandra-yaml/load/legacy-converters.ts'
import { getDefaultSetting } from '../../validation/cassandra-yaml/settings/effective-setting.ts'

interface QuantitySetting {
  readonly name: string
  readonly series: VersionSeries
  readonly type: QuantityType
}

/** Lists valid texts for a quantity, the most likely first. The list is empty if the intent is unclear. */
export function suggestQuantityCorrections(text: string, setting: QuantitySetting, error: QuantityError): string[] {
  const match = /^(\d{1,15})\s*([a-zA-Zµ]*)(\/s(?:ec)?)?$/.exec(text.trim())
  if (!match) return []
  const [, digits = '', unit = '', perSecond = ''] = match
  const [number, { type }] = [Number(digits), setting]
  if (unit === '') return suggestForBareNumber(number, setting)
  if (type.kind === 'duration') return [(perSecond === '' && suggestDuration(number, unit, type, error)) || []].flat()
  if (error !== 'grammar') return []
  if (type.kind === 'rate') return [suggestRate(number, unit, type) ?? []].flat()
  const storageUnit = storageUnits[unit.toLowerCase()]
  return storageUnit === undefined || perSecond !== '' ? [] : [`${digits}${storageUnit}`]
}

/** Returns the default in milliseconds, bytes or bytes per second, unless it is 0 or calculated at startup. */
export function findDefaultAmount(series: VersionSeries, name: string): number | undefined {
  const amount = knownValue(getDefaultSetting(series, name))
  return typeof amount === 'number' && amount > 0 ? amount : undefined
}

/** A value this many times below its default is taken for a mistake in the unit. */
export const implausibleFactor = 100

export const getDistance = (amount: number, usual: number): number => Math.max(amount / usual, usual / amount)

/** Lists the amounts that a number gives in some unit and that are near the default, the closest first. */
export function listAmountsNearDefault(number: number, kind: QuantityType['kind'], usual: number): readonly number[] {
  return listQuantityUnits(kind)
    .map(unit => toBaseAmount(BigInt(number), unit, kind))
    .filter(amount => getDistance(amount, usual) < 30)
    .sort((a, b) => getDistance(a, usual) - getDistance(b, usual))
}

/** The number is in a unit that lands near the default, or else in the unit of the setting's legacy name. */
function suggestForBareNumber(number: number, { name, series, type }: QuantitySetting): string[] {
  const legacy = listSettingAliases(name)
    .flatMap(alias => findLegacyUnit(alias)?.amount ?? [])
    .slice(0, 1)
    .map(size => number * size)
  const usual = number === 0 ? undefined : findDefaultAmount(series, name)
  const amounts =
    usual === undefined ? legacy : chooseAmounts(listAmountsNearDefault(number, type.kind, usual), legacy[0], usual)
  return unique(
    amounts.flatMap(amount => {
      const text = formatQuantity(amount, type)
      const parsed = parseQuantity(text, type)
      return parsed.ok && (parsed.value.amount > 0 || number === 0) ? text : []
    }),
  )
}

/** Limits are often raised far above their default, so such a legacy value stands, unless a whole unit is too much. */
function chooseAmounts(near: readonly number[], legacy: number | undefined, usual: number): readonly number[] {
  if (legacy === undefined || legacy * implausibleFactor <= usual || legacy >= usual * 1000) return near
  return legacy >= usual ? [legacy] : [...near, legacy]
}

const durationUnits: { [unit: string]: { readonly symbol: string; readonly millis: number } } = {}
for (const [symbol, millis, ...spellings] of [
  ['ns', 1e-6],
  ['us', 1e-3, 'µs'],
  ['ms', 1, 'msec', 'millis'],
  ['s', 1e3, 'sec', 'secs', 'seconds'],
  ['m', 6e4, 'min', 'mins', 'minutes'],
  ['h', 36e5, 'hr', 'hrs', 'hour', 'hours'],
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
