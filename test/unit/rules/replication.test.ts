/**
 * Tests edge cases of the keyspace and table rules: version differences, unknown values, and oddities from real
 * schemas.
 */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { check, checkFix, checkOnly, getFindings } from '../../support/check.ts'

const nts = (rest: string) => `{'class': 'NetworkTopologyStrategy'${rest}}`
const create = (map: string, rest = '') => `CREATE KEYSPACE shop WITH replication = ${map}${rest};\n`
const listFindings = (rule: string, text: string) =>
  getFindings(rule, text).map(({ rule: id, severity }) => `${severity} ${id}`)
const systemKeyspaces = `ALTER KEYSPACE system_auth WITH replication = ${nts(", 'dc1': 3, 'dc2': 3")};\n`

test('reports nothing for a healthy keyspace in a healthy cluster', () => {
  checkOnly('replication', `#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc2': 3"))}${systemKeyspaces}`)
})

test('reports only what an isolated file proves on its own', () => {
  expect(listFindings('replication', `#- isolated\n#- schema.cql\n${create(nts(", 'dc9': 3"))}`)).toEqual([])
  expect(
    listFindings(
      'replication',
      `#- isolated\n#- schema.cql\n${create("{'class': 'SimpleStrategy', 'replication_factor': 3}")}`,
    ),
  ).toEqual([])
  expect(listFindings('replication', `#- isolated\n#- schema.cql\n${create(nts(", 'dc1': 'x'"))}`)).toEqual([
    'error replication/statement-refused',
  ])
})

test('does not report a datacenter as unknown if its nodes may be missing from the files', () => {
  const withUnknownSeed =
    '#- cluster: 1x3\n#- dc1/db1/cassandra.yaml\ncluster_name: prod\nnum_tokens: 16\nlisten_address: 10.20.1.11\nendpoint_snitch: GossipingPropertyFileSnitch\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\ncommitlog_sync: periodic\ncommitlog_sync_period: 10s\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.11,10.99.1.1"\n'
  expect(
    listFindings(
      'replication/unknown-datacenter',
      `${withUnknownSeed}#- schema.cql\n${create(nts(", 'dc1': 3, 'dc9': 3"))}`,
    ),
  ).toEqual([])
  expect(
    listFindings(
      'replication/unknown-datacenter',
      `#- cluster: 1x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc9': 3"))}`,
    ),
  ).toEqual(['error replication/unknown-datacenter'])
})

test('an unknown datacenter is rejected from 4.0 on, and never works in 3.11', () => {
  const text = (version: string) =>
    `#- cassandra: ${version}\n#- cluster: 1x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc9': 3"))}`
  expect(getFindings('replication/unknown-datacenter', text('4.0'))[0]!.effect).toBe('refuses')
  expect(getFindings('replication/unknown-datacenter', text('3.11'))[0]!.effect).toBe('never-works')
})

test.each([3, 0])('does not suggest a datacenter that the replication map already lists with RF %i', rf => {
  const text = `#- cluster: 1x3\n#- schema.cql\n${create(nts(`, 'dc1': ${rf}, 'dc2': 3`))}`
  const findings = getFindings('replication/unknown-datacenter', text)
  expect(findings.map(({ message }) => message)).toEqual([
    'No node is in datacenter "dc2", so Cassandra will reject this statement. Known datacenters: dc1. Correct or remove the name, or add the datacenter first.',
  ])
  expect(listFixes(findings[0]!)).toEqual([])
})

test('suggests the closest datacenter that the replication map does not list yet', () => {
  const text = `#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc9': 3"))}`
  const [finding] = getFindings('replication/unknown-datacenter', text)
  expect(finding!.message).toContain('correct the name if you meant "dc2"')
  expect(listFixes(finding!).map(({ title }) => title)).toEqual(["Change the datacenter name to 'dc2'"])
})

test('accepts a statement that any version accepts if the version is unknown', () => {
  const implicitRf = create(nts(", 'replication_factor': 3"))
  expect(listFindings('replication/statement-refused', `#- schema.cql\n${implicitRf}`)).toEqual([])
  expect(listFindings('replication/statement-refused', `#- cassandra: 3.11\n#- schema.cql\n${implicitRf}`)).toEqual([
    'error replication/statement-refused',
  ])
  expect(
    listFindings('syntax/cql-unreadable', '#- schema.cql\nALTER KEYSPACE IF EXISTS shop WITH durable_writes = true;\n'),
  ).toEqual([])
  expect(
    listFindings(
      'syntax/cql-unreadable',
      '#- cassandra: 4.0\n#- schema.cql\nALTER KEYSPACE IF EXISTS shop WITH durable_writes = true;\n',
    ),
  ).toEqual(['error syntax/cql-unreadable'])
})

