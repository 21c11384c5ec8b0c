/**
 * Foretell beside others in one run, in turn, as rows for the tables of docs/benchmarks.md. Other programs are installed
 * into .cache/ and are no dependency.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { largeWorkspace } from '../large-workspace.mjs'
import { openEditor } from './editor.mjs'
import { hostileFiles } from './hostile-files.mjs'
import { exponentOf, growth, middle, ratioOf, ratioRows, shown, sizes } from './rows.mjs'

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))
const cache = join(root, '.cache/bench')
const peerRelease = '1.25'
const stockFile = 'dc1/db1/cassandra.yaml'
export const rounds = Number(process.env.ROUNDS ?? 3)

/** A folder with the files of so many nodes, written once. */
export function workspaceOf(nodes, stripped = false) {
  const folder = join(cache, `nodes-${nodes}${stripped ? '-stripped' : ''}`)
  if (existsSync(join(folder, 'foretell.yaml'))) return folder
  for (const { path, text } of largeWorkspace({ nodes, stripped }).reverse()) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

/** Whoever read the files first would pay for the disk. */
function readOnce(folder) {
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) readFileSync(join(entry.parentPath, entry.name))
}

/** One stock file of its own, and a schema of its keys: without one the peer has nothing to say on hover. */
function oneFile() {
  const folder = join(cache, 'one-file')
  // With a mistake: of a clean file Foretell says nothing.
  const text = readFileSync(join(workspaceOf(12), stockFile), 'utf8').replace(/^num_tokens: .*/m, 'num_tokens: many')
  const keys = [...text.matchAll(/^(?:# ?)?([a-z_]+):/gm)].map(([, key]) => [key, { description: `Sets ${key}.` }])
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(join(folder, dirname(stockFile)), { recursive: true })
  writeFileSync(join(folder, stockFile), text)
  writeFileSync(join(cache, 'schema.json'), JSON.stringify({ type: 'object', properties: Object.fromEntries(keys) }))
  return folder
}

function peerServer() {
  const folder = join(cache, 'peer')
  const main = join(folder, 'node_modules/yaml-language-server/bin/yaml-language-server')
  if (!existsSync(main)) {
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'package.json'), '{"private":true}')
    const words = ['install', '--no-audit', '--no-fund', '--ignore-scripts', `yaml-language-server@${peerRelease}`]
    execFileSync('npm', words, { cwd: folder, stdio: 'inherit', shell: process.platform === 'win32' })
  }
  return main
}

async function timed(work) {
  const start = performance.now()
  const value = await work()
  return { took: performance.now() - start, value }
}

// The benchmarks have their own code cache, which the part `start` empties. One inside a repository would not be used.
export const codeCache = join(homedir(), '.cache/foretell-bench')
process.env.XDG_CACHE_HOME = codeCache

export const installedCommand = join(root, 'dist/foretell.cjs')
const ours = [installedCommand, 'lsp', '--stdio']

async function openStockFile(editor, text) {
  const said = editor.diagnostics(stockFile)
  await editor.start()
  await editor.open(stockFile, text)
  await said
}

/** Starts a server on a folder, and asks what an editor asks of one file; milliseconds, and megabytes. */
async function conversation(server, folder, settings) {
  const text = readFileSync(join(folder, stockFile), 'utf8')
  const { took: initialise, value: editor } = await timed(() => openEditor(server, folder, { settings }))
  const { took: open } = await timed(() => openStockFile(editor, text))
  await pause()
  const changes = await typeInto(editor, edits.setting, text, 7)
  const at = { textDocument: { uri: editor.uri(stockFile) }, position: { line: lineOfSetting(text), character: 3 } }
  const ask = async method => {
    const times = []
    for (let i = 0; i < 7; i++) {
      const { took, value } = await timed(() => editor.request(method, at))
      if (!value?.contents && !value?.items?.length) throw new Error(`${server[0]} gave an empty answer to ${method}.`)
      times.push(took)
    }
    return middle(times)
  }
  const completion = await ask('textDocument/completion')
  const { memory } = editor.use()
  await editor.close()
  return { start: initialise + open, change: middle(changes), completion, memory }
}

const pause = (milliseconds = 400) => new Promise(resolve => setTimeout(resolve, milliseconds))

const lineOfSetting = text => text.split('\n').findIndex(line => line.startsWith('num_tokens'))

/** In each kind of file a word, and a mistake in its place. */
const edits = {
  setting: { path: stockFile, right: 'num_tokens: 16', wrong: 'num_tokens: many' },
  rackdc: { path: 'dc1/db1/cassandra-rackdc.properties', right: 'rack=r1', wrong: 'rack="r1"' },
  wireguard: { path: 'gateways/dc1/wg0.conf', right: 'MTU =', wrong: 'MTO =' },
  keyspace: { path: 'schema.cql', right: 'CREATE KEYSPACE service1 WITH', wrong: 'CREATE KEYSPACE service1 WHIT' },
  declared: { path: 'foretell.yaml', right: 'cassandra:', wrong: 'cassnadra:' },
}

/** Makes a mistake and mends it, in turn; how long each change took to be answered. */
async function typeInto(editor, { path, right, wrong }, text, times) {
  let before = text.includes(wrong) ? wrong : right
  const line = text.split('\n').findIndex(each => each.startsWith(before))
  const took = []
  for (let i = 0; i < times; i++) {
    const next = before === right ? wrong : right
    const range = { start: { line, character: 0 }, end: { line, character: before.length } }
    const said = editor.diagnostics(path)
    took.push((await timed(() => editor.edit(path, range, next).then(() => said))).took)
    before = next
    // As somebody types who looks at what is said.
    await pause()
  }
  return took
}

export async function openChecked(folder, command = ours) {
  readOnce(folder)
  const editor = await openEditor(command, folder)
  const pass = editor.pass()
  await editor.start()
  await pass
  return editor
}

/** The first pass over a folder, then keystrokes of these kinds. */
async function largeFolder(folder, kinds) {
  const editor = await openChecked(folder)
  const found = { first: editor.use().cpu, memory: await settledMemory(editor) }
  for (const kind of kinds) {
    const text = readFileSync(join(folder, edits[kind].path), 'utf8')
    const opened = editor.pass()
    await editor.open(edits[kind].path, text)
    await opened
    // An even number leaves the file right.
    found[kind] = middle(await typeInto(editor, edits[kind], text, kind === 'setting' ? 30 : 6))
    if (kind === 'setting') found.later = await passAfterKeystroke(editor)
  }
  await editor.close()
  return found
}

/** V8 returns unused memory to the system only after about 100 idle seconds. */
async function idleMemory(folder) {
  const editor = await openChecked(folder)
  await pause(150_000)
  const { memory } = editor.use()
  await editor.close()
  return memory
}

async function passAfterKeystroke(editor) {
  await settledMemory(editor)
  const [{ cpu }, pass, start] = [editor.use(), editor.pass(), { line: 0, character: 0 }]
  await editor.edit(stockFile, { start, end: start }, '\n')
  await pass
  return editor.use().cpu - cpu
}

/** Once it no longer works. */
export async function settledMemory(editor) {
  for (let before = -Infinity; ; ) {
    const { cpu, memory } = editor.use()
    // An idle server still compares its files with the disk.
    if (cpu - before < 100) return memory
    before = cpu
    await pause(3000)
  }
}

/** Milliseconds of the processor that a program takes, from its start to its end. */
export function processorOf(words, times = 1, cwd = root, program = process.execPath) {
  const before = processorOfChildren()
  for (let i = 0; i < times; i++) spawnSync(program, words, { cwd, maxBuffer: 2 ** 30 })
  return (processorOfChildren() - before) / times
}

function processorOfChildren() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ')
  return (Number(fields[13]) + Number(fields[14])) * 10
}

