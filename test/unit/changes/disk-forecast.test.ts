/** Whether the data fits after a decommission, a removal, new nodes or a higher RF, in plans and in a diff. */

import { describe, expect, test } from 'vitest'
import { buildPlanReport } from '../../../server/src/core/plans/output/plan-report.ts'
import type { PlanRequest } from '../../../server/src/core/plans/procedure.ts'
import { getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createClusterState, requirePlan } from '../plans/plan-fixtures.ts'

const keyspace = (name: string, factors: string) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`
const schema = (...statements: string[]) => `#- schema.cql\n${statements.join('\n')}\n`
const shop = schema(keyspace('shop', "'dc1': 3"))
const config = (text: string) => `#- foretell.yaml\n${text}\n`
const sizes = (load: number) => config(`datacenters: { dc1: { load: ${load}GiB, disk: 500GiB } }`)

const operator = (size: number, racks = '[]') => `#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverVersion: 5.0.4
  size: ${size}
  racks: ${racks}
  storageConfig: { cassandraDataVolumeClaimSpec: { resources: { requests: { storage: 500Gi } } } }
`

const statefulSet = (replicas: number) => `#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { resources: { requests: { storage: 500Gi } } }
`

const status = (...loads: string[]) => `#- status.txt
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address     Load     Tokens  Owns (effective)  Host ID                               Rack
${loads.map((load, i) => `UN  10.20.1.1${i + 1}  ${load}  16      75.0%             00000000-0000-4000-8000-00000000000${i}  r${i + 1}`).join('\n')}
`

function plan(fixture: string, name: string, request: Partial<PlanRequest>) {
  const { summary, steps } = buildPlanReport(
    requirePlan(name, request, createClusterState(parseFixture(fixture).files)),
  )
  const checks = steps.flatMap(({ holds }) =>
    holds.filter(({ says }) => /enough disk space|will grow|will get/.test(says)),
  )
  return { first: summary[0]!, checks: checks.map(({ holds, says }) => `${holds}: ${says}`) }
}

const diff = (before: string, after: string) =>
  getFindings('change/disk-overfilled', `${before}#- edit\n${after}`).map(
    ({ severity, message }) => `${severity}: ${message}`,
  )

const matching = (...patterns: RegExp[]) => patterns.map(pattern => expect.stringMatching(pattern))

