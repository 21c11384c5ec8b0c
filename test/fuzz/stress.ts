/**
 * `npm run stress -- --edits 10000 --seed 1`: a language server that is typed at, asked, cancelled, told nonsense and
 * shown folders and thousands of files that come and go. After each round it must say what a fresh look at the same files
 * says. Then it gets its first files back and is weighed: what it holds beyond them is what it has not let go.
 */
import { parseArgs } from 'node:util'
import { writeHeapSnapshot } from 'node:v8'
import { CancellationTokenSource } from 'vscode-languageserver/node'
import { placeByPlace } from '../../server/src/core/findings/finding.ts'
import { positionAt } from '../../server/src/core/source/line-index.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { type Conversation, converse } from '../lsp/conversation.ts'
import { type Chance, chanceFrom } from '../model-check/chance.ts'
import { firstInputs, mutated } from './inputs.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    edits: { type: 'string', default: '10000' },
    /** A file for the last heap, to see in a debugger who holds what. */
    snapshot: { type: 'string' },
  },
})
const edits = Number(values.edits)
const seed = Number(values.seed)
const rounds = 10
/** MiB above the start, however many edits there are. Compiled code and full caches weigh 28 after 50,000. */
const mostGrowth = 35
/** Files that come and go at once. */
const manyFiles = Math.min(2000, edits)

interface Stress {
  readonly it: Conversation
  readonly chance: Chance
  readonly open: Map<string, string>
  /** Answers that are awaited: of each only that there is one. */
  readonly pending: Promise<unknown>[]
  version: number
}

const requests = [
  'hover',
  'completion',
  'definition',
  'references',
  'documentHighlight',
  'signatureHelp',
  'codeLens',
  'documentSymbol',
  'foldingRange',
  'semanticTokens/full',
  'formatting',
  'prepareRename',
].map(name => `textDocument/${name}`)

const nonsense: readonly unknown[] = [null, [], 7, 'x', {}, { textDocument: null }, { textDocument: { uri: 5 } }]

function randomText(stress: Stress, path: string): string {
  const { chance, open, it } = stress
  const pool = startInputs
  const text = open.get(path) ?? it.disk.get(path) ?? ''
  return mutated([{ path, text }], pool, chance).find(one => one.path === path)?.text ?? ''
}

const startInputs = firstInputs()

function send(stress: Stress, method: string, params: unknown): void {
  void stress.it.client.sendNotification(method, params as object)
}

function edit(stress: Stress, path: string): void {
  const text = randomText(stress, path)
  const textDocument = { uri: stress.it.uri(path), version: ++stress.version }
  if (stress.open.has(path)) send(stress, 'textDocument/didChange', { textDocument, contentChanges: [{ text }] })
  else send(stress, 'textDocument/didOpen', { textDocument: { ...textDocument, languageId: 'plaintext', text } })
  stress.open.set(path, text)
}

function ask(stress: Stress, path: string): void {
  const { chance, it, pending } = stress
  const textDocument = { uri: it.uri(path) }
  const params = {
    textDocument,
    position: { line: chance.between(0, 60), character: chance.between(0, 40) },
    options: { tabSize: 2, insertSpaces: true },
    context: { includeDeclaration: true },
  }
  const method = chance.oneOf(requests)
  const source = new CancellationTokenSource()
  const given = chance.isTrue(0.03) ? chance.oneOf(nonsense) : params
  pending.push(it.client.sendRequest(method, given as object, source.token).catch(() => undefined))
  if (chance.isTrue(0.3)) source.cancel()
}

function touchDisk(stress: Stress, path: string): void {
  const { chance, it } = stress
  const isGone = chance.isTrue(0.2)
  const type = isGone ? 3 : it.disk.has(path) ? 2 : 1
  if (isGone) it.disk.delete(path)
  else it.disk.set(path, randomText(stress, path))
  send(stress, 'workspace/didChangeWatchedFiles', { changes: [{ uri: it.uri(path), type }] })
}

/** Thousands of files appear, or all of their folder goes. */
function touchMany({ it }: Stress, isThere: boolean): void {
  const paths = Array.from({ length: manyFiles }, (_, i) => `many/n${i}/cassandra-rackdc.properties`)
  for (const path of paths)
    if (isThere) it.disk.set(path, `dc=dc${path.length}\nrack=r1\n`)
    else it.disk.delete(path)
  const gone = [{ uri: it.uri('many'), type: 3 }]
  const changes = isThere ? paths.map(path => ({ uri: it.uri(path), type: 1 })) : gone
  void it.client.sendNotification('workspace/didChangeWatchedFiles', { changes })
}

