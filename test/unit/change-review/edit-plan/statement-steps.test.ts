/** Tests the order of statements and the release, in a folder that has no nodes. */
import { expect, test } from 'vitest'
import { commitFiles } from '../../cli/memory-repository.ts'
import { askForPlan, expectInOrder } from './typed-edits.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};
CREATE TABLE shop.items (id int PRIMARY KEY, name text, note text);
`
const select = (columns: string, condition = 'id = ?') =>
  `from cassandra.cluster import Cluster\nsession.execute("SELECT ${columns} FROM shop.items WHERE ${condition}")\n`

function edit(files: Record<string, string>, schemaPath = 'db/V1__start.cql', prefix = '') {
  const repository = commitFiles([
    { path: schemaPath, text: prefix + schema },
    { path: 'app/items.py', text: select('name, note') },
  ])
  for (const [path, text] of Object.entries(files)) repository.write(path, text)
  return askForPlan(repository)
}

const [add, drop] = ['ALTER TABLE shop.items ADD price int;\n', 'ALTER TABLE shop.items DROP note;\n']
const release = /^Deploy the new release/

test('the release goes after what it needs, and before what the running one uses', async () => {
  const plan = await edit({ 'db/V2__add.cql': add, 'db/V3__drop.cql': drop, 'app/items.py': select('name, price') })
  expectInOrder(plan, /^Run db\/V2/, release, /leave db\/V3__drop.cql for a later release/, /^Run db\/V3/)
  expect(plan.text).toContain('because the running release uses `shop.items.note` (app/items.py:2)')

  // A DROP that is not confirmed keeps its steps.
  expect([plan.status, plan.report.steps.map(({ irreversible }) => irreversible)]).toEqual([1, [false, false, true]])
  expect(plan.report.steps[2]!.holds).toMatchObject([{ says: expect.stringContaining('backup') }])
})

test('if no place works for the release, the plan says what to move', async () => {
  const plan = await edit({ 'db/V2__drop.cql': drop, 'db/V3__add.cql': add, 'app/items.py': select('name, price') })
  expect(plan.text).toMatch(/No order works for both releases.*Move that statement to a later release/)
})

test('a migration alone needs no release', async () => {
  const plan = await edit({ 'db/V2__add.cql': add })
  expect([plan.status, plan.report.steps.map(step => step.do)]).toEqual([0, ['Run the migration']])
})

test('a query waits for the index of a table that has rows', async () => {
  const index = (table: string) => `CREATE INDEX by_name ON shop.${table} (name);\n`
  const plan = await edit({ 'db/V2__index.cql': index('items'), 'app/items.py': select('note', 'name = ?') })
  expectInOrder(plan, /^Run db\/V2/, /^Wait until every node has built index `shop.by_name`/, release)

  const fresh = await edit({
    'db/V2__tags.cql': `CREATE TABLE shop.tags (id int PRIMARY KEY, name text);\n${index('tags')}`,
  })
  expect(fresh.work.join()).not.toContain('Wait until')
})

test('a query waits for the index of a table that the same edit alters', async () => {
  const index = 'CREATE INDEX by_name ON shop.items (name);\n'
  const plan = await edit({ 'db/V2__index.cql': add + index, 'app/items.py': select('note', 'name = ?') })
  expectInOrder(plan, /^Run db\/V2/, /^Wait until every node has built/, release)
})

test('one DROP among other statements asks for a backup, and cannot be undone', async () => {
  const other = 'CREATE TABLE shop.tags (id int PRIMARY KEY);\n'
  const { report } = await edit({ 'db/V2__both.cql': other + drop, 'app/items.py': select('name') })
  expect(report.steps.at(-1)).toMatchObject({
    irreversible: true,
    holds: [{ says: expect.stringContaining('backup') }],
  })
})

test('a shorter gc_grace_seconds asks for its repair first', async () => {
  const { report } = await edit({ 'db/V2__grace.cql': 'ALTER TABLE shop.items WITH gc_grace_seconds = 86400;\n' })
  expect(report.steps[0]!.holds).toMatchObject([{ says: expect.stringContaining('nodetool repair -full shop items') }])
})

test('an edited CREATE becomes its ALTER statements', async () => {
  const text = schema.replace('note text)', "note text, price int) WITH comment = 'goods'")
  const { work } = await edit({ 'schema.cql': text }, 'schema.cql')
  expect(work.filter(line => line.startsWith('ALTER')).sort()).toEqual([
    'ALTER TABLE shop.items ADD price int;',
    "ALTER TABLE shop.items WITH comment = 'goods';",
  ])
})

test('a script that drops its keyspace first runs as a whole, after a backup, and needs no repair', async () => {
  const reset = 'DROP KEYSPACE IF EXISTS shop;\n'
  const plan = await edit({ 'schema.cql': reset + schema.replace("'east': 3", "'east': 4") }, 'schema.cql', reset)
  expect(plan.work).toEqual(['Change the schema', expect.stringMatching(/^Run schema\.cql\. .*no data/)])
  expect(plan.report.steps[0]!.irreversible).toBe(true)
})
