/** Tests the clients and keyspaces that are derived from the images of packaged applications. */

import { describe, expect, test } from 'vitest'
import { buildNodesReport } from '../../../server/src/core/reports/nodes/nodes-report.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { getFindings } from '../../support/check.ts'
import { listClientFindings, listGaps, load, simulateWrites } from './client-fixtures.ts'

const compose = (image: string, variables: string, rest = '') => `#- cluster: 1x3
#- compose.yaml
services:
  app:
    image: ${image}
    environment: { ${variables} }
    ${rest}
`
const hosts = '"10.20.1.11,10.20.1.12"'
const temporal = (variables = '', rest = '') =>
  compose('temporalio/auto-setup:1.29', `CASSANDRA_SEEDS: ${hosts}, ${variables}`, rest)
const jaegerSchema = (variables: string) =>
  compose('quay.io/jaegertracing/jaeger-cassandra-schema', `CQLSH_HOST: 10.20.1.11, ${variables}`)
const thingsBoard = (variables = '') =>
  compose('thingsboard/tb-node:4.2.0', `DATABASE_TS_TYPE: cassandra, CASSANDRA_URL: ${hosts}, ${variables}`)
const janusGraphFile = `#- conf/janusgraph-cql.properties
storage.backend=cql
storage.hostname=10.20.1.11,10.20.1.12
storage.cql.replication-strategy-class=NetworkTopologyStrategy
storage.cql.replication-strategy-options=dc1,3
`

const listStatements = (text: string): readonly string[] =>
  load(text).keyspaces.map(({ statement }) =>
    getSpanText(statement)
      .replace(/CREATE KEYSPACE|IF NOT EXISTS|WITH replication|'class'|[\W_]/g, ' ')
      .replace(/ +/g, ' ')
      .trim(),
  )

describe('keyspaces', () => {
  test.each([
    [temporal(), 'temporal SimpleStrategy replication factor 1'],
    [temporal('KEYSPACE: t, CASSANDRA_REPLICATION_FACTOR: 3'), 't SimpleStrategy replication factor 3'],
    [temporal('SKIP_DB_CREATE: "true"')],
    [temporal('DB: postgres12')],
    [compose('temporalio/server', `CASSANDRA_SEEDS: ${hosts}`)],
    [compose('temporalio/auto-setup', 'CASSANDRA_SEEDS: elsewhere')],
    [
      compose('ubercadence/server:master-auto-setup', `CASSANDRA_SEEDS: ${hosts}, RF: 2`),
      'cadence SimpleStrategy replication factor 2',
      'cadence visibility SimpleStrategy replication factor 2',
    ],
    [jaegerSchema(''), 'jaeger v1 dc1 SimpleStrategy replication factor 1'],
    [jaegerSchema('MODE: prod'), 'jaeger v1 dc1 NetworkTopologyStrategy dc1 2'],
    [jaegerSchema('MODE: $MODE'), 'jaeger v1 dc1 value'],
    [thingsBoard(), 'thingsboard SimpleStrategy replication factor 1'],
    [`#- cluster: 1x3\n${janusGraphFile}`, 'janusgraph NetworkTopologyStrategy dc1 3'],
    [
      compose(
        'janusgraph/janusgraph:1.1.0',
        'janusgraph.storage.cql.keyspace: g',
        'volumes: [./conf/janusgraph-cql.properties:/opt/janusgraph/conf/janusgraph-cql-server.properties]',
      ) + janusGraphFile,
      'g NetworkTopologyStrategy dc1 3',
    ],
    [
      `${temporal()}#- schema.cql\nCREATE KEYSPACE temporal WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n`,
      'temporal NetworkTopologyStrategy dc1 3',
    ],
  ])('%s', (text, ...expected) => expect(listStatements(text)).toEqual(expected))

  test('the default RF 1 is reported at the service, and simulated', () => {
    const finding = load(temporal()).findings.find(({ rule }) => rule === 'replication/single-copy')!
    expect(getSpanText(finding.span)).toBe('app')
    expect(simulateWrites(temporal(), 'db1')).toEqual([expect.stringMatching(/^LOCAL_QUORUM from dc1 (?!ok)/)])
  })

  test('a new RF has no effect on a keyspace that exists', () => {
    const findings = getFindings(
      'change/schema-edit-ignored',
      `${temporal()}#- edit\n${temporal('CASSANDRA_REPLICATION_FACTOR: 3')}`.replace('edit\n#- cluster: 1x3', 'edit'),
    )
    expect(findings.map(({ headline }) => `${headline}`)).toEqual([expect.stringContaining('will have no effect')])
  })

  test('a wrong datacenter is reported at its variable', () => {
    const [error] = load(jaegerSchema('MODE: prod, DATACENTER: east')).findings.filter(
      ({ severity }) => severity === 'error',
    )
    expect([error!.rule, getSpanText(error!.span)]).toEqual(['replication/unknown-datacenter', 'east'])
  })
})

