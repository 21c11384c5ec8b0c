/** Tests a failed bind, stale reads in one datacenter, auto_repair, anonymous volumes and equal answers. */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { checkFixture, printOnFixture } from '../../support/run-fixture.ts'

describe('explain', () => {
  const explain = (log: string) => printOnFixture('explain error.txt', `#- error.txt\n${log}\n`)

  test.each([
    'org.apache.cassandra.exceptions.ConfigurationException: failed to bind to: /10.20.1.11:7001',
    'ERROR [main] CassandraDaemon.java:887 - Exception encountered during startup: failed to bind to: db1/[fd00::1]:7000',
  ])('knows the line %s', async line => {
    expect(await explain(line)).toContain('WireGuard tunnel')
  })

  test('prefers the cause in the next line', async () => {
    const log = `Exception encountered during startup: failed to bind to: /10.20.1.11:7000
Caused by: java.net.BindException: Cannot assign requested address`
    expect(await explain(log)).not.toContain('Another process')
  })
})

describe('a client whose contact point is no known node', () => {
  const listSeverities = (cluster: string, replication: string, client: string) =>
    getFindings(
      'consistency/read-may-miss-write',
      `
#- cluster: ${cluster}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${replication}};
CREATE TABLE shop.carts (id int PRIMARY KEY, total int);
${client}`,
    ).map(({ severity }) => severity)

  const createProgram = (hosts: string, keyspace = 'shop') => `#- app.py
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
session = Cluster(${hosts}).connect("${keyspace}")
session.default_consistency_level = ConsistencyLevel.LOCAL_ONE
session.execute("UPDATE carts SET total = 1 WHERE id = 1")
session.execute("SELECT total FROM carts WHERE id = 1")
`

  test.each(['["db.shop.corp", "db2.shop.corp"]', 'os.environ["HOSTS"].split(",")'])(
    'gets the info about stale reads in the only datacenter: %s',
    hosts => {
      expect(listSeverities('1x3', "'dc1': 3", createProgram(hosts))).toEqual(['info'])
    },
  )

  test('gets none if it may be in either datacenter, or uses another keyspace', () => {
    expect(listSeverities('2x3', "'dc1': 3, 'dc2': 3", createProgram('["db.shop.corp"]'))).toEqual([])
    expect(listSeverities('1x3', "'dc1': 3", createProgram('["db.shop.corp"]', 'other'))).toEqual([])
  })
})

test.each([
  ['5.0.2', '', ['error cql/table-option-rejected']],
  ['5.0.7', '-Dcassandra.autorepair.enable=true', ['error cql/table-option-rejected']],
  ['5.0.8', '', ['error repair/auto-repair-not-started']],
  ['5.0', '-Dcassandra.autorepair.enable=false', ['error repair/auto-repair-not-started']],
  ['5.0.8', '-Dcassandra.autorepair.enable=true', []],
  ['6.0', '', []],
])('the table option auto_repair on %s with "%s"', async (tag, options, expected) => {
  const { findings } = await checkFixture(`
#- compose.yaml
services:
  db:
    image: cassandra:${tag}
    environment: { JVM_EXTRA_OPTS: "${options}" }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};
CREATE TABLE shop.carts (id int PRIMARY KEY);
ALTER TABLE shop.carts WITH auto_repair = {'full_enabled': 'true'};
`)
  const found = findings.filter(({ rule }) => rule.startsWith('repair/') || rule === 'cql/table-option-rejected')
  expect(found.map(({ severity, rule }) => `${severity} ${rule}`)).toEqual(expected)
})

test.each([
  ['cassandra:5.0', '/var/lib/casandra', 'anonymous volume'],
  ['cassandra:5.0', '/var/lib/cassandra/data', 'anonymous volume'],
  ['bitnami/cassandra:5.0', '/var/lib/cassandra', 'will be lost when the container is removed'],
])('%s with a volume at %s says what becomes of the files', (image, target, phrase) => {
  const fixture = `
#- compose.yaml
services:
  db:
    image: ${image}
    volumes: ['data:${target}']
volumes:
  data:
`
  expect(getFindings('deploy/data-not-persistent', fixture)[0]!.headline).toContain(phrase)
})

test.each([
  ['5.0.7', false],
  ['5.0.8', true],
])('completion on %s offers auto_repair: %s', (version, isOffered) => {
  const text = 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH au'
  const snapshot = buildSnapshot(parseFixture(`#- cassandra: ${version}\n#- schema.cql\n${text}`))
  const labels = getCompletions(snapshot, 'schema.cql', text.length).map(({ label }) => label)
  expect(labels).toContain('compaction')
  expect(labels.includes('auto_repair')).toBe(isOffered)
})

describe('resilience on alternative manifests', () => {
  const createManifest = (folder: string, replicas: number) => `#- ${folder}/db.yaml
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
          image: cassandra:4.1
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
`
  const fixture = createManifest('aws', 3) + createManifest('gcp', 3) + createManifest('small', 2)
  const countTables = (output: string): number => output.split('Rolling restart').length - 1

  test('prints equal answers once, and names every cluster', async () => {
    const output = await printOnFixture('resilience', fixture)
    expect(countTables(output)).toBe(2)
    expect(output).toMatch(/gcp\/db.yaml\) has the same results as .*aws\/db.yaml/)
  })

  test('keeps each in JSON and with --verbose', async () => {
    expect(JSON.parse(await printOnFixture('resilience --format json', fixture)).clusters).toHaveLength(3)
    expect(await printOnFixture('resilience --verbose', fixture)).not.toContain('the same results')
  })
})
