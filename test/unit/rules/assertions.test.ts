/**
 * Tests the findings for assertions and names in foretell.yaml. A finding names the counterexample or the missing
 * information.
 */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { checkFix, getFindings } from '../../support/check.ts'
import { exampleInterface, examplePeer } from '../../support/example-mesh.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const twoDatacenters = `#- cluster: 2x3\n${schema("'dc1': 3, 'dc2': 3")}`
const assertions = (...texts: readonly string[]) =>
  `#- foretell.yaml\nassertions:\n${texts.map(text => `  - ${text}\n`).join('')}`
const listMessages = (text: string, group = 'assertions') =>
  getFindings(group, text).map(({ rule, severity, message }) => `${severity}[${rule}] ${message}`)

describe('passed and failed assertions', () => {
  test('reports nothing for assertions that pass', () => {
    expect(
      listMessages(
        `${twoDatacenters}${assertions(
          'shop survives any 1 node',
          'shop survives any 1 rack',
          'shop survives any 1 datacenter',
          'shop survives rack dc1/r1',
          'shop LOCAL_ONE survives any 2 racks',
          'shop LOCAL_QUORUM from dc2 survives datacenter dc1',
          'every keyspace survives any 1 datacenter',
          'every node reaches every other without any 1 datacenter',
        )}`,
      ),
    ).toEqual([])
  })

  test('names the smallest counterexample', () => {
    expect(listMessages(`${twoDatacenters}${assertions('shop survives any 3 racks')}`)).toEqual([
      'error[assertions/failed] Assertion "shop survives any 3 racks" failed while racks dc1/r1 and dc1/r2 are down. Reads of keyspace `shop` at LOCAL_QUORUM will fail for clients in dc1 (2 replicas in dc1 must respond, but only 1 is up). See what the keyspace tolerates with `foretell resilience --keyspace shop`.',
    ])
  })

  test('takes consistency levels and clients from the declared workloads', () => {
    const workload =
      'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc2], failover: [dc1] }\n'
    const messages = listMessages(`${twoDatacenters}${assertions('shop survives any 1 datacenter')}${workload}`)
    expect(messages).toEqual([
      expect.stringMatching(
        /while datacenter dc1 is down\. Writes of keyspace `shop` at EACH_QUORUM will fail for clients in dc2/,
      ),
    ])
  })

  test('fails an assertion whose consistency level is unavailable with every node up', () => {
    const messages = listMessages(
      `#- cluster: 2x3\n${schema("'dc1': 3")}${assertions('shop LOCAL_QUORUM from dc2 survives any 1 node')}`,
    )
    expect(messages).toEqual([
      expect.stringMatching(/even with all nodes up\. .* will fail for clients in dc2 \(no replica in dc2 is up/),
    ])
  })

  test('does not report a failure again if an assertion covers it', () => {
    const text = `${twoDatacenters}${assertions('shop survives any 1 datacenter')}workloads:\n  - { keyspace: shop, read: QUORUM, write: LOCAL_QUORUM, clients: [dc1] }\n`
    expect(listMessages(text)).toHaveLength(1)
    expect(listMessages(text, 'failure')).toEqual([])
  })
})

test('an assertion about several failures does not hide single points of failure', () => {
  const text = `#- cluster: 2x3\n${schema("'dc1': 2, 'dc2': 3")}${assertions('shop from dc2 survives any 2 nodes')}workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_ONE, clients: [dc1, dc2] }\n`
  expect(listMessages(text)).toEqual([
    expect.stringMatching(
      /While 2 nodes that hold replicas of the same data are down, .* will fail for clients in dc2/,
    ),
  ])
  expect(listMessages(text, 'failure')).toEqual([
    expect.stringMatching(
      /fails when one node in dc1 is down\. At least part of the data .* clients in datacenter dc1/,
    ),
  ])
})

describe('"any datacenter" includes the clients\' own datacenter', () => {
  const workload = (clientFields: string) => `workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, ${clientFields} }\n`
  const anyDatacenter = assertions('shop survives any 1 datacenter')

  test('fails without a failover', () => {
    expect(listMessages(`${twoDatacenters}${anyDatacenter}${workload('clients: [dc1]')}`)).toEqual([
      'error[assertions/failed] Assertion "shop survives any 1 datacenter" failed while datacenter dc1 is down. Reads of keyspace `shop` at LOCAL_QUORUM will fail for clients in dc1 (no node is up in dc1, and its clients have no failover datacenter). See what the keyspace tolerates with `foretell resilience --keyspace shop`.',
    ])
  })
  test('passes with a failover to another datacenter', () => {
    expect(listMessages(`${twoDatacenters}${anyDatacenter}${workload('clients: [dc1], failover: [dc2]')}`)).toEqual([])
  })
  test('fails if clients fail over to their own datacenter', () => {
    expect(
      listMessages(`${twoDatacenters}${anyDatacenter}${workload('clients: [dc1, dc2], failover: [dc2]')}`),
    ).toEqual([
      expect.stringMatching(
        /dc2 is down\. .* will fail for clients in dc2 \(no node is up in dc2, and its clients have no failover/,
      ),
    ])
  })
  test('fails when all datacenters are down', () => {
    const anyTwoDatacenters = assertions('shop survives any 2 datacenters')
    expect(listMessages(`${twoDatacenters}${anyTwoDatacenters}`)).toEqual([
      expect.stringMatching(/no node is up in dc1 or in dc2/),
    ])
  })
})

describe('combined failures and outage durations', () => {
  const cluster = `#- cluster: 2x3\n${schema("'dc1': 3, 'dc2': 3")}`
  test('fails for a combination of failures that are each tolerated alone', () => {
    const messages = listMessages(
      `${cluster}${assertions('shop survives any 1 rack', 'shop survives any 1 rack and any 1 node')}`,
    )
    expect(messages).toEqual([expect.stringMatching(/while rack dc1\/r\d and node db\d are down\. .*only 1 is up/)])
  })
  test('fails for an outage that is longer than the hint window', () => {
    const messages = listMessages(
      `${cluster}${assertions('shop survives any 1 node for 2h', 'shop survives any 1 node for 6h')}`,
    )
    expect(messages).toEqual([
      expect.stringMatching(/`shop` will need a repair after the outage \(hints are stored for only 3 hours\)/),
    ])
  })
  test('evaluates the named operation, such as a logged batch', () => {
    const batches = `#- cluster: 2x2\n${schema("'dc1': 2, 'dc2': 2")}${assertions('shop batch ONE from dc1 survives any 1 node')}`
    expect(listMessages(batches)).toEqual([
      expect.stringMatching(/Logged batches of keyspace `shop` at ONE will fail for clients in dc1 .*batchlog/),
    ])
  })
})

describe('assertions about the mesh', () => {
  const gateways = `#- gw1/wg0.conf
${exampleInterface(1, { Address: '10.99.0.1/24' })}${examplePeer(2, { AllowedIPs: '10.99.0.2/32, 10.20.2.0/24' })}#- gw2/wg0.conf
${exampleInterface(2, { Address: '10.99.0.2/24' })}${examplePeer(1, { AllowedIPs: '10.99.0.1/32, 10.20.1.0/24' })}`

  test('fails if a datacenter depends on one gateway', () => {
    const messages = listMessages(
      `${twoDatacenters}${gateways}${assertions('every datacenter reaches every other', 'every datacenter reaches every other without any 1 gateway')}`,
    )
    expect(messages).toEqual([
      'error[assertions/failed] Assertion "every datacenter reaches every other without any 1 gateway" failed. Node db1 in dc1 cannot reach node db4 in dc2 while gateway gw1 is down. Change the cluster so that the assertion holds, or change the assertion.',
    ])
  })

  test('fails if the datacenters depend on one tunnel', () => {
    const messages = listMessages(
      `${twoDatacenters}${gateways}${assertions('shop EACH_QUORUM from dc1 survives any 1 tunnel', 'shop LOCAL_QUORUM survives any 1 tunnel', 'node db1 reaches datacenter dc2 without tunnel gw1/gw2')}`,
    )
    expect(messages).toHaveLength(2)
    expect(messages[0]).toMatch(
      /tunnel gw1\/gw2 is down\. .* at EACH_QUORUM will fail for clients in dc1 .* none is reachable/,
    )
    expect(messages[1]).toMatch(/db1 in dc1 cannot reach node db4 in dc2/)
  })

  test('is undecided without WireGuard files', () => {
    expect(listMessages(`${twoDatacenters}${assertions('shop survives any 1 gateway')}`)).toEqual([
      'info[assertions/undecidable] Assertion "shop survives any 1 gateway" cannot be checked. It is undecided because no WireGuard files were found for the cluster. Add what is missing to the files of the cluster, or to foretell.yaml.',
    ])
  })
})

describe('undecided assertions', () => {
  test('names the nodes whose tokens are unknown', () => {
    const racks = ['db1', 'db2', 'db3', 'db4']
      .map((node, i) => `#- dc1/${node}/cassandra-rackdc.properties\ndc=dc1\nrack=r${(i % 2) + 1}\n`)
      .join('')
    const simpleSchema =
      "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\n"
    expect(
      listMessages(
        `#- cluster: 1x4\n#- dc1/*/cassandra.yaml (patch)\nnum_tokens: 1\n${racks}${simpleSchema}${assertions('shop ONE from dc1 survives any 1 rack')}`,
      ),
    ).toEqual([
      'info[assertions/undecidable] Assertion "shop ONE from dc1 survives any 1 rack" cannot be checked. It is undecided because the tokens of nodes db1, db2, db3 and db4 are unknown. Save the output of `nodetool ring` in a file, and put its path under `nodes.NAME.tokens` in foretell.yaml. Alternatively, set initial_token in cassandra.yaml. Add what is missing to the files of the cluster, or to foretell.yaml.',
    ])
  })

  test('names the keyspace if there is no schema', () => {
    expect(listMessages(`#- cluster: 1x3\n${assertions('shop survives any 1 node')}`)).toEqual([
      'info[assertions/undecidable] Assertion "shop survives any 1 node" cannot be checked. It is undecided because these files contain no keyspace "shop". Add what is missing to the files of the cluster, or to foretell.yaml.',
    ])
  })

  test('reports a workload without clients only if there are several datacenters', () => {
    const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: LOCAL_QUORUM }\n'
    expect(listMessages(`${twoDatacenters}${workload}`)).toEqual([
      expect.stringContaining('does not say where its clients are'),
    ])
    expect(listMessages(`#- cluster: 1x3\n${schema("'dc1': 3")}${workload}`)).toEqual([])
  })
})

test('fixes a syntax error in an assertion', () => {
  checkFix(
    'syntax/foretell-unreadable',
    `${twoDatacenters}${assertions('shop form dc1 survives any 1 rack')}`,
    `${twoDatacenters}${assertions('shop from dc1 survives any 1 rack')}`,
  )
  checkFix(
    'syntax/foretell-unreadable',
    `${twoDatacenters}${assertions('LOCAL_QUORUM from dc1 survives any 1 rack')}`,
    `${twoDatacenters}${assertions('every keyspace LOCAL_QUORUM from dc1 survives any 1 rack')}`,
  )
})

describe('unknown names', () => {
  test('reports them in assertions, workloads, links, repair windows and datacenters', () => {
    const projectConfig = `#- foretell.yaml
datacenters: { dc9: { role: analytics }, dc4: { state: new } }
network: { links: [{ between: [dc1, dc7], roundTrip: 5ms }] }
repair: { windows: { dc8: "Sat 02:00-06:00" } }
workloads:
  - { keyspace: shopp, read: ONE, clients: [dc1, DC2] }
assertions:
  - shop survives node db77
`
    expect(
      listMessages(`${twoDatacenters}${projectConfig}`).map(text => /There is no (.*?"[^"]*")/.exec(text)?.[1]),
    ).toEqual([
      'datacenter "dc9"',
      'datacenter "dc7"',
      'datacenter "dc8"',
      'keyspace "shopp"',
      'datacenter "DC2"',
      'node "db77"',
    ])
  })

  test('does not report a system keyspace that has no statement as unknown', () => {
    expect(listMessages(`${twoDatacenters}${assertions('system_auth survives any 1 node')}`)).toEqual([
      expect.stringMatching(/^info.*these files contain no keyspace "system_auth"/),
    ])
  })

  test('does not treat a name with a different number as a typo', () => {
    const [finding] = getFindings(
      'assertions/names-nothing',
      `${twoDatacenters}${assertions('shop from dc3 survives any 1 node')}`,
    )
    expect(finding!.message).toContain('Known names: dc1 and dc2.')
    expect(listFixes(finding!)).toEqual([])
  })

  test('fixes a typo', () => {
    checkFix(
      'assertions/names-nothing',
      `${twoDatacenters}${assertions('shpo survives any 1 node')}`,
      `${twoDatacenters}${assertions('shop survives any 1 node')}`,
    )
  })

  test('is undecided if another cluster may have the keyspace', () => {
    const otherCluster = `#- other/n1/cassandra.yaml\ncluster_name: other\nendpoint_snitch: SimpleSnitch\nlisten_address: 10.77.0.1\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.77.0.1"\n`
    expect(listMessages(`${twoDatacenters}${otherCluster}${assertions('shpo survives any 1 node')}`)).toEqual([
      expect.stringMatching(/^info.*these files contain no keyspace "shpo"/),
    ])
  })
})

describe('contradictions between foretell.yaml and node files', () => {
  const withNodeConfig = (text: string) => `#- cluster: 1x3\n#- foretell.yaml\nnodes:\n  db3: { ${text} }\n`
  test('reports a different datacenter, rack and address', () => {
    expect(listMessages(withNodeConfig('datacenter: dc2, rack: r9, address: 10.9.9.9'))).toHaveLength(3)
    expect(listMessages(withNodeConfig('datacenter: dc1, rack: r3, address: 10.20.1.13'))).toEqual([])
  })
  test("does not report a value that the node's files do not set", () => {
    expect(listMessages(`${withNodeConfig('rack: r9')}#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\n`)).toEqual([])
  })
})
