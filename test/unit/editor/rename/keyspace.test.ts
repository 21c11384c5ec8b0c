/** Renaming a keyspace edits only what a parser found, and names the places where the old word remains. */
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { computeRename } from '../../../../server/src/core/editor/rename/rename.ts'
import { applyEdits } from '../../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { healthyCluster, parseFixture } from '../../../support/fixture.ts'

const schema = `CREATE KEYSPACE depot WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE depot.parts (id int PRIMARY KEY, stock int);
`

function renameKeyspace(files: Readonly<Record<string, string>>, newName = 'yard') {
  const entries = Object.entries(files)
  const snapshot = buildSnapshot(parseFixture(entries.map(([path, text]) => `#- ${path}\n${text.trim()}\n`).join('')))
  return {
    snapshot,
    result: runToCompletion(computeRename(snapshot, entries[0]![0], schema.indexOf('depot'), newName))!,
  }
}

function getWarning(files: Readonly<Record<string, string>>): string | undefined {
  const { result } = renameKeyspace(files)
  return result.ok ? result.value.warning : `refused: ${result.error}`
}

/** Renames the keyspace of the first file. Returns the new text of the last file, or the refusal. */
function rename(files: Readonly<Record<string, string>>, newName = 'yard'): string {
  const { snapshot, result } = renameKeyspace(files, newName)
  if (!result.ok) return result.error
  const { file } = snapshot.parsed.get(Object.keys(files).at(-1)!)!
  const edits = result.value.edits.filter(({ span }) => span.file.path === file.path)
  return applyEdits(file, edits).trim()
}

const python = (code: string) => `from cassandra.cluster import Cluster\nsession = Cluster(["db"]).connect()\n${code}`
const java = (code: string) => `import com.datastax.oss.driver.api.core.CqlSession;\nclass Parts { ${code} }`

/** `KS` marks each place that must change. Every `depot` must stay. */
test.each([
  ['app.py', python('session.execute("SELECT stock FROM KS.parts WHERE id = %s", (1,))')],
  ['app.py', python('session.execute("USE KS")\nsession.execute("TRUNCATE KS.parts")')],
  ['app.py', python('session.execute("ALTER TABLE KS.parts ADD color text")\nsession.execute("DROP KEYSPACE KS")')],
  ['app.py', python('session.execute(f"SELECT * FROM KS.{table}")\nsession.execute("SELECT * FROM KS." + table)')],
  ['app.py', python('SPACE = "KS"\nsession.execute(f"SELECT * FROM {SPACE}.parts")')],
  ['app.py', python('PARTS = "KS.parts"\nsession.execute("SELECT * FROM " + PARTS)')],
  ['app.py', python('session.execute("SELECT * FROM \\"KS\\".parts")')],
  ['app.py', python('session.execute("""\nBEGIN BATCH\n UPDATE KS.parts SET stock = 1 WHERE id = 1;\nAPPLY BATCH""")')],
  ['app.py', python('session.execute("INSERT INTO KS.notes (id, body) VALUES (1, \'keyspace depot\')")')],
  [
    'app.py',
    python('from depot.parts import x\n# FROM depot.parts\nprint("read from depot.parts")\ntopic = "depot.parts"'),
  ],
  ['app.py', `import psycopg2\n${python('cursor.execute("SELECT * FROM depot.parts")')}`],
  [
    'app.py',
    python('session.execute("SELECT * FROM my_depot.parts")\nsession.execute(f"SELECT * FROM {a}depot.parts")'),
  ],
  ['Parts.java', java('void f(CqlSession s) { s.execute("DELETE FROM KS.parts " + "WHERE id = ?"); }')],
  [
    'Parts.java',
    java('static final String K = "KS"; void f() { session.execute(String.format("SELECT * FROM %s.parts", K)); }'),
  ],
  ['load.sh', 'cqlsh db -e "SELECT * FROM KS.parts"\nnodetool repair -pr audit depot\ncd depot'],
  ['load.sh', 'mysql <<EOF\nUSE depot;\nEOF\nmongosh --eval "use depot"\ncqlsh -e "TRUNCATE KS.parts"'],
  ['load.sh', 'SPACE=KS\ncqlsh -e "TRUNCATE $SPACE.parts"\npsql -c "SELECT * FROM depot.parts"'],
  ['load.sh', "cqlsh <<EOF\nUSE KS;\nINSERT INTO KS.parts (id) VALUES (1);\nEOF\necho 'DESCRIBE KS' | cqlsh -u depot"],
  ['more.cql', 'GRANT SELECT ON KEYSPACE KS TO depot;\nCREATE TABLE IF NOT EXISTS depot (id int PRIMARY KEY);'],
  ['more.cql', 'BEGIN BATCH UPDATE KS.other SET depot.city = KS.f(1) WHERE id = 1; APPLY BATCH;'],
])('%s: %s', (path, text) => {
  expect(rename({ 'schema.cql': schema, [path]: text.replaceAll('KS', 'depot') })).toBe(text.replaceAll('KS', 'yard'))
})

