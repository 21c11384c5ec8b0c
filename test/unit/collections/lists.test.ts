/** Tests the operations on lists. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { countLeading } from '../../../server/src/core/collections/lists.ts'

test('the binary search counts as many items as a scan, also among equal ones', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(9)), fc.nat(10), (numbers, limit) => {
      const sorted = numbers.toSorted((a, b) => a - b)
      expect(countLeading(sorted, number => number < limit)).toBe(sorted.filter(number => number < limit).length)
    }),
  )
})
