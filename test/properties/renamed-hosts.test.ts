/** Property test: the names of the hosts' folders, and so their order, decide no verdict and no advice to delete data. */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { shareOfRuns } from '../support/test-size.ts'
import { runCommand } from '../unit/cli/run-command.ts'
import {
  formatHosts,
  formatSchema,
  type Host,
  listEmptiedNodes,
  listFindings,
  saveRing,
  toFiles,
} from '../unit/workspace/fix-harms/harm-fixtures.ts'

const names = ['alder', 'birch', 'hazel', 'maple', 'rowan', 'willow']

/** Each gets the number of a host, and those of all hosts with the mistake. */
const mistakes: Readonly<Record<string, (number: number, all: readonly number[]) => Partial<Host>>> = {
  'shipped name': () => ({ settings: { cluster_name: 'Test Cluster' } }),
  'other name': () => ({ settings: { cluster_name: 'prdo' } }),
  partitioner: () => ({ settings: { partitioner: 'RandomPartitioner' } }),
  tokens: () => ({ settings: { num_tokens: '4' } }),
  snitch: () => ({ settings: { endpoint_snitch: 'SimpleSnitch' } }),
  'no bootstrap': () => ({ settings: { auto_bootstrap: 'false' } }),
  datacenter: () => ({ datacenter: 'DC1' }),
  rack: () => ({ rack: 'R1' }),
  'own seed': number => ({ seeds: [...new Set([1, number])] }),
  'lone islands': number => ({ seeds: [number] }),
  island: (_, all) => ({ seeds: all }),
}

const workspaceArbitrary = fc.integer({ min: 2, max: 5 }).chain(count => {
  const numbers = Array.from({ length: count }, (_, i) => i + 1)
  return fc.record({
    mistake: fc.constantFrom(...Object.keys(mistakes)),
    mistaken: fc.subarray(numbers, { minLength: 1, maxLength: Math.min(3, count - 1) }),
    seeds: fc.subarray(numbers, { minLength: 1, maxLength: 2 }),
    ring: fc.oneof(fc.constant([]), fc.subarray(numbers)),
    rf: fc.nat(3),
    folders: fc.shuffledSubarray(names, { minLength: count, maxLength: count }),
  })
})

/** Names hosts by their positions, so that results can be compared. */
async function observe(hosts: readonly Host[], folders: string[], others: string) {
  const fixture = `#- foretell.yaml\ncassandra: "5.0"\n${formatHosts(hosts, folders)}${others}`
  const findings = listFindings(fixture)
  const args = ['simulate', '--lose', folders[0]!, '--all-up', '--fail-on-outage']
  const { output, status } = await runCommand(args, toFiles(fixture))
  return {
    emptied: listEmptiedNodes(findings)
      .map(name => folders.indexOf(name))
      .sort(),
    hasError: findings.some(({ severity }) => severity === 'error'),
    verdict: /^(?:OK|WARN|FAIL|UNKNOWN)\b/m.exec(output)?.[0],
    status,
  }
}

test('renaming the folders of hosts changes no verdict and no advice to delete data', async () => {
  const seen = new Set<string | undefined>()
  await fc.assert(
    fc.asyncProperty(workspaceArbitrary, async ({ mistake, mistaken, seeds, ring, rf, folders }) => {
      const hosts = folders.map((_, i) => ({
        seeds,
        ...(mistaken.includes(i + 1) && mistakes[mistake]!(i + 1, mistaken)),
      }))
      const others = (rf > 0 ? formatSchema(rf) : '') + (ring.length > 0 ? saveRing(ring) : '')
      const result = await observe(hosts, folders, others)
      // These names sort the other way round.
      const mirrored = folders.map(name => names.at(-1 - names.indexOf(name))!)
      expect(await observe(hosts, mirrored, others)).toEqual(result)
      seen.add(result.verdict).add(result.emptied.length > 0 ? 'emptied' : 'kept')
    }),
    {
      numRuns: shareOfRuns(300),
      examples: [
        [{ mistake: 'snitch', mistaken: [3], seeds: [2], ring: [], rf: 3, folders: ['rowan', 'willow', 'alder'] }],
        [{ mistake: 'own seed', mistaken: [2, 3], seeds: [3], ring: [], rf: 1, folders: ['maple', 'alder', 'willow'] }],
      ],
    },
  )
  expect([...seen]).toEqual(expect.arrayContaining(['FAIL', 'emptied', 'kept']))
}, 600_000)
