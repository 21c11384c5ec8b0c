/**
 * Tree view of clusters in the side bar: cluster › datacenter › rack › node › files, and keyspaces with the failures
 * that they tolerate.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import {
  type ClusterTreeNode,
  type LspFileLocation,
  requestClusterTree,
  type WorkspaceStatus,
} from './server-requests.ts'

const icons: { readonly [K in ClusterTreeNode['kind']]: string } = {
  cluster: 'globe',
  datacenter: 'home',
  rack: 'layers',
  node: 'server',
  keyspace: 'database',
  file: 'file',
  mesh: 'type-hierarchy',
  host: 'vm',
}

export function createClusterTree(
  client: BaseLanguageClient,
  onStatus: vscode.Event<WorkspaceStatus>,
): vscode.Disposable {
  const changed = new vscode.EventEmitter<undefined>()
  const provider: vscode.TreeDataProvider<ClusterTreeNode> = {
    onDidChangeTreeData: changed.event,
    async getChildren(parent) {
      if (parent) return [...parent.children]
      return client.isRunning() ? [...(await requestClusterTree(client)).clusters] : []
    },
    getTreeItem: toTreeItem,
  }
  return vscode.Disposable.from(
    vscode.window.createTreeView('foretell.clusters', { treeDataProvider: provider, showCollapseAll: true }),
    onStatus(() => changed.fire(undefined)),
    changed,
  )
}

/** Clusters and datacenters start expanded. An item without children cannot be expanded. */
function getCollapsibleState({ kind, children }: ClusterTreeNode): vscode.TreeItemCollapsibleState {
  const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState
  if (children.length === 0) return None
  return kind === 'cluster' || kind === 'mesh' || kind === 'datacenter' ? Expanded : Collapsed
}

function toTreeItem(node: ClusterTreeNode): vscode.TreeItem {
  const item = new vscode.TreeItem(node.name, getCollapsibleState(node))
  item.description = node.detail
  item.iconPath = new vscode.ThemeIcon(icons[node.kind])
  item.contextValue = node.loseId ? `${node.kind} losable` : node.kind
  item.accessibilityInformation = { label: `${node.kind} ${node.name}, ${node.detail}` }
  if (node.at) {
    // With a resource URI, the editor colors the item by its problems, as in the Explorer.
    if (node.kind === 'file' || node.kind === 'node') item.resourceUri = vscode.Uri.parse(node.at.uri)
    item.command = createOpenCommand(node.at)
  }
  return item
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
