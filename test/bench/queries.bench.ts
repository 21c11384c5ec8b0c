/** Benchmark: a keystroke among 1,000 queries, and the growth of `check` with the number of INSERT statements. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { loadBenchTools, median, printRatio } from './measure.ts'

const tools = await loadBenchTools()
const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.prices (sku text, region text, day date, price decimal, PRIMARY KEY ((sku, region), day));
`
const insert = (i: number) =>
  `INSERT INTO shop.prices (sku, region, day, price) VALUES ('s${i}', 'eu', '2026-01-31', ${i}.5);\n`
const select = (i: number) => `SELECT price FROM shop.prices WHERE sku = 's${i}' AND region = ? ORDER BY day DESC;\n`
const update = (i: number) =>
  `UPDATE shop.prices SET price = ${i} WHERE sku = ? AND region = ? AND day = ? IF EXISTS;\n`
const repeat = (length: number, create: (i: number) => string) => Array.from({ length }, (_, i) => create(i)).join('')

function writeWorkspace(name: string, queries: string): string {
  const folder = resolve('.cache/bench', `queries-${name}`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'schema.cql'), schema)
  writeFileSync(join(folder, 'queries.cql'), queries)
  return folder
}

/** Each keystroke misspells a column in a new way, and is timed until the diagnostic with that spelling arrives. */
async function measureKeystroke(): Promise<number> {
  const text = repeat(1000, i => [select, insert, update][i % 3]!(i))
  const editor = await tools.openChecked(writeWorkspace('mixed', text))
  await editor.open('queries.cql', text)
  const position = { line: 501, character: 'SELECT '.length }
  const times: number[] = []
  for (let i = 1; i <= 21; i++) {
    const arrived = editor.diagnostics('queries.cql', found => JSON.stringify(found).includes(`${'x'.repeat(i)}price`))
    const start = performance.now()
    await editor.edit('queries.cql', { start: position, end: position }, 'x')
    await arrived
    times.push(performance.now() - start)
  }
  await editor.close()
  return median(times)
}

const measureDump = (count: number) =>
  tools.processorOfCommand(writeWorkspace('dump', repeat(count, insert)), ['check'])

const keystrokes: number[] = []
const growth: number[] = []
for (let round = 0; round < tools.rounds; round++) {
  keystrokes.push((await measureKeystroke()) / (await tools.peerConversation()).change)
  growth.push(measureDump(100_000) / measureDump(25_000))
}
printRatio('A keystroke in a file of 1,000 queries', 'a keystroke in yaml-language-server', keystrokes)
printRatio('`check` on 100,000 INSERT statements (CPU time)', '25,000 statements', growth)
