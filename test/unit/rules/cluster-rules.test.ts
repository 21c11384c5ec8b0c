/**
 * Tests edge cases of the identity, seed, snitch, topology and token rules: unknown values are not reported, and a
 * difference is reported on the outlier node.
 */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

/** Lists the findings of a rule or group as `severity[rule] path`. */
function listFindings(ruleOrGroup: string, fixture: string): string[] {
  return getFindings(ruleOrGroup, fixture).map(({ severity, rule, span }) => `${severity}[${rule}] ${span.file.path}`)
}
const node = (path: string, text: string) => `#- ${path}/cassandra.yaml\n${text}`
const rackdc = (path: string, dc: string, rack: string) =>
  `#- ${path}/cassandra-rackdc.properties\ndc=${dc}\nrack=${rack}\n`
const keyspace = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`

describe('identity', () => {
  test('reports the node with a different cluster name, not the majority', () => {
    const fixture = exampleCluster('1x3', { 'dc1/db1': { cluster_name: 'Other' } })
    expect(listFindings('identity/cluster-name-differs', fixture)).toEqual([
      'error[identity/cluster-name-differs] dc1/db1/cassandra.yaml',
    ])
  })

  test('does not compare a placeholder', () => {
    expect(
      listFindings('identity', exampleCluster('1x3', { 'dc1/db1': { partitioner: "'{{ partitioner }}'" } })),
    ).toEqual([])
  })

  test('treats the short and fully qualified partitioner names as equal', () => {
    expect(
      listFindings('identity', exampleCluster('1x3', { 'dc1/db1': { partitioner: 'Murmur3Partitioner' } })),
    ).toEqual([])
  })

  test('allows two nodes on one address with different ports from 4.0 on, but not in 3.11', () => {
    const duplicateAddress = (version: string, overrides: object) =>
      `#- cassandra: ${version}\n${exampleCluster('1x3', { 'dc1/db3': { listen_address: '10.20.1.12', storage_port: '7010', ...overrides } })}`
    expect(listFindings('identity/duplicate-address', duplicateAddress('4.1', {}))).toEqual([])
    expect(listFindings('identity/duplicate-address', duplicateAddress('3.11', {}))).toHaveLength(1)
  })

  test('allows a single-host test cluster with one loopback address per node', () => {
    const loopbackSettings = (n: number) => ({
      listen_address: `127.0.0.${n}`,
      rpc_address: `127.0.0.${n}`,
      seeds: '"127.0.0.1"',
    })
    const fixture = exampleCluster('1x3', {
      'dc1/db1': loopbackSettings(1),
      'dc1/db2': loopbackSettings(2),
      'dc1/db3': loopbackSettings(3),
    })
    expect(listFindings('identity', fixture)).toEqual([])
  })

  test('reports localhost once if all nodes have it', () => {
    const local = { listen_address: 'localhost', broadcast_address: undefined, rpc_address: 'localhost' }
    const fixture = exampleCluster('1x3', { 'dc1/db1': local, 'dc1/db2': local, 'dc1/db3': local })
    expect(listFindings('identity/loopback-in-cluster', fixture)).toEqual([
      'warning[identity/loopback-in-cluster] dc1/db1/cassandra.yaml',
    ])
  })

  test('ignores a loopback address that a Compose container rewrites', () => {
    const compose =
      '#- docker-compose.yml\nservices:\n  db3:\n    image: cassandra:4.1\n    volumes: [./dc1/db3/cassandra.yaml:/etc/cassandra/cassandra.yaml]\n'
    const local = { 'dc1/db3': { listen_address: 'localhost' } }
    expect(listFindings('identity/loopback-in-cluster', exampleCluster('1x3', local))).toHaveLength(1)
    expect(listFindings('identity', exampleCluster('1x3', local, compose))).toEqual([])
    expect(listFindings('seeds', exampleCluster('1x3', local, compose))).toEqual([])
  })

  test.each([
    [{ native_transport_port: '7000' }, 1],
    [{ native_transport_port: '7000', rpc_address: '10.20.1.99' }, 0],
    [{ native_transport_port: '7000', rpc_address: '0.0.0.0', broadcast_rpc_address: '10.20.1.11' }, 1],
    [{ native_transport_port: '7000', start_native_transport: 'false' }, 0],
    [{ native_transport_port: '${PORT}' }, 0],
  ])('checks port collisions with %j', (settings, count) => {
    expect(listFindings('identity/port-collision', exampleCluster('1x1', { 'dc1/db1': settings }))).toHaveLength(count)
  })

  test('reports a JMX port collision only if JMX is not limited to loopback', () => {
    const env = (extraLines: string) => `#- dc1/db1/cassandra-env.sh\nJMX_PORT=9042\n${extraLines}`
    expect(listFindings('identity/port-collision', exampleCluster('1x1', {}, env('')))).toEqual([])
    expect(
      listFindings(
        'identity/port-collision',
        exampleCluster('1x1', {}, env('JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.remote.port=9042"\n')),
      ),
    ).toHaveLength(1)
  })
})

