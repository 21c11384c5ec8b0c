/**
 * An editor for measurements: starts a language server, opens files, edits them, and waits for what it says. Tells what
 * the server's process has used.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { createProtocolConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-languageserver/node'

/** Starts `command` with Node in a folder; answers once the server is initialised. */
export async function openEditor(command, folder, { settings = {}, initializationOptions } = {}) {
  const server = spawn(process.execPath, command, {
    cwd: folder,
    stdio: ['pipe', 'pipe', process.env.BENCH_LOG ? 'inherit' : 'ignore'],
  })
  const client = createProtocolConnection(new StreamMessageReader(server.stdout), new StreamMessageWriter(server.stdin))
  const uri = path => pathToFileURL(`${folder}/${path}`).href
  const waiting = new Map()
  client.onNotification('textDocument/publishDiagnostics', ({ uri: address, diagnostics }) => {
    for (const one of [...(waiting.get(address) ?? [])])
      if (one.isWanted(diagnostics)) {
        waiting.get(address).delete(one)
        one.resolve(diagnostics)
      }
  })
  const root = pathToFileURL(folder).href
  for (const method of ['client/registerCapability', 'client/unregisterCapability', 'workspace/codeLens/refresh'])
    client.onRequest(method, () => null)
  client.onRequest('workspace/configuration', ({ items }) => items.map(({ section }) => settings[section] ?? null))
  client.onRequest('workspace/workspaceFolders', () => [{ uri: root, name: 'folder' }])
  client.listen()
  const passes = []
  client.onNotification('foretell/status', () => {
    for (const resolve of passes.splice(0)) resolve()
  })
  await client.sendRequest('initialize', {
    processId: process.pid,
    rootUri: root,
    workspaceFolders: [{ uri: root, name: 'folder' }],
    capabilities: { workspace: { configuration: true, workspaceFolders: true }, textDocument: { hover: {} } },
    initializationOptions,
  })
  const versions = new Map()
  return {
    uri,
    pid: server.pid,
    start: () => client.sendNotification('initialized', {}),
    /** Foretell's word that everything was judged. */
    pass: () => new Promise(resolve => void passes.push(resolve)),
    request: (method, params) => client.sendRequest(method, params),
    open(path, text, languageId = 'yaml') {
      versions.set(path, 1)
      return client.sendNotification('textDocument/didOpen', {
        textDocument: { uri: uri(path), languageId, version: 1, text },
      })
    },
    /** One change as an editor sends it. */
    edit(path, range, text) {
      const version = versions.get(path) + 1
      versions.set(path, version)
      return client.sendNotification('textDocument/didChange', {
        textDocument: { uri: uri(path), version },
        contentChanges: [{ range, text }],
      })
    },
    /** The next diagnostics of a file that are wanted. */
    diagnostics: (path, isWanted = () => true) =>
      new Promise(resolve => {
        const there = waiting.get(uri(path)) ?? new Set()
        waiting.set(uri(path), there.add({ isWanted, resolve }))
      }),
    use: () => useOf(server.pid),
    async close() {
      const ended = once(server, 'exit')
      await client.sendRequest('shutdown')
      await client.sendNotification('exit')
      await ended
      client.dispose()
    },
  }
}

/** Milliseconds of the processor, and megabytes held now and at most; Linux tells them. */
function useOf(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11, 13)
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  const megabytes = name => Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)[1]) / 1024
  return { cpu: (Number(user) + Number(system)) * 10, memory: megabytes('VmRSS'), peak: megabytes('VmHWM') }
}
