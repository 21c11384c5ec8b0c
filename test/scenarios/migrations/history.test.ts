/** Tests how far `check` trusts a numbered folder. */
import { describe, expect, test } from 'vitest'
import { createKeyspaces, listScriptProblems, orders, view, writeHistory } from './history-fixtures.ts'

const dropNote = 'ALTER TABLE orders DROP note;'
const addTotal = 'ALTER TABLE orders ADD total int;'
const address = 'CREATE TYPE address (street text);'
const checkScripts = (scripts: Readonly<Record<string, string>>) =>
  listScriptProblems(
    Object.entries(scripts)
      .map(([path, text]) => `#- ${path}\n${text}\n`)
      .join(''),
  )

describe.each([
  ['without a keyspace', '', ''],
  ['with the only keyspace', createKeyspaces('shop'), ''],
  ['that names its keyspace', createKeyspaces('shop'), 'USE shop;\n'],
])('a complete history %s', (_, keyspaces, header) => {
  test.each([
    [[orders], 'error', 'table orders already exists'],
    [[addTotal], 'error', 'already has a column total'],
    [['DROP TABLE orders;', addTotal], 'error', 'V2__step.cql drops table orders'],
    [['DROP TABLE orders;', 'TRUNCATE orders;'], 'error', 'V2__step.cql drops table orders'],
    [['DROP TABLE orders;', 'DELETE FROM orders WHERE id = ?;'], 'error', 'V2__step.cql drops table orders'],
    [[dropNote, dropNote], 'error', 'drops column note'],
    [[dropNote, 'ALTER TABLE orders ADD note int;'], 'error', 'note was dropped as text'],
    [[dropNote, 'ALTER TABLE orders ADD note text STATIC;'], 'error', 'was a regular column'],
    [
      ['ALTER TABLE orders RENAME day TO placed;', 'CREATE INDEX ON orders (day);'],
      'error',
      'renames column day to placed',
    ],
    [
      [address, 'ALTER TABLE orders ADD ship frozen<address>;', 'DROP TYPE address;'],
      'error',
      'still uses type address',
    ],
    [['CREATE INDEX ON orders (note);', dropNote], 'error', 'index orders_note_idx depends on column note'],
    [['CREATE INDEX a ON orders (note);', 'CREATE INDEX b ON orders (note);'], 'error', 'index a already has the same'],
    [[view, 'ALTER TABLE orders DROP total;'], 'error', 'has a materialized view'],
    [['ALTER TABLE oders ADD tax int;'], 'warning', 'no earlier script creates table oders'],
    [['INSERT INTO carts (id) VALUES (1);'], 'warning', 'no earlier script creates table carts'],
    [['ALTER TABLE orders DROP tax;'], 'warning', 'gives table orders a column tax'],
    [['ALTER TABLE orders ADD at datetime;'], 'warning', 'no earlier script creates type datetime'],
  ])('%j', (scripts, severity, reason) => {
    const problems = listScriptProblems(keyspaces + writeHistory([orders, ...scripts].map(text => header + text)))
    expect(problems).toEqual([expect.stringMatching(`^V${scripts.length + 1}__step.cql: ${severity}: .*${reason}`)])
  })
})

test.each([
  [[dropNote, 'ALTER TABLE orders ADD note varchar;']],
  [[dropNote, 'DROP TABLE orders;', orders.replace('note text', 'note int')]],
  [['CREATE TABLE IF NOT EXISTS orders (id uuid PRIMARY KEY);\nALTER TABLE orders DROP total;']],
  [['DROP TABLE IF EXISTS carts;', 'INSERT INTO schema_migrations (version) VALUES (1);']],
  [['ALTER TABLE orders ADD tax int;\n-- migrate:down\nALTER TABLE orders DROP tax;', 'ALTER TABLE orders DROP tax;']],
])('accepts %j', scripts => {
  expect(listScriptProblems(writeHistory([orders, ...scripts]))).toEqual([])
})

test.each([
  ['V1__a.cql', 'V1.1__b.cql', 'V3.7__c.cql'],
  ['V1_9__a.cql', 'V1_10__b.cql', 'V2__c.cql'],
  ['20240101120000_a.up.cql', '20240301120000_cleanup.up.cql', '20250101120000_c.up.cql'],
  ['2024-01-05-a.cql', '2024-02-01-b.cql', '2025-01-01-c.cql'],
  ['000_a.cql', '001_cleanup.cql', '002_c.cql'],
  ['v1.0/schema.cql', 'v1.9/b.cql', 'v1.10/c.cql'],
  ['001_a/up.cql', '002_b/up.cql', '003_c/up.cql'],
])('%s, %s and %s are complete', (first, second, third) => {
  const scripts = {
    [`migrations/${first}`]: orders,
    [`migrations/${second}`]: dropNote,
    [`migrations/${third}`]: dropNote,
  }
  expect(checkScripts(scripts)).toEqual([expect.stringContaining('drops column note')])
})

