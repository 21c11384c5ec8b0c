/** Benchmark: the growth of `check` and `diff` with the number of migrations. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { loadBenchTools, printRatio } from './measure.ts'

const tools = await loadBenchTools()

/** The life of a table, beside one table that grows throughout. */
const listSteps = (n: number): readonly string[] => [
  `CREATE TYPE address_${n} (street text);`,
  `CREATE TABLE orders_${n} (id uuid PRIMARY KEY, note text, address frozen<address_${n}>);`,
  `CREATE INDEX by_note_${n} ON orders_${n} (note);`,
  `ALTER TYPE address_${n} ADD zip text;`,
  `INSERT INTO orders_${n} (id, note) VALUES (uuid(), 'first');`,
  `CREATE TABLE IF NOT EXISTS settings (id uuid PRIMARY KEY); ALTER TABLE settings ADD flag_${n} boolean;`,
  `DROP INDEX by_note_${n};`,
  `ALTER TABLE orders_${n} DROP (note, address);`,
  `DROP TYPE address_${n};`,
  `ALTER TABLE orders_${n} WITH gc_grace_seconds = 950400;`,
]

function writeHistory(count: number): string {
  const folder = resolve('.cache/bench', `migrations-${count}`)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(join(folder, 'migrations'), { recursive: true })
  writeFileSync(
    join(folder, 'keyspace.cql'),
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};\n",
  )
  writeFileSync(join(folder, 'compose.yaml'), 'services:\n  db:\n    image: cassandra:5.0\n')
  for (let i = 0; i < count; i++)
    writeFileSync(join(folder, `migrations/V${i + 1}__step.cql`), `${listSteps(Math.floor(i / 10))[i % 10]}\n`)
  return folder
}

const [short, long] = [1250, 5000].map(count => ({ base: writeHistory(count - 1), edited: writeHistory(count) }))
const commands = [['check'], ['diff', '--base']] as const
for (const [name, ...options] of commands) {
  const measure = ({ base, edited }: { base: string; edited: string }) =>
    tools.processorOfCommand(edited, [name, ...options.flatMap(option => [option, base])])
  const ratios = Array.from({ length: tools.rounds }, () => measure(long!) / measure(short!))
  printRatio(`\`${name}\` on a history of 5,000 migrations (CPU time)`, '1,250 migrations', ratios)
}
