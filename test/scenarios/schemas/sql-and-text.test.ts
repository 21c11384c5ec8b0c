/** Tests the discovery of CQL in `.sql` and `.txt` files, and in the output of DESCRIBE FULL SCHEMA. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import {
  analyzeWithCluster,
  createKeyspace,
  describeKeyspaces,
  listProblems,
  listSkippedFiles,
  networkTopology,
  simpleStrategy,
} from './schema-fixtures.ts'

test.each(['schema.sql', 'db/schema.txt', 'SCHEMA.SQL', 'schema.sql.j2'])('checks the CQL script %s', path => {
  const text = `-- Orders
${createKeyspace(networkTopology('nord'))}
USE shop;
CREATE TYPE address (street text);
CREATE TABLE devices (
  serial text PRIMARY KEY,
  context text
);
CREATE INDEX ON devices (context);
INSERT INTO devices (serial) VALUES ('a');
`
  expect(listProblems(analyzeWithCluster({ [path]: text }))).toEqual([`replication/unknown-datacenter ${path}`])
})

test.each([
  ['PostgreSQL', 'CREATE SCHEMA shop;\nCREATE TABLE shop.a (id serial PRIMARY KEY) WITH (fillfactor = 70);\n'],
  ['MySQL', 'CREATE DATABASE shop;\nUSE shop;\nCREATE TABLE a (id int, gc_grace_seconds int) ENGINE=InnoDB;\n'],
  [
    'a comment',
    `-- ${createKeyspace(simpleStrategy(1))}\n/*\n${createKeyspace(simpleStrategy(1))}\n*/\nCREATE TABLE a (id int NOT NULL);\n`,
  ],
  ['YugabyteDB', 'CREATE KEYSPACE shop;\nCREATE TABLE shop.a (id int PRIMARY KEY, doc jsonb);\n'],
  ['prose', 'Create keyspace first, and then create the tables with gc_grace_seconds = 0.\n'],
])('reports nothing for %s', (_, text) => {
  const snapshot = analyzeWithCluster({ 'schema.sql': text, 'notes.txt': text })
  expect([...describeKeyspaces(snapshot), ...listProblems(snapshot), ...listSkippedFiles(snapshot)]).toEqual([])
})

test.each([
  [
    'a transcript',
    `$ cqlsh\ncqlsh> CREATE KEYSPACE shop\n   ... WITH replication = ${simpleStrategy(1)};\ncqlsh> USE shop\n`,
  ],
  ['instructions', `Create a keyspace like this:\n${createKeyspace(simpleStrategy(1))}\nUse it for everything.\n`],
  [
    'prose that starts like a query',
    `${createKeyspace(simpleStrategy(1))}\nUpdate it later:\n${createKeyspace(simpleStrategy(1))}\n`,
  ],
  ['headings', `# Keyspace\n${createKeyspace(simpleStrategy(1))}\n`],
  [
    'statements without semicolons',
    `CREATE KEYSPACE shop WITH replication = ${simpleStrategy(1)}\nCREATE TABLE a (id int PRIMARY KEY)\n`,
  ],
  ['two dialects', `${createKeyspace(simpleStrategy(1))}\nCREATE TABLE a (name varchar(20));\n`],
])('reads the keyspace from %s and reports nothing', (_, text) => {
  const snapshot = analyzeWithCluster({ 'notes.txt': text })
  expect(describeKeyspaces(snapshot)).toEqual(['main/shop rf=1'])
  expect(snapshot.findings.filter(({ span }) => span.file.path === 'notes.txt')).toEqual([])
})

test('does not apply notes about other datacenters', () => {
  const snapshot = analyzeWithCluster({ 'notes.txt': `cqlsh> ${createKeyspace(networkTopology('tokyo'))}\n` })
  expect(snapshot.unassignedKeyspaces).toEqual([{ name: 'shop', file: 'notes.txt' }])
  expect(listProblems(snapshot)).toEqual([])
})

test('lists a vendored script as skipped', () => {
  const snapshot = analyzeWithCluster({ 'vendor/store/schema.sql': createKeyspace(networkTopology('nord')) })
  expect(listProblems(snapshot)).toEqual([])
  expect(listSkippedFiles(snapshot)).toEqual(['vendor/store/schema.sql: the keyspace statement is in vendored code'])
})

