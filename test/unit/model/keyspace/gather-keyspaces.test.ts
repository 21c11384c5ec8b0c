/**
 * Tests running schema files in order: the resulting keyspaces and tables, and the server's response to each statement.
 */

import { describe, expect, test } from 'vitest'
import { parseCassandraVersion } from '../../../../server/src/core/catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import type { Keyspace } from '../../../../server/src/core/model/cluster/cluster.ts'
import { gatherKeyspaces } from '../../../../server/src/core/model/keyspace/gather-keyspaces.ts'
import { knownValue } from '../../../../server/src/core/source/fact.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { parseCql } from '../../../../server/src/core/syntax/cql/parser.ts'
import type { CqlKeyspaceStatement } from '../../../../server/src/core/syntax/cql/syntax-tree.ts'
import { getEffectiveReplicationFactors } from '../../../../server/src/core/validation/cql/replication-map.ts'
import { validateKeyspaceStatement } from '../../../../server/src/core/validation/cql/validate-keyspace.ts'
import { createDefaultCqlServerState } from '../../validation/validators.ts'

const collect = (files: Record<string, string>, series: VersionSeries = '5.0') =>
  gatherKeyspaces(
    Object.entries(files).map(([path, text]) => parseCql({ path, text })),
    undefined,
    parseCassandraVersion(series)!,
  )
const parseKeyspace = (text: string, series?: VersionSeries): Keyspace => collect({ 'schema.cql': text }, series)[0]!
const getFactors = (
  { replication }: Keyspace,
  series: VersionSeries = '5.0',
  datacenters: readonly string[] = ['dc1', 'dc2'],
) =>
  Object.fromEntries(
    [...(getEffectiveReplicationFactors(replication, datacenters, series) ?? [])].map(([name, { total }]) => [
      name,
      total,
    ]),
  )

const formatNtsMap = (rest: string) => `{'class': 'NetworkTopologyStrategy'${rest}}`

describe('a sequence of statements', () => {
  test('uses the last ALTER, and locates the keyspace at that statement', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};\nALTER KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")};`,
    )
    expect(getFactors(keyspace)).toEqual({ dc1: 3 })
    expect(getSpanText(keyspace.statement)).toMatch(/^ALTER/)
    expect(keyspace.statements.map(({ applied }) => applied)).toEqual([true, true])
  })

  test('does not change an existing keyspace with IF NOT EXISTS', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};\nCREATE KEYSPACE IF NOT EXISTS a WITH replication = ${formatNtsMap(", 'dc1': 3")};`,
    )
    expect(getFactors(keyspace)).toEqual({ dc1: 1 })
  })

  test('runs files in natural order of their names', () => {
    const keyspaces = collect({
      'V10__last.cql': `ALTER KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 5")};`,
      'V2__more.cql': `ALTER KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")};`,
      'V1__first.cql': `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};`,
    })
    expect(keyspaces).toHaveLength(1)
    expect(getFactors(keyspaces[0]!)).toEqual({ dc1: 5 })
  })

  test('removes a dropped keyspace, and ignores teardown and rollback files', () => {
    const create = `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};`
    expect(collect({ '1.cql': create, '2.cql': 'DROP KEYSPACE a;' })).toEqual([])
    expect(collect({ 'schema.cql': create, 'teardown.cql': 'DROP KEYSPACE a;' })).toHaveLength(1)
    expect(collect({ '1.up.cql': create, '1.down.cql': 'DROP KEYSPACE a;' })).toHaveLength(1)
    expect(
      getFactors(
        parseKeyspace(`${create} DROP KEYSPACE a; CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc2': 2")};`),
      ),
    ).toEqual({ dc2: 2 })
  })

  test('ignores a rejected statement', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};\nALTER KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 'three'")};\nALTER KEYSPACE a WITH replication = {'class': 'X',};`,
    )
    expect(getFactors(keyspace)).toEqual({ dc1: 1 })
    expect(keyspace.statements.map(({ applied }) => applied)).toEqual([true, false, false])
  })

  test('keeps the replication when ALTER sets only durable_writes', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")};\nALTER KEYSPACE a WITH durable_writes = 'no';`,
    )
    expect(knownValue(keyspace.durableWrites)).toBe(false)
    expect(getFactors(keyspace)).toEqual({ dc1: 3 })
  })
})

