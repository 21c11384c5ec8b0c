/**
 * The command *Plan a Change…*: which procedure, what it is about, the plan as a document, and the files of the step
 * that comes next, when the operator wants them written.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { count } from '../../server/src/core/format/words.ts'
import type { ReportDocuments } from './report-documents.ts'
import { askPlan, type PlanParams } from './server-requests.ts'

export async function planChange(client: BaseLanguageClient, reports: ReportDocuments): Promise<void> {
  const { procedures, clusters } = await askPlan(client, {})
  const cluster = clusters.length > 1 ? await vscode.window.showQuickPick(clusters, { title: 'Which cluster?' }) : ''
  if (cluster === undefined) return
  const picked = await vscode.window.showQuickPick(
    procedures.map(({ name, summary, usage }) => ({ label: name, description: summary, usage })),
    { title: 'What is to change?', matchOnDescription: true },
  )
  if (!picked) return
  const asked = { name: picked.label, ...(cluster === '' ? {} : { cluster }) }
  const options = await askOptions(client, asked, picked.usage)
  if (options !== undefined) await showPlan(client, reports, { ...asked, options })
}

/** What is wrong with the options is said below the field, and they can be mended there. */
async function askOptions(client: BaseLanguageClient, asked: PlanParams, usage: string): Promise<string | undefined> {
  let value = ''
  for (let problem = usage; ; ) {
    const typed = await vscode.window.showInputBox({ title: `${asked.name} ${usage}`, prompt: problem, value })
    if (typed === undefined) return undefined
    const answer = await askPlan(client, { ...asked, options: typed })
    if (answer.problem === undefined) return typed
    problem = answer.problem
    value = typed
  }
}

async function showPlan(client: BaseLanguageClient, reports: ReportDocuments, asked: PlanParams): Promise<void> {
  const { markdown, next } = await askPlan(client, asked)
  await reports.show(`Plan: ${asked.name}`, markdown)
  if (!next) return
  const write = 'Write the Files'
  const chosen = await vscode.window.showInformationMessage(
    `Step ${next.number}, ${next.title}, changes ${count(next.files, 'file')}.`,
    write,
  )
  if (chosen !== write) return
  // Asked again: a file may have changed while the question stood.
  const { next: now } = await askPlan(client, asked)
  const edit = now?.title === next.title ? await client.protocol2CodeConverter.asWorkspaceEdit(now.edit) : undefined
  if (!edit || !(await vscode.workspace.applyEdit(edit)))
    void vscode.window.showWarningMessage('The files have changed meanwhile, or could not be written: plan again.')
}
