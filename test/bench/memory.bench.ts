/** The memory of `foretell lsp` with 1,000 nodes: the resident size, and the heap that a garbage collection leaves. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { loadBenchTools, median, writeBenchFolder } from './measure.ts'

const { installedCommand, openChecked, rounds, settledMemory, workspaceOf } = await loadBenchTools()

const probe = `process.on('SIGUSR2', () => {
  const session = new (require('node:inspector').Session)()
  session.connect()
  session.post('HeapProfiler.collectGarbage', () =>
    require('node:fs').writeFileSync(__dirname + '/heap', String(process.memoryUsage().heapUsed)))
})`

const [resident, live]: [number[], number[]] = [[], []]
for (let round = 0; round < rounds; round++) {
  const folder = writeBenchFolder('heap-probe', [['probe.cjs', probe]])
  const command = ['--require', join(folder, 'probe.cjs'), installedCommand, 'lsp']
  const editor = await openChecked(workspaceOf(1000, false), command)
  resident.push(await settledMemory(editor))

  process.kill(editor.pid, 'SIGUSR2')
  while (!existsSync(join(folder, 'heap'))) await setTimeout(100)
  await editor.close()
  live.push(Number(readFileSync(join(folder, 'heap'), 'utf8')) / 2 ** 20)
}

console.log(`| Resident size with full-size files for 1,000 nodes | ${median(resident).toFixed(0)} MB |`)
console.log(`| Live heap with the same files | ${median(live).toFixed(0)} MB |`)