describe('seeds', () => {
  test('ignores order, spaces and the default port when comparing seed lists', () => {
    const fixture = exampleCluster('1x3', { 'dc1/db3': { seeds: '" 10.20.1.12:7000 ,10.20.1.11"' } })
    expect(listFindings('seeds/lists-differ', fixture)).toEqual([])
  })

  test('allows a joining node to list different seeds', () => {
    const fixture = exampleCluster(
      '1x3',
      { 'dc1/db3': { seeds: '"10.20.1.11"' } },
      '#- foretell.yaml\nnodes: { db3: { state: joining } }\n',
    )
    expect(listFindings('seeds/lists-differ', fixture)).toEqual([])
  })

  test('islands supersede differing seed lists', () => {
    const localSeeds = (datacenter: number) => ({ seeds: `"10.20.${datacenter}.11"` })
    const fixture = exampleCluster('2x2', {
      'dc1/db1': localSeeds(1),
      'dc1/db2': localSeeds(1),
      'dc2/db3': localSeeds(2),
      'dc2/db4': localSeeds(2),
    })
    expect(listFindings('seeds', fixture)).toEqual(['error[seeds/islands] dc2/db3/cassandra.yaml'])
  })

  test('does not report islands if a seed is a host name', () => {
    const localSeeds = (datacenter: number) => ({ seeds: `"10.20.${datacenter}.11,seed.example"` })
    const fixture = exampleCluster('2x2', {
      'dc1/db1': localSeeds(1),
      'dc1/db2': localSeeds(1),
      'dc2/db3': localSeeds(2),
      'dc2/db4': localSeeds(2),
    })
    expect(listFindings('seeds/islands', fixture)).toEqual([])
  })

  test("does not report unknown seeds if only one node's files are present", () => {
    expect(listFindings('seeds', exampleCluster('1x1', { 'dc1/db1': { seeds: '"10.20.1.11,10.20.1.12"' } }))).toEqual(
      [],
    )
  })

  test('reports several unknown seeds once', () => {
    const unknownSeeds = { seeds: '"10.20.1.11,10.20.7.7,10.20.7.8"' }
    const fixture = exampleCluster('1x3', { 'dc1/db1': unknownSeeds, 'dc1/db2': unknownSeeds, 'dc1/db3': unknownSeeds })
    expect(listFindings('seeds', fixture)).toEqual(['info[seeds/seed-is-no-node] dc1/db1/cassandra.yaml'])
  })

  test('accepts a seed that foretell.yaml declares as a node', () => {
    const unknownSeeds = { seeds: '"10.20.1.11,10.20.1.12,10.20.7.7"' }
    const fixture = exampleCluster(
      '1x3',
      { 'dc1/db1': unknownSeeds, 'dc1/db2': unknownSeeds, 'dc1/db3': unknownSeeds },
      '#- foretell.yaml\nnodes: { db9: { address: 10.20.7.7 } }\n',
    )
    expect(listFindings('seeds/seed-is-no-node', fixture)).toEqual([])
  })

  test('reports an empty entry as a warning in 3.11, where it is a seed, and as a hint from 4.0 on', () => {
    const trailing = exampleCluster('1x3', { 'dc1/db3': { seeds: '"10.20.1.11,10.20.1.12,"' } })
    expect(listFindings('seeds/empty-entry', `#- cassandra: 3.11\n${trailing}`)).toEqual([
      'warning[seeds/empty-entry] dc1/db3/cassandra.yaml',
    ])
    expect(listFindings('seeds/empty-entry', `#- cassandra: 4.0\n${trailing}`)).toEqual([
      'hint[seeds/empty-entry] dc1/db3/cassandra.yaml',
    ])
  })

  test('allows auto_bootstrap: false on seeds and in joining datacenters', () => {
    const off = { auto_bootstrap: 'false' }
    expect(listFindings('seeds/auto-bootstrap-off', exampleCluster('1x3', { 'dc1/db1': off }))).toEqual([])
    expect(listFindings('seeds/auto-bootstrap-off', exampleCluster('1x3', { 'dc1/db3': off }))).toHaveLength(1)
    const joining = '#- foretell.yaml\ndatacenters: { dc1: { state: joining } }\n'
    expect(listFindings('seeds/auto-bootstrap-off', exampleCluster('1x3', { 'dc1/db3': off }, joining))).toEqual([])
  })
})

