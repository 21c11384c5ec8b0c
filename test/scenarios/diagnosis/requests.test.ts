/** Tests the diagnosis of Unavailable, timeouts and failed role reads. */
import { expect, test } from 'vitest'
import { formatStatus } from '../../support/saved-outputs.ts'
import { createCluster, createKeyspace, type Files } from '../../unit/simulation/simulation-fixtures.ts'
import { explain, formatUnavailable, listCauses } from './explain.ts'

const racks = { east: 'abc', west: 'abc' }
const shop = createKeyspace('shop', { east: 3, west: 3 })
const twoSites: Files = { ...createCluster(racks), 'schema.cql': shop }

const createStatus = (...down: readonly string[]): Files => ({
  'status.txt': formatStatus(
    Object.keys(racks).flatMap((datacenter, index) =>
      [...'abc'].map((rack, position) => ({
        address: `10.0.${index}.${position + 1}`,
        datacenter,
        rack,
        state: down.some(name => `${datacenter}${position + 1}`.startsWith(name)) ? 'DN' : 'UN',
        tokens: Array<bigint>(16).fill(0n),
        hostId: `00000000-0000-4000-8000-0000000000${index}${position}`,
      })),
    ),
  ),
})

const createClient = (level: string): Files => ({
  'app/src/main/resources/application.conf': `datastax-java-driver.basic {
  contact-points = ["10.0.0.1:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = east
  request.consistency = ${level}
}
`,
})

test('the saved state gives the numbers, the reason, the level that works and the line that sets it', async () => {
  const files = { ...twoSites, ...createStatus('west'), ...createClient('QUORUM') }
  const answer = await explain('Cannot achieve consistency level QUORUM', files)
  expect(answer).toMatch(
    /^QUORUM on keyspace shop needs 4 of 6 replicas\. Only 3 are up, because datacenter west is down \(status\.txt\)\. LOCAL_QUORUM works in east, but/,
  )
  expect(answer).toContain('application.conf:5: QUORUM for keyspace shop')
  expect(answer).not.toMatch(/replication factor|no replicas|Look for DN/)
})

test.each([
  ['ALL', 6, 5, ['east1'], 'EACH_QUORUM works.'],
  ['SERIAL', 4, 3, ['west'], 'LOCAL_SERIAL works in east, but is safe only if'],
  ['EACH_QUORUM', 2, 0, ['west1', 'west2'], 'QUORUM works.'],
  [
    'LOCAL_QUORUM',
    2,
    1,
    ['east1', 'east2'],
    'QUORUM works, but its reads may miss recent writes. LOCAL_QUORUM works in west.',
  ],
])('%s names the strongest level that works', async (level, required, alive, down, expected) => {
  expect(await explain(formatUnavailable(level, required, alive), { ...twoSites, ...createStatus(...down) })).toContain(
    expected,
  )
})

test('an error can come from the datacenter that the clients fail over to', async () => {
  const workloads = 'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, clients: [east], failover: [west] }\n'
  const files = { ...twoSites, 'foretell.yaml': workloads, ...createStatus('east', 'west1', 'west2') }
  expect(await explain(formatUnavailable('LOCAL_QUORUM', 2, 1), files)).toMatch(/^LOCAL_QUORUM .* in west\. Only 1 is/)
})

test('a factor that exceeds the nodes of another datacenter is no cause at a local level', async () => {
  const schema = createKeyspace('shop', { east: 3, west: 5 })
  const files = { ...twoSites, 'schema.cql': schema, ...createStatus('east1', 'east2') }
  const answer = await explain(formatUnavailable('LOCAL_QUORUM', 2, 1), files)
  expect(listCauses(answer)).toEqual([expect.stringContaining('Nodes are down')])
})

test('the numbers choose the keyspace', async () => {
  const files = {
    ...twoSites,
    'schema.cql': shop + createKeyspace('carts', { east: 2 }),
    ...createStatus('east1', 'west'),
  }
  const [ofShop, ofCarts] = [
    await explain(formatUnavailable('QUORUM', 4, 2), files),
    await explain(formatUnavailable('QUORUM', 2, 1), files),
  ]
  expect(ofShop).toMatch(/^QUORUM on keyspace shop/)
  expect(ofShop).not.toContain('carts')
  expect(ofCarts).toMatch(/^QUORUM on keyspace carts needs 2 of 2 replicas\. For some of the data, only 1/)
  expect(listCauses(ofCarts).join()).toContain('too low')
})

test('without a saved state, it names the smallest failures', async () => {
  const answer = await explain(formatUnavailable('QUORUM', 4, 3), twoSites)
  expect(answer).toContain(
    'with 3 nodes down or cut off, or after a failure of datacenter east or west, or of link east/west.',
  )
  expect(await explain(formatUnavailable('QUORUM', 4, 2), twoSites)).toContain('with 4 nodes down or cut off.')
  const twoRacks = { ...createCluster({ east: 'aab' }), 'schema.cql': createKeyspace('shop', { east: 3 }) }
  expect(await explain(formatUnavailable('LOCAL_QUORUM', 2, 1), twoRacks)).toContain('a failure of rack east/a.')
})

test('a saved state that does not give the numbers is not blamed', async () => {
  const answer = await explain(formatUnavailable('LOCAL_QUORUM', 2, 1), { ...twoSites, ...createStatus('east1') })
  expect(answer).toContain('The error contradicts the saved output (status.txt)')
  expect(answer).not.toContain('because east1')
})

test('numbers that fit no keyspace disprove nothing', async () => {
  const answer = await explain(formatUnavailable('LOCAL_QUORUM', 3, 2), twoSites)
  expect(answer).toContain('No keyspace in your files fits this message')
  expect(listCauses(answer).join()).toContain('higher than the number of nodes')
})

