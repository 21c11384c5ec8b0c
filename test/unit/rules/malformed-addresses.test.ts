/** Tests that a malformed address or seed gets one finding, on its own text, wherever it is written. */

import { describe, expect, test } from 'vitest'
import { isErrorOrWarning, listFixes } from '../../../server/src/core/findings/finding.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { addressSettings } from '../../../server/src/core/validation/cassandra-yaml/startup/addresses.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { applyEachFix, findAll, listProblems } from './rule-results.ts'

const rule = 'settings/malformed-address'

/** Lists the errors and warnings that the text output shows, with the underlined text and the first fix. */
const summarize = (workspace: string) =>
  buildTracedSnapshot(parseFixture(workspace))
    .findings.filter(finding => isErrorOrWarning(finding) && !finding.causedBy && !finding.rule.startsWith('security/'))
    .map(({ severity, rule, span, fixes }) => [
      `${severity} ${rule}`,
      getSpanText(span),
      listFixes({ fixes })[0]?.edits[0]?.newText,
    ])

const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
const patch = (lines: string, version = '5.0', nodes = 'db2') =>
  `#- cluster: 1x3\n#- cassandra: ${version}\n#- schema.cql\n${schema}\n#- dc1/${nodes}/cassandra.yaml (patch)\n${lines}\n`
const seedList = (seeds: string) =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${seeds}"`
const listOwn = (workspace: string) => listProblems(findAll(workspace).filter(finding => finding.rule === rule))

describe.each(addressSettings)('%s', name => {
  test.each([
    '10.20.1.412',
    '10.20.1.',
    '10.20.1.12/16',
    '10.20.1.12:7000',
    '10.20,1.12',
    '10.20.1.12.',
    '10.2O.1.12',
    '[10.20.1.12]',
    'tcp://10.20.1.12:7000',
  ])('%s stops the node, and the fix restores its address', value => {
    expect(summarize(patch(`${name}: '${value}'`))).toEqual([[`error ${rule}`, value, '10.20.1.12']])
  })

  test('a missing number is a warning, because Java accepts it', () => {
    expect(summarize(patch(`${name}: 10.20.1`))).toEqual([[`warning ${rule}`, '10.20.1', '10.20.1.12']])
  })
})

test.each([
  ['db2.example.net:9042', 'db2.example.net'],
  ['[fd12::2]:9042', 'fd12::2'],
  ['fd12::2/64', 'fd12::2'],
  ['fd12:::2', undefined],
  ['fd12:2', undefined],
  ['db2..example.net', undefined],
  ['192.0.2.1,192.0.2.2', undefined],
  ['192.0.2.1.2', undefined],
])('%s is corrected to %s', (value, intended) => {
  expect(summarize(patch(`broadcast_rpc_address: '${value}'`))).toEqual([[`error ${rule}`, value, intended]])
})

test.each([
  ...['db_2', 'db.2', '2db.example.net.', '10-20-1-12.pods.example', '10.20.1.12.nip.example', '10.20.1.x'],
  ...['010.020.001.012', '127.1', '[fd12::2]', 'fe80::2%eth0', '::ffff:10.20.1.12', ''],
  ...['<node 2>', '@ADDRESS2@', 'address of node 2', '10.20.1.{{ id }}', '$ADDRESS:9042'],
])('"%s" may work, or is a placeholder', value => {
  expect(listOwn(patch(`broadcast_rpc_address: '${value}'`))).toEqual([])
})

test('a short form of the address that the node has elsewhere works', () => {
  expect(listOwn(patch('listen_address: 10.20.0.12\nrpc_address: 10.20.12'))).toEqual([])
})

test('a file on its own does not take the address of a seed', () => {
  const workspace = `${patch('listen_address: 10.20.1.911\nrpc_address: localhost')}#- removed: dc1/db1\n#- removed: dc1/db3\n`
  expect(applyEachFix(rule, workspace)).toEqual([])
})

