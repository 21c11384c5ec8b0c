/** The gate counts every client, and does not pass for a node that will not come back. */
import { describe, expect, test } from 'vitest'
import { printOnFixture as print, runOnFixture } from '../../support/run-fixture.ts'
import { containers, go, python, twoDatacenters } from './client-fixtures.ts'

const gate = (options: string, text: string) => print(`simulate --all-up --fail-on-outage --lose ${options}`, text)
const [passed, failed] = ['Outage check passed', 'Outage check failed']

describe('a node that will not start', () => {
  const broken = `${twoDatacenters}#- dc1/db3/cassandra.yaml (patch)\nconcurrent_reeds: 8\n`

  test.each([
    ['db3', failed],
    ['rack:dc1/r3', failed],
    ['db2', passed],
  ])('with %s down: %s', async (target, result) => {
    expect(await gate(target, broken)).toContain(result)
  })

  test('leaves the answer OK, with one warning', async () => {
    const output = await print('simulate --lose db3', broken)
    expect(output).toMatch(/^WARN Node db3 will not start again\. dc1\/db3\/cassandra.yaml:\d+: .* OK With/)
    expect(output.match(/WARN/g)).toHaveLength(1)
  })

  test('is told apart from the other services of its Compose file', async () => {
    const text = containers(3).replace(/db3: .*SEEDS: db1/, '$&, CASSANDRA_NUM_TOKENS: many')
    expect(await gate('db3', text)).toContain('Node db3 will not start again')
    expect(await gate('db2', text)).toMatch(/^OK Outage check passed.* WARN Node db3 will not start again/)
  })

  test('closes the gate although a baseline hides it from check', async () => {
    const { findings } = JSON.parse(await print('check --format json', broken))
    const baseline = JSON.stringify({ version: 2, findings: findings.map(({ id }: { id: string }) => id) })
    const text = `${broken}#- foretell.yaml\nbaseline: known.json\n#- known.json\n${baseline}\n`
    expect(await gate('db3', text)).toMatch(/Outage check failed.* Your baseline hides this error/)
    expect(await print('simulate --lose db3', text)).toMatch(/^WARN .* Your baseline hides this error/)
  })

  test('does not count if its rule is off', async () => {
    expect(await gate('db3', `${broken}#- foretell.yaml\nrules: { settings/unknown-key: off }\n`)).toContain(passed)
  })
})

test('--lose takes a list, and no empty item', async () => {
  for (const list of ['db1,db2', 'node:db1,10.20.1.12'])
    expect(await print(`simulate --lose ${list}`, twoDatacenters)).toMatch(/^FAIL With nodes db1 and db2 down/)
  expect((await runOnFixture('simulate --lose db1,', twoDatacenters)).status).toBe(2)
})

const spring = (profile: string, host: string, site: string, level = 'QUORUM', keyspace = 'keyspace-name=shop') =>
  `#- shop/src/main/resources/application${profile}.properties\n${[
    `contact-points=${host}`,
    `local-datacenter=${site}`,
    `request.consistency=${level}`,
    keyspace,
  ]
    .filter(Boolean)
    .map(line => `spring.cassandra.${line}\n`)
    .join('')}`