test('reads a .sql key of a ConfigMap', () => {
  const manifest = `apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-schema
data:
  init.sql: |
    ${createKeyspace(networkTopology('north'))}
`
  expect(describeKeyspaces(analyzeWithCluster({ 'schema.yaml': manifest }))).toEqual(['main/shop north=3'])
})

describe('migrations', () => {
  test('run in order, without undo scripts and other dialects', () => {
    const snapshot = analyzeWithCluster({
      'db/V1__keyspace.sql': createKeyspace(simpleStrategy(1)),
      'db/V2__carts.sql': 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 432000;',
      'db/V10__topology.sql': `ALTER KEYSPACE shop WITH replication = ${networkTopology('north')};`,
      'db/U10__topology.sql': `ALTER KEYSPACE shop WITH replication = ${simpleStrategy(1)};`,
      'db/reset.sql': 'DROP KEYSPACE shop;',
      'postgres/V1__users.sql': 'CREATE TABLE shop.users (id bigint PRIMARY KEY);',
    })
    expect(describeKeyspaces(snapshot)).toEqual(['main/shop north=3'])
    expect(listProblems(snapshot)).toEqual([])
    expect(snapshot.keyspaces[0]!.tables).toMatchObject([
      { name: { value: 'carts' }, gcGraceSeconds: { value: 432000 } },
    ])
  })

  test.each(['-- migrate:down', '-- +goose Down'])('end at %s', marker => {
    const text = `${createKeyspace(networkTopology('north'))}\n\n${marker}\nDROP KEYSPACE shop;\n`
    expect(describeKeyspaces(analyzeWithCluster({ '001_init.sql': text }))).toEqual(['main/shop north=3'])
  })
})

describe('a schema dump', () => {
  const formatDumpedKeyspace = (name: string, replication: string) =>
    `CREATE KEYSPACE ${name} WITH replication = ${replication}  AND durable_writes = true;\n`
  const dump = [
    formatDumpedKeyspace('system_auth', simpleStrategy(1)),
    formatDumpedKeyspace('system', "{'class': 'LocalStrategy'}"),
    'CREATE TABLE system.local (key text PRIMARY KEY) WITH gc_grace_seconds = 0;\n',
    formatDumpedKeyspace('system_traces', simpleStrategy(2)),
    'CREATE TABLE system_traces.events (id uuid PRIMARY KEY) WITH gc_grace_seconds = 0;\n',
    formatDumpedKeyspace('dse_system', "{'class': 'EverywhereStrategy'}"),
    formatDumpedKeyspace('dse_perf', simpleStrategy(1)),
    formatDumpedKeyspace('shop', networkTopology('north')),
    'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH dclocal_read_repair_chance = 0.1;\n',
  ].join('\n')

  test.each([
    ['dump.cql', dump],
    ['dump.sql', dump],
    ['dump.txt', dump],
  ])('%s is not validated', (path, text) => {
    const snapshot = analyzeWithCluster({ [path]: text })
    expect(listProblems(snapshot)).toEqual([])
    expect(describeKeyspaces(snapshot)).toEqual([
      'main/system_auth rf=1',
      'main/system_traces rf=2',
      'main/shop north=3',
    ])
  })

  test('is recognized in a transcript', () => {
    const snapshot = analyzeWithCluster({ 'dump.txt': `cqlsh> DESCRIBE FULL SCHEMA\n\n${dump}` })
    expect(describeKeyspaces(snapshot)).toEqual([
      'main/system_auth rf=1',
      'main/system_traces rf=2',
      'main/shop north=3',
    ])
  })

  test('is still checked for weak replication, without a fix', () => {
    const snapshot = analyzeWithCluster({ 'dump.cql': dump + formatDumpedKeyspace('logs', simpleStrategy(1)) })
    expect(listProblems(snapshot)).toEqual(['replication/single-copy dump.cql'])
    expect(
      snapshot.findings.flatMap(({ fixes, span }) => (span.file.path === 'dump.cql' ? listFixes({ fixes }) : [])),
    ).toEqual([])
  })

  test('is not confused with a script that creates system_auth by mistake', () => {
    const parsed = analyzeWithCluster({
      'auth.cql': formatDumpedKeyspace('system_auth', networkTopology('north')),
    }).parsed.get('auth.cql')
    expect(parsed).toMatchObject({ kind: 'cql', isSchemaDump: false })
  })
})
