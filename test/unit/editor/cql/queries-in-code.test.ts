/** A query in a string has the hovers, definitions, references and completion of a script, unlike other strings. */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { findDefinition, findReferences } from '../../../../server/src/core/editor/definition.ts'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id text, day date, total int, "giftNote" text, PRIMARY KEY (id, day));
CREATE TABLE shop.refunds (id text PRIMARY KEY, total int);`

/** `‸` is the cursor. */
function open(path: string, code: string): [Snapshot, string, number] {
  return [
    buildSnapshot(parseFixture(`#- schema.cql\n${schema}\n#- ${path}\n${code.replace('‸', '')}\n`)),
    path,
    code.indexOf('‸'),
  ]
}
const python = (code: string) =>
  open('app/db.py', `from cassandra.cluster import Cluster\nsession = Cluster().connect("shop")\n${code}`)
const listLabels = (...place: Parameters<typeof getCompletions>): readonly string[] =>
  getCompletions(...place).map(({ label }) => label)

describe.each([
  ['app/db.py', 'from cassandra.cluster import Cluster\nsession.execute("QUERY")'],
  [
    'app/Db.java',
    'import com.datastax.oss.driver.api.core.CqlSession;\nclass Db { void run() { session.execute("QUERY"); } }',
  ],
  ['app/db.go', 'package db\nimport "github.com/gocql/gocql"\nfunc run() { session.Query(`QUERY`).Exec() }'],
  ['app/db.ts', 'import { Client } from "cassandra-driver"\nclient.execute(`QUERY`)'],
])('%s', (path, template) => {
  const inCode = (query: string) => open(path, template.replace('QUERY', query))

  test.each(['SELECT to‸tal FROM shop.orders', 'SELECT total FROM shop.ord‸ers'])('explains and finds %s', query => {
    expect(getHover(...inCode(query))!.markdown).toBe(getHover(...open('queries.cql', query))!.markdown)
    const { originSpan, targets } = findDefinition(...inCode(query))!
    expect(targets.map(({ file, start }) => [file.path, start])).toEqual([
      ['schema.cql', schema.indexOf(getSpanText(originSpan))],
    ])
  })

  test.each([
    ['SELECT * FROM ‸', 'shop.orders'],
    ['SELECT * FROM shop.‸', 'orders'],
    ['SELECT ‸ FROM shop.orders', 'total'],
    ['select to‸ from shop.orders', 'total'],
    ['SELECT * FROM shop.orders WHERE ‸', 'id'],
    ['INSERT INTO shop.orders (id, ‸)', 'day'],
    ['UPDATE shop.orders SET ‸', 'total'],
  ])('completes %s', (query, label) => {
    const labels = listLabels(...inCode(query), query.at(-2))
    expect(labels).toContain(label)
    expect(labels).toEqual(listLabels(...open('queries.cql', query)).filter(other => other !== '"giftNote"'))
  })
})

test('completion replaces only the word, after escapes, fields and joined strings', () => {
  const [first] = getCompletions(
    ...python('session.execute("SELECT * FROM orders " +\n  "WHERE id = %s AND\\nd‸a", [1])'),
  )
  expect([first!.label, getSpanText(first!.replace)]).toEqual(['day', 'da'])
})

test('the references of a column include code once, and not the column of another table', () => {
  const [snapshot] = python(`COLUMNS = "id, total"
session.execute("SELECT " + COLUMNS + " FROM orders")
session.execute("SELECT " + COLUMNS + " FROM orders LIMIT 1")
session.execute("SELECT total FROM refunds")`)
  const references = findReferences(snapshot, 'schema.cql', schema.indexOf('total'))
  expect(references.map(({ file, start, end }) => file.text.slice(start, end + 1))).toEqual(['total ', 'total"'])
})

test.each([
  'import psycopg2\ncursor.execute("SELECT to‸tal FROM orders")',
  'print("Select the to‸tal of your orders")',
  '# SELECT to‸tal FROM orders',
  'session.execute("SELECT * FROM orders WHERE id = \'to‸tal\'")',
  'session.execute(f"SELECT * FROM orders LIMIT {to‸tal}")',
  'session.execute("SELECT * FROM orders WHERE " + to‸tal)',
  'session.execute("SELECT * FROM orders WHERE "‸)',
])('is silent in %s', code => {
  expect(listLabels(...python(code))).toEqual([])
  expect(findDefinition(...python(code))).toBeUndefined()
  expect(getHover(...python(code))?.markdown ?? '').not.toContain('Column')
})
