/** Tests that SplitMix64 computed in 32-bit halves generates the same numbers as the BigInt implementation. */
import { expect, test } from 'vitest'
import { createSplitMix64, createSplitMix64Halves } from '../../../server/src/core/analysis/ring/sampled-rings.ts'
import { viewAsInt64Halves } from '../../../server/src/core/analysis/ring/token-ring.ts'

test.each([0, 1, 7, 20261121, 2 ** 40 + 3])('generates the same sequence from seed %d', seed => {
  const nextBigInt = createSplitMix64(BigInt(seed))
  const writeNext = createSplitMix64Halves(seed)
  const numbers = new BigInt64Array(1000)
  const halves = viewAsInt64Halves(numbers)
  for (let index = 0; index < numbers.length; index++) writeNext(halves, index)
  expect([...numbers]).toEqual(Array.from(numbers, nextBigInt))
})
