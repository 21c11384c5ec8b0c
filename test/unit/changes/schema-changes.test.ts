/** Tests how `foretell diff` reviews CQL migrations. */
import { describe, expect, test } from 'vitest'
import { reviewFixture, reviewReplacement } from './review-fixture.ts'

const replication = (factors: string) => `replication = {'class': 'NetworkTopologyStrategy', ${factors}}`
const schema = `CREATE KEYSPACE shop WITH ${replication("'dc1': 3")};
CREATE TABLE shop.orders (customer uuid, placed timestamp, total decimal, note text, PRIMARY KEY (customer, placed));
`
const cluster = '#- cluster: 1x3\n'

const addMigration = (statements: string, { name = '002_change.cql', nodes = cluster } = {}) =>
  reviewFixture(`${nodes}#- cql/001_init.cql\n${schema}#- edit\n#- cql/${name}\n${statements}\n`)

describe.each([
  ['with nodes', cluster],
  ['without nodes', ''],
])('a new migration %s', (_, nodes) => {
  test.each([
    ['DROP KEYSPACE IF EXISTS shop;', 'error data-dropped', 'keyspace-dropped shop'],
    ['USE shop;\ndrop table Orders;', 'error data-dropped', 'table-dropped shop.orders'],
    ['TRUNCATE orders;', 'error data-dropped', 'table-truncated shop.orders'],
    ['TRUNCATE TABLE other.events;', 'error data-dropped', 'table-truncated other.events'],
    ['ALTER TABLE shop.orders DROP IF EXISTS total;', 'error data-dropped', 'column-dropped shop.orders.total'],
    ['DROP MATERIALIZED VIEW IF EXISTS shop.by_day;', 'warning data-dropped', 'view-dropped shop.by_day'],
    [
      'ALTER TABLE orders WITH gc_grace_seconds = 86400;',
      'warning gc-grace-lowered',
      'table-option shop.orders gc_grace_seconds',
    ],
    [
      "ALTER TABLE shop.orders WITH compaction = {'class': 'org.apache.cassandra.db.compaction.LeveledCompactionStrategy'};",
      'warning compaction-changed',
      'table-option shop.orders compaction',
    ],
  ])('%s', (statements, finding, change) => {
    expect(addMigration(statements, { nodes })).toMatchObject({ findings: [finding], changes: [change] })
  })

  test('a lower RF drops replicas, and loses tolerance', () => {
    const review = addMigration(`ALTER KEYSPACE shop WITH ${replication("'dc1': 2")};`, { nodes })
    expect(review).toMatchObject({ findings: ['warning replicas-dropped'], changes: ['replication shop'] })
    const lost = review.report.added.filter(({ rule }) => rule === 'failure/lost-with-one-node')
    expect(lost.map(({ severity }) => severity)).toEqual(['warning'])
  })
})

test.each([
  ['CREATE TABLE shop.carts (id uuid PRIMARY KEY) WITH gc_grace_seconds = 86400;', ['table-added shop.carts']],
  [
    'ALTER TABLE shop.orders ADD (a int, b map<text, int>);',
    ['column-added shop.orders.a', 'column-added shop.orders.b'],
  ],
  ['ALTER TABLE shop.orders RENAME placed TO created;', ['column-renamed shop.orders.placed']],
  ["ALTER TABLE shop.orders WITH comment = 'Orders';", ['table-option shop.orders comment']],
  ['CREATE TYPE IF NOT EXISTS shop.address (street text);', ['type-added shop.address']],
  [
    'CREATE TYPE shop.address (street text);\nALTER TYPE shop.address ADD zip text;',
    ['type-added shop.address', 'column-added shop.address.zip'],
  ],
  ['CREATE INDEX ON shop.orders (note);', ['index-added shop.orders_note_idx']],
  ['DROP INDEX IF EXISTS shop.by_note;', ['index-dropped shop.by_note']],
  [
    'DROP TABLE IF EXISTS shop.tmp;\nCREATE TABLE shop.tmp (id int PRIMARY KEY);',
    ['table-dropped shop.tmp', 'table-added shop.tmp'],
  ],
  [
    'CREATE TABLE shop.tmp (id int PRIMARY KEY);\nTRUNCATE shop.tmp;',
    ['table-added shop.tmp', 'table-truncated shop.tmp'],
  ],
  ['ALTER TABLE shop.orders WITH gc_grace_seconds = 864000;', ['statement shop.orders']],
])('lists the harmless migration %s', (statements, changes) => {
  expect(addMigration(statements)).toMatchObject({ findings: [], changes })
})

test('reports an existing table that is dropped and created again', () => {
  const { findings } = addMigration('DROP TABLE IF EXISTS shop.orders;\nCREATE TABLE shop.orders (id int PRIMARY KEY);')
  expect(findings).toEqual(['error data-dropped'])
})

test.each([
  ['V2__drop_table.cql', ['error data-dropped']],
  ['002_drop_old_orders.up.cql', ['error data-dropped']],
  ['002_scale_down_storage.cql', ['error data-dropped']],
  ['cleanup.cql', ['warning data-dropped']],
  ['001_init.down.cql', []],
  ['U1__init.cql', []],
  ['rollback/001_init.cql', []],
])('a DROP in %s', (name, findings) => {
  expect(addMigration('DROP TABLE shop.orders;', { name }).findings).toEqual(findings)
})

test('ignores the rollback section of a migration, and accepts a suppression comment', () => {
  const up = '-- migrate:up\nALTER TABLE shop.orders ADD tax int;\n-- migrate:down\nALTER TABLE shop.orders DROP tax;'
  expect(addMigration(up).findings).toEqual([])
  expect(
    addMigration('-- foretell: ignore change/data-dropped archived\nDROP TABLE shop.orders;').report.added,
  ).toEqual([])
})