/** As the editor shows them, and as a fresh look finds them. */
function differences({ it, open }: Stress): readonly string[] {
  const files = new Map([...it.disk, ...open])
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  const line = (path: string, at: { line: number; character: number }, code: unknown, message: string) =>
    `${path}:${at.line}:${at.character} ${code} ${message}`
  const fresh = workspace
    .snapshot()
    .findings.flatMap(placeByPlace)
    .map(({ span, rule, message }) => {
      const { line: row, column } = positionAt(span.file, span.start)
      return line(span.file.path, { line: row, character: column }, rule, message)
    })
  const shown = [...it.published].flatMap(([path, list]) =>
    list.map(({ range, code, message }) => line(path, range.start, code, String(message))),
  )
  const [expected, said] = [new Set(fresh), new Set(shown)]
  return [
    ...[...expected].filter(one => !said.has(one)).map(one => `missing: ${one}`),
    ...[...said].filter(one => !expected.has(one)).map(one => `left over: ${one}`),
  ]
}

/** Everything that was sent is read and judged. */
async function settle(stress: Stress): Promise<void> {
  await Promise.all(stress.pending.splice(0))
  for (const text of ['dc=a\nrack=b\n', 'dc=a\nrack=c\n'])
    await stress.it.after(() => {
      stress.it.disk.set('last/cassandra-rackdc.properties', text)
      const changes = [{ uri: stress.it.uri('last/cassandra-rackdc.properties'), type: 1 }]
      return stress.it.client.sendNotification('workspace/didChangeWatchedFiles', { changes })
    })
}

/** MiB. */
function usedHeap(): number {
  globalThis.gc?.()
  return Math.round(process.memoryUsage().heapUsed / 2 ** 20)
}

function close(stress: Stress, path: string): void {
  send(stress, 'textDocument/didClose', { textDocument: { uri: stress.it.uri(path) } })
  stress.open.delete(path)
}

function removeAndAddFolder(stress: Stress): void {
  const folders = [{ uri: stress.it.uri('').slice(0, -1), name: 'workspace' }]
  send(stress, 'workspace/didChangeWorkspaceFolders', { event: { added: [], removed: folders } })
  send(stress, 'workspace/didChangeWorkspaceFolders', { event: { added: folders, removed: [] } })
}

async function editAtRandom(stress: Stress, paths: readonly string[], count: number): Promise<void> {
  const { chance } = stress
  for (let done = 0; done < count; done++) {
    const path = chance.oneOf(paths)
    edit(stress, path)
    if (chance.isTrue(0.5)) ask(stress, path)
    if (chance.isTrue(0.1)) touchDisk(stress, path)
    if (chance.isTrue(0.05)) close(stress, path)
    if (chance.isTrue(0.002)) removeAndAddFolder(stress)
    if (chance.isTrue(0.01))
      send(stress, chance.oneOf(['no/such', '$/no', 'textDocument/didSave']), chance.oneOf(nonsense))
    // As fast as it is read, not faster: else one pass would judge them all.
    if (done % 20 === 19) await Promise.all(stress.pending.splice(0))
  }
  await settle(stress)
}

async function restore(stress: Stress, files: Readonly<Record<string, string>>): Promise<void> {
  const { it } = stress
  for (const path of [...stress.open.keys()]) close(stress, path)
  for (const [path, text] of Object.entries(files)) it.disk.set(path, text)
  touchMany(stress, false)
  const changes = Object.keys(files).map(path => ({ uri: it.uri(path), type: 1 }))
  send(stress, 'workspace/didChangeWatchedFiles', { changes })
  await settle(stress)
  // The editor's side lives in this process, too.
  it.log.length = 0
}

async function run(): Promise<void> {
  const files = Object.fromEntries(
    startInputs.slice(0, 12).flatMap((input, i) => input.slice(0, 3).map(one => [`w${i}/${one.path}`, one.text])),
  )
  const it = await converse(files, { capabilities: { workspace: { workspaceFolders: true } } })
  const stress: Stress = { it, chance: chanceFrom(seed), open: new Map(), pending: [], version: 1 }
  const heaps = [usedHeap()]
  const different: string[] = []
  for (let round = 0; round < rounds; round++) {
    if (round % 3 === 0) touchMany(stress, true)
    await editAtRandom(stress, Object.keys(files), Math.ceil(edits / rounds))
    for (const one of differences(stress)) different.push(one)
    await restore(stress, files)
    heaps.push(usedHeap())
  }
  if (values.snapshot) writeHeapSnapshot(values.snapshot)
  const errors = it.errors.filter(error => !/^Notification|Unhandled method/.test(error))
  console.log(`Seed ${seed}: ${edits} edits; heap at first and after each round: ${heaps.join(' ')} MiB.`)
  console.log(`${different.length} differences to a fresh look, ${errors.length} errors in the log.`)
  for (const one of [...different, ...new Set(errors)].slice(0, 30)) console.log(`  ${one}`)
  // The median of the last five: after a single round a huge file may still be among the last that were read.
  const grows = heaps.slice(-5).sort((a, b) => a - b)[2]! > heaps[0]! + mostGrowth
  if (grows) console.log('  the heap grows')
  await it.end()
  process.exit(different.length + errors.length > 0 || grows ? 1 : 0)
}

void run()
