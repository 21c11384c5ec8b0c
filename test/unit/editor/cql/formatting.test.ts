/** Tests the layout of schema statements, and what formatting leaves alone. */
import { expect, test } from 'vitest'
import { formatSchemaStatements } from '../../../../server/src/core/editor/cql/formatting.ts'
import { getFormattingEdits, getOnTypeFormattingEdits } from '../../../../server/src/core/editor/formatting.ts'
import { createSpan } from '../../../../server/src/core/source/span.ts'
import { applyEdits } from '../../../../server/src/core/source/text-edit.ts'
import { parseCql } from '../../../../server/src/core/syntax/cql/parser.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

function format(text: string, indent = '  '): string {
  const script = parseCql({ path: 'schema.cql', text })
  return applyEdits(script.file, formatSchemaStatements(script, '5.0', indent))
}

test.each([
  [
    "create   keyspace Zoo with replication={ 'class' : 'SimpleStrategy','replication_factor':1 } ;",
    "CREATE KEYSPACE Zoo WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
  ],
  [
    "alter keyspace zoo with replication = {'class': 'NetworkTopologyStrategy',\n'dc1': 3} and durable_writes=true;",
    `ALTER KEYSPACE zoo
  WITH replication = {
    'class': 'NetworkTopologyStrategy',
    'dc1': 3
  }
  AND durable_writes = true;`,
  ],
  [
    'create table zoo . meals(key TEXT,static map < int,frozen <list<int> > > static,at int,primary key((key),at))with clustering order by(at desc)and comment=$$a  b$$;',
    `CREATE TABLE zoo.meals (
  key TEXT,
  static map<int, frozen<list<int>>> STATIC,
  at int,
  PRIMARY KEY ((key), at)
) WITH CLUSTERING ORDER BY (at DESC)
  AND comment = $$a  b$$;`,
  ],
  ['use zoo;  create type cage(wing text,nr int);', 'use zoo;\nCREATE TYPE cage (\n  wing text,\n  nr int\n);'],
  ['  alter table t add(a int,b int);', 'ALTER TABLE t ADD (\n  a int,\n  b int\n);'],
  ['alter table t\nadd a int;\ndrop  index if exists i;', 'ALTER TABLE t\n  ADD a int;\nDROP INDEX IF EXISTS i;'],
  [
    "create index on t(keys (m))\nusing 'sai' with options={ 'ascii':true };",
    "CREATE INDEX ON t (KEYS(m))\n  USING 'sai' WITH OPTIONS = {'ascii': true};",
  ],
  [
    'create materialized view v as select a,b from t where a is not null and b = - -1 primary key(b,a) with cdc=false;',
    `CREATE MATERIALIZED VIEW v AS
  SELECT a, b
  FROM t
  WHERE a IS NOT NULL
    AND b = - -1
  PRIMARY KEY (b, a)
  WITH cdc = false;`,
  ],
  [
    'create table t ( // meals\n-- the key\na int primary key,   -- one\n\n\n/* two */ b int -- three\n, c int\n-- d int\n);',
    `CREATE TABLE t ( // meals
  -- the key
  a int PRIMARY KEY, -- one

  /* two */ b int -- three
  , c int
  -- d int
);`,
  ],
])('lays out %s', (text, expected) => {
  expect(format(text)).toBe(expected)
  expect(format(expected)).toBe(expected)
})

test("uses the editor's indentation and the file's line breaks", () => {
  expect(format('-- a\r\ncreate type t (a int, -- b\r\nb int);', '\t')).toBe(
    '-- a\r\nCREATE TYPE t (\r\n\ta int, -- b\r\n\tb int\r\n);',
  )
})

test.each([
  'select  *  from t;\ninsert into t (a,b) values (1,2);',
  "create  role vet with password='x';\ngrant  select on t to vet;",
  'create table t (a int primary key b int);',
  'create table t (a int primary key)\ncreate table u (a int primary key);',
  'create table ${keyspace}.t (a int primary key);',
  "create  keyspace k with replication = {'class': 'SimpleStrategy', 'replication_factor': '{{ rf }}'};",
  '{% if x %}\ncreate table t (a int primary key);\n{% endif %}',
  'create table t (a int primary key,\n>>>>>>> main\nb int);',
  '-- foretell: ignore cql the finding is on the next line\ncreate table t (a int primary key);',
])('leaves %s', text => expect(format(text)).toBe(text))

const statements = 'create table zoo.a (id uuid primary key);\ncreate table zoo.b (id uuid primary key);'

function open(path: string, header = '') {
  const snapshot = buildSnapshot(parseFixture(`#- ${path}\n${header}${statements}`))
  const { file } = snapshot.parsed.get(path)!
  const firstEnd = file.text.indexOf(';') + 1
  const firstLine = createSpan(file, header.length, firstEnd + 1)
  return {
    document: getFormattingEdits(snapshot, path).length,
    typed: getOnTypeFormattingEdits(snapshot, path, firstEnd, '  ').length,
    selection: getFormattingEdits(snapshot, path, { range: firstLine }).length,
  }
}

test('a selection or a semicolon formats only its own statement', () => {
  expect(open('schema.cql')).toEqual({ document: 2, typed: 1, selection: 1 })
})

test.each([
  ['V1__tables.cql', ''],
  ['db/002_tables.cql', ''],
  ['R__tables.cql', ''],
  ['migrations/tables.cql', ''],
  ['db/003_tables/up.cql', ''],
  ['tables.cql', '--liquibase formatted cql\n'],
])('only a selection is formatted in the migration %s', (path, header) => {
  expect(open(path, header)).toEqual({ document: 0, typed: 0, selection: 1 })
})