test('says whether the nodes keep a snapshot', () => {
  const nodes = `${cluster}#- dc1/db2/cassandra.yaml (patch)\nauto_snapshot: false\n`
  expect(addMigration('TRUNCATE shop.orders;', { nodes }).text).toContain('Node db2 will keep no snapshot')
})

test('does not report an old DROP again when its file is renamed or reformatted', () => {
  const review = reviewFixture(`${cluster}#- 001_init.cql\n${schema}#- 002.cql\nDROP TABLE shop.orders;
#- edit\n#- removed: 002.cql\n#- cql/002_orders.cql\ndrop table if exists\n  shop.orders ;\n`)
  expect(review).toMatchObject({ findings: [], changes: [] })
})

test('tells a deleted CREATE from a DROP', () => {
  const review = reviewFixture(`${cluster}#- schema.cql\n${schema}#- edit\n#- removed: schema.cql\n`)
  expect(review).toMatchObject({
    findings: ['info keyspace-removed'],
    changes: ['keyspace-removed shop', 'table-removed shop.orders'],
  })
  expect(review.text).toContain('stays in the cluster')
})

describe('an edit of an existing statement', () => {
  const conditional = schema.replaceAll(' shop', ' IF NOT EXISTS shop')
  const ignored = ['warning schema-edit-ignored']

  test.each([
    ['schema.cql', conditional, 'note text', 'note text, tax int', ignored],
    ['schema.cql', schema, 'note text', 'note text, tax int', []],
    ['schema.cql', schema, 'note text', 'note VARCHAR', []],
    ['schema.cql', schema, 'total decimal', 'total double', ignored],
    ['schema.cql', schema, '(customer, placed)', '((customer, placed))', ignored],
    ['schema.cql', schema, 'placed));', 'placed)) WITH CLUSTERING ORDER BY (placed DESC);', ignored],
    ['schema.cql', `DROP KEYSPACE IF EXISTS shop;\n${conditional}`, 'total decimal', 'total double', []],
    ['V1__init.cql', schema, 'note text', 'note text, tax int', ignored],
    ['V1__init.cql', schema, 'placed));', 'placed));\nALTER TABLE shop.orders ADD tax int;', ignored],
    ['01-init.cql', conditional, 'placed));', 'placed));\nCREATE TABLE IF NOT EXISTS shop.t (id int PRIMARY KEY);', []],
  ])('%s (%#)', (name, text, from, to, findings) => {
    const review = reviewFixture(`${cluster}#- ${name}\n${text}#- edit\n#- ${name}\n${text.replace(from, to)}`)
    expect(review.findings).toEqual(findings)
  })

  test('says that the findings about a new replication apply to the ALTER', () => {
    const review = reviewReplacement(`${cluster}#- schema.cql\n${conditional}`, ["'dc1': 3", "'dc1': 2"])
    expect(review.findings.toSorted()).toEqual(['warning replicas-dropped', ...ignored])
    expect(review.text).toContain(
      'other findings about this edit. They describe what will happen when you apply the change',
    )
  })

  test('is accepted together with the matching ALTER', () => {
    const review = reviewFixture(`${cluster}#- schema.cql\n${conditional}#- edit
#- schema.cql\n${conditional.replace('note text', 'note text, tax int')}
#- migrations/002_tax.cql\nALTER TABLE shop.orders ADD tax int;\n`)
    expect(review).toMatchObject({ findings: [], changes: ['column-added shop.orders.tax', 'statement shop.orders'] })
  })

  test('includes a second CREATE with another replication in a new migration', () => {
    expect(addMigration(`CREATE KEYSPACE IF NOT EXISTS shop WITH ${replication("'dc1': 2")};`).findings).toEqual(
      ignored,
    )
  })
})

describe('a replication change', () => {
  const simple = (rf: number) => `replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}}`
  const alter = (from: string, to: string, read = 'LOCAL_QUORUM') =>
    reviewFixture(`#- cluster: 2x3
#- foretell.yaml\nworkloads: [{ keyspace: shop, read: ${read}, write: ${read}, clients: [dc1] }]
#- 001_init.cql\nCREATE KEYSPACE shop WITH ${from};\n#- edit\n#- 002_alter.cql\nALTER KEYSPACE shop WITH ${to};\n`)

  test.each([
    [simple(3), simple(1), 'LOCAL_QUORUM', 'warning replicas-dropped', 'can be lost'],
    [simple(2), simple(3), 'ONE', 'warning replicas-moved', 'can return no data'],
    [replication("'dc1': 3"), replication("'dc1': 0, 'dc2': 3"), 'QUORUM', 'error keyspace-moved', 'no source'],
    [
      replication("'dc1': 3"),
      replication("'dc1': 3, 'dc2': 3"),
      'QUORUM',
      'warning datacenter-added',
      'at QUORUM may miss existing data',
    ],
    [replication("'dc1': 3"), replication("'dc1': 3, 'dc2': 3"), 'LOCAL_QUORUM', 'info datacenter-added', 'rebuild'],
  ])('from %s to %s at %s', (from, to, level, finding, message) => {
    const review = alter(from, to, level)
    expect(review.findings).toEqual([finding])
    expect(review.text).toContain(message)
  })

  test('that corrects a misspelled datacenter loses nothing', () => {
    const review = reviewReplacement(`${cluster}#- schema.cql\n${schema.replace('dc1', 'DC1')}`, ["'DC1'", "'dc1'"])
    expect(review.findings).toEqual([])
  })
})