describe('snitch', () => {
  const simple = { endpoint_snitch: 'SimpleSnitch' }

  test('reports SimpleSnitch if a keyspace names another datacenter, but not for the default rackdc file', () => {
    const nodes = { 'dc1/db1': simple, 'dc1/db2': simple }
    const defaultRackdc = rackdc('dc1/db1', 'dc1', 'rack1') + rackdc('dc1/db2', 'dc1', 'rack1')
    expect(listFindings('snitch', exampleCluster('1x2', nodes, defaultRackdc))).toEqual([])
    expect(listFindings('snitch', exampleCluster('1x2', nodes, defaultRackdc + keyspace("'dc1': 2")))).toEqual([
      'error[snitch/simple-in-multi-datacenter] dc1/db1/cassandra.yaml',
    ])
    expect(listFindings('snitch', exampleCluster('1x2', nodes, defaultRackdc + keyspace("'datacenter1': 2")))).toEqual(
      [],
    )
  })

  test('does not report the consequences of SimpleSnitch separately', () => {
    const nodes = { 'dc1/db1': simple, 'dc2/db2': simple }
    const fixture = exampleCluster('2x1', nodes, keyspace("'dc1': 1, 'dc2': 1"))
    const findings = ['snitch', 'topology', 'replication', 'consistency', 'failure']
      .flatMap(group => listFindings(group, fixture))
      .filter(text => !text.startsWith('info'))
    expect(findings).toEqual(['error[snitch/simple-in-multi-datacenter] dc1/db1/cassandra.yaml'])
  })

  test('reports a stale topology file with GossipingPropertyFileSnitch in 4.0, but not in 6.0', () => {
    const stale = '#- dc1/db1/cassandra-topology.properties\n10.20.1.12=dc9:r9\ndefault=DC1:r1\n'
    expect(listFindings('snitch/file-ignored', `#- cassandra: 4.0\n${exampleCluster('1x3', {}, stale)}`)).toEqual([
      'warning[snitch/file-ignored] dc1/db1/cassandra-topology.properties',
    ])
    expect(listFindings('snitch/file-ignored', `#- cassandra: 6.0\n${exampleCluster('1x3', {}, stale)}`)).toEqual([])
    expect(
      listFindings(
        'snitch/file-ignored',
        `#- cassandra: 4.0\n${exampleCluster('1x3', {}, stale.replace('dc9:r9', 'dc1:r2'))}`,
      ),
    ).toEqual([])
  })

  test('reports the first key as missing after a byte order mark', () => {
    const fixture = exampleCluster('1x1', {}, '#- dc1/db1/cassandra-rackdc.properties\n\ufeffdc=dc1\nrack=r1\n')
    expect(listFindings('snitch', fixture)).toEqual([
      'error[snitch/missing-dc-or-rack] dc1/db1/cassandra-rackdc.properties',
    ])
  })

  test('does not report keys that a template may provide', () => {
    expect(
      listFindings('snitch', exampleCluster('1x1', {}, '#- dc1/db1/cassandra-rackdc.properties\n{{ rackdc }}\n')),
    ).toEqual([])
    expect(
      listFindings(
        'snitch',
        exampleCluster('1x1', {}, '#- dc1/db1/cassandra-rackdc.properties\ndc={{ dc }}\nrack={{ rack }}\n'),
      ),
    ).toEqual([])
  })

  test.each([
    ['prefer_local=true', 0],
    ['prefer_local=TRUE', 0],
    ['prefer_local=false', 0],
    ['prefer_local=true ', 1],
    ['prefer_local=1', 1],
    ['prefer_local={{ x }}', 0],
  ])('%j', (line, count) => {
    expect(
      listFindings(
        'snitch/rackdc-value-ignored',
        exampleCluster('1x1', {}, `#- dc1/db1/cassandra-rackdc.properties\ndc=dc1\nrack=r1\n${line}\n`),
      ),
    ).toHaveLength(count)
  })

  test('PropertyFileSnitch finds the local node by its address or the default entry', () => {
    const fixture = (text: string) =>
      exampleCluster(
        '1x1',
        { 'dc1/db1': { endpoint_snitch: 'PropertyFileSnitch' } },
        `#- dc1/db1/cassandra-topology.properties\n${text}\n`,
      )
    expect(listFindings('snitch', fixture('default=DC1:r1'))).toEqual([])
    expect(listFindings('snitch', fixture('db9.example=DC1:r1'))).toEqual([])
    expect(listFindings('snitch', fixture('10.9.9.9=DC1:r1'))).toHaveLength(1)
  })
})

