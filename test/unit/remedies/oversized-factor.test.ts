/** Tests that a replication factor above the number of nodes is lowered before machines are bought. */

import { expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import { findAdvice, toFiles } from '../workspace/fix-harms/harm-fixtures.ts'

const simple = (rf: number) => `'SimpleStrategy', 'replication_factor': ${rf}`
const perDatacenter = (rf: number) => `'NetworkTopologyStrategy', 'dc1': ${rf}`

test.each([
  [3, simple(4), /^Move keyspace shop to NetworkTopologyStrategy and RF 3(?:\.| with) `foretell plan/],
  [3, simple(7), /^Move keyspace shop to NetworkTopologyStrategy and RF 3(?:\.| with) `foretell plan/],
  [4, simple(6), /^Move keyspace shop to NetworkTopologyStrategy and RF 3 \(fewer copies\)/],
  [3, perDatacenter(5), /^Lower the RF of shop to 3(?:\.| with) `foretell plan/],
  [2, simple(4), /^Add a rack of 1 node to dc1, then move keyspace shop to NetworkTopologyStrategy and RF 3/],
  [2, perDatacenter(5), /^Lower the RF of shop to 3(?:\.| with) `foretell plan/],
])('%i nodes with %s', async (count, replication, remedy) => {
  const files = toFiles(
    `#- cluster: 1x${count}\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': ${replication}};`,
  )
  const output = (await runCommand(['resilience'], files)).output.replace(/\s+/g, ' ')
  expect(/(?:To let shop [^:]+:|First fix [^.]+\.) (.*)/.exec(output)?.[1] ?? output).toMatch(remedy)
  expect(output).not.toContain('Weakest point: SimpleStrategy')
})

test('the plan that lowers the RF of SimpleStrategy runs as printed', async () => {
  const fixture = `#- cluster: 1x3\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': ${simple(4)}};`
  const command = /`foretell (plan [^`]+)`/.exec(findAdvice('replication/factor-exceeds-nodes', fixture).help)![1]!
  expect((await runCommand(command.split(' '), toFiles(fixture))).output).toContain("'dc1': 3")
})