test.each<[string, Record<string, string>]>([
  ['a late start', { 'm/V16__a.cql': orders, 'm/V17__b.cql': addTotal }],
  ['a gap', { 'm/V1__a.cql': orders, 'm/V3__b.cql': addTotal }],
  ['a table from elsewhere', { 'schema.cql': orders, 'm/V1__b.cql': addTotal }],
  [
    'a change from elsewhere',
    { 'm/V1__a.cql': orders, 'ops/fix.cql': 'ALTER TABLE orders DROP total;', 'm/V2__b.cql': addTotal },
  ],
  [
    'a script that may include others',
    { 'm/V1__a.cql': orders, 'm/V2__a.cql': "USE shop;\nSOURCE 'x';", 'm/V3__b.cql': addTotal },
  ],
  [
    'a cleanup script in between',
    { 'm/1.0_a.cql': orders, 'm/1.1_drop_tables.cql': 'DROP TABLE orders;', 'm/1.2_b.cql': orders },
  ],
  ['editions of a schema', { 'm/v1_schema.cql': orders, 'm/v2_schema.cql': orders }],
  ['alternatives with one number', { 'm/01_dev.cql': orders, 'm/01_prod.cql': orders }],
  [
    'a manifest that orders one version',
    {
      'versioned/v0.1/a.cql': 'ALTER TABLE orders ADD tax int;',
      'versioned/v0.1/b.cql': orders,
      'versioned/v0.2/a.cql': 'CREATE INDEX ON orders (tax);',
    },
  ],
  [
    'a history that starts by changing a table',
    { 'm/V1__a.cql': 'ALTER TABLE carts ADD a int;', 'm/V2__b.cql': orders, 'm/V3__c.cql': 'DROP TABLE users;' },
  ],
  [
    'timestamps whose start is missing',
    {
      'm/V20240101__a.cql': orders,
      'm/V20240201__b.cql': 'DROP TABLE users;',
      'm/V20240301__c.cql': 'DROP TABLE carts;',
    },
  ],
  [
    'a table of another keyspace',
    { 'm/V1__a.cql': orders, 'm/V2__b.cql': orders.replace('orders', 'archive.orders'), 'ks.cql': '' },
  ],
  [
    'rollbacks',
    {
      'm/1_a.up.cql': orders,
      'm/1_a.down.cql': 'DROP TABLE orders;',
      'm/2_b.up.cql': dropNote,
      'm/2_b.down.cql': 'ALTER TABLE orders ADD note text;',
    },
  ],
])('stays careful with %s', (_, scripts) => {
  expect(checkScripts(scripts)).toEqual([])
})

test('a script without schema statements fills its number, and a snapshot beside the history hides nothing', () => {
  const history = writeHistory([
    orders,
    '-- Moved to the application.',
    "INSERT INTO orders (id, day) VALUES (?, '2026-01-31');",
    addTotal,
  ])
  expect(listScriptProblems(`#- schema.cql\n${orders}\n${history}`)).toEqual([
    expect.stringContaining('already has a column total'),
  ])
})

test('reads the .sql files of a history if one of them is CQL', () => {
  const check = (first: string) =>
    listScriptProblems(writeHistory([first, dropNote, dropNote], n => `m/V${n}__step.sql`))
  expect(check(orders.replace(';', ' WITH CLUSTERING ORDER BY (day DESC);'))).toEqual([
    expect.stringContaining('drops column note'),
  ])
  expect(check(orders)).toEqual([])
})

test('a script on its own is no complete history', () => {
  expect(listScriptProblems(`#- isolated\n${writeHistory([`${orders}\nDROP TABLE carts;`])}`)).toEqual([])
})

test.each([
  [['V2__a.cql', 'V02.0__b.cql'], 2],
  [['002_a.up.cql', '2_b.up.cql'], 2],
  [['002_a.up.cql', '002_a.down.cql'], 0],
  [['V2__a.cql', 'U2__a.cql'], 0],
  [['02_a.cql', '02_b.cql'], 0],
  [['V2__a.cql', 'other/V2__b.cql'], 0],
])('the names %j give %d findings about one version', (names, count) => {
  const problems = checkScripts(Object.fromEntries(names.map((name, i) => [`m/${name}`, `CREATE TYPE t${i} (a int);`])))
  expect(problems.filter(text => text.includes('have version 2'))).toHaveLength(count)
})

describe('queries in code', () => {
  const program = (service: string, query: string) =>
    `#- services/${service}/store.py\nfrom cassandra.cluster import Cluster\nsession.execute("${query}")\n`
  const history = (service: string, scripts: readonly string[]) =>
    writeHistory(scripts, n => `services/${service}/migrations/V${n}__step.cql`)

  test('see the migrations of their own service', () => {
    const query = 'SELECT note FROM orders'
    const fixture =
      history('a', [orders, dropNote]) + history('b', [orders]) + program('a', query) + program('b', query)
    expect(listScriptProblems(fixture)).toEqual([expect.stringContaining('has no column note')])
  })

  test('see that a table is dropped', () => {
    const fixture = history('a', [orders, 'DROP TABLE orders;']) + program('a', 'SELECT note FROM orders')
    expect(listScriptProblems(fixture)).toEqual([expect.stringMatching('store.py: warning: .*drops table orders')])
  })
})

test('advice on table options uses the end of a history without a keyspace', () => {
  const ttl = (seconds: number) => `ALTER TABLE orders WITH default_time_to_live = ${seconds};`
  const check = (...scripts: readonly string[]) =>
    listScriptProblems(`#- cassandra: 4.1\n${writeHistory([orders, ...scripts])}`)
  expect(check(ttl(630_720_000))).toHaveLength(1)
  expect(check(ttl(630_720_000), ttl(60))).toEqual([])
})

test.each([
  ["CREATE INDEX ON orders (note) USING 'sai';", 'need Cassandra 5.0'],
  ['ALTER TABLE orders ADD embedding vector<float, 3>;', 'syntax error'],
  ["ALTER TABLE orders WITH compaction = {'class': 'UnifiedCompactionStrategy'};", 'UnifiedCompactionStrategy'],
])('the oldest node decides about %s', (statement, reason) => {
  const check = (nodes: string) =>
    listScriptProblems(
      `#- cluster: 1x3\n#- foretell.yaml\ncassandra: "5.0"\n${nodes}\n${writeHistory([orders, statement])}`,
    )
  expect(check('nodes:\n  db3: { cassandra: "4.1" }')).toEqual([expect.stringMatching(`Cassandra 4.1 .*${reason}`)])
  expect(check('')).toEqual([])
})
