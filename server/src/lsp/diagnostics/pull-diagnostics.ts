/** Pull diagnostics, for clients that request diagnostics instead of receiving notifications. No client gets both. */

import type {
  ClientCapabilities,
  Connection,
  Diagnostic,
  DocumentDiagnosticReport,
  WorkspaceDocumentDiagnosticReport,
} from 'vscode-languageserver'
import { unique } from '../../core/collections/lists.ts'
import { getAllDiagnostics } from '../passes/full-pass.ts'
import type { InitializationOptions } from '../protocol/custom-requests.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'

/**
 * Decides whether the client pulls diagnostics. Most clients support both models. They get published diagnostics, which
 * also reach files that are not open.
 */
export function shouldUsePullDiagnostics(capabilities: ClientCapabilities, options: InitializationOptions): boolean {
  const { diagnostic, publishDiagnostics } = capabilities.textDocument ?? {}
  return diagnostic !== undefined && (options.pullDiagnostics === true || publishDiagnostics === undefined)
}

export function registerDiagnosticHandlers(
  connection: Connection,
  { withDocument, withSession }: LspRequestRunner,
): void {
  const buildReport = createReportBuilder()
  connection.languages.diagnostics.on(({ textDocument, previousResultId }) =>
    withDocument('diagnostics', { textDocument }, { kind: 'full', items: [] }, ({ listDiagnostics }) =>
      buildReport(textDocument.uri, listDiagnostics(), previousResultId),
    ),
  )
  connection.languages.diagnostics.onWorkspace(({ previousResultIds }, _, __, partialResults) => {
    const items = withSession<WorkspaceDocumentDiagnosticReport[]>('diagnostics', [], session => {
      const diagnostics = getAllDiagnostics(session)
      const previousIds = new Map(previousResultIds.map(({ uri, value }) => [uri, value]))
      return unique([...diagnostics.keys(), ...previousIds.keys()]).map(uri => ({
        uri,
        version: null,
        ...buildReport(uri, diagnostics.get(uri) ?? [], previousIds.get(uri)),
      }))
    })
    if (!partialResults) return { items }
    partialResults.report({ items })
    return { items: [] }
  })
}

/**
 * Returns a function that builds reports with result ids, so that a list that the client already has is not sent again.
 */
function createReportBuilder(): (
  uri: string,
  items: readonly Diagnostic[],
  previousId: string | undefined,
) => DocumentDiagnosticReport {
  const lastReports = new Map<string, { readonly id: string; readonly text: string }>()
  let count = 0
  return (uri, items, previousId) => {
    const text = JSON.stringify(items)
    const previous = lastReports.get(uri)
    const id = previous?.text === text ? previous.id : String(++count)
    lastReports.set(uri, { id, text })
    return id === previousId ? { kind: 'unchanged', resultId: id } : { kind: 'full', resultId: id, items: [...items] }
  }
}
