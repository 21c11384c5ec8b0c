/** Tests how nodes are grouped into clusters. Every fixture is also checked in a subfolder. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../../server/src/core/findings/finding.ts'
import { analyzeGrouping, createNodeFixture } from './grouping-fixtures.ts'

const rackdc = (folder: string, datacenter: string) =>
  `#- ${folder}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=r1\n`

/** Nodes db1, db2 and db3 in `folder`, on `network`.1 to `network`.3. */
const threeNodes = (folder: string, network: string, seeds: string, name = 'shop') =>
  [1, 2, 3].map(n => createNodeFixture(`${folder}db${n}/cassandra.yaml`, `${network}.${n}`, seeds, name)).join('')

describe('per-node files', () => {
  test('siblings that each seed themselves are one cluster with an error', () => {
    const { sizes, errors } = analyzeGrouping(
      ...[1, 2].map(n => createNodeFixture(`db${n}/cassandra.yaml`, `10.0.0.${n}`, `10.0.0.${n}`)),
    )
    expect(sizes).toEqual([2])
    expect(errors).toEqual(['seeds/islands'])
  })

  test.each([
    ['prod/', 'staging/', '10.0.1'],
    ['blue/', 'green/', '10.0.1'],
    ['blue/', 'green/', '10.0.0'],
    ['prod-', 'staging-', '10.0.0'],
    ['4.1/', '5.0/', '10.0.1'],
  ])('%s and %s are two clusters with the same name (second network %s)', (first, second, network) => {
    const { sizes, errors, names } = analyzeGrouping(
      threeNodes(first, '10.0.0', '10.0.0.1,10.0.0.2'),
      threeNodes(second, network, `${network}.1,${network}.2`),
    )
    expect(sizes).toEqual([3, 3])
    expect(errors).toEqual([])
    expect(new Set(names).size).toBe(2)
  })

  const announcing = (path: string, listen: string, broadcast = '10.0.0.1', name = 'shop') =>
    `${createNodeFixture(`${path}/cassandra.yaml`, listen, `${broadcast},10.0.0.2`, name)}broadcast_address: ${broadcast}\n`

  test.each([
    ['shop', '172.20.0.#', '10.0.0.1'],
    ['Test Cluster', '172.20.0.#', '10.0.0.1'],
    ['shop', 'db#.lan', '10.0.0.1'],
    ['shop', '172.20.0.#', 'db1.example.com'],
  ])('nodes of %s that listen on %s and all announce %s are one cluster with an error', (name, listen, broadcast) => {
    const files = ['1', '2', '3'].map(n => announcing(`hosts/db${n}`, listen.replace('#', n), broadcast, name))
    const { sizes, errors } = analyzeGrouping(...files)
    expect(sizes).toEqual([3])
    expect(errors).toContain('identity/duplicate-address')
  })

  test('a copied broadcast_address is found in another datacenter', () => {
    const files = ['1', '2'].map(
      n => announcing(`site${n}/db${n}`, `172.20.${n}.1`) + rackdc(`site${n}/db${n}`, `d${n}`),
    )
    expect(analyzeGrouping(...files).errors).toContain('identity/duplicate-address')
  })

  test.each([
    ['tuned', '172.20.0.1', 'plain', '172.20.0.1'],
    ['dev', '172.20.0.1', 'prod', '172.21.0.1'],
    ['laptop', 'localhost', 'server', '172.20.0.1'],
    ['nat/db1', '172.20.0.1', 'direct/db1', '10.0.0.1'],
  ])('%s on %s and %s on %s are alternatives of one node', (first, firstListen, second, secondListen) => {
    const { sizes, rules } = analyzeGrouping(announcing(first, firstListen), announcing(second, secondListen))
    expect(sizes).toEqual([1, 1])
    expect(rules).not.toContain('identity/duplicate-address')
  })

  test('one file per environment makes one cluster per environment', () => {
    const prod = createNodeFixture('prod/cassandra.yaml', '10.0.0.1', '10.0.0.1')
    expect(analyzeGrouping(prod, createNodeFixture('staging/cassandra.yaml', '10.0.1.1', '10.0.1.1')).sizes).toEqual([
      1, 1,
    ])
  })

  test.each([
    ['east', 'west', 'east', 'west'],
    ['frankfurt', 'dublin', 'FRA', 'DUB'],
  ])('datacenters in %s/ and %s/ that do not seed each other are one cluster', (first, second, dc1, dc2) => {
    const { sizes, errors } = analyzeGrouping(
      threeNodes(`${first}/`, '10.0.0', '10.0.0.1'),
      threeNodes(`${second}/`, '10.0.1', '10.0.1.1'),
      ...[1, 2, 3].map(n => rackdc(`${first}/db${n}`, dc1) + rackdc(`${second}/db${n}`, dc2)),
    )
    expect(sizes).toEqual([6])
    expect(errors).toContain('seeds/islands')
  })

  test('a sibling with a misspelled cluster name stays in the cluster of its seed', () => {
    const typo = createNodeFixture('db4/cassandra.yaml', '10.0.0.4', '10.0.0.1', 'shpo')
    expect(analyzeGrouping(threeNodes('', '10.0.0', '10.0.0.1'), typo).errors).toEqual([
      'identity/cluster-name-differs',
    ])
  })

  test('a private address that two projects use does not merge their clusters', () => {
    const otherProject = createNodeFixture('search/es1/cassandra.yaml', '10.0.0.9', '10.0.0.1,10.0.0.9', 'search')
    expect(analyzeGrouping(threeNodes('shop/', '10.0.0', '10.0.0.1'), otherProject).sizes).toEqual([1, 3])
  })

  test.each(['shop', 'Test Cluster'])('numbered files of %s that listen on host names are one cluster', name => {
    const files = ['', '2', '3'].map(n =>
      createNodeFixture(`cassandra${n}.yaml`, `db${n || 1}.lan`, 'db1.lan,db2.lan', name),
    )
    expect(analyzeGrouping(...files)).toMatchObject({ sizes: [3], errors: [] })
  })

  test('files with the same seeds are one cluster even if no seed is in the workspace', () => {
    expect(analyzeGrouping(threeNodes('', '10.0.0', 'seed.example.org', 'Test Cluster')).sizes).toEqual([3])
  })

  test('the only cassandra.yaml gets the rackdc file of another folder', () => {
    const { rules } = analyzeGrouping(
      createNodeFixture('conf/cassandra.yaml', '10.0.0.1', '10.0.0.1'),
      '#- topology/cassandra-rackdc.properties\ndc=east\n',
    )
    expect(rules).toContain('snitch/missing-dc-or-rack')
  })

  test('foretell.yaml separates and joins nodes', () => {
    const files = [1, 2].map(n =>
      createNodeFixture(`db${n}/cassandra.yaml`, `10.0.0.${n}`, `10.0.0.${n}`, 'Test Cluster'),
    )
    const config = (second: string) => `#- foretell.yaml\nnodes:\n  db1: {cluster: a}\n  db2: {cluster: ${second}}\n`
    expect(analyzeGrouping(...files, config('a')).sizes).toEqual([2])
    expect(analyzeGrouping(...files.map(file => file.replace('Test Cluster', 'shop')), config('b')).sizes).toEqual([
      1, 1,
    ])
  })
})

