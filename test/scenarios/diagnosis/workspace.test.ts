/** Tests how the words and the kind of an error lead to findings and lines, and how a log reaches the diagnosis. */
import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { createCluster, createKeyspace, type Files } from '../../unit/simulation/simulation-fixtures.ts'
import { explain, findFirstLocation } from './explain.ts'

const cluster = createCluster({ east: 'abc' })
const withSetting = (node: string, line: string): Files => ({
  [`${node}/cassandra.yaml`]: `${cluster[`${node}/cassandra.yaml`]}${line}\n`,
})

const log = `WARN  [main] 2026-01-05 10:00:01,000 SimpleSeedProvider.java:60 - Seed provider couldn't lookup host db9
ERROR [main] 2026-01-05 10:00:09,000 CassandraDaemon.java:900 - Exception encountered during startup
org.apache.cassandra.exceptions.ConfigurationException: Unable to bind to address /10.0.0.2:7000
`

test('a setting in an unknown message leads to its finding', async () => {
  const files = { ...cluster, ...withSetting('east2', 'disk_failure_policy: halt') }
  const answer = await explain('the node says that disk_failure_policy is odd', files)
  expect(findFirstLocation(answer)).toBe('east2/cassandra.yaml:13')
  expect(await explain('the node says that disk_failure_policy is odd', cluster)).toContain(
    'No rule id, title or error message',
  )
})

test('a startup failure shows what stops a node, and nothing about the schema', async () => {
  const files = { ...cluster, ...withSetting('east3', 'concurrent_reeds: 3'), 'schema.cql': 'CREATE KEYSPACE shop;' }
  const answer = await explain(
    'ERROR CassandraDaemon.java:900 - Exception encountered during startup: something new',
    files,
  )
  expect(answer).toMatch(
    /does not know the cause[\s\S]*something new[\s\S]*Findings that stop a node\n {2}- east3\/cassandra\.yaml:13: /,
  )
  expect(answer).not.toMatch(/schema\.cql|Likely cause/)
})

test('an address leads to the line that has it', async () => {
  expect(await explain(log, cluster)).toContain('east2/cassandra.yaml:3: `listen_address: 10.0.0.2`')
})

test('a client error shows the findings of its own driver', async () => {
  const python = `from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy
Cluster(["10.0.0.1"], load_balancing_policy=DCAwareRoundRobinPolicy("dc1")).connect("shop")
`
  const files = { ...cluster, 'schema.cql': createKeyspace('shop', { east: 3 }), 'app/db.py': python }
  expect(await explain('cassandra.cluster.SomethingNewError: no idea', files)).toContain('app/db.py:3: ')
  expect(await explain('com.datastax.oss.driver.api.core.SomethingNewException: no idea', files)).not.toContain('db.py')
})

test('findings about another keyspace are left out', async () => {
  const files = { ...cluster, 'schema.cql': createKeyspace('shop', { west: 1 }) }
  expect(await explain('Cannot achieve consistency level ONE for keyspace shop', files)).toContain('schema.cql:1')
  expect(await explain('Cannot achieve consistency level ONE for keyspace other', files)).not.toContain('schema.cql')
})

test('a match on the messages of rules is not called a cause', async () => {
  const answer = await explain('phi_convict_threshold must be between 5 and 16, but was 20', {})
  expect(answer).toMatch(/Related rules\n {2}- settings\/out-of-range/)
  expect(answer).not.toContain('Likely cause')
})

test('a log gets the same answer as an argument, a file or standard input, and never passes `check`', async () => {
  const files = Object.entries({ ...cluster, 'system.log': log })
  const run = (...argv: readonly string[]) => runCommand(argv, files, { standardInput: log })
  const { output } = await run('explain', log)
  expect(output).toMatch(/^The node cannot listen[\s\S]*Also in the log\n {2}- .*db9/)
  for (const input of ['system.log', '-']) {
    expect(await run('explain', input)).toMatchObject({ status: 0, output })
    expect(await run('check', input)).toMatchObject({ status: 2, errorOutput: expect.stringContaining(output) })
  }
})

test.each([
  ['missing.log', 'Cannot read missing.log: no such file'],
  ['quiet.log', 'No error or warning of Cassandra, a driver or WireGuard was found in quiet.log.'],
  ['-', 'was found in standard input.'],
])('explain %s says what is wrong with the input', async (input, expected) => {
  const files = [
    ['quiet.log', 'INFO  [main] 2026-01-05 10:00:01,000 CassandraDaemon.java:1 - Startup complete\n'],
  ] as const
  expect(await runCommand(['explain', input], files)).toMatchObject({
    status: 2,
    errorOutput: expect.stringContaining(expected),
  })
})

test('the library gives the answer of the command line', async () => {
  const files = Object.entries({ ...cluster, 'schema.cql': createKeyspace('shop', { east: 5 }) })
  const analysis = analyse(files.map(([path, text]) => ({ path, text })))
  for (const text of [log, 'Cannot achieve consistency level ALL'])
    expect(analysis.explain(text)).toBe((await runCommand(['explain', '--format=markdown', text], files)).output)
  expect(analysis.explain('a shopping list')).toBeUndefined()
})

const secret = 'Tr0ub4dor_x9'

test.each<[string, Files]>([
  [
    `org.apache.cassandra.OddException: bad keystore_password: ${secret}`,
    withSetting('east1', `client_encryption_options:\n  keystore_password: ${secret}`),
  ],
  [`cassandra.cluster.OddError: cassandra://app:${secret}@10.0.0.1`, {}],
  [`WARN  [main] 2026-01-05 10:00:01,000 Odd.java:1 - CREATE ROLE a WITH PASSWORD = '${secret}'\n${log}`, {}],
  [
    'org.apache.cassandra.OddException: APP_LOGIN is odd',
    { 'compose.yaml': `services:\n  db:\n    image: cassandra:5.0\n    environment:\n      APP_LOGIN: ${secret}\n` },
  ],
])('no secret is shown for %j', async (message, files) => {
  const answer = await explain(message, { ...cluster, ...files })
  expect(answer).toContain('•')
  expect(answer).not.toContain(secret)
})
