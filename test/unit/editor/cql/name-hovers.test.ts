/** The hovers of tables, types, functions and compaction. */
import { expect, test } from 'vitest'
import { findCompactionDescription } from '../../../../server/src/core/catalog/cql-compaction-prose.ts'
import { cqlFunctions } from '../../../../server/src/core/catalog/cql-functions.ts'
import { findCqlFunctionDescription } from '../../../../server/src/core/catalog/cql-functions-prose.ts'
import { getCompactionOptions } from '../../../../server/src/core/catalog/cql-table-map-options.ts'
import { allVersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const snapshot = buildSnapshot(
  parseFixture(`#- V1__init.cql
CREATE TYPE site (city text, zip int);
CREATE TABLE readings (counter int, sensor text, taken timeuuid, unit text STATIC, origin frozen<site>,
  PRIMARY KEY (sensor, taken)) WITH CLUSTERING ORDER BY (taken DESC) AND comment = 'Old'
  AND compaction = {'class': 'org.apache.cassandra.db.compaction.LeveledCompactionStrategy', 'min_sstable_size': 1};
CREATE TABLE floor (id int PRIMARY KEY, hits counter)
  WITH compaction = {'min_sstable_size': '1GiB', 'class': 'UnifiedCompactionStrategy'};
ALTER TABLE floor WITH compaction = {'class': 'com.example.LeveledCompactionStrategy', 'fanout_size': 2};
#- V2__more.cql
ALTER TYPE site ADD tags frozen<set<text>>;
ALTER TYPE site RENAME zip TO code;
ALTER TABLE readings WITH comment = 'One row for each [sample](x)';
#- queries.cql
SELECT toTimestamp(taken), dateOf(taken), mine.now(), blobAsInt(x) FROM readings;
INSERT INTO floor (id) VALUES (1);
#- app.py
from cassandra.cluster import Cluster
session.execute("SELECT writetime(unit) FROM readings")
`),
)

function hover(context: string): string | undefined {
  const text = context.replace('‸', '')
  const { file } = [...snapshot.parsed.values()].find(({ file }) => file.text.includes(text))!
  return getHover(snapshot, file.path, file.text.indexOf(text) + context.indexOf('‸'))?.markdown
}

test('a table shows its latest comment, its keys, and its columns with the key first', () => {
  expect(hover('(x) FROM ‸readings')).toBe(`Table **readings**

One row for each \\[sample\\](x)

5 columns · partition key: \`sensor\` · clustering key: \`taken\` descending

| Column | Type |
| --- | --- |
| \`sensor\` | \`text\` |
| \`taken\` | \`timeuuid\` |
| \`counter\` | \`int\` |
| \`unit\` | \`text\` static |
| \`origin\` | \`frozen<site>\` |`)
})

test('a type shows the fields that the migrations leave', () => {
  expect(hover('frozen<‸site')).toBe(`Type **site**

| Field | Type |
| --- | --- |
| \`city\` | \`text\` |
| \`code\` | \`int\` |
| \`tags\` | \`frozen<set<text>>\` |`)
})

test.each([
  ['hits ‸counter', 'may count twice'],
  ['(‸counter int', 'Column **counter**'],
  ['taken ‸timeuuid', 'version 1 UUID'],
  ['origin ‸frozen', 'as one value'],
  ['frozen<‸set', 'Unique values'],
  ['compaction.‸Leveled', 'in levels'],
  ["'‸min_sstable_size': 1", '50 MiB'],
  ["'‸min_sstable_size': '1GiB'", '100 MiB'],
  ['‸toTimestamp', '**toTimestamp()**\n\nConverts'],
  ['‸dateOf', 'Cassandra 5.0 has removed it, so use `toTimestamp`.'],
  ['‸blobAsInt', 'of type `int`'],
  ['‸writetime', 'timestamp of the write'],
  ['INTO ‸floor', 'Table **floor**'],
])('%s is explained', (context, text) => {
  expect(hover(context)).toContain(text)
})

test.each(['zip ‸int', 'mine.‸now', 'example.‸Leveled', "'‸fanout_size"])('%s has no hover', context => {
  expect(hover(context)).toBeUndefined()
})

test('every function and compaction option of the catalog is described', () => {
  const functions = [...cqlFunctions.keys()].filter(
    name => !/^[A-Z]/.test(findCqlFunctionDescription(name, '5.0') ?? ''),
  )
  const options = ['SizeTiered', 'Leveled', 'TimeWindow', 'DateTiered', 'Unified'].flatMap(prefix => {
    const strategy = `${prefix}CompactionStrategy`
    const names = allVersionSeries.flatMap(series => [...getCompactionOptions(strategy, series).keys()])
    return [strategy, ...names].filter(name => !findCompactionDescription(name, strategy))
  })
  expect([...functions, ...options]).toEqual([])
})

test.each([
  ['Unified', /ignores it/],
  ['TimeWindow', /only if the table sets/],
  ['SizeTiered', /The default is 0\.2\.$/],
])('a tombstone option is explained for %s compaction', (prefix, pattern) => {
  expect(findCompactionDescription('tombstone_threshold', `${prefix}CompactionStrategy`)).toMatch(pattern)
})

test('a JSON function says where the version allows it', () => {
  expect(findCqlFunctionDescription('tojson', '4.1')).toContain('only between SELECT and FROM')
  expect(findCqlFunctionDescription('tojson', '5.0')).toBe('Returns a value as JSON text.')
  expect(findCqlFunctionDescription('fromjson', '5.0')).toContain('not between SELECT and FROM')
})
