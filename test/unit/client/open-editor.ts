/** Runs the extension's own commands, picker and what-if host between the real page and the real language server. */

import { compileFunction } from 'node:vm'
import { buildSync } from 'esbuild'
import { expect, onTestFinished } from 'vitest'
import { type CancellationToken, Emitter } from 'vscode-languageserver'
import { type LspSession, type LspSessionOptions, startLspSession } from '../lsp/lsp-session.ts'
import { createFakeVsCode, type Machine } from './fake-vscode.ts'
import { settle } from './open-page.ts'

const entry = `
  import { registerCommands } from './commands.ts'
  import { createPastedOutput } from './nodetool-output.ts'
  import { createWhatIfPanel } from './what-if-panel.ts'
  export function activate(server, extensionUri, onStatus) {
    const whatIf = createWhatIfPanel(server, extensionUri, {}, [onStatus])
    const paste = createPastedOutput(server, whatIf, {})
    registerCommands(server, extensionUri, { whatIf, paste, undeployed: {} })
  }`
const bundle = buildSync({
  stdin: { contents: entry, resolveDir: 'client/src' },
  external: ['vscode', 'vscode-languageclient'],
  format: 'cjs',
  bundle: true,
  write: false,
})
const loadExtension = compileFunction(bundle.outputFiles[0]!.text, ['module', 'require', 'setTimeout'])

/** A message takes a few turns from the page to the server. */
const quietTurns = 6

/** Activates the extension in a new window. No time passes in it, so the picker does not pause. */
export function openWindow(getServer: () => LspSession, machine: Machine) {
  const { vscode, screen } = createFakeVsCode(machine)
  const [status, restarted] = [new Emitter<void>(), new Emitter<{ newState: string }>()]
  const pending = new Set<Promise<unknown>>()
  const requests: string[] = []
  const errors: unknown[] = []

  function track<T>(work: Promise<T>): Promise<T> {
    const done: Promise<unknown> = work.catch(() => {}).then(() => pending.delete(done))
    pending.add(done)
    return work
  }

  const client = {
    sendRequest(method: string, params: object, token?: CancellationToken) {
      requests.push(method)
      return track(token ? getServer().client.sendRequest(method, params, token) : getServer().request(method, params))
    },
    onDidChangeState: restarted.event,
    error: (_: string, error: unknown) => errors.push(error),
  }
  const module = { exports: { activate(..._: unknown[]): void {} } }
  const require = (name: string) => (name === 'vscode' ? vscode : { State: { Running: 'running' } })
  loadExtension(module, require, (run: () => void) => setImmediate(run))
  module.exports.activate({ client, whenAnalyzed() {}, ensureStarted() {} }, 'file:///extension', status.event)

  async function waitUntilIdle(): Promise<void> {
    for (let turn = 0; turn < quietTurns; turn++) {
      if (pending.size > 0) turn = 0
      await Promise.all([...pending, settle()])
    }
    expect(errors).toEqual([])
  }

  /** A command that shows the picker does not end before that closes. */
  function run(command: string, ...args: readonly unknown[]): Promise<void> {
    void vscode.commands.executeCommand(`foretell.${command}`, ...args)
    return waitUntilIdle()
  }
  return { screen, requests, status, restarted, track, waitUntilIdle, run }
}

export type Window = ReturnType<typeof openWindow>

/** Types into the picker of *Simulate Failure…*, and returns its rows as `label | description | detail`. */
export async function typeQuestion({ screen, run, waitUntilIdle }: Window, text: string): Promise<readonly string[]> {
  if (!screen.picker?.isOpen) await run('simulate')
  screen.picker!.type(text)
  await waitUntilIdle()
  return readRows(screen.picker!.items)
}

export const readRows = (rows: NonNullable<Window['screen']['picker']>['items']): readonly string[] =>
  rows.map(({ label, description, detail }) =>
    [label.replace(/^\$\(\w+\) /, ''), description, detail].filter(Boolean).join(' | '),
  )

type Page = ReturnType<NonNullable<Window['screen']['panel']>['getPage']>

/** Reads what the page says that it answers. */
export const readAnswer = ({ read, readAttribute }: Pick<Page, 'read' | 'readAttribute'>) => ({
  subject: read('.subject')[0] ?? '',
  badge: (read('.badge, .state b')[0] ?? '').replace(/^[^A-Z]+/, ''),
  headline: read('.verdict h1, .state .problem')[0] ?? '',
  keyspace: read('.keyspace[aria-pressed="true"]')[0],
  down: readAttribute('.node.down, .node.dead', 'data-host'),
})

export async function openEditor(files: Readonly<Record<string, string>>, options: LspSessionOptions = {}) {
  let lsp = await startLspSession(files, options)
  onTestFinished(() => lsp.end())

  const toPath = (uri: string): string => decodeURIComponent(uri.slice(lsp.uri('').length))
  const machine: Machine = {
    width: 1024,
    read: uri => lsp.disk.get(toPath(uri)),
    write: (uri, text) => window.track(writeFiles({ [toPath(uri)]: text })),
  }
  let window = openWindow(() => lsp, machine)

  /** A file without a text is deleted. */
  async function writeFiles(texts: Readonly<Record<string, string | undefined>>): Promise<void> {
    const changes = Object.entries(texts).map(([path, text]) => {
      const type = lsp.disk.has(path) ? 2 : 1
      if (text === undefined) lsp.disk.delete(path)
      else lsp.disk.set(path, text)
      return { uri: lsp.uri(path), type: text === undefined ? 3 : type }
    })
    await lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes })
    // The server reads the files between two requests.
    for (let turn = 0; turn < quietTurns; turn++) await lsp.request('foretell/losableThings', {})
    window.status.fire()
  }

  async function startServer(): Promise<void> {
    await lsp.end()
    lsp = await startLspSession(Object.fromEntries(lsp.disk), options)
  }

  const getPage = (): Page => window.screen.panel!.getPage()
  const after = async (action: unknown): Promise<void> => {
    await action
    await window.waitUntilIdle()
  }
  const click = (target: Parameters<Page['click']>[0]) => after(getPage().click(target))

  return {
    machine,
    getWindow: () => window,
    getServer: () => lsp,
    getPage,
    click,
    read: () => readAnswer(getPage()),
    run: (command: string, ...args: readonly unknown[]) => window.run(command, ...args),
    type: (text: string) => typeQuestion(window, text),
    pressEnter: (index = 0) => after(window.screen.picker!.pressEnter(index)),
    write: (texts: Parameters<typeof writeFiles>[0]) => after(writeFiles(texts)),
    paste(clipboard: string): Promise<void> {
      window.screen.clipboard = clipboard
      return window.run('analyzeNodetoolOutput')
    },
    /** Chooses from the ⋯ menu. Returns false if that does not have the command. */
    async choose(label: string): Promise<boolean> {
      window.screen.messages.length = 0
      await click('More commands')
      const isOffered = getPage().read('.commands button').includes(label)
      await click(isOffered ? label : 'More commands')
      return isOffered
    },
    hideAndShow(): Promise<void> {
      window.screen.panel!.dispose()
      return after(window.screen.panel!.reveal())
    },
    async reload(): Promise<void> {
      window.screen.panel!.dispose()
      await startServer()
      window = openWindow(() => lsp, machine)
      await after(window.screen.restorePanel())
    },
    async restartServer(): Promise<void> {
      await startServer()
      await after(window.restarted.fire({ newState: 'running' }))
      await after(window.status.fire())
    },
  }
}

export type Editor = Awaited<ReturnType<typeof openEditor>>
