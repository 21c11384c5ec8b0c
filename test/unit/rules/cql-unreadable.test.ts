/** Tests syntax/cql-unreadable on statements that the server rejects but that are hard to recognize as CQL. */
import { expect, test } from 'vitest'
import { checkOnly, getFindings } from '../../support/check.ts'

const createKeyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};\n"
const listRuleIds = (statement: string) =>
  getFindings('syntax', `#- isolated\n#- cassandra: 6.0\n#- schema.cql\n${createKeyspace}${statement}\n`).map(
    ({ rule }) => rule,
  )

test('reports non-ASCII whitespace at any position', () => {
  for (const space of ['\u0085', '\u00a0', '\u2003', '\u2028', '\u200b', '\u3000'])
    for (const statement of [`${space}USE shop;`, `USE${space} shop;`, `DROP ${space}TABLE shop.t;`])
      expect(listRuleIds(statement), JSON.stringify(statement)).toEqual(['syntax/cql-unreadable'])
})

test('reports mistakes before and in the first keywords of a statement', () => {
  checkOnly(
    'syntax',
    `#- isolated
#- schema.cql
${createKeyspace}/* was: /* DROP */ */ USE shop;
--                 ^^ error[syntax/cql-unreadable]: no nested comment
CREATE TABLE shop.carts; (id int PRIMARY KEY);
--                     ^ error[syntax/cql-unreadable]: \`(\`
DROP TABLE shop; carts;
--               ^^^^^ error[syntax/cql-unreadable]: no \`;\` before it
CREATE TABEL shop.orders (id int PRIMARY KEY);
--     ^^^^^ error[syntax/cql-unreadable]: \`TABLE\`
CREATE our own words, and leave prose alone;
`,
  )
})

test('reports a misspelled Cassandra class as a quoted type, but accepts third-party classes', () => {
  expect(listRuleIds("ALTER TABLE shop.t ADD v 'org.apache.cassandra.db.marshall.Int32Type';")).toEqual([
    'syntax/cql-unreadable',
  ])
  expect(listRuleIds("ALTER TABLE shop.t ADD v 'org.apache.cassandra.db.marshal.Int32Type';")).toEqual([])
  expect(listRuleIds("ALTER TABLE shop.t ADD v 'com.example.PointType';")).toEqual([])
})

test('6.0 accepts NOT NULL after a type in CREATE TABLE, but not in ALTER TABLE', () => {
  expect(listRuleIds('CREATE TABLE shop.t (id int PRIMARY KEY, v int NOT NULL, w int NOT NULL CHECK w > 5);')).toEqual(
    [],
  )
  expect(listRuleIds('ALTER TABLE shop.t ADD v int NOT NULL;')).toEqual(['syntax/cql-unreadable'])
})
