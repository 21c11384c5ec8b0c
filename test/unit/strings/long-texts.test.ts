/** Tests the edit distance on texts that a quadratic search would not finish. */
import { expect, test } from 'vitest'
import { computeEditDistance } from '../../../server/src/core/strings/closest-name.ts'

test('finds two edits at the ends of a long text', () => {
  const text = 'seed'.repeat(100_000)
  expect(computeEditDistance(`x${text}ab`, `${text}ba`, 3)).toBe(2)
})
