/** Which fixes `foretell check --fix --not-deployed` applies: repairs everywhere, and tuning where it is safe. */

import { describe, expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { type Files, type Flaw, healthy, mend, replication, spoil } from './first-draft.ts'

const simpleMap = "{'class': 'SimpleStrategy', 'replication_factor': 1}"
const simpleStrategy: Flaw = ['schema', replication, simpleMap]

async function expectLeft(draft: Files, reason: string): Promise<void> {
  const { files, output } = await mend(draft)
  expect(files).toEqual(draft)
  expect(output).toContain(reason)
  expect((await runCommand(['check'], Object.entries(draft))).output).not.toContain('--not-deployed')
}

describe('containers on one host', () => {
  const writeService = (name: string) => `  ${name}:
    image: cassandra:5.0
    environment: { CASSANDRA_CLUSTER_NAME: Trams, CASSANDRA_SEEDS: one, MAX_HEAP_SIZE: 1G }
`
  const services = `services:\n${['one', 'two', 'three'].map(writeService).join('')}`
  const schema = `CREATE KEYSPACE routes WITH replication = ${simpleMap};\n`

  test.each(['compose.yaml', 'compose.prod.yaml'])('in %s get no tuning', path =>
    expectLeft({ [path]: services, 'schema.cql': schema }, 'on several machines'),
  )

  test('get repairs', async () => {
    const lab = { 'compose.yaml': services, 'schema.cql': schema }
    expect((await mend(spoil([['schema', 'SimpleStrategy', 'SimpelStrategy']], lab))).files).toEqual(lab)
  })
})

describe('the name of a datacenter', () => {
  const neighbors: [string, Files][] = [
    ['Your tests start a node', { 'tests/conftest.py': 'from testcontainers.cassandra import CassandraContainer\n' }],
    [
      'A client that Foretell cannot read',
      { 'Api/Store.cs': 'using Cassandra;\nclass Store { ISession s = Cluster.Builder().Build().Connect(); }\n' },
    ],
  ]

  test.each(neighbors)('is not bound: %s', (reason, neighbor) =>
    expectLeft({ ...spoil([simpleStrategy]), ...neighbor }, reason),
  )

  test('is bound beside a client that names it, although the shipped snitch leaves it without nodes', async () => {
    const driver = `datastax-java-driver.basic {
  contact-points = ["10.44.1.1:9042", "10.44.1.2:9042"]
  session-keyspace = routes
  load-balancing-policy.local-datacenter = porto
}
`
    const meant = { ...healthy, 'app/application.conf': driver }
    const { files } = await mend(spoil([['cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch']], meant))
    expect(files).toEqual(meant)
  })

  test.each(neighbors)('is still respelled: %s', async (_reason, neighbor) => {
    const meant = { ...healthy, ...neighbor }
    expect((await mend(spoil([['schema', 'graz', 'gratz']], meant))).files).toEqual(meant)
  })

  test.each(neighbors)('does not take effect through a renamed variable: %s', (reason, neighbor) => {
    const variables = 'CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_DATACENTER: porto'
    const compose = `services:\n  db:\n    image: cassandra:5.0\n    environment: { ${variables}, MAX_HEAP_SIZE: 1G }\n`
    return expectLeft({ 'compose.yaml': compose, ...neighbor }, reason)
  })
})

describe('a comment', () => {
  const shipped = '# most users should never need to adjust this.\n'
  const phi = 'phi_convict_threshold: 12'

  test.each(['phi_convict_threshold: 5', '# phi_convict_threshold: 8'])(
    'that Cassandra ships does not protect %s',
    async line => {
      const { files } = await mend(spoil([['cassandra.yaml', phi, shipped + line]]))
      expect(files).toEqual(spoil([['cassandra.yaml', phi, shipped + phi]]))
    },
  )

  test("of the user's counts among the shipped ones", () =>
    expectLeft(spoil([['cassandra.yaml', phi, `${shipped}# we do\nphi_convict_threshold: 5`]]), 'has a comment'))

  test('does not protect a value that fails', async () => {
    const meant = spoil([['cassandra.yaml', 'cluster_name', '# Agreed with the city.\ncluster_name']])
    expect((await mend(spoil([['graz2/cassandra.yaml', 'Trams', 'Buses']], meant))).files).toEqual(meant)
  })

  test('protects only its own statement', async () => {
    const kept = `-- can be rebuilt; see the wiki\nCREATE KEYSPACE tiles WITH replication = ${replication.replaceAll('3', '2')};\n`
    const meant = spoil([['schema', /^/, kept]])
    const { files } = await mend(spoil([['schema', replication, simpleMap]], meant))
    expect(files['schema.cql']).toContain(kept)
    expect(files['schema.cql']).not.toContain('SimpleStrategy')
  })
})

test.each<[string, Flaw]>([
  ['a constraint', ['schema', /$/, 'CREATE TABLE routes.stops (id int PRIMARY KEY, code text UNIQUE);\n']],
  ['a length', ['schema', /$/, 'CREATE TABLE routes.stops (id int PRIMARY KEY, code char(3));\n']],
  ['a setting of another version', ['cassandra.yaml', /$/, 'start_rpc: true\n']],
])('%s is not removed', (_name, flaw) => expectLeft(spoil([flaw]), 'It takes away something'))

test('a heap that loses compressed pointers is lowered without a named collector', async () => {
  const { output } = await mend(spoil([['.options', /.+/s, '-Xms32G\n-Xmx32G\n']]))
  expect(output).toMatch(/applied 1 fix for the usual design.*\n.*heap.*32G/)
})
