/** A request that perhaps nobody sends makes an answer unknown, and still fails a gate. */
import { expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import { threeRacks, writeCluster } from '../remedies/cluster-spec.ts'

type Files = Readonly<Record<string, string>>

async function print(command: string, rf: number, added: Files): Promise<string> {
  const files = [...writeCluster({ nodes: { east: threeRacks }, replication: { east: rf } }), ...Object.entries(added)]
  return (await runCommand(command.split(' '), files)).output.replace(/\s+/g, ' ')
}

const connect = `from cassandra.cluster import Cluster
session = Cluster(['10.0.0.1', '10.0.0.2']).connect('shop')
`
const reader = { 'web/cart.py': `${connect}session.execute('SELECT * FROM carts WHERE id = %s', [cart])\n` }
const unread = {
  'kafka/carts.json': `{ "config": {
  "connector.class": "com.datastax.oss.kafka.sink.CassandraSinkConnector",
  "contactPoints": "10.0.0.1"
} }`,
}

test('an assumed level beside a client that was read is unknown, and the line says why', async () => {
  const files = { ...reader, ...unread }
  expect(await print('resilience', 2, files)).toMatch(
    /UNKNOWN If any node.* may fail\. LOCAL_QUORUM would lack replicas, but Foretell found no request that uses it\./,
  )
  expect(await print('simulate --lose east-1', 2, files)).toMatch(/^UNKNOWN .* found no request that uses it/)
  expect(await print('simulate --lose east-1 --fail-on-outage', 2, files)).toContain('Outage check failed')
})

test.each([
  ['bound values', '%s', /^UNKNOWN /],
  ['fixed rows', '1', /^FAIL /],
])('a client that only inserts %s', async (_, value, verdict) => {
  const writer = { 'load/rows.py': `${connect}session.execute('INSERT INTO carts (id) VALUES (${value})')\n` }
  expect(await print('simulate --lose east-1', 2, writer)).toMatch(verdict)
})

test.each([
  ['no client was read', 2, unread, ''],
  ['the client that was read fails too', 1, { ...reader, ...unread }, ''],
  ['the question names the level', 2, { ...reader, ...unread }, ' --level LOCAL_QUORUM'],
])('the answer stays FAIL if %s', async (_, rf, files, options) => {
  expect(await print(`simulate --lose east-1${options}`, rf, files)).toMatch(/^FAIL /)
})

const serialSettings = {
  'web/src/main/resources/application.conf': `datastax-java-driver.basic {
  contact-points = ["10.0.0.1:9042", "10.0.0.2:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = east
  request { consistency = LOCAL_ONE, serial-consistency = LOCAL_SERIAL }
}
`,
}

test('a serial level fails only with a transaction, or in a question about one', async () => {
  const transaction = {
    'web/src/main/java/Carts.java': `import com.datastax.oss.driver.api.core.CqlSession;
class Carts {
  void open(CqlSession session) { session.execute("INSERT INTO carts (id) VALUES (1) IF NOT EXISTS"); }
}
`,
  }
  const question = 'simulate --lose east-1'
  expect(await print(question, 2, serialSettings)).toMatch(/^UNKNOWN .* remove its serial consistency level/)
  expect(await print(question, 2, { ...serialSettings, ...transaction })).toMatch(/^FAIL /)
  expect(await print(`${question} --operation lwt`, 2, serialSettings)).toMatch(/^FAIL /)
  expect(await print(`${question} --fail-on-outage`, 2, serialSettings)).toContain('Outage check failed')
})

test('the files are said to name no level only if they name none', async () => {
  const script = { 'report.cql': 'CONSISTENCY TWO;\nSELECT * FROM shop.carts;\n' }
  expect(await print('resilience', 3, {})).toContain('Your files name no consistency level')
  expect(await print('resilience', 3, script)).toContain('Your files do not show the consistency level of your clients')
})
