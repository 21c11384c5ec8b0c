/** Helm values for the Bitnami and K8ssandra charts: alone, as a subchart, and in Argo CD and Flux resources. */

import { describe, expect, test } from 'vitest'
import { getSuppressionAction } from '../../../server/src/core/editor/quick-fix.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { mayConcernClusterOrMesh } from '../../../server/src/core/syntax/deployment-candidates.ts'
import { listNamedPaths } from '../../../server/src/core/syntax/named-files.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'
import { readDeployments } from './deployment-case.ts'
import { summarizeNodes } from './summarize-nodes.ts'

const listNodes = (fixture: string) => readDeployments(parseFixture(fixture).files).flatMap(({ nodes }) => nodes)
const run = (command: string, fixture: string) =>
  runCommand(
    command.split(' '),
    parseFixture(fixture).files.map(({ path, text }) => [path, text] as const),
  )

const values = `#- cassandra-values.yaml
replicaCount: 2
cluster:
  name: orders
  seedCount: 2
  datacenter: east
  endpointSnitch: GossipingPropertyFileSnitch
`

describe('Bitnami values on their own', () => {
  test('declare a pod for each replica', () => {
    const seeds = 'cassandra-0.cassandra-headless,cassandra-1.cassandra-headless'
    expect(summarizeNodes(values, 'cluster_name', 'dc', 'num_tokens', 'seeds')).toMatchObject({
      nodes: [`cassandra-0 orders east 256 ${seeds}`, `cassandra-1 orders east 256 ${seeds}`],
      listed: [],
    })
  })

  test('are overridden by extraEnvVars, and a template in them is unknown', () => {
    const fixture = `${values}extraEnvVars:
  - { name: CASSANDRA_DATACENTER, value: west }
  - { name: CASSANDRA_RACK, value: '{{ .Release.Name }}' }
`
    expect(summarizeNodes(fixture, 'dc', 'rack').nodes[0]).toBe('cassandra-0 west ?')
  })

  test('give the pods their storage', () => {
    const readVolumes = (persistence: string) =>
      listNodes(`${values}persistence: ${persistence}\n`)[0]!.container!.volumes.map(
        ({ kind, target }) => `${kind} ${target}`,
      )
    expect(readVolumes('{ mountPath: /data, commitLogMountPath: /log }')).toEqual(['claim /data', 'claim /log'])
    expect(readVolumes('{ enabled: false }')).toEqual(['ephemeral /bitnami/cassandra'])
  })

  test.each([
    ['resources: { limits: { memory: 2Gi } }', '500M'],
    ['resourcesPreset: medium', '384M'],
    ['jvm: { maxHeapSize: 4G }', '4G'],
  ])('%s gives a heap of %s', (line, size) => {
    expect(listNodes(`${values}${line}\n`)[0]!.environmentScript!.text).toMatch(new RegExp(`MAX_HEAP_SIZE=\\W?${size}`))
  })

  test('are the base of the overlays for environments, but not of values for another chart', () => {
    const fixture = `${values.replace('cassandra-values', 'values')}#- values-prod.yaml
replicaCount: 3
#- values-kafka.yaml
replicaCount: 7
`
    expect(summarizeNodes(fixture, 'dc').nodes).toEqual(['cassandra-0 east', 'cassandra-1 east', 'cassandra-2 east'])
  })

  test.each([
    ['replicaCont: 3', 2, '`replicaCont`'],
    ['extraDeploy: [{ kind: Job }]', 2, '`extraDeploy`'],
    ['existingConfiguration: tuned', 2, '/bitnami/cassandra/conf'],
    ['extraEnvVarsSecret: settings', 2, 'Secret `settings`'],
    ['replicaCount: ${SIZE}', 0, '`replicaCount`'],
    ['replicaCount: 1', 0, 'Helm will fail'],
    ['jvm: [', 0, 'not valid YAML'],
  ])('%s is listed as not analyzed', (line, count, reason) => {
    const { nodes, reasons } = summarizeNodes(`${values}${line}\n`)
    expect(nodes).toHaveLength(count)
    expect(reasons).toContain(reason)
  })

  test('get advice in terms of values, also about the default seed', async () => {
    const fixture = '#- cassandra-values.yaml\nreplicaCount: 3\ncluster: { datacenter: east }\n'
    const { output } = await run('check --format json', fixture)
    expect(output).toContain('set `cluster.endpointSnitch` to')
    expect(output).toContain('seeds/too-few')
  })

  test('are edited by fixes and suppressions', () => {
    const fixture = parseFixture(`${values}extraEnvVars:
  - name: CASSANDRA_CFG_YAML_AUTO_SNAPSHOT
    value: "false"
`)
    const file = fixture.files[0]!
    const snapshot = buildSnapshot(fixture)
    const finding = snapshot.findings.find(({ rule }) => rule === 'disk/auto-snapshot-off')!
    expect(applyEdits(file, listFixes(finding)[0]!.edits)).toBe(file.text.replace('false', 'true'))
    const action = getSuppressionAction(snapshot, file.path, [finding])
    const { findings } = snapshot.withTexts(new Map([[file.path, applyEdits(file, action!.edits)]]))
    expect(findings.map(({ rule }) => rule)).not.toContain(finding.rule)
  })

  test('get a plan for the StatefulSet, which says that its name is assumed', async () => {
    const { output } = await run('plan rolling-restart --format markdown', values)
    expect(output).toContain('kubectl rollout restart statefulset/cassandra')
    expect(output).toContain('The pod names in this plan assume that the Helm release is called `cassandra`.')
  })

  test('get findings at the value, and their schema is checked', async () => {
    const fixture = `${values.replace('GossipingPropertyFileSnitch', 'GossipSnitch')}initDB:
  shop.cql: CREATE KEYSPACE shop WITH replication = {'class':'SimpleStrategy','replication_factor':5};
`
    const { output } = await run('check --format concise', fixture)
    expect(output).toMatch(/^cassandra-values\.yaml:6:19: error /m)
    expect(output).toMatch(/^cassandra-values\.yaml:8:\d+: \w+ replication\//m)
  })
})

test.each([
  'replicaCount: 3\ncassandra:\n  host: db\n  dbUser: { user: shop }\n  cluster: { name: orders, datacenter: east }\n',
  'replicaCount: 3\ncassandra:\n  datacenters: [east, west]\n',
  'replicaCount: 3\ndbUser: shop\nenv: { CASSANDRA_HOST: db }\n',
  'replicaCount: 3\nimage: { repository: shop/api }\ndbUser: { name: shop }\ncluster: { name: cassandra }\n',
  'cassandra:\n  enabled: false\n  cluster: { seedCount: 2 }\n',
])('the values of an application are silent: %j', text => {
  expect(summarizeNodes(`#- values.yaml\n${text}`)).toMatchObject({ nodes: [], listed: [] })
})

const chart = (dependency: string, chartValues: string) => `#- shop/Chart.yaml
apiVersion: v2
name: shop
dependencies:
  - { name: cassandra, repository: "oci://registry-1.docker.io/bitnamicharts", ${dependency} }
#- shop/values.yaml
${chartValues}
`

describe('a subchart', () => {
  test.each([
    ['7.7.2', '3.11'],
    ['~9.7', '4.0'],
    ['11.x.x', '4.1'],
    ['^12.0.0', '5.0'],
    ['">=9"', undefined],
  ])('of version %s runs Cassandra %s', (version, expected) => {
    expect(listNodes(chart(`version: ${version}`, '')).map(node => node.version?.value)).toEqual([expected])
  })

  test('takes its values and its name from its alias', () => {
    const fixture = chart('alias: store', 'store: { replicaCount: 2 }\ncassandra: { replicaCount: 5 }')
    expect(summarizeNodes(fixture).nodes).toEqual(['shop-store-0', 'shop-store-1'])
  })

  test.each([
    ['condition: cassandra.enabled', 'cassandra: { enabled: false }', 0],
    ['condition: cassandra.enabled', 'other: 1', 1],
    ['condition: "a.on, b.on"', 'b: { on: false }', 0],
    ['tags: [db]', 'tags: { db: false }', 0],
    ['tags: [db], condition: a', 'tags: { db: false }\na: true', 1],
  ])('with %s and %j has %i nodes', (dependency, chartValues, count) => {
    expect(listNodes(chart(dependency, chartValues))).toHaveLength(count)
  })

  test('has one cluster for each overlay, and one for the environments that change nothing', async () => {
    const fixture = `${chart('version: 12.1.0', 'cassandra: { cluster: { name: orders } }')}#- shop/values-prod.yaml
cassandra: { replicaCount: 3 }
`
    expect(listNodes(fixture)).toHaveLength(3)
    const { output } = await run('check', `${fixture}#- shop/values-dev.yaml\nreplicaCount: 2\n`)
    expect(output).toContain('4 nodes of 2 clusters')
  })

  test('gets values from every chart above it', () => {
    const fixture = `${chart('version: 12.1.0', 'cassandra: { replicaCount: 5 }')}#- site/Chart.yaml
name: site
dependencies: [{ name: shop, repository: "file://../shop" }]
#- site/values.yaml
shop: { cassandra: { replicaCount: 2 } }
`
    expect(summarizeNodes(fixture).nodes).toEqual(['site-cassandra-0', 'site-cassandra-1'])
  })

  test.each([
    ['an unknown chart', '#- Chart.yaml\ndependencies:\n  - { name: cassandra, repository: "https://example.org" }\n'],
    ['an old chart', chart('version: 5.6.3', '')],
    ['a missing parent', '#- values.yaml\ncassandra:\n  cluster:\n    seedCount: 2\n'],
  ])('is listed for %s', (_, fixture) => {
    expect(summarizeNodes(fixture)).toMatchObject({ nodes: [], listed: [expect.any(String)] })
  })
})

const application = (
  helm: string,
  source = 'repoURL: registry-1.docker.io/bitnamicharts, chart: cassandra',
) => `#- apps/db.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: db }
spec:
  destination: { namespace: shop }
  sources:
    - { repoURL: "https://git.example.org/ops.git", ref: ops }
    - ${source.replace(', ', '\n      ')}
      helm:
        ${helm.replaceAll('\n', '\n        ')}
`

describe('an Argo CD Application', () => {
  test('applies its values files, then its values, then its parameters', () => {
    const helm = `valueFiles: [$ops/env/db.yaml]
values: |
  cluster: { datacenter: west, rack: b }
parameters:
  - { name: cluster.rack, value: "c" }
  - { name: "extraEnvVars[0].name", value: CASSANDRA_NUM_TOKENS }
  - { name: "extraEnvVars[0].value", value: "8" }`
    const fixture = `${application(helm)}#- env/db.yaml\ncluster: { name: orders, datacenter: east, rack: a }\n`
    expect(summarizeNodes(fixture, 'cluster_name', 'dc', 'rack', 'num_tokens', 'seeds')).toMatchObject({
      nodes: ['db-cassandra-0 orders west c 8 db-cassandra-0.db-cassandra-headless.shop.svc.cluster.local'],
      listed: [],
    })
    expect(listNamedPaths(parseFixture(fixture).files[0]!)).toContain('env/db.yaml')
  })

  test('ignores `values` if it has `valuesObject`', () => {
    const helm = 'releaseName: cassandra\nvalues: "replicaCount: 3"\nvaluesObject: { cluster: { rack: b } }'
    expect(summarizeNodes(application(helm), 'rack').nodes).toEqual(['cassandra-0 b'])
  })

  test('installs a chart of the workspace', () => {
    const source = 'repoURL: "https://git.example.org/ops.git", path: shop'
    const fixture = `${application('valueFiles: [large.yaml]', source)}${chart('version: 12.1.0', '')}#- shop/large.yaml
cassandra: { replicaCount: 2 }
`
    expect(summarizeNodes(fixture).nodes).toEqual(['db-cassandra-0', 'db-cassandra-1'])
    expect(parseFixture(fixture).files.filter(({ path, text }) => !mayConcernClusterOrMesh(path, text))).toEqual([])
  })

  test.each([
    ['valueFiles: [$ops/missing.yaml]', 'not found'],
    ['values: "replicaCount: ["', 'not valid YAML'],
    ['releaseName: {{ .Values.name }}', 'template'],
  ])('with %s has no nodes', (helm, reason) => {
    expect(summarizeNodes(application(helm))).toMatchObject({ nodes: [], reasons: expect.stringContaining(reason) })
  })
})

const helmRelease = (spec: string) => `#- base/db.yaml
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: cassandra, namespace: shop }
spec:
  chart:
    spec:
      chart: cassandra
      sourceRef: { kind: HelmRepository, name: bitnami }
  ${spec.replaceAll('\n', '\n  ')}
`

describe('a Flux HelmRelease', () => {
  test('applies `valuesFrom`, then its values, then the target paths', () => {
    const spec = `values: { cluster: { datacenter: west, rack: b } }
valuesFrom:
  - { kind: Secret, name: db, valuesKey: rack, targetPath: cluster.rack }
  - { kind: ConfigMap, name: db }`
    const fixture = `${helmRelease(spec)}---
apiVersion: v1
kind: ConfigMap
metadata: { name: db }
data:
  values.yaml: |
    cluster: { name: orders, datacenter: east }
`
    expect(summarizeNodes(fixture, 'cluster_name', 'dc', 'rack').nodes).toEqual(['cassandra-0 orders west ?'])
  })

  test('is patched by Kustomize, and takes values from a generated ConfigMap', () => {
    const fixture = `${helmRelease('valuesFrom: [{ kind: ConfigMap, name: db }]')}#- base/kustomization.yaml
resources: [db.yaml]
configMapGenerator: [{ name: db, files: [values.yaml] }]
#- base/values.yaml
cluster:
  seedCount: 1
  datacenter: east
#- prod/kustomization.yaml
resources: [../base]
patches:
  - target: { kind: HelmRelease }
    patch: '[{ op: add, path: /spec/values, value: { replicaCount: 2 } }]'
`
    expect(summarizeNodes(fixture, 'dc')).toMatchObject({ nodes: ['cassandra-0 east', 'cassandra-1 east'], listed: [] })
  })

  test.each(['valuesFrom: [{ kind: Secret, name: db }]', 'postRenderers: [{ kustomize: {} }]'])(
    'with %s has no nodes',
    spec => {
      expect(summarizeNodes(helmRelease(spec))).toMatchObject({ nodes: [], listed: ['base/db.yaml:9'] })
    },
  )
})

describe('K8ssandra values', () => {
  const fixture = `#- k8ssandra-values.yaml
cassandra:
  version: "4.0.1"
  clusterName: Order Store
  heap: { size: 2G }
  datacenters:
    - { name: east, size: 2, racks: [{ name: a }, { name: b }] }
`
  test('declare a CassandraDatacenter', () => {
    expect(summarizeNodes(fixture, 'cluster_name', 'dc', 'rack', 'num_tokens', 'authenticator')).toMatchObject({
      nodes: [
        'order-store-east-a-sts-0 order-store east a 16 PasswordAuthenticator',
        'order-store-east-b-sts-0 order-store east b 16 PasswordAuthenticator',
      ],
      listed: [],
    })
    expect(
      listNodes(fixture)[0]!
        .jvmOptions!.map(({ text }) => text)
        .join(),
    ).toContain('-Xmx2G')
  })

  test('deploy only their first datacenter', () => {
    const { nodes, listed } = summarizeNodes(`${fixture}    - { name: west, size: 3 }\n`)
    expect([nodes.length, listed]).toEqual([2, ['k8ssandra-values.yaml:7']])
  })

  test('have unknown settings with a custom cassandra.yaml', () => {
    const { nodes, listed } = summarizeNodes(`${fixture}  cassandraYamlConfigMap: tuned\n`, 'num_tokens')
    expect([nodes[0], listed]).toEqual(['order-store-east-a-sts-0 ?', ['k8ssandra-values.yaml:7']])
  })
})

test("the rendered K8ssandra chart has known settings, despite its init container and Helm's exponents", () => {
  const fixture = `#- rendered.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: "4.0.3"
  size: 1
  config:
    cassandra-yaml:
      roles_validity_in_ms: 3.6e+06
  podTemplateSpec:
    spec:
      initContainers:
        - name: jmx-credentials
          args: [/bin/sh, -c, echo "$LOGIN" > /config/jmxremote.password]
          volumeMounts: [{ name: server-config, mountPath: /config }]
`
  expect(summarizeNodes(fixture, 'roles_validity_in_ms').nodes).toEqual(['orders-east-default-sts-0 3600000'])
})
