/**
 * Shows how the edits since HEAD, or since the base of *Compare with Branch…*, affect running clusters.
 *
 * The results appear as a tree, code lenses, a status bar item and a separate set of diagnostics, and are updated after
 * every edit. The command also shows them as a page.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { createChangeLensProvider } from './change-lenses.ts'
import { createChangeTree } from './change-tree.ts'
import { type ComparisonBase, type ComparisonScheduler, createComparisonScheduler } from './comparison-scheduler.ts'
import { createComparisonStatusItem } from './comparison-status-item.ts'
import type { MarkdownReportViewer } from './report-documents.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer, type CompareResponse } from './server-requests.ts'

export interface ComparisonController extends vscode.Disposable {
  /** Compares the workspace with a revision or a folder. Prompts the user if `base` is omitted. */
  compare(base?: string | vscode.Uri): Promise<void>
  clear(): Promise<void>
  /** Fires when the base changes or the comparison is cleared. */
  readonly onDidChange: vscode.Event<void>
}

/** The part of the Git extension's API that is used here. */
interface GitExtension {
  getAPI(version: 1): {
    readonly repositories: readonly {
      getBranches(query: { readonly remote?: boolean }): Promise<readonly { readonly name?: string }[]>
    }[]
  }
}

export function createBranchComparison(
  server: LanguageServerController,
  reports: MarkdownReportViewer,
): ComparisonController {
  const { client } = server
  const views = createComparisonViews(client)
  const changed = new vscode.EventEmitter<void>()
  const headWatcher = createHeadWatcher(() => scheduler.refresh('base'))
  let [hasFiles, isComparing] = [false, false]
  let previous = JSON.stringify([{}, ''])

  const scheduler: ComparisonScheduler = createComparisonScheduler({
    mayCompareWithHead: () =>
      hasFiles &&
      vscode.workspace.isTrusted &&
      vscode.workspace.getConfiguration('foretell').get('compareWithHead', true),
    async request(params) {
      const response = await askServer(client, 'foretell/compare', params)
      if (response.gitFolders) headWatcher.watch(response.gitFolders)
      return response
    },
    async show(base, response) {
      isComparing = base.base !== undefined
      await views.show(base, response)
      const current = JSON.stringify([base, response.markdown])
      if (current !== previous) changed.fire()
      previous = current
    },
    logError: error => client.error('The comparison could not be updated', error, false),
  })

  const subscriptions = [
    // The status follows the diagnostics of each analysis, so a comparison never delays them.
    server.onDidChangeState(state => {
      const hadFiles = hasFiles
      hasFiles = state.kind === 'ready' && state.status.files > 0
      if (state.kind === 'ready') scheduler.refresh(hadFiles ? 'edit' : 'base')
    }),
    vscode.workspace.onDidChangeTextDocument(
      ({ document }) => document.uri.scheme !== 'output' && scheduler.postpone(),
    ),
    ...listBaseEvents().map(event => event(() => hasFiles && scheduler.refresh('base'))),
  ]

  const clear = async () => void (await scheduler.select({}))
  return {
    onDidChange: changed.event,
    async compare(base) {
      const picked = typeof base === 'string' || base instanceof vscode.Uri ? base : await pickBase(isComparing)
      if (picked === stopItem) return clear()
      if (!picked) return
      const params = toComparisonBase(picked)
      const { problem, markdown } = await scheduler.select(params)
      if (problem !== undefined) return void vscode.window.showWarningMessage(problem)
      await vscode.commands.executeCommand('foretell.changes.focus')
      await reports.show(`Changes since ${params.base}`, markdown)
    },
    clear,
    dispose: () => vscode.Disposable.from(...subscriptions, scheduler, headWatcher, changed, views).dispose(),
  }
}

const toComparisonBase = (picked: string | vscode.Uri): ComparisonBase =>
  typeof picked === 'string'
    ? { base: picked }
    : { base: picked.path.split('/').findLast(Boolean) ?? '/', folder: picked.toString() }

