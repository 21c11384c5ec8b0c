/** Tests the reasons and fixes for SQL in a migration, and the rule for an invalid primary key. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { applyEachFix, findAll, listProblems } from '../../unit/rules/rule-results.ts'
import { orders, writeHistory } from './history-fixtures.ts'

const write = (statement: string) => `#- foretell.yaml\ncassandra: "5.0"\n${writeHistory([orders, statement])}`
const alter = 'ALTER TABLE orders'

test.each([
  [`${alter} ADD a text NOT NULL;`, 'NOT NULL', `${alter} ADD a text;`],
  [`${alter} ADD COLUMN a varchar(20) NOT NULL DEFAULT 'x;y';`, 'COLUMN', `${alter} ADD a varchar;`],
  [`${alter} DROP COLUMN note;`, 'COLUMN', `${alter} DROP note;`],
  [`${alter} DROP note, total;`, 'parentheses', `${alter} DROP (note, total);`],
  [`${alter} ADD COLUMN a int, ADD COLUMN b decimal(9,2);`, 'parentheses', `${alter} ADD (a int, b decimal);`],
  [`${alter} ADD a map<text, int> DEFAULT {};`, 'default values', `${alter} ADD a map<text, int>;`],
  [`${alter} ADD key int UNIQUE;`, 'unique', `${alter} ADD key int;`],
  [`${alter} ADD a int IF NOT EXISTS;`, 'must follow ADD', `${alter} ADD IF NOT EXISTS a int;`],
  [`${alter} ADD a text[];`, 'lists', `${alter} ADD a list<text>;`],
  [`${alter} ADD a timestamp with time zone;`, 'another name', `${alter} ADD a timestamp;`],
  [`${alter} ADD a map<STRING, long>;`, 'type string', `${alter} ADD a map<text, bigint>;`],
  [`${alter} ADD a datetime;`, 'type datetime', `${alter} ADD a timestamp;`],
  [
    'CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB;',
    'generates',
    'CREATE TABLE t (id int PRIMARY KEY);',
  ],
  ['CREATE TABLE t (id int PRIMARY KEY, null text, a int);', 'syntax error', '"null" text'],
  ['CREATE TYPE t (a varchar(9));', 'length', 'CREATE TYPE t (a varchar);'],
  ['CREATE UNIQUE INDEX i ON orders (note);', 'unique', 'CREATE INDEX i ON orders (note);'],
  ['CREATE INDX i ON orders (note);', 'INDX', 'CREATE INDEX i ON orders (note);'],
  ['CREATE TABLE t (id int PRIMARY KEY, a int\n  first text);', 'syntax error', 'a int,\n  first text'],
])('%s', (statement, reason, corrected) => {
  const [finding, ...others] = findAll(write(statement)).filter(({ severity }) => severity !== 'info')
  expect(others).toEqual([])
  expect(finding!.headline).toContain(reason)
  const [fix] = applyEachFix(finding!.rule, write(statement))
  expect(fix!.text).toContain(corrected)
  expect(listProblems(fix!.findings)).toEqual([])
})

test.each([
  [`${alter} RENAME TO sales;`, 'cannot be renamed'],
  [`${alter} MODIFY note int;`, 'cannot be changed'],
  [`${alter} ADD CONSTRAINT u UNIQUE (note);`, 'no keys or constraints'],
  [`${alter} ADD a int nonsense;`, 'expected the end'],
  [`${alter} ADD a int nonsense NOT NULL;`, 'expected the end'],
  [`${alter} DROP note DROP total;`, 'expected the end'],
  ['CREATE SEQUENCE numbers;', 'a kind of object'],
])('%s has no fix', (statement, reason) => {
  const errors = findAll(write(statement)).filter(({ severity }) => severity === 'error')
  expect(errors.map(wordFinding).map(({ message, fixes }) => [message, listFixes({ fixes })])).toEqual([
    [expect.stringContaining(reason), []],
  ])
})

test('outside a history, text that only starts like DDL may be prose', () => {
  expect(listProblems(findAll(`#- notes.cql\n${orders}\nCreate an index later;\n`))).toEqual([])
})

const former = 'repair/removed-table-option'
const table = 'CREATE TABLE shop.t (a int, PRIMARY KEY (b));\n'
const check = (files: Readonly<Record<string, string>>, ...options: readonly string[]) =>
  runCommand(['check', ...options], Object.entries({ 'schema.cql': table, ...files }))

test.each([former, 'cql', 'cql/*'])('an invalid primary key is selected and ignored by %s', async selector => {
  expect((await check({}, '--select', selector)).output).toContain('cql/invalid-primary-key')
  expect((await check({}, '--ignore', selector)).output).toContain('No problems found')
})

test('its present group overrides its former one', async () => {
  const { output } = await check({ 'foretell.yaml': 'rules: { repair/*: "off", cql/*: warning }' })
  expect(output).toContain('warning cql/invalid-primary-key')
})

test.each([
  { 'schema.cql': `-- foretell: ignore ${former} known\n${table}` },
  { 'foretell.yaml': `rules:\n  ${former}: off\n` },
  { 'foretell.yaml': 'rules: { repair/*: "off" }' },
  { 'foretell.yaml': `suppress:\n  - { rule: ${former}, reason: known }\n` },
  {
    'foretell.yaml': 'baseline: known.json\n',
    'known.json': JSON.stringify({ version: 2, findings: [`${former} statement:schema.cql/table t b`] }),
  },
  {
    'foretell.yaml': 'baseline: known.json\n',
    'known.json': JSON.stringify({ version: 1, findings: [{ rule: former, file: 'schema.cql', message: 'b' }] }),
  },
])('and hidden by %j', async files => {
  expect((await check(files)).output).toContain('No problems found')
})
