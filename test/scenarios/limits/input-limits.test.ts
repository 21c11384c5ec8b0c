/** Tests each limit of `source/limits.ts` with the largest input that fits, and with the next larger one. */
import { expect, onTestFinished, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { type LimitCase, limitCases } from './limit-cases.ts'

async function findLargestFit({ listGaps }: LimitCase, max: number): Promise<number> {
  let [fits, exceeds] = [1, max + 1]
  while (exceeds - fits > 1) {
    const size = (fits + exceeds) >> 1
    if ((await listGaps(size)).length === 0) fits = size
    else exceeds = size
  }
  return fits
}

test.each(Object.keys(inputLimits) as (keyof typeof inputLimits)[])('%s', async name => {
  const limit: { max: number; counted: string } = inputLimits[name]
  const limitCase = limitCases[name]
  const { max } = limit
  onTestFinished(() => {
    limit.max = max
  })
  limit.max = limitCase.max ?? max
  const size = limitCase.isIndirect ? await findLargestFit(limitCase, limit.max) : limit.max
  expect(await limitCase.listGaps(size)).toEqual([])
  expect(await limitCase.listGaps(size + 1)).toContainEqual(expect.stringContaining(limitCase.says ?? limit.counted))
})
