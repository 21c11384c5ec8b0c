/** The tabs of plans. Each plan has one, and a plan with steps left can be opened again after its tab was closed. */

import * as vscode from 'vscode'
import { allFilesGlob } from '../../server/src/lsp/protocol/file-globs.ts'
import { findOpenStep } from '../plan/checklist.ts'
import { createPlanStore, type StoredPlan } from './plan-store.ts'
import { attachPlanTab, type PlanTab } from './plan-tab.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import type { PlanResponse } from './server-requests.ts'

const viewType = 'foretell.plan'

export interface PlanPanels extends vscode.Disposable {
  /** `response` must have a page. */
  show(response: PlanResponse): void
  /** Lists the plans that have steps left, the latest first. */
  listUnfinished(): readonly StoredPlan[]
  reopen(id: string): void
}

/** After each of the `changes`, the files or their base may be others. */
export function createPlanPanels(
  server: LanguageServerController,
  { extensionUri, workspaceState }: vscode.ExtensionContext,
  changes: readonly vscode.Event<unknown>[],
): PlanPanels {
  const store = createPlanStore(workspaceState, Date.now)
  const tabs = new Map<string, PlanTab>()

  const attach = (panel: vscode.WebviewPanel, id: string) => {
    panel.iconPath = vscode.Uri.joinPath(extensionUri, 'docs/images/icon.png')
    panel.webview.options = {
      enableScripts: true,
      localResourceRoots: [vscode.Uri.joinPath(extensionUri, 'dist/panel')],
    }
    store.update(id, { isOpen: true })
    tabs.set(id, attachPlanTab(panel, { id, store, server }))
    panel.onDidDispose(() => {
      tabs.delete(id)
      store.close(id)
    })
    panel.webview.html = renderPlanHtml(panel.webview, extensionUri)
  }

  const reopen = (id: string) => {
    const tab = tabs.get(id)
    if (tab) return tab.reveal()
    const options = { enableFindWidget: true, retainContextWhenHidden: true }
    attach(vscode.window.createWebviewPanel(viewType, 'Plan', vscode.ViewColumn.Active, options), id)
  }

  // A plan may ask to delete a copied key file. The server does not read those, so it reports no change.
  const deletions = vscode.workspace.createFileSystemWatcher(allFilesGlob, true, true)

  const subscriptions = [
    deletions,
    // VS Code restores a tab only when it is shown, and the plan may have got a new one by then.
    vscode.window.registerWebviewPanelSerializer(viewType, {
      async deserializeWebviewPanel(panel, state: { readonly id?: string } | undefined) {
        const id = state?.id ?? ''
        if (store.get(id) && !tabs.has(id)) attach(panel, id)
        else panel.dispose()
      },
    }),
    ...[...changes, deletions.onDidDelete].map(event =>
      event(() => {
        for (const tab of tabs.values()) tab.refresh()
      }),
    ),
  ]

  return {
    show: ({ params, page, markdown }) => reopen(store.open({ params: params!, page: page!, markdown }).id),
    listUnfinished: () => store.list().filter(({ page, ticked }) => findOpenStep(page, ticked) >= 0),
    reopen,
    dispose: () => vscode.Disposable.from(...subscriptions).dispose(),
  }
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