function peerSettings(folder) {
  // The full path, because the peer's wildcards do not match below a folder whose name starts with a dot.
  const schema = { [pathToFileURL(join(cache, 'schema.json')).href]: join(folder, stockFile) }
  return {
    yaml: { schemas: schema, schemaStore: { enable: false }, validate: true, hover: true, completion: true },
  }
}

export const ownConversation = (command = ours, folder = oneFile()) => conversation(command, folder, {})

export function peerConversation(folder = oneFile()) {
  return conversation([peerServer(), '--stdio'], folder, peerSettings(folder))
}

/** Starts yaml-language-server with a text as its cassandra.yaml. */
export async function openPeer(text, folder = oneFile()) {
  const editor = await openEditor([peerServer(), '--stdio'], folder, { settings: peerSettings(folder) })
  await openStockFile(editor, text)
  return { editor, path: stockFile }
}

/**
 * The median time of a hover in Foretell and in its peer. An answer takes less than a millisecond, so both servers run
 * and get each request in turn: every top-level key of the file, five times.
 */
export async function hoversBesidePeer(folder = oneFile()) {
  const text = readFileSync(join(folder, stockFile), 'utf8')
  const editors = [await openEditor(ours, folder), (await openPeer(text, folder)).editor]
  await openStockFile(editors[0], text)
  await pause()
  const lines = text.split('\n').flatMap((each, line) => (/^[a-z_]+:/.test(each) ? line : []))
  const times = editors.map(() => [])
  for (const line of Array(5).fill(lines).flat())
    for (const [i, editor] of editors.entries()) {
      const at = { textDocument: { uri: editor.uri(stockFile) }, position: { line, character: 3 } }
      const { took, value } = await timed(() => editor.request('textDocument/hover', at))
      if (!value?.contents) throw new Error(`Server ${i + 1} has no hover for line ${line + 1}.`)
      times[i].push(took)
    }
  for (const editor of editors) await editor.close()
  return times.map(middle)
}

