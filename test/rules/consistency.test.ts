/** Levels of workloads: what can never be met, what is refused, what may miss writes or wait far away. */
import { describe, expect, test } from 'vitest'
import { checkFix, getFindings } from '../check.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const twoDatacenterSchema = schema("'dc1': 3, 'dc2': 3")
const workload = (text: string, extraConfig = '') =>
  `#- foretell.yaml\n${extraConfig}workloads:\n  - { keyspace: shop, ${text} }\n`
const listMessages = (rule: string, text: string) =>
  getFindings(`consistency/${rule}`, text).map(({ severity, message }) => `${severity} ${message}`)

describe('level-never-met', () => {
  test('a failover datacenter without copies', () => {
    const messages = listMessages(
      'level-never-met',
      `#- cluster: 2x3\n${schema("'dc1': 3")}${workload('read: LOCAL_QUORUM, write: LOCAL_ONE, clients: [dc1], failover: [dc2]')}`,
    )
    expect(messages).toHaveLength(2)
    expect(messages[0]).toBe(
      'error Reads of shop at LOCAL_QUORUM from dc2 always fail, even with every node up: 1 replica in dc2 must respond, and there are none. Add replicas in dc2. Alternatively, use another consistency level.',
    )
  })

  test('THREE of two copies', () => {
    expect(
      listMessages(
        'level-never-met',
        `#- cluster: 1x3\n${schema("'dc1': 2")}${workload('read: THREE, write: ONE, clients: [dc1]')}`,
      ),
    ).toEqual([expect.stringContaining('3 replicas must respond, and there are only 2')])
  })

  test('a zero factor: EACH_QUORUM never works in 3.11, and the entry is dropped from 4.0', () => {
    const text = (version: string) =>
      `#- cassandra: ${version}\n#- cluster: 2x3\n${schema("'dc1': 3, 'dc2': 0")}${workload('read: ONE, write: EACH_QUORUM, clients: [dc1]')}`
    expect(listMessages('level-never-met', text('3.11'))).toHaveLength(1)
    expect(listMessages('level-never-met', text('5.0'))).toEqual([])
  })

  test('conditional updates need the majority of what is placed, and a read of the configured factor', () => {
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

  test('a datacenter that does not exist is no client', () => {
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
  test('ANY for reads, serial levels for plain writes', () => {
    expect(listRejections('read: ANY, write: SERIAL')).toHaveLength(2)
    expect(listRejections('read: SERIAL, write: ANY, serial: SERIAL')).toEqual([])
  })
  test('NODE_LOCAL: unknown to 3.11; later it depends on a flag that is not here', () => {
    expect(listRejections('read: NODE_LOCAL', '3.11')).toHaveLength(1)
    expect(listRejections('read: NODE_LOCAL', '5.0')).toEqual([])
    expect(listRejections('read: NODE_LOCAL', '5.0', '#- dc1/db2/jvm-server.options\n-Xms4G\n-Xmx4G\n')).toEqual([
      expect.stringContaining('db2 starts without'),
    ])
  })
  test('a guardrail of a node that clients talk to', () => {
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
      expect.stringContaining('read_consistency_levels_disallowed of db2'),
    ])
  })
})

describe('read-may-miss-write', () => {
  const listStaleReads = (text: string, factors = "'dc1': 3, 'dc2': 3") =>
    listMessages('read-may-miss-write', `#- cluster: 2x3\n${schema(factors)}${workload(text)}`)
  test('overlapping levels are silent', () => {
    expect(listStaleReads('read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]')).toEqual([])
    expect(listStaleReads('read: ONE, write: ALL, clients: [dc1]')).toEqual([])
    expect(listStaleReads('read: LOCAL_QUORUM, write: EACH_QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([])
    expect(listStaleReads('read: QUORUM, write: QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([])
  })
  test('within a datacenter, and across two', () => {
    expect(listStaleReads('read: LOCAL_ONE, write: LOCAL_QUORUM, clients: [dc1]')).toEqual([
      expect.stringContaining(
        'info Writes of shop at LOCAL_QUORUM, reads at LOCAL_ONE: 2 + 1 is not more than the 3 copies in dc1',
      ),
    ])
    expect(listStaleReads('read: LOCAL_QUORUM, write: LOCAL_QUORUM, strong: true, clients: [dc1, dc2]')).toEqual([
      expect.stringMatching(/^error Clients in dc1 .* what clients in dc2 just wrote/),
    ])
  })
  test('a write at ANY may be a hint', () => {
    expect(listStaleReads('read: ALL, write: ANY, clients: [dc1]')).toHaveLength(1)
  })
})

test('levels that may wait elsewhere: analytics is told apart', () => {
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

test('a fix writes the local level for reads and writes alike', () => {
  const before = `#- cluster: 2x3\n${twoDatacenterSchema}${workload('read: ONE, write: ONE, clients: [dc1]')}`
  checkFix(
    'consistency/non-local-level',
    before,
    before.replace('read: ONE, write: ONE', 'read: LOCAL_ONE, write: LOCAL_ONE'),
  )
})

test('LOCAL_SERIAL of two workloads in two datacenters', () => {
  const workloads = `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, serial: LOCAL_SERIAL, clients: [dc1] }\n  - { keyspace: shop, serial: LOCAL_SERIAL, clients: [dc2] }\n`
  const checkCluster = (cluster: string) =>
    getFindings('consistency/local-serial-in-two-datacenters', `${cluster}${workloads}`)
  const findings = checkCluster(`#- cluster: 3x3\n${schema("'dc1': 3, 'dc2': 3, 'dc3': 3")}`)
  expect(findings).toHaveLength(1)
  expect(findings[0]!.related).toHaveLength(1)
  expect(findings[0]!.fixes()[0]!.edits).toHaveLength(2)
  // Of two datacenters SERIAL needs both: whoever wants that writes it.
  expect(checkCluster(`#- cluster: 2x3\n${twoDatacenterSchema}`)[0]!.fixes()).toEqual([])
})

test('without foretell.yaml nothing is said of levels', () => {
  expect(getFindings('consistency', `#- cluster: 2x3\n${twoDatacenterSchema}`)).toEqual([])
})
