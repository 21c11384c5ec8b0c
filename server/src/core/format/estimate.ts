/**
 * Formats estimates for users: with their precision, in a readable unit, and with two significant digits. A lower bound
 * is rounded down, so that it stays true.
 */
import { formatDuration } from './duration.ts'
import { roundEstimate, roundLowerBound } from './significant-digits.ts'

/**
 * The precision of an estimate. `atLeast`: a lower bound that no hardware can beat. `about`: the real value may be
 * slightly higher or lower. `exact`: the value is exact.
 */
export type EstimatePrecision = 'atLeast' | 'about' | 'exact'
export type EstimateUnit = 'ms' | 's' | 'B' | 'B/s' | 'share'

/** A predicted time, size, rate or share. `relation` is its precision. */
export interface Estimate {
  readonly value: number
  readonly unit: EstimateUnit
  readonly relation: EstimatePrecision
}

const precisionLabels: { readonly [R in EstimatePrecision]: string } = {
  atLeast: 'at least',
  about: 'about',
  exact: 'exactly',
}

/** Formats an estimate with its precision: `at least 11 h`, `about 7.6 GB`, `exactly 50 ms`. */
export function formatEstimate({ value, unit, relation }: Estimate): string {
  return `${precisionLabels[relation]} ${formatEstimateAmount(value, unit, relation)}`
}

/** Formats only the amount and unit, for tables whose header states the precision. */
export function formatEstimateAmount(
  value: number,
  unit: EstimateUnit,
  precision: EstimatePrecision = 'about',
): string {
  const isLowerBound = precision === 'atLeast'
  if (unit === 's' || unit === 'ms')
    return formatDuration(unit === 's' ? value * 1000 : value, isLowerBound ? 'lowerBound' : 'estimate')
  const round = isLowerBound ? roundLowerBound : roundEstimate
  if (unit === 'share') return `${round(value * 100)} %`
  const [name, size] = byteUnits.find(([, bytes]) => value >= bytes) ?? ['bytes', 1]
  return `${round(value / size)} ${name}${unit === 'B/s' ? '/s' : ''}`
}

const byteUnits = [
  ['TB', 1e12],
  ['GB', 1e9],
  ['MB', 1e6],
  ['kB', 1e3],
] as const
