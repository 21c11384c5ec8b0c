/** The distance of two names that is counted up to a limit is the whole distance below it. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { editDistance } from '../../server/src/core/strings/nearest-name.ts'

/** By its definition. */
function distance(a: string, b: string): number {
  if (a === '' || b === '') return a.length + b.length
  const ways = [
    distance(a.slice(1), b) + 1,
    distance(a, b.slice(1)) + 1,
    distance(a.slice(1), b.slice(1)) + Number(a[0] !== b[0]),
  ]
  if (a[0] === b[1] && a[1] === b[0]) ways.push(distance(a.slice(2), b.slice(2)) + 1)
  return Math.min(...ways)
}

test('with a limit and without', () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 6 })
  const holds = (a: string, b: string, enough: number) => {
    const whole = distance(a, b)
    expect([editDistance(a, b), editDistance(a, b, enough)]).toEqual([whole, Math.min(whole, enough)])
  }
  fc.assert(fc.property(name, name, fc.integer({ min: 1, max: 4 }), holds), { numRuns: 2000 })
})
