/** Tests which statements of an edit must run before the release of the application, and which after it. */
import { describe, expect, test } from 'vitest'
import { getReleaseOrder, type ReleaseConflict } from '../../../server/src/core/changes/schema/release-order.ts'
import { getLineNumber } from '../../../server/src/core/rules/shared/line-edits.ts'
import { compareSnapshots } from '../../../server/src/core/workspace/revisions/compare-revisions.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { baseSchema, writeCode, writeEntity, writeRepository } from './release-fixtures.ts'

function findOrder(text: string) {
  const fixture = parseFixture(text)
  const order = getReleaseOrder(
    compareSnapshots(buildSnapshot({ ...fixture, files: fixture.before! }), buildSnapshot(fixture)),
  )
  const format = ({ change, uses }: ReleaseConflict) =>
    `${change.action} ${change.name}: ${uses.map(span => `${span.file.path}:${getLineNumber(span)}`).join(' ')}`
  return { breaking: order.breaking.map(format), needed: order.needed.map(format), editedPaths: order.editedPaths }
}

const byId = 'SELECT route FROM trips WHERE id = ?'
const migrate = (oldQuery: string, statements: string, newQuery: string) =>
  findOrder(`${baseSchema}${writeCode(oldQuery)}#- edit\n#- db/V2__next.cql\n${statements}\n${writeCode(newQuery)}`)

