/**
 * Stress test for the language server: `npm run fuzz -- edits --edits 10000 --seed 1`.
 *
 * Sends edits, requests, cancellations and malformed messages, and adds and removes folders and thousands of files.
 * After each round, the diagnostics must match a fresh analysis of the same files. The original files are then restored
 * and the heap is measured: any growth is memory that the server has not released.
 */

import { parseArgs } from 'node:util'
import { getHeapCodeStatistics, writeHeapSnapshot } from 'node:v8'
import { CancellationTokenSource } from 'vscode-languageserver/node'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import { offsetToPosition } from '../../server/src/core/source/line-index.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { listProblems, mergeSharedRows } from '../../server/src/lsp/diagnostics/diagnostics.ts'
import type { WorkspaceStatus } from '../../server/src/lsp/protocol/custom-requests.ts'
import { getUnderlinedSpan } from '../../server/src/lsp/protocol/to-lsp.ts'
import { createSeededRandom, type SeededRandom } from '../model-check/seeded-random.ts'
import { type LspSession, startLspSession } from '../unit/lsp/lsp-session.ts'
import { loadSeedInputs, mutateInput } from './inputs.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    edits: { type: 'string', default: '10000' },
    /** A path for the final heap snapshot, to inspect retainers in a debugger. */
    snapshot: { type: 'string' },
  },
})
const editCount = Number(values.edits)
const seed = Number(values.seed)
const rounds = 10
/** The allowed heap growth in MiB, regardless of the number of edits. It includes full caches. */
const maxHeapGrowthMib = 23
/** The number of files that are created or deleted at once. */
const bulkFileCount = Math.min(2000, editCount)

interface StressContext {
  readonly session: LspSession
  readonly random: SeededRandom
  readonly openDocuments: Map<string, string>
  /** Outstanding requests. Each must get a response, but its content is not checked. */
  readonly pending: Promise<unknown>[]
  version: number
}

