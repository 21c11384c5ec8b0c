/** Tests rejections that people often meet, each beside a statement that works. Cassandra 5.0.9 gave these answers. */

import { expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { go, listClientFindings, load, node, python } from '../../scenarios/clients/client-fixtures.ts'

const tables = `CREATE TABLE shop.notes (author text, title text, stars int, PRIMARY KEY (author, title));
CREATE TABLE shop.pairs (a text, b text, PRIMARY KEY ((a, b)));\n`
const view = (restrictions: string, options = '') =>
  `CREATE MATERIALIZED VIEW shop.best AS SELECT * FROM shop.notes WHERE author IS NOT NULL AND ${restrictions} PRIMARY KEY (stars, author, title) ${options};`
const ordered = (columns: string) => view("title > 'a' AND stars IS NOT NULL", `WITH CLUSTERING ORDER BY (${columns})`)

const listMarked = (script: string): string =>
  load(`#- cassandra: 5.0\n#- schema.cql\n${script}\n`)
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ span }) => getSpanText(span))
    .join(' ')

test.each([
  ["INSERT INTO shop.notes (author, title) VALUES ('', 'a');", "''"],
  ["SELECT * FROM shop.notes WHERE author IN ('a', '');", "''"],
  ["INSERT INTO shop.notes (author, title) VALUES ('a', '');", ''],
  ["INSERT INTO shop.pairs (a, b) VALUES ('', '');", ''],
  ['SELECT * FROM shop.elsewhere WHERE a = NULL;', 'NULL'],
  ['UPDATE shop.elsewhere SET b = NULL WHERE a = 1 IF c = NULL;', ''],
  ['CONSISTENCY ANY;\nSELECT * FROM shop.notes;', 'SELECT'],
  ["CONSISTENCY ANY;\nDELETE FROM shop.notes WHERE author = 'a';\nCONSISTENCY ONE;\nSELECT * FROM shop.notes;", ''],
  ["USE shop;\nCOPY notes (author, titel) FROM 'notes.csv';", 'titel'],
  ["COPY shop.notes (Author, title) TO 'notes.csv';", ''],
  ['# DROP TABLE\n#   shop.old;', '#'],
  ['#TRUNCATE shop.notes;\nTRUNCATE shop.pairs;', '#'],
  ['/*\n#DROP TABLE shop.old;\n*/', ''],
  [view('title IS NOT NULL AND stars > 3'), 'stars'],
  [ordered('author DESC'), 'author'],
  [ordered('author DESC, title ASC'), ''],
])('%s is rejected at "%s"', (script, marked) => expect(listMarked(tables + script)).toBe(marked))

test('a value in double quotes is rejected without a known table', () => {
  expect(listMarked('DELETE FROM shop.roles WHERE id = "admin";')).toBe('"admin"')
})

const create = `"CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"`
const options = "contactPoints: ['db'], localDataCenter: 'datacenter1'"

test.each([
  [python(`session = Cluster(['db']).connect('shop')\nsession.execute(${create})`), true],
  [node(`const client = new Client({ ${options}, keyspace: 'shop' })\nclient.execute(${create})`), true],
  [go(`c := gocql.NewCluster("db")\nc.Keyspace = "shop"\ns, _ := c.CreateSession()\ns.Query(${create}).Exec()`), true],
  [python(`session = Cluster(['db']).connect()\nsession.execute(${create})\nsession.set_keyspace('shop')`), false],
  [python(`cluster = Cluster(['db'])\ncluster.connect().execute(${create})\ncluster.connect('shop')`), false],
  [node(`const client = new Client({ ${options} })\nclient.execute(${create})\nclient.keyspace = 'shop'`), false],
  [`${python(`Cluster(['db']).connect('shop').execute(${create})`)}#- schema.cql\n${create.slice(1, -1)};`, false],
])('the session of %s needs the keyspace that only it creates: %s', (code, isReported) => {
  const compose = '#- compose.yaml\nservices:\n  db: { image: "cassandra:5.0" }\n  app: { build: app }\n'
  expect(
    listClientFindings(compose + code)
      .join()
      .includes('keyspace-not-created'),
  ).toBe(isReported)
})
