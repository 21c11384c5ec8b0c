/** What the official image's entry point makes of 2,000 drawn environments: the real script's own answers. */
import { expect, test } from 'vitest'
import { diffRecordedResults } from './entry-point/compare.ts'

test('files are written as the real entry point writes them', () => {
  expect(diffRecordedResults()).toEqual([])
})