describe('a workload', () => {
  const logs = "#- logs.cql\nCREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"
  const unread = '#- billing/Db.cs\nusing Cassandra;\n'
  const declare = (keyspace: string, fields = 'read: LOCAL_QUORUM, write: LOCAL_QUORUM') =>
    `#- foretell.yaml\nworkloads: [{ keyspace: ${keyspace}, ${fields} }]\n`

  test('settles an unread client only for its keyspace, and the gate warns of those that it leaves out', async () => {
    const text = twoDatacenters + logs + unread + declare('shop')
    expect(await gate('db1', text)).toMatch(/Outage check passed.* WARN Keyspace logs/)
    expect(await gate('db4 --keyspace logs', text)).toContain(failed)
  })

  test('is advised for every keyspace, and --level is not', async () => {
    const output = await gate('db4', twoDatacenters + logs + unread)
    expect(output).not.toContain('--level')
    const line = `workloads: [${output.match(/\{ keyspace: .*?\}/g)}]`
      .replaceAll('<LEVEL>', 'LOCAL_QUORUM')
      .replaceAll('<DATACENTER>', 'dc1')
    const text = `${twoDatacenters + logs + unread}#- foretell.yaml\n${line}\n`
    expect(await gate('db4', text)).toContain(passed)
    expect(await gate('db1', text)).toContain(failed)
  })

  test.each(['"10.20.1.11"', '"db.example.org"'])(
    'replaces the default of code for %s only if it is the sole client',
    async host => {
      const text =
        twoDatacenters + declare('shop') + go(`cluster := gocql.NewCluster(${host})\ncluster.Keyspace = "shop"`)
      expect(await gate('link:dc1/dc2', text)).toContain(passed)
      expect(await gate('link:dc1/dc2', text + unread)).toContain(failed)
    },
  )

  test.each([undefined, 'writesPerSecond: 5'])('drops no client without a keyspace (%s)', async fields => {
    for (const other of ['', logs])
      expect(
        await gate(
          'link:dc1/dc2',
          twoDatacenters + other + declare('shop', fields) + spring('', '10.20.1.11', 'dc1', 'QUORUM', ''),
        ),
      ).toContain(failed)
  })
})

describe('a client on localhost', () => {
  test.each(['dc1', 'datacenter1'])('counts with datacenter %s, and gets no finding for it', async site => {
    const text = twoDatacenters + spring('', 'localhost', site)
    expect(await print('simulate --lose link:dc1/dc2', text)).toMatch(/^FAIL/)
    expect(await gate('link:dc1/dc2', text)).toContain(failed)
    expect(await gate('db1', text)).toContain(passed)
    expect(await print('check', text)).not.toContain('client/')
  })

  test.each([
    spring('-prod', '10.20.1.11', 'dc1', 'LOCAL_QUORUM'),
    '#- compose.yaml\nservices:\n  local: { image: "cassandra:5.0" }\n',
  ])('does not count if something explains the address: %#', async other => {
    expect(await gate('link:dc1/dc2', twoDatacenters + spring('', 'localhost', 'dc1') + other)).toContain(passed)
  })

  test('does not replace LOCAL_QUORUM', async () => {
    const client = python(`Cluster(['localhost']).connect('shop').execute("SELECT * FROM carts")`)
    expect(await print('simulate --lose db1', twoDatacenters.replace("'dc1': 3", "'dc1': 2") + client)).toMatch(
      /^UNKNOWN .*LOCAL_QUORUM would lack replicas/,
    )
  })
})

test.each([
  ['-prod', failed],
  ['-eu', failed],
  ['-staging', passed],
])('profile %s with a DNS name, beside one with a node: %s', async (profile, result) => {
  const text =
    twoDatacenters + spring('-ops', '10.20.1.11', 'dc1', 'LOCAL_QUORUM') + spring(profile, 'db.example.org', 'dc1')
  expect(await gate('link:dc1/dc2', text)).toContain(result)
})

test.each([
  ['-west', /^WARN/],
  ['-staging', /^FAIL/],
])('profile %s in the surviving site gives %s', async (profile, status) => {
  const text =
    twoDatacenters +
    spring('-prod', '10.20.1.11', 'dc1', 'LOCAL_QUORUM') +
    spring(profile, '10.20.2.11', 'dc2', 'LOCAL_QUORUM')
  expect(await print('simulate --lose dc:dc1', text)).toMatch(status)
})

test.each(['simulate --lose db1', 'simulate --lose db1 --all-up --fail-on-outage', 'resilience'])(
  '%s says once what --level leaves out',
  async command => {
    const output = await print(`${command} --level ONE`, twoDatacenters + spring('', '10.20.1.11', 'dc1', 'ALL'))
    expect(output.match(/leaves out these requests in your files: ALL reads and writes of shop/g)).toHaveLength(1)
  },
)
