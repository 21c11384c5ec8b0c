/** A request needs its role and the partners of its views, in every command. */
import { describe, expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import {
  createCluster,
  createKeyspace,
  type Files,
  runCheck,
  runResilience,
  runText,
  simulate,
} from './simulation-fixtures.ts'

const shop = createKeyspace('shop', { east: 3 })
const orders = 'CREATE TABLE shop.orders (id int, line int, buyer int, PRIMARY KEY (id, line));\n'
const declare = (files: Files, text: string): Files => ({
  ...files,
  'foretell.yaml': `${files['foretell.yaml']}${text}\n`,
})
const runProse = async (files: Files, command: string) => (await runText(files, command)).replace(/\s+/g, ' ')

async function assert(files: Files, assertion: string) {
  const findings = await runCheck(declare(files, `assertions: [${assertion}]`))
  return findings.find(({ rule }) => rule.startsWith('assertions/'))
}

async function diff(before: Files, after: Files) {
  const files = Object.entries({ before, after }).flatMap(([folder, revision]) =>
    Object.entries(revision).map(([path, text]) => [`${folder}/${path}`, text] as const),
  )
  return (await runCommand(['diff', 'after', '--base', 'before'], files)).output.replace(/\s+/g, ' ')
}

describe('roles', () => {
  const authentication = 'authenticator: PasswordAuthenticator\n'
  const create = (rf?: number, settings = '', version = '5.0') =>
    declare(
      {
        ...createCluster({ east: 'abc' }, authentication + settings, version),
        'schema.cql': shop + (rf ? createKeyspace('system_auth', { east: rf }) : ''),
      },
      'workloads: [{ keyspace: shop, read: LOCAL_ONE, write: LOCAL_ONE }]',
    )

  test('a workload with enough replicas fails with its role', async () => {
    const { workloads } = await simulate(create(3), '--lose east1 --lose east2')
    expect(workloads.find(({ keyspace }) => keyspace === 'shop')).toMatchObject({ after: 'fails', dependency: 'role' })
    expect(await runProse(create(3), 'simulate --lose east1 --lose east2')).toMatch(
      /LOCAL_ONE \*[^L]+roles cannot be read/,
    )
    expect(await assert(create(3), 'shop survives any 2 nodes')).toMatchObject({ rule: 'assertions/failed' })
    expect(
      await assert(create(3, 'auth_read_consistency_level: LOCAL_ONE'), 'shop survives any 2 nodes'),
    ).toBeUndefined()
  })

  test.each([
    ['5.0', '', 'within 2 s, also on open connections'],
    ['4.1', 'roles_validity: 30s', 'within 30 s, also on open connections'],
    ['4.0', 'authorizer: CassandraAuthorizer', 'within 2 s, also on open connections'],
    ['4.0', '', 'on new connections'],
    ['3.11', '', 'on new connections'],
  ])('on %s with "%s", requests fail %s', async (version, settings, onset) => {
    expect((await simulate(create(1, settings, version), '--lose east1')).headline).toContain(onset)
  })

  test('an unknown replication leaves a strict result undecided, unless it fails anyway', async () => {
    expect(await assert(create(), 'shop survives any 1 node')).toMatchObject({
      rule: 'assertions/undecidable',
      help: expect.stringContaining('ALTER KEYSPACE system_auth'),
    })
    expect(await assert(create(), 'shop QUORUM survives any 2 nodes')).toMatchObject({ rule: 'assertions/failed' })
    expect(await runProse(create(), 'plan rolling-restart')).toMatch(/may interrupt clients.{0,100}system_auth/)
  })

  test('an unknown authenticator leaves a strict result undecided', async () => {
    const files = { ...createCluster({ east: 'abc' }, 'authenticator: "{{ authenticator }}"'), 'schema.cql': shop }
    expect(await assert(files, 'shop survives any 1 node')).toMatchObject({ rule: 'assertions/undecidable' })
  })

  test('a remedy also lets the roles be read', async () => {
    const files = {
      ...createCluster({ east: 'abcde' }, authentication),
      'schema.cql': shop + createKeyspace('system_auth', { east: 3 }),
    }
    expect(await assert(files, 'shop survives any 2 nodes')).toMatchObject({
      remedies: [{ change: { replication: { east: 5 }, authReplication: { east: 5 } } }],
    })
  })

  test('diff shows what fewer replicas of system_auth do to other keyspaces', async () => {
    expect(await diff(create(3), create(2))).toContain(
      'LOCAL_ONE on keyspace `shop` will tolerate 0 node or rack failures instead of 1',
    )
  })

  test.each([
    ['spring.cassandra', 'keyspace-name', 'username'],
    ['quarkus.cassandra', 'keyspace', 'auth.username'],
  ])('the superuser of %s needs QUORUM', async (prefix, keyspace, username) => {
    const loseWest = async (user: string) => {
      const settings = [
        'contact-points=10.0.0.1:9042',
        'local-datacenter=east',
        `${keyspace}=shop`,
        `${username}=${user}`,
      ]
      const files = {
        ...createCluster({ east: 'abc', west: 'abc' }, authentication),
        'schema.cql': shop + createKeyspace('system_auth', { east: 3, west: 3 }),
        'app/src/main/resources/application.properties': settings.map(line => `${prefix}.${line}\n`).join(''),
      }
      return (await simulate(files, '--lose dc:west')).result
    }
    expect([await loseWest('cassandra'), await loseWest('shop')]).toEqual(['fails', 'ok'])
  })
})

describe('materialized views', () => {
  const create = (racks: string, keys: readonly string[], version = '5.0'): Files => {
    const views = keys.map(
      (key, index) => `CREATE MATERIALIZED VIEW shop.view${index} AS SELECT * FROM shop.orders
WHERE ${key
        .split(', ')
        .map(column => `${column} IS NOT NULL`)
        .join(' AND ')} PRIMARY KEY (${key});\n`,
    )
    const schema = createKeyspace('audit', { east: 3 }) + shop + orders + views.join('')
    return { ...createCluster({ east: racks }, 'enable_materialized_views: true', version), 'schema.cql': schema }
  }
  const byBuyer = 'buyer, id, line'

  test.each([
    ['abcabc', [byBuyer], '5.0', ['unknown', 'fails']],
    ['abcabc', ['line, id'], '4.0', ['ok', 'fails']],
    ['abcabc', [byBuyer, 'line, id'], '5.0', ['fails', 'fails']],
    ['abcabc', ['id, buyer, line'], '5.0', ['ok', 'ok']],
    ['abcabc', [byBuyer], '3.11', ['ok', 'ok']],
    ['abc', [byBuyer, 'line, id'], '5.0', ['ok', 'ok']],
  ])('racks %s with views on %j in %s give %j for a node and a rack', async (racks, keys, version, results) => {
    const files = create(racks, keys, version)
    const { scorecard, restartBatches } = await runResilience(files)
    expect(scorecard.map(({ result }) => result)).toEqual(results)
    expect(restartBatches).toHaveLength(results[1] === 'ok' ? 3 : 6)
    expect((await runCheck(files)).some(({ rule }) => rule === 'failure/view-writes-fail')).toBe(results[1] !== 'ok')
  })

  test('reads of one replica, other keyspaces and dropped views are not affected', async () => {
    const files = create('abcabc', [byBuyer])
    expect(await assert(files, 'shop read LOCAL_ONE survives any 1 rack, audit survives any 1 rack')).toBeUndefined()
    const { rows } = await runResilience(files, '--level LOCAL_QUORUM --operation write')
    expect(rows.map(({ keyspace, tolerates }) => `${keyspace} ${tolerates.racks}`)).toEqual(['audit 1', 'shop 0'])
    files['schema.cql'] += 'DROP MATERIALIZED VIEW shop.view0;'
    expect(await assert(files, 'shop survives any 1 rack')).toBeUndefined()
  })

  test('an unknown role does not hide a view', async () => {
    const files = {
      ...create('abcabc', [byBuyer]),
      ...createCluster({ east: 'abcabc' }, 'authenticator: PasswordAuthenticator'),
    }
    expect(await runProse(files, 'simulate --lose east1')).toMatch(/works if logins do.*view updates may fail/)
  })

  test('plans and diff name the effect', async () => {
    const files = create('abcabc', [byBuyer])
    expect(await runProse(files, 'plan rolling-restart')).toContain(
      'Some writes that update materialized view view0 can fail',
    )
    expect(await diff(create('abcabc', []), files)).toContain('0 rack failures instead of 1')
  })
})

test('a share of the data fails all queries on an index', async () => {
  const schema = `${createKeyspace('shop', { east: 2 })}${orders}CREATE INDEX by_buyer ON shop.orders (buyer);`
  const files = { ...createCluster({ east: 'abc' }), 'schema.cql': schema }
  expect((await simulate(files, '--lose east1')).reason).toContain(
    'all queries on index by_buyer without the partition key',
  )
  expect((await simulate(files, '--lose east1 --level ONE')).headline).not.toContain('index')
})

test('a transaction in code is not advised to give one datacenter the majority', async () => {
  const files = {
    ...createCluster({ east: 'abc', west: 'abc' }),
    'schema.cql': createKeyspace('shop', { east: 3, west: 3 }) + orders,
    'app/orders.py': `from cassandra.cluster import Cluster
session = Cluster(["10.0.0.1"]).connect("shop")
session.execute("INSERT INTO orders (id, line) VALUES (1, 1) IF NOT EXISTS")`,
  }
  const output = await runProse(files, 'resilience --verbose')
  expect(output).toContain('loss of a link, use LOCAL_SERIAL for transactions')
  expect(output).not.toMatch(/raise the RF/i)
})

test('diff covers zones and links', async () => {
  const create = (west: number, zone: string) =>
    declare(
      { ...createCluster({ east: 'abc', west: 'abc' }), 'schema.cql': createKeyspace('shop', { east: 3, west }) },
      `workloads: [{ keyspace: shop, read: QUORUM, write: LOCAL_QUORUM, clients: [east] }]
nodes: { east1: { zone: a }, east2: { zone: b }, east3: { zone: ${zone} } }`,
    )
  expect(await diff(create(2, 'c'), create(3, 'c'))).toContain('0 remote datacenter or link failures instead of all')
  expect(await diff(create(2, 'c'), create(2, 'b'))).toContain('0 zone failures instead of 1')
})

test('a restart says that it does not count on a failover', async () => {
  const files = declare(
    { ...createCluster({ east: 'abc', west: 'abc' }), 'schema.cql': createKeyspace('shop', { east: 2, west: 2 }) },
    'workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [east], failover: [west], failoverWhen: unavailable }]',
  )
  for (const command of ['resilience', 'plan rolling-restart'])
    expect(await runProse(files, command)).toContain('does not count on a failover')
})

test('where nodes may be missing, nothing passes, and nothing fails with all nodes up', async () => {
  const known = Object.entries(createCluster({ east: 'abc', west: 'abc' })).filter(
    ([path]) => !path.startsWith('east1'),
  )
  const files = { ...Object.fromEntries(known), 'schema.cql': shop + createKeyspace('logs', { west: 3 }) }
  expect(await assert(files, 'logs survives any 1 link')).toMatchObject({ rule: 'assertions/undecidable' })
  expect(await runProse(files, 'plan rolling-restart --dc west')).toContain('the cluster may have more nodes')
  // The map gives west no replicas, so local levels fail there in any cluster.
  expect(await runProse(files, 'resilience --verbose --keyspace shop --client-dc east')).not.toMatch(
    /fails with all nodes up|can fail even if/,
  )
  expect(await runProse(files, 'simulate --verbose --keyspace shop --client-dc east')).not.toContain(
    'always unavailable',
  )
})
