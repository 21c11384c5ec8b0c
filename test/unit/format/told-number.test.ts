/**
 * Tests the formatting of estimates: a precision, two significant digits, and lower bounds that never exceed the true
 * value.
 */
import { expect, test } from 'vitest'
import { formatEstimate, formatEstimateAmount } from '../../../server/src/core/format/estimate.ts'

test.each([
  [39_937, 's', 'atLeast', 'at least 11 hours'],
  [39_500, 's', 'atLeast', 'at least 10 hours'],
  [18.42, 's', 'about', 'about 18 s'],
  [119, 's', 'about', 'about 120 s'],
  [110 * 60, 's', 'about', 'about 110 min'],
  [300_000, 's', 'about', 'about 3.5 days'],
  [320, 'ms', 'atLeast', 'at least 320 ms'],
  [0.5, 'ms', 'exact', 'exactly 0.5 ms'],
  [2500, 'ms', 'atLeast', 'at least 2.5 s'],
  [7.614e9, 'B', 'about', 'about 7.6 GB'],
  [95_325, 'B/s', 'about', 'about 95 kB/s'],
  [0.5, 'share', 'about', 'about 50 %'],
] as const)('%s %s %s: %s', (value, unit, relation, expected) => {
  expect(formatEstimate({ value, unit, relation })).toBe(expected)
})

test('never rounds a lower bound up, and keeps a round value despite floating-point error', () => {
  expect(formatEstimateAmount(10.99 * 3600, 's', 'atLeast')).toBe('10 hours')
  expect(formatEstimateAmount(0.07 * 100 * 3600, 's', 'atLeast')).toBe('7 hours')
})
