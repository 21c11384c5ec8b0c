/**
 * What k8ssandra-operator, cass-operator and the config builder made of drawn resources. `npm run
 * conformance:deployments -- kubernetes` asks them again, for as many as wanted.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareResource, type RecordedResource, restoreDefaults } from './kubernetes/compare-resource.ts'

const recordings: { readonly [seed: string]: RecordedResource } = JSON.parse(
  readFileSync('test/conformance/deployments/kubernetes.json', 'utf8'),
)

test('pods get the files that the operators give them', () => {
  const seeds = Object.keys(recordings).map(Number)
  expect(seeds.flatMap(seed => compareResource(seed, restoreDefaults(seed, recordings[seed]!)))).toEqual([])
  expect(seeds.length).toBeGreaterThan(0)
})
