/** Tests files and containers that look like nodes but are not, and the real nodes that resemble them. */

import { describe, expect, test } from 'vitest'
import { getFindings } from '../../../support/check.ts'
import { analyzeGrouping, createNodeFixture } from './grouping-fixtures.ts'

const twoServices = `#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: [CASSANDRA_CLUSTER_NAME=shop, CASSANDRA_SEEDS=db1]
  db2:
    image: cassandra:4.1
    environment: [CASSANDRA_CLUSTER_NAME=shop, CASSANDRA_SEEDS=db1]
`

describe('an image with "cassandra" in its name', () => {
  const withService = (name: string, image: string, fields: string) =>
    analyzeGrouping(`#- compose.yaml\nservices:\n  ${name}: {image: "${image}", ${fields}}\n`)

  test.each([
    ['lb', 'nginx-cassandra', 'ports: ["9042:9042"]'],
    ['cassandra-api', 'acme/cassandra-api:2', 'environment: [CASSANDRA_SEEDS=db1]'],
    ['server', 'acme/go-cassandra-cluster', ''],
    ['controller', '${CASSANDRA_CONTROLLER_IMAGE}', ''],
    ['shop', 'acme/shop-cassandra', 'ports: ["80:8080"], environment: [CASSANDRA_DC=dc1]'],
    ['shop', 'acme/shop-cassandra', 'environment: [CASSANDRA_CONTACT_POINTS=db1]'],
    ['demo', 'acme/cassandra-cluster', 'expose: [3000]'],
  ])('is an application: %s, %s, %s', (name, image, fields) => {
    const { sizes, reasons } = withService(name, image, fields)
    expect(sizes).toEqual([])
    expect(reasons['compose.yaml']).toContain('runs an application')
  })

  test.each([
    ['a', 'acme/cassandra-custom', ''],
    ['a', 'acme/cassandra-custom', 'environment: [CASSANDRA_SEEDS=b], ports: ["9404:9404"]'],
    ['a', '${CASSANDRA_IMAGE}', ''],
    ['a', 'acme/cassandra', 'ports: ["8778:8778"]'],
    ['a', 'acme/shop-cassandra', 'ports: ["19042:9042"]'],
    ['a', 'acme/shop-cassandra', 'environment: [CASSANDRA_SEEDS=b]'],
    ['a', 'acme/shop-cassandra', 'volumes: ["data:/var/lib/cassandra"]'],
    ['db', 'acme/shop-cassandra', ''],
    ['a', 'acme/cassandra-python', 'environment: [CASSANDRA_NUM_TOKENS=16]'],
  ])('is a node: %s, %s, %s', (name, image, fields) => {
    expect(withService(name, image, fields).sizes).toEqual([1])
  })

  test('is a node if another service has it as a seed', () => {
    const { sizes } = analyzeGrouping(`#- compose.yaml
services:
  first:
    image: acme/shop-cassandra
  second:
    image: acme/shop-cassandra
    environment:
      CASSANDRA_SEEDS: first
`)
    expect(sizes).toEqual([2])
  })

  test.each([
    [8080, []],
    [7000, [1]],
  ])('in a pod is classified by container port %i', (port, sizes) => {
    const pod = `#- pod.yaml
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  containers:
    - {name: main, image: acme/shop-cassandra, ports: [{containerPort: ${port}}]}
`
    expect(analyzeGrouping(pod).sizes).toEqual(sizes)
  })
})

