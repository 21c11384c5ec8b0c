/** Tests a cassandra.yaml that has only some of a node's settings. */

import { expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'

const load = (text: string): Snapshot => buildSnapshot(parseFixture(text))
const excerpt = (folder = ''): string => `#- ${folder}cassandra.yaml\nconcurrent_reads: 64\nrpc_address: 0.0.0.0\n`
const host = (n: number): string => `#- db${n}/cassandra.yaml
cluster_name: mail
listen_address: 10.4.0.${n}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.4.0.1${n > 1 ? ',10.4.0.2' : ''}
#- db${n}/cassandra-rackdc.properties
dc=oslo
rack=r${n}
`
const schema = "#- mail.cql\nCREATE KEYSPACE mail WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3};\n"
const compose = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:4.1\n'

test.each([
  excerpt(),
  excerpt() + schema,
  excerpt() + compose,
  host(1) + schema,
  `#- cluster: 1x3\n${excerpt('notes/')}`,
])('one warning and no error in %s', text => {
  expect(
    load(text)
      .findings.filter(({ severity }) => severity === 'error')
      .map(finding => formatMessage(finding)),
  ).toEqual([])
  expect(getFindings('settings', text).map(({ headline }) => headline)).toEqual([expect.stringContaining('excerpt')])
})

test.each([
  `${excerpt()}${compose}    volumes: [./cassandra.yaml:/etc/cassandra/cassandra.yaml]`,
  `${excerpt()}#- Dockerfile\nFROM cassandra:4.1\nCOPY cassandra.yaml /etc/cassandra/`,
  `#- cluster: 1x3\n${excerpt('dc1/db2/')}`,
])('the missing settings stay an error in %s', text =>
  expect(getFindings('settings/missing-key', text).map(({ severity }) => severity)).toEqual(['error']),
)

test.each([
  ['num_tokens: 8\ngossip_speed: fast', 1],
  ['inter_dc_tcp_nodelay: true\ngossip_speed: fast', 1],
  ['cluster_name: mail\npool: 4', 0],
  ['num_tokens: 8\ncassandra_version: 4.1', 0],
])('one setting of Cassandra is enough: %s', (lines, count) =>
  expect(getFindings('settings/unknown-key', `#- cassandra.yaml\n${lines}`)).toHaveLength(count),
)

test.each([excerpt(), host(1)])('the schema keeps its answer beside %s', text => {
  const snapshot = load(text + schema.replace("'oslo': 3", "'oslo': 3, 'riga': 3"))
  const { clusters } = unwrap(buildFailureReport(snapshot, { lose: ['dc:riga'] })).report
  expect(clusters[0]!.result).toBe('ok')
})

test.each(['', '#- foretell.yaml\nrules: { settings/missing-key: off }'])('no gate passes for its node %s', config => {
  const snapshot = load([1, 2, 3].map(host).join('') + schema + config)
  const { gate } = unwrap(buildFailureReport(snapshot, { lose: ['db3'], allUp: true, failOnOutage: true })).report
  expect(gate).toMatchObject({ passed: false, reasons: expect.arrayContaining([expect.stringContaining('excerpt')]) })
})

test('cutting a file down is an error in a diff, and editing an excerpt is none', () => {
  const listSeverities = (before: string, after: string): readonly string[] =>
    buildChangeReport(load(before), load(after), undefined).added.flatMap(({ rule, severity }) =>
      rule === 'settings/missing-key' ? severity : [],
    )
  expect(listSeverities('#- cluster: 1x1', excerpt('dc1/db1/'))).toEqual(['error'])
  expect(listSeverities('#- cluster: 1x1', excerpt('moved/'))).toEqual(['error'])
  expect(listSeverities(excerpt(), excerpt().replace('64', '48'))).toEqual([])
})

test('hosts that show only their addresses are one open cluster', () => {
  const { clusters } = load([1, 2].map(n => `#- db${n}/cassandra.yaml\nlisten_address: 10.4.0.${n}\n`).join(''))
  expect(clusters.map(({ nodes, mayHaveExternalNodes }) => [nodes.length, mayHaveExternalNodes])).toEqual([[2, true]])
})

test('a baseline that has such hosts as separate clusters still applies', () => {
  const { findings } = load([1, 2].map(n => `#- db${n}/cassandra.yaml\nlisten_address: 10.4.0.${n}\n`).join(''))
  expect(findings[0]!.aliases.formerIds()).toContainEqual(expect.stringContaining('Test Cluster (db2)/db2/partitioner'))
})
