/** Tests that the edit distance with a limit equals the full distance whenever that is below the limit. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { computeEditDistance } from '../../../server/src/core/strings/closest-name.ts'

/** Computes the optimal string alignment distance directly from its recursive definition. */
function referenceDistance(a: string, b: string): number {
  if (a === '' || b === '') return a.length + b.length
  const costs = [
    referenceDistance(a.slice(1), b) + 1,
    referenceDistance(a, b.slice(1)) + 1,
    referenceDistance(a.slice(1), b.slice(1)) + Number(a[0] !== b[0]),
  ]
  if (a[0] === b[1] && a[1] === b[0]) costs.push(referenceDistance(a.slice(2), b.slice(2)) + 1)
  return Math.min(...costs)
}

test('matches the reference implementation with and without a limit', () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 6 })
  const checkDistance = (a: string, b: string, limit: number) => {
    const expected = referenceDistance(a, b)
    expect([computeEditDistance(a, b), computeEditDistance(a, b, limit)]).toEqual([expected, Math.min(expected, limit)])
  }
  fc.assert(fc.property(name, name, fc.integer({ min: 1, max: 4 }), checkDistance), { numRuns: 2000 })
})