/** Both servers in turn. */
async function besidePeer() {
  const folder = oneFile()
  const many = workspaceOf(1000)
  const taken = []
  for (let i = 0; i < rounds; i++) {
    const [other, own] = [await peerConversation(folder), await ownConversation(ours, folder)]
    taken.push({ own, other, hovers: await hoversBesidePeer(folder) })
  }
  const found = { hover: ratioOf(taken.map(({ hovers }) => hovers)) }
  for (const name of ['change', 'completion'])
    found[name] = ratioOf(taken.map(({ own, other }) => [own[name], other[name]]))
  const { keystrokes, cold } = await oneLargeWorkspace(many)
  found.changeAmongMany = ratioOf(taken.map(({ other }, i) => [keystrokes[i], other.change]))
  found.coldStart = ratioOf(cold)
  return found
}

/** As often as it takes to see how far two runs differ, and no longer. */
async function oneLargeWorkspace(folder) {
  const keystrokes = []
  const cold = []
  for (let i = 0; i < rounds; i++) {
    readOnce(folder)
    const alone = processorOf([join(root, 'tasks/bench/yaml-alone.mjs'), folder])
    const { first, setting } = await largeFolder(folder, ['setting'])
    cold.push([first, alone])
    keystrokes.push(setting)
  }
  return { keystrokes, cold }
}

const cli = join(root, 'dist/cli.cjs')

/** Runs in the folder, because a path alone is checked with the workspace around it. */
export const processorOfCommand = (folder, words) => processorOf([cli, ...words], 1, folder)

function diffBesideCheck() {
  const [before, after] = [workspaceOf(1000, true), join(cache, 'edited')]
  cpSync(before, after, { recursive: true })
  appendFileSync(join(after, stockFile), 'phi_convict_threshold: 10\n')
  const pair = () => [processorOf([cli, 'diff', '--base', before, after]), 2 * processorOf([cli, 'check', after])]
  return ratioOf(Array.from({ length: rounds }, pair))
}

/** A row for each: the whole size beside a quarter of it. */
function hostileRows() {
  const folder = join(cache, 'hostile')
  return hostileFiles.map(({ what, name, most, text }) => {
    const [quarter, whole] = [most / 4, most].map(count => {
      rmSync(folder, { recursive: true, force: true })
      mkdirSync(folder)
      writeFileSync(join(folder, 'foretell.yaml'), 'exclude: []\n')
      writeFileSync(join(folder, name), text(count))
      return processorOf([cli, 'check', '--format', 'concise', folder])
    })
    return `| ${name} with ${most.toLocaleString('en')} ${what} | ${shown(whole / 1000)} | ${shown(whole / quarter)} |`
  })
}

/** Cassandra's own code places the same ranges; undefined without Java. */
function besideJava() {
  const { stdout } = spawnSync(process.execPath, [join(root, 'tasks/bench.mjs'), 'placement'], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [, fastest, usual] = /ratio to dropped +least ([\d.]+) +median ([\d.]+)/.exec(stdout) ?? []
  if (!usual) return undefined
  const [least, most] = [1 / Number(fastest), 1 / Number(usual)].sort((a, b) => a - b)
  return { ratio: 1 / Number(usual), least, most }
}

/** By size, what each round has measured. */
async function costBySize() {
  const bySize = new Map(sizes.map(nodes => [nodes, []]))
  for (let i = 0; i < rounds; i++)
    for (const [nodes, taken] of bySize)
      if (i === 0 || nodes >= 1000)
        taken.push(await largeFolder(workspaceOf(nodes, true), i === 0 ? Object.keys(edits) : ['setting']))
  return bySize
}

/** Each part returns its rows. */
export const tableParts = {
  async baselines() {
    const found = { ...(await besidePeer()), diff: diffBesideCheck(), placement: besideJava() }
    return ratioRows(found)
  },
  async growth() {
    const bySize = await costBySize()
    const costs = Object.entries(growth).map(([name, what]) => {
      const all = [...bySize.values()].map(taken => middle(taken.flatMap(one => one[name] ?? [])))
      return `| ${what} | ${all.map(shown).join(' | ')} | ${exponentOf(all).toFixed(2)} |`
    })
    const idle = `| Memory with 5,000 nodes after 150 idle seconds | ${shown(await idleMemory(workspaceOf(5000, true)))} MB |`
    return [...costs, idle]
  },
  'large-files': hostileRows,
}