describe('a file that no node reads', () => {
  test.each([
    ['cassandra.yaml', '', 'is empty, and no node reads it'],
    ['docs/cassandra.yaml', '# to do\n', 'is empty, and no node reads it'],
    [
      'conf/cassandra.yaml',
      'num_tokens: 16\nauthenticator: PasswordAuthenticator\n',
      'is not used by any service in compose.yaml',
    ],
    [
      'jmx/cassandra.yml',
      'lowercaseOutputName: true\nrules:\n  - pattern: ".*"\nlisten_address: db1\nrpc_address: 0.0.0.0\n',
      'configures the Prometheus JMX exporter',
    ],
    [
      'group_vars/cassandra.yml',
      'cluster_name: shop\nnum_tokens: 16\nheap: 8G\n',
      'contains Ansible variables, which no node reads directly',
    ],
  ])('%s is listed and causes no error', (path, text, reason) => {
    expect(analyzeGrouping(twoServices, `#- ${path}\n${text}`)).toMatchObject({
      sizes: [2],
      errors: [],
      reasons: { [path]: reason },
    })
  })

  test('a default file next to a stack is not a second cluster', () => {
    const copy = createNodeFixture('conf/cassandra.yaml', 'localhost', '127.0.0.1', 'Test Cluster')
    expect(analyzeGrouping(twoServices, copy).sizes).toEqual([2])
  })

  test.each([
    ['cassandra.yaml', '172.18.0.2', 'Test Cluster', [2]],
    ['notes/old/cassandra.yaml', '172.17.0.3', 'Test Cluster', [2]],
    ['hosts/cassandra.yaml', '172.31.0.5', 'Test Cluster', [2]],
    ['hosts/cassandra.yaml', '172.17.0.3', 'search', [2]],
  ])('%s with the address %s in %s is no second cluster if it is its own seed', (path, address, name, sizes) => {
    const found = analyzeGrouping(twoServices, createNodeFixture(path, address, address, name)).sizes
    expect(found.toSorted().toReversed()).toEqual(sizes)
  })

  test('a file with the address of a container stays a node if it is the seed of another file', () => {
    const files = [2, 3].map(n =>
      createNodeFixture(`db${n}/cassandra.yaml`, `172.18.0.${n}`, '172.18.0.2', 'Test Cluster'),
    )
    expect(analyzeGrouping(twoServices, ...files).sizes).toEqual([2, 2])
  })

  test('an empty file among per-node files is a node that will not start', () => {
    const { errors } = analyzeGrouping(
      createNodeFixture('db1/cassandra.yaml', '10.0.0.1', '10.0.0.1'),
      '#- db2/cassandra.yaml\n',
    )
    expect(errors).toContain('settings/missing-key')
  })

  test('exporter rules in a complete cassandra.yaml are an error', () => {
    const { errors } = analyzeGrouping(
      createNodeFixture('db1/cassandra.yaml', '10.0.0.1', '10.0.0.1'),
      'rules:\n  - pattern: ".*"\n',
    )
    expect(errors).toContain('settings/unknown-key')
  })

  test('the first of several numbered files stays a node next to a stack', () => {
    const files = ['', '2', '3'].map(n => createNodeFixture(`cassandra${n}.yaml`, `10.0.0.${n || 1}`, '10.0.0.1'))
    expect(analyzeGrouping(twoServices, ...files)).toMatchObject({ sizes: [3, 2], errors: [] })
  })

  test('a file that foretell.yaml names stays a node', () => {
    const copy = createNodeFixture('cassandra.yaml', 'localhost', '127.0.0.1')
    const config = '#- foretell.yaml\nnodes:\n  laptop: {files: [cassandra.yaml]}\n'
    expect(analyzeGrouping(twoServices, copy).sizes).toEqual([2])
    expect(analyzeGrouping(twoServices, copy, config).nodeNames).toContain('laptop')
  })

  test("Elasticsearch's jvm.options does not belong to the node next to it", () => {
    const files = [createNodeFixture('cassandra.yaml', '10.0.0.1', '10.0.0.1'), '#- jvm.options\n-Xms1g\n-Xmx1g\n']
    expect(analyzeGrouping(...files).reasons).toEqual({})
    expect(analyzeGrouping(...files, '#- elasticsearch.yml\nnode.name: es1\n').reasons).toEqual({
      'jvm.options': 'contains the JVM options of another program',
    })
  })
})

describe('a leftover folder', () => {
  const stack = (seeds: string) =>
    `#- compose.yaml\nservices:\n${[1, 2]
      .map(
        n => `  n${n}:
    image: cassandra:4.1
    environment: ["CASSANDRA_SEEDS=${seeds}"]
    networks: {ring: {ipv4_address: 172.20.0.${n}}}
    volumes: ["./nodes/n${n}/cassandra.yaml:/etc/cassandra/cassandra.yaml"]
`,
      )
      .join('')}${[1, 2].map(n => createNodeFixture(`nodes/n${n}/cassandra.yaml`, `172.20.0.${n}`, seeds)).join('')}`

  test('is not a node', () => {
    expect(
      analyzeGrouping(stack('n1'), createNodeFixture('nodes/n3/cassandra.yaml', '172.20.0.3', '172.20.0.1')),
    ).toMatchObject({
      sizes: [2],
      reasons: { 'nodes/n3/cassandra.yaml': expect.stringContaining('but not this one') },
    })
  })

  test('does not hide a stale seed', () => {
    const seeds = '172.20.0.1,172.20.0.3'
    const { sizes, rules } = analyzeGrouping(
      stack(seeds),
      createNodeFixture('nodes/n3/cassandra.yaml', '172.20.0.3', seeds),
    )
    expect(sizes).toEqual([2])
    expect(rules).toContain('seeds/seed-is-no-node')
  })

  test('is a node if the stack has it as a seed on another network', () => {
    expect(
      analyzeGrouping(stack('10.0.0.3'), createNodeFixture('nodes/n3/cassandra.yaml', '10.0.0.3', '10.0.0.3')).sizes,
    ).toEqual([3])
  })

  test.each([
    ['db2.bak', '10.0.0.2', [2]],
    ['decommissioned/db3', '10.0.0.3', [2]],
    ['backup1', '10.0.0.3', [3]],
  ])(
    '%s on %s next to per-node files is a node only if its name does not mark it as retired',
    (folder, address, sizes) => {
      const live = [1, 2].map(n => createNodeFixture(`db${n}/cassandra.yaml`, `10.0.0.${n}`, '10.0.0.1'))
      expect(
        analyzeGrouping(...live, createNodeFixture(`${folder}/cassandra.yaml`, address, '10.0.0.1')),
      ).toMatchObject({
        sizes,
        errors: [],
      })
    },
  )
})

