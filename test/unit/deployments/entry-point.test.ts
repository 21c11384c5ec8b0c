/**
 * Conformance test for the official image's entry point, against recorded output of the real script for 2,000 random
 * environments.
 */
import { expect, test } from 'vitest'
import { diffRecordedResults } from '../../conformance/deployments/entry-point/compare.ts'

test('renders the same files as the real entry point', () => {
  expect(diffRecordedResults()).toEqual([])
})
