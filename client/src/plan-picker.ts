/**
 * The *Plan a Change…* command. Prompts for a procedure and its options, shows the plan as a document, and offers to
 * write the files of the next step.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { MarkdownReportViewer } from './report-documents.ts'
import { type PlanParams, requestPlan } from './server-requests.ts'

export async function runPlanChangeCommand(client: BaseLanguageClient, reports: MarkdownReportViewer): Promise<void> {
  const { procedures, clusters } = await requestPlan(client, {})
  const cluster = clusters.length > 1 ? await vscode.window.showQuickPick(clusters, { title: 'Select a cluster' }) : ''
  if (cluster === undefined) return
  const picked = await vscode.window.showQuickPick(
    procedures.map(({ name, summary, usage }) => ({ label: name, description: summary, usage })),
    { title: 'Select the change to plan', matchOnDescription: true },
  )
  if (!picked) return
  const params = { name: picked.label, ...(cluster === '' ? {} : { cluster }) }
  const options = await promptForOptions(client, params, picked.usage)
  if (options !== undefined) await showPlan(client, reports, { ...params, options })
}

/**
 * Prompts for the options until they are valid. An error appears below the input box, where the user can correct it.
 */
async function promptForOptions(
  client: BaseLanguageClient,
  params: PlanParams,
  usage: string,
): Promise<string | undefined> {
  let value = ''
  for (let problem = usage; ; ) {
    const input = await vscode.window.showInputBox({ title: `${params.name} ${usage}`, prompt: problem, value })
    if (input === undefined) return undefined
    const result = await requestPlan(client, { ...params, options: input })
    if (result.problem === undefined) return input
    problem = result.problem
    value = input
  }
}

async function showPlan(client: BaseLanguageClient, reports: MarkdownReportViewer, params: PlanParams): Promise<void> {
  const { markdown, next } = await requestPlan(client, params)
  await reports.show(`Plan: ${params.name}`, markdown)
  if (!next) return
  const reminder =
    next.number > 1 ? ' Finish the earlier steps first. The files do not show whether they are done.' : ''
  const writeAction = 'Apply Edits'
  const action = await vscode.window.showInformationMessage(
    `Step ${next.number} (${next.title}) changes ${pluralize(next.files, 'file')}.${reminder} Apply these edits now?`,
    writeAction,
  )
  if (action !== writeAction) return
  // Request the plan again, because a file may have changed while the prompt was open.
  const { next: currentStep } = await requestPlan(client, params)
  const edit =
    currentStep?.title === next.title
      ? await client.protocol2CodeConverter.asWorkspaceEdit(currentStep.edit)
      : undefined
  if (!edit || !(await vscode.workspace.applyEdit(edit)))
    void vscode.window.showWarningMessage(
      'The edits were not applied, because the files have changed or could not be written. Run Plan a Change again.',
    )
}
