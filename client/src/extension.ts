/**
 * What both hosts share: wires commands, the status bar and the tree to a language client that its host made, and
 * starts that when the workspace turns out to have to do with Cassandra or WireGuard, or a command asks for it.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient'
import { registerFileHandlers } from './client-files.ts'
import { createClusterTree } from './cluster-tree.ts'
import { registerCommands } from './commands.ts'
import { createComparison } from './comparison.ts'
import { watchForRelevantFiles } from './first-look.ts'
import { createReportDocuments } from './report-documents.ts'
import { createServerLifecycle } from './server-life.ts'
import { statusMethod, type WorkspaceStatus } from './server-requests.ts'
import { createStatusItem } from './status-item.ts'
import { createWhatIfPanel } from './what-if-panel.ts'

/** Files that the server judges; which of them really are configuration it decides itself. */
const documentSelector = [
  { language: 'wireguard' },
  { language: 'cql' },
  {
    pattern:
      '**/{*cassandra*,jvm*.options*,*.conf,*.conf.*,*.cql,*.cql.*,*.cqlsh,*.ddl,foretell.yaml,foretell.yml,docker-compose*,compose*.yml,compose*.yaml}',
  },
]

export const clientOptions: LanguageClientOptions = {
  documentSelector,
  initializationOptions: { clientCommands: true, clientFiles: true },
  diagnosticCollectionName: 'foretell',
  // Trust is asked for nowhere: reports hold text and tables only.
  markdown: { isTrusted: false, supportHtml: false },
}

export function activateExtension(context: vscode.ExtensionContext, client: BaseLanguageClient): void {
  const reports = createReportDocuments(context.extensionUri)
  // One listener for each kind of notification: a second would take the first one's place.
  const statusEmitter = new vscode.EventEmitter<WorkspaceStatus>()
  const statusSubscription = client.onNotification(statusMethod, (status: WorkspaceStatus) =>
    statusEmitter.fire(status),
  )
  const server = createServerLifecycle(client, statusEmitter.event)
  const comparison = createComparison(server, reports, statusEmitter.event)
  const whatIf = createWhatIfPanel(server, context.extensionUri, reports, [statusEmitter.event, comparison.onDidChange])
  context.subscriptions.push(
    reports,
    comparison,
    statusEmitter,
    statusSubscription,
    server,
    createStatusItem(server),
    createClusterTree(client, statusEmitter.event),
    registerFileHandlers(client),
    whatIf,
    ...registerCommands(server, context.extensionUri, { reports, whatIf, comparison }),
    watchForRelevantFiles(() => void server.ensureStarted().catch(() => undefined)),
    client,
  )
}
