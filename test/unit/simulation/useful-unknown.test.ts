/** An UNKNOWN starts with what is known, and names its doubt once. */

import { expect, test } from 'vitest'
import { createCluster, createKeyspace, type Files, runText, simulate } from './simulation-fixtures.ts'

const withUnreadClient = (replication: Record<string, number>): Files => ({
  ...createCluster(Object.fromEntries(Object.keys(replication).map(name => [name, 'abc']))),
  'schema.cql': createKeyspace('shop', replication),
  'app/Db.cs': 'using Cassandra;\n',
})
const files = withUnreadClient({ east: 3 })
const run = async (input: Files, command: string): Promise<string> =>
  (await runText(input, command)).replace(/\s+/g, ' ')

test.each([
  'simulate --lose east1',
  'simulate --lose east1 --verbose',
  'simulate --lose east1 --fail-on-outage',
  'resilience',
])('%s gives the levels that work, and the doubt once', async command => {
  const text = await run(files, command)
  expect(text).toContain('replicas of keyspace shop are enough for every level but ALL and THREE')
  expect(text.match(/Db\.cs/g)).toHaveLength(1)
})

test('a lost site leaves only the levels that need no majority', async () => {
  expect(await run(withUnreadClient({ east: 3, west: 3 }), 'simulate --lose dc:east')).toContain(
    'enough for LOCAL_ONE, ONE, LOCAL_QUORUM, TWO and THREE in the surviving datacenters',
  )
})

test.each([
  ['QUORUM', 'ok'],
  ['ALL', 'fails'],
])('the printed line settles the doubt at %s', async (level, result) => {
  const [, line] = /workloads: (- .*)/.exec(await runText(files, 'simulate --lose east1'))!
  const declared = { ...files, 'foretell.yaml': `workloads:\n  ${line!.replaceAll('<LEVEL>', level)}` }
  expect((await simulate(declared, '--lose east1')).result).toBe(result)
})

test('further entries stay in the list', async () => {
  const text = await run({ ...files, 'main.tf': 'resource "aws_instance" "cassandra" {\n}\n' }, 'resilience')
  expect(text).toMatch(/app\/Db\.cs was not .* Not analyzed - main\.tf:1: It sets up/)
})

test('a client that `--replication` lets the simulation place is not listed as unchecked', async () => {
  const application = {
    'compose.yaml': 'services:\n  db: { image: cassandra:5.0 }\n',
    'schema.cql': createKeyspace('shop', 1),
    'src/main/resources/application.properties':
      'spring.cassandra.contact-points=db.example.org\nspring.cassandra.local-datacenter=east\nspring.cassandra.keyspace-name=shop\nspring.cassandra.request.consistency=quorum\n',
  }
  const command = 'simulate --replication east:3,west:3 --lose dc:west'
  const text = await run(application, command)
  expect(text).toMatch(/^FAIL .*QUORUM/)
  expect(text).not.toContain('not checked')
  expect(await run(application, `${command} --require-complete`)).toContain('not checked')
})

test.each(['simulate --lose east1', 'resilience'])(
  'beside a certain failure, %s only lists the input',
  async command => {
    const text = await run(withUnreadClient({ east: 2 }), command)
    expect(text).not.toContain('UNKNOWN')
    expect(text.match(/Db\.cs/g)).toHaveLength(1)
    expect(text).toContain('Not analyzed - app/Db.cs')
  },
)

test('a line that two containers run is named once', async () => {
  const writeService = (name: string): string =>
    `  ${name}: { build: ./app, environment: { HOST: 10.0.0.${name.length} } }\n`
  const input = {
    ...createCluster({ east: 'abc' }),
    'schema.cql': createKeyspace('shop', { east: 3 }),
    'compose.yaml': `services:\n${writeService('ui')}${writeService('api')}`,
    'app/main.py':
      'import os\nfrom cassandra.cluster import Cluster\nsession = Cluster([os.environ["HOST"]]).connect("shop")\nsession.default_consistency_level = pick()\n',
  }
  expect((await run(input, 'nodes')).match(/is computed/g)).toHaveLength(2)
  expect((await run(input, 'resilience')).match(/is computed/g)).toHaveLength(1)
})
