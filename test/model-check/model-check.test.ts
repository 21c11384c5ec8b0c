/**
 * Tests Foretell against an independent brute-force reference model on a few generated workspaces. `npm run
 * fuzz:simulation` runs thousands.
 */
import { expect, test } from 'vitest'
import { describeCluster } from './describe-cluster.ts'
import { findDifferences } from './find-differences.ts'
import { generateTestCase } from './generate-test-case.ts'

const seeds = Array.from({ length: 8 }, (_, i) => i + 1)

test.each(seeds)('agrees with the reference model for seed %i', seed => {
  const { cluster, queries } = generateTestCase(seed)
  const differences = findDifferences(cluster, queries).map(({ kind, detail }) => `${kind}: ${detail}`)
  expect(differences, describeCluster(cluster).join('\n')).toEqual([])
})