describe('what the running release uses', () => {
  test.each([
    ['SELECT seat FROM trips WHERE id = ?', 'ALTER TABLE trips DROP seat;', 'column-dropped trips'],
    ['UPDATE trips SET seat = ? WHERE id = ? AND leg = ?', 'ALTER TABLE trips DROP seat;', 'column-dropped trips'],
    [
      'SELECT route FROM trips WHERE id = ? AND leg = ?',
      'ALTER TABLE trips RENAME leg TO hop;',
      'column-renamed trips',
    ],
    ['SELECT origin.city FROM trips WHERE id = ?', 'ALTER TYPE place RENAME city TO town;', 'column-renamed place'],
    ['SELECT * FROM fares WHERE route = ?', 'DROP TABLE fares;', 'dropped fares'],
    ['SELECT id FROM trips WHERE route = ?', 'DROP INDEX trips_route_idx;', 'dropped trips_route_idx'],
    [
      'SELECT code FROM made_elsewhere WHERE id = ?',
      'ALTER TABLE made_elsewhere DROP code;',
      'column-dropped made_elsewhere',
    ],
    ['SELECT * FROM made_elsewhere WHERE id = ?', 'DROP TABLE made_elsewhere;', 'dropped made_elsewhere'],
    [
      'BEGIN BATCH DELETE FROM trips WHERE id = ?; DELETE FROM fares WHERE route = ?; APPLY BATCH',
      'DROP TABLE fares;',
      'dropped fares',
    ],
    [
      'SELECT cents FROM fares WHERE route = ?',
      'DROP TABLE fares;\nCREATE TABLE fares (route text, day date, cents int, PRIMARY KEY ((route, day)));',
      'dropped fares',
    ],
    [
      'SELECT cents FROM fares WHERE route = ?',
      'DROP TABLE fares;\nCREATE TABLE fares (route uuid PRIMARY KEY, cents int);',
      'dropped fares',
    ],
  ])('%s is broken by %j', (query, statements, change) => {
    expect(migrate(query, statements, byId).breaking).toEqual([`${change}: app/store.py:3`])
  })

  test.each([
    ['SELECT * FROM trips WHERE id = ?', 'ALTER TABLE trips DROP seat;'],
    ['SELECT seat FROM fares WHERE route = ?', 'ALTER TABLE trips DROP seat;'],
    ['SELECT seat FROM trips WHERE id = ?', 'ALTER TABLE trips DROP seat;\nALTER TABLE trips ADD seat text;'],
    ['SELECT id FROM trips WHERE route = ? ALLOW FILTERING', 'DROP INDEX trips_route_idx;'],
    [
      'SELECT id FROM trips WHERE route = ?',
      "DROP INDEX trips_route_idx;\nCREATE INDEX i ON trips (route) USING 'sai';",
    ],
    ['SELECT origin FROM trips WHERE id = ?', 'ALTER TYPE place RENAME city TO town;'],
    ['SELECT seat FROM other.trips WHERE id = ?', 'ALTER TABLE rail.trips DROP seat;'],
    ['SELECT seat, typo FROM trips WHERE id = ?', 'ALTER TABLE trips DROP seat;'],
    [
      'SELECT cents FROM fares WHERE route = ?',
      'DROP TABLE fares;\nCREATE TABLE fares (route varchar PRIMARY KEY, cents int, tax int);',
    ],
  ])('%s is not broken by %j', (query, statements) => {
    expect(migrate(query, statements, byId).breaking).toEqual([])
  })

  test('an index that must go before its column is the first statement that breaks a query', () => {
    const statements = 'DROP INDEX trips_route_idx;\nALTER TABLE trips DROP route;'
    expect(migrate('SELECT id FROM trips WHERE route = ?', statements, 'SELECT * FROM trips').breaking).toEqual([
      'dropped trips_route_idx: app/store.py:3',
      'column-dropped trips: app/store.py:3',
    ])
  })

  test('a dropped keyspace breaks the queries of its own tables', () => {
    const create = (name: string) =>
      `CREATE KEYSPACE ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\nCREATE TABLE ${name}.logs (id int PRIMARY KEY);\n`
    const code = writeCode('SELECT id FROM kept.logs', 'SELECT id FROM old.logs')
    const edit = '#- edit\n#- db/V2__next.cql\nDROP KEYSPACE old;\n'
    expect(findOrder(`#- db/V1__start.cql\n${create('kept')}${create('old')}${code}${edit}`).breaking).toEqual([
      'dropped old: app/store.py:4',
    ])
  })

  test('a service is not broken by the migration of another one with a table of the same name', () => {
    const service = (name: string) =>
      `${baseSchema}${writeCode('SELECT seat FROM trips WHERE id = ?')}`.replaceAll('#- ', `#- ${name}/`)
    const edit = '#- edit\n#- bus/db/V2__next.cql\nALTER TABLE trips DROP seat;\n'
    expect(findOrder(service('bus') + service('ferry') + edit).breaking).toEqual([
      'column-dropped trips: bus/app/store.py:3',
    ])
  })

  test('an outdated script with the whole schema does not hide the migration', () => {
    const snapshot = baseSchema.replace('db/V1__start.cql', 'docker/schema.cql')
    const edit = '#- edit\n#- db/V2__next.cql\nALTER TABLE trips DROP seat;\n'
    expect(findOrder(snapshot + baseSchema + writeCode('SELECT seat FROM trips') + edit).breaking).toHaveLength(1)
  })

  test.each(['tests/test_store.py', 'examples/store.py', 'db/migrations/copy_seats.py'])('%s is not running', path => {
    const code = writeCode('SELECT seat FROM trips').replace('app/store.py', path)
    const order = findOrder(
      `${baseSchema}${code}#- edit\n#- db/V2__next.cql\nALTER TABLE trips DROP seat;\n#- removed: ${path}\n`,
    )
    expect(order).toEqual({ breaking: [], needed: [], editedPaths: [] })
  })

  test.each([
    ['ALTER TABLE fares DROP cents;', 'column-dropped fares: src/Fare.java:5'],
    ['DROP TABLE fares;', 'dropped fares: src/Fare.java:3'],
  ])('%s breaks an entity only if something stores it', (statement, conflict) => {
    const rest = `${writeEntity('int cents;')}#- edit\n#- db/V2__next.cql\n${statement}\n`
    expect(findOrder(baseSchema + writeRepository() + rest).breaking).toEqual([conflict])
    expect(findOrder(baseSchema + rest).breaking).toEqual([])
  })

  test('a dropped index breaks the method of a repository', () => {
    const schema = `${baseSchema}CREATE INDEX by_cents ON fares (cents);\n`
    const code = writeEntity('int cents;') + writeRepository('List<Fare> findByCents(int cents);')
    expect(findOrder(`${schema}${code}#- edit\n#- db/V2__next.cql\nDROP INDEX by_cents;\n`).breaking).toEqual([
      'dropped by_cents: src/Fares.java:3',
    ])
  })
})

