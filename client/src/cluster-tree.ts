/**
 * Tree view of clusters in the activity bar: cluster › datacenter › rack › node › files, then keyspaces and clients.
 * What was not analyzed comes first, because everything below it may be incomplete.
 */
import * as vscode from 'vscode'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import { pasteScheme } from './nodetool-output.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer, type ClusterTreeNode, type LspFileLocation } from './server-requests.ts'
import { createViewContent, type ViewContent } from './view-content.ts'

const icons: { readonly [K in ClusterTreeNode['kind']]: string } = {
  cluster: 'globe',
  datacenter: 'home',
  rack: 'layers',
  node: 'server',
  keyspace: 'database',
  client: 'plug',
  file: 'file',
  mesh: 'type-hierarchy',
  host: 'vm',
  gap: 'warning',
  scorecard: 'question',
}

export function createClusterTree(
  { client, onDidChangeState }: LanguageServerController,
  onDidChangeComparison: vscode.Event<unknown>,
): vscode.Disposable {
  const changed = new vscode.EventEmitter<undefined>()
  let isReady = false

  const roots: ViewContent<ClusterTreeNode[]> = createViewContent({
    isVisible: () => view.visible,
    async load() {
      if (!isReady) return []
      const { clusters, notAnalyzed: children = [] } = await askServer(client, 'foretell/clusterTree', {})
      if (children.length === 0) return [...clusters]
      const detail = pluralize(children.length, 'item')
      return [{ kind: 'gap', name: 'Not analyzed', detail, cluster: '', children }, ...clusters]
    },
    redraw: () => changed.fire(undefined),
  })

  const provider: vscode.TreeDataProvider<ClusterTreeNode> = {
    onDidChangeTreeData: changed.event,
    getChildren: parent => (parent ? [...parent.children] : roots.get()),
    getTreeItem: toTreeItem,
  }
  const view = vscode.window.createTreeView('foretell.clusters', { treeDataProvider: provider, showCollapseAll: true })

  return vscode.Disposable.from(
    view,
    onDidChangeState(({ kind }) => {
      isReady = kind === 'ready'
      // The empty view explains itself according to this state.
      void vscode.commands.executeCommand('setContext', 'foretell.serverState', kind)
      void roots.update()
    }),
    onDidChangeComparison(roots.update),
    changed,
  )
}

/** Nodes start collapsed. So do large racks of healthy nodes, which would push the keyspaces out of sight. */
function getCollapsibleState({ kind, children, result }: ClusterTreeNode): vscode.TreeItemCollapsibleState {
  const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState
  if (children.length === 0) return None
  if (kind === 'scorecard') return result === 'ok' ? Collapsed : Expanded
  if (kind === 'rack')
    return children.length <= 2 || children.some(({ isDown, hasErrors }) => isDown || hasErrors) ? Expanded : Collapsed
  return kind === 'node' || kind === 'host' || (kind === 'gap' && children.length > 3) ? Collapsed : Expanded
}

/** Red is for what is wrong now. What would fail is amber, so that a node named there does not look down. */
function getIcon({ kind, isDown, isCurrent, hasErrors, hasWarning, result }: ClusterTreeNode): vscode.ThemeIcon {
  const red = new vscode.ThemeColor('problemsErrorIcon.foreground')
  if (isDown || (isCurrent && result === 'fails')) return new vscode.ThemeIcon('error', red)
  if (isCurrent) return new vscode.ThemeIcon('pulse', result === 'ok' ? red : undefined)
  if (hasErrors) return new vscode.ThemeIcon(icons[kind], red)
  if (result === 'fails' || hasWarning)
    return new vscode.ThemeIcon('warning', new vscode.ThemeColor('problemsWarningIcon.foreground'))
  if (result === 'ok') return new vscode.ThemeIcon('pass', new vscode.ThemeColor('testing.iconPassed'))
  if (result === 'unknown') return new vscode.ThemeIcon('question')
  const color = kind === 'gap' ? new vscode.ThemeColor('problemsWarningIcon.foreground') : undefined
  return new vscode.ThemeIcon(icons[kind], color)
}

function toTreeItem(node: ClusterTreeNode): vscode.TreeItem {
  const { kind, name, detail, loseId, isDown, at } = node
  const item = new vscode.TreeItem(name, getCollapsibleState(node))
  item.description = detail
  item.tooltip = `${kind === 'keyspace' ? 'Keyspace ' : ''}${name}\n${node.tooltip ?? detail}`
  item.iconPath = getIcon(node)
  // The context menus in package.json match these words.
  item.contextValue = [kind, loseId && 'losable', isDown && 'down', node.isPasted && 'pasted'].filter(Boolean).join(' ')
  const status = node.hasWarning ? 'warning' : node.result
  const role = kind === 'scorecard' ? status : kind
  item.accessibilityInformation = { label: `${kind === 'gap' ? '' : `${role} `}${name}, ${detail}` }
  if (at) {
    // With a resource URI, the editor colors the item by its problems, as in the Explorer.
    const uri = vscode.Uri.parse(at.uri)
    if (kind === 'file' && uri.scheme !== pasteScheme) item.resourceUri = uri
    item.command = createOpenCommand(at)
  }
  return item
}

const maxFilesWithoutPrompt = 5

/** Opens the files of a tree item and its descendants. If there are many, the user selects one. */
export async function openTreeItemFiles(item?: ClusterTreeNode): Promise<void> {
  if (!item) return void vscode.window.showInformationMessage('The view has just changed. Select Open Files again.')
  const listLocations = ({ at, children }: ClusterTreeNode): LspFileLocation[] => [
    ...children.flatMap(listLocations),
    ...(at ? [at] : []),
  ]
  const locations = new Map(listLocations(item).map(location => [location.uri, location]))
  const files = [...locations.values()].map(location => ({
    label: vscode.workspace.asRelativePath(vscode.Uri.parse(location.uri)),
    location,
  }))
  const title = `Open a file of ${item.kind} ${item.name}`
  const picked = files.length > maxFilesWithoutPrompt ? [await vscode.window.showQuickPick(files, { title })] : files
  for (const { location } of picked.flatMap(file => file ?? [])) {
    const selection = toVsCodeRange(location)
    await vscode.window.showTextDocument(vscode.Uri.parse(location.uri), { selection, preview: false })
  }
}

export const toVsCodeRange = ({ range: { start, end } }: LspFileLocation) =>
  new vscode.Range(start.line, start.character, end.line, end.character)

export function createOpenCommand(location: LspFileLocation): vscode.Command {
  return {
    title: 'Open',
    command: 'vscode.open',
    arguments: [vscode.Uri.parse(location.uri), { selection: toVsCodeRange(location) }],
  }
}
