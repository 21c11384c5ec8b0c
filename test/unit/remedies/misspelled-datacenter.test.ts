/** Tests that a misspelled datacenter is corrected before any remedy adds nodes or replicas. */
import { expect, test } from 'vitest'
import { checkFixture } from '../../support/run-fixture.ts'

const map = (factors: string) => `WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const schema = (factors: string) => `#- schema.cql\nCREATE KEYSPACE shop ${map(factors)}`
const oddNode = '#- cluster: 2x3\n#- dc2/db6/cassandra-rackdc.properties\ndc=DC2\nrack=r3\n'
const passwords = '#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n'
const assertion = '#- foretell.yaml\nassertions: [shop from dc1 survives any 1 node]\n'

const firstSteps: Record<string, RegExp> = {
  'replication/unknown-datacenter': /^First fix .*: No node is in datacenter "DC2"|^Fix the cause first/,
  'topology/names-nearly-equal': /^First fix .*, but other nodes are in "dc2"|^Fix the cause first/i,
}

test.each([
  ['in the map', `#- cluster: 2x2\n${schema("'dc1': 2, 'DC2': 2")}`, 'replication/unknown-datacenter'],
  [
    'in the map of an assertion',
    `#- cluster: 2x2\n${schema("'dc1': 2, 'DC2': 2")}${assertion}`,
    'replication/unknown-datacenter',
  ],
  [
    'in the map of the roles',
    `#- cluster: 2x2\n${passwords}${schema("'dc1': 2, 'dc2': 2")}ALTER KEYSPACE system_auth ${map("'dc1': 2, 'DC2': 2")}`,
    'replication/unknown-datacenter',
  ],
  ['on a node', oddNode + schema("'dc1': 2, 'dc2': 2") + assertion, 'topology/names-nearly-equal'],
  ['on a node and in the map', oddNode + schema("'dc1': 2, 'DC2': 2") + assertion, 'topology/names-nearly-equal'],
  [
    'on a node that replication_factor reaches',
    oddNode + schema("'replication_factor': 2") + assertion,
    'topology/names-nearly-equal',
  ],
])('a wrong name %s is the only remedy', async (_, fixture, rule) => {
  const { findings } = await checkFixture(fixture)
  const failures = findings.filter(finding => /^failure\/lost-with-one-node|^assertions\/failed/.test(finding.rule))
  expect(failures).not.toEqual([])
  for (const { help } of failures) expect(help).toMatch(firstSteps[rule]!)
  expect(findings.flatMap(({ remedies = [] }) => remedies)).toEqual([])
})
