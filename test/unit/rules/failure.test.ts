/**
 * Tests the rules about node, rack and datacenter failures: which failure is reported, where, for which clients, and
 * when none is.
 */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { checkOnly, getFindings } from '../../support/check.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const simpleSchema = (rf: number) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}};\n`
const twoDatacenterSchema = schema("'dc1': 3, 'dc2': 3")
const workload = (text: string) => `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, ${text} }\n`
const rack = (node: string, name: string, datacenter = 'dc1') =>
  `#- ${datacenter}/${node}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=${name}\n`
/** Returns a node's cassandra.yaml with explicit tokens. */
const nodeWithTokens = (node: string, nodeNumber: number, tokenList: string) => `#- dc1/${node}/cassandra.yaml
cluster_name: prod
num_tokens: ${tokenList.split(',').length}
initial_token: ${tokenList}
listen_address: 10.20.1.${10 + nodeNumber}
rpc_address: 10.20.1.${10 + nodeNumber}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
`
const listMessages = (text: string) =>
  getFindings('failure', text).map(({ rule, severity, message }) => `${severity}[${rule}] ${message}`)

describe('failure of one rack', () => {
  test('five replicas in two racks put three in one rack, whatever the tokens', () => {
    const racks =
      ['db1', 'db2', 'db3'].map(node => rack(node, 'r1')).join('') +
      ['db4', 'db5', 'db6'].map(node => rack(node, 'r2')).join('')
    const messages = listMessages(
      `#- cluster: 1x6\n${racks}${schema("'dc1': 5")}${workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]')}`,
    )
    expect(messages).toEqual([
      'warning[failure/lost-with-one-rack] LOCAL_QUORUM on keyspace shop fails when one rack of dc1 is down. At least part of the data will be unavailable to clients in datacenter dc1. One of the racks r1 and r2 in dc1 holds at least 3 of 5 replicas. The requests need 3 replicas in dc1, but only 2 would be up. If nodes have data, the way to other racks is a new datacenter. Use as many racks as the RF, but never change the rack of a node that has data.',
    ])
  })

  test('names the larger rack that must hold two replicas', () => {
    const racks = `${rack('db1', 'r1')}${rack('db2', 'r1')}${rack('db3', 'r2')}${rack('db4', 'r1')}`
    const messages = listMessages(
      `#- cluster: 1x4\n${racks}${schema("'dc1': 3")}${workload('read: LOCAL_QUORUM, write: ONE, clients: [dc1]')}`,
    )
    expect(messages).toHaveLength(1)
    expect(messages[0]).toMatch(/rack dc1\/r1 is down\. [^.]+\. Rack r1 in dc1 holds at least 2 of 3 replicas/)
  })

  test('with known tokens, names only a rack that holds two replicas, and the affected share of the data', () => {
    // Clockwise: db1 (r1), db2 (r1), db3 (r2), db4 (r2), db5 (r3). That is three racks for four replicas.
    const racks = rack('db1', 'r1') + rack('db2', 'r1') + rack('db3', 'r2') + rack('db4', 'r2') + rack('db5', 'r3')
    const yamls = [0, 1, 2, 3, 4].map(i => nodeWithTokens(`db${i + 1}`, i + 1, String(BigInt(i) * 2n ** 61n))).join('')
    const messages = listMessages(
      `#- cluster: 1x5\n${yamls}${racks}${schema("'dc1': 4")}${workload('read: LOCAL_QUORUM, write: ONE, clients: [dc1]')}`,
    )
    expect(messages).toEqual([
      expect.stringMatching(
        /^warning\[failure\/lost-with-one-rack\] .*rack dc1\/r[12] is down\. .* holds 2 of 4 replicas for \d+ % of the data\. The requests need 3 replicas in dc1, but only 2 would be up/,
      ),
    ])
  })

  test('reports nothing if there are as many racks as replicas', () => {
    expect(
      listMessages(
        `#- cluster: 2x3\n${twoDatacenterSchema}${workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2]')}`,
      ),
    ).toEqual([])
  })

  test('reports only the node failure if one node is enough to fail requests', () => {
    const racks = `${rack('db3', 'r2')}`
    const messages = listMessages(
      `#- cluster: 1x3\n${racks}${schema("'dc1': 2")}${workload('read: LOCAL_QUORUM, write: ONE, clients: [dc1]')}`,
    )
    expect(messages.map(text => text.split(' ')[0])).toEqual(['warning[failure/lost-with-one-node]'])
  })

  test('does not check unknown racks', () => {
    const text = `#- cluster: 1x3\n#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\n${schema("'dc1': 3")}${workload('read: ALL, write: ONE, clients: [dc1]')}`
    expect(listMessages(text).filter(line => line.includes('one-rack'))).toEqual([])
  })
})

describe('failure of one node', () => {
  test('treats every SimpleStrategy replica as local in a single datacenter', () => {
    expect(listMessages(`#- cluster: 1x3\n${simpleSchema(2)}`)).toEqual([
      expect.stringMatching(
        /^warning\[failure\/lost-with-one-node\] .*With RF 2, the requests need 2 replicas in dc1, but only 1 would be up/,
      ),
    ])
    expect(listMessages(`#- cluster: 1x3\n${simpleSchema(3)}`)).toEqual([])
  })

  test('does not report SimpleStrategy across two datacenters, where the result depends on the key', () => {
    expect(listMessages(`#- cluster: 2x3\n${simpleSchema(2)}`)).toEqual([])
  })
})

