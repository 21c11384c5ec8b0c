/** Findings for clients that ask for them instead of being told; nobody gets both. */
import type {
  ClientCapabilities,
  Connection,
  Diagnostic,
  DocumentDiagnosticReport,
  WorkspaceDocumentDiagnosticReport,
} from 'vscode-languageserver'
import { docsOf } from '../core/help/documentation-address.ts'
import type { Answering } from './answering.ts'
import type { InitializationOptions } from './custom-requests.ts'
import { diagnosticsOf } from './diagnostics.ts'
import { allDiagnostics } from './session.ts'

/** Most clients can do both. They are told, since that reaches files that are not open. */
export function asksForDiagnostics(can: ClientCapabilities, options: InitializationOptions): boolean {
  const { diagnostic, publishDiagnostics } = can.textDocument ?? {}
  return diagnostic !== undefined && (options.pullDiagnostics === true || publishDiagnostics === undefined)
}

export function answerDiagnostics(connection: Connection, { about, overall }: Answering): void {
  const reportOf = reports()
  connection.languages.diagnostics.on(({ textDocument, previousResultId }) =>
    about('diagnostics', { textDocument }, { kind: 'full', items: [] }, ({ findings, uriOf }) =>
      reportOf(textDocument.uri, diagnosticsOf(findings, uriOf, docsOf), previousResultId),
    ),
  )
  connection.languages.diagnostics.onWorkspace(({ previousResultIds }, _, __, parts) => {
    const items = overall<WorkspaceDocumentDiagnosticReport[]>('diagnostics', [], session => {
      const found = allDiagnostics(session)
      const known = new Map(previousResultIds.map(({ uri, value }) => [uri, value]))
      return [...new Set([...found.keys(), ...known.keys()])].map(uri => ({
        uri,
        version: null,
        ...reportOf(uri, found.get(uri) ?? [], known.get(uri)),
      }))
    })
    if (!parts) return { items }
    parts.report({ items })
    return { items: [] }
  })
}

/** Names each list, so that one which the client has is not sent again. */
function reports(): (uri: string, items: readonly Diagnostic[], known: string | undefined) => DocumentDiagnosticReport {
  const last = new Map<string, { readonly id: string; readonly text: string }>()
  let count = 0
  return (uri, items, known) => {
    const text = JSON.stringify(items)
    const before = last.get(uri)
    const id = before?.text === text ? before.id : String(++count)
    last.set(uri, { id, text })
    return id === known ? { kind: 'unchanged', resultId: id } : { kind: 'full', resultId: id, items: [...items] }
  }
}
