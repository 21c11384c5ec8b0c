/**
 * Tests the rules for the consistency levels of workloads: levels that can never be met, are rejected, may miss writes,
 * or wait for a remote datacenter.
 */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { checkFix, getFindings } from '../../support/check.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const twoDatacenterSchema = schema("'dc1': 3, 'dc2': 3")
const workload = (text: string, extraConfig = '') =>
  `#- foretell.yaml\n${extraConfig}workloads:\n  - { keyspace: shop, ${text} }\n`
const listMessages = (rule: string, text: string) =>
  getFindings(`consistency/${rule}`, text).map(({ severity, message }) => `${severity} ${message}`)

describe('level-never-met', () => {
  test('reports a failover datacenter without replicas', () => {
    const messages = listMessages(
      'level-never-met',
      `#- cluster: 2x3\n${schema("'dc1': 3")}${workload('read: LOCAL_QUORUM, write: LOCAL_ONE, clients: [dc1], failover: [dc2]')}`,
    )
    expect(messages).toHaveLength(2)
    expect(messages[0]).toBe(
      'error LOCAL_QUORUM for reads from keyspace shop always fails: it has no replicas in dc2. Requests from datacenter dc2 will fail even with every node up. Another consistency level may work. Give shop RF 3 in dc2. Before the change, run `nodetool repair -full shop` on every node, one at a time. The replicas in dc2 start empty, so run `nodetool rebuild -ks shop -- dc1` on each node there, and keep clients off dc2 until that has finished. This command prints the steps: `foretell plan change-factor --keyspace shop --dc dc2 --to 3`.',
    )
  })

  test('reports THREE with two replicas', () => {
    expect(
      listMessages(
        'level-never-met',
        `#- cluster: 1x3\n${schema("'dc1': 2")}${workload('read: THREE, write: ONE, clients: [dc1]')}`,
      ),
    ).toEqual([expect.stringContaining('it needs 3 replicas, but has 2')])
  })

  test('reports EACH_QUORUM with RF 0 in 3.11, but not in later versions, which drop the entry', () => {
    const text = (version: string) =>
      `#- cassandra: ${version}\n#- cluster: 2x3\n${schema("'dc1': 3, 'dc2': 0")}${workload('read: ONE, write: EACH_QUORUM, clients: [dc1]')}`
    expect(listMessages('level-never-met', text('3.11'))).toHaveLength(1)
    expect(listMessages('level-never-met', text('5.0'))).toEqual([])
  })

  test('lightweight transactions need a majority of the actual replicas and a read quorum of the configured RF', () => {
    expect(
      listMessages(
        'level-never-met',
        `#- cluster: 1x2\n${schema("'dc1': 5")}${workload('serial: LOCAL_SERIAL, clients: [dc1]')}`,
      ),
    ).toHaveLength(1)
    expect(
      listMessages(
        'level-never-met',
        `#- cluster: 1x3\n${schema("'dc1': 5")}${workload('serial: LOCAL_SERIAL, clients: [dc1]')}`,
      ),
    ).toEqual([])
  })

  test('ignores clients in a datacenter that does not exist', () => {
    expect(
      listMessages(
        'level-never-met',
        `#- cluster: 2x3\n${twoDatacenterSchema}${workload('read: LOCAL_ONE, clients: [dc9]')}`,
      ),
    ).toEqual([])
  })
})

describe('level-refused', () => {
  const listRejections = (text: string, version = '5.0', files = '') =>
    listMessages(
      'level-refused',
      `#- cassandra: ${version}\n#- cluster: 1x3\n${files}${schema("'dc1': 3")}${workload(`${text}, clients: [dc1]`)}`,
    )
  test('reports ANY for reads and serial levels for plain writes', () => {
    expect(listRejections('read: ANY, write: SERIAL')).toHaveLength(2)
    expect(listRejections('read: SERIAL, write: ANY, serial: SERIAL')).toEqual([])
  })
  test("reports NODE_LOCAL in 3.11, and later only if a node's JVM options lack the flag", () => {
    expect(listRejections('read: NODE_LOCAL', '3.11')).toHaveLength(1)
    expect(listRejections('read: NODE_LOCAL', '5.0')).toEqual([])
    expect(listRejections('read: NODE_LOCAL', '5.0', '#- dc1/db2/jvm-server.options\n-Xms4G\n-Xmx4G\n')).toEqual([
      expect.stringContaining('db2 starts without'),
    ])
  })
  test('reports a level that a guardrail on a coordinator disallows', () => {
    const yaml = `#- dc1/db2/cassandra.yaml
cluster_name: prod
num_tokens: 16
listen_address: 10.20.1.12
endpoint_snitch: GossipingPropertyFileSnitch
read_consistency_levels_disallowed: [ONE, LOCAL_ONE]
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
`
    expect(listRejections('read: LOCAL_ONE, write: LOCAL_ONE', '5.0', yaml)).toEqual([
      expect.stringContaining('Node db2 lists this level in read_consistency_levels_disallowed'),
    ])
  })
})