test('reports one finding per rejected statement, wherever the error is', () => {
  check(`#- schema.cql
CREATE KEYSPACE a WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc1': 3};
--                                                                                  ^^^^^ error[replication/statement-refused]: twice
CREATE KEYSPACE b WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} WITH durable_writes = true;
--                                                                                  ^^^^ error[syntax/cql-unreadable]: Replace with \`AND\`
CREATE KEYSPACE c USING CONSISTENCY QUORUM WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                ^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[syntax/cql-consistency-clause]
CREATE KEYSPACE d WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} AND strategy_class = 'x';
--                                                                                      ^^^^^^^^^^^^^^ error[replication/statement-refused]: strategy_class
`)
})

test('does not report placeholders in templates', () => {
  check(`#- schema.cql.j2
CREATE KEYSPACE {{ name }} WITH replication = {'class': 'NetworkTopologyStrategy', '{{ dc }}': {{ rf }}};
CREATE KEYSPACE a WITH replication = {'class': '{{ strategy }}', 'dc1': 3} AND durable_writes = {{ durable }};
{% if b %}
CREATE KEYSPACE b WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': {{ rf }}};
{% endif %}
`)
})

test('rejects transient replicas if the feature is known to be disabled', () => {
  checkOnly(
    'replication/statement-refused',
    `#- cassandra: 5.0\n#- cluster: 1x3\n#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3/1'};
--                                                                                  ^^^^^ error[replication/statement-refused]: transient replication is disabled
`,
  )
})

test('an invalid durable_writes is a warning in 3.11 and an error in 4.1', () => {
  const text = (version: string) =>
    `#- cassandra: ${version}\n#- schema.cql\n${create(nts(", 'dc1': 3"), " AND durable_writes = 'off'")}`
  expect(listFindings('replication', text('3.11'))).toEqual(['warning replication/statement-refused'])
  expect(listFindings('replication', text('4.1'))).toEqual(['error replication/statement-refused'])
})

test('system_auth must list every datacenter with nodes from 4.1 on', () => {
  const text = (version: string) =>
    `#- cassandra: ${version}\n#- cluster: 2x3\n#- schema.cql\nALTER KEYSPACE system_auth WITH replication = ${nts(", 'dc1': 3")};\n`
  expect(listFindings('replication/statement-refused', text('4.0'))).toEqual([])
  expect(listFindings('replication/statement-refused', text('5.0'))).toEqual(['error replication/statement-refused'])
})

test('the fix for an unknown datacenter uses the known name', () => {
  checkFix(
    'replication/unknown-datacenter',
    `#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'DC2': 3"))}`,
    `#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc2': 3"))}`,
  )
})

test('the fix for SimpleStrategy lists every datacenter, with no more replicas than nodes', () => {
  checkFix(
    'replication/simple-strategy',
    `#- cluster: 2x3\n#- schema.cql\n${create("{'class': 'SimpleStrategy', 'replication_factor': 5}")}`,
    `#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc2': 3"))}`,
  )
})

test('the fix for an implicit replication factor lists the datacenters', () => {
  checkFix(
    'replication/implicit-factor',
    `#- cassandra: 5.0\n#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'replication_factor': 3"))}`,
    `#- cassandra: 5.0\n#- cluster: 2x3\n#- schema.cql\n${create(nts(", 'dc1': 3, 'dc2': 3"))}`,
  )
})

test('does not report RF 0 that excludes a datacenter from replication_factor', () => {
  expect(
    listFindings(
      'replication/zero-factor',
      `#- cassandra: 5.0\n#- schema.cql\n${create(nts(", 'replication_factor': 3, 'dc2': 0"))}`,
    ),
  ).toEqual([])
})

test('the fix for a removed option also removes its AND', () => {
  const table = (rest: string) => `#- cassandra: 4.1\n#- schema.cql\nCREATE TABLE shop.t (id int PRIMARY KEY)${rest};\n`
  checkFix(
    'cql/table-option-rejected',
    table(" WITH read_repair_chance = 0.1 AND comment = 'x'"),
    table(" WITH comment = 'x'"),
  )
  checkFix(
    'cql/table-option-rejected',
    table(" WITH comment = 'x' AND dclocal_read_repair_chance = 0.1"),
    table(" WITH comment = 'x'"),
  )
  checkFix('cql/table-option-rejected', table(' WITH read_repair_chance = 0.1'), table(''))
  checkFix(
    'cql/table-option-rejected',
    table(" WITH comment = 'a -- b' -- why\n  AND read_repair_chance = 0.1"),
    table(" WITH comment = 'a -- b' -- why\n  "),
  )
})

test.each([
  "WITH comment = 'x' AND -- from 3.11\n  read_repair_chance = 0.1",
  "WITH read_repair_chance = 0.1 -- from 3.11\n  AND comment = 'x'",
  'WITH /* from 3.11 */ read_repair_chance = 0.1',
  "WITH comment = 'x' AND -- old and\n  read_repair_chance = 0.1",
])('a removed option has no fix that would leave its keyword behind: %s', options => {
  const script = `#- cassandra: 4.1\n#- schema.cql\nCREATE TABLE shop.t (id int PRIMARY KEY) ${options};\n`
  expect(getFindings('cql/table-option-rejected', script).map(finding => listFixes(finding))).toEqual([[]])
})

