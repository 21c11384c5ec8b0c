/** Tests that manifests, overlays and operator resources are read as their tools read them, or unknown and listed. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'
import { summarizeNodes } from './summarize-nodes.ts'

interface WorkloadParts {
  readonly spec?: string
  readonly pod?: string
  readonly container?: string
}

const statefulSet = ({ spec = '', pod = '', container = '' }: WorkloadParts, name = 'db') => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}, labels: {tier: ${name}}}
spec:
  serviceName: ${name}
  ${spec}
  template:
    spec:
      ${pod}
      containers:
        - name: cassandra
          image: cassandra:4.1
          ${container}
`
const manifest = (parts: WorkloadParts) => `#- db.yaml\n${statefulSet(parts)}`
const summarize = (fixture: string) => summarizeNodes(fixture, 'num_tokens')
const configMount = 'volumeMounts: [{name: conf, mountPath: /etc/cassandra}]'

describe('workloads', () => {
  test.each<[string, WorkloadParts]>([
    ['an unknown field', { container: 'environment: []' }],
    ['a missing ConfigMap', { container: 'envFrom: [{configMapRef: {name: site}}]' }],
    ['a missing Secret', { container: 'envFrom: [{secretRef: {name: site}}]' }],
    [
      'a key of a Secret',
      { container: 'env: [{name: CASSANDRA_NUM_TOKENS, valueFrom: {secretKeyRef: {name: s, key: k}}}]' },
    ],
    [
      'a missing mounted ConfigMap',
      { container: configMount, pod: 'volumes: [{name: conf, configMap: {name: site}}]' },
    ],
    [
      'an init container',
      { container: configMount, pod: 'initContainers: [{name: init, volumeMounts: [{name: conf}]}]' },
    ],
    ['a hook', { container: 'lifecycle: {postStart: {exec: {command: [cp, /a/cassandra.yaml, /etc/cassandra]}}}' }],
  ])('%s makes the values unknown', (_, parts) => {
    const { nodes, listed } = summarize(manifest(parts))
    expect(nodes).toEqual(['db-0 ?'])
    expect(listed).toHaveLength(1)
  })

  test('a Secret in the workspace sets only its own keys, and its values are not used', () => {
    const secret = (key: string) =>
      `#- secret.yaml\napiVersion: v1\nkind: Secret\nmetadata: {name: site}\nstringData: {${key}: "4"}\n`
    const workload = manifest({ container: 'envFrom: [{secretRef: {name: site}}]' })
    expect(summarize(workload + secret('CASSANDRA_PASSWORD'))).toMatchObject({ nodes: ['db-0 16'], listed: [] })
    expect(summarize(workload + secret('CASSANDRA_NUM_TOKENS'))).toMatchObject({
      nodes: ['db-0 ?'],
      listed: ['db.yaml:13'],
    })
  })

  test('the pod index and projected ConfigMaps are known, and run-time values are not listed', () => {
    const field = (name: string, path: string) => `{name: ${name}, valueFrom: {fieldRef: {fieldPath: "${path}"}}}`
    const env = `env: [${field('CASSANDRA_RACK', "metadata.labels['apps.kubernetes.io/pod-index']")}, ${field('CASSANDRA_SEEDS', 'status.podIP')}]`
    expect(summarizeNodes(manifest({ container: env }), 'rack')).toMatchObject({ nodes: ['db-0 0'], listed: [] })
    const pod = 'volumes: [{name: conf, projected: {sources: [{configMap: {name: site}}]}}]'
    const configMap =
      '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: site}\ndata: {cassandra.yaml: "num_tokens: 8"}\n'
    expect(summarize(manifest({ container: configMount, pod }) + configMap)).toMatchObject({
      nodes: ['db-0 8'],
      listed: [],
    })
  })

  test('an unknown number of pods leaves no partial cluster', () => {
    const other = `---\n${statefulSet({}, 'seed')}`
    expect(summarize(manifest({ spec: 'replicas: ${NODES}' }) + other)).toMatchObject({
      nodes: [],
      listed: ['db.yaml:6'],
    })
    expect(summarize(manifest({}).replace('StatefulSet', 'DaemonSet'))).toMatchObject({
      nodes: [],
      listed: ['db.yaml:3'],
    })
  })

  test('pods with one name are told apart by their namespaces', () => {
    const inNamespace = (name: string) => statefulSet({}).replace('{name: db,', `{name: db, namespace: ${name},`)
    expect(summarize(`#- db.yaml\n${inNamespace('left')}---\n${inNamespace('right')}`).nodes).toEqual([
      'left/db-0 16',
      'right/db-0 16',
    ])
  })

  test('a sidecar with an unknown image does not hide the node', () => {
    const sidecar =
      '        - {name: backup, image: "${IMAGE}", volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]}\n'
    expect(summarize(manifest({}) + sidecar)).toMatchObject({ nodes: ['db-0 16'], listed: [] })
  })

  test('too many pods stop the reader', () => {
    expect(() => summarize(manifest({ spec: 'replicas: 20000000' }))).toThrow('10,000 declared nodes')
  })
})

describe('overlays', () => {
  const container = 'envFrom: [{configMapRef: {name: site}}]'
  const base = (extra = '') => `#- base/kustomization.yaml
resources: [db.yaml]
configMapGenerator: [{name: site, literals: [CASSANDRA_NUM_TOKENS=4]}]
${extra}
#- base/db.yaml
${statefulSet({ container })}`
  const overlay = (text: string, extra = '') =>
    `${base(extra)}#- prod/kustomization.yaml\nresources: [../base]\n${text}\n`
  const sizePatch = '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2}}'
  const jsonPatch = (target: string) =>
    `patches: [{target: {${target}}, patch: '[{op: add, path: /spec/replicas, value: 2}]'}]`

  test.each([
    [
      'a component',
      'components: [../big]\n#- big/kustomization.yaml\nkind: Component\nreplicas: [{name: db, count: 2}]',
    ],
    ['an inline strategic merge patch', `patchesStrategicMerge: ['${sizePatch}']`],
    [
      'the second document of a patch',
      `patches: [{path: p.yaml}]\n#- prod/p.yaml\n{apiVersion: v1, kind: ConfigMap, metadata: {name: site}}\n---\n${sizePatch}`,
    ],
    ['a label selector', jsonPatch('labelSelector: "tier in (db, cold)"')],
    ['a regular expression', jsonPatch('name: "db|cold"')],
  ])('%s sets the size', (_, text) => {
    expect(summarize(overlay(text))).toMatchObject({ nodes: ['db-0 4', 'db-1 4'], listed: [] })
  })

  test.each([
    [
      'a merged generator',
      'configMapGenerator: [{name: site, behavior: merge, envs: [a.env]}]\n#- prod/a.env\nCASSANDRA_NUM_TOKENS=8',
    ],
    [
      'a quoted literal',
      `configMapGenerator: [{name: site, behavior: replace, literals: ['CASSANDRA_NUM_TOKENS="8"']}]`,
    ],
    [
      'a patch of a ConfigMap',
      `patches: [{patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {CASSANDRA_NUM_TOKENS: "8"}}'}]`,
    ],
    [
      'a replacement',
      'configMapGenerator: [{name: n, literals: [n=8]}]\nreplacements:\n  - source: {name: n, fieldPath: data.n}\n    targets: [{select: {name: site}, fieldPaths: [data.CASSANDRA_NUM_TOKENS]}]'.replace(
        /\bn\b/g,
        'count',
      ),
    ],
  ])('%s sets a variable', (_, text) => {
    expect(summarize(overlay(text))).toMatchObject({ nodes: ['db-0 8'], listed: [] })
  })

  test('a selector that does not match changes nothing, and a patch can delete a workload', () => {
    expect(summarize(overlay(jsonPatch('labelSelector: tier=cold'))).nodes).toEqual(['db-0 4'])
    const deletion = sizePatch.replace('spec: {replicas: 2}', '$patch: delete')
    expect(summarize(overlay(`patches: [{patch: '${deletion}'}]`))).toMatchObject({ nodes: [], listed: [] })
  })

  test('an overlay may use a name that its base has changed', () => {
    expect(summarize(overlay('replicas: [{name: db, count: 2}]', 'namePrefix: a-')).nodes).toEqual([
      'a-db-0 4',
      'a-db-1 4',
    ])
  })

  test('each copy of a base gets its own ConfigMap', () => {
    const site = (name: string, tokens: number) =>
      `#- ${name}/kustomization.yaml\nresources: [../base]\nnamePrefix: ${name}-\nconfigMapGenerator: [{name: site, behavior: merge, literals: [CASSANDRA_NUM_TOKENS=${tokens}]}]\n`
    const fixture = `${base()}${site('a', 8)}${site('b', 32)}#- all/kustomization.yaml\nresources: [../a, ../b]\n`
    expect(summarize(fixture).nodes).toEqual(['a-db-0 8', 'b-db-0 32'])
  })

  test('a small and a large overlay of one base are separate', () => {
    const seeds = base().replace('[CASSANDRA_NUM_TOKENS=4]', '["CASSANDRA_SEEDS=db-0.db,db-1.db"]')
    const size = (name: string, count: number) =>
      `#- ${name}/kustomization.yaml\nresources: [../base]\nreplicas: [{name: db, count: ${count}}]\n`
    const scopes = readDeployments(parseFixture(seeds + size('dev', 1) + size('prod', 3)).files).map(
      ({ scope }) => scope,
    )
    expect(new Set(scopes).size).toBe(2)
  })

  test.each([
    ['a missing patch', 'patches: [{path: size.yaml}]'],
    ['a failing patch', jsonPatch('kind: StatefulSet').replace('/spec/', '/missing/')],
    ['a transformer', 'transformers: [plugin.yaml]'],
    ['a remote component', 'components: ["https://example.org/large"]'],
  ])('%s leaves no nodes', (_, text) => {
    expect(summarize(overlay(text))).toMatchObject({
      nodes: [],
      listed: expect.arrayContaining(['prod/kustomization.yaml:2']),
    })
  })

  test('a missing file of a generator makes the variables unknown', () => {
    const { nodes, listed } = summarize(overlay('configMapGenerator: [{name: site, behavior: merge, envs: [a.env]}]'))
    expect(nodes).toEqual(['db-0 ?'])
    expect(listed).toContain('prod/kustomization.yaml:2')
  })

  test('a remote base is listed only where it may concern Cassandra', () => {
    const remote = (url: string) =>
      summarize(`#- kustomization.yaml\nresources: ["${url}"]\n# Connects to Cassandra.\n`)
    expect(remote('https://user:token@example.org/cassandra/base')).toMatchObject({
      listed: ['kustomization.yaml:1'],
      reasons: expect.not.stringContaining('token'),
    })
    expect(remote('https://example.org/shop/base').listed).toEqual([])
    expect(remote('github.com/k8ssandra/k8ssandra-operator/config').listed).toEqual([])
  })

  test('deep overlays are built, and cycles and explosions are not silent', () => {
    const chain = (depth: number, names: readonly string[]) =>
      Array.from({ length: depth }, (_, i) => {
        const bases = i === 0 ? ['../base'] : names.map(name => `../${name}${i}`)
        return names.map(name => `#- ${name}${i + 1}/kustomization.yaml\nresources: [${bases}]\n`).join('')
      }).join('')
    expect(summarize(base() + chain(12, ['a'])).nodes).toEqual(['db-0 4'])
    expect(() => summarize(base() + chain(101, ['a']))).toThrow('100 levels')
    expect(() => summarize(base() + chain(30, ['a', 'b']))).toThrow('2,000 bases')
    expect(summarize(overlay('').replace('[db.yaml]', '[db.yaml, ../prod]')).reasons).toContain('cycle')
  })
})

describe('operators', () => {
  const datacenter = (lines: string, size = '1') => `#- dc.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: dc1}
spec:
  clusterName: shop
  serverVersion: 4.1.8
  size: ${size}
  ${lines}
`
  test.each([
    'cdc: {pulsarServiceUrl: queue}',
    'configSecret: settings',
    'serverImage: acme/store:4',
    'podTemplateSpec: {spec: {initContainers: [{name: fix, command: [sh], volumeMounts: [{name: server-config}]}]}}',
  ])('`%s` makes the defaults unknown', lines => {
    expect(summarize(datacenter(lines))).toMatchObject({ nodes: ['shop-dc1-default-sts-0 ?'], listed: ['dc.yaml:8'] })
  })

  test('scheduling and resources are not listed', () => {
    const lines = 'tolerations: []\n  podTemplateSpec: {spec: {containers: [{name: cassandra, resources: {}}]}}'
    expect(summarize(datacenter(lines))).toMatchObject({ nodes: ['shop-dc1-default-sts-0 16'], listed: [] })
  })

  test('an unknown size leaves no nodes, and a huge one stops the reader', () => {
    expect(summarize(datacenter('', '${SIZE}'))).toMatchObject({ nodes: [], listed: ['dc.yaml:7'] })
    expect(() => summarize(datacenter('', '10001'))).toThrow('10,000 declared nodes')
  })

  test('other databases are listed by name', () => {
    expect(summarize(datacenter('serverType: hcd'))).toMatchObject({
      nodes: [],
      reasons: expect.stringContaining('HCD'),
    })
    const scylla = '#- db.yaml\napiVersion: scylla.scylladb.com/v1\nkind: ScyllaCluster\nmetadata: {name: db}\n'
    expect(summarize(scylla).reasons).toContain('ScyllaDB')
  })

  test('a patch can rename a datacenter and remove a nested setting', () => {
    const config =
      'config:\n    cassandra-yaml:\n      audit_logging_options:\n        enabled: true\n        included_users: ann'
    const patch =
      '[{op: replace, path: /metadata/name, value: east}, {op: remove, path: /spec/config/cassandra-yaml/audit_logging_options/included_users}]'
    const fixture = `${datacenter(config)}#- kustomization.yaml\nresources: [dc.yaml]\npatches: [{target: {name: dc1}, patch: '${patch}'}]\n`
    expect(summarizeNodes(fixture, 'dc', 'included_users').nodes).toEqual(['shop-east-default-sts-0 east -'])
  })

  test('K8ssandra supplies the encryption stores and their passwords', () => {
    const cluster = (stores: string) => `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: shop}
spec:
  cassandra:
    serverVersion: 5.0.4
    config: {cassandraYaml: {server_encryption_options: {internode_encryption: all}}}
    datacenters: [{metadata: {name: dc1}, size: 1}]
    ${stores}
`
    expect(getFindings('settings/startup-conflict', cluster(''))).toHaveLength(1)
    expect(
      getFindings('settings/startup-conflict', cluster('serverEncryptionStores: {keystoreSecretRef: {name: tls}}')),
    ).toEqual([])
  })
})
