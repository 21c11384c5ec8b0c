/**
 * Hosts the checklist of a plan in a webview panel. The checklist does not follow later edits, because the operator may
 * be halfway through it.
 */

import * as vscode from 'vscode'
import type { WorkspaceEdit as LspWorkspaceEdit } from 'vscode-languageclient'
import type { EnteredValue } from '../../server/src/lsp/plan-requests.ts'
import type { FillResult, MessageFromPlanPage, MessageToPlanPage, SavedPlan } from '../plan/messages.ts'
import type { WizardResult } from './plan-wizard.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { requestFillValue, requestPlan } from './server-requests.ts'

const viewType = 'foretell.plan'

export interface PlanPanels extends vscode.Disposable {
  show(result: WizardResult): void
}

export function createPlanPanels(server: LanguageServerController, extensionUri: vscode.Uri): PlanPanels {
  const attachPanel = (panel: vscode.WebviewPanel, plan: SavedPlan) => {
    const { webview } = panel
    const post = (message: MessageToPlanPage) => void webview.postMessage(message)
    panel.iconPath = vscode.Uri.joinPath(extensionUri, 'docs/images/icon.png')
    webview.options = { enableScripts: true, localResourceRoots: [vscode.Uri.joinPath(extensionUri, 'dist/panel')] }

    const edited = new Set<string>()
    webview.onDidReceiveMessage(async (message: MessageFromPlanPage) => {
      // The preview saves and closes its files, and the server may hear of their new texts only a moment later.
      if (message.kind === 'fill' || message.kind === 'preview')
        await Promise.allSettled([...edited].map(uri => vscode.workspace.openTextDocument(vscode.Uri.parse(uri))))

      if (message.kind === 'ready') post({ kind: 'plan', plan })
      else if (message.kind === 'copy') await vscode.env.clipboard.writeText(message.text)
      else if (message.kind === 'fill') {
        const result = await writeValue(server, message.entered).catch(error => {
          server.client.error('A value of a plan could not be written', error, false)
          return { problem: 'The value was not written. See the Foretell log for details.' }
        })
        post({ kind: 'filled', placeholder: message.entered.field.placeholder, ...result })
      } else {
        const outcome = await previewStepEdits(server, plan, message, edited).catch(error => {
          server.client.error('The edits of a plan could not be applied', error, false)
          return 'The edits could not be applied. See the Foretell log for details.'
        })
        post({ kind: 'outcome', step: message.step, outcome, isApplied: outcome === appliedMessage })
      }
    })

    webview.html = renderPlanHtml(webview, extensionUri)
  }

  const serializer = vscode.window.registerWebviewPanelSerializer(viewType, {
    async deserializeWebviewPanel(panel, state: { readonly plan?: SavedPlan } | undefined) {
      if (state?.plan) attachPanel(panel, state.plan)
      else panel.dispose()
    },
  })

  return {
    show({ params, response: { page, markdown } }) {
      const options = { enableFindWidget: true, retainContextWhenHidden: true }
      const panel = vscode.window.createWebviewPanel(
        viewType,
        `Plan: ${params.name}`,
        vscode.ViewColumn.Active,
        options,
      )
      attachPanel(panel, { params, page: page!, markdown })
    },
    dispose: () => serializer.dispose(),
  }
}

async function writeValue(
  { client, whenAnalyzed }: LanguageServerController,
  entered: EnteredValue,
): Promise<FillResult> {
  await whenAnalyzed()
  const { problem, value, edit } = await requestFillValue(client, entered)
  if (value === undefined) return { problem }
  if (edit && !(await vscode.workspace.applyEdit(await client.protocol2CodeConverter.asWorkspaceEdit(edit))))
    return { problem: 'The files could not be edited.' }
  return { value, files: Object.keys(edit?.changes ?? {}).length }
}

const appliedMessage = 'The edits were applied to the workspace. Deploy them as this step describes.'

/** Shows the edits of a step in the refactor preview. Adds its files to `edited`, and says what happened. */
async function previewStepEdits(
  server: LanguageServerController,
  plan: SavedPlan,
  { step, values }: Extract<MessageFromPlanPage, { kind: 'preview' }>,
  edited: Set<string>,
): Promise<string> {
  await server.whenAnalyzed()
  const titles = plan.page.steps.map(({ title }) => title)
  const { next, page } = await requestPlan(server.client, { ...plan.params, values, step: titles[step - 1]! })
  if (!next || next.title !== titles[step - 1]) {
    const pending = page?.steps.find(
      ({ lines }, index) => !page.madeSteps?.includes(index + 1) && lines.some(({ label }) => label === 'Edit'),
    )
    const pendingStep = titles.indexOf(pending?.title ?? '') + 1
    return pendingStep > 0 && pendingStep < step
      ? `Finish step ${pendingStep} first. The files do not have its edits yet.`
      : 'The files have changed since this plan was made. If they do not have these edits yet, make them by hand.'
  }
  const edit = await server.client.protocol2CodeConverter.asWorkspaceEdit(next.edit)
  for (const [uri] of edit.entries()) edited.add(uri.toString())
  requirePreview(edit, `Step ${step}: ${next.title}`, next.edit)
  return (await vscode.workspace.applyEdit(edit, { isRefactoring: true }))
    ? appliedMessage
    : 'The edits were not applied.'
}

/**
 * Makes the editor preview an edit. It does so if any part needs confirmation, and leaves those parts unselected. The
 * deletion of a file that does not exist takes that role, because the preview has no row for it. The real edits stay
 * selected, so that the user does not have to select the same edit for every node.
 */
function requirePreview(edit: vscode.WorkspaceEdit, label: string, { documentChanges = [] }: LspWorkspaceEdit): void {
  const [uri] = documentChanges.flatMap(change => {
    if ('textDocument' in change) return change.textDocument.uri
    return 'uri' in change ? change.uri : []
  })
  if (uri === undefined) return
  const missingFile = vscode.Uri.parse(`${uri}.foretell-preview`)
  edit.deleteFile(missingFile, { ignoreIfNotExists: true }, { label, needsConfirmation: true })
}

function renderPlanHtml(webview: vscode.Webview, extensionUri: vscode.Uri): string {
  const getAssetUri = (name: string) => webview.asWebviewUri(vscode.Uri.joinPath(extensionUri, 'dist/panel', name))
  const source = webview.cspSource
  const policy = `default-src 'none'; style-src ${source}; script-src ${source}; base-uri 'none'; form-action 'none'`
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="${getAssetUri('plan.css')}">
<title>Plan</title>
</head>
<body><main></main><script src="${getAssetUri('plan.js')}"></script></body>
</html>`
}
