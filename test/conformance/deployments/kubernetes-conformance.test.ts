/**
 * Conformance test for random resources, against recorded output of k8ssandra-operator, cass-operator and the config
 * builder.
 *
 * The output was recorded once. test/conformance/deployments/README.md describes how.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareResource, type RecordedResource, restoreDefaults } from './kubernetes/compare-resource.ts'

const recordings: { readonly [seed: string]: RecordedResource } = JSON.parse(
  readFileSync('test/conformance/deployments/kubernetes.json', 'utf8'),
)

test('renders the same pod files as the operators', () => {
  const seeds = Object.keys(recordings).map(Number)
  expect(seeds.flatMap(seed => compareResource(seed, restoreDefaults(seed, recordings[seed]!)))).toEqual([])
  expect(seeds.length).toBeGreaterThan(0)
})