describe('plans', () => {
  test.each([
    [430, 'bad', /^false: .*573\.3 GiB, which is about 115 % of its 500 GiB volume/],
    [300, 'unknown', /^null: .*80 %.*compaction may run out of space/],
    [220, 'good', /^null: .*59 %.*largest table/],
    [100, 'good', /^true: .*27 %/],
  ])('a decommission with a load of %i GiB starts with a %s line', (load, kind, check) => {
    const { first, checks } = plan(`#- cluster: 1x4\n${shop}${sizes(load)}`, 'decommission', { node: 'db4' })
    expect([first.kind, checks]).toEqual([kind, matching(check)])
  })

  test('with only a load, the plan gives the size that the volumes need', () => {
    const fixture = `#- cluster: 1x4\n${shop}${config('datacenters: { dc1: { load: 430GiB } }')}`
    expect(plan(fixture, 'decommission', { node: 'db4' }).checks).toEqual(
      matching(/^null: .*573\.3 GiB.*at least 820 GiB/),
    )
  })

  test.each(['{ disk: 500GiB }', '{}'])('with only %s, the operator checks the space', facts => {
    const fixture = `#- cluster: 1x4\n${shop}${config(`datacenters: { dc1: ${facts} }`)}`
    for (const name of ['decommission', 'remove-node'])
      expect(plan(fixture, name, { node: 'db4' }).checks).toEqual(matching(/^null: The remaining nodes have enough/))
  })

  test('the smallest disk decides', () => {
    const facts = config('datacenters: { dc1: { load: 90GiB, disk: 1TiB } }\nnodes: { db2: { disk: 100GiB } }')
    const { checks } = plan(`#- cluster: 1x4\n${shop}${facts}`, 'remove-node', { node: 'db4' })
    expect(checks).toEqual(matching(/^false: Node db2 will grow from 90 GiB to about 120 GiB/))
  })

  test.each([
    ['#- cluster: 1x4\n', 'db4'],
    ['', '10.20.1.14'],
  ])('saved output takes precedence over the declared load (%j)', (files, node) => {
    const fixture = `${files}${shop}${sizes(1)}${status('400 GiB', '460 GiB', '400 GiB', '420 GiB')}`
    expect(plan(fixture, 'decommission', { node }).checks).toEqual(matching(/^false: .*from 460 GiB to about 600 GiB/))
  })

  test('each step of a higher RF has its own forecast', () => {
    const fixture = `#- cluster: 1x3\n${schema(keyspace('shop', "'dc1': 1"))}${sizes(200)}`
    const { checks } = plan(fixture, 'change-factor', { keyspace: 'shop', to: '3' })
    expect(checks).toEqual(matching(/^null: .*about 400 GiB/, /^false: .*about 600 GiB/))
  })

  test('a keyspace that may be small does not fail the step, and gets no all-clear', () => {
    const fixture = `#- cluster: 1x3\n${schema(keyspace('shop', "'dc1': 3"), keyspace('logs', "'dc1': 1"))}${sizes(300)}`
    const { first } = plan(fixture, 'change-factor', { keyspace: 'logs', to: '2' })
    expect(first).toEqual({ kind: 'unknown', text: expect.stringContaining('from 300 GiB to as much as 600 GiB') })
  })

  test('the first replicas in a datacenter are as large as in their source', () => {
    const facts = config('datacenters: { dc1: { load: 400GiB }, dc2: { load: 200GiB, disk: 500GiB } }')
    const fixture = `#- cluster: 2x3\n${schema(keyspace('shop', "'dc1': 3"), keyspace('logs', "'dc2': 3"))}${facts}`
    const { checks } = plan(fixture, 'change-factor', { keyspace: 'shop', datacenter: 'dc2', to: '3' })
    expect(checks).toEqual(matching(/^false: .*from 200 GiB to about 600 GiB/))
  })

  test('a lower RF needs no space', () => {
    const { checks } = plan(`#- cluster: 1x3\n${shop}${sizes(490)}`, 'change-factor', { keyspace: 'shop', to: '2' })
    expect(checks).toEqual([])
  })
})

describe('diff', () => {
  const load = (gibibytes: number) => config(`datacenters: { dc1: { load: ${gibibytes}GiB } }`)

  test('with as many racks as replicas, one rack takes all data of the node', () => {
    const racks = '[{ name: a }, { name: b }, { name: c }]'
    expect(diff(operator(6, racks) + shop + load(260), operator(5, racks))).toEqual(matching(/^error: .*about 520 GiB/))
  })

  test('cass-operator needs more room than the data does', () => {
    expect(diff(operator(10) + shop + load(260), operator(9))).toEqual(matching(/^warning: The operator will refuse/))
    expect(diff(operator(10) + shop + load(240), operator(9))).toEqual([])
  })

  test('a claim template gives the size, unless the data is already larger or `disk` is set', () => {
    const scaleDown = (facts: string) =>
      diff(statefulSet(4) + config(`datacenters: { datacenter1: ${facts} }`), statefulSet(3))
    expect(scaleDown('{ load: 430GiB }')).toEqual(matching(/^error: .*500 GiB volumes/))
    expect(scaleDown('{ load: 600GiB }')).toEqual([])
    expect(scaleDown('{ load: 430GiB, disk: 2TiB }')).toEqual([])
  })

  test('a removed node that saved output still lists hands over its data', () => {
    const before = `#- cluster: 1x4\n${shop}${sizes(1)}${status(...Array(4).fill('430 GiB'))}`
    expect(diff(before, '#- removed: dc1/db4\n')).toEqual(matching(/^error: .*573\.3 GiB/))
  })

  test('the edit may enlarge the disks, but does not change the load before it', () => {
    const removeWith = (facts: string) =>
      diff(`#- cluster: 1x4\n${shop}${sizes(430)}`, `#- removed: dc1/db4\n${config(`datacenters: { dc1: ${facts} }`)}`)
    expect(removeWith('{ load: 573GiB, disk: 900GiB }')).toEqual([])
  })

  test('a system keyspace holds no data to speak of', () => {
    const auth = (rf: number) => `#- auth.cql\n${keyspace('system_auth', `'dc1': ${rf}`).replace('CREATE', 'ALTER')}\n`
    expect(diff(`#- cluster: 1x3\n${shop}${sizes(450)}${auth(1)}`, auth(3))).toEqual([])
  })
})

