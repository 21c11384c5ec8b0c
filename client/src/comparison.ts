/**
 * The *Compare with Branch…* command, which shows how the edits since a branch affect running clusters.
 *
 * The results appear as a page, a tree, code lenses, and a separate set of diagnostics. They are updated after every
 * edit until the comparison is cleared.
 */
import * as vscode from 'vscode'
import { createChangeLensProvider } from './change-lenses.ts'
import { createChangeTree } from './change-tree.ts'
import type { MarkdownReportViewer } from './report-documents.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { type CompareParams, requestComparison } from './server-requests.ts'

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
  onStatus: vscode.Event<unknown>,
): ComparisonController {
  const { client } = server
  const diagnosticCollection = vscode.languages.createDiagnosticCollection('foretell-change')
  const changed = new vscode.EventEmitter<void>()
  const [tree, lenses] = [createChangeTree(), createChangeLensProvider(client)]
  let current: CompareParams = {}
  // Requests run one at a time, so that a late response cannot restore a cleared comparison.
  let queue: Promise<unknown> = Promise.resolve()
  const enqueue = <T>(task: () => Promise<T>) => {
    const result = queue.then(task)
    queue = result.catch(() => undefined)
    return result
  }
  const runComparison = async (params: CompareParams, reuseBase = false) => {
    await server.ensureStarted()
    const versions = new Map(vscode.workspace.textDocuments.map(({ uri, version }) => [uri.toString(), version]))
    const result = await requestComparison(client, { ...params, again: reuseBase })
    const isNewBase = params !== current
    if (isNewBase && result.problem !== undefined) return result
    current = params
    const { asUri, asDiagnostics } = client.protocol2CodeConverter
    diagnosticCollection.clear()
    for (const { uri, diagnostics } of result.files)
      diagnosticCollection.set(asUri(uri), await asDiagnostics([...diagnostics]))
    tree.show(params.base ?? '', result)
    lenses.show(result.lenses, versions)
    await vscode.commands.executeCommand('setContext', 'foretell.comparing', params.base !== undefined)
    if (isNewBase) changed.fire()
    return result
  }
  const createRefreshListener = (reuseBase: boolean) => () =>
    void enqueue(async () => current.base && runComparison(current, reuseBase))
  // The branch may have moved, so the base is read again when a file is saved.
  const subscriptions = [
    onStatus(createRefreshListener(true)),
    vscode.workspace.onDidSaveTextDocument(createRefreshListener(false)),
  ]
  return {
    onDidChange: changed.event,
    async compare(base) {
      const picked = base ?? (await pickBase())
      if (!picked) return
      const params =
        typeof picked === 'string'
          ? { base: picked }
          : { base: picked.path.split('/').findLast(Boolean) ?? '/', folder: picked.toString() }
      const { problem, markdown } = await enqueue(() => runComparison(params))
      if (problem !== undefined) return void vscode.window.showWarningMessage(problem)
      await vscode.commands.executeCommand('foretell.changes.focus')
      await reports.show(`Changes since ${params.base}`, markdown)
    },
    clear: async () => void (await enqueue(() => runComparison({}))),
    dispose: () => vscode.Disposable.from(...subscriptions, diagnosticCollection, changed, tree, lenses).dispose(),
  }
}

async function pickBase(): Promise<string | vscode.Uri | undefined> {
  const title = 'See how your edits affect running clusters'
  const [revisionItem, folderItem] = [
    '$(git-commit) Enter a branch, tag or commit…',
    '$(folder) Another copy of this folder…',
  ]
  const picked = await vscode.window.showQuickPick([...(await listBranches()), revisionItem, folderItem], {
    title,
    placeHolder: 'Select the branch, commit or folder to compare with',
  })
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
