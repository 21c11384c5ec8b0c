/**
 * The tree of clusters in the side bar: cluster › datacenter › rack › node › files, and keyspaces with what they
 * survive.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { askClusterTree, type ClusterTreeNode, type PlaceInFile, type Status } from './server-requests.ts'

const icons: { readonly [K in ClusterTreeNode['kind']]: string } = {
  cluster: 'globe',
  datacenter: 'home',
  rack: 'layers',
  node: 'server',
  keyspace: 'database',
  file: 'file',
}

export function createClusterTree(client: BaseLanguageClient, refreshed: vscode.Event<Status>): vscode.Disposable {
  const changed = new vscode.EventEmitter<undefined>()
  const provider: vscode.TreeDataProvider<ClusterTreeNode> = {
    onDidChangeTreeData: changed.event,
    async getChildren(parent) {
      if (parent) return [...parent.children]
      return client.isRunning() ? [...(await askClusterTree(client)).clusters] : []
    },
    getTreeItem: treeItem,
  }
  return vscode.Disposable.from(
    vscode.window.createTreeView('foretell.clusters', { treeDataProvider: provider, showCollapseAll: true }),
    refreshed(() => changed.fire(undefined)),
    changed,
  )
}

/** Clusters and datacenters stand open; what has nothing in it cannot be opened. */
function foldingOf({ kind, children }: ClusterTreeNode): vscode.TreeItemCollapsibleState {
  const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState
  if (children.length === 0) return None
  return kind === 'cluster' || kind === 'datacenter' ? Expanded : Collapsed
}

function treeItem(node: ClusterTreeNode): vscode.TreeItem {
  const item = new vscode.TreeItem(node.name, foldingOf(node))
  item.description = node.detail
  item.iconPath = new vscode.ThemeIcon(icons[node.kind])
  item.contextValue = node.loseId ? `${node.kind} losable` : node.kind
  item.accessibilityInformation = { label: `${node.kind} ${node.name}, ${node.detail}` }
  if (node.at) {
    // Then the editor colours it by its problems, as in the explorer.
    if (node.kind === 'file' || node.kind === 'node') item.resourceUri = vscode.Uri.parse(node.at.uri)
    item.command = opening(node.at)
  }
  return item
}

export const rangeOf = ({ range: { start, end } }: PlaceInFile) =>
  new vscode.Range(start.line, start.character, end.line, end.character)

export function opening(at: PlaceInFile): vscode.Command {
  return { title: 'Open', command: 'vscode.open', arguments: [vscode.Uri.parse(at.uri), { selection: rangeOf(at) }] }
}