describe('new and empty nodes', () => {
  const hosts = (rack: (index: number) => string) =>
    [1, 2, 3].map(index => ({ name: `new${index}`, address: `10.20.9.${index}`, rack: rack(index) }))
  const rack = (node: string, name: string) => `#- dc1/${node}/cassandra-rackdc.properties\ndc=dc1\nrack=${name}\n`
  const twoRacks = `#- cluster: 1x4\n${rack('db3', 'r1')}${rack('db4', 'r2')}${shop}${sizes(450)}`

  test.each([
    ['{ disk: 500GiB }', /^false: Node new1 will get about 600 GiB, which is about 120 % of its 500 GiB volume/],
    ['{ disk: 2TiB }', /^true: /],
    ['{ role: operational }', /^null: Node new1 will get about 600 GiB\. Its volume should have at least 860 GiB/],
  ])('a new datacenter with %s', (facts, check) => {
    const fixture = `#- cluster: 1x6\n${shop}${config(`datacenters: { dc1: { load: 300GiB }, dc2: ${facts} }`)}`
    const request = { datacenter: 'dc2', hosts: hosts(index => `r${index}`) }
    expect(plan(fixture, 'add-datacenter', request).checks).toEqual(matching(check))
  })

  test('a datacenter without replicas needs no load', () => {
    const before = `#- cluster: 2x3\n${shop}${config('datacenters: { dc1: { load: 600GiB }, dc2: { disk: 500GiB } }')}`
    expect(diff(before, schema(keyspace('shop', "'dc1': 3, 'dc2': 3")))).toEqual(matching(/^error: .*dc2.*600 GiB/))
    expect(plan(before, 'change-factor', { keyspace: 'shop', datacenter: 'dc2', to: '3' }).first.kind).toBe('bad')
  })

  test('the first node of a new rack gets a full copy, even if more nodes follow', () => {
    const { checks } = plan(twoRacks, 'add-node', { hosts: hosts(() => 'r3').slice(0, 2) })
    expect(checks).toEqual(matching(/^false: Node new1 will get about 600 GiB/, /^true: .*300 GiB/))
    const yaml = parseFixture(twoRacks).files.find(({ path }) => path === 'dc1/db4/cassandra.yaml')!.text
    const added = [5, 6].map(
      number =>
        `#- dc1/db${number}/cassandra.yaml\n${yaml.replaceAll('1.14', `1.1${number}`)}${rack(`db${number}`, 'r3')}`,
    )
    expect(diff(twoRacks, added.join(''))).toEqual(matching(/^error: .*Node db5 will get about 600 GiB/))
  })

  test('a node that relieves full disks, or whose claim is no limit, is not reported', () => {
    for (const load of [490, 900])
      expect(
        diff(statefulSet(4) + config(`datacenters: { datacenter1: { load: ${load}GiB } }`), statefulSet(5)),
      ).toEqual([])
  })

  test.each([sizes(400), config('clusters: { prod: { datacenters: { dc1: { load: 400GiB } } } }')])(
    'after new nodes, foretell.yaml has the load that the next plan starts from (%#)',
    facts => {
      const state = createClusterState(parseFixture(`#- cluster: 1x3\n${shop}${facts}`).files)
      const { steps } = requirePlan('add-node', { hosts: hosts(index => `r${index}`) }, state)
      expect(steps.at(-1)!.after.cluster.datacenters[0]!.config?.loadBytes).toBe(200 * 2 ** 30)
    },
  )

  test('a new datacenter has no clients until it has data', () => {
    const fixture = `#- cluster: 1x3\n${shop}${config('assertions: [shop survives any 1 node]')}`
    const request = { datacenter: 'dc2', hosts: hosts(index => `r${index}`) }
    expect(plan(fixture, 'add-datacenter', request).first.kind).toBe('good')
  })
})
