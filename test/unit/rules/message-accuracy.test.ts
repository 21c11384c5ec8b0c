/** Tests that messages and fixes claim only what holds for the version, topology and values at hand. */

import { describe, expect, test } from 'vitest'
import { getMachineFacts } from '../../../server/src/core/editor/cassandra-yaml/machine-facts.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const listMessages = (rule: string, fixture: string) => getFindings(rule, fixture).map(({ message }) => message)
const schema = (options: string) => `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {${options}};\n`
const topologySchema = (factors: string) => schema(`'class': 'NetworkTopologyStrategy', ${factors}`)
const workload = (level: string) =>
  `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ${level}, write: ${level}, clients: [dc1] }\n`
const rack = (folder: string, name: string) =>
  `#- ${folder}/cassandra-rackdc.properties\ndc=${folder.split('/')[0]}\nrack=${name}\n`
const seeds = (list: string) => `seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${list}"
`

describe('fixes of seed addresses', () => {
  const listReplacements = (rule: string, patch: string) =>
    getFindings(rule, `#- cluster: 1x3\n#- dc1/db3/cassandra.yaml (patch)\n${patch}`).flatMap(finding =>
      listFixes(finding)[0]!.edits.map(({ newText }) => newText),
    )

  test.each([
    ['10.20.1.13', '10.30.1.13', '10.20.1.13:7100', '10.30.1.13:7100'],
    ['fd00::1', 'fd01::1', '[fd00::1]:7100', '[fd01::1]:7100'],
    ['fd00::1', 'fd01::1', 'fd00::1', 'fd01::1'],
  ])('listen address %s, broadcast address %s: %s becomes %s', (listen, broadcast, entry, expected) => {
    const patch = `listen_address: ${listen}\nbroadcast_address: ${broadcast}\n${seeds(`10.20.1.11,${entry}`)}`
    expect(listReplacements('seeds/not-the-broadcast-address', patch)).toEqual([expected])
  })

  test('a mistyped seed keeps its port', () => {
    const patch = seeds('10.20.1.11,10.20.1.113:7100')
    expect(listReplacements('seeds/seed-is-no-node', patch)).toEqual(['10.20.1.12:7100'])
  })
})

describe('failure of one node or rack', () => {
  test.each([
    ['1x3', 'The whole keyspace'],
    ['1x6', 'At least part of the data'],
  ])('RF 3 at ALL in a %s cluster: %s', (shape, expected) => {
    const fixture = `#- cluster: ${shape}\n${topologySchema("'dc1': 3")}${workload('ALL')}`
    expect(listMessages('failure/lost-with-one-node', fixture)).toEqual([expect.stringContaining(expected)])
  })

  test('SimpleStrategy needs another strategy, not only more racks', () => {
    const tokens = [1, 2, 3].map(n => `#- dc1/db${n}/cassandra.yaml (patch)\nnum_tokens: 1\ninitial_token: ${n}00\n`)
    const keyspace = schema("'class': 'SimpleStrategy', 'replication_factor': 3")
    const fixture = `#- cluster: 1x3\n${tokens.join('')}${rack('dc1/db3', 'r2')}${keyspace}${workload('QUORUM')}`
    const [message] = listMessages('failure/lost-with-one-rack', fixture)
    expect(message).toContain('The whole keyspace will be unavailable')
    expect(message).toMatch(/SimpleStrategy ignores racks.* Move shop to NetworkTopologyStrategy with/)
  })
})

test('SimpleSnitch on one node does not empty a datacenter', () => {
  const patch = '#- dc1/db1/cassandra.yaml (patch)\nendpoint_snitch: SimpleSnitch\n'
  const fixture = `#- cluster: 2x2\n${patch}${topologySchema("'dc1': 2, 'dc2': 2")}`
  expect(listMessages('snitch/simple-in-multi-datacenter', fixture)).toEqual([
    expect.stringContaining('node db1 will have no replicas for datacenters dc1 and dc2.'),
  ])
})

test('a TLS port that equals the regular port is not a separate port', () => {
  const fixture = `#- cluster: 2x1
#- */*/cassandra.yaml (patch)
native_transport_port_ssl: 9042
client_encryption_options: { enabled: true, optional: true }
`
  expect(listMessages('security/client-plaintext', fixture)).toEqual([expect.stringContaining('`optional: false`')])
})

test('RF 0 in an unknown version names the effect in each version', () => {
  expect(listMessages('replication/zero-factor', topologySchema("'dc1': 3, 'dc2': 0"))).toEqual([
    expect.stringContaining('will always fail on Cassandra 3.x. Later versions drop this entry.'),
  ])
})