describe('replication options by Cassandra version', () => {
  test('replication_factor expands to all datacenters in 4.0 and later', () => {
    const text = `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1, 'replication_factor': 2")};`
    expect(getFactors(parseKeyspace(text))).toEqual({ dc1: 1, dc2: 2 })
  })

  test('an RF of 0 is kept in 3.x and dropped in 4.0 and later', () => {
    const text = `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1, 'dc2': 0")};`
    expect(getFactors(parseKeyspace(text, '3.11'), '3.11')).toEqual({ dc1: 1, dc2: 0 })
    expect(getFactors(parseKeyspace(text), '5.0')).toEqual({ dc1: 1 })
  })

  test('ALTER with replication_factor keeps the RF of existing datacenters', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 1")};\nALTER KEYSPACE a WITH replication = ${formatNtsMap(", 'replication_factor': 3")};`,
    )
    expect(getFactors(keyspace)).toEqual({ dc1: 1, dc2: 3 })
  })

  test('ALTER from SimpleStrategy without datacenters expands the old RF', () => {
    const keyspace = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\nALTER KEYSPACE a WITH replication = ${formatNtsMap('')};`,
    )
    expect(getFactors(keyspace)).toEqual({ dc1: 2, dc2: 2 })
  })

  test('transient replicas are counted separately', () => {
    const { replication } = parseKeyspace(`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': '3/1'")};`)
    expect(replication.kind === 'network-topology' && knownValue(replication.factors[0]!.rf)).toEqual({
      total: 3,
      transient: 1,
    })
  })

  test('a template placeholder makes the RF unknown', () => {
    const { replication } = parseKeyspace(
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': {{ factor }}, '{{ dc }}': 3")};`,
    )
    expect(replication.kind === 'network-topology' && replication.factors.map(({ rf }) => rf.kind)).toEqual([
      'unknown',
      'unknown',
    ])
  })
})

test('tables belong to the keyspace selected by USE, and their latest options apply', () => {
  const keyspace = parseKeyspace(`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")};
USE a;
CREATE TABLE t (id int PRIMARY KEY) WITH gc_grace_seconds = 60;
ALTER TABLE a.t WITH gc_grace_seconds = 120 AND comment = 'x';
CREATE TABLE u (id int PRIMARY KEY);
CREATE TABLE gone (id int PRIMARY KEY);
DROP TABLE gone;`)
  expect(keyspace.tables.map(({ name, gcGraceSeconds }) => [name.value, knownValue(gcGraceSeconds)])).toEqual([
    ['t', 120],
    ['u', 864_000],
  ])
  expect(keyspace.tables[0]!.options.get('comment')?.value).toBe('x')
})

describe('keyspace statement validation', () => {
  const nodes = new Map([
    ['dc1', 3],
    ['dc2', 2],
  ])
  const validate = (text: string, series: VersionSeries) =>
    validateKeyspaceStatement(
      parseCql({ path: 'a.cql', text }).statements[0] as CqlKeyspaceStatement,
      createDefaultCqlServerState(series, nodes, 'none'),
    )
  const listErrorKinds = (text: string, series: VersionSeries) => validate(text, series).errors.map(({ kind }) => kind)

  test.each([
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3, 'dc9': 1")};`, '4.1', ['unknown-datacenter']],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3, 'dc9': 1")};`, '3.11', []],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3, 'dc9': 0")};`, '4.1', []],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap('')};`, '4.0', ['no-datacenter']],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap('')};`, '4.1', []],
    [
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'replication_factor': 3")};`,
      '3.11',
      ['factor-option-in-network-topology'],
    ],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': '3/1'")};`, '5.0', ['transient-off']],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': '3/1'")};`, '3.11', ['bad-factor']],
    ["CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy'};", '4.0', ['simple-without-factor']],
    ["CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy'};", '5.0', []],
    ["CREATE KEYSPACE a WITH replication = {'class': 'EverywhereStrategy'};", '5.0', ['strategy']],
    ["CREATE KEYSPACE a WITH replication = {'class': 'com.example.OurStrategy', 'x': 'y'};", '5.0', []],
    ['CREATE KEYSPACE a WITH durable_writes = true;', '5.0', ['no-replication']],
    [`CREATE KEYSPACE "a-b" WITH replication = ${formatNtsMap(", 'dc1': 3")};`, '5.0', ['bad-name']],
    [
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")} AND strategy_class = 'x';`,
      '5.0',
      ['unknown-property'],
    ],
    [
      `CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")} AND durable_writes = 'off';`,
      '5.0',
      ['bad-durable-writes'],
    ],
    [`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3")} AND durable_writes = 'off';`, '3.11', []],
  ] as const)('validates %s in Cassandra %s', (text, series, expected) => {
    expect(listErrorKinds(text, series)).toEqual(expected)
  })

  test('warns about each datacenter whose RF exceeds its node count', () => {
    expect(
      validate(`CREATE KEYSPACE a WITH replication = ${formatNtsMap(", 'dc1': 3, 'dc2': 3")};`, '5.0').warnings,
    ).toEqual([{ kind: 'factor-exceeds-nodes', datacenter: 'dc2', rf: 3, nodes: 2 }])
  })
})