test.each([
  ['a name in two strings', python('session.execute("SELECT * FROM de" + "pot.parts")'), 'yard', 'generated from'],
  ['quotes inside a string', python('session.execute("SELECT * FROM depot.parts")'), 'Yard', 'needs quotes'],
  ['capitals in the keyspace of a session', python('').replace('connect()', 'connect("depot")'), 'YardV2', 'lowercase'],
])('refuses %s, and names the place', (_, code, newName, reason) => {
  const refusal = rename({ 'schema.cql': schema, 'app.py': code }, newName)
  expect(refusal).toContain(reason)
  expect(refusal).toContain('app.py')
})

test.each([
  ['load.sh', 'cqlsh -f schema.cql\nnodetool repair -pr depot', 2],
  ['load.sh', 'cqlsh -f schema.cql\ndsbulk load -k depot -t parts', 2],
  ['load.sh', 'cqlsh -f schema.cql\nmigrate -database cassandra://db:9042/depot up', 2],
  ['load.sh', 'cqlsh -k depot -f schema.cql', 1],
  ['Makefile', 'count:\n\tcqlsh -e "SELECT count(*) FROM depot.parts"', 2],
  ['compose.yaml', 'services:\n  db:\n    image: cassandra:5.0\n    environment:\n      REDIS_KEYSPACE: depot', 5],
  ['Parts.java', java('Object q = selectFrom("depot", "parts");'), 2],
  ['Parts.java', java('@Table(keyspace = "depot", name = "parts") class Part {}'), 2],
  ['app.py', 'import cassandra.cluster\nimport psycopg2\nrun("SELECT * FROM depot.parts")', 3],
])('leaves and names a place in %s: %s', (path, text, line) => {
  expect(rename({ 'schema.cql': schema, [path]: text })).toBe(text)
  expect(getWarning({ 'schema.cql': schema, [path]: text })).toContain(`The word depot remains in ${path}:${line}.`)
})

test('a table with the name of its keyspace is no remaining place', () => {
  const warning = getWarning({ 'schema.cql': `${schema}CREATE TABLE "depot".depot (id int PRIMARY KEY);` })
  expect(warning).toMatch(/^Cassandra cannot rename a live keyspace\./)
  expect(warning).not.toMatch(/remains|migration/)
})

test('names the migrations that it edits', () => {
  const files = { 'V1__init.cql': schema, 'V2__color.cql': 'ALTER TABLE depot.parts ADD color text;' }
  expect(getWarning(files)).toContain('edits the migrations V1__init.cql and V2__color.cql')
})

test('a second copy of the schema does not prevent the rename', () => {
  const other = schema.replace("'dc1': 3", "'lab': 1")
  expect(getWarning({ 'a/schema.cql': schema, 'b/schema.cql': other })).toMatch(/^Cassandra cannot rename/)
})

test('a script gets the quotes that a new name needs', () => {
  expect(rename({ 'schema.cql': schema }, 'Yard')).toBe(schema.trim().replaceAll('depot', '"Yard"'))
})

test('with two clusters, a file belongs to the nearer one, and one between them is refused', () => {
  const createCluster = (folder: string, network: string) =>
    [...healthyCluster(1, 3), ['schema.cql', schema] as const].map(([path, text]) => [
      `${folder}/${path}`,
      text.replace(/cluster_name: .*/, `cluster_name: ${folder}`).replaceAll('10.', network),
    ])
  const clusters = Object.fromEntries([
    ['east/schema.cql', schema],
    ...createCluster('east', '10.'),
    ...createCluster('west', '11.'),
  ])
  const script = 'cqlsh -e "SELECT * FROM depot.parts"'
  expect(rename({ ...clusters, 'east/bin/count.sh': script })).toContain('yard.parts')
  expect(rename({ ...clusters, 'west/bin/count.sh': script })).toBe(script)
  expect(rename({ ...clusters, 'count.sh': script })).toMatch(/count\.sh.* another cluster/)
})
