/**
 * Activation code shared by the desktop and web entry points.
 *
 * Connects the commands, the status bar and the views to a language client. The client starts when the workspace turns
 * out to contain Cassandra or WireGuard files, or when a command needs it.
 */

import * as vscode from 'vscode'
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient'
import { documentNamesGlob } from '../../server/src/lsp/protocol/file-globs.ts'
import { previewMiddleware } from './apply-edit.ts'
import { registerFileRequestHandlers } from './client-files.ts'
import { createClusterTree } from './cluster-tree.ts'
import { registerCommands } from './commands.ts'
import { createBranchComparison } from './comparison.ts'
import { sendDirtyState, updateDirtyState } from './dirty-state.ts'
import { padHoverTables } from './hover-tables.ts'
import { showClusterIfJustWritten } from './new-cluster.ts'
import { createPastedOutput, pasteScheme } from './nodetool-output.ts'
import { createPlanPanels } from './plan-panel.ts'
import { renameWithConfirmation } from './rename.ts'
import { createReportDocuments } from './report-documents.ts'
import { registerRuleDocuments, rulePageScheme } from './rule-documents.ts'
import { createLanguageServerController } from './server-lifecycle.ts'
import { statusNotificationMethod, type WorkspaceStatus } from './server-requests.ts'
import { sendSingleYamlFiles } from './single-yaml.ts'
import { createStatusItem } from './status-item.ts'
import { createUndeployedAnswer } from './undeployed-answer.ts'
import { resumeWalkthrough } from './walkthrough.ts'
import { createWhatIfPanel } from './what-if-panel.ts'
import { detectEmptyFolder, watchForRelevantFiles } from './workspace-detection.ts'

/** The files that are always sent to the server. It registers the other files that it reads, by their content. */
const documentSelector = [
  { language: 'wireguard' },
  { language: 'cql' },
  { scheme: 'untitled', language: 'yaml' },
  { pattern: documentNamesGlob },
  { scheme: pasteScheme },
]

/** A file that the user switches to one of our languages matches two selectors, and would send each edit twice. */
const sentChanges = new WeakSet<vscode.TextDocumentChangeEvent>()

let activeClient: BaseLanguageClient | undefined

export const languageClientOptions: LanguageClientOptions = {
  documentSelector,
  initializationOptions: { clientCommands: true, clientFiles: true, registerDocuments: true, rulePageScheme },
  middleware: {
    ...previewMiddleware,
    async didOpen(document, next) {
      await next(document)
      if (activeClient) await sendDirtyState(activeClient, document)
    },
    async didChange(event, next) {
      if (sentChanges.has(event)) return
      sentChanges.add(event)
      await next(event)
    },
    // If a refresh overtakes a resolve request of VS Code, the new lens keeps the old title and a disposed command.
    async provideCodeLenses(document, token, next) {
      const lenses: vscode.CodeLens[] = []
      for (const lens of (await next(document, token)) ?? []) {
        const provider = activeClient?.getFeature('textDocument/codeLens').getProvider(document)?.provider
        const resolved =
          lens.isResolved || token.isCancellationRequested ? lens : await provider?.resolveCodeLens?.(lens, token)
        if (resolved?.command?.title) lenses.push(resolved)
      }
      return lenses
    },
    provideRenameEdits: (document, position, newName, token) =>
      activeClient && renameWithConfirmation(activeClient, { document, position, newName }, token),
    provideHover: async (document, position, token, next) => padHoverTables(await next(document, position, token)),
  },
  diagnosticCollectionName: 'foretell',
  // Hovers link to these commands, which open a page or unsaved lines. No other command can run from a link.
  markdown: {
    isTrusted: {
      enabledCommands: [
        'foretell.simulate',
        'foretell.showKeyspace',
        'foretell.openPlan',
        'foretell.explainRule',
        'foretell.stateFacts',
        'foretell.showDetails',
      ],
    },
    supportHtml: false,
  },
}

export function activateExtension(context: vscode.ExtensionContext, client: BaseLanguageClient): void {
  activeClient = client
  const reports = createReportDocuments(context.extensionUri)

  // The client keeps one handler per notification type and a second would replace the first, so an emitter fans it out.
  const statusEmitter = new vscode.EventEmitter<WorkspaceStatus>()
  const statusSubscription = client.onNotification(statusNotificationMethod, (status: WorkspaceStatus) =>
    statusEmitter.fire(status),
  )

  const server = createLanguageServerController(client, statusEmitter.event)
  const comparison = createBranchComparison(server, reports)
  const plans = createPlanPanels(server, context, [statusEmitter.event, comparison.onDidChange])
  const whatIf = createWhatIfPanel(server, context.extensionUri, reports, [statusEmitter.event, comparison.onDidChange])
  const undeployed = createUndeployedAnswer(server, context.workspaceState)
  const paste = createPastedOutput(server, whatIf, reports)

  context.subscriptions.push(
    reports,
    comparison,
    statusEmitter,
    statusSubscription,
    server,
    createStatusItem(server),
    createClusterTree(server, comparison.onDidChange),
    plans,
    registerFileRequestHandlers(client),
    sendSingleYamlFiles(client),
    vscode.workspace.onDidChangeTextDocument(({ document }) => updateDirtyState(client, document)),
    registerRuleDocuments(server),
    whatIf,
    paste,
    undeployed,
    ...registerCommands(server, context.extensionUri, {
      reports,
      whatIf,
      comparison,
      plans,
      paste,
      undeployed,
      storage: context.globalState,
    }),
    watchForRelevantFiles(() => void server.ensureStarted().catch(() => undefined)),
    client,
  )

  void detectEmptyFolder()
  void resumeWalkthrough(context.globalState)
  void showClusterIfJustWritten({ whatIf, undeployed }, context.globalState)
}