describe('a file that a script turns into several nodes', () => {
  const script = (text: string) => `#- scripts/setup.sh\n${text}\n`

  test.each([
    ['MYIP', 'PEERS', 'sed "s/MYIP/$1/; s/PEERS/$2/" conf/cassandra.yaml > /etc/cassandra/cassandra.yaml'],
    [
      'localhost',
      '127.0.0.1',
      'ssh "$1" "sed -i \'s/^listen_address:.*/listen_address: $1/\' /etc/cassandra/cassandra.yaml"',
    ],
    [
      '10.0.0.1',
      '10.0.0.1',
      'sed "s/listen_address: 10\\.0\\.0\\.1/listen_address: $1/" conf/cassandra.yaml > out.yaml',
    ],
  ])('is a template if sed replaces %s', (address, seeds, command) => {
    expect(analyzeGrouping(createNodeFixture('conf/cassandra.yaml', address, seeds), script(command))).toMatchObject({
      sizes: [],
      errors: [],
      reasons: { 'conf/cassandra.yaml': 'the script setup.sh fills it in for each node' },
    })
  })

  test.each([
    'for n in 1 2 3; do docker run -d --name db$n -v $PWD/conf/cassandra.yaml:/etc/cassandra/cassandra.yaml cassandra; done',
    'start() {\n  docker run --name $1 -v $PWD/conf/cassandra.yaml:/etc/cassandra/cassandra.yaml cassandra\n}',
    'scp conf/cassandra.yaml db1:/etc/cassandra/\nscp conf/cassandra.yaml db2:/etc/cassandra/',
  ])('is a template if the script distributes it: %s', command => {
    expect(analyzeGrouping(createNodeFixture('conf/cassandra.yaml', '', '10.0.0.1'), script(command))).toMatchObject({
      sizes: [],
      reasons: { 'conf/cassandra.yaml': 'the script setup.sh copies it to several nodes' },
    })
  })

  test('has no syntax error for a marker that is not valid YAML', () => {
    const file = createNodeFixture('conf/cassandra.yaml', '@IP@', '10.0.0.1')
    const filled = file + script('sed -i "s|@IP@|$1|" /etc/cassandra/cassandra.yaml')
    expect(getFindings('syntax', file)).toHaveLength(1)
    expect(getFindings('syntax', filled)).toEqual([])
    expect(analyzeGrouping(filled)).toMatchObject({ sizes: [], errors: [] })
  })

  test('is a template if it goes into an image that no stack uses', () => {
    const dockerfile = '#- Dockerfile\nFROM cassandra:4.1\nCOPY cassandra.yaml /etc/cassandra/\n'
    expect(analyzeGrouping(createNodeFixture('cassandra.yaml', 'localhost', '127.0.0.1'), dockerfile)).toMatchObject({
      sizes: [],
      reasons: { 'cassandra.yaml': expect.stringContaining('container image') },
    })
  })

  test('is recognized as a template by its placeholders when the script is not in the workspace', () => {
    expect(analyzeGrouping(createNodeFixture('conf/cassandra.yaml', '', 'SEED_LIST', 'CLUSTER_NAME')).sizes).toEqual([])
  })

  test.each([
    'sed -i "s/^num_tokens:.*/num_tokens: $1/" conf/cassandra.yaml',
    'docker run -v "$(pwd)/conf/cassandra.yaml:/etc/cassandra/cassandra.yaml" cassandra',
  ])('stays a node: %s', command => {
    expect(
      analyzeGrouping(createNodeFixture('conf/cassandra.yaml', 'localhost', '127.0.0.1'), script(command)).sizes,
    ).toEqual([1])
  })

  test('per-node files stay nodes when a script copies them and updates their seeds', () => {
    const files = [1, 2, 3].map(n => createNodeFixture(`db${n}/cassandra.yaml`, `10.0.0.${n}`, '10.0.0.1'))
    const deploy = script(`for host in db1 db2 db3; do
  sed -i "s/- seeds:.*/- seeds: $SEEDS/" $host/cassandra.yaml
  scp $host/cassandra.yaml $host:/etc/cassandra/cassandra.yaml
done`)
    expect(analyzeGrouping(...files, deploy).sizes).toEqual([3])
  })
})
