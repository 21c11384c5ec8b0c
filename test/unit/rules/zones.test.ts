/** Zones, disruption budgets and shared workers: what is read from each kind of deployment, and what is reported. */
import { describe, expect, test } from 'vitest'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'
import { findAll } from './rule-results.ts'

const zone = 'topology.kubernetes.io/zone'
const schema = (rf = 3) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};\n`
const workload = (level: string) =>
  `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ${level}, write: ${level}, clients: [dc1] }\n`
const listZones = (fixture: string) => buildSnapshot(parseFixture(fixture)).nodes.map(node => knownValue(node.zone))
const listFindings = (rule: string, fixture: string) =>
  findAll(fixture).flatMap(finding => (finding.rule === rule ? `${finding.severity}: ${finding.headline}` : []))

const datacenter = (size: number, ...fields: string[]) => `#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: ${size}
${fields.map(field => `  ${field}\n`).join('')}`
const racks = (...zones: string[]) =>
  `racks: [${zones.map((name, i) => `{ name: r${i + 1}, nodeAffinityLabels: { ${zone}: ${name} } }`).join(', ')}]`
const term = (values: string, operator = 'In', key = zone) =>
  `{ key: ${key}, operator: ${operator}, values: [${values}] }`
const affinity = (...terms: string[]) =>
  `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [${terms.map(text => `{ matchExpressions: [${text}] }`).join(', ')}] } } }`

const statefulSet = (replicas: number, { rack = 'r1', field = '', folder = '' } = {}) => `#- ${folder}${rack}.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${rack} }
spec:
  serviceName: db
  replicas: ${replicas}
  template:
    metadata: { labels: { app: db, rack: ${rack} } }
    spec:
      ${field}
      containers:
        - name: db
          image: cassandra:5.0
          env:
            - { name: CASSANDRA_SEEDS, value: r1-0.db }
            - { name: CASSANDRA_DC, value: dc1 }
            - { name: CASSANDRA_RACK, value: ${rack} }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch }
`
const chart = (values: string) => `#- cassandra-values.yaml
replicaCount: 3
cluster: { seedCount: 2, datacenter: dc1, endpointSnitch: GossipingPropertyFileSnitch }
${values}
`

describe('the zone of a node', () => {
  test.each([
    [`nodeSelector: { ${zone}: a }`, 'a'],
    ['nodeSelector: { failure-domain.beta.kubernetes.io/zone: a }', 'a'],
    [affinity(term('a')), 'a'],
    [affinity(term('a, b')), undefined],
    [affinity(`${term('a, b')}, ${term('a', 'NotIn')}`), 'b'],
    [affinity(term('a'), term('b')), undefined],
    [affinity(term('a'), term('ssd', 'In', 'disk')), undefined],
    [`${affinity(term('a, b'))}\n      nodeSelector: { ${zone}: b }`, 'b'],
    [`nodeSelector: { ${zone}: "\${ZONE}" }`, undefined],
  ])('of a StatefulSet with %s is %s', (field, expected) => {
    expect(listZones(statefulSet(1, { field }))).toEqual([expected])
  })

  test.each([
    [[`nodeAffinityLabels: { ${zone}: a }`], 'a'],
    [[`nodeAffinityLabels: { ${zone}: a }`, racks('b')], 'b'],
    [['racks: [{ name: r1, zone: a }]'], 'a'],
    [[`racks: [{ name: r1, ${affinity(term('a'))} }]`], 'a'],
    [['nodeAffinityLabels: { disk: ssd }', `racks: [{ name: r1, ${affinity(term('a'))} }]`], undefined],
    [[`nodeSelector: { ${zone}: a }`, `podTemplateSpec: { spec: { nodeSelector: { ${zone}: b } } }`], 'a'],
  ])('of cass-operator with %s is %s', (fields, expected) => {
    expect(listZones(datacenter(1, ...fields))).toEqual([expected])
  })

  test('of K8ssandra comes from the racks of the cluster and the datacenter, merged by name', () => {
    const fixture = `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra:
    serverVersion: 5.0.4
    ${racks('a', 'b')}
    datacenters:
      - metadata: { name: dc1 }
        size: 2
        racks: [{ name: r1, nodeAffinityLabels: { disk: ssd } }, { name: r2, nodeAffinityLabels: { ${zone}: c } }]
`
    expect(listZones(fixture)).toEqual(['a', 'c'])
  })

  test("of Bitnami's chart comes only from a hard preset", () => {
    const preset = (type: string) => chart(`nodeAffinityPreset: { type: ${type}, key: ${zone}, values: [a] }`)
    expect([listZones(preset('hard'))[0], listZones(preset('soft'))[0]]).toEqual(['a', undefined])
  })

  test('comes from foretell.yaml unless the manifest sets it', () => {
    const config = '#- foretell.yaml\nnodes:\n  r1-0: { zone: b }\n'
    const pinned = statefulSet(1, { field: `nodeSelector: { ${zone}: a }` }) + config
    expect([listZones(statefulSet(1) + config), listZones(pinned)]).toEqual([['b'], ['a']])
    expect(listFindings('assertions/contradicts-files', pinned)).toHaveLength(1)
  })

  test('has a column in `nodes` only if there is one', async () => {
    const run = async (fixture: string) =>
      (
        await runCommand(
          ['nodes'],
          parseFixture(fixture).files.map(({ path, text }) => [path, text] as const),
        )
      ).output
    expect(await run(datacenter(1, racks('zone-a')))).toMatch(/Zone.*\n.*zone-a/)
    expect(await run(datacenter(1))).not.toContain('Zone')
  })
})

describe('the loss of a zone', () => {
  const check = (fixture: string) => listFindings('failure/lost-with-one-zone', fixture)
  const warning = ['warning: LOCAL_QUORUM on keyspace shop fails when zone a is down']

  test('is reported if racks share the zone', () => {
    expect(check(datacenter(6, racks('a', 'b', 'a')) + schema())).toEqual(warning)
    expect(check(datacenter(8, racks('a', 'a', 'b', 'c')) + schema())).toEqual(warning)
  })

  test('is reported for zones in foretell.yaml', () => {
    const config = '#- foretell.yaml\nnodes: { db1: { zone: a }, db2: { zone: a }, db3: { zone: b } }\n'
    expect(check(`#- cluster: 1x3\n${schema()}${config}`)).toEqual(warning)
  })

  test('is not reported for one zone, a level that survives it, or one that no node may fail for', () => {
    expect(check(datacenter(3, racks('a', 'a', 'a')) + schema())).toEqual([])
    expect(check(datacenter(3, racks('a', 'a', 'b')) + schema() + workload('LOCAL_ONE'))).toEqual([])
    expect(check(datacenter(3, racks('a', 'b', 'c')) + schema(1))).toEqual([])
  })
})

