/**
 * Remembers for a week that one cluster has never run. The answer lowers the protection of data, so it is kept outside
 * the workspace's files, where nobody can commit it, and the status bar shows it.
 */

import * as vscode from 'vscode'
import type { Readiness, StatementResponse, UndeployedStatus } from '../../server/src/lsp/protocol/mend-requests.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer } from './server-requests.ts'

export interface UndeployedAnswer extends vscode.Disposable {
  /** Asks, unless the answer holds already. Returns the cluster, or undefined if it may have run. */
  ask(cluster?: string): Promise<{ readonly cluster: string | undefined } | undefined>
  /** Gives the answer without asking, for the cluster that was just written into the empty workspace. */
  markNewCluster(): void
  withdraw(): Promise<void>
  /** Undefined unless the answer holds, and the cluster has no error. */
  getReadiness(): Readiness | undefined
}

interface StoredAnswer {
  readonly statement: StatementResponse['statement']
  /** In milliseconds since 1970. */
  readonly expires: number
}

const storageKey = 'undeployed'
const minute = 60_000
const week = 7 * 24 * 60 * minute

export function createUndeployedAnswer(server: LanguageServerController, storage: vscode.Memento): UndeployedAnswer {
  const { client } = server
  const item = createAnswerItem()
  let status: UndeployedStatus | undefined
  let isSent = false
  /** Until when a cluster that appears is the one that was just written. */
  let newClusterDeadline = 0

  const read = () => storage.get<StoredAnswer>(storageKey)
  const store = async (answer: StoredAnswer | undefined) => {
    await storage.update(storageKey, answer)
    if (client.isRunning()) await askServer(client, 'foretell/setUndeployed', { statement: answer?.statement })
  }
  const withdraw = () => store(undefined)

  const update = async () => {
    // The server reads the written files a little later.
    if (Date.now() < newClusterDeadline && client.isRunning()) {
      const { statement } = await askServer(client, 'foretell/prepareUndeployed', { cluster: undefined })
      if (!statement?.addresses?.length) return
      newClusterDeadline = 0
      isSent = true
      return store({ statement, expires: Date.now() + week })
    }

    const answer = read()
    if (!answer) return
    if (status?.state === 'has-run' || Date.now() >= answer.expires) return withdraw()
    // A server that has just started knows nothing of the answer.
    if (isSent || !client.isRunning()) return
    isSent = true
    await askServer(client, 'foretell/setUndeployed', { statement: answer.statement })
  }
  const updateInBackground = () =>
    void update().catch(error => client.error('The answer about the first start could not be updated', error, false))

  const subscription = server.onDidChangeState(state => {
    status = state.kind === 'ready' ? state.status.undeployed : undefined
    if (state.kind !== 'ready') isSent = false
    item.show(status, read()?.expires)
    updateInBackground()
  })
  // One long timer would stand still while the machine sleeps.
  const timer = setInterval(updateInBackground, minute)

  async function ask(cluster?: string): ReturnType<UndeployedAnswer['ask']> {
    if (status?.state === 'holds' && cluster !== undefined && cluster === status.cluster) return { cluster }
    const { statement, clusters, problem } = await askServer(client, 'foretell/prepareUndeployed', { cluster })
    if (clusters) {
      const picked = await vscode.window.showQuickPick([...clusters], { title: 'Which cluster has never run?' })
      return picked === undefined ? undefined : ask(picked)
    }
    if (!statement) return void vscode.window.showWarningMessage(problem!)
    if (status?.state === 'holds' && statement.name === (status.cluster ?? '')) return { cluster }

    if (!(await confirm(cluster))) return undefined
    isSent = true
    await store({ statement, expires: Date.now() + week })
    return { cluster }
  }

  return {
    ask,
    markNewCluster() {
      newClusterDeadline = Date.now() + minute
      updateInBackground()
    },
    withdraw,
    getReadiness: () => (status?.state === 'holds' ? status.readiness : undefined),
    dispose() {
      clearInterval(timer)
      vscode.Disposable.from(subscription, item).dispose()
    },
  }
}

async function confirm(cluster: string | undefined): Promise<boolean> {
  const confirmation = 'It Has Never Run'
  const question = `Has ${cluster === undefined ? 'this cluster' : `cluster ${cluster}`} never run?`
  const detail = [
    'Answer only if no node has ever started with data. For a week, Foretell will then check whether the cluster comes up,',
    'leave out the steps that protect data, and not compare it with HEAD. To withdraw the answer, click it in the status bar.',
  ].join(' ')
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, confirmation)) === confirmation
}

function createAnswerItem() {
  const item = vscode.window.createStatusBarItem('foretell.undeployed', vscode.StatusBarAlignment.Left, -2)
  item.name = 'Foretell Cluster That Has Never Run'
  item.command = 'foretell.withdrawUndeployed'
  item.backgroundColor = new vscode.ThemeColor('statusBarItem.warningBackground')
  return {
    show(status: UndeployedStatus | undefined, expires: number | undefined) {
      if (status?.state !== 'holds' || expires === undefined) return item.hide()
      item.text = `${status.cluster ? `Cluster ${status.cluster}` : 'This cluster'} has never run $(close)`
      item.tooltip = `Until ${new Date(expires).toLocaleDateString()}, Foretell leaves out the steps that protect its data. Click once it has started.`
      item.show()
    },
    dispose: () => item.dispose(),
  }
}
