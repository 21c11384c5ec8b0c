/** Tests completion, hovers and navigation in queries. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { findDefinition, findReferences } from '../../../../server/src/core/editor/definition.ts'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { getSpanText, type Span } from '../../../../server/src/core/source/span.ts'
import { toCommandUri } from '../../../../server/src/lsp/protocol/to-lsp.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.prices ("Note" text, price int, day date, region text, sku text, PRIMARY KEY ((sku, region), day))
  WITH CLUSTERING ORDER BY (day DESC);
CREATE INDEX ON shop.prices (price);
CREATE TABLE shop.totals (sku text PRIMARY KEY, sold counter);`
const cluster = '#- cluster: 2x3\n'
const insert = "INSERT INTO shop.prices (sku, region, day) VALUES ('a', 'eu', ?)"

function open(queries: string, prefix = '', schemaText = schema) {
  const fixture = parseFixture(`${prefix}#- schema.cql\n${schemaText}\n#- queries.cql\n${queries}\n`)
  return [buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset] as const
}

test.each([
  ['SELECT * FROM shop.prices WHERE $0', 'sku, region, day, price, "Note"'],
  ['SELECT * FROM shop.prices WHERE sku = ? AND $0\nSELECT * FROM shop.totals;', 'region, day, price, "Note"'],
  ['SELECT * FROM shop.prices;\nSELECT ttl(s$0) FROM shop.totals;', 'sold'],
  ['SELECT * FROM shop.prices ORDER BY $0;', 'day'],
  ['INSERT INTO shop.prices (sku, day, $0)', 'region, "Note", price'],
  ['UPDATE shop.prices SET $0', '"Note", price'],
  ['BEGIN BATCH DELETE FROM shop.totals WHERE sku = ?; DELETE FROM shop.prices WHERE $0', 'sku, region, day'],
  ['SELECT * FROM $0 WHERE ;', 'shop.prices, shop.totals'],
  ['USE shop;\nUPDATE $0', 'prices, totals'],
  ['INSERT INTO shop.$0', 'prices, totals'],
  [`${insert} $0`, 'IF NOT EXISTS, USING'],
  ["SELECT * FROM shop.prices WHERE sku = 'a$0';", ''],
  ['SELECT * FROM shop.prices WHERE -- $0', ''],
])('completes %s', (queries, expected) => {
  const items = getCompletions(...open(queries)).toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
  expect(items.map(({ label }) => label).join(', ')).toBe(expected)
})

test.each([
  [
    'SELECT d$0ay FROM shop.prices;',
    '`date`\n\nClustering column, descending. The primary key is `((sku, region), day)`',
  ],
  ['SELECT r$0egion FROM shop.prices;', 'Partition key column 2 of 2'],
  ['SELECT * FROM shop.p$0rices;', '5 columns · partition key: `sku`, `region`'],
  ['$0SELECT * FROM shop.totals WHERE sku = ?;', 'Reads one partition'],
  ['$0SELECT * FROM shop.totals WHERE sku IN (%s);', 'Reads several partitions'],
  ['$0SELECT * FROM shop.totals WHERE sku IN ?;', 'Reads several partitions'],
  ['$0SELECT * FROM shop.prices WHERE price = 1;', 'Searches an index'],
  ['SELECT * FROM shop.prices WHERE price > 1 $0ALLOW FILTERING;', 'Scans the whole table'],
  ['$0UPDATE shop.totals SET sold += ? WHERE sku = ?;', 'Counter update in one partition'],
  [`$0BEGIN BATCH ${insert}; ${insert}; APPLY BATCH;`, 'Plain write in one partition'],
  [`$0BEGIN BATCH ${insert}; ${insert.replace('eu', 'us')}; APPLY BATCH;`, 'Logged batch in several partitions'],
  [`CONSISTENCY QUORUM\n$0${insert};`, 'QUORUM needs a majority of the 6 replicas'],
  ['CONSISTENCY ANY\n$0SELECT * FROM shop.totals;', 'does not support ANY'],
])('explains %s', (queries, expected) => expect(getHover(...open(queries))?.markdown).toContain(expected))

test('a transaction names its serial level, and the failures that stop it', () => {
  const hover = getHover(...open(`${insert} IF NOT EX$0ISTS;`, cluster))!
  expect(hover.markdown).toMatchInlineSnapshot(`
    "**Lightweight transaction in one partition.** SERIAL needs a majority of the 6 replicas: ⌊6/2⌋ + 1 = 4.

    **FAIL** If a datacenter or a link is lost, requests can fail.  
    **OK** Requests survive the loss of any one node or rack.

    cqlsh and the drivers use SERIAL unless you set another serial level."
  `)
  const linked = getHover(...open(`${insert} IF NOT EX$0ISTS;`, cluster), { toUri: toCommandUri })!
  expect(linked.markdown).toContain('[Simulate failure…](<command:foretell.simulate?')
  expect(
    getHover(...open(`SERIAL CONSISTENCY LOCAL_SERIAL\nCONSISTENCY ALL\n$0${insert} IF NOT EXISTS;`, cluster))!
      .markdown,
  ).toMatchInlineSnapshot(`
    "**Lightweight transaction in one partition.** LOCAL_SERIAL needs a majority of the 3 replicas in its datacenter: ⌊3/2⌋ + 1 = 2. It commits at ALL.

    **FAIL** If a node, a rack, a datacenter or a link is lost, requests can fail."
  `)
})

test('a statement uses the level of the workload, or says what it assumes', () => {
  const workload = '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: ONE, write: EACH_QUORUM, clients: [dc1] }]\n'
  expect(getHover(...open(`$0${insert};`, cluster + workload))!.markdown).toMatchInlineSnapshot(`
    "**Plain write in one partition.** EACH_QUORUM needs a majority of the 3 replicas in each datacenter: ⌊3/2⌋ + 1 = 2.

    **FAIL** If a datacenter or a link is lost, requests can fail.  
    **OK** Requests survive the loss of any one node or rack."
  `)
  expect(getHover(...open('$0SELECT * FROM shop.totals;', cluster))!.markdown).toMatchInlineSnapshot(`
    "**Scans the whole table.** It may need replicas in every token range. LOCAL_QUORUM needs a majority of the 3 replicas in its datacenter: ⌊3/2⌋ + 1 = 2.

    **OK** Requests survive the loss of any one node, rack or link.  
    **OK** Requests survive the loss of any one datacenter, if its clients connect to the other one.  
    Your files do not show the consistency level of every client, so Foretell assumed that clients of keyspace shop use LOCAL_QUORUM."
  `)
})

test('a rejected query gets no promise', () => {
  expect(getHover(...open('$0SELECT * FROM shop.prices WHERE sku = ?;', cluster))).toBeUndefined()
})

test('links tables and columns with their declarations', () => {
  const show = (spans: readonly Span[]) => spans.map(span => `${span.file.path} ${getSpanText(span)}`)
  const queries = 'SELECT SKU FROM shop.totals; SELECT sku FROM shop.prices;'
  const onColumn = open(queries.replace('SKU', '$0SKU'))
  expect(findDefinition(...onColumn)!.targets.map(({ start }) => start)).toEqual([schema.lastIndexOf('sku')])
  for (const cursor of [onColumn, open(queries, '', schema.replace('(sku text', '($0sku text'))])
    expect(show(findReferences(...cursor))).toEqual(['schema.cql sku', 'queries.cql SKU'])
  for (const cursor of [
    open(queries.replace('totals', 't$0otals')),
    open(queries, '', schema.replace('totals', 't$0otals')),
  ])
    expect(show(findReferences(...cursor))).toEqual(['schema.cql totals', 'queries.cql totals'])
})