/** The events after which the base may be another one, even if no `.git` folder is being watched. */
function listBaseEvents(): readonly ((listener: () => unknown) => vscode.Disposable)[] {
  const { workspace, window } = vscode
  return [
    workspace.onDidSaveTextDocument,
    workspace.onDidGrantWorkspaceTrust,
    workspace.onDidChangeWorkspaceFolders,
    listener => workspace.onDidChangeConfiguration(event => event.affectsConfiguration('foretell') && listener()),
    listener => window.onDidChangeWindowState(({ focused }) => focused && listener()),
  ]
}

/** Reports commits, checkouts and resets. It works without the Git extension, which may be disabled. */
function createHeadWatcher(onMoved: () => void) {
  const watchers = new Map<string, vscode.Disposable>()
  const watchFile = (folder: vscode.Uri, name: string) => {
    const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(folder, name))
    return vscode.Disposable.from(watcher, watcher.onDidChange(onMoved), watcher.onDidCreate(onMoved))
  }
  return {
    watch(gitFolders: readonly string[]) {
      for (const folder of gitFolders.filter(uri => !watchers.has(uri))) {
        const uri = vscode.Uri.parse(folder)
        // A checkout rewrites HEAD. A commit only appends to its log, or to the reftable if the repository has one.
        const files = [
          watchFile(uri, '{HEAD,logs}'),
          watchFile(vscode.Uri.joinPath(uri, 'logs'), 'HEAD'),
          watchFile(vscode.Uri.joinPath(uri, 'reftable'), 'tables.list'),
        ]
        watchers.set(folder, vscode.Disposable.from(...files))
      }
    },
    dispose: () => vscode.Disposable.from(...watchers.values()).dispose(),
  }
}

function createComparisonViews(client: BaseLanguageClient) {
  const collection = vscode.languages.createDiagnosticCollection('foretell-change')
  const [tree, lenses, statusItem] = [
    createChangeTree(),
    createChangeLensProvider(client),
    createComparisonStatusItem(),
  ]
  return {
    async show({ base }: ComparisonBase, response: CompareResponse) {
      const { asUri, asDiagnostics } = client.protocol2CodeConverter
      const diagnostics = await Promise.all(response.files.map(file => asDiagnostics([...file.diagnostics])))
      collection.clear()
      collection.set(response.files.map(({ uri }, index) => [asUri(uri), diagnostics[index]] as const))
      tree.show(base ?? '', response)
      lenses.show(response.lenses)
      statusItem.show(base, response)
      await vscode.commands.executeCommand('setContext', 'foretell.comparing', base !== undefined)
    },
    dispose: () => vscode.Disposable.from(collection, tree, lenses, statusItem).dispose(),
  }
}

const [revisionItem, folderItem, stopItem] = [
  '$(git-commit) Enter a branch, tag or commit…',
  '$(folder) Another copy of this folder…',
  '$(close) Stop comparing',
]

async function pickBase(isComparing: boolean): Promise<string | vscode.Uri | undefined> {
  const title = 'See how your edits affect running clusters'
  const picked = await vscode.window.showQuickPick(
    ['HEAD', revisionItem, folderItem, ...(isComparing ? [stopItem] : []), ...(await listBranches())],
    { title, placeHolder: 'Select the branch, commit or folder to compare with' },
  )
  if (picked === revisionItem)
    return vscode.window.showInputBox({ title, placeHolder: 'A branch, tag or commit', value: 'main' })
  if (picked !== folderItem) return picked
  return (
    await vscode.window.showOpenDialog({ canSelectFiles: false, canSelectFolders: true, openLabel: 'Compare' })
  )?.[0]
}

/** Lists the branches of the first repository. Returns none if the Git extension is disabled. */
async function listBranches(): Promise<string[]> {
  try {
    const git = vscode.extensions.getExtension<GitExtension>('vscode.git')
    const [repository] = (await git?.activate())?.getAPI(1).repositories ?? []
    const branches = (await repository?.getBranches({ remote: true })) ?? []
    return branches.flatMap(({ name }) => name ?? [])
  } catch {
    return []
  }
}