describe.each(['db3', '*'])('the seeds of %s', nodes => {
  test.each([
    ['10.20.1.412', 'warning', '10.20.1.12'],
    ['10.20.1.12/16', 'warning', '10.20.1.12'],
    ['10.20.1.412:7000', 'warning', '10.20.1.12:7000'],
    ['10.20.1.12:70000', 'error', '10.20.1.12'],
    ['10.20.1.12:seven', 'error', '10.20.1.12'],
  ])('%s beside a usable seed has the severity %s', (seed, severity, intended) => {
    const [only, ...others] = summarize(patch(seedList(`10.20.1.11,${seed}`), '5.0', nodes))
    expect([only?.slice(0, 2), others]).toEqual([[`${severity} ${rule}`, seed], []])
    const [fixed] = applyEachFix(rule, patch(seedList(`10.20.1.11,${seed}`), '5.0', nodes))
    expect(fixed?.text).toContain(`"10.20.1.11,${intended}"`)
  })

  test('one habit in every entry is one error, with one fix', () => {
    const workspace = patch(seedList('10.20.1.11/16,10.20.1.12/16'), '5.0', nodes)
    expect(summarize(workspace).map(([kind]) => kind)).toEqual([`error ${rule}`])
    expect(applyEachFix(rule, workspace)[0]?.text).not.toContain('/16')
  })
})

test.each([
  ['3.11', '10.20.1.12:seven', ['warning']],
  ['3.11', '10.20.1.12:', ['warning']],
  ['3.11', '10.20.1.12:7000', []],
  ['4.0', '10.20.1.12:seven', ['error']],
  ['4.0', '10.20.1.12:', []],
  ['4.0', '[fd12::2]:7000', []],
])('Cassandra %s and the seed %s: %j', (version, seed, severities) => {
  expect(listOwn(patch(seedList(`10.20.1.11,${seed}`), version))).toEqual(severities.map(name => `${name} ${rule}`))
})

test('ports in all seeds of Cassandra 3.11 are one finding, with one fix', () => {
  const workspace = patch(seedList('10.20.1.11:7000,10.20.1.12:7000'), '3.11', '*')
  const aboutSeeds = findAll(workspace)
    .map(wordFinding)
    .filter(({ message }) => message.includes('10.20.1.11:7000'))
  expect(aboutSeeds.map(({ rule, detail }) => [rule, detail])).toEqual([
    ['seeds/port-mismatch', expect.stringContaining('will not start')],
  ])
  expect(applyEachFix('seeds/port-mismatch', workspace).map(({ text }) => text.includes(':7000'))).toEqual([false])
})

describe('in a container', () => {
  const compose = (variable: string) => `#- compose.yaml
services:
  db:
    image: cassandra:4.1
    volumes: [data:/var/lib/cassandra]
    environment:
      - ${variable}
`
  test.each([
    ['CASSANDRA_LISTEN_ADDRESS', '172.30.0.2/16', '172.30.0.2'],
    ['CASSANDRA_LISTEN_ADDRESS', '172.30.0.2:7000', '172.30.0.2'],
    ['CASSANDRA_LISTEN_ADDRESS', '172.30.0.256/16', undefined],
    ['CASSANDRA_BROADCAST_ADDRESS', '172.30.0.256', undefined],
    ['CASSANDRA_RPC_ADDRESS', '0.0.0.0:9042', '0.0.0.0'],
    ['CASSANDRA_SEEDS', '172.30.0.256', undefined],
    ['CASSANDRA_SEEDS', '172.30.0.2/16', '172.30.0.2'],
  ])('%s=%s is one error', (name, value, intended) => {
    expect(summarize(compose(`${name}=${value}`))).toEqual([[`error ${rule}`, value, intended]])
  })

  test('a slash in one seed stops the entry point', () => {
    expect(listProblems(findAll(compose('CASSANDRA_SEEDS=db,172.30.0.2/16')))).toEqual([`error ${rule}`])
  })

  test('a mounted address that the entry point replaces does no harm', () => {
    const mounted = compose('A=b').replace('[data', '[./dc1/db2/cassandra.yaml:/etc/cassandra/cassandra.yaml, data')
    expect(listOwn(patch('listen_address: 10.20.1.412') + mounted)).toEqual([])
  })
})

test('a variable of an inventory is corrected where it is written', () => {
  const workspace = `#- inventory.ini
[cassandra]
db1 node_ip=10.4.0.1
db2 node_ip=10.4.0.2/16
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
cluster_name: shop
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
listen_address: {{ node_ip }}
rpc_address: {{ node_ip }}
${seedList('10.4.0.1')}
`
  expect(summarize(workspace)).toEqual([[`error ${rule}`, '10.4.0.2/16', '10.4.0.2']])
})
