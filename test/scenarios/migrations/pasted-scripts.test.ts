/** Tests that every statement of a pasted script is read or listed, and the queries that come from habits of SQL. */
import { expect, test } from 'vitest'
import { listGaps, listScriptProblems, orders, view } from './history-fixtures.ts'

const select = 'SELECT nothing FROM orders'
const paste = (text: string) => `#- cassandra: 5.0\n#- schema.cql\n${orders}\n#- pasted.cql\n${text}\n`

test.each([
  ['a prompt', `cqlsh:shop> ${select};`, 1],
  ['a prompt before a write', 'admin@cqlsh> TRUNCATE orders;', 1],
  ['output', `SELECT id FROM orders;\n id\n----\n  1\n\n(1 rows)\n${select};`, 7],
  ['an error', `SELECT id FROM orders;\nInvalidRequest: code=2200 message="can't"\n${select};`, 3],
  ['a query without a semicolon', `SELECT id FROM orders\n${select}`, 2],
  ['an index without a semicolon', 'CREATE INDEX ON orders (note)\nDROP TABLE orders;', 1],
  ['a view without a semicolon', `${view.slice(0, -1)}\n${select};`, 1],
])('lists the statement after %s', (_, text, line) => {
  expect(listGaps(paste(text))).toEqual([expect.stringMatching(`^pasted.cql:${line}: `)])
})

test.each([
  view.replace(' SELECT', '\nSELECT'),
  'BEGIN BATCH\nINSERT INTO orders (id, day) VALUES (?, ?)\nDELETE FROM orders WHERE id = ?\nAPPLY BATCH;',
  "UPDATE orders SET note = 'a\nDROP TABLE orders\n' /*\nSELECT id FROM orders */ WHERE id = ? AND day = ?;",
  'ALTER TABLE orders\nDROP note;',
  'cqlsh> DESCRIBE KEYSPACE shop;\n\nCREATE TABLE carts (id int PRIMARY KEY);',
  'GRANT\nSELECT ON orders TO app;',
])('lists nothing in %j', text => {
  expect([...listGaps(paste(text)), ...listScriptProblems(paste(text))]).toEqual([])
})

test.each(['.', '\\.'])('reads on after the rows of a COPY that end with %s', end => {
  const fixture = paste(`COPY orders (id, note) FROM STDIN;\n1,King's Hall\n2,a;b\n${end}\n${select};`)
  expect(listScriptProblems(fixture)).toEqual([expect.stringContaining('has no column nothing')])
  expect(listGaps(fixture)).toEqual([])
})

test.each([
  ['SELECT songs[0] FROM lists;', 'element of list songs'],
  ["SELECT tags['a'] FROM lists;", undefined],
  ['SELECT id FROM lists WHERE owner = null ALLOW FILTERING;', 'compares owner with null'],
  ['UPDATE lists SET owner = null WHERE id = 1 IF owner > null;', 'compares owner with null'],
  ['UPDATE lists SET owner = null WHERE id = 1 IF owner != null;', undefined],
  [`INSERT INTO lists JSON '{"owner": "a"}';`, 'lacks key column id'],
  [`INSERT INTO lists JSON '{"id": null}';`, 'lacks key column id'],
  [`INSERT INTO lists JSON '{"ID": 1}';`, undefined],
])('%s', (query, reason) => {
  const table = 'CREATE TABLE lists (id int PRIMARY KEY, owner text, songs list<text>, tags map<text, int>);'
  expect(listScriptProblems(paste(`${table}\n${query}`))).toEqual(reason ? [expect.stringContaining(reason)] : [])
})
