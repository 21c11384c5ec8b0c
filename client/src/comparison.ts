/**
 * *Compare with Branch…*: what the edits since a branch do to running clusters, as a page, a tree, lenses, and problems
 * of their own beside those of the files. They follow every edit until the comparison is cleared.
 */
import * as vscode from 'vscode'
import { createChangeLenses } from './change-lenses.ts'
import { createChangeTree } from './change-tree.ts'
import type { ReportDocuments } from './report-documents.ts'
import type { ServerLife } from './server-life.ts'
import { askComparison, type CompareParams } from './server-requests.ts'

export interface Comparison extends vscode.Disposable {
  /** A revision or a folder; without one the user is asked. */
  compare(base?: string | vscode.Uri): Promise<void>
  clear(): Promise<void>
  /** Another base, or none. */
  readonly changed: vscode.Event<void>
}

/** What is used of the Git extension's own interface. */
interface GitExtension {
  getAPI(version: 1): {
    readonly repositories: readonly {
      getBranches(query: { readonly remote?: boolean }): Promise<readonly { readonly name?: string }[]>
    }[]
  }
}

export function createComparison(
  server: ServerLife,
  reports: ReportDocuments,
  refreshed: vscode.Event<unknown>,
): Comparison {
  const { client } = server
  const problems = vscode.languages.createDiagnosticCollection('foretell-change')
  const changed = new vscode.EventEmitter<void>()
  const [tree, lenses] = [createChangeTree(), createChangeLenses(client)]
  let current: CompareParams = {}
  // One question at a time: a late answer must not bring back what was cleared.
  let last: Promise<unknown> = Promise.resolve()
  const inTurn = <T>(work: () => Promise<T>) => {
    const answer = last.then(work)
    last = answer.catch(() => undefined)
    return answer
  }
  const ask = async (wanted: CompareParams, again = false) => {
    await server.started()
    const versions = new Map(vscode.workspace.textDocuments.map(({ uri, version }) => [uri.toString(), version]))
    const answer = await askComparison(client, { ...wanted, again })
    const isOther = wanted !== current
    if (isOther && answer.problem !== undefined) return answer
    current = wanted
    const { asUri, asDiagnostics } = client.protocol2CodeConverter
    problems.clear()
    for (const { uri, diagnostics } of answer.files) problems.set(asUri(uri), await asDiagnostics([...diagnostics]))
    tree.show(wanted.base ?? '', answer)
    lenses.show(answer.lenses, versions)
    await vscode.commands.executeCommand('setContext', 'foretell.comparing', wanted.base !== undefined)
    if (isOther) changed.fire()
    return answer
  }
  const follow = (again: boolean) => () => void inTurn(async () => current.base && ask(current, again))
  // A branch may have moved: it is read anew when a file is saved.
  const listening = [refreshed(follow(true)), vscode.workspace.onDidSaveTextDocument(follow(false))]
  return {
    changed: changed.event,
    async compare(given) {
      const picked = given ?? (await pickBase())
      if (!picked) return
      const wanted =
        typeof picked === 'string'
          ? { base: picked }
          : { base: picked.path.split('/').findLast(Boolean) ?? '/', folder: picked.toString() }
      const { problem, markdown } = await inTurn(() => ask(wanted))
      if (problem !== undefined) return void vscode.window.showWarningMessage(problem)
      await vscode.commands.executeCommand('foretell.changes.focus')
      await reports.show(`Change against ${wanted.base}`, markdown)
    },
    clear: async () => void (await inTurn(() => ask({}))),
    dispose: () => vscode.Disposable.from(...listening, problems, changed, tree, lenses).dispose(),
  }
}

async function pickBase(): Promise<string | vscode.Uri | undefined> {
  const title = 'What do the edits since a branch do to running clusters?'
  const [revision, folder] = [
    '$(git-commit) A branch, tag or commit by its name…',
    '$(folder) Another copy of this folder…',
  ]
  const picked = await vscode.window.showQuickPick([...(await branches()), revision, folder], {
    title,
    placeHolder: 'Pick what to compare with',
  })
  if (picked === revision)
    return vscode.window.showInputBox({ title, placeHolder: 'A branch, tag or commit', value: 'main' })
  if (picked !== folder) return picked
  return (
    await vscode.window.showOpenDialog({ canSelectFiles: false, canSelectFolders: true, openLabel: 'Compare' })
  )?.[0]
}

/** None where the editor's Git is off. */
async function branches(): Promise<string[]> {
  try {
    const git = vscode.extensions.getExtension<GitExtension>('vscode.git')
    const [repository] = (await git?.activate())?.getAPI(1).repositories ?? []
    const found = (await repository?.getBranches({ remote: true })) ?? []
    return found.flatMap(({ name }) => name ?? [])
  } catch {
    return []
  }
}