describe('clients', () => {
  test("ThingsBoard's default datacenter is checked, and its reads and writes have their own levels", () => {
    expect(listClientFindings(thingsBoard())).toEqual(['error client/unknown-datacenter compose.yaml'])
    const text = thingsBoard('CASSANDRA_LOCAL_DATACENTER: dc1, CASSANDRA_WRITE_CONSISTENCY_LEVEL: ALL')
    const snapshot = load(text)
    expect(buildNodesReport(snapshot, snapshot.clusters, []).clusters[0]!.clients).toMatchObject([
      { requests: 'reads', level: 'ONE', levelStated: false },
      { requests: 'writes', level: 'ALL', levelStated: true },
    ])
  })

  test('an argument in a manifest takes precedence over a variable', () => {
    const text = `#- cluster: 1x3
#- collector.yaml
apiVersion: apps/v1
kind: Deployment
metadata: { name: collector }
spec:
  template:
    spec:
      containers:
        - image: jaegertracing/jaeger-collector:1.76.0
          args: [--cassandra.local-dc=east]
          env: [{ name: CASSANDRA_SERVERS, value: ${hosts} }, { name: CASSANDRA_LOCAL_DC, value: dc1 }]
`
    expect(listClientFindings(text)).toEqual(['warning client/unknown-datacenter collector.yaml'])
  })

  test.each([
    ['false', ['warning client/localhost-in-container collector.yaml']],
    ['true', []],
  ])('with hostNetwork: %s, localhost gives %j', (value, expected) => {
    const text = `#- cluster: 1x3
#- collector.yaml
apiVersion: apps/v1
kind: Deployment
metadata: { name: collector }
spec:
  template:
    spec:
      hostNetwork: ${value}
      containers:
        - image: jaegertracing/jaeger-collector:1.76.0
          env: [{ name: CASSANDRA_SERVERS, value: localhost }, { name: CASSANDRA_LOCAL_DC, value: dc1 }]
`
    expect(listClientFindings(text).filter(finding => finding.includes('localhost'))).toEqual(expected)
  })

  test('a job that takes one host is not told to add others', () => {
    expect(listClientFindings(jaegerSchema(''))).toEqual([])
  })

  test('variables that were not read leave the defaults unknown', () => {
    const text = `${thingsBoard()}    env_file: missing.env\n`
    expect([...listClientFindings(text), ...listStatements(text)]).toEqual([])
    expect(listGaps(text)).toContainEqual(expect.stringContaining('the settings of ThingsBoard may differ'))
  })

  test.each([
    [temporal('', 'volumes: [./c.yaml:/etc/temporal/config/config_template.yaml]'), 1],
    [compose('janusgraph/janusgraph:0.5.3', 'JANUS_PROPS_TEMPLATE: cql'), 1],
    [compose('jaegertracing/jaeger-query', 'SPAN_STORAGE_TYPE: cassandra', 'command: [--config-file=/c.yaml]'), 1],
    [compose('jaegertracing/all-in-one', ''), 0],
    [compose('jaegertracing/jaeger:2.9.0', ''), 0],
    [compose('janusgraph/janusgraph', ''), 0],
  ])('is listed if it uses Cassandra and is not read: %s', (text, count) => {
    expect(load(text).clients).toEqual([])
    expect(listGaps(text)).toHaveLength(count)
  })
})