describe('what the new release needs', () => {
  test.each([
    ['SELECT gate FROM trips WHERE id = ?', 'ALTER TABLE trips ADD (gate text, unused int);', 'changed trips'],
    ['SELECT * FROM stops', 'CREATE TABLE stops (id int PRIMARY KEY);', 'created stops'],
    ['SELECT origin.zip FROM trips WHERE id = ?', 'ALTER TYPE place ADD zip text;', 'changed place'],
    ['SELECT id FROM trips WHERE seat = ?', 'CREATE INDEX by_seat ON trips (seat);', 'created by_seat'],
    ['SELECT hop FROM trips WHERE id = ?', 'ALTER TABLE trips RENAME leg TO hop;', 'column-renamed trips'],
    [
      'SELECT route FROM by_cents WHERE cents = ?',
      'CREATE MATERIALIZED VIEW by_cents AS SELECT * FROM fares WHERE cents IS NOT NULL AND route IS NOT NULL PRIMARY KEY (cents, route);',
      'created by_cents',
    ],
  ])('%s needs %j', (query, statements, change) => {
    expect(migrate(byId, statements, query).needed).toEqual([`${change}: app/store.py:3`])
  })

  test.each([
    ['SELECT * FROM trips WHERE id = ?', 'ALTER TABLE trips ADD gate text;'],
    ['SELECT id FROM trips WHERE seat = ? ALLOW FILTERING', 'CREATE INDEX by_seat ON trips (seat);'],
    ['SELECT seat FROM trips WHERE id = ?', 'CREATE TABLE stops (id int PRIMARY KEY, seat text);'],
  ])('%s works without %j', (query, statements) => {
    expect(migrate(byId, statements, query).needed).toEqual([])
  })

  test('a new field of an entity needs its column', () => {
    const edit = `#- edit\n#- db/V2__next.cql\nALTER TABLE fares ADD tax int;\n${writeEntity('int tax;')}`
    expect(findOrder(baseSchema + writeRepository() + writeEntity('') + edit)).toEqual({
      breaking: [],
      needed: ['changed fares: src/Fare.java:5'],
      editedPaths: ['src/Fare.java'],
    })
  })
})

describe('a script that is edited in place', () => {
  const write = (start: string, column: string) =>
    `#- schema.cql\n${start}\nCREATE TABLE rail.trips (id int PRIMARY KEY, ${column} text);\n${writeCode(`SELECT ${column} FROM rail.trips`)}`
  const replaceColumn = (start: string) => findOrder(`${write(start, 'seat')}#- edit\n${write(start, 'berth')}`)

  test('stands for the ALTER statements that a running cluster needs', () => {
    const conflicts = ['changed rail.trips: app/store.py:3']
    expect(replaceColumn('')).toMatchObject({ breaking: conflicts, needed: conflicts })
  })

  test('has no order if it starts from nothing', () => {
    expect(replaceColumn('DROP KEYSPACE IF EXISTS rail;')).toMatchObject({ breaking: [], needed: [] })
  })
})

test.each([
  ['an edited query', writeCode('SELECT seat FROM trips'), ['app/store.py']],
  ['a deleted file', '#- removed: app/store.py\n', ['app/store.py']],
  ['a new file', writeCode(byId).replace('store', 'more'), ['app/more.py']],
  ['other code', `${writeCode(byId)}print("ready")\n`, []],
  ['spaces in a query', writeCode(byId.replace(' ', '   ')), []],
])('the edited source files after %s', (_, edit, paths) => {
  expect(findOrder(`${baseSchema}${writeCode(byId)}#- edit\n${edit}`).editedPaths).toEqual(paths)
})
