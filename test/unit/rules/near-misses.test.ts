/** A typo or a small syntax slip gets a finding on its line, whose first fix undoes it. Similar names get none. */

import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { serializeBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { isTypoOf } from '../../../server/src/core/strings/closest-name.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { findAll, listProblems } from './rule-results.ts'

const keyspace = (factors: string) =>
  `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`

const hosts = parseFixture(`#- cluster: 1x4
#- mesh: 4
#- cassandra: 4.1
#- dc1/db1/jvm-server.options
-Xmx8G
-Dcassandra.ring_delay_ms=30000
-XX:+HeapDumpOnOutOfMemoryError
#- schema.cql
${keyspace("'dc1': 3")}
CREATE TYPE shop.address (street text);
CREATE TABLE shop.orders (
  customer uuid,
  amount decimal,
  billed frozen<address>,
  PRIMARY KEY (customer, amount)
) WITH CLUSTERING ORDER BY (amount DESC);
CREATE INDEX ON shop.orders (billed);
#- queries.cql
SELECT amount, billed FROM shop.orders WHERE customer = ?;
DELETE FROM shop.orders WHERE customer = ?;
#- app.py
from cassandra.cluster import Cluster
session = Cluster(['10.20.1.11']).connect('shop')
session.execute("SELECT amount FROM orders WHERE customer = %s", [1])
`)

const service = (name: string, more = '') => `  ${name}:
    image: "cassandra:5.0"
    environment:
      CASSANDRA_SEEDS: db1,db2
      MAX_HEAP_SIZE: 2G
${more}`
const containers = parseFixture(
  `#- compose.yaml\nservices:\n${service('db1')}${service('db2', '    depends_on: [db1]\n')}`,
)

describe('the first fix of a finding on the edited line restores the file', () => {
  test.each([
    ['schema.cql', 'decimal', 'decmal'],
    ['schema.cql', '<address>', '<adress>'],
    ['schema.cql', 'TABLE shop', 'TABLE shpo'],
    ['schema.cql', 'KEYSPACE shop', 'KEYSPACE shpo'],
    ['schema.cql', 'ON shop.orders', 'ON shop.ordres'],
    ['schema.cql', '(customer,', '(custmer,'],
    ['schema.cql', 'decimal,', 'decimal'],
    ['schema.cql', 'address>,', 'address>'],
    ['schema.cql', ', amount)', ', amount'],
    ['schema.cql', 'PRIMARY', 'PRIMRAY'],
    ['schema.cql', 'CREATE TABLE', 'CRAETE TABLE'],
    ['schema.cql', 'shop WITH', 'shop WIHT'],
    ['schema.cql', "'dc1'", "'dc1"],
    ['schema.cql', "'class'", "'clas'"],
    ['schema.cql', '3};', '3}'],
    ['schema.cql', '3}', '1}'],
    ['schema.cql', '3}', '33}'],
    ['queries.cql', 'orders', 'ordres'],
    ['queries.cql', 'shop', 'shoop'],
    ['queries.cql', 'amount,', 'amount'],
    ['queries.cql', '?;', '?'],
    ['app.py', 'orders', 'oders'],
    ['db2/cassandra.yaml', 'cluster_name: ', 'cluster_name:'],
    ['db2/cassandra.yaml', 'num_tokens: ', 'num_tokens = '],
    ['db2/cassandra.yaml', 'rpc_address', ' rpc_address'],
    ['db2/cassandra.yaml', '- seeds', '- seed'],
    ['db3/cassandra.yaml', '"10.20.1.11', '"10.20.1.21'],
    ['db2/cassandra-rackdc.properties', 'dc=', 'datacenter='],
    ['db2/cassandra-rackdc.properties', 'rack=', 'rakc='],
    ['jvm-server.options', '8G', '8GB'],
    ['jvm-server.options', 'Xmx', 'Xmx '],
    ['jvm-server.options', 'delay', 'dealy'],
    ['jvm-server.options', ':+', ':'],
    ['jvm-server.options', 'Memory', 'Memroy'],
    ['db2/wg0.conf', 'ListenPort =', 'ListenPort'],
    ['db2/wg0.conf', '[Peer]', '[Pere]'],
    ['db2/wg0.conf', ':51820', ' 51820'],
    ['db2/wg0.conf', ':51820', '.51820'],
    ['compose.yaml', 'db1,db2', 'db-1,db2'],
    ['compose.yaml', '[db1]', '[dbb1]'],
    ['compose.yaml', '[db1]', '[db1'],
    ['compose.yaml', '2G', '2GB'],
    ['compose.yaml', '5.0"', '5.0'],
  ])('%s: %s → %s', (name, from, to) => {
    const fixture = name === 'compose.yaml' ? containers : hosts
    const healthy = fixture.files.find(({ path }) => path.endsWith(name))!
    const { line } = offsetToPosition(healthy, healthy.text.indexOf(from))
    const edited = { path: healthy.path, text: healthy.text.replace(from, to) }
    const { findings } = buildSnapshot({
      ...fixture,
      files: fixture.files.map(file => (file === healthy ? edited : file)),
    })
    const results = findings
      .filter(({ span }) => span.file.path === edited.path && offsetToPosition(edited, span.start).line === line)
      .filter(({ severity }) => severity === 'error' || severity === 'warning')
      .map(({ fixes }) => applyEdits(edited, listFixes({ fixes })[0]?.edits ?? []))
    expect(results).toContain(healthy.text)
  })
})

describe('similar names', () => {
  test.each([
    ['helsinky', 'helsinki', true],
    ['us-eats-1', 'us-east-1', true],
    ['rakc3', 'rack3', true],
    ['us-east-2', 'us-east-1', false],
    ['us-west-1', 'us-east-1', false],
    ['eu-west-1b', 'eu-west-1a', false],
    ['rackb', 'racka', false],
    ['zoneW', 'zoneE', false],
    ['iah', 'iad', false],
    ['orders2', 'orders', false],
    ['orders_b', 'orders', false],
  ])('%s is a typo of %s: %s', (name, known, expected) => {
    expect(isTypoOf(name, known)).toBe(expected)
  })

  const rackdc = (node: number, datacenter: string, rack = `r${node}`) =>
    `#- dc1/db${node}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=${rack}\n`
  const cluster = (last: string) => `#- cluster: 1x3\n${rackdc(1, 'berlin')}${rackdc(2, 'berlin')}${rackdc(3, last)}`
  const listHeadlines = (rule: string, text: string) => getFindings(rule, text).map(({ headline }) => headline)

  test('a datacenter is misspelled unless another file names it', () => {
    const rule = 'topology/names-nearly-equal'
    expect(listHeadlines(rule, cluster('merlin'))).toEqual(['Node db3 is alone in datacenter merlin'])
    expect(listHeadlines(rule, `${cluster('merlin')}#- schema.cql\n${keyspace("'merlin': 1")}`)).toEqual([])
  })

  test('a rack is misspelled only beside a more common name', () => {
    const racks = (...names: string[]) =>
      `#- cluster: 1x3\n${names.map((name, i) => rackdc(i + 1, 'dc1', name)).join('')}`
    expect(listHeadlines('topology/names-nearly-equal', racks('rack1', 'rack2', 'rakc1'))).toHaveLength(1)
    expect(listHeadlines('topology/names-nearly-equal', racks('left', 'loft', 'right'))).toEqual([])
  })

  test.each([
    'SELECT id FROM shop.shipments;',
    'SELECT id FROM shop.orders2;',
    'SELECT id FROM archive.order;',
    'DROP TABLE IF EXISTS shop.ordres;',
    "INSERT INTO shop.orders (id) VALUES ('from ordres');",
    'CREATE TABLE shop.posts (id int PRIMARY KEY, source frozen<blog>);',
  ])('%s names no typo', statement => {
    const text = `#- schema.cql\nCREATE TABLE shop.orders (id text PRIMARY KEY);\n#- more.cql\n${statement}\n`
    expect(listHeadlines('cql/name-not-created', text)).toEqual([])
  })
})

test('Ec2MultiRegionSnitch needs public seeds', () => {
  const text = '#- cluster: 1x3\n#- dc1/*/cassandra.yaml (patch)\nendpoint_snitch: Ec2MultiRegionSnitch\n'
  const warning = 'warning seeds/not-the-broadcast-address'
  expect(listProblems(findAll(text))).toContain(warning)
  const seeds =
    'seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 54.1.2.3 }] }]'
  expect(listProblems(findAll(`${text}${seeds}\n`))).not.toContain(warning)
})

describe('a weak RF', () => {
  const rule = 'failure/lost-with-one-node'
  const build = (size: string, factors: string, config = '') =>
    `#- cluster: ${size}\n#- schema.cql\n${keyspace(factors)}\n#- foretell.yaml\ncassandra: "5.0"\n${config}`
  const workload = 'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }\n'
  const assertion = 'assertions:\n  - shop survives any 1 node\n'
  const summarize = (findings: readonly Finding[]) =>
    findings
      .filter(finding => finding.rule === rule)
      .map(({ severity, span, fixes }) => [
        severity,
        span.file.text.slice(span.start, span.end),
        listFixes({ fixes })[0]?.title,
      ])

  test.each(['', workload, assertion, workload + assertion])('is underlined on its number with %j', config => {
    expect(summarize(findAll(build('2x3', "'dc1': 3, 'dc2': 1", config)))).toEqual([
      ['warning', '1', 'Change 1 to 3 (moves replicas; only if not deployed yet)'],
    ])
  })

  test('is not raised without three nodes', () => {
    expect(summarize(findAll(build('1x2', "'dc1': 2")))).toEqual([['warning', '2', undefined]])
  })

  test('stays hidden by a comment where it used to be reported', () => {
    const config = workload.replace('  -', `  # foretell: ignore ${rule} because it is a cache\n  -`)
    const findings = findAll(build('1x3', "'dc1': 2", config))
    expect(findings.filter(({ rule: id }) => id === rule || id.startsWith('suppressions/'))).toEqual([])
  })

  test('stays hidden with the assertion that it fails', () => {
    const commented = assertion.replace('  -', '  # foretell: ignore assertions/failed because it is planned\n  -')
    expect(summarize(findAll(build('1x3', "'dc1': 2", commented)))).toEqual([])
    const known = findAll(build('1x3', "'dc1': 2", assertion)).filter(finding => finding.rule !== rule)
    const text = `${build('1x3', "'dc1': 2", assertion)}baseline: known.json\n#- known.json\n${serializeBaseline(known)}`
    expect(findAll(text)).toEqual([])
  })
})

test('the last part of an address is not taken for a missing port', () => {
  const { findings } = buildSnapshot(parseFixture('#- wg0.conf\n[Interface]\n[Peer]\nEndpoint = 203.0.113.111\n'))
  expect(findings.map(({ span }) => offsetToPosition(span.file, span.start).line)).toContain(2)
  expect(findings.flatMap(finding => listFixes(finding)).filter(({ title }) => title.includes('":"'))).toEqual([])
})

test.each([
  [5, 1],
  [600, 0],
])('a WireGuard file with %i quoted addresses has %i fixes for each', (count, fixCount) => {
  const lines = Array.from({ length: count }, (_, i) => `Address = "10.${i >> 8}.${i & 255}.1/32"\n`)
  const findings = getFindings('wireguard/refused-value', `#- wg0.conf\n[Interface]\n${lines.join('')}`)
  expect(findings).toHaveLength(count)
  expect(listFixes(findings[0]!)).toHaveLength(fixCount)
})

describe('a syntax error in a deployment file', () => {
  const summarize = (text: string) =>
    findAll(text).map(({ span, fixes }) => [
      offsetToPosition(span.file, span.start).line,
      listFixes({ fixes })[0]?.title,
    ])
  const service = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:4.1\n'

  test.each([
    '    networks:\n      - backend\n    image: cassandra:5.0\n',
    '    labels:\n      tier: data\n    image: cassandra:5.0\n',
  ])('a repeated key is reported on its line, and no correct line is blamed', lines => {
    expect(summarize(service + lines)).toEqual([[5, undefined]])
  })

  test('a slip is tried with the parser of its own tool', () => {
    expect(summarize(`${service}    ports: !reset []\n    restart always\n    init: true\n`)).toEqual([
      [4, 'Insert the missing colon'],
    ])
  })
})

test('a single seed is only an info on Kubernetes, which recreates its pod', () => {
  const findings = getFindings(
    'seeds/too-few',
    `#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ring }
spec:
  serviceName: ring
  replicas: 3
  template:
    spec:
      containers:
        - name: db
          image: cassandra:4.1
          env: [{ name: CASSANDRA_SEEDS, value: ring-0.ring }]
`,
  )
  expect(findings.map(({ severity }) => severity)).toEqual(['info'])
})
