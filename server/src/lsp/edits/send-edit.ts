/**
 * The one way on which an edit reaches the client. Its positions fit only the texts that it was computed for, so each
 * file is compared with that text first. An open document then gets its version, which guards the rest of the way.
 */
import {
  type ClientCapabilities,
  type Connection,
  CreateFile,
  MessageType,
  ShowMessageNotification,
  TextDocumentEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import { err, ok, type Result } from '../../core/control-flow/result.ts'
import { baseName } from '../../core/source/source-file.ts'
import { computeChecksum } from '../../core/strings/checksum.ts'
import { isLeftOver } from '../files/open-documents.ts'
import { canonicalizeUri, findRootUri } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import type { ComputedEdit } from './compute-edit.ts'

/** Returns the edit in the form that the client supports, or the reason why it no longer fits. */
export async function confirmEdit(
  session: LanguageServerSession,
  edit: ComputedEdit,
  capabilities: ClientCapabilities | undefined,
): Promise<Result<WorkspaceEdit>> {
  const checksums = Object.entries(edit.checksums ?? {})
  const onDisk = new Map<string, number | undefined>()
  for (const [uri] of checksums) if (!findDocument(session, uri)) onDisk.set(uri, await readChecksum(session, uri))

  // The user may have typed while the files were read, so the documents come last.
  const changed = checksums.find(([uri, checksum]) => {
    const document = findDocument(session, uri)
    return checksum !== (document ? !isLeftOver(document) && computeChecksum(document.text) : onDisk.get(uri))
  })
  if (changed) return err(`Nothing was edited, because ${nameFile(changed[0])} has just changed. Try again.`)

  // An editor would add the text of a new file to what is left in its tab.
  const reopened = edit.documentChanges?.filter(CreateFile.is).find(({ uri }) => findDocument(session, uri))
  if (reopened) return err(`Nothing was edited. Close the tab of ${nameFile(reopened.uri)}, and try again.`)

  return ok(toClientEdit(session, edit, capabilities))
}

/** Asks the client to apply an edit, or tells the user why it no longer fits. Resolves to whether it was applied. */
export async function applyEdit(
  connection: Connection,
  session: LanguageServerSession,
  edit: ComputedEdit,
  {
    label,
    capabilities,
  }: { readonly label: string | undefined; readonly capabilities: ClientCapabilities | undefined },
): Promise<boolean> {
  const confirmed = await confirmEdit(session, edit, capabilities)
  if (!confirmed.ok) {
    showWarning(connection, confirmed.error)
    return false
  }

  // An editor saves the files of a refactoring, which is right after the user has reviewed them.
  const metadata = edit.annotation?.needsConfirmation && { metadata: { isRefactoring: true } }
  const params = { edit: confirmed.value, ...(label && { label }), ...metadata }
  return (await connection.workspace.applyEdit(params)).applied
}

export const showWarning = (connection: Connection, message: string): void =>
  void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message })

const findDocument = ({ documents }: LanguageServerSession, uri: string) => documents.get(canonicalizeUri(uri))

const nameFile = (uri: string): string => baseName(canonicalizeUri(uri))

async function readChecksum({ host, roots }: LanguageServerSession, uri: string): Promise<number | undefined> {
  const root = findRootUri(roots, uri)
  const file = root === undefined ? undefined : await host.readFile(uri, root)
  return file && file.readError === undefined ? computeChecksum(file.text) : undefined
}

const annotationId = 'foretell'

function toClientEdit(
  session: LanguageServerSession,
  { changes, documentChanges = [], annotation }: ComputedEdit,
  capabilities: ClientCapabilities | undefined,
): WorkspaceEdit {
  const support = capabilities?.workspace?.workspaceEdit
  if (changes && !support?.documentChanges) return { changes }

  const isAnnotated = annotation !== undefined && support?.changeAnnotationSupport !== undefined
  const mark = isAnnotated ? { annotationId } : {}
  const ofFiles = Object.entries(changes ?? {}).map(([uri, edits]) => ({ textDocument: { uri, version: null }, edits }))
  const versioned = [...ofFiles, ...documentChanges].map(change => {
    if (!TextDocumentEdit.is(change)) return { ...change, ...mark }
    const { uri } = change.textDocument
    const textDocument = { uri, version: findDocument(session, uri)?.version ?? null }
    return { textDocument, edits: change.edits.map(edit => ({ ...edit, ...mark })) }
  })
  return { documentChanges: versioned, ...(isAnnotated && { changeAnnotations: { [annotationId]: annotation } }) }
}
