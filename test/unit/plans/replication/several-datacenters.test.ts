/** One edit of the RF in several datacenters is one procedure. */

import { expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../../cli/run-command.ts'

function createFiles(factors: readonly number[], level: string): readonly (readonly [string, string])[] {
  const map = factors.map((rf, index) => `'dc${index + 1}': ${rf}`).join(', ')
  return [
    ...healthyCluster(factors.length, 4),
    ['schema.cql', `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`],
    ['foretell.yaml', `workloads:\n  - { keyspace: shop, read: ${level}, write: ${level} }\n`],
  ]
}

async function review(before: readonly number[], after: readonly number[], level = 'LOCAL_QUORUM', command = 'diff') {
  const files = Object.entries({ before, after }).flatMap(([folder, factors]) =>
    createFiles(factors, level).map(([path, text]) => [`${folder}/${path}`, text] as const),
  )
  return (await runCommand([command, '--base', 'before', 'after'], files)).output.replace(/\s+/g, ' ')
}

test.each([
  [[2, 2], [3, 3], 'LOCAL_QUORUM', '--dc dc1,dc2 --to 3', false],
  [[2, 2, 2], [3, 3, 3], 'LOCAL_QUORUM', '--dc dc1,dc2,dc3 --to 3', false],
  // A write reached 4 of 6, and a read of 5 of 9 can meet the 3 empty replicas and the 2 that missed it.
  [[2, 2, 2], [3, 3, 3], 'QUORUM', '--dc dc1,dc2,dc3 --to 3', true],
  [[2, 2], [4, 3], 'LOCAL_QUORUM', '--dc dc1,dc2 --to 4,3', true],
  [[2, 4], [3, 3], 'LOCAL_QUORUM', '--dc dc1,dc2 --to 3', true],
])('%j to %j at %s names the plan for all of them', async (before, after, level, options, isOutOfOrder) => {
  const output = await review(before, after, level)
  const command = `plan change-factor --keyspace shop ${options}`
  expect(output).toContain('follow `foretell plan`')
  const plan = await review(before, after, level, 'plan')
  expect(plan).toContain(`foretell ${command} --base before after`)
  expect(output.match(/"Change the RF of keyspace/g)).toHaveLength(1)
  expect(output.includes('skips or combines steps')).toBe(isOutOfOrder)
  expect((await runCommand(command.split(' '), createFiles(before, level))).status).toBe(0)
})

test('one repair is enough to lower the RF in several datacenters', async () => {
  const output = await review([4, 4], [3, 3])
  expect(output.match(/"Change the RF of keyspace/g)).toHaveLength(1)
  expect(output).not.toContain('skips')
})

test('an edit of one datacenter keeps its short recipe', async () => {
  expect(await review([2, 2], [2, 3])).toContain(
    'Do not deploy this edit by itself. New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time',
  )
})
