/** Tests the completion of functions, batches, keys and indexes. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TYPE shop.address (street text, zip int);
CREATE TABLE shop.users (email text PRIMARY KEY, home address, tags map<text, int>, past frozen<list<int>>);
CREATE TABLE shop.orders (customer uuid, month int, at timestamp, note text, PRIMARY KEY ((customer, month), at));`

function complete(text: string, { version = '4.1', trigger = '', file = 'queries.cql' } = {}) {
  const fixture = parseFixture(`#- cassandra: ${version}\n#- schema.cql\n${schema}\n#- ${file}\n${text}\n`)
  const items = getCompletions(buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset, trigger)
  return items.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
}
const listLabels = (...args: Parameters<typeof complete>) => complete(...args).map(({ label }) => label)

const write = 'DELETE FROM shop.users WHERE email = ?;'
const routes =
  'CREATE TABLE shop.routes (id int PRIMARY KEY, stops list<frozen<address>>, ends map<text, tuple<int, address>>);'
const table = 'CREATE TABLE shop.t (a int, b map<int, int>, c int, s int STATIC,'

test.each([
  ['SELECT home.$0 FROM shop.users;', 'street, zip'],
  ['UPDATE shop.users SET home.$0', 'street, zip'],
  ['UPDATE shop.users SET home = {$0}', 'street, zip'],
  ["INSERT INTO shop.users (email, home) VALUES ('a', {street: 'b', $0})", 'zip'],
  [`${routes} UPDATE shop.routes SET stops = stops + [{zip: 1}, {$0}]`, 'street, zip'],
  [`${routes} UPDATE shop.routes SET ends = {'first': (1, {z$0})}`, 'street, zip'],
  [`${routes} UPDATE shop.routes SET ends = {$0}`, ''],
  ['SELECT email.$0 FROM shop.users;', ''],
  ['SELECT * FROM shop.orders WHERE month = 1.$0', ''],
  ['TRUNCATE shop.$0', 'users, orders'],
  ['ALTER TABLE IF EXISTS shop.$0', 'users, orders'],
  ['CREATE TABLE shop.$0', ''],
  ['-- The tables of shop.$0', ''],
  ['/* The tables ($0) */', ''],
  ['SELECT * FROM shop.orders WHERE token($0)', 'customer, month'],
  ['SELECT writetime($0) FROM shop.orders;', 'note'],
  ['SELECT * FROM shop.orders WHERE at > $0', 'toTimestamp, currentTimestamp'],
  ['INSERT INTO shop.orders (note, customer) VALUES (?, $0)', 'now, uuid, minTimeuuid, maxTimeuuid, currentTimeuuid'],
  ['UPDATE shop.orders SET note = $0', ''],
  ['UPDATE shop.orders SET note = fr$0', 'floor, fromJson'],
  ['SELECT * FROM shop.orders LIMIT n$0', ''],
  ['BEGIN $0', 'BATCH, UNLOGGED BATCH, COUNTER BATCH'],
  ['BEGIN UNLOGGED $0', 'BATCH'],
  ['BEGIN BATCH\n  $0\nAPPLY BATCH;', 'INSERT INTO, UPDATE, DELETE, APPLY BATCH'],
  [`BEGIN BATCH\n  ${write}\n  $0\nAPPLY BATCH;`, 'INSERT INTO, UPDATE, DELETE, APPLY BATCH'],
  [`BEGIN BATCH\n  ${write}\n  AP$0`, 'INSERT, UPDATE, DELETE, APPLY BATCH'],
  [`BEGIN BATCH\n  ${write}\n  $0`, 'INSERT, UPDATE, DELETE, APPLY BATCH'],
  [`BEGIN BATCH\n  ${write}\nAPPLY $0`, 'BATCH'],
  ['CREATE TABLE shop.t ($0)', ''],
  ['CREATE TABLE shop.t (a int $0)', 'PRIMARY KEY, STATIC'],
  ['CREATE TABLE shop.t (a int PRIMARY KEY, $0)', ''],
  [`${table}$0)`, ''],
  [`${table}\n  PR$0\n);`, 'PRIMARY KEY'],
  [`${table} PRIMARY $0`, 'KEY'],
  [`${table} PRIMARY KEY ($0));`, 'a, b, c'],
  [`${table} PRIMARY KEY ((c, $0)));`, 'a, b'],
  [`${table} PRIMARY KEY (a, c)) WITH CLUSTERING ORDER BY ($0);`, 'c'],
  [`${table} PRIMARY KEY (a, c)) WITH CLUSTERING ORDER BY (c $0);`, 'ASC, DESC'],
  [
    'CREATE MATERIALIZED VIEW v AS SELECT * FROM shop.orders WHERE note IS NOT NULL PRIMARY KEY (note, $0)',
    'customer, month, at',
  ],
  ['USE shop;\nCREATE INDEX by_note ON $0', 'users, orders'],
  ['CREATE CUSTOM INDEX IF NOT EXISTS ON shop.$0', 'users, orders'],
  ['USE shop;\nCREATE INDEX ON orders ($0);', 'customer, month, at, note'],
  ['CREATE INDEX ON shop.users ($0', 'home, tags, keys(tags), values(tags), entries(tags), full(past)'],
  ['CREATE INDEX ON shop.users (keys($0));', 'tags'],
  ['CREATE INDEX ON shop.missing ($0);', ''],
])('completes %s', (text, expected) => expect(listLabels(text).join(', ')).toBe(expected))

test('a selector gets the columns first, and then the functions of its version', () => {
  const select = (version: string) => listLabels('SELECT $0 FROM shop.orders;', { version })
  expect(select('4.1').slice(0, 5)).toEqual(['customer', 'month', 'at', 'note', 'count'])
  expect(select('4.1')).not.toContain('to_date')
  expect(select('5.0')).toContain('to_date')
  expect(select('3.11')).not.toContain('currentDate')
})

test('the cursor ends inside the parentheses only if the function takes arguments', () => {
  const texts = complete('UPDATE shop.orders SET note = ? WHERE at = $0').map(({ insertText }) => insertText)
  expect(texts).toEqual(['toTimestamp($1)', 'currentTimestamp()'])
})

test('a statement can be a batch or an index, also after a finished batch', () => {
  expect(listLabels(`BEGIN BATCH ${write} APPLY BATCH;\n$0`)).toEqual(
    expect.arrayContaining(['BEGIN BATCH', 'CREATE INDEX']),
  )
})

test('a period opens the list in CQL, but not in an address', () => {
  expect(listLabels('SELECT * FROM shop.$0', { trigger: '.' })).toEqual(['users', 'orders'])
  const peer = '[Peer]\nPersistentKeepalive = $0'
  expect(listLabels(peer, { file: 'wg0.conf' })).not.toEqual([])
  expect(listLabels(peer, { file: 'wg0.conf', trigger: '.' })).toEqual([])
})
