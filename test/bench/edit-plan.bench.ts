/** The CPU time of the plan of an edit on six nodes, and of asking for a plan again after five of its steps. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { commitAll, createRepository } from '../e2e/repository.ts'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'

const { processorOf, rounds } = await loadBenchTools()
const cli = resolve('dist/cli.cjs')

function createCluster(name: string, datacenters: string): string {
  const folder = writeBenchFolder(name, [])
  execFileSync(process.execPath, [cli, 'new', folder, '--datacenters', datacenters])
  createRepository(folder)
  return folder
}

const measure = (folder: string, words: readonly string[]): number => processorOf([cli, ...words], 3, folder)

const edited = createCluster('edit-plan', 'east:6')
const schema = join(edited, 'schema.cql')
writeFileSync(schema, readFileSync(schema, 'utf8').replace("'east': 3", "'east': 5"))
printRatio(
  '`foretell plan` of RF 3 to 5 on 6 nodes (CPU time)',
  '`foretell diff`',
  Array.from({ length: rounds }, () => measure(edited, ['plan']) / measure(edited, ['diff'])),
)

// From RF 1 to 6 takes five steps with an edit.
const command = 'plan change-factor --keyspace app --dc east --to 6'.split(' ')
const [first, resumed] = ['first', 'resumed'].map(name => {
  const folder = createCluster(`edit-plan-${name}`, 'east:6')
  const setRf = (rf: number) => {
    const path = join(folder, 'schema.cql')
    writeFileSync(path, readFileSync(path, 'utf8').replace(/'east': \d/, `'east': ${rf}`))
    commitAll(folder)
  }
  for (const rf of name === 'first' ? [1] : [1, 2, 3, 4, 5, 6]) setRf(rf)
  return folder
})
printRatio(
  'A plan on 6 nodes after five committed steps (CPU time)',
  'the plan before them',
  Array.from({ length: rounds }, () => measure(resumed!, command) / measure(first!, command)),
)