describe('topology', () => {
  test('ignores case and separators in similar names, but keeps numbers apart', () => {
    const withDatacenterNames = (a: string, b: string) =>
      exampleCluster('2x1', {}, rackdc('dc1/db1', a, 'r1') + rackdc('dc2/db2', b, 'r1'))
    expect(listFindings('topology/names-nearly-equal', withDatacenterNames('dc1-1', 'dc11'))).toEqual([])
    expect(listFindings('topology/names-nearly-equal', withDatacenterNames('dc_1', 'DC-1'))).toHaveLength(1)
    expect(listFindings('topology/names-nearly-equal', withDatacenterNames('eu west', 'eu-west'))).toHaveLength(1)
  })

  test('does not count racks if a seed matches no known node', () => {
    const twoRacks = rackdc('dc1/db3', 'dc1', 'r2') + keyspace("'dc1': 3")
    expect(listFindings('topology/racks-fewer-than-factor', exampleCluster('1x3', {}, twoRacks))).toHaveLength(1)
    const externalSeed = { seeds: '"10.20.1.11,seed.example"' }
    expect(listFindings('topology', exampleCluster('1x3', { 'dc1/db1': externalSeed }, twoRacks))).toEqual([])
  })

  test('reports a single rack with its own rule, not as too few racks', () => {
    const singleRack = [1, 2, 3].map(n => rackdc(`dc1/db${n}`, 'dc1', 'r1')).join('')
    expect(listFindings('topology', exampleCluster('1x3', {}, singleRack + keyspace("'dc1': 3")))).toEqual([
      'info[topology/single-rack] dc1/db1/cassandra-rackdc.properties',
    ])
  })

  test('allows uneven racks if every node stores all data', () => {
    const uneven = rackdc('dc1/db3', 'dc1', 'r2')
    expect(listFindings('topology/uneven-racks', exampleCluster('1x3', {}, uneven + keyspace("'dc1': 3")))).toEqual([])
    expect(
      listFindings('topology/uneven-racks', exampleCluster('1x3', {}, uneven + keyspace("'dc1': 2"))),
    ).toHaveLength(1)
  })

  test('does not report large racks that differ by one node', () => {
    const racks = Array.from({ length: 61 }, (_, i) => rackdc(`dc1/db${i + 1}`, 'dc1', `r${i % 2}`)).join('')
    expect(listFindings('topology/uneven-racks', exampleCluster('1x61', {}, racks + keyspace("'dc1': 2")))).toEqual([])
  })

  test('reports names with quotes, non-ASCII characters or a colon', () => {
    const checkName = (name: string) =>
      listFindings('topology/unusable-name', exampleCluster('1x1', {}, rackdc('dc1/db1', name, 'r1')))
    expect(checkName('"dc1"')).toHaveLength(1)
    expect(checkName('münchen')).toHaveLength(1)
    expect(checkName('eu:west')).toHaveLength(1)
    expect(checkName('us-east-1')).toEqual([])
  })
})

describe('tokens', () => {
  test('reports that token allocation rejects a new node in an existing rack', () => {
    const allocate = { allocate_tokens_for_local_replication_factor: '3' }
    const fixture = exampleCluster(
      '1x3',
      { 'dc1/db1': allocate, 'dc1/db2': allocate, 'dc1/db3': allocate },
      `${rackdc('dc1/db3', 'dc1', 'r2')}#- foretell.yaml\nnodes: { db3: { state: new } }\n`,
    )
    expect(listFindings('tokens/allocation-refused', fixture)).toEqual([
      'error[tokens/allocation-refused] dc1/db3/cassandra.yaml',
    ])
  })

  test('does not compare a placeholder with num_tokens', () => {
    expect(
      listFindings('tokens/count-differs', exampleCluster('1x3', { 'dc1/db3': { num_tokens: '{{ tokens }}' } })),
    ).toEqual([])
  })

  test('reports a high token count from 4.0 on', () => {
    const manyTokens = exampleCluster('1x3', {
      'dc1/db1': { num_tokens: '256' },
      'dc1/db2': { num_tokens: '256' },
      'dc1/db3': { num_tokens: '256' },
    })
    expect(listFindings('tokens/many-tokens', `#- cassandra: 4.0\n${manyTokens}`)).toHaveLength(1)
    expect(listFindings('tokens/many-tokens', `#- cassandra: 3.11\n${manyTokens}`)).toEqual([])
  })
})

test('keeps two clusters with the same name and addresses separate', () => {
  const yaml = (folder: string) =>
    node(
      `${folder}/db1`,
      'cluster_name: prod\nlisten_address: 10.0.0.1\nendpoint_snitch: SimpleSnitch\npartitioner: Murmur3Partitioner\nseed_provider:\n  - class_name: SimpleSeedProvider\n    parameters:\n      - seeds: "10.0.0.1"\n',
    )
  expect(listFindings('identity', yaml('prod') + yaml('staging'))).toEqual([])
})
