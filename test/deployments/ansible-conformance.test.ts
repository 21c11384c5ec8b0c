/**
 * Conformance test for random inventories and templates, against recorded output of ansible-core 2.19.
 *
 * Compares every character and checks which parts are unknown. `UPDATE=1 npm run conformance:deployments -- ansible`
 * records the output again.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareSite, type RecordedSite } from './ansible/compare-site.ts'

const recordings: Readonly<Record<string, RecordedSite>> = JSON.parse(
  readFileSync('test/conformance/deployments/ansible.json', 'utf8'),
)

test('renders templates as Ansible does', () => {
  const comparisons = Object.entries(recordings).map(([seed, recorded]) => compareSite(Number(seed), recorded))
  expect(comparisons.flatMap(({ wrong }) => wrong)).toEqual([])
  expect(comparisons.reduce((total, { texts }) => total + texts, 0)).toBeGreaterThan(200)
})