const requestMethods = [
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

const malformedParams: readonly unknown[] = [null, [], 7, 'x', {}, { textDocument: null }, { textDocument: { uri: 5 } }]

function mutateDocument(context: StressContext, path: string): string {
  const { random, openDocuments, session } = context
  const pool = seedInputs
  const text = openDocuments.get(path) ?? session.disk.get(path) ?? ''
  return mutateInput([{ path, text }], pool, random).find(file => file.path === path)?.text ?? ''
}

const seedInputs = loadSeedInputs()

function send(context: StressContext, method: string, params: unknown): void {
  void context.session.client.sendNotification(method, params as object)
}

function editDocument(context: StressContext, path: string): void {
  const text = mutateDocument(context, path)
  const textDocument = { uri: context.session.uri(path), version: ++context.version }
  if (context.openDocuments.has(path))
    send(context, 'textDocument/didChange', { textDocument, contentChanges: [{ text }] })
  else send(context, 'textDocument/didOpen', { textDocument: { ...textDocument, languageId: 'plaintext', text } })
  // Without unsaved edits, the document would go with its file.
  send(context, 'foretell/dirtyState', { uri: textDocument.uri, isDirty: true })
  context.openDocuments.set(path, text)
}

function sendRandomRequest(context: StressContext, path: string): void {
  const { random, session, pending } = context
  const textDocument = { uri: session.uri(path) }
  const params = {
    textDocument,
    position: { line: random.between(0, 60), character: random.between(0, 40) },
    options: { tabSize: 2, insertSpaces: true },
    context: { includeDeclaration: true },
  }
  const method = random.oneOf(requestMethods)
  const cancellation = new CancellationTokenSource()
  const sentParams = random.isTrue(0.03) ? random.oneOf(malformedParams) : params
  pending.push(session.client.sendRequest(method, sentParams as object, cancellation.token).catch(() => undefined))
  if (random.isTrue(0.3)) cancellation.cancel()
}

function changeFileOnDisk(context: StressContext, path: string): void {
  const { random, session } = context
  const isDeleted = random.isTrue(0.2)
  const type = isDeleted ? 3 : session.disk.has(path) ? 2 : 1
  if (isDeleted) session.disk.delete(path)
  else session.disk.set(path, mutateDocument(context, path))
  send(context, 'workspace/didChangeWatchedFiles', { changes: [{ uri: session.uri(path), type }] })
}

/** Creates thousands of files, or deletes their whole folder. */
function setBulkFiles({ session }: StressContext, shouldExist: boolean): void {
  const paths = Array.from({ length: bulkFileCount }, (_, i) => `many/n${i}/cassandra-rackdc.properties`)
  for (const path of paths)
    if (shouldExist) session.disk.set(path, `dc=dc${path.length}\nrack=r1\n`)
    else session.disk.delete(path)
  const folderDeletion = [{ uri: session.uri('many'), type: 3 }]
  const changes = shouldExist ? paths.map(path => ({ uri: session.uri(path), type: 1 })) : folderDeletion
  void session.client.sendNotification('workspace/didChangeWatchedFiles', { changes })
}

/** Lists the differences between the published diagnostics and a fresh analysis of the same files. */
function compareDiagnostics({ session, openDocuments }: StressContext): readonly string[] {
  const files = new Map([...session.disk, ...openDocuments])
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  const formatDiagnostic = (
    path: string,
    position: { line: number; character: number },
    code: unknown,
    message: string,
  ) => `${path}:${position.line}:${position.character} ${code} ${message}`
  const fresh = [...groupBy(listProblems(workspace.snapshot().findings), ({ span }) => span.file.path).values()]
    .flatMap(mergeSharedRows)
    .map(({ span, rule, headline }) => {
      const { line: row, column } = offsetToPosition(span.file, getUnderlinedSpan(span).start)
      return formatDiagnostic(span.file.path, { line: row, character: column }, rule, headline)
    })
  const published = [...session.published].flatMap(([path, diagnostics]) =>
    diagnostics.map(({ range, code, message }) => formatDiagnostic(path, range.start, code, String(message))),
  )
  const [expected, actual] = [new Set(fresh), new Set(published)]
  return [
    ...[...expected].filter(diagnostic => !actual.has(diagnostic)).map(diagnostic => `missing: ${diagnostic}`),
    ...[...actual].filter(diagnostic => !expected.has(diagnostic)).map(diagnostic => `left over: ${diagnostic}`),
  ]
}

/** Waits until the server has read and analyzed everything that was sent. */
async function waitForIdle(context: StressContext): Promise<WorkspaceStatus> {
  await Promise.all(context.pending.splice(0))
  const save = (text: string) =>
    context.session.runAndWait(() => {
      context.session.disk.set('last/cassandra-rackdc.properties', text)
      const changes = [{ uri: context.session.uri('last/cassandra-rackdc.properties'), type: 1 }]
      return context.session.client.sendNotification('workspace/didChangeWatchedFiles', { changes })
    })
  await save('dc=a\nrack=b\n')
  return save('dc=a\nrack=c\n')
}

/** Saves and closes the documents that keep their last good text, which a fresh analysis cannot know. */
async function closeStaleDocuments(context: StressContext): Promise<void> {
  const { session, openDocuments } = context
  const { staleFiles = [] } = await waitForIdle(context)
  for (const { file: path } of staleFiles) {
    session.disk.set(path, openDocuments.get(path)!)
    send(context, 'workspace/didChangeWatchedFiles', { changes: [{ uri: session.uri(path), type: 1 }] })
    closeDocument(context, path)
  }
  // A closed file can reveal the error of another.
  if (staleFiles.length > 0) await closeStaleDocuments(context)
}

/** Returns the used heap in MiB, after garbage collection. Compiled code grows without any leak, and is left out. */
function measureHeap(): number {
  globalThis.gc?.()
  const { code_and_metadata_size: machineCode, bytecode_and_metadata_size: bytecode } = getHeapCodeStatistics()
  return Math.round((process.memoryUsage().heapUsed - machineCode - bytecode) / 2 ** 20)
}

function closeDocument(context: StressContext, path: string): void {
  send(context, 'textDocument/didClose', { textDocument: { uri: context.session.uri(path) } })
  context.openDocuments.delete(path)
}

function removeAndAddFolder(context: StressContext): void {
  const folders = [{ uri: context.session.uri('').slice(0, -1), name: 'workspace' }]
  send(context, 'workspace/didChangeWorkspaceFolders', { event: { added: [], removed: folders } })
  send(context, 'workspace/didChangeWorkspaceFolders', { event: { added: folders, removed: [] } })
}

async function editAtRandom(context: StressContext, paths: readonly string[], count: number): Promise<void> {
  const { random } = context
  for (let editIndex = 0; editIndex < count; editIndex++) {
    const path = random.oneOf(paths)
    editDocument(context, path)
    if (random.isTrue(0.5)) sendRandomRequest(context, path)
    if (random.isTrue(0.1)) changeFileOnDisk(context, path)
    if (random.isTrue(0.05)) closeDocument(context, path)
    if (random.isTrue(0.002)) removeAndAddFolder(context)
    if (random.isTrue(0.01))
      send(context, random.oneOf(['no/such', '$/no', 'textDocument/didSave']), random.oneOf(malformedParams))
    // Send no faster than the server reads. Otherwise, a single analysis would cover all the edits.
    if (editIndex % 20 === 19) await Promise.all(context.pending.splice(0))
  }
  await closeStaleDocuments(context)
}

async function restoreFiles(context: StressContext, files: Readonly<Record<string, string>>): Promise<void> {
  const { session } = context
  for (const path of [...context.openDocuments.keys()]) closeDocument(context, path)
  for (const [path, text] of Object.entries(files)) session.disk.set(path, text)
  setBulkFiles(context, false)
  const changes = Object.keys(files).map(path => ({ uri: session.uri(path), type: 1 }))
  send(context, 'workspace/didChangeWatchedFiles', { changes })
  await waitForIdle(context)
  // The client runs in this process too, so its log would count as heap growth.
  session.log.length = 0
}

async function run(): Promise<void> {
  const files = Object.fromEntries(
    seedInputs.slice(0, 12).flatMap((input, i) => input.slice(0, 3).map(file => [`w${i}/${file.path}`, file.text])),
  )
  const session = await startLspSession(files, { capabilities: { workspace: { workspaceFolders: true } } })
  const context: StressContext = {
    session,
    random: createSeededRandom(seed),
    openDocuments: new Map(),
    pending: [],
    version: 1,
  }
  const heapSizes = [measureHeap()]
  const mismatches: string[] = []
  for (let round = 0; round < rounds; round++) {
    if (round % 3 === 0) setBulkFiles(context, true)
    await editAtRandom(context, Object.keys(files), Math.ceil(editCount / rounds))
    for (const mismatch of compareDiagnostics(context)) mismatches.push(mismatch)
    await restoreFiles(context, files)
    heapSizes.push(measureHeap())
  }
  if (values.snapshot) writeHeapSnapshot(values.snapshot)
  const errors = session.errors.filter(error => !/^Notification|Unhandled method/.test(error))
  console.log(
    `Seed ${seed}: ${editCount} edits; heap without code, at first and after each round: ${heapSizes.join(' ')} MiB.`,
  )
  console.log(`${mismatches.length} differences to a fresh look, ${errors.length} errors in the log.`)
  for (const problem of [...mismatches, ...new Set(errors)].slice(0, 30)) console.log(`  ${problem}`)
  // Use the median of the last five rounds, because after any one round a huge file may still be among the most
  // recently read.
  const hasLeak = heapSizes.slice(-5).sort((a, b) => a - b)[2]! > heapSizes[0]! + maxHeapGrowthMib
  if (hasLeak) console.log('  the heap grows')
  await session.end()
  process.exit(mismatches.length + errors.length > 0 || hasLeak ? 1 : 0)
}

void run()
