/** The language server on 1,000 nodes, and a source file with many keyspace statements. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { loadBenchTools, median, printRatio } from './measure.ts'

const { openChecked, processorOfCommand, rounds, settledMemory, workspaceOf } = await loadBenchTools()
const editedPath = 'dc1/db1/cassandra.yaml'
const keystrokeCount = 10

/** Returns the CPU time of the full pass after each keystroke, divided by that of the first pass. */
async function measurePasses(folder: string): Promise<readonly number[]> {
  const editor = await openChecked(folder)
  const firstPass = editor.use().cpu
  await Promise.all([editor.pass(), editor.open(editedPath, readFileSync(join(folder, editedPath), 'utf8'))])
  const start = { line: 0, character: 0 }
  const ratios: number[] = []
  while (ratios.length < keystrokeCount) {
    await settledMemory(editor)
    const { cpu } = editor.use()
    await Promise.all([editor.pass(), editor.edit(editedPath, { start, end: start }, '\n')])
    ratios.push((editor.use().cpu - cpu) / firstPass)
  }
  await editor.close()
  return ratios
}

function measureStatements(count: number): number {
  const folder = resolve('.cache/bench/statements')
  const replication = "{'class': 'NetworkTopologyStrategy', 'dc1': 3}"
  const calls = Array.from(
    { length: count },
    (_, i) => `    session.execute("CREATE KEYSPACE ks${i} WITH replication = ${replication}");\n`,
  )
  mkdirSync(folder, { recursive: true })
  writeFileSync(
    join(folder, 'Schema.java'),
    `class Schema {\n  void create(CqlSession session) {\n${calls.join('')}  }\n}\n`,
  )
  return processorOfCommand(folder, ['check'])
}

/** Returns the CPU time of `check` with the wrong snitch on one node, divided by that without. */
function measureMistake(folder: string): number {
  const path = join(folder, editedPath)
  const text = readFileSync(path, 'utf8')
  const healthy = processorOfCommand(folder, ['check'])
  writeFileSync(path, text.replace(/^endpoint_snitch: .*/m, 'endpoint_snitch: SimpleSnitch'))
  try {
    return processorOfCommand(folder, ['check']) / healthy
  } finally {
    writeFileSync(path, text)
  }
}

const passes: (readonly number[])[] = []
for (let round = 0; round < rounds; round++) passes.push(await measurePasses(workspaceOf(1000, true)))
const firstRatios = passes.map(([first]) => first!)
const laterRatios = passes.map(ratios => median(ratios.slice(keystrokeCount / 2)))
const statementRatios = Array.from({ length: rounds }, () => measureStatements(900) / measureStatements(225))
const mistakeRatios = Array.from({ length: rounds }, () => measureMistake(workspaceOf(1000, true)))
printRatio('`check` with one mistake among 1,000 nodes (CPU time)', 'without the mistake', mistakeRatios)
printRatio('Full pass after the first keystroke at 1,000 nodes (CPU time)', 'the first pass', firstRatios)
printRatio('Full pass after keystrokes 6 to 10 (CPU time)', 'the first pass', laterRatios)
printRatio('`check` on a Java file with 900 keyspace statements (CPU time)', '225 statements', statementRatios)
