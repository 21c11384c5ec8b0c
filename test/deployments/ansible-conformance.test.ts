/**
 * Drawn inventories and templates, beside what ansible-core 2.19 made of them: every character, and everything that is
 * unknown. `UPDATE=1 npm run conformance:deployments -- ansible` asks it anew.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareSite, type RecordedSite } from './ansible/compare-site.ts'

const recordings: Readonly<Record<string, RecordedSite>> = JSON.parse(
  readFileSync('test/conformance/deployments/ansible.json', 'utf8'),
)

test('templates come out as Ansible fills them in', () => {
  const comparisons = Object.entries(recordings).map(([seed, recorded]) => compareSite(Number(seed), recorded))
  expect(comparisons.flatMap(({ wrong }) => wrong)).toEqual([])
  expect(comparisons.reduce((total, { texts }) => total + texts, 0)).toBeGreaterThan(200)
})