test('a timeout has the name that the version of the node uses', () => {
  const fixture = `#- cassandra: 4.0\n#- cluster: 2x3\n${topologySchema("'dc1': 3, 'dc2': 3")}${workload('EACH_QUORUM')}`
  const link = 'network: { links: [{ between: [dc1, dc2], roundTrip: 1500ms }] }\n'
  expect(listMessages('timeouts/shorter-than-round-trip', fixture + link)).toContainEqual(
    expect.stringContaining('write_request_timeout_in_ms is only'),
  )
})

test.each([
  ['dc3', "'dc1': 2, 'dc2': 3, 'dc3': 3", 'Datacenter dc2 has 3 nodes in 3 racks, but dc3'],
  ['dc2', "'dc1': 3, 'dc2': 3, 'dc3': 3", 'Datacenter dc1 has 3 nodes in 3 racks, but dc2'],
])('datacenter %s with one rack is reported once for %s', (datacenter, factors, expected) => {
  const fixture = `#- cluster: 3x3\n${rack(`${datacenter}/*`, 'r1')}${topologySchema(factors)}`
  expect(listMessages('topology/asymmetric-datacenters', fixture)).toEqual([expect.stringContaining(expected)])
})

describe('settings/out-of-range', () => {
  const listRangeMessages = (version: string, line: string) =>
    listMessages(
      'settings/out-of-range',
      `#- cassandra: ${version}\n#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${line}\n`,
    )

  test.each([
    ['4.1', 'concurrent_reads: 99999999999', 'a value of at most 2147483647'],
    ['4.1', 'concurrent_reads: -99999999999', 'a value of at least -2147483648'],
    ['4.0', 'read_request_timeout_in_ms: 99999999999999999999', 'a value of at most 9223372036854775807'],
    ['4.1', 'read_request_timeout_in_ms: -5', 'a value of at least 0'],
    ['4.1', 'max_hint_window_in_ms: 99999999999', 'a value of at most 2147483646'],
    ['6.0', 'available_processors: 0', 'a positive integer or -1'],
  ])('gives the limit in %s for %s', (version, line, expected) => {
    expect(listRangeMessages(version, line)).toEqual([expect.stringContaining(`Use ${expected}.`)])
  })

  test('accepts the limit that it gives', () => {
    expect(listRangeMessages('4.1', 'max_hint_window_in_ms: 2147483646')).toEqual([])
  })
})

describe('the heap that cassandra-env.sh calculates', () => {
  test.each([
    ['4.1', 8],
    ['5.0.3', 8],
    ['5.0.4', 4],
    ['5.0', 4],
  ])('in %s reaches 2 GiB on a host with %i GiB', (version, hostGibibytes) => {
    const fixture = `#- compose.yaml\nservices:\n  db1:\n    image: cassandra:${version}\n    mem_limit: 2g\n`
    expect(listMessages('jvm/heap-beyond-memory', fixture)).toEqual([
      expect.stringContaining(`on a host with ${hostGibibytes} GiB`),
    ])
  })

  test.each([
    ['4.1', 8],
    ['5.0.3', 8],
    ['5.0', 31],
    ['6.0', 31],
  ])('in %s is %i GiB on a host with 64 GiB', (version, heapGibibytes) => {
    const config = `cassandra: "${version}"\nnodes:\n  db1: { memory: 64GiB, cores: 8 }\n`
    const options = '#- dc1/db1/jvm-server.options\n-XX:+UseG1GC\n'
    const { clusters } = buildSnapshot(parseFixture(`#- cluster: 1x1\n${options}#- foretell.yaml\n${config}`))
    expect(getMachineFacts(clusters[0]!.nodes[0]!).heapBytes).toBe(heapGibibytes * 2 ** 30)
  })

  test.each([
    ['4.1', 1],
    ['5.0', 0],
  ])('in %s gives %i errors for a message size of 500 MiB', (version, count) => {
    const patch = '#- dc1/db1/cassandra.yaml (patch)\nnative_transport_max_message_size: 500MiB\n'
    const findings = getFindings('settings', `#- cassandra: ${version}\n#- cluster: 1x1\n${patch}`)
    expect(findings.filter(({ message }) => message.includes('in_flight'))).toHaveLength(count)
  })
})

test('detection/hasty-phi gives the lowest threshold if the nodes differ', () => {
  const [finding] = getFindings(
    'detection/hasty-phi',
    `#- cluster: 2x1
#- dc1/*/cassandra.yaml (patch)
phi_convict_threshold: 7
#- dc2/*/cassandra.yaml (patch)
phi_convict_threshold: 5
`,
  )
  expect(finding?.message).toContain('is as low as 5 on all nodes, so a node is marked down after that long')
  expect(finding?.headline).toContain('stalls for 12 seconds')
})

test('change/immutable-setting does not write a datacenter name into the snitch setting', () => {
  const findings = getFindings(
    'change/immutable-setting',
    `#- cluster: 1x3
#- edit
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
`,
  )
  expect(findings).not.toEqual([])
  expect(findings.flatMap(finding => listFixes(finding))).toEqual([])
})
