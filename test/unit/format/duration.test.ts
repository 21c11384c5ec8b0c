/** Tests the unit and rounding of formatted durations at each precision. */
import { expect, test } from 'vitest'
import { formatDuration } from '../../../server/src/core/format/duration.ts'

test.each([
  [0, '0 ms', '0 s', '0 ms', '0 ms'],
  [500, '500 ms', '0.5 s', '500 ms', '500 ms'],
  [1000, '1 s', '1 s', '1 s', '1 s'],
  [18_760, '18.8 s', '18.8 s', '19 s', '18 s'],
  [60_000, '1 min', '60 s', '60 s', '60 s'],
  [90_000, '90 s', '90 s', '90 s', '90 s'],
  [1_610_000, '1610 s', '27 min', '27 min', '26 min'],
  [3_600_000, '1 hour', '1 hour', '60 min', '60 min'],
  [9_000_000, '150 min', '2.5 hours', '2.5 hours', '2.5 hours'],
  [86_400_000, '1 day', '24 hours', '24 hours', '24 hours'],
  [864_000_000, '10 days', '10 days', '10 days', '10 days'],
])('%d ms is exactly %s, rounded %s, about %s and at least %s', (millis, ...expected) => {
  const precisions = ['exact', 'rounded', 'estimate', 'lowerBound'] as const
  expect(precisions.map(precision => formatDuration(millis, precision))).toEqual(expected)
})
