/** Tests that ordinary repositories get neither a false all-clear, nor a false error, nor nodes that do not exist. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const load = (text: string) => buildSnapshot(parseFixture(text))
const listFindings = (text: string, group = '') =>
  load(text).findings.flatMap(({ rule, severity }) => (rule.startsWith(group) ? `${severity} ${rule}` : []))
const listErrors = (text: string) => listFindings(text).filter(finding => finding.startsWith('error'))
const countNodes = (text: string) => load(text).clusters.map(({ nodes }) => nodes.length)

const shortYaml = (address: string, seeds: string, name = 'shop') => `cluster_name: ${name}
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`
const required = `partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: SimpleSnitch
`
const fullYaml = (...args: Parameters<typeof shortYaml>) => shortYaml(...args) + required

const role = (template: string) => `#- hosts
[db]
db1 ansible_host=10.0.0.1
db2 ansible_host=10.0.0.2
#- roles/store/tasks/main.yml
- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- roles/store/templates/cassandra.yaml.j2
${template}`
const play = (body: string) => `#- site.yml\n- hosts: db\n  ${body}\n`

describe('a file that replaces cassandra.yaml', () => {
  const template = shortYaml('{{ ansible_default_ipv4.address }}', '10.0.0.1')

  test('lacks the settings that a template with a gathered address lacks', () => {
    expect(listErrors(play('roles: [store]') + role(template))).toEqual(['error settings/missing-key'])
    expect(listErrors(play('roles: [store]') + role(template + required))).toEqual([])
  })

  test('may get them from lines that are unknown', () => {
    expect(listErrors(play('roles: [store]') + role(`${template}{{ lookup('env', 'MORE') }}\n`))).toEqual([])
  })

  test('lacks them in a container too', () => {
    const compose = `#- compose.yaml
services:
  db:
    image: cassandra:4.1
    volumes: ["./cassandra.yaml:/etc/cassandra/cassandra.yaml"]
#- cassandra.yaml
${shortYaml('localhost', '127.0.0.1')}`
    expect(listErrors(compose)).toEqual(['error settings/missing-key'])
  })
})

describe('a Helm task of Ansible', () => {
  const listGaps = (args: string) =>
    load(`#- deploy.yml\n- hosts: localhost\n  tasks:\n    - kubernetes.core.helm: ${args}\n`).coverage.notAnalyzed

  test.each([
    '{ name: store, chart_ref: bitnami/cassandra }',
    'name=store chart_ref=./charts/cassandra-12.1.0.tgz',
    '{ name: store, chart_ref: "{{ cassandra_chart }}" }',
    '\n        name: cassandra\n        chart_ref: "{{ chart }}"',
  ])('is listed: %s', args => {
    expect(listGaps(args)).toMatchObject([{ file: 'deploy.yml', reason: expect.stringContaining('Helm task') }])
  })

  test('is not listed for another chart', () => {
    expect(listGaps('{ name: cassandra, chart_ref: prometheus-community/cassandra-exporter }')).toEqual([])
  })
})

describe('files of several nodes on one host', () => {
  const createFiles = (getPort: (index: number) => number) =>
    [1, 2, 3]
      .map(
        i => `#- n${i}/cassandra.yaml
${fullYaml('127.0.0.1', `127.0.0.1:${getPort(1)}`, 'Test Cluster')}storage_port: ${getPort(i)}
native_transport_port: ${getPort(i) + 2042}
`,
      )
      .join('')

  test('are a cluster if each has its own port', () => {
    expect(countNodes(createFiles(i => 7010 + i))).toEqual([3])
    expect(listErrors(createFiles(i => 7010 + i))).toEqual([])
    expect(countNodes(createFiles(() => 7000))).toEqual([])
  })
})

describe('an image that a script builds', () => {
  const createFiles = (image: string, container = '') => `#- build.sh
docker build -t ${image} image # Cassandra
#- image/Dockerfile
FROM cassandra:4.1
ENV CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch CASSANDRA_DC=east
COPY cassandra.yaml /etc/cassandra/
#- image/cassandra.yaml
${fullYaml('localhost', '127.0.0.1')}
#- store.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  replicas: 3
  serviceName: store
  template:
    spec:
      containers:
        - name: store
          image: ${image}
          env: [{ name: CASSANDRA_SEEDS, value: store-0.store }${container}]
`

  test('gives pods its version, files and variables', () => {
    const { clusters, coverage } = load(createFiles('acme/store:2'))
    expect(clusters).toMatchObject([{ name: 'shop', version: { series: '4.1' }, datacenters: [{ name: 'east' }] }])
    expect(clusters[0]!.nodes).toHaveLength(3)
    expect(coverage.notAnalyzed).toEqual([])
  })

  test('makes nodes of a manifest that does not mention Cassandra', () => {
    expect(countNodes(createFiles('acme/store:2').replace('name: CASSANDRA_SEEDS', 'name: PEER'))).toEqual([3])
  })

  test('has the variables of the pod on top', () => {
    const { clusters } = load(createFiles('acme/cassandra', ', { name: CASSANDRA_DC, value: west }'))
    expect(clusters[0]!.datacenters).toMatchObject([{ name: 'west' }])
  })
})

describe('no node comes from', () => {
  const template = fullYaml('{{ ansible_host }}', '10.0.0.1')

  test('a role that no play uses', () => {
    expect(countNodes(play('roles: [postgres]') + role(template))).toEqual([])
    const plainFile = `#- roles/store/files/cassandra.yaml\n${fullYaml('10.0.0.1', '10.0.0.1')}`
    expect(countNodes(play('roles: [postgres]') + plainFile)).toEqual([])
  })

  test.each([
    ['there are no plays', ''],
    ['a task includes it', play('tasks: [{ include_role: { name: store } }]')],
    ['a role depends on it', `${play('roles: [base]')}#- roles/base/meta/main.yml\ndependencies: [store]\n`],
  ])('but from a role if %s', (_, files) => {
    expect(countNodes(files + role(template))).toEqual([2])
  })

  const results = ['1', '2'].map(i => `#- out/db${i}/cassandra.yaml\n${fullYaml(`10.0.0.${i}`, '10.0.0.1')}`).join('')

  test.each(['THIS_NODE_IP', 'NODE1_ADDR', 'CHANGEME', 'your-ip-here', 'x.x.x.x'])('a template with %s', word => {
    expect(countNodes(`${results}#- out/cassandra.yaml\n${fullYaml(word, '10.0.0.1')}`)).toEqual([2])
  })

  test.each(['DB3', 'ip-10-0-0-3', 'db_3', 'tulip'])('but from the file of host %s', name => {
    expect(countNodes(`${results}#- out/db3/cassandra.yaml\n${fullYaml(name, '10.0.0.1')}`)).toEqual([3])
  })

  test.each(['', 'ENTRYPOINT ["cassandra", "-f"]'])('a file that an image copies from the root: %s', entryPoint => {
    const image = `#- docker/db/Dockerfile
FROM cassandra:4.1
COPY conf/cassandra.yaml /etc/cassandra/
${entryPoint}
#- conf/cassandra.yaml
${fullYaml('localhost', '127.0.0.1', 'other')}`
    expect(countNodes(results + image)).toEqual([2])
  })
})

test.each(['', '#- foretell.yaml\ncassandra: "4.0"\n'])('the JVM files of DSE are not checked: %s', config => {
  const files = (snitch: string) => `#- db1/cassandra.yaml
cluster_name: shop
endpoint_snitch: ${snitch}
allocate_tokens_for_local_replication_factor: 3
#- db1/jvm.options
-Dcassandra.jmx.local.port=7199
${config}`
  expect(listFindings(files('SimpleSnitch'), 'jvm/')).toEqual(['warning jvm/ignored-option'])
  expect(listFindings(files('com.datastax.bdp.snitch.DseSimpleSnitch'), 'jvm/')).toEqual([])
})

test('too few racks for a future node are an info in a lab', () => {
  const services = [1, 2].map(
    i => `  db${i}:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1, CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_RACK: r${i} }
`,
  )
  const find = (name: string) =>
    listFindings(`#- ${name}\nservices:\n${services.join('')}`, 'tokens/allocation-refused')
  expect(find('compose.yaml')).toEqual(['info tokens/allocation-refused'])
  expect(find('compose.prod.yaml')).toEqual(['warning tokens/allocation-refused'])
})

describe('an error in a CQL script', () => {
  const broken = 'CREATE TABLE shop.carts (id int PRIMARY KEY, views counter, title text);\n'
  const findErrorPaths = (runner: string) => {
    const scripts = ['db/schema.cql', 'db/more.cql', 'old/schema.cql'].map(path => `#- ${path}\n${broken}`)
    const { findings } = load(`${runner}\n${scripts.join('')}`)
    const paths = findings
      .flatMap(({ occurrences }) => occurrences)
      .filter(({ rule }) => rule === 'cql/schema-rejected')
    expect(paths).toHaveLength(3)
    return paths.flatMap(({ severity, span }) => (severity === 'error' ? span.file.path : [])).sort()
  }
  const compose = (mount: string, command: string) => `#- compose.yaml
services:
  db:
    image: cassandra:4.1
  setup:
    image: cassandra:4.1
    # Not old/schema.cql any more.
    volumes: ["${mount}"]
    command: ${command}`
  const all = ['db/more.cql', 'db/schema.cql', 'old/schema.cql']

  test.each([
    [compose('./db/schema.cql:/schema.cql', 'cqlsh db -f /schema.cql'), ['db/schema.cql']],
    [compose('./db:/scripts', 'cqlsh db -f /scripts/schema.cql'), ['db/schema.cql']],
    [compose('.:/app', 'cqlsh db -f /app/db/schema.cql'), ['db/schema.cql']],
    [compose('./db:/scripts', `sh -c 'cat /scripts/*.cql | cqlsh db'`), all.slice(0, 2)],
    [compose('./db:/migrations', 'migrate'), all.slice(0, 2)],
    [`${compose('./db:/s', 'cqlsh db -f /s/more.cql')}\n#- old/load.sh\ncqlsh -f schema.cql`, [all[0], all[2]]],
    [`${play('tasks: [{ copy: { src: db/more.cql, dest: /tmp/ } }]')}`, ['db/more.cql']],
  ])('stays one only in the scripts that something runs: %#', (runner, expected) => {
    expect(findErrorPaths(runner)).toEqual(expected)
  })

  test.each([compose('./logs:/logs', 'nodetool status'), '#- load.sh\ncqlsh -f db/more.cql'])(
    'stays one everywhere if no deployment runs any: %#',
    runner => expect(findErrorPaths(runner)).toEqual(all),
  )

  test('is a warning even where it is reported on the nodes', () => {
    const files = `${compose('./seed.cql:/seed.cql', 'cqlsh db -f /seed.cql')}
#- seed.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
#- lesson.cql
CREATE KEYSPACE lesson WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 1, 'west': 1};`
    expect(listErrors(files)).toEqual([])
    expect(listErrors(files.replaceAll('/seed.cql', '/lesson.cql'))).not.toEqual([])
  })
})
