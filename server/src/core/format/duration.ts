/** Formats durations for messages, reports, hovers and the panel. */
import { roundEstimate, roundLowerBound } from './significant-digits.ts'
import { formatDecimal } from './text-format.ts'

/**
 * - `exact`, for configured values: the largest unit that divides the duration (`90 s`, `150 min`, `1 day`).
 * - `rounded`, for the timeline of an outage: at most one decimal (`18.4 s`, `27 min`, `2.5 hours`).
 * - `estimate`: two significant digits (`18 s`, `11 hours`).
 * - `lowerBound`: two significant digits, rounded down.
 */
export type DurationPrecision = 'exact' | 'rounded' | 'estimate' | 'lowerBound'

const millisPerUnit = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000, ms: 1 } as const
type Unit = keyof typeof millisPerUnit

/** In a sentence, `3 h` and `10 d` are easy to misread. The smaller units are familiar from timeouts. */
const unitWords: { readonly [U in Unit]?: string } = { d: 'day', h: 'hour' }

/** With `isLabel`, such as for the axis of a chart, every unit is abbreviated. */
export function formatDuration(millis: number, precision: DurationPrecision = 'exact', isLabel = false): string {
  const unit = chooseUnit(millis, precision)
  const amount = String(formatAmount(millis, unit, precision))
  const word = !isLabel && unitWords[unit]
  return word ? `${amount} ${word}${amount === '1' ? '' : 's'}` : `${amount} ${unit}`
}

/** Formats a duration as `--for` and foretell.yaml take it, such as `6h`. */
export const formatDurationValue = (seconds: number): string =>
  formatDuration(seconds * 1000, 'exact', true).replace(' ', '')

function chooseUnit(millis: number, precision: DurationPrecision): Unit {
  if (precision === 'rounded' && millis === millisPerUnit.h) return 'h'
  // An inexact duration uses a unit only from two of that unit upward, because 90 min is easier to read than 1.5 h.
  const fits = (size: number) => (precision === 'exact' ? millis >= size && millis % size === 0 : millis >= 2 * size)
  const largeUnit = (['d', 'h', 'min'] as const).find(unit => fits(millisPerUnit[unit]))
  return largeUnit ?? (millis >= millisPerUnit.s || precision === 'rounded' ? 's' : 'ms')
}

function formatAmount(millis: number, unit: Unit, precision: DurationPrecision): string | number {
  const amount = millis / millisPerUnit[unit]
  switch (precision) {
    case 'exact':
      return formatDecimal(amount)
    case 'rounded':
      if (unit === 's') return Number.isInteger(amount) ? amount : amount.toFixed(1)
      return unit === 'min' ? Math.round(amount) : formatDecimal(amount)
    case 'estimate':
      return roundEstimate(amount)
    case 'lowerBound':
      return roundLowerBound(amount)
  }
}

/** Formats the minutes since midnight, such as `02:30`. */
export const formatTimeOfDay = (minutes: number): string =>
  [Math.floor(minutes / 60), minutes % 60].map(part => String(part).padStart(2, '0')).join(':')
