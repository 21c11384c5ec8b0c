/** Commands that show a report page for a keyspace or a rule. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { MarkdownReportViewer } from './report-documents.ts'
import { askServer, type SimulateParams } from './server-requests.ts'

export async function showKeyspace(
  client: BaseLanguageClient,
  reports: MarkdownReportViewer,
  initialParams: Partial<SimulateParams> | undefined,
): Promise<void> {
  let params: Partial<SimulateParams> | undefined = initialParams
  if (!params?.keyspace) {
    const { clusters } = await askServer(client, 'foretell/clusterTree', {})
    const keyspaces = clusters.flatMap(cluster => cluster.children.filter(child => child.kind === 'keyspace'))
    const picked = await vscode.window.showQuickPick(
      keyspaces.map(({ name, detail, cluster }) => ({
        label: `$(database) ${name}`,
        description: cluster,
        detail,
        keyspace: name,
        cluster,
      })),
      {
        title: 'Show the failures that a keyspace tolerates',
        placeHolder: keyspaces.length ? 'Select a keyspace' : 'No keyspace is defined in this workspace',
      },
    )
    params = picked
  }
  if (!params?.keyspace) return

  const { keyspace, cluster, document } = params
  await showReportOrWarning(
    reports,
    `Failure tolerance of ${keyspace}`,
    await askServer(client, 'foretell/simulate', { lose: [], keyspace, document, ...(cluster ? { cluster } : {}) }),
  )
}

async function showReportOrWarning(
  reports: MarkdownReportViewer,
  title: string,
  result: { readonly problem?: string; readonly markdown: string },
): Promise<void> {
  if (result.problem !== undefined) void vscode.window.showWarningMessage(result.problem)
  else await reports.show(title, result.markdown)
}

/** Shows the page of a rule. The user selects one of several given rules, or of all if none is given. */
export async function explainRule(
  client: BaseLanguageClient,
  reports: MarkdownReportViewer,
  ruleIds: readonly string[],
): Promise<void> {
  let [ruleId] = ruleIds
  if (ruleIds.length !== 1) {
    const { rules } = await askServer(client, 'foretell/explainRule', { rule: '' })
    const picked = await vscode.window.showQuickPick(
      rules.flatMap(({ id, title, description }) =>
        ruleIds.length === 0 || ruleIds.includes(id)
          ? { label: id, description: title, detail: description.replaceAll('`', '').replaceAll('\n', ' ') }
          : [],
      ),
      {
        title: 'Select a rule to explain',
        placeHolder: 'Search by rule ID, title or description',
        matchOnDescription: true,
        matchOnDetail: true,
      },
    )
    ruleId = picked?.label
  }
  if (ruleId === undefined) return
  const { markdown } = await askServer(client, 'foretell/explainRule', { rule: ruleId })
  if (markdown === '') void vscode.window.showWarningMessage(`Unknown rule "${ruleId}".`)
  else await reports.show(ruleId, markdown)
}

/** Shows all that the hover of a finding has left out. */
export async function showWholeHover(
  client: BaseLanguageClient,
  reports: MarkdownReportViewer,
  params: object,
): Promise<void> {
  const hover = await client.sendRequest<{ contents: { value: string } } | null>('textDocument/hover', {
    ...params,
    isWhole: true,
  })
  await reports.show('Details', hover?.contents.value ?? 'This finding is gone.')
}
