/** The *New Cluster…* command. It shows a sketch in the what-if panel, whose button then writes the files. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import {
  allVersionSeries,
  latestStableSeries,
  previewSeries,
} from '../../server/src/core/catalog/versions/version-series.ts'
import { keyRefusal, looksLikeKey } from '../../server/src/core/strings/key-like.ts'
import { splitPairList } from '../../server/src/core/strings/split-list.ts'
import type { NewClusterParams, NewClusterResponse } from '../../server/src/lsp/protocol/new-cluster-requests.ts'
import { askServer } from './server-requests.ts'
import type { UndeployedAnswer } from './undeployed-answer.ts'
import { markDone } from './walkthrough.ts'
import { defaultSketch, type WhatIfPanel } from './what-if-panel.ts'

const title = 'New Cluster'

const networkChoices: readonly (vscode.QuickPickItem & Required<Pick<NewClusterParams, 'network'>>)[] = [
  { network: 'mesh', label: 'WireGuard mesh', detail: 'Every node has a tunnel to every other node' },
  { network: 'gateways', label: 'WireGuard gateways', detail: 'One more host in each datacenter carries its traffic' },
  { network: 'none', label: 'No WireGuard', detail: 'The nodes already reach each other' },
]

interface TextQuestion {
  readonly prompt: string
  /** An empty default skips the question. */
  getDefault(design: Required<NewClusterResponse>['design']): string
  toParams(text: string): Partial<NewClusterParams>
}

const toEntries = (text: string): readonly string[] => splitPairList(text, '=').filter(Boolean)

const textQuestions: readonly TextQuestion[] = [
  {
    prompt: "Enter the subnet of each datacenter's nodes. Behind gateways or without WireGuard, that is its LAN.",
    getDefault: ({ subnets }) => subnets.join(', '),
    toParams: text => ({ subnets: toEntries(text) }),
  },
  {
    prompt:
      'Enter the endpoint of each WireGuard host: the address at which its peers reach it. These are examples, which you can also replace later.',
    getDefault: ({ endpoints }) => endpoints.join(', '),
    toParams: text => ({ endpoints: toEntries(text) }),
  },
  {
    prompt: 'Enter the name of the cluster. It cannot change after the first start.',
    getDefault: () => 'main',
    toParams: cluster => ({ cluster }),
  },
]

/** The argument that the buttons of the what-if panel pass. */
export interface ShownSketch extends Pick<NewClusterParams, 'replication' | 'trial'> {
  readonly sketch?: string
  readonly write?: boolean
}

interface Views {
  readonly whatIf: WhatIfPanel
  readonly undeployed: UndeployedAnswer
}

export async function runNewClusterCommand(
  client: BaseLanguageClient,
  views: Views,
  storage: vscode.Memento,
  shown: ShownSketch | undefined,
): Promise<void> {
  const { sketch, write, replication, trial } = shown ?? {}
  const datacenters = write && sketch ? sketch : await askForDatacenters(client, sketch ?? defaultSketch)
  if (datacenters === undefined) return
  if (!write) {
    views.whatIf.show({ sketch: datacenters, lose: [] })
    return void markDone('sketch')
  }

  const params = await askForDesign(client, { datacenters, replication, trial })
  if (params) await writeNewCluster(client, views, storage, params)
}

const askForDatacenters = (client: BaseLanguageClient, value: string): Promise<string | undefined> =>
  askForText(
    { title, prompt: 'Enter the name of each datacenter and its number of nodes.', value },
    async text => (await askServer(client, 'foretell/clusterMaps', { sketch: text })).problem,
  )

