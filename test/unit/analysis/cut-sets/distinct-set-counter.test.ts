/** Compares the count of cut sets that needs no enumeration with an enumeration. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { countSetsByWeight } from '../../../../server/src/core/analysis/cut-sets/distinct-set-counter.ts'
import { enumerateChoices } from '../../../../server/src/core/collections/combinations.ts'
import { sum } from '../../../../server/src/core/collections/lists.ts'
import { shareOfRuns } from '../../../support/test-size.ts'

test('counts as many sets as there are with enough weight', () => {
  const weightLists = fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 9 })
  fc.assert(
    fc.property(weightLists, fc.nat(6), fc.nat(12), (weights, size, minWeight) => {
      const sets = [...enumerateChoices([{ count: size, items: weights }], size)]
      expect(countSetsByWeight(weights, size, minWeight)).toBe(sets.filter(set => sum(set) >= minWeight).length)
    }),
    { numRuns: shareOfRuns(600) },
  )
})
