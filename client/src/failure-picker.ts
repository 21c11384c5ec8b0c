/** The question of *Simulate Failure…* with several clusters: type what fails, and read one row for each. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import { formatList, pluralize } from '../../server/src/core/format/text-format.ts'
import type { ClusterSummary } from '../../server/src/core/reports/cluster-summaries.ts'
import type { ProductionLayout } from '../../server/src/core/reports/production-layouts.ts'
import type { WorkspaceParams } from '../../server/src/lsp/custom-requests.ts'
import { askServer, type FailureTargetItem } from './server-requests.ts'
import type { WhatIfSelection } from './what-if-panel.ts'

/** A row opens the map, or puts a name into the input. */
interface Row extends vscode.QuickPickItem {
  readonly opens?: WhatIfSelection
  readonly types?: string
}

const typingPauseMillis = 200
const maxSuggestions = 50

const icons: Readonly<Record<string, string>> = { FAIL: 'error', WARN: 'warning', OK: 'pass' }

const toResultRow = ({ cluster, lose, status, text, clients }: ClusterSummary): Row => ({
  label: `$(${icons[status] ?? 'question'}) ${status}  ${cluster}`,
  description: clients.length > 0 ? formatList(clients, 4) : '',
  detail: text,
  alwaysShow: true,
  opens: { cluster, lose },
})

function suggestTargets(targets: readonly FailureTargetItem[]): readonly Row[] {
  const groups = [...groupBy(targets, ({ id }) => id).values()].slice(0, maxSuggestions)
  return groups.map(group => {
    const { id, name, kind } = group[0]!
    const clusters = formatList(group.map(({ cluster }) => cluster))
    return { label: name, description: `${kind} of ${clusters}`, alwaysShow: true, types: id }
  })
}

/** Before any input, the rows are the datacenters, and then the clusters with the largest first. */
function listFirstRows(targets: readonly FailureTargetItem[]): readonly Row[] {
  const separate = (label: string): Row => ({ label, kind: vscode.QuickPickItemKind.Separator })
  const clusters = [...groupBy(targets, ({ cluster }) => cluster)]
    .map(([cluster, own]) => ({ cluster, own, size: own.filter(({ kind }) => kind === 'node').length }))
    .sort((a, b) => b.size - a.size)
  return [
    separate('Lose a datacenter'),
    ...suggestTargets(clusters.flatMap(({ own }) => own.filter(({ kind }) => kind === 'datacenter'))),
    separate('Open a map'),
    ...clusters.map(({ cluster, size }) => ({
      label: cluster,
      description: size > 0 ? pluralize(size, 'node') : '',
      opens: { cluster, lose: [] },
    })),
  ]
}

async function answer(
  client: BaseLanguageClient,
  { text, document }: { readonly text: string } & WorkspaceParams,
  targets: readonly FailureTargetItem[],
  token: vscode.CancellationToken,
): Promise<readonly Row[]> {
  // A name can have spaces too.
  const lose = targets.some(({ id, name }) => id === text || name === text)
    ? [text]
    : text.split(/[\s,]/).filter(Boolean)
  const { summaries = [], problem = 'No result.' } = await askServer(
    client,
    'foretell/simulate',
    { lose, summarize: true, document },
    token,
  )
  if (summaries.length > 0) return summaries.map(toResultRow)
  const part = text.toLowerCase()
  const similar = suggestTargets(targets.filter(({ id }) => id.toLowerCase().includes(part)))
  return similar.length > 0 ? similar : [{ label: `$(info) ${problem}`, alwaysShow: true }]
}

/** The few nodes in the files tolerate no failure, so the question is what production looks like. */
async function pickLayout(
  layouts: readonly ProductionLayout[],
  isWholeCluster: boolean,
): Promise<WhatIfSelection | undefined> {
  const rows: readonly Row[] = [
    ...layouts.map(({ title, replication }) => ({
      label: title,
      description: replication,
      opens: { lose: [], replication },
    })),
    ...(isWholeCluster ? [{ label: 'As in the files', description: 'one node', opens: { lose: [] } }] : []),
  ]
  const placeHolder = 'Foretell assumes the nodes that your files lack. You can change the replication on the map.'
  return (await vscode.window.showQuickPick(rows, { title: 'What does production look like?', placeHolder }))?.opens
}

/** Returns what to open on the map, or undefined if the user cancels. With one real cluster, it asks nothing. */
export async function pickFailure(
  client: BaseLanguageClient,
  document: string | undefined,
): Promise<WhatIfSelection | undefined> {
  const targets = await askServer(client, 'foretell/losableThings', { document })
  const { layouts, lacksNodes } = await askServer(client, 'foretell/clusterMaps', { document })
  if (layouts) return pickLayout(layouts, targets.length > 0 && !lacksNodes)
  if (targets.every(({ cluster }) => cluster === targets[0]!.cluster)) return { lose: [] }

  const picker = Object.assign(vscode.window.createQuickPick<Row>(), {
    title: 'What if this fails?',
    placeholder: 'Type a datacenter, rack, node or address',
    sortByLabel: false,
    items: listFirstRows(targets),
  })

  let request: vscode.CancellationTokenSource | undefined
  const update = async (): Promise<void> => {
    request?.cancel()
    request = new vscode.CancellationTokenSource()
    const { token } = request
    const text = picker.value.trim()
    // The rows of an earlier text must not stand in for the answer.
    Object.assign(picker, { busy: text !== '', items: text === '' ? listFirstRows(targets) : [] })
    await new Promise(resolve => setTimeout(resolve, typingPauseMillis))
    if (text === '' || token.isCancellationRequested) return

    const failed = [{ label: '$(error) The simulation failed. See the Foretell log for details.', alwaysShow: true }]
    const items = await answer(client, { text, document }, targets, token).catch(() => failed)
    if (!token.isCancellationRequested) Object.assign(picker, { busy: false, items })
  }

  return new Promise(resolve => {
    picker.onDidChangeValue(() => void update())
    picker.onDidAccept(() => {
      const { opens, types } = picker.selectedItems[0] ?? {}
      if (types !== undefined) {
        picker.value = types
        void update()
      } else if (opens) {
        resolve(opens)
        picker.hide()
      }
    })
    picker.onDidHide(() => {
      request?.cancel()
      picker.dispose()
      resolve(undefined)
    })
    picker.show()
  })
}