/** A key is taken out of the box as soon as it is pasted, so it reaches neither a file nor a message. */
function askForText(
  options: Pick<vscode.InputBox, 'title' | 'prompt' | 'value'>,
  findProblem: (text: string) => Promise<string | undefined>,
): Promise<string | undefined> {
  const box = Object.assign(vscode.window.createInputBox(), options, { ignoreFocusOut: true })
  let harmless = box.value
  let isRestored = false

  const validate = async (text: string): Promise<boolean> => {
    const problem = await findProblem(text)
    if (box.value === text) box.validationMessage = problem
    return problem === undefined && box.value === text
  }
  box.onDidChangeValue(text => {
    if (isRestored && text === harmless) return
    isRestored = looksLikeKey(text)
    if (isRestored) return void Object.assign(box, { value: harmless, validationMessage: keyRefusal })
    harmless = text
    void validate(text)
  })

  return new Promise<string | undefined>(resolve => {
    box.onDidAccept(async () => !looksLikeKey(box.value) && (await validate(box.value)) && resolve(box.value))
    box.onDidHide(() => resolve(undefined))
    box.show()
  }).finally(() => box.dispose())
}

/** Returns undefined if the user cancels. */
async function askForDesign(
  client: BaseLanguageClient,
  tried: NewClusterParams,
): Promise<NewClusterParams | undefined> {
  const check = (params: NewClusterParams) => askServer(client, 'foretell/newCluster', { ...params, dryRun: true })
  const { design, problem } = await check(tried)
  if (!design) return void vscode.window.showErrorMessage(problem ?? 'The design is invalid.')
  const options = { title: `${title}: ${design.summary}`, ignoreFocusOut: true }
  const choice = await vscode.window.showQuickPick(networkChoices, { ...options, placeHolder: 'Select the network' })
  if (!choice) return undefined
  const versions = [latestStableSeries, ...allVersionSeries.filter(series => series !== latestStableSeries).reverse()]
  const version = await vscode.window.showQuickPick(
    versions.map(label => ({ label, description: previewSeries.includes(label) ? 'preview' : '' })),
    { ...options, placeHolder: 'Select the Cassandra version' },
  )
  if (!version) return undefined
  let params: NewClusterParams = { ...tried, network: choice.network, cassandra: version.label }
  for (const { prompt, getDefault, toParams } of textQuestions) {
    const value = getDefault((await check(params)).design ?? design)
    if (value === '') continue
    const findProblem = async (text: string) => (await check({ ...params, ...toParams(text) })).problem
    const answer = await askForText({ title: options.title, prompt, value }, findProblem)
    if (answer === undefined) return undefined
    params = { ...params, ...toParams(answer) }
  }
  return params
}

async function writeNewCluster(
  client: BaseLanguageClient,
  views: Views,
  storage: vscode.Memento,
  params: NewClusterParams,
): Promise<void> {
  const emptyFolder = await findEmptyWorkspaceFolder()
  const folder = emptyFolder ?? (await pickNewFolder(params.cluster!))
  if (!folder) return
  const { problem } = await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Notification, title: 'Checking and writing the files…' },
    () => askServer(client, 'foretell/newCluster', { ...params, folder: folder.toString() }),
  )
  if (problem !== undefined) return void vscode.window.showErrorMessage(problem)
  if (emptyFolder) return showWrittenCluster(views, folder)
  await storage.update(writtenFolderKey, folder.toString())
  const forceNewWindow = vscode.workspace.workspaceFolders !== undefined
  await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow })
}

/** Opening a folder starts the extension anew, so the window that wrote it leaves a note for the one that shows it. */
const writtenFolderKey = 'foretell.writtenFolder'

export async function showClusterIfJustWritten(views: Views, storage: vscode.Memento): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri
  if (!folder || storage.get(writtenFolderKey) !== folder.toString()) return
  await storage.update(writtenFolderKey, undefined)
  await showWrittenCluster(views, folder)
}

async function showWrittenCluster({ whatIf, undeployed }: Views, folder: vscode.Uri): Promise<void> {
  undeployed.markNewCluster()
  const options = { preview: false, viewColumn: vscode.ViewColumn.One }
  await vscode.window.showTextDocument(vscode.Uri.joinPath(folder, 'README.md'), options)
  whatIf.show({ lose: [] }, true)
}

async function findEmptyWorkspaceFolder(): Promise<vscode.Uri | undefined> {
  const [only, second] = vscode.workspace.workspaceFolders ?? []
  if (!only || second) return undefined
  const entries = await vscode.workspace.fs.readDirectory(only.uri)
  return entries.every(([name]) => name === '.git') ? only.uri : undefined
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
