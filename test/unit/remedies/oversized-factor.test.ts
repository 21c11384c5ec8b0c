/** Tests that a replication factor above the number of nodes is lowered before machines are bought. */

import { expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import { findAdvice, toFiles } from '../workspace/fix-harms/harm-fixtures.ts'

const simple = (rf: number) => `'SimpleStrategy', 'replication_factor': ${rf}`
const perDatacenter = (rf: number) => `'NetworkTopologyStrategy', 'dc1': ${rf}`

test.each([
  [3, simple(4), /^move shop to NetworkTopologyStrategy with RF 3\..* foretell plan change-strategy/i],
  [3, simple(7), /^move shop to NetworkTopologyStrategy with RF 3\..* foretell plan change-strategy/i],
  [4, simple(6), /^move shop to NetworkTopologyStrategy with RF 3\..* The data then has fewer copies/i],
  [
    3,
    perDatacenter(5),
    /^lower the replication factor of shop to 3\. Before the change, run `nodetool repair -full shop` .*foretell plan/i,
  ],
  [2, simple(4), /^1\. Add a node to dc1 in a new rack\..* 2\. Move shop to NetworkTopologyStrategy with RF 3/],
  [
    2,
    perDatacenter(5),
    /^lower the replication factor of shop to 3\. Before the change, run `nodetool repair -full shop` .*foretell plan/i,
  ],
])('%i nodes with %s', async (count, replication, remedy) => {
  const files = toFiles(
    `#- cluster: 1x${count}\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': ${replication}};`,
  )
  const output = (await runCommand(['resilience'], files)).output.replace(/\s+/g, ' ')
  expect(
    /(?:To survive the loss of a node(?: or a rack)?[,:]|First fix the problem in schema\.cql: [^.]+\.) (.*)/.exec(
      output,
    )?.[1] ?? output,
  ).toMatch(remedy)
  expect(output).not.toContain('SimpleStrategy places replicas')
})

test('the plan that lowers the RF of SimpleStrategy runs as printed', async () => {
  const fixture = `#- cluster: 1x3\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': ${simple(4)}};`
  const command = /`foretell (plan [^`]+)`/.exec(findAdvice('replication/factor-exceeds-nodes', fixture).help)![1]!
  expect((await runCommand(command.split(' '), toFiles(fixture))).output).toContain("'dc1': 3")
})
