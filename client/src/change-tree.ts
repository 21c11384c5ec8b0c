/** The edits of a comparison in the panel, by when running clusters take them up; the verdict stands above. */
import * as vscode from 'vscode'
import { opening } from './cluster-tree.ts'
import type { CompareAnswer, ComparedGroup } from './server-requests.ts'

type Entry = ComparedGroup | ComparedGroup['rows'][number]

const icons: { readonly [K in ComparedGroup['kind']]: readonly [icon: string, colour?: string] } = {
  refused: ['error', 'problemsErrorIcon.foreground'],
  'loses-data': ['trash', 'problemsErrorIcon.foreground'],
  ordered: ['list-ordered', 'problemsWarningIcon.foreground'],
  'moves-data': ['arrow-swap', 'problemsWarningIcon.foreground'],
  restart: ['debug-restart'],
  live: ['zap'],
  ignored: ['circle-slash'],
  state: ['eye'],
}

export function createChangeTree() {
  const changed = new vscode.EventEmitter<undefined>()
  let groups: readonly ComparedGroup[] = []
  const view = vscode.window.createTreeView<Entry>('foretell.changes', {
    treeDataProvider: {
      onDidChangeTreeData: changed.event,
      getChildren: parent => [...(parent && 'rows' in parent ? parent.rows : groups)],
      getTreeItem: treeItem,
    },
  })
  return {
    show(base: string, answer: CompareAnswer) {
      groups = answer.groups
      view.message = answer.problem ?? `Against ${base}: ${answer.verdict}`
      changed.fire(undefined)
    },
    dispose: () => vscode.Disposable.from(view, changed).dispose(),
  }
}

function treeItem(entry: Entry): vscode.TreeItem {
  if (!('rows' in entry))
    return { label: entry.text, tooltip: entry.text, ...(entry.at ? { command: opening(entry.at) } : {}) }
  const [icon, colour] = icons[entry.kind]
  return {
    id: entry.kind,
    label: entry.title,
    description: String(entry.rows.length),
    iconPath: new vscode.ThemeIcon(icon, colour === undefined ? undefined : new vscode.ThemeColor(colour)),
    collapsibleState: vscode.TreeItemCollapsibleState.Expanded,
  }
}