test.each([
  [{ east: 7 }, 'LOCAL_QUORUM', 4, 3, 'higher than the number of nodes'],
  [{ East: 3 }, 'LOCAL_ONE', 1, 0, 'no replicas in this datacenter'],
  [1, 'LOCAL_ONE', 1, 0, 'SimpleStrategy'],
])('the replication %j fails with all nodes up', async (replication, level, required, alive, cause) => {
  const files = { ...twoSites, 'schema.cql': createKeyspace('shop', replication) }
  const answer = await explain(formatUnavailable(level, required, alive), files)
  expect(answer).toContain('Even with all nodes up')
  expect(listCauses(answer)).toEqual([expect.stringContaining(cause)])
})

test('the files of one node do not prove that the others are missing', async () => {
  const { 'east2/cassandra.yaml': yaml, 'east2/cassandra-rackdc.properties': rackdc } = twoSites
  const files = {
    'cassandra.yaml': yaml!,
    'cassandra-rackdc.properties': rackdc!,
    'schema.cql': createKeyspace('shop', { east: 3 }),
  }
  const answer = await explain(formatUnavailable('LOCAL_QUORUM', 2, 1), files)
  expect(answer).not.toContain('Even with all nodes up')
  expect(listCauses(answer).join()).toContain('Nodes are down')
})

test('without a schema, the replication is chosen by the numbers, or entered', async () => {
  const message = formatUnavailable('LOCAL_QUORUM', 2, 1)
  expect(await explain(message, createStatus('east1'))).toMatch(
    /^If the replication is RF east: 2, west: 2, .* 10\.0\.0\.1 is down/,
  )
  expect(await explain(message, createStatus('east1'), '--replication', '3')).toContain('shows no such outage')
  expect(await explain(message, createStatus('east1'), '--replication', 'eest:3')).toContain('Did you mean "east"?')
})

test('a timeout names the node that leaves no replica to spare', async () => {
  const message =
    'Cassandra timeout during read query at consistency LOCAL_QUORUM (2 responses were required but only 1 replica responded)'
  const answer = await explain(message, { ...twoSites, ...createStatus('east1') })
  expect(answer).toContain(
    'needs 2 of 3 replicas in east. Only 2 are up, because east1 is down (status.txt). One slow replica',
  )
  expect(await explain(message, twoSites)).not.toMatch(/is down|are down/)
  const workloads = 'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, clients: [east] }\n'
  const local = { ...twoSites, 'foretell.yaml': workloads, ...createStatus('west1') }
  expect(listCauses(await explain(message, local))[0]).not.toContain('live/nodes-down')
})

const withLogins = (replication: Record<string, number> | number): Files => ({
  ...createCluster(racks, 'authenticator: PasswordAuthenticator'),
  'schema.cql': shop + createKeyspace('system_auth', replication),
})

test('an Unavailable that only system_auth can give is about the role', async () => {
  const files = { ...withLogins(1), 'foretell.yaml': 'cassandra: "4.0"\n' }
  const answer = await explain(formatUnavailable('LOCAL_ONE', 1, 0), files)
  expect(answer).toMatch(/^Reading a role at LOCAL_ONE from keyspace system_auth needs 1 replica in /)
  expect(answer).not.toContain('keyspace shop')
})

test('a failed login of the default superuser is blamed on its level', async () => {
  const message = 'Unable to perform authentication: Cannot achieve consistency level QUORUM'
  const answer = await explain(message, { ...withLogins({ east: 3, west: 3 }), ...createStatus('west') })
  expect(answer).toContain('system_auth needs 4 of 6 replicas. Only 3 are up, because datacenter west is down')
  expect(listCauses(answer)).toEqual([expect.stringContaining('`cassandra` is read at QUORUM')])
})

test.each([
  ['LOCAL_QUORUM', {}],
  ['LOCAL_QUORUM', createStatus('east1', 'east2')],
  ['QUORUM', createStatus('east1', 'east2', 'west1', 'west2')],
])('a failed role read at %s with a sound system_auth is blamed on its replicas', async (level, status) => {
  const message = `Unable to perform authorization of permissions: Cannot achieve consistency level ${level}`
  const answer = await explain(message, { ...withLogins({ east: 3, west: 3 }), ...status })
  expect(listCauses(answer)).toEqual([expect.stringContaining('too few live replicas')])
})

test('no level is said to work while roles cannot be read', async () => {
  const files = { ...withLogins({ west: 3 }), ...createStatus('west') }
  expect(await explain(formatUnavailable('ALL', 6, 3), files)).not.toContain(' works')
})

test('a view is a cause of a failed write only if the schema can have one', async () => {
  const message =
    'Cassandra failure during write query at consistency LOCAL_QUORUM (2 responses were required but only 1 replica responded, 2 failed)'
  const table = `${shop}CREATE TABLE shop.t (id int PRIMARY KEY, v int);\n`
  const view =
    'CREATE MATERIALIZED VIEW shop.by_v AS SELECT * FROM shop.t WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id);'
  expect(await explain(message, { ...twoSites, 'schema.cql': table })).not.toContain('view')
  const answer = await explain(message, { ...twoSites, 'schema.cql': table + view, ...createStatus('east1') })
  expect(listCauses(answer)[0]).toContain('materialized view')
})

test.each([formatUnavailable('QUORUM', 2, 1), formatUnavailable('ALL', 3, 2)])(
  'the causes say once when a node may be started: %s',
  async error => {
    const answer = await explain(error, {})
    expect(answer.match(/\bstart [^.]*/gi)).toEqual([
      expect.stringMatching(/unless it has been down for more than .*gc_grace_seconds/),
    ])
  },
)
