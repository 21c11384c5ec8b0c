/** Rounding to two significant digits, which is as precise as Foretell's estimates are. */

const significantDigits = 2

export function roundEstimate(value: number): number {
  return Number(value.toPrecision(significantDigits))
}

/** Rounds down, so that a lower bound stays true. */
export function roundLowerBound(value: number): number {
  if (value <= 0) return 0
  const step = 10 ** (Math.floor(Math.log10(value)) - significantDigits + 1)
  // The epsilon keeps a floating-point error from losing a whole step.
  return roundEstimate(Math.floor(value / step + 1e-9) * step)
}