describe('the default seed', () => {
  test.each([
    ['shop', '127.0.0.1:7000'],
    ['shop', 'localhost'],
    ['Test Cluster', '127.0.0.1'],
  ])('nodes of %s on the network with seed %s are one cluster that does not start', (name, seed) => {
    const { sizes, findings } = analyzeGrouping(threeNodes('', '10.0.0', seed, name))
    expect(sizes).toEqual([3])
    expect(findings.filter(({ rule }) => rule.startsWith('seeds/')).map(finding => formatMessage(finding))).toEqual([
      `Nodes db1, db2 and db3 will not start, because seed ${seed} is a loopback address. ` +
        'No node listens there, so the start fails with "Unable to gossip with any peers". ' +
        'Set the seeds to the network addresses of real nodes.',
    ])
  })

  test.each(['shop', 'Test Cluster'])('a single node of %s that still has it is the only one reported', name => {
    const forgotten = createNodeFixture('db4/cassandra.yaml', '10.0.0.4', '127.0.0.1', name)
    const { sizes, findings } = analyzeGrouping(threeNodes('', '10.0.0', '10.0.0.1,10.0.0.2', name), forgotten)
    expect(sizes).toEqual([4])
    expect(formatMessage(findings.find(({ rule }) => rule === 'seeds/islands')!)).toContain('Node db4 will not start')
  })

  test('is reported for the hosts of an inventory', () => {
    const { sizes, findings } = analyzeGrouping(
      `#- hosts.ini
[db]
db1 ansible_host=10.0.0.1
db2 ansible_host=10.0.0.2
#- site.yml
- hosts: db
  tasks:
    - template: {src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml}
`,
      createNodeFixture('templates/cassandra.yaml.j2', '{{ ansible_eth1.ipv4.address }}', '127.0.0.1'),
    )
    expect(sizes).toEqual([2])
    expect(formatMessage(findings.find(({ rule }) => rule === 'seeds/islands')!)).toContain(
      'db1 and db2 will not start',
    )
  })

  test('nodes on localhost are separate development nodes', () => {
    const files = [1, 2, 3].map(n => createNodeFixture(`app${n}/cassandra.yaml`, 'localhost', '127.0.0.1'))
    expect(analyzeGrouping(...files)).toMatchObject({ sizes: [1, 1, 1], errors: [] })
  })

  test('a development node stays out of the cluster next to it', () => {
    const laptop = createNodeFixture('laptop/cassandra.yaml', 'localhost', '127.0.0.1')
    expect(analyzeGrouping(threeNodes('', '10.0.0', '10.0.0.1'), laptop).sizes).toEqual([3, 1])
  })

  test('nodes on several loopback addresses are one working cluster', () => {
    expect(analyzeGrouping(threeNodes('', '127.0.0', '127.0.0.1', 'Test Cluster'))).toMatchObject({
      sizes: [3],
      errors: [],
    })
  })
})

