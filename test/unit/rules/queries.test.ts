/** Tests which schema a query is checked against, what stays silent, the fixes, and that values are never shown. */
import { expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { checkFix, getFindings } from '../../support/check.ts'
import { captureTranscript } from '../cli/run-command.ts'

const create = 'CREATE TABLE shop.users (id int PRIMARY KEY, name text);'
const add = 'ALTER TABLE shop.users ADD email text;'
const drop = 'ALTER TABLE shop.users DROP name;'
const select = 'SELECT name, email FROM shop.users;'
const search = "SELECT * FROM shop.users WHERE name = 'a';"
const withEmail = create.replace('name text', 'name text, email text')

/** Lists the marked text of each finding about a query. A file name without an extension is a CQL file. */
function listMarked(files: Readonly<Record<string, string>>, header = ''): readonly string[] {
  const parts = Object.entries(files).map(
    ([path, text]) => `#- ${path.includes('.') ? path : `${path}.cql`}\n${text}\n`,
  )
  return ['cql', 'syntax', 'internal']
    .flatMap(group => getFindings(group, header + parts.join('')))
    .flatMap(({ severity, span }) => (severity === 'error' ? getSpanText(span) : []))
}

test.each<[string, Record<string, string>, string[]]>([
  ['the final schema for a file of queries', { '1_a': create, '2_b': add + drop, queries: select }, ['name']],
  ['the schema at that migration', { '1_a': create, '2_b': select, '10_c': add + drop }, ['email']],
  ['the schema at that line', { schema: [create, select, add, select, drop, select].join('\n') }, ['email', 'name']],
  [
    'a table that is created again',
    { '1_a': create, '2_b': `DROP TABLE shop.users; ${withEmail}`, queries: select },
    [],
  ],
  ['equal copies of a schema', { 'dev/schema': create, 'prod/schema': create, queries: select }, ['email']],
  ['different copies of a schema', { 'dev/schema': create, 'prod/schema': withEmail, queries: select }, []],
  [
    'a migration of one copy',
    { 'dev/schema': withEmail, 'prod/1_a': withEmail, 'prod/2_b': drop, queries: select },
    [],
  ],
  ['migrations in an unknown order', { 'v1/a': withEmail, 'v2/a': select, 'v3/a': drop }, []],
  ['a change that sorts first', { additions: add, schema: create, queries: select }, []],
  ['a change without a keyspace', { schema: create, more: add.replace('shop.', ''), queries: select }, []],
  [
    'a change in a program',
    { schema: create, 'setup.py': `import cassandra\nsession.execute("${add}")`, queries: select },
    [],
  ],
  [
    'a change in a template',
    { schema: create, more: 'ALTER TABLE shop.${table} ADD email text;', queries: select },
    [],
  ],
  ['a change after a missing semicolon', { schema: `${create}\nTRUNCATE shop.users\n${add}`, queries: select }, []],
  ['a rollback', { '1_a.up.cql': create, '2_b.down.cql': select }, []],
  ['another keyspace', { schema: create, queries: 'USE crm; SELECT email FROM users;' }, []],
  ['an unknown table', { queries: `${select} SELECT * FORM users;` }, ['FORM']],
  ['a misspelled verb alone', { queries: 'SELCT * FROM users;' }, ['SELCT']],
  [
    'a dropped index',
    {
      '1_a': `${create} CREATE INDEX ON shop.users (name); ${search}`,
      '2_b': `DROP INDEX shop.users_name_idx; ${search}`,
    },
    ["name = 'a'"],
  ],
  [
    'an unknown index class',
    { schema: `${create} CREATE CUSTOM INDEX ON shop.users () USING 'a.B';`, queries: search },
    [],
  ],
  ['a search index of DSE', { schema: `${create} CREATE SEARCH INDEX ON shop.users;`, queries: search }, []],
  ['an unknown function', { schema: create, queries: 'SELECT shout(name) FROM shop.users WHERE id = pick(1);' }, []],
  ['SQL', { schema: create, report: 'SELECT a.x FROM a JOIN b ON a.k = b.k; DELETE FROM c;' }, []],
  ['SQL on a table with the same name', { schema: create, 'report.sql': 'SELECT * FROM users u JOIN b;' }, []],
  ['notes', { schema: `${create}\nSelect the rows that we inserted\nSELECT * FROM shop.users;` }, []],
  [
    'values from a shell',
    {
      schema: 'CREATE TABLE a.t (d date PRIMARY KEY);',
      queries: "INSERT INTO a.t (d) VALUES ('$1'); INSERT INTO a.t (d) VALUES (`date`);",
    },
    [],
  ],
  ['a join of a known table', { schema: create, queries: 'SELECT * FROM shop.users u JOIN b;' }, ['JOIN']],
  [
    'named queries',
    { schema: create, queries: '-- name: a\nSELECT * FROM shop.users\n-- name: b\nSELECT id FROM shop.users' },
    [],
  ],
  ['a column from a template', { schema: create, queries: 'SELECT "${column}" FROM shop.users;' }, []],
  [
    'branches of a template',
    { schema: create, queries: 'UPDATE shop.users SET name = ? WHERE id = 1{% if a %} AND id = 2{% endif %};' },
    [],
  ],
  ['placeholders', { schema: create, queries: 'INSERT INTO shop.users (id, name) VALUES ({{ row }});' }, []],
  [
    'two indexes on one map',
    {
      schema:
        'CREATE TABLE a.t (k int PRIMARY KEY, m map<int, int>); CREATE INDEX ON a.t (KEYS(m)); CREATE INDEX ON a.t (m); SELECT * FROM a.t WHERE m CONTAINS KEY 1;',
    },
    [],
  ],
  [
    'a renamed field',
    {
      schema:
        'CREATE TYPE a.p (x int); CREATE TABLE a.t (k int PRIMARY KEY, v p); ALTER TYPE a.p RENAME x TO y; SELECT v.y FROM a.t;',
    },
    [],
  ],
])('%s', (_, files, expected) => expect(listMarked(files)).toEqual(expected))

test('what one version accepts is an error only if the files name another', () => {
  const files = { schema: create, queries: 'SELECT dateOf(now()) FROM shop.users;' }
  expect(listMarked(files)).toEqual([])
  expect(listMarked(files, '#- cassandra: 5.0\n')).toEqual(['dateOf'])
})

test.each([
  ['cql/unknown-column', 'SELECT nmae FROM shop.users;', 'SELECT name FROM shop.users;'],
  ['syntax/cql-unreadable', 'select * form shop.users;', 'select * from shop.users;'],
  ['syntax/cql-unreadable', 'DELETE FORM shop.users WHERE id = 1;', 'DELETE FROM shop.users WHERE id = 1;'],
  [
    'syntax/cql-unreadable',
    'DELETE FROM shop.users WHERE id = 1 IF EXIST;',
    'DELETE FROM shop.users WHERE id = 1 IF EXISTS;',
  ],
])('%s fixes %s', (rule, before, after) => {
  checkFix(rule, `#- schema.cql\n${create}\n${before}\n`, `#- schema.cql\n${create}\n${after}\n`)
})

test('an edit of the schema updates the findings of unchanged queries', () => {
  const workspace = createWorkspace({})
  workspace.apply({ set: [{ path: 'queries.cql', text: select }] })
  const counts = [create, withEmail, create].map(text => {
    workspace.apply({ set: [{ path: 'schema.cql', text }] })
    return workspace.snapshot().getFileFindings('queries.cql').length
  })
  expect(counts).toEqual([1, 0, 1])
})

test.each(["'hunter2', 'a'", "1, 'it's hunter2'", '1, "hunter2"', "1 'hunter2'", '$$hunter2$$'])(
  'does not show the values in (%s)',
  async values => {
    const files = new Map([['schema.cql', `${create}\nINSERT INTO shop.users (id, name)\nVALUES (${values});\n`]])
    const output = await captureTranscript('check --verbose', files)
    expect(output).toContain('reject this query')
    expect(output).not.toContain('hunter2')
  },
)

test('an index without a class may serve a range if cassandra.yaml changes its default', () => {
  const files = {
    schema: 'CREATE TABLE a.t (k int PRIMARY KEY, v int); CREATE INDEX ON a.t (v); SELECT k FROM a.t WHERE v > 1;',
  }
  expect(listMarked(files)).toEqual(['v > 1'])
  expect(
    listMarked(files, '#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\ndefault_secondary_index: sai\n'),
  ).toEqual([])
})