describe('a disruption budget', () => {
  const check = (fixture: string) => listFindings('failure/drain-evicts-too-many', fixture + schema())
  const budget = (limit: string, { selector = 'matchLabels: { app: db }', name = 'db', folder = '' } = {}) =>
    `#- ${folder}${name}-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: ${name} }
spec: { ${limit}, selector: { ${selector} } }
`
  const warning = ['warning: The disruption budget lets a drain evict 2 nodes, but LOCAL_QUORUM tolerates 1']

  test.each([
    ['minAvailable: 2', []],
    ['minAvailable: 34%', []],
    ['minAvailable: 33%', warning],
    ['maxUnavailable: 33%', []],
    ['maxUnavailable: 34%', warning],
    ['maxUnavailable: "${N}"', []],
    ['minAvailable: 1, maxUnavailable: 2', []],
  ])('with %s on three pods', (limit, expected) => {
    expect(check(statefulSet(3) + budget(limit))).toEqual(expected)
  })

  test.each([
    ['', warning],
    ['matchLabels: { app: web }', []],
    [`matchExpressions: [${term('db, web', 'In', 'app')}]`, warning],
    [`matchExpressions: [${term('db', 'NotIn', 'app')}]`, []],
  ])('with the selector {%s}', (selector, expected) => {
    expect(check(statefulSet(3) + budget('maxUnavailable: 2', { selector }))).toEqual(expected)
  })

  test('allows no eviction of a pod that has another budget', () => {
    expect(check(statefulSet(3) + budget('maxUnavailable: 2') + budget('maxUnavailable: 2', { name: 'b' }))).toEqual([])
  })

  test('applies to its own environment', () => {
    const environment = (folder: string, limit: string) => statefulSet(3, { folder }) + budget(limit, { folder })
    const { nodes } = buildSnapshot(
      parseFixture(environment('dev/', 'minAvailable: 0') + environment('prod/', 'minAvailable: 2')),
    )
    expect(nodes.map(({ deployed }) => deployed?.disruptionBudget?.evictions)).toEqual([3, 3, 3, 1, 1, 1])
  })

  test('may allow a whole rack, but the budgets of several racks add up', () => {
    const names = ['r1', 'r2', 'r3']
    const pods = names.map(rack => statefulSet(2, { rack })).join('')
    const forRack = (name: string, limit: string) => budget(limit, { name, selector: `matchLabels: { rack: ${name} }` })
    expect(check(pods + forRack('r1', 'maxUnavailable: 2'))).toEqual([])
    expect(check(pods + names.map(name => forRack(name, 'maxUnavailable: 1')).join(''))).toEqual([
      'warning: 3 disruption budgets together let a drain evict 3 nodes, but LOCAL_QUORUM tolerates 1',
    ])
  })

  test('of cass-operator is capped at the size of a rack, and covers the whole datacenter', () => {
    expect(check(datacenter(3, racks('a', 'b', 'c'), 'maxUnavailable: 2'))).toEqual([])
    expect(check(datacenter(6, racks('a', 'b', 'c'), 'maxUnavailable: 100%'))).toEqual(warning)
  })

  test.each([
    ['cassandra.datastax.com/datacenter: dc1', ['db-budget.yaml']],
    ['app.kubernetes.io/name: cassandra', ['db-budget.yaml']],
    ['app.kubernetes.io/name: cassandra-reaper', []],
  ])("for an operator's pods with %s is listed as not analyzed", (label, expected) => {
    const own = budget('maxUnavailable: 3', { selector: `matchLabels: { ${label} }` })
    const { coverage } = buildSnapshot(parseFixture(datacenter(6) + own))
    expect(coverage.notAnalyzed.map(({ file }) => file)).toEqual(expected)
  })

  test("of Bitnami's chart follows `pdb`", () => {
    expect(check(chart(''))).toEqual([])
    expect(check(chart('pdb: { minAvailable: 1 }'))).toEqual(warning)
    expect(check(chart('pdb: { create: false, minAvailable: 1 }'))).toEqual([])
  })
})

test('nodes that may share a worker are not reported if something else keeps them apart', () => {
  const check = (...fields: string[]) =>
    listFindings('failure/nodes-share-worker', datacenter(6, 'allowMultipleNodesPerWorker: true', ...fields))
  const antiAffinity = 'requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname }]'
  expect(check()).toEqual(['info: Several nodes of datacenter dc1 may share one Kubernetes worker'])
  expect(check(racks('a', 'b', 'c'))).toEqual([])
  expect(check(`podTemplateSpec: { spec: { affinity: { podAntiAffinity: { ${antiAffinity} } } } }`)).toEqual([])
})
