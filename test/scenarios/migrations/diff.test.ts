/** Tests what `foretell diff` says of each statement of a new migration. */

import { expect, test } from 'vitest'
import { getEffect } from '../../../server/src/core/change-review/change-effect.ts'
import { reviewFixture } from '../../unit/changes/review-fixture.ts'
import { createKeyspaces, orders, view, writeHistory } from './history-fixtures.ts'

const history = [orders, 'CREATE INDEX ON orders (total);', 'ALTER TABLE orders DROP note;']
function addMigration(statements: string, { config = 'cassandra: "5.0"', scripts = history } = {}) {
  const base = `#- cluster: 1x3\n#- foretell.yaml\n${config}\n${createKeyspaces('shop')}${writeHistory(scripts)}`
  const { report, text } = reviewFixture(
    `${base}#- edit\n#- migrations/V${scripts.length + 1}__new.cql\n${statements}\n`,
  )
  return {
    text,
    effects: report.changes.map(getEffect),
    problems: report.added.flatMap(({ severity, rule }) => (severity === 'info' ? [] : `${severity} ${rule}`)),
  }
}

test.each([
  ['ALTER TABLE orders\n  ADD note int;', 'cql/schema-rejected'],
  ['ALTER TABLE orders DROP total;', 'cql/schema-rejected'],
  ['ALTER TABLE orders ADD total int;', 'change/statement-rejected'],
  ['ALTER TABLE orders ADD (a int b int);', 'syntax/cql-unreadable'],
  ["CREATE TABLE carts (id int PRIMARY KEY)\n  WITH compaction = {'class': 'Leveled'};", 'cql/table-option-rejected'],
  [view.replaceAll('note', 'total'), 'cql/feature-switched-off'],
])('%j is rejected, and has no other effect', (statement, rule) => {
  expect(addMigration(statement)).toMatchObject({ effects: ['refused'], problems: [`error ${rule}`] })
})

test('a migration is rejected even if the same edit updates a snapshot of the schema', () => {
  const edit = `#- schema.cql\n${orders.replace('note text', 'note int')}\n#- migrations/V4__note.cql\nALTER TABLE orders ADD note int;\n`
  const { report } = reviewFixture(`#- schema.cql\n${orders}\n${writeHistory(history)}#- edit\n${edit}`)
  expect(report.changes.flatMap(change => (change.span.file.path.includes('V4') ? getEffect(change) : []))).toEqual([
    'refused',
  ])
})

test('a second view is rejected too while views are disabled', () => {
  const review = addMigration(view.replace('by_note', 'again'), { scripts: [orders, view] })
  expect(review.effects).toEqual(['refused'])
  expect(review.problems.filter(text => text.startsWith('error'))).toEqual(['error cql/feature-switched-off'])
})

test('a statement that may be rejected is not called applicable', () => {
  const review = addMigration('CREATE TABLE carts (\n  id int PRIMARY KEY,\n  at datetime\n);')
  expect(review).toMatchObject({ effects: ['ignored'], problems: ['warning cql/name-not-created'] })
})

test('one comment accepts a name from elsewhere in both commands', () => {
  expect(
    addMigration('-- foretell: ignore cql/name-not-created by hand\nALTER TABLE carts ADD a int;').problems,
  ).toEqual([])
})

test('each statement that deletes or builds something gets one line', () => {
  const scripts = ['CREATE TABLE orders (id int PRIMARY KEY, a int, b int, c int);']
  const review = addMigration(
    'ALTER TABLE orders DROP (a, b);\nDELETE FROM orders WHERE id = 1;\nCREATE INDEX ON orders (c);',
    { scripts },
  )
  expect(review.problems).toEqual(['error change/data-dropped', 'warning change/data-dropped'])
  expect(review.text).toContain('delete columns a and b of table shop.orders')
  expect(review.text).toContain('Every node will build it')
})

test.each([
  ['4.1', '5.0', ['warning change/schema-during-upgrade']],
  ['4.0', '4.1', []],
])('a schema change on nodes with %s and %s', (older, newer, problems) => {
  const config = `cassandra: "${older}"\nnodes:\n  db1: { cassandra: "${newer}" }`
  expect(addMigration('ALTER TABLE orders ADD tax int;', { config }).problems).toEqual(problems)
})

test('a second keyspace does not make the old migrations look edited', () => {
  const base = `#- cluster: 1x3\n${createKeyspaces('shop')}${writeHistory(history)}`
  expect(reviewFixture(`${base}#- edit\n${createKeyspaces('shop', 'audit')}`).changes).toEqual(['keyspace-added audit'])
})