describe('Compose files', () => {
  const service = (name: string, seeds: string, datacenter = 'dc1', extra = '') => `  ${name}:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: shop
      CASSANDRA_SEEDS: ${seeds}
      CASSANDRA_DC: ${datacenter}
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
${extra}`
  const stack = (path: string, ...services: string[]) => `#- ${path}\nservices:\n${services.join('')}`

  test('with the same services are alternatives, even in different datacenters', () => {
    const variant = (path: string, dc: string) => stack(path, service('a', 'a', dc), service('b', 'a', dc))
    expect(analyzeGrouping(variant('stack-small.yml', 'lab'), variant('stack-large.yml', 'office'))).toMatchObject({
      sizes: [2, 2],
      errors: [],
    })
  })

  test('with the same static addresses are alternatives', () => {
    const staticAddress = (n: number) => `    networks: {ring: {ipv4_address: 172.20.0.${n}}}\n`
    const services = [2, 3].map(n => service(`n${n}`, '172.20.0.2', 'dc1', staticAddress(n)))
    expect(analyzeGrouping(stack('compose.yaml', ...services), stack('compose.tls.yaml', ...services)).sizes).toEqual([
      2, 2,
    ])
  })

  test('a seed that only an alternative defines does not join the two', () => {
    const current = stack('compose.yaml', service('first', 'seed'), service('node', 'seed'))
    const alternative = stack('compose.tls.yaml', service('seed', 'seed'), service('node', 'seed'))
    expect(analyzeGrouping(current, alternative).sizes).toEqual([2, 2])
  })

  test('for different datacenters that seed each other by name are one cluster', () => {
    const site = (dc: string) => [1, 2].map(n => service(`${dc}${n}`, 'east1,west1', dc))
    expect(
      analyzeGrouping(stack('compose.a.yml', ...site('east')), stack('compose.b.yml', ...site('west'))),
    ).toMatchObject({
      sizes: [4],
      errors: [],
    })
  })

  test('for different datacenters that do not seed each other are one cluster with an error', () => {
    const site = (dc: string) => stack(`${dc}/compose.yaml`, service('a', 'a', dc), service('b', 'a', dc))
    expect(analyzeGrouping(site('east'), site('west'))).toMatchObject({ sizes: [4], errors: ['seeds/islands'] })
  })

  test.each([
    ['10.0.0.1', (n: number) => `      CASSANDRA_BROADCAST_ADDRESS: 10.0.0.${n}\n`],
    ['db1.lan', (n: number) => `      CASSANDRA_BROADCAST_ADDRESS: db${n}.lan\n`],
    ['db1', (n: number) => `    hostname: db${n}\n`],
    ['10.0.0.1', () => ''],
  ])('for different hosts with the seed %s are one cluster', (seed, identity) => {
    const hosts = [1, 2, 3].map(n => stack(`host${n}/compose.yaml`, service('cassandra', seed, 'dc1', identity(n))))
    expect(analyzeGrouping(...hosts).sizes).toEqual([3])
  })
})

describe('Kubernetes manifests', () => {
  const statefulSet = (path: string, name: string, seeds: string) => `#- ${path}
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}}
spec:
  serviceName: ${name}
  replicas: 2
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env:
            - {name: CASSANDRA_SEEDS, value: "${seeds}"}
`
  const pair = (pattern: string) =>
    ['east', 'west'].map(name => statefulSet(pattern.replace('*', name), name, 'east-0.east,west-0.west')).join('')

  test.each([
    ['*.yaml', 'k8s-1.20/*.yaml'],
    ['*.yaml', '*-spot.yaml'],
    ['*/ring.yaml', 'spot/*/ring.yaml'],
  ])('a pair in %s and its copy in %s are two clusters', (first, second) => {
    expect(analyzeGrouping(pair(first), pair(second))).toMatchObject({ sizes: [4, 4], errors: [] })
  })

  test('three copies at different depths are three clusters', () => {
    const copies = ['aws', 'gcp/ssd', 'gcp/hdd'].map(folder =>
      statefulSet(`${folder}/ring.yaml`, 'ring', 'ring-0.ring'),
    )
    expect(analyzeGrouping(...copies).sizes).toEqual([2, 2, 2])
  })

  test('workloads that seed themselves are alternatives in different folders, and seed islands in the same folder', () => {
    const sets = (first: string, second: string) => [
      statefulSet(first, 'ring', 'ring-0.ring'),
      statefulSet(second, 'store', 'store-0.store'),
    ]
    expect(analyzeGrouping(...sets('aws/ring.yaml', 'gcp/store.yaml'))).toMatchObject({ sizes: [2, 2], errors: [] })
    expect(analyzeGrouping(...sets('aws/ring.yaml', 'aws/store.yaml'))).toMatchObject({
      sizes: [4],
      errors: ['seeds/islands'],
    })
  })
})