test('the fix renames old compression options', () => {
  const table = (map: string) =>
    `#- cassandra: 5.0\n#- schema.cql\nCREATE TABLE shop.t (id int PRIMARY KEY) WITH compression = {${map}};\n`
  checkFix(
    'cql/table-option-rejected',
    table("'class': 'LZ4Compressor', 'chunk_length_kb': 64"),
    table("'class': 'LZ4Compressor', 'chunk_length_in_kb': 64"),
  )
  checkFix(
    'cql/table-option-rejected',
    table("'sstable_compression': 'LZ4Compressor'"),
    table("'class': 'LZ4Compressor'"),
  )
})

test('does not report options of DataStax Enterprise and ScyllaDB', () => {
  const table = (rest: string) =>
    `#- cassandra: 4.1\n#- schema.cql\nCREATE TABLE a.b (id int PRIMARY KEY) WITH ${rest};\n`
  expect(
    listFindings('cql', table("compression = {'class': 'EncryptingLZ4Compressor', 'cipher_algorithm': 'AES'}")),
  ).toEqual([])
  expect(listFindings('cql', table("compression = {'class': 'LZ4Compresor', 'cipher_algorithm': 'AES'}"))).toEqual([
    'error cql/table-option-rejected',
  ])

  expect(
    listFindings(
      'repair',
      `#- schema.cql\nCREATE TABLE a.b (id int PRIMARY KEY) WITH cdc = {'enabled': true} AND compaction = {'class': 'IncrementalCompactionStrategy'};\n`,
    ),
  ).toEqual([])
})

test('compares gc_grace_seconds with the longest hint window', () => {
  const schema = `#- schema.cql\n${create(nts(", 'dc1': 3, 'dc2': 3"))}CREATE TABLE shop.t (id int PRIMARY KEY) WITH gc_grace_seconds = 10800;\n`
  expect(listFindings('hints/gc-grace-below-window', `#- cluster: 2x3\n${schema}`)).toEqual([])
  expect(listFindings('hints/gc-grace-below-window', `#- cluster: 2x3\n${schema.replace('10800', '10799')}`)).toEqual([
    'warning hints/gc-grace-below-window',
  ])
  expect(listFindings('hints/gc-grace-below-window', `#- cluster: 1x1\n${schema.replace('10800', '0')}`)).toEqual([])
})

test('keys and clustering order must name columns of the table', () => {
  checkOnly(
    'cql/invalid-primary-key',
    `#- schema.cql
CREATE TABLE a.t (id int, day date, note text, PRIMARY KEY (id, dai));
--                                                              ^^^ error[cql/invalid-primary-key]: unknown column
CREATE TABLE a.u (id int, day date, note text, PRIMARY KEY (id, day)) WITH CLUSTERING ORDER BY (note DESC);
--                                                                                              ^^^^ error[cql/invalid-primary-key]: PRIMARY KEY (id, day, note)
CREATE TABLE a.v (id int PRIMARY KEY, note text STATIC);
--                                    ^^^^ error[cql/invalid-primary-key]: static
CREATE TABLE a.w (id int, day date, hour int, PRIMARY KEY (id, day, hour)) WITH CLUSTERING ORDER BY (day DESC);
`,
  )
})

test('system keyspaces cannot be dropped', () => {
  checkOnly(
    'replication',
    `#- isolated
#- schema.cql
DROP KEYSPACE system_auth;
--            ^^^^^^^^^^^ error[replication/statement-refused]: is a system keyspace
DROP KEYSPACE IF EXISTS shop;
`,
  )
})

test('assumes that an ALTER of system_auth ran before a joining datacenter was added', () => {
  const withoutDc2 = `#- cluster: 2x3\n#- schema.cql\nALTER KEYSPACE system_auth WITH replication = ${nts(", 'dc1': 3")};\n`
  expect(listFindings('replication/statement-refused', withoutDc2)).toEqual(['error replication/statement-refused'])
  expect(
    listFindings(
      'replication/statement-refused',
      `${withoutDc2}#- foretell.yaml\ndatacenters: { dc2: { state: joining } }\n`,
    ),
  ).toEqual([])
})

test.each([
  ["'dc1': 3, 'dc2': 2", 'LOCAL_QUORUM tolerates 1 failed replica in datacenter dc1, but none in dc2.'],
  ["'dc1': 4, 'dc2': 3", 'LOCAL_QUORUM tolerates 1 failed replica in each datacenter, but LOCAL_ONE tolerates fewer'],
])('compares the failures that uneven replication factors tolerate: %s', (factors, expected) => {
  const text = `#- cluster: 2x4\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = ${nts(`, ${factors}`)};\n`
  expect(getFindings('replication/uneven-factors', text).map(({ message }) => message)).toEqual([
    expect.stringContaining(expected),
  ])
})
