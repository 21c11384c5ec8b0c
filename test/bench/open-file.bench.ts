/** The time from starting the language server until the open file's diagnostics and hover, in a large workspace. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Editor, loadBenchTools, printRatio } from './measure.ts'

const { rounds, workspaceOf } = await loadBenchTools()
const { openEditor }: { openEditor(command: readonly string[], folder: string): Promise<Editor> } = await import(
  pathToFileURL(resolve('tasks/bench/editor.mjs')).href
)

const path = 'dc1/db1/cassandra.yaml'
const large = workspaceOf(5000, true)
const text = readFileSync(join(large, path), 'utf8').replace(/^num_tokens: .*/m, 'num_tokens: many')
const alone = resolve('.cache/bench/open-file')
mkdirSync(dirname(join(alone, path)), { recursive: true })
writeFileSync(join(alone, path), text)

/** Returns the milliseconds until the mistake is marked, and until a hover that is asked at once is answered. */
async function measure(folder: string): Promise<{ readonly diagnostics: number; readonly hover: number }> {
  const start = performance.now()
  const getElapsed = () => performance.now() - start
  const editor = await openEditor([resolve('dist/server.cjs'), '--stdio'], folder)
  const marked = editor.diagnostics(path, list => JSON.stringify(list).includes('settings/wrong-type')).then(getElapsed)
  await editor.start()
  await editor.open(path, text)
  const response = await editor.request('textDocument/hover', {
    textDocument: { uri: pathToFileURL(join(folder, path)).href },
    position: { line: text.split('\n').findIndex(line => line.startsWith('num_tokens')), character: 3 },
  })
  const hover = getElapsed()
  if (!JSON.stringify(response).includes('num_tokens')) throw new Error('The hover is empty.')
  const diagnostics = await marked
  await editor.close()
  return { diagnostics, hover }
}

const pairs = []
for (let round = 0; round < rounds; round++) pairs.push([await measure(large), await measure(alone)] as const)
for (const name of ['diagnostics', 'hover'] as const) {
  const ratios = pairs.map(([among, single]) => among[name] / single[name])
  const label = `From the start until the open file's ${name}, among 5,000 nodes`
  printRatio(label, 'the same file alone', ratios)
}
