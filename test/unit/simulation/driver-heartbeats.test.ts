/** Tests the timeline entry for a driver that fails over. */
import { expect, test } from 'vitest'
import { createCluster, createKeyspace, type Files, simulate } from './simulation-fixtures.ts'

const cluster: Files = {
  ...createCluster({ east: 'abc', west: 'abc' }),
  'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
}

const createClient = (advanced: string, path = 'app/src/main/resources/application.conf'): Files => ({
  [path]: `datastax-java-driver {
  basic { contact-points = ["10.0.0.1:9042"], session-keyspace = shop, load-balancing-policy.local-datacenter = east }
  advanced.load-balancing-policy.dc-failover { max-nodes-per-remote-dc = 2, allow-for-local-consistency-levels = true }
  advanced { ${advanced} }
}`,
})

async function listEntries(clients: Files, target = 'dc:east') {
  const { timeline } = await simulate({ ...cluster, ...clients }, `--lose ${target} --for 10m`)
  return timeline.filter(({ event }) => event === 'driver-failover')
}

test.each([
  ['', 35, 'interval 30 s + timeout 5 s'],
  ['heartbeat { interval = 5 seconds, timeout = 500 ms }', 5.5, 'interval 5 s + timeout 0.5 s'],
  ['connection.init-query-timeout = 20s', 50, 'timeout 20 s'],
  ['heartbeat.interval = 0', 0, 'disabled'],
  [`heartbeat.interval = \${INTERVAL}`, 0, 'unknown'],
])('with %j, the entry is at %d s', async (advanced, after, text) => {
  expect(await listEntries(createClient(advanced))).toMatchObject([{ after, text: expect.stringContaining(text) }])
})

test('each client has its own heartbeat, which Spring Boot can set', async () => {
  const entries = await listEntries({
    ...createClient(''),
    ...createClient('', 'web/src/main/resources/driver.conf'),
    'web/src/main/resources/application.yml':
      'spring:\n  cassandra:\n    config: classpath:driver.conf\n    pool: { heartbeat-interval: 10s, idle-timeout: 2s }\n',
  })
  expect(entries.map(({ after }) => after)).toEqual([12, 35])
})

test('there is no entry unless the driver fails over', async () => {
  expect(await listEntries(createClient('load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 0'))).toEqual([])
  for (const target of ['dc:west', 'east1', 'dc:east --lose dc:west'])
    expect(await listEntries(createClient(''), target)).toEqual([])
})

test('a driver in code gets an entry without a time', async () => {
  const source = `package main
import "github.com/gocql/gocql"
func main() {
  cluster := gocql.NewCluster("10.0.0.1")
  cluster.Keyspace = "shop"
  cluster.PoolConfig.HostSelectionPolicy = gocql.DCAwareRoundRobinPolicy("east")
}`
  expect(await listEntries({ 'app/main.go': source })).toMatchObject([
    { after: 0, text: expect.stringContaining('unknown') },
  ])
})
