/**
 * Benchmark: a keystroke and its completion list, at the end of a schema of 1,000 tables. `BASELINE` names the
 * dist/cli.cjs of another revision to compare with. Without it, the baseline is a schema of 250 tables.
 */
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'

const tools = await loadBenchTools()
const otherBuild = process.env.BASELINE
const keystrokes = 20

const statementByPlace = {
  'a type': 'CREATE TABLE shop.fresh (id uuid, note ',
  'an option': 'CREATE TABLE shop.fresh (id uuid PRIMARY KEY) WITH ',
  'a table': 'ALTER TABLE shop.',
  'a column': 'CREATE INDEX ON shop.t7 (',
}

const createTable = (i: number) =>
  `CREATE TABLE shop.t${i} (\n  id uuid,\n  day date,\n  note text,\n  home frozen<a${i % 20}>,\n  PRIMARY KEY (id, day)\n);\n`

const createSchema = (tables: number) =>
  [
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n",
    ...Array.from({ length: 20 }, (_, i) => `CREATE TYPE shop.a${i} (street text);\n`),
    ...Array.from({ length: tables }, (_, i) => createTable(i)),
  ].join('')

/** Returns the server's CPU time for each place. */
async function measure(tables: number, cli = 'dist/cli.cjs'): Promise<readonly number[]> {
  const schema = createSchema(tables)
  const folder = writeBenchFolder('schema-completion', [['schema.cql', schema]])
  const textDocument = { uri: pathToFileURL(join(folder, 'schema.cql')).href }
  const line = schema.split('\n').length - 1
  const editor = await tools.openChecked(folder, [resolve(cli), 'lsp', '--stdio'])
  await editor.open('schema.cql', schema)

  const lastLine = { start: { line, character: 0 }, end: { line, character: 200 } }
  const type = async (statement: string, count: number) => {
    for (let i = 0; i < count; i++) {
      // The blanks make each text a new one, so that no answer is cached.
      const text = ' '.repeat(i) + statement
      await editor.edit('schema.cql', lastLine, text)
      const params = { textDocument, position: { line, character: text.length } }
      const { items } = await editor.request<{ items: unknown[] }>('textDocument/completion', params)
      if (items.length === 0) throw new Error(`No suggestions after ${statement}`)
    }
  }

  const times: number[] = []
  for (const statement of Object.values(statementByPlace)) {
    await type(statement, 5)
    const before = editor.use().cpu
    await type(statement, keystrokes)
    times.push(editor.use().cpu - before)
  }
  await editor.close()
  return times
}

const rounds: (readonly number[])[] = []
for (let round = 0; round < tools.rounds; round++) {
  const own = await measure(1000)
  const baseline = otherBuild ? await measure(1000, otherBuild) : await measure(250)
  rounds.push(own.map((time, place) => time / baseline[place]!))
}
for (const [index, place] of Object.keys(statementByPlace).entries())
  printRatio(
    `Completion of ${place} among 1,000 tables (CPU time)`,
    otherBuild ? 'the other build' : '250 tables',
    rounds.map(ratios => ratios[index]!),
  )
