/** The memory of `foretell lsp` with 1,000 nodes: the resident size, and the heap that a garbage collection leaves. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { type Editor, loadBenchTools, median, writeBenchFolder } from './measure.ts'

const { installedCommand, openChecked, rounds, settledMemory, workspaceOf } = await loadBenchTools()

const probe = `process.on('SIGUSR2', () => {
  const session = new (require('node:inspector').Session)()
  session.connect()
  session.post('HeapProfiler.collectGarbage', () =>
    require('node:fs').writeFileSync(__dirname + '/heap', String(process.memoryUsage().heapUsed)))
})`

/** The first hover after an edit traces the causes of the findings, which reads the lines of every node. */
async function editAndHover(editor: Editor, workspace: string): Promise<void> {
  const path = readdirSync(workspace, { recursive: true, encoding: 'utf8' })
    .toSorted()
    .find(name => name.endsWith('cassandra.yaml'))!
  const text = readFileSync(join(workspace, path), 'utf8')
  const opened = editor.pass()
  await editor.open(path, text)
  await opened

  const line = text.split('\n').findIndex(each => each.startsWith('num_tokens:'))
  const position = { line, character: 3 }
  const edited = editor.pass()
  await editor.edit(path, { start: position, end: position }, 'x')
  await edited
  await editor.request('textDocument/hover', {
    textDocument: { uri: pathToFileURL(join(workspace, path)).href },
    position,
  })
}

const [resident, live]: [number[], number[]] = [[], []]
for (let round = 0; round < rounds; round++) {
  const folder = writeBenchFolder('heap-probe', [['probe.cjs', probe]])
  const command = ['--require', join(folder, 'probe.cjs'), installedCommand, 'lsp']
  const workspace = workspaceOf(1000, false)
  const editor = await openChecked(workspace, command)
  await editAndHover(editor, workspace)
  resident.push(await settledMemory(editor))

  process.kill(editor.pid, 'SIGUSR2')
  while (!existsSync(join(folder, 'heap'))) await setTimeout(100)
  await editor.close()
  live.push(Number(readFileSync(join(folder, 'heap'), 'utf8')) / 2 ** 20)
}

console.log(
  `| Resident size with full-size files for 1,000 nodes, after an edit and a hover | ${median(resident).toFixed(0)} MB |`,
)
console.log(`| Live heap with the same files | ${median(live).toFixed(0)} MB |`)