describe('failure of one datacenter', () => {
  test('QUORUM across two datacenters fails for each client when the other datacenter is down', () => {
    const messages = listMessages(
      `#- cluster: 2x3\n${twoDatacenterSchema}${workload('read: QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2]')}`,
    )
    expect(messages).toEqual([
      'warning[failure/lost-with-one-datacenter] QUORUM for reads from keyspace shop fails when datacenter dc2 is down. The requests will fail for clients in dc1 while datacenter dc2 is down or unreachable. The requests will also fail for clients in dc2 while datacenter dc1 is down or unreachable. 4 replicas must respond, but only 3 are up. If clients have local replicas and need no consistency across datacenters, use LOCAL_QUORUM.',
    ])
  })

  test('QUORUM across three datacenters survives the failure of one', () => {
    expect(
      listMessages(
        `#- cluster: 3x3\n${schema("'dc1': 3, 'dc2': 3, 'dc3': 3")}${workload('read: QUORUM, write: QUORUM, clients: [dc1]')}`,
      ),
    ).toEqual([])
  })

  test('assumes LOCAL_QUORUM without a workload, which needs no other datacenter', () => {
    expect(listMessages(`#- cluster: 2x3\n${twoDatacenterSchema}`)).toEqual([])
  })

  test("reports the clients' own datacenter only if the failover also fails", () => {
    const failing = workload('read: EACH_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2]')
    expect(listMessages(`#- cluster: 2x3\n${twoDatacenterSchema}${failing}`)).toHaveLength(1)
    const surviving = workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2]')
    expect(listMessages(`#- cluster: 2x3\n${twoDatacenterSchema}${surviving}`)).toEqual([])
    const atQuorum = workload('read: QUORUM, write: LOCAL_QUORUM, clients: [dc2], failover: [dc1]')
    const messages = listMessages(`#- cluster: 2x3\n${schema("'dc1': 2, 'dc2': 3")}${atQuorum}`)
    expect(messages).toEqual([expect.stringContaining('while datacenter dc2 is down, even after a failover')])
  })
})

describe('all replicas in one rack', () => {
  test('reports a keyspace that is stored only in a single-rack datacenter', () => {
    const racks = ['db1', 'db2', 'db3'].map(node => rack(node, 'r1')).join('')
    checkOnly(
      'failure/data-in-one-rack',
      `#- cluster: 2x3\n${racks}#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[failure/data-in-one-rack]: the only rack in datacenter dc1
`,
    )
  })

  test('leaves the only rack of the only datacenter to another rule', () => {
    const racks = ['db1', 'db2', 'db3'].map(node => rack(node, 'r1')).join('')
    expect(getFindings('failure/data-in-one-rack', `#- cluster: 1x3\n${racks}${schema("'dc1': 3")}`)).toEqual([])
  })

  test('reports SimpleStrategy with unknown tokens as info, because it is only possible', () => {
    const racks =
      ['db1', 'db2'].map(node => rack(node, 'r1')).join('') + ['db3', 'db4'].map(node => rack(node, 'r2')).join('')
    const findings = getFindings('failure/data-in-one-rack', `#- cluster: 1x4\n${racks}${simpleSchema(2)}`)
    expect(findings.map(({ severity }) => severity)).toEqual(['info'])
  })

  test('does not report SimpleStrategy if no rack has enough nodes for all replicas', () => {
    expect(getFindings('failure/data-in-one-rack', `#- cluster: 2x3\n${simpleSchema(2)}`)).toEqual([])
  })
})

test('does not report failures for a level that is unavailable with every node up', () => {
  const text = `#- cluster: 2x3\n${schema("'dc1': 3")}${workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc2]')}`
  expect(listMessages(text)).toEqual([])
})

test('if nodes may be missing from the files, reports only what holds for the full replication factor', () => {
  const nodeWithUnknownSeed = `#- dc1/db1/cassandra.yaml
cluster_name: prod
num_tokens: 16
listen_address: 10.20.1.11
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.9.99"
`
  const withRf3 = `#- cluster: 1x2\n${nodeWithUnknownSeed}${schema("'dc1': 3")}${workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]')}`
  expect(listMessages(withRf3)).toEqual([])
  const withRf2 = `#- cluster: 1x2\n${nodeWithUnknownSeed}${schema("'dc1': 2")}${workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]')}`
  expect(listMessages(withRf2).map(text => text.split(' ')[0])).toEqual(['warning[failure/lost-with-one-node]'])
})

test.each([
  ['failure/lost-with-one-datacenter', 'EACH_QUORUM'],
  ['consistency/non-local-level', 'QUORUM'],
])('%s offers no local consistency level to a workload that requires strong consistency', (rule, level) => {
  const listFixTitles = (options: string) =>
    getFindings(
      rule,
      `#- cluster: 2x3\n${twoDatacenterSchema}${workload(`read: LOCAL_QUORUM, write: ${level}${options}`)}`,
    ).map(finding => listFixes(finding).map(({ title }) => title))
  expect(listFixTitles('')).toEqual([[`Change ${level} to LOCAL_QUORUM`]])
  expect(listFixTitles(', strong: true')).toEqual([[]])
})
