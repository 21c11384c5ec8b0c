/**
 * Numbers that are foretold, as people read them: always with the relation that holds, in a unit that a person would
 * choose, with two digits that count. A bound is never rounded past the truth.
 */
import { formatDuration } from './duration.ts'
import { roundEstimate, roundLowerBound } from './significant-digits.ts'

/** `atLeast`: no machine does better. `about`: it may be a little more or less. `exact`: it is so. */
export type EstimatePrecision = 'atLeast' | 'about' | 'exact'
export type EstimateUnit = 'ms' | 's' | 'B' | 'B/s' | 'share'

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

/** `at least 11 h`, `about 7.6 GB`, `exactly 50 ms`. */
export function formatEstimate({ value, unit, relation }: Estimate): string {
  return `${precisionLabels[relation]} ${formatEstimateAmount(value, unit, relation)}`
}

/** The amount alone, for tables whose head says the relation. */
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
