/** Tests the cases of the `live` rules that their examples do not show, above all those that must not be reported. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { exampleKeys } from '../../support/example-mesh.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'

const getMessages = (rule: string, fixture: string) => getFindings(rule, fixture).map(({ message }) => message)

describe('live/drift-setting', () => {
  const toTable = (settings: Record<string, string>) => {
    const rows = Object.entries(settings).map(([name, value]) => ` ${name} | ${value}\n`)
    return `#- dc1/db1/settings.txt\n name | value\n------+------\n${rows.join('')}\n(${rows.length} rows)\n`
  }
  const toLog = (window: string) =>
    `#- dc1/db1/system.log\nNode configuration:[listen_address=10.20.1.11; max_hint_window=${window}; write_request_timeout=2000ms]\n`
  const check = (yaml: string, output: string) =>
    getMessages(
      'live/drift-setting',
      `#- cassandra: 5.0\n#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${yaml}\n${output}`,
    )

  test('tells a change with nodetool from an edit that was not applied', () => {
    const file = 'max_hint_window: 3h'
    expect(check(file, toLog('3h') + toTable({ max_hint_window: '1h' }))).toEqual([
      expect.stringContaining('will undo'),
    ])
    expect(check(file, toLog('1h') + toTable({ max_hint_window: '1h' }))).toEqual([
      expect.stringContaining('will apply'),
    ])
    expect(check(file, toLog('1h'))).toEqual([expect.stringContaining('was started with')])
    expect(check(file, toLog('1h') + toTable({ max_hint_window: '180m' }))).toEqual([])
  })

  test('compares nested switches under the names of every version', () => {
    const file = 'server_encryption_options:\n  internode_encryption: all'
    for (const name of ['.internode_encryption', '_internode_encryption'])
      expect(check(file, toTable({ max_hint_window: '3h', [`server_encryption_options${name}`]: 'none' }))).toEqual([
        expect.stringContaining('internode_encryption: none'),
      ])
    const same = {
      'server_encryption_options.internode_encryption': 'all',
      'server_encryption_options.optional': 'true',
    }
    expect(check(file, toTable(same))).toEqual([])
  })

  test('compares seeds without their order and default port', () => {
    const file =
      'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n' +
      '      - seeds: "10.20.1.11:7000, 10.20.1.12"'
    const checkSeeds = (text: string) => check(file, toTable({ 'seed_provider.parameters': text }))
    expect(checkSeeds('{seeds=10.20.1.12,10.20.1.11}')).toEqual([])
    expect(checkSeeds('{"seeds":"10.20.1.11"}')).toEqual([expect.stringContaining('started with `10.20.1.11`')])
  })

  test('reads the nodetool commands that print one setting', () => {
    const output = `#- dc1/db1/live.txt
Current max hint window: 600000 ms
Current timeout for type read: 5000 ms
Current compaction throughput: 8 MB/s
Hinted handoff is not running
Data center dc2 is disabled
`
    const messages = check('max_hint_window: 3h\nread_request_timeout: 5s', output)
    expect(messages.map(message => / with (.{1,60}?), but/.exec(message)?.[1]).sort()).toEqual([
      'compaction_throughput: 8MiB/s',
      'hinted_handoff_disabled_datacenters: [dc2]',
      'hinted_handoff_enabled: false',
      'max_hint_window: 600000ms',
    ])
  })

  test('ignores computed values and rounded old names', () => {
    const table = toTable({
      disk_access_mode: 'standard',
      key_cache_size: '15MiB',
      concurrent_validations: '2',
      memtable_flush_writers: '2',
      stream_throughput_outbound_megabits_per_sec: '201',
    })
    expect(check('disk_access_mode: auto', table)).toEqual([])
  })

  test('reports a datacenter whose hints were disabled with nodetool', () => {
    const messages = check('num_tokens: 16', toTable({ hinted_handoff_disabled_datacenters: '[dc2]' }))
    expect(messages).toEqual([expect.stringContaining('with hinted_handoff_disabled_datacenters: [dc2],')])
  })
})

const toStatus = (datacenter: string, ...rows: string[]) =>
  `Datacenter: ${datacenter}\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n${rows.join('\n')}\n`

test('the default location of a down node is no drift', () => {
  const fixture = `#- cluster: 1x2\n#- status.txt\n${toStatus('DC1', 'DN  10.20.1.12  ?  16  0.0%  null  r1')}${toStatus('dc1', 'UN  10.20.1.11  1 GiB  16  100.0%  null  r1')}`
  expect(getFindings('live', fixture).map(({ rule }) => rule)).toEqual(['live/false-datacenter', 'live/nodes-down'])
})

test.each([
  ['is cut off', 'UN  10.20.1.11  1 GiB  16  100.0%  null  r1\n...'],
  ['lacks its closing note', 'UN  10.20.1.11  1 GiB  16  ?  null  r1'],
])('a node is not reported as missing from a status that %s', (_, rows) => {
  expect(getMessages('live', `#- cluster: 1x2\n#- status.txt\n${toStatus('dc1', rows)}`)).toEqual([])
})

test('schema versions may differ between Cassandra versions', () => {
  const fixture = `#- cluster.txt
Cluster Information:
  Schema versions:
    0a1b2c3d-0000-3000-8000-000000000001: [10.20.1.11]
    0a1b2c3d-0000-3000-8000-000000000002: [10.20.1.12]
Database versions:
    4.1.10: [10.20.1.11:7000]
    5.0.9: [10.20.1.12:7000]
`
  expect(getFindings('live', fixture).map(({ rule }) => rule)).toEqual(['live/mixed-versions'])
})

test('no fix edits saved output', () => {
  const keyspaces = ` keyspace_name | replication\n---+---\n shop | {'class': 'NetworkTopologyStrategy', 'DC1': '3'}\n\n(1 rows)\n`
  const findings = getFindings('replication/unknown-datacenter', `#- cluster: 1x3\n#- keyspaces.txt\n${keyspaces}`)
  expect(findings.map(finding => listFixes(finding))).toEqual([[]])
})

describe('live/drift-tunnel', () => {
  const toPeer = (n: number) =>
    `\npeer: ${exampleKeys[n - 1]!.public}\n  allowed ips: 10.20.1.1${n}/32\n  persistent keepalive: every 25 seconds\n`
  const toShow = (...peers: string[]) =>
    `interface: wg0\n  public key: ${exampleKeys[0].public}\n  listening port: 51820\n${peers.join('')}`
  const check = (show: string) => getMessages('live/drift-tunnel', `#- mesh: 3\n#- saved/show.txt\n${show}`)

  test('finds the file by its public key, and compares the peers', () => {
    expect(check(toShow(toPeer(2), toPeer(3)))).toEqual([])
    expect(check(toShow(toPeer(2)))).toEqual([expect.stringContaining('has peer db3')])
    expect(check(toShow(toPeer(2), toPeer(3), toPeer(4)))).toEqual([expect.stringContaining('lacks peer 10.20.1.14')])
    expect(check(toShow(toPeer(2), '...\n'))).toEqual([])
  })

  test.each([
    ['51820', '51999', 'listens on port 51999'],
    ['every 25', 'every 10', 'a keepalive of 10 s'],
    ['  allowed', '  preshared key: (hidden)\n  allowed', 'has a preshared key'],
  ])('reports %s replaced with %s', (before, after, message) => {
    expect(check(toShow(toPeer(2), toPeer(3)).replace(before, after))).toEqual([expect.stringContaining(message)])
  })
})

describe('live/separate-rings', () => {
  const toStatus = (path: string, ...addresses: readonly string[]) =>
    `#- ${path}\nDatacenter: dc1\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n` +
    addresses.map(address => `UN  ${address}  12 GiB  16  100.0%  ...  r1\n`).join('')

  test('finds the rings of one declared cluster in several files, and does not advise deleting the files', () => {
    const fixture = `#- cluster: 1x4\n${toStatus('a.txt', '10.20.1.11', '10.20.1.12')}${toStatus('b.txt', '10.20.1.13', '10.20.1.14')}`
    expect(getMessages('live/separate-rings', fixture)).toEqual([expect.stringContaining('10.20.1.13 and 10.20.1.14')])
    expect(getMessages('live/drift-node-not-in-ring', fixture)).toEqual([])
  })

  test('without files, needs a lone node in the same subnet', () => {
    const find = (...addresses: readonly string[]) =>
      getMessages('live/separate-rings', toStatus('a.txt', '10.1.0.1', '10.1.0.2') + toStatus('b.txt', ...addresses))
    expect(find('10.1.0.3')).toHaveLength(1)
    expect(find('127.0.0.1')).toEqual([])
    expect(find('10.1.0.3', '10.1.0.4')).toEqual([])
  })
})

test('a keyspace that exists is not said to be rejected', () => {
  const nodes = createRunningNodes(['UN', 'UN', 'UN'])
  const fixture = `#- cluster.txt\n${formatStatus(nodes)}${formatDescribeCluster(nodes, { shop: 'DC1=3' })}`
  expect(getMessages('replication/unknown-datacenter', fixture)).toEqual([expect.stringContaining('no replicas there')])
})

describe('keyspaces that only saved output knows', () => {
  const nodes = createRunningNodes(['UN', 'UN', 'UN'])
  const save = (keyspaces: Record<string, string>) =>
    `#- cluster.txt\n${formatStatus(nodes)}${formatDescribeCluster(nodes, keyspaces)}`
  const authentication =
    '#- settings.txt\n name | value\n------+------\n authenticator | PasswordAuthenticator\n\n(1 rows)\n'

  test.each([
    ['replication/factor-exceeds-nodes', { shop: 'dc1=5' }],
    ['replication/single-copy', { shop: 'dc1=1' }],
    ['replication/system-keyspace-not-per-datacenter', { shop: 'dc1=3', system_auth: 'dc1=1' }],
  ])('get %s', (rule, keyspaces) => {
    expect(getMessages(rule, save(keyspaces) + authentication)).toEqual([expect.not.stringContaining('by default')])
    expect(getMessages(rule, save({ shop: 'dc1=3' }) + authentication)).toEqual([])
  })

  test('are not compared with the schema of another cluster', () => {
    const schema =
      "#- schema.cql\nCREATE KEYSPACE other WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
    expect(getMessages('live/drift-keyspace', `#- cluster: 1x3\n${schema}${save({ shop: 'dc1=3' })}`)).toEqual([])
    expect(getMessages('live/drift-keyspace', schema + save({ shop: 'dc1=3' }))).toHaveLength(2)
  })
})

describe('live/member-without-data, for a whole datacenter', () => {
  const block = (name: string, address: string, row: string) =>
    `Datacenter: ${name}\n--  Address  Load  Tokens  Owns  Host ID  Rack\nUN  ${address}  ${row}  ?  ...  r1\n\n`
  const keyspace = (factors: string) =>
    `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
  const check = (west: string, schema = '') =>
    getMessages(
      'live/member-without-data',
      `#- status.txt\n${block('east', '10.0.0.1', '400 GiB  4')}${block('west', '10.0.1.1', west)}${schema}`,
    )

  test('is reported without ownership, as certain only if the schema gives it replicas', () => {
    expect(check('90 KiB  4')).toEqual([expect.stringContaining('Either it was never rebuilt')])
    expect(check('2 GiB  4', keyspace("'east': 1, 'west': 1"))).toEqual([expect.stringContaining('probably never')])
  })

  test.each([
    ['more tokens', '400 GiB  256', keyspace("'east': 1, 'west': 1")],
    ['a small keyspace of its own', '2 GiB  4', ''],
    ['no replicas in the schema', '90 KiB  4', keyspace("'east': 1")],
  ])('is not reported with %s', (_, west, schema) => {
    expect(check(west, schema)).toEqual([])
  })
})