describe('read-may-miss-write', () => {
  const listStaleReads = (text: string, factors = "'dc1': 3, 'dc2': 3") =>
    listMessages('read-may-miss-write', `#- cluster: 2x3\n${schema(factors)}${workload(text)}`)
  test('does not report levels whose replicas overlap', () => {
    expect(listStaleReads('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]')).toEqual([])
    expect(listStaleReads('read: ONE, write: ALL, clients: [dc1]')).toEqual([])
    expect(listStaleReads('read: LOCAL_QUORUM, write: EACH_QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([])
    expect(listStaleReads('read: QUORUM, write: QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([])
  })
  test('reports stale reads within a datacenter and across datacenters', () => {
    expect(listStaleReads('read: LOCAL_ONE, write: LOCAL_QUORUM, clients: [dc1]')).toEqual([
      expect.stringContaining(
        'info Reads of keyspace shop at LOCAL_ONE may miss the latest write at LOCAL_QUORUM. A write waits for 2 replicas, and a read waits for 1. They may have no replica in common, because 2 + 1 is not greater than RF 3 in datacenter dc1',
      ),
    ])
    expect(listStaleReads('read: LOCAL_QUORUM, write: LOCAL_QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([
      expect.stringMatching(/^error Reads .* from datacenter dc1 may miss the latest writes .* from datacenter dc2/),
    ])
  })
  test('reports writes at ANY, which may be stored only as a hint', () => {
    expect(listStaleReads('read: ALL, write: ANY, clients: [dc1]')).toHaveLength(1)
  })
})

test('reports an analytics datacenter with its own rule, and ignores non-local levels without remote replicas', () => {
  const analytics = workload(
    'read: QUORUM, write: LOCAL_QUORUM, clients: [dc1]',
    'datacenters: { dc2: { role: analytics } }\n',
  )
  expect(listMessages('analytics-in-the-path', `#- cluster: 2x3\n${twoDatacenterSchema}${analytics}`)).toHaveLength(1)
  expect(listMessages('non-local-level', `#- cluster: 2x3\n${twoDatacenterSchema}${analytics}`)).toEqual([])
  expect(
    listMessages(
      'non-local-level',
      `#- cluster: 2x3\n${schema("'dc1': 3")}${workload('read: QUORUM, clients: [dc1]')}`,
    ),
  ).toEqual([])
})

test('the fix sets the local level for both reads and writes', () => {
  const before = `#- cluster: 2x3\n${twoDatacenterSchema}${workload('read: ONE, write: ONE, clients: [dc1]')}`
  checkFix(
    'consistency/non-local-level',
    before,
    before.replace('read: ONE, write: ONE', 'read: LOCAL_ONE, write: LOCAL_ONE'),
  )
})

test('reports LOCAL_SERIAL in workloads from two datacenters', () => {
  const workloads = `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, serial: LOCAL_SERIAL, clients: [dc1] }\n  - { keyspace: shop, serial: LOCAL_SERIAL, clients: [dc2] }\n`
  const checkCluster = (cluster: string) =>
    getFindings('consistency/local-serial-in-two-datacenters', `${cluster}${workloads}`)
  const findings = checkCluster(`#- cluster: 3x3\n${schema("'dc1': 3, 'dc2': 3, 'dc3': 3")}`)
  expect(findings).toHaveLength(1)
  expect(findings[0]!.related).toHaveLength(1)
  expect(listFixes(findings[0]!)[0]!.edits).toHaveLength(2)
  // With two datacenters, SERIAL needs both, so that choice is left to the user.
  expect(listFixes(checkCluster(`#- cluster: 2x3\n${twoDatacenterSchema}`)[0]!)).toEqual([])
})

test('reports no consistency levels without foretell.yaml', () => {
  expect(getFindings('consistency', `#- cluster: 2x3\n${twoDatacenterSchema}`)).toEqual([])
})
