/** The *New Cluster…* command. It shows a sketch in the what-if panel, whose button then writes the files. */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import {
  allVersionSeries,
  latestStableSeries,
  previewSeries,
} from '../../server/src/core/catalog/versions/version-series.ts'
import type { NewClusterParams } from '../../server/src/lsp/new-cluster-requests.ts'
import { requestClusterMaps, requestNewCluster } from './server-requests.ts'
import type { WhatIfPanel } from './what-if-panel.ts'

const title = 'New Cluster'

const networkChoices: readonly (vscode.QuickPickItem & Required<Pick<NewClusterParams, 'network'>>)[] = [
  { network: 'mesh', label: 'WireGuard mesh', detail: 'Every node has a tunnel to every other node' },
  { network: 'gateways', label: 'WireGuard gateways', detail: 'One more host in each datacenter carries its traffic' },
  { network: 'none', label: 'No WireGuard', detail: 'The nodes already reach each other' },
]

/** The argument that the buttons of the what-if panel pass. */
export interface ShownSketch {
  readonly sketch?: string
  readonly write?: boolean
}

export async function runNewClusterCommand(
  client: BaseLanguageClient,
  whatIf: WhatIfPanel,
  shown: ShownSketch | undefined,
): Promise<void> {
  const value = shown?.sketch ?? 'east:3,west:3'
  if (shown?.write) return writeNewCluster(client, whatIf, value)
  const sketch = await vscode.window.showInputBox({
    title,
    prompt: 'Enter the name of each datacenter and its number of nodes.',
    value,
    ignoreFocusOut: true,
    validateInput: async text => (await requestClusterMaps(client, { sketch: text })).problem,
  })
  if (sketch !== undefined) whatIf.show({ sketch, lose: [] })
}

async function writeNewCluster(client: BaseLanguageClient, whatIf: WhatIfPanel, datacenters: string): Promise<void> {
  const options = { title, ignoreFocusOut: true }
  const choice = await vscode.window.showQuickPick(networkChoices, { ...options, placeHolder: 'Select the network' })
  if (!choice) return
  const versions = [latestStableSeries, ...allVersionSeries.filter(series => series !== latestStableSeries).reverse()]
  const version = await vscode.window.showQuickPick(
    versions.map(label => ({ label, description: previewSeries.includes(label) ? 'preview' : '' })),
    { ...options, placeHolder: 'Select the Cassandra version' },
  )
  if (!version) return
  const cluster = await vscode.window.showInputBox({
    ...options,
    prompt: 'Enter the name of the cluster. It cannot change after the first start.',
    value: 'main',
  })
  if (cluster === undefined) return
  const emptyFolder = await findEmptyWorkspaceFolder()
  const folder = emptyFolder ?? (await pickNewFolder(cluster))
  if (!folder) return
  const params = { folder: folder.toString(), datacenters, network: choice.network, cassandra: version.label, cluster }
  const { problem } = await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Notification, title: 'Checking and writing the files…' },
    () => requestNewCluster(client, params),
  )
  if (problem !== undefined) return void vscode.window.showErrorMessage(problem)
  if (!emptyFolder) {
    const forceNewWindow = vscode.workspace.workspaceFolders !== undefined
    return vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow })
  }
  whatIf.show({ lose: [] })
  await vscode.window.showTextDocument(vscode.Uri.joinPath(folder, 'README.md'), { preview: false })
}

async function findEmptyWorkspaceFolder(): Promise<vscode.Uri | undefined> {
  const [only, second] = vscode.workspace.workspaceFolders ?? []
  return only && !second && (await vscode.workspace.fs.readDirectory(only.uri)).length === 0 ? only.uri : undefined
}

async function pickNewFolder(name: string): Promise<vscode.Uri | undefined> {
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: `Select where to create the folder ${name}`,
      openLabel: 'Create Here',
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? []
  return parent && vscode.Uri.joinPath(parent, name)
}
