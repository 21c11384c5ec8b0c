/** Tests that unknown input casts doubt only on what it can affect, and that it always does there. */

import { describe, expect, test } from 'vitest'
import { listStandaloneMeshes } from '../../../../server/src/core/model/mesh/standalone-meshes.ts'
import { getClassSetting, getSetting } from '../../../../server/src/core/model/node/setting.ts'
import { knownValue } from '../../../../server/src/core/source/fact.ts'
import { allAspects, nodeAspects } from '../../../../server/src/core/source/not-analyzed.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { runCommand } from '../run-command.ts'

type Files = Readonly<Record<string, string>>

function analyze(files: Files) {
  const workspace = createWorkspace({})
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

const listAspects = (files: Files) => analyze(files).coverage.notAnalyzed.map(({ affects }) => affects.join())
const listRules = (files: Files) => [...new Set(analyze(files).findings.map(({ rule }) => rule))].sort()
const run = (argv: string[], files: Files) => runCommand(argv, Object.entries(files))

const compose = (image = 'cassandra:5.0', ...variables: string[]) => `services:
  db:
    image: ${image}
    environment:
${['CASSANDRA_SEEDS=db', ...variables].map(variable => `      - ${variable}\n`).join('')}`

const operator = (version: string, options = '') => `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: mail}
spec:
  cassandra:
    serverVersion: "${version}"
    config: {jvmOptions: {heapSize: 4G${options}}}
    datacenters:
      - {metadata: {name: north}, size: 3, racks: [{name: a}, {name: b}, {name: c}]}
      - {metadata: {name: south}, size: 3, racks: [{name: a}, {name: b}, {name: c}]}
`

const statefulSet = (name: string, replicas: number) => `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}}
spec:
  serviceName: db
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{name: CASSANDRA_SEEDS, value: ring-0.db}]
`

const schema = "CREATE KEYSPACE mail WITH replication = {'class': 'NetworkTopologyStrategy', 'north': 3};\n"
const spoke = (address: string, allowed = '10.7.0.1/32') =>
  `[Interface]\nPrivateKey = {{ key }}\nAddress = ${address}/24\n[Peer]\nPublicKey = {{ lookup('file', 'hub.pub') }}\nAllowedIPs = ${allowed}\n`

describe('what an entry affects', () => {
  test.each<[string, Files]>([
    ['settings', { 'compose.yaml': compose(undefined, 'MAX_HEAP_SIZE=${HEAP}') }],
    ['locations,settings', { 'compose.yaml': compose(undefined, 'CASSANDRA_DC=${DC}') }],
    [allAspects.join(), { 'compose.yaml': compose(undefined, 'JVM_OPTS=-Dcassandra.join_ring=${JOIN}') }],
    ['settings', { 'db.yaml': operator('5.0.4', ', heapNewGenSize: 1G') }],
    ['settings', { 'schema.cql': `${schema}CREATE TABLE mail.t (id int PRIMARY KEY) WITH;\n` }],
    ['replication,settings', { 'schema.cql': `${schema}CREATE KEYSPACE other WITH replication = {;\n` }],
    ['network', { 'vpn.nix': '{ networking.wireguard.enable = true; }\n' }],
    ['clients', { 'application.yml': 'spring:\n  cassandra:\n    contact-points: elsewhere.example.com\n' }],
    [nodeAspects.join(), { 'main.tf': 'resource "aws_instance" "cassandra" {\n}\n' }],
  ])('%s: %j', (aspects, files) => expect(listAspects(files)).toEqual([aspects]))

  test('a JVM option casts no doubt on a simulation, but prevents an all-clear of the check', async () => {
    const files = { 'db.yaml': operator('5.0.4', ', heapNewGenSize: 1G'), 'schema.cql': schema }
    expect((await run(['resilience'], files)).output).not.toMatch(/UNKNOWN|not fully analyzed/)
    expect((await run(['check', '--require-complete', '--fail-on', 'never'], files)).status).toBe(1)
  })
})

test.each<[string, string]>([
  ['application.conf', `datastax-java-driver {\n${'a {\n'.repeat(120)}${'}\n'.repeat(121)}`],
  ['application.yml', `spring:\n  cassandra:\n    port: ${'['.repeat(120)}${']'.repeat(120)}\n`],
  [
    'application.conf',
    `datastax-java-driver.basic.session-keyspace = \${k0}\n${Array.from({ length: 120 }, (_, i) => `k${i} = \${k${i + 1}}\n`).join('')}k120 = mail\n`,
  ],
  ['values.yaml', `replicaCount: 3\ncluster:\n  seedCount: 2\nextra: ${'['.repeat(120)}${']'.repeat(120)}\n`],
])('a limit in %s ends the run with status 2', async (path, text) => {
  const { status, errorOutput: output } = await run(['check'], { [path]: text })
  expect([status, output.includes('more than 100 levels'), output.includes('syntax error')]).toEqual([2, true, false])
})

describe('an image without a version', () => {
  const read = (files: Files, name: string) => knownValue(getSetting(analyze(files).nodes[0]!, name))

  const readClass = (files: Files, name: string) => knownValue(getClassSetting(analyze(files).nodes[0]!, name))

  test.each(['cassandra', 'cassandra:latest'])('%s has the defaults that all versions share', image => {
    const files = { 'compose.yaml': compose(image) }
    expect(readClass(files, 'authenticator')).toBe('AllowAllAuthenticator')
    expect([read(files, 'max_hint_window'), read(files, 'compaction_throughput')]).toEqual([3 * 3_600_000, undefined])
  })

  test('a configured version selects its defaults', () => {
    const files = { 'compose.yaml': compose('cassandra'), 'foretell.yaml': 'cassandra: "4.1"\n' }
    expect(read(files, 'allocate_tokens_for_local_replication_factor')).toBe(3)
  })

  test('a mounted file that is not in the workspace hides the defaults', () => {
    const mount = '    volumes: [/srv/cassandra.yaml:/etc/cassandra/cassandra.yaml]\n'
    expect(read({ 'compose.yaml': compose('cassandra') + mount }, 'max_hint_window')).toBeUndefined()
  })

  test('Bitnami writes its variables', () => {
    const variables = ['CASSANDRA_TRANSPORT_PORT_NUMBER=7100', 'CASSANDRA_AUTHENTICATOR=AllowAllAuthenticator']
    const files = { 'compose.yaml': compose('bitnami/cassandra:latest', ...variables) }
    expect([read(files, 'storage_port'), readClass(files, 'authorizer')]).toEqual([7100, 'CassandraAuthorizer'])
    expect(listRules(files)).toContain('settings/startup-conflict')
  })
})

test.each(['3.11.17', '4.0.12'])('an operator cluster on %s has the findings of one on 5.0', version => {
  const rules = listRules({ 'db.yaml': operator(version) })
  expect(rules).toContain('security/internode-plaintext')
  expect(rules).toEqual(expect.arrayContaining(listRules({ 'db.yaml': operator('5.0.4') })))
})

test('an image with unknown defaults prevents an all-clear', () => {
  expect(listAspects({ 'compose.yaml': compose('gcr.io/google-samples/cassandra:v14') })).toEqual(['settings'])
})

describe('test resources', () => {
  const fixtures = {
    'testdata/scylla/compose.yaml': compose('scylladb/scylla'),
    'testdata/unknown/compose.yaml': compose(undefined, 'CASSANDRA_DC=${DC}'),
    'testdata/cassandra.yaml': 'cluster_name: [\nnum_tokens: 4\n',
    'testdata/operator.yaml': operator('5.0.4', ', heapNewGenSize: 1G'),
    'src/test/resources/broken.cql': 'CREATE KEYSPACE other WITH replication = {;\n',
  }

  test('leave the coverage complete', () => expect(listAspects({ 'compose.yaml': compose(), ...fixtures })).toEqual([]))

  test('count if the user names them', async () => {
    const { output } = await run(['check', 'testdata/scylla', '--format', 'json'], fixtures)
    expect(JSON.parse(output).coverage.notAnalyzed).toMatchObject([{ reason: expect.stringContaining('ScyllaDB') }])
  })

  test('count if a real node uses them', () => {
    const mount = '    volumes: [./testdata/cassandra.yaml:/etc/cassandra/cassandra.yaml]\n'
    expect(listAspects({ 'compose.yaml': compose() + mount, ...fixtures })).toEqual([nodeAspects.join()])
  })
})

describe('scaling', () => {
  const isOpen = (files: Files) => analyze(files).clusters.map(({ mayHaveExternalNodes }) => mayHaveExternalNodes)
  const service = '---\napiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {clusterIP: None}\n'
  const manifests = { 'k8s/ring.yaml': statefulSet('ring', 2) + service }

  test.each([
    ['kubectl scale sts/ring --replicas=3', true],
    ['$(KUBECTL) -n db scale statefulset ring \\\n  --replicas $(COUNT)', true],
    ['kubectl scale --replicas=5 -f k8s/ring.yaml', true],
    [`kubectl patch sts ring -p '{"spec":{"replicas":4}}'`, true],
    ['kubectl scale sts/ring --replicas=0 && kubectl scale sts/ring --replicas=2', false],
    ['kubectl scale sts/kafka --replicas=3', false],
    ['kubectl scale deployment/$(APP) --replicas=3', false],
    ['# kubectl scale sts/ring --replicas=3', false],
    ['@echo "run kubectl scale sts/ring --replicas=3"', false],
  ])('%s: %s', (command, expected) => {
    const files = { ...manifests, Makefile: `up:\n\t${command}\n` }
    expect([isOpen(files), listAspects(files)]).toEqual([[expected], expected ? ['membership'] : []])
  })

  test.each(['docker compose up -d --scale db=3', 'docker-compose scale web=2 db=$N'])('%s', command => {
    const files = { 'a/compose.yaml': compose(), 'a/up.sh': command, 'b/compose.yaml': compose() }
    expect(isOpen(files)).toEqual([true, false])
  })

  test('a rack without replicas', () => {
    expect(isOpen({ 'ring.yaml': statefulSet('ring', 1) + statefulSet('later', 0) + service })).toEqual([true])
  })

  test('an edit of only the script updates the cluster', () => {
    const workspace = createWorkspace({})
    workspace.apply({ set: [{ path: 'compose.yaml', text: compose() }] })
    expect(workspace.snapshot().clusters[0]!.mayHaveExternalNodes).toBe(false)
    workspace.apply({ set: [{ path: 'up.sh', text: 'docker compose up --scale db=3\n' }] })
    expect(workspace.snapshot().clusters[0]!.mayHaveExternalNodes).toBe(true)
  })
})

test('spokes of a hub with a run-time key form one mesh that depends on the hub', async () => {
  const files = {
    'hosts.ini': '[edge]\ne1 ip=10.7.0.2\ne2 ip=10.7.0.3\n',
    'play.yml': '- hosts: edge\n  tasks:\n    - template: {src: wg0.conf.j2, dest: /etc/wireguard/wg0.conf}\n',
    'templates/wg0.conf.j2': spoke('{{ ip }}'),
  }
  expect(listStandaloneMeshes(analyze(files)).map(({ hosts }) => hosts.length)).toEqual([3])
  expect((await run(['resilience'], files)).output).toContain('10.7.0.1 is a single point of failure')
})
