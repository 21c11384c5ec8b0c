/**
 * The product answers as a model of its own that tries everything: a few drawn workspaces here, thousands with `npm run
 * fuzz:simulation`.
 */
import { expect, test } from 'vitest'
import { describeCluster } from './clusters-in-words.ts'
import { findDifferences } from './compare.ts'
import { generateTestCase } from './drawn-question.ts'

const seeds = Array.from({ length: 8 }, (_, i) => i + 1)

test.each(seeds)('seed %i', seed => {
  const { cluster, queries } = generateTestCase(seed)
  const differences = findDifferences(cluster, queries).map(({ kind, detail }) => `${kind}: ${detail}`)
  expect(differences, describeCluster(cluster).join('\n')).toEqual([])
})
