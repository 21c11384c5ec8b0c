/**
 * `check` and the first seconds of the language server in large public repositories. `REPOSITORIES` names a folder with
 * their checkouts. A cassandra.yaml with two mistakes is written into each, and removed afterward.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { type Editor, loadBenchTools, median } from './measure.ts'

const { rounds, workspaceOf } = await loadBenchTools()
const { openEditor }: { openEditor(command: readonly string[], folder: string): Promise<Editor> } = await import(
  pathToFileURL(resolve('tasks/bench/editor.mjs')).href
)

const stock = readFileSync(join(workspaceOf(12, true), 'dc1/db1/cassandra.yaml'), 'utf8')
const text = `concurent_compactors: 2\ncache_load_timeout: 30 s\n${stock}`

const usageReporter = `process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`

function measureCheck(folder: string): readonly number[] {
  const words = ['--import', `data:text/javascript,${usageReporter}`, resolve('dist/cli.cjs'), 'check']
  const { stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 30 })
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trimEnd().split('\n').at(-1)!)
  return [(usage.userCPUTime + usage.systemCPUTime) / 1e6, usage.maxRSS / 1024]
}

/** The seconds that the main thread has run. On an idle machine, that is how long a user has waited. */
const readBusyTime = ({ pid }: Editor): number =>
  Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e9

/** Returns the times until both mistakes are marked, of the longest wait for a response, and of the whole load. */
async function measureLoad(folder: string, path: string): Promise<readonly number[]> {
  const editor = await openEditor([resolve('dist/server.cjs'), '--stdio'], folder)
  const hasBoth = (list: unknown) => ['unknown-key', 'wrong-unit'].every(rule => JSON.stringify(list).includes(rule))
  const marked = editor.diagnostics(path, hasBoth).then(() => readBusyTime(editor))
  let loadTime: number | undefined
  void editor.pass().then(() => (loadTime = readBusyTime(editor)))
  await editor.start()
  await editor.open(path, text)

  const params = { textDocument: { uri: editor.uri(path) }, position: { line: 1, character: 3 } }
  let longestWait = 0
  for (let i = 0; loadTime === undefined; i++) {
    const start = readBusyTime(editor)
    await editor.request(i % 2 === 0 ? 'textDocument/hover' : 'textDocument/completion', params)
    longestWait = Math.max(longestWait, readBusyTime(editor) - start)
    await setTimeout(100)
  }

  const times = [await marked, longestWait, loadTime]
  await editor.close()
  return times
}

async function measure(folder: string): Promise<readonly number[]> {
  const check = measureCheck(folder)
  const added = mkdtempSync(join(folder, 'node-'))
  try {
    writeFileSync(join(added, 'cassandra.yaml'), text)
    return [...check, ...(await measureLoad(folder, `${basename(added)}/cassandra.yaml`))]
  } finally {
    rmSync(added, { recursive: true })
  }
}

const { REPOSITORIES: parent } = process.env
console.log('| Checkout | `check`, CPU time | `check`, peak memory | First warning | Longest wait | Whole load |')
for (const name of parent ? readdirSync(parent).filter(entry => !entry.startsWith('.')) : []) {
  const results: (readonly number[])[] = []
  for (let round = 0; round < rounds; round++) results.push(await measure(resolve(parent!, name)))
  const cells = results[0]!.map((_, i) => median(results.map(row => row[i]!)))
  const formatted = cells.map((value, i) => (i === 1 ? `${value.toFixed(0)} MB` : `${value.toFixed(1)} s`))
  console.log(`| \`${name}\` | ${formatted.join(' | ')} |`)
}
