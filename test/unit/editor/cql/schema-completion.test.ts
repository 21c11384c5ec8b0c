/** Tests completion in statements about the schema and about roles. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const schema = `CREATE KEYSPACE zoo WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TYPE zoo.cage (wing text, nr int);
ALTER TYPE zoo.cage RENAME nr TO door;
CREATE TYPE zoo.pond (depth int);
DROP TYPE zoo.pond;
CREATE TYPE farm.barn (size int);
CREATE TABLE zoo.animals (id uuid PRIMARY KEY, species text, "petName" text);
CREATE INDEX by_species ON zoo.animals (species);
CREATE MATERIALIZED VIEW zoo.kinds AS SELECT * FROM zoo.animals
  WHERE species IS NOT NULL AND id IS NOT NULL PRIMARY KEY (species, id);
CREATE ROLE keeper WITH PASSWORD = 'hunter2';`

function complete(text: string, { version = '5.0', trigger = '' } = {}) {
  const fixture = parseFixture(`#- cassandra: ${version}\n#- schema.cql\n${schema}\n${text}\n`)
  const items = getCompletions(buildSnapshot(fixture), 'schema.cql', fixture.cursor!.offset, trigger)
  return items.toSorted((a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6))
}
const listLabels = (...args: Parameters<typeof complete>) => complete(...args).map(({ label }) => label)

const table = 'CREATE TABLE zoo.meals (a int, b int, PRIMARY KEY (a, b))'
const view = 'CREATE MATERIALIZED VIEW zoo.v AS SELECT * FROM zoo.animals'
const keyspace = "CREATE KEYSPACE aviary WITH replication = {'class': 'NetworkTopologyStrategy'"

test.each([
  ['ALTER $0', 'KEYSPACE, TABLE, TYPE, MATERIALIZED VIEW, ROLE, USER'],
  ['CREATE KEYSPACE $0', 'IF NOT EXISTS'],
  ['CREATE TYPE IF $0', 'NOT EXISTS'],
  ['CREATE KEYSPACE aviary $0', 'WITH'],
  [`${keyspace}, $0}`, 'dc1, replication_factor'],
  [`${keyspace}} $0`, 'AND'],
  [`${keyspace}} AND $0`, 'durable_writes'],
  ['DROP KEYSPACE $0', 'IF EXISTS, zoo'],
  [`${table} $0`, 'WITH'],
  [`${table} WITH CLUSTERING $0`, 'ORDER BY'],
  ['CREATE TABLE zoo.meals (a frozen<$0', 'cage, list, set, map, tuple'],
  ['CREATE TABLE ${keyspace}.meals (a frozen<$0', 'barn, cage, list, set, map, tuple'],
  ['CREATE TYPE zoo.t (a int $0', ''],
  ['DROP TYPE $0', 'IF EXISTS, zoo.cage, farm.barn'],
  ['DROP TYPE zoo.cage$0', 'cage'],
  ['ALTER TYPE zoo.cage $0', 'ADD, RENAME'],
  ['ALTER TYPE zoo.cage RENAME IF EXISTS $0', 'wing, door'],
  ['CREATE INDEX $0', 'IF NOT EXISTS'],
  ['CREATE INDEX O$0', 'ON'],
  ['CREATE INDEX i ON $0', 'zoo.animals'],
  ['CREATE INDEX ON zoo.animals ("p$0")', '"petName"'],
  ['CREATE INDEX ON zoo.animals (species) $0', 'USING, WITH'],
  ["CREATE INDEX ON zoo.animals (species) USING '$0'", 'sai, StorageAttachedIndex'],
  ['USE zoo;\nDROP INDEX IF EXISTS $0', 'by_species'],
  ['CREATE MATERIALIZED VIEW zoo.v AS SELECT $0 FROM zoo.animals', 'id, species, "petName"'],
  [`${view} $0`, 'PRIMARY KEY, WHERE'],
  [`${view} WHERE id $0`, 'IS NOT NULL, IN'],
  [`${view} WHERE id IS NOT NULL PRIMARY KEY (species, id) WITH CLUSTERING ORDER BY ($0)`, 'id'],
  ['DROP MATERIALIZED VIEW zoo.$0', 'kinds'],
  ['CREATE ROLE vet WITH LOGIN = $0', 'true, false'],
  ["CREATE ROLE vet WITH PASSWORD = '$0'", ''],
  ["ALTER ROLE keeper WITH ACCESS TO DATACENTERS {'$0'}", 'dc1'],
  ['GRANT SELECT $0', 'PERMISSION, ON'],
  ['GRANT ALL ON KEYSPACE $0', 'zoo'],
  ['GRANT MODIFY ON zoo.animals TO $0', 'keeper'],
  ['REVOKE keeper $0', 'FROM'],
  [`${table} -- or $0`, ''],
  [`${keyspace}, /* or $0 */}`, ''],
])('completes %s', (text, expected) =>
  expect(listLabels(text).sort()).toEqual(expected.split(', ').filter(Boolean).sort()),
)

test.each([
  ['CREATE TABLE zoo.meals (a $0', 'vector', '4.1', '5.0'],
  ['CREATE TABLE zoo.meals (a int $0', 'MASKED WITH', '4.1', '5.0'],
  ['ALTER TABLE $0', 'IF EXISTS', '4.0', '4.1'],
  ['CREATE ROLE vet WITH $0', 'ACCESS TO DATACENTERS', '3.11', '4.0'],
  ['GRANT $0', 'UNMASK', '4.1', '5.0'],
  [`${keyspace}, '$0'}`, 'replication_factor', '3.11', '4.0'],
])('%s offers %s only after %s', (text, label, before, since) => {
  expect(listLabels(text, { version: before })).not.toContain(label)
  expect(listLabels(text, { version: since })).toContain(label)
})

test.each(['CREATE TABLE z$0', 'CREATE TYPE IF NOT EXISTS $0', 'CREATE MATERIALIZED VIEW z$0'])(
  'a new name starts with its keyspace: %s',
  text => expect(complete(text).map(({ insertText }) => insertText)).toEqual(['zoo.']),
)

test('a type with a collection is inserted with frozen', () => {
  const types = complete('CREATE TYPE zoo.diet (foods set<text>);\nCREATE TABLE zoo.meals (a int PRIMARY KEY, b $0')
  expect(types.map(({ insertText }) => insertText)).toEqual(expect.arrayContaining(['frozen<diet>', 'cage']))
})

test('unified compaction is not offered the options that it ignores', () => {
  const listOptions = (prefix: string) =>
    listLabels(`${table} WITH compaction = {'class': '${prefix}CompactionStrategy', $0}`)
  expect(listOptions('Leveled')).toContain('tombstone_threshold')
  expect(listOptions('Unified')).not.toContain('tombstone_threshold')
})

test.each([
  'CREATE TABLE notes$0',
  'CREATE TABLE IF NOT EXISTS animals$0',
  'CREATE TYPE zoo.$0',
  'CREATE TYPE zoo.t (a int, $0',
  'CREATE TABLE zoo.meals (a int, price$0',
  'ALTER TABLE zoo.animals ADD name$0',
  'ALTER TABLE zoo.animals RENAME id TO $0',
  'CREATE ROLE k$0',
])('a new name gets no suggestions: %s', text => expect(listLabels(text)).toEqual([]))

test.each([
  ['CREATE TABLE $0', ' '],
  ['CREATE TABLE zoo.meals (a int, $0', ' '],
  [`${keyspace},$0}`, ','],
  [`${keyspace}$0}`, "'"],
  ['INSERT INTO zoo.animals (id) VALUES ($0)', '('],
  ['SELECT id,$0 FROM zoo.animals', ','],
])('no list opens by itself to take the Enter key: %s', (text, trigger) => {
  expect(listLabels(text, { trigger })).toEqual([])
})

test.each([
  [`${table} with$0`, 'with'],
  ['CREATE TABLE zoo.meals (a TIME$0', 'TIME'],
  [`${table} WITH gc_grace_seconds = 86400$0`, '86400'],
  ['SELECT$0', 'SELECT'],
])('a complete word comes first, as it was typed: %s', (text, typed) => {
  expect(complete(text)[0]?.insertText).toBe(typed)
})

test.each([
  ['CREATE TABLE zoo.meals (a $0', 'cage'],
  ['CREATE TABLE zoo.meals (a map<int, $0', 'frozen<cage>'],
  ['CREATE TABLE zoo.meals (a frozen<list<$0', 'cage'],
  ['CREATE TYPE zoo.t (a $0', 'frozen<cage>'],
])('a user-defined type is frozen where it must be: %s', (text, inserted) => {
  expect(complete(text).find(({ label }) => label === 'cage')?.insertText).toBe(inserted)
})

test.each([
  ['CREATE TABLE zoo.meals (a, b int NOT NULL, c $0', 'text'],
  ['CREATE TABLE zoo.meals (a int b int) $0', 'WITH'],
  [`${table} WITH comment = oops AND $0`, 'compaction'],
])('a mistake in an earlier item hides nothing: %s', (text, label) => expect(listLabels(text)).toContain(label))
