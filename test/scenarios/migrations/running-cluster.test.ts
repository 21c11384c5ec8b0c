/** Tests what `diff` says about a migration, given the queries and the nodes that are running. */
import { expect, test } from 'vitest'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { reviewFixture } from '../../unit/changes/review-fixture.ts'
import { createKeyspaces, orders, writeHistory } from './history-fixtures.ts'

const toCode = (where: string) =>
  `#- app/store.py\nfrom cassandra.cluster import Cluster\nsession = Cluster().connect("shop")\nsession.execute("SELECT total FROM orders WHERE ${where}")\n`
const onNote = 'CREATE INDEX by_note ON orders (note);'
const review = (base: string, statement: string, old = '') =>
  reviewFixture(`${base}${writeHistory([orders + old])}#- edit\n#- migrations/V2__new.cql\n${statement}\n`)

test.each([
  ["id = ? AND note = 'a' ALLOW FILTERING", onNote, ''],
  ["note = 'a'", `DROP INDEX by_note;\n${onNote.replace(';', " USING 'sai';")}`, onNote],
  ['total > 3 ALLOW FILTERING', "CREATE INDEX ON orders (total) USING 'sai';", ''],
])('a query with %s is stopped by %j', (where, statement, old) => {
  const { findings, text } = review(toCode(where), statement, old)
  expect(findings).toEqual(['warning index-stops-query'])
  expect(text).toContain('app/store.py:3')
})

test.each([
  ['id = ?', onNote],
  ['id = ? AND day = ?', 'CREATE INDEX ON orders (day);'],
  ['total > 3 ALLOW FILTERING', 'CREATE INDEX ON orders (total);'],
  // It fails without the index too.
  ["note = 'a'", onNote],
])('a query with %s is not stopped by %j', (where, statement) => {
  expect(review(toCode(where), statement).findings).toEqual([])
})

test.each([
  ['TRUNCATE orders;', 'DN', true],
  ['TRUNCATE orders;', 'UN', false],
  ["ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};", 'DN', true],
  ['ALTER TABLE orders ADD tax int;', 'DN', false],
])('%s with a node that is %s', (statement, state, isBlocked) => {
  const base = `#- status.txt\n${formatStatus(createRunningNodes(['UN', 'UN', state]))}\n${createKeyspaces('shop')}`
  expect(review(base, statement).findings.includes('warning blocked-by-down-node')).toBe(isBlocked)
})
