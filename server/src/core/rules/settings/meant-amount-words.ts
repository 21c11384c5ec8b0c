/**
 * What somebody meant who wrote a duration, size or rate that Cassandra does not read: the same amount as it does read
 * it. Bits are not bytes; where a unit may be either, nothing is guessed.
 */
import { type QuantityProblem, type QuantityType, textOfAmount } from '../../catalog/quantity.ts'
import { namesOf } from '../../catalog/settings-catalogue.ts'
import { unitOfOldName } from '../../validation/cassandra-yaml/load/convert-old-name.ts'

/** Undefined where it cannot be told. `setting` says what a bare number counted under its old name. */
export function meantAmount(
  text: string,
  type: QuantityType,
  setting: string,
  problem: QuantityProblem,
): string | undefined {
  const match = /^(\d{1,15})\s*([a-zA-Zµ]*)(\/s(?:ec)?)?$/.exec(text.trim())
  if (!match) return undefined
  const [, digits = '', unit = '', perSecond = ''] = match
  const number = Number(digits)
  if (unit === '') return meantNumber(number, type, setting)
  if (type.kind === 'duration') return perSecond === '' ? meantDuration(number, unit, type, problem) : undefined
  if (problem !== 'grammar') return undefined
  if (type.kind === 'rate') return meantRate(number, unit, type)
  const storage = storageUnits[unit.toLowerCase()]
  return storage === undefined || perSecond !== '' ? undefined : `${digits}${storage}`
}

function meantNumber(number: number, type: QuantityType, setting: string): string | undefined {
  const old = namesOf(setting)
    .map(name => unitOfOldName(name)?.amount)
    .find(size => size !== undefined)
  return old === undefined ? undefined : textOfAmount(number * old, type)
}

const durationUnits: { [unit: string]: { readonly written: string; readonly millis: number } } = {}
for (const [written, millis, ...spellings] of [
  ['ns', 1e-6],
  ['us', 1e-3, 'µs'],
  ['ms', 1, 'msec', 'millis'],
  ['s', 1e3, 'sec', 'secs', 'seconds'],
  ['m', 6e4, 'min', 'mins', 'minutes'],
  ['h', 36e5, 'hour', 'hours'],
  ['d', 864e5, 'day', 'days'],
] as const)
  for (const spelling of [written, ...spellings]) durationUnits[spelling] = { written, millis }

function meantDuration(number: number, unit: string, type: QuantityType, problem: QuantityProblem): string | undefined {
  const found = unit === 'M' ? undefined : durationUnits[unit.toLowerCase()]
  if (found === undefined || problem === 'too-large') return undefined
  if (problem !== 'unit-too-small') return `${number}${found.written}`
  const least = durationUnits[type.least]!.millis
  return textOfAmount(Math.max(1, Math.round((number * found.millis) / least)) * least, type)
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

const thousands: { readonly [prefix: string]: number } = { k: 1e3, m: 1e6, g: 1e9 }

/** `Mb`, `mbps` and `Mbit` are bits, `MB` and `MiB` bytes; `mb` may be either. */
function meantRate(number: number, unit: string, type: QuantityType): string | undefined {
  const bits = /^(?:([kKmMgG])(?:bits?|bps)|([KMG])b)$/.exec(unit)
  if (bits) return textOfAmount((number * thousands[(bits[1] ?? bits[2])!.toLowerCase()]!) / 8, type)
  if (/^(?:B|bytes?)$/.test(unit)) return `${number}B/s`
  const bytes = /^(?:([KMG])i?B(?:ps)?|([kmg])ib|([kKmMgG]))$/.exec(unit)
  if (!bytes) return undefined
  const prefix = (bytes[1] ?? bytes[2] ?? bytes[3])!.toUpperCase()
  return prefix === 'G' ? `${number * 1024}MiB/s` : `${number}${prefix}iB/s`
}
