/** Lifecycle of the language server, which starts on demand and restarts on request. */
import * as vscode from 'vscode'
import { type BaseLanguageClient, State } from 'vscode-languageclient'
import type { WorkspaceStatus } from './server-requests.ts'

export type LanguageServerState =
  { readonly kind: 'idle' | 'starting' | 'failed' } | { readonly kind: 'ready'; readonly status: WorkspaceStatus }

export interface LanguageServerController extends vscode.Disposable {
  readonly client: BaseLanguageClient
  readonly onDidChangeState: vscode.Event<LanguageServerState>
  /** Resolves after the first analysis of the workspace. Until then, requests see only some of the files. */
  whenAnalyzed(): Promise<void>
  /** Starts the server unless it was already started. Rejects if it fails to start. */
  ensureStarted(): Promise<void>
  restart(): Promise<void>
}

export function createLanguageServerController(
  client: BaseLanguageClient,
  onStatus: vscode.Event<WorkspaceStatus>,
): LanguageServerController {
  const changed = new vscode.EventEmitter<LanguageServerState>()
  let startPromise: Promise<void> | undefined
  let state: LanguageServerState = { kind: 'idle' }

  const subscriptions = [
    changed.event(newState => {
      state = newState
    }),
    onStatus(status => {
      setPaletteContext(status)
      // The view then stays, so that it does not come and go with a checkout.
      if (hasRecognizedFiles(status)) void vscode.commands.executeCommand('setContext', 'foretell.recognized', true)
      changed.fire({ kind: 'ready', status })
    }),
    client.onDidChangeState(({ newState }) => {
      if (newState === State.Starting) changed.fire({ kind: 'starting' })
      else if (newState !== State.Running) changed.fire({ kind: 'failed' })
    }),
  ]

  const start = async () => {
    changed.fire({ kind: 'starting' })
    try {
      await client.start()
    } catch (error) {
      startPromise = undefined
      changed.fire({ kind: 'failed' })
      throw error
    }
  }

  const ensureStarted = () => {
    startPromise ??= start()
    return startPromise
  }

  return {
    client,
    onDidChangeState: changed.event,
    ensureStarted,
    async whenAnalyzed() {
      await ensureStarted()
      if (state.kind !== 'starting') return
      await new Promise<void>(resolve => {
        const subscription = changed.event(({ kind }) => {
          if (kind === 'starting') return
          subscription.dispose()
          resolve()
        })
      })
    },
    async restart() {
      if (client.isRunning()) await client.stop()
      startPromise = undefined
      await ensureStarted()
    },
    dispose() {
      for (const subscription of subscriptions) subscription.dispose()
      changed.dispose()
    },
  }
}

/** A mere word such as Cassandra starts the server, which may then find nothing. */
export const hasRecognizedFiles = ({ files, nodes, keyspaces, coverage }: WorkspaceStatus): boolean =>
  files + nodes + keyspaces > 0 || !coverage.complete

/** The Command Palette offers only the commands that have something to work on. */
function setPaletteContext({ files, nodes, keyspaces }: WorkspaceStatus): void {
  for (const [name, count] of Object.entries({ hasFiles: files + nodes + keyspaces, hasNodes: nodes }))
    void vscode.commands.executeCommand('setContext', `foretell.${name}`, count > 0)
}
