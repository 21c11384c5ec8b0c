/** Tests how variables, names, templates and copies are read from small Kubernetes manifests. */
import { describe, expect, test } from 'vitest'
import type { DeployedNode } from '../../../server/src/core/deployments/deployment.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'

const readFixture = (text: string) => readDeployments(parseFixture(text).files)
const readNodes = (text: string) => readFixture(text).flatMap(({ nodes }) => nodes)
const readNodeNames = (text: string) => readNodes(text).map(({ name }) => name)
const findSetting = (node: DeployedNode | undefined, name: string) =>
  new RegExp(`^${name}: (.*)$`, 'm').exec(node?.cassandraYaml?.text ?? '')?.[1]
const listFaults = (text: string) =>
  readNodes(text).flatMap(({ faults = [] }) => faults.map(({ kind, span }) => `${kind}: ${getSpanText(span)}`))

const statefulSet = (env: string, extraSpec = '') => `#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
${extraSpec}
  template:
    metadata:
      labels: {app: db, site: north}
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
${env}
`

describe('pod environment variables', () => {
  const env = `          envFrom:
            - configMapRef: {name: common}
          env:
            - {name: SITE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['site']"}}}
            - {name: CASSANDRA_CLUSTER_NAME, value: "$(SITE)-orders-$$(SITE)-$(UNSET)"}
            - {name: CASSANDRA_NUM_TOKENS, valueFrom: {configMapKeyRef: {name: common, key: tokens}}}
            - {name: CASSANDRA_SEEDS, valueFrom: {secretKeyRef: {name: s, key: seeds}}}
#- common.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: common}
data:
  tokens: "8"
  CASSANDRA_CLUSTER_NAME: lower
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch`
  const [node] = readNodes(statefulSet(env))

  test('resolve references to earlier variables, labels and ConfigMaps', () => {
    expect(findSetting(node, 'cluster_name')).toBe('north-orders-$(SITE)-$(UNSET)')
    expect(findSetting(node, 'num_tokens')).toBe('8')
    expect(findSetting(node, 'endpoint_snitch')).toBe('GossipingPropertyFileSnitch')
  })
  test('are unknown when they come from a Secret', () => {
    expect(findSetting(node, '      - seeds')).toMatch(/\$\{/)
  })
})

describe('pods', () => {
  test('are numbered from the start ordinal of the StatefulSet', () => {
    expect(readNodeNames(statefulSet('', '  replicas: 2\n  ordinals: {start: 5}'))).toEqual(['db-5', 'db-6'])
  })
  test('do not exist when the StatefulSet has zero replicas', () => {
    expect(readNodeNames(statefulSet('', '  replicas: 0'))).toEqual([])
  })
  test('have the host names that seeds use, in any namespace', () => {
    const env = '          env: [{name: CASSANDRA_SEEDS, value: "db-0.db.prod.svc.cluster.local:7000"}]'
    expect(readNodes(statefulSet(env))[0]?.hostNames).toContain('db-0.db.prod.svc.cluster.local')
  })
  test('are not nodes when they belong to a Job or run another image', () => {
    expect(readNodeNames(statefulSet('').replace('cassandra:4.1', 'thelastpickle/cassandra-reaper:3.6'))).toEqual([])
    const job = statefulSet('          command: [cqlsh, db, -e, "SELECT 1"]').replace('StatefulSet', 'Job')
    expect(readNodeNames(job)).toEqual([])
  })
})

describe('templates and copies', () => {
  const cluster = `#- cluster.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: dc1}
spec: {clusterName: orders, serverType: cassandra, serverVersion: 4.1.8, size: 1}
`
  test('a Helm template declares no nodes', () => {
    expect(readNodeNames(cluster.replace('orders', '{{ .Release.Name }}'))).toEqual([])
  })
  test('template syntax in ConfigMap data does not make the file a template', () => {
    const configMap = '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: rules}\ndata:\n  a: |\n    {{ $value }}\n'
    expect(readNodeNames(cluster + configMap)).toEqual(['orders-dc1-default-sts-0'])
  })
  test('copies in separate folders are separate environments', () => {
    const copyInto = (folder: string) => cluster.replace('#- ', `#- ${folder}/`)
    const scopes = readFixture(copyInto('staging') + copyInto('production')).map(({ scope }) => scope)
    expect(new Set(scopes).size).toBe(2)
  })
})

describe('operator settings', () => {
  const k8ssandra = (config: string, datacenter = '') => `#- k8c.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: orders}
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
${config}
    datacenters:
      - metadata: {name: dc1}
        size: 1
${datacenter}
`
  test('expand YAML aliases and merge keys', () => {
    const [node] = readNodes(
      k8ssandra(`        client_encryption_options: &tls
          enabled: true
          keystore: /tls/keystore
        server_encryption_options:
          <<: *tls
          internode_encryption: all`),
    )
    expect(node?.cassandraYaml?.text).toMatch(
      /^server_encryption_options:\n(?: {2}.*\n)*? {2}keystore: \/tls\/keystore\n/m,
    )
    expect(node?.cassandraYaml?.text).toContain('  internode_encryption: all\n')
  })
  test('keep the image defaults for the other keys of a block', () => {
    const [node] = readNodes(k8ssandra('        audit_logging_options: {enabled: true}'))
    expect(node?.cassandraYaml?.text).toContain(
      'audit_logging_options:\n  enabled: true\n  logger:\n    - class_name: BinAuditLogger\n',
    )
  })
})

describe('operator validation', () => {
  const datacenter = (spec: string) => `#- dc.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: dc1}
spec:
  clusterName: Ring 9
  serverType: cassandra
  serverVersion: 4.1.8
${spec}
`
  test('reports a section for another version, and fewer nodes than racks', () => {
    expect(
      listFaults(datacenter('  size: 2\n  racks: [{name: r1}, {name: r2}, {name: r3}]\n  config: {jvm-options: {}}')),
    ).toEqual(['section-refused: jvm-options', 'fewer-nodes-than-racks: 2'])
  })
  test('reports a setting that the config builder overwrites', () => {
    const config = '  size: 1\n  config:\n    cassandra-yaml:\n      endpoint_snitch: Ec2Snitch\n      num_tokens: 4'
    expect(listFaults(datacenter(config))).toEqual(['setting-overwritten: endpoint_snitch'])
  })
  test('reports two cluster names that normalize to the same name', () => {
    const collidingDatacenter = datacenter('  size: 1').replace('dc.yaml', 'dc8.yaml').replace('Ring 9', 'Ring 8')
    expect(listFaults(datacenter('  size: 1') + collidingDatacenter.replace('dc1', 'dc2'))).toEqual([
      'names-collide: Ring 8',
    ])
  })
})

describe('client port exposure', () => {
  const readExposure = (text: string) => readNodes(text).map(({ clientScope }) => clientScope)
  const service = (type: string) =>
    `#- lb.yaml\napiVersion: v1\nkind: Service\nmetadata: {name: out}\nspec: {type: ${type}, selector: {app: db}}\n`
  test('is limited to other pods unless a load balancer or host port exposes it', () => {
    expect(readExposure(statefulSet(''))).toEqual(['network'])
    expect(readExposure(statefulSet('') + service('ClusterIP'))).toEqual(['network'])
    expect(readExposure(statefulSet('') + service('LoadBalancer'))).toEqual([undefined])
    expect(readExposure(statefulSet('          ports: [{containerPort: 9042, hostPort: 9042}]'))).toEqual([undefined])
  })
})

describe('CQL in manifests', () => {
  const readSchemas = (text: string) =>
    readFixture(text).flatMap(deployment => deployment.schemas.map(({ text: cql }) => cql.trim()))
  const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
  const configMap = (name: string, text: string) =>
    `#- cm.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: schema}\ndata:\n  ${name}: |\n    ${text}\n`

  test('is extracted from CQL files and cqlsh scripts in a ConfigMap', () => {
    expect(readSchemas(configMap('init.cql', keyspace))).toEqual([keyspace])
    expect(readSchemas(configMap('init.sh', `cqlsh db -e "${keyspace}"`))).toEqual([keyspace])
    expect(readSchemas(configMap('notes.txt', keyspace))).toEqual([])
  })
  test('is extracted from the commands of Jobs and lifecycle hooks', () => {
    const job = `#- job.yaml
apiVersion: batch/v1
kind: Job
metadata: {name: schema}
spec:
  template:
    spec:
      containers:
        - name: cqlsh
          image: cassandra:4.1
          command: ["/bin/sh", "-c"]
          args:
            - |
              until cqlsh db -e "DESCRIBE CLUSTER"; do sleep 1; done
              cqlsh db -e "${keyspace}"
`
    expect(readSchemas(job)).toEqual([keyspace])
    expect(readNodeNames(job)).toEqual([])
    const hook = statefulSet(
      `          lifecycle: {postStart: {exec: {command: [sh, -c, ${JSON.stringify(`cqlsh -e "${keyspace}"`)}]}}}`,
    )
    expect(readSchemas(hook)).toEqual([keyspace])
  })
})

test('reads Instaclustr names from outside the spec and sorts racks alphabetically', () => {
  const nodes = readNodes(`#- dc.yaml
apiVersion: cassandraoperator.instaclustr.com/v1alpha1
kind: CassandraDataCenter
metadata: {name: test-dc1}
cluster: test
datacenter: dc1
spec:
  nodes: 3
  racks: [{name: b}, {name: a}]
  cassandraImage: gcr.io/cassandra-operator/cassandra-3.11.9:latest
  cassandraAuth: {authenticator: PasswordAuthenticator, authorizer: CassandraAuthorizer, roleManager: CassandraRoleManager}
`)
  expect(nodes.map(({ name }) => name)).toEqual([
    'cassandra-test-dc1-a-0',
    'cassandra-test-dc1-a-1',
    'cassandra-test-dc1-b-0',
  ])
  expect(nodes[0]?.version?.value).toBe('3.11.9')
  expect(findSetting(nodes[0], 'authenticator')).toBe('PasswordAuthenticator')
})

test('reads a MultiCasskop cluster that spans several Kubernetes clusters', () => {
  const nodes = readNodes(`#- multi.yaml
apiVersion: db.orange.com/v2
kind: MultiCasskop
metadata: {name: multi}
spec:
  base:
    metadata: {name: demo, namespace: db}
    spec: {nodesPerRacks: 1, cassandraImage: "cassandra:3.11.9"}
  override:
    north: {spec: {topology: {dc: [{name: dc1, nodesPerRacks: 2, rack: [{name: r1}]}]}}}
    south: {spec: {topology: {dc: [{name: dc2, rack: [{name: r4}]}]}}}
`)
  expect(nodes.map(({ name }) => name)).toEqual(['demo-dc1-r1-0', 'demo-dc1-r1-1', 'demo-dc2-r4-0'])
})

test.each([
  ['64', '0', '64', ['override-ignored: 0']],
  ['0', '64', '64', []],
  ['64', '32', '32', []],
])('K8ssandra merges the value %s of a cluster and %s of a datacenter to %s', (cluster, datacenter, merged, faults) => {
  const text = `#- ring.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: ring }
spec:
  cassandra:
    serverVersion: 4.0.11
    config: { cassandraYaml: { compaction_throughput_mb_per_sec: ${cluster} } }
    datacenters:
      - metadata: { name: north }
        size: 1
        config: { cassandraYaml: { compaction_throughput_mb_per_sec: ${datacenter} } }
`
  expect(findSetting(readNodes(text)[0], 'compaction_throughput_mb_per_sec')).toBe(merged)
  expect(listFaults(text)).toEqual(faults)
})
