/** Renames: an edit of everything that has the name, shown first where it matters; or an error that says why not. */
import {
  type ChangeAnnotation,
  type ClientCapabilities,
  type Connection,
  type FileRename,
  LSPErrorCodes,
  MessageType,
  type RenameParams,
  ResponseError,
  ShowMessageNotification,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { Slices } from '../core/control-flow/in-slices.ts'
import { editsForMoves, type Move } from '../core/editor/rename/moved-files.ts'
import { type Renaming, renameAt, renameableAt } from '../core/editor/rename/rename.ts'
import type { Answering } from './answering.ts'
import { contextOf, currentSnapshot, type Session } from './session.ts'
import { toRange, toWorkspaceEdit, type UriOf } from './to-lsp.ts'
import { pathUnderRoots, type Root } from './uri-paths.ts'

export function answerRenames(connection: Connection, { about, overall, can, inSlices }: Answering): void {
  connection.workspace.onWillRenameFiles(({ files }) =>
    overall<WorkspaceEdit | null>('moving files', null, session => {
      const edits = editsForMoves(currentSnapshot(session), movesUnder(session.roots, files))
      return edits.length === 0 ? null : (toWorkspaceEdit(edits, session.inside.uriOf) ?? null)
    }),
  )
  connection.onPrepareRename(asked =>
    about('rename', asked, null, ({ snapshot, path, offset }) => {
      const what = renameableAt(snapshot, path, offset)
      if (!what) return null
      if (!what.ok) throw refusal(what.error)
      return { range: toRange(what.value.span), placeholder: what.value.name }
    }),
  )
  connection.onRenameRequest((params, cancelled) => {
    const offset = about('rename', params, 0, place => place.offset)
    // Previews that go by file do not show it, and many editors have none.
    const warn = (message: string) =>
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message })
    const answer = (session: Session) => rename(session, params, offset, { can: can(), warn })
    return inSlices<WorkspaceEdit | null>('rename', null, { params, cancelled, answer })
  })
}

function* rename(
  session: Session,
  { textDocument, newName }: RenameParams,
  offset: number,
  { can, warn }: { readonly can: ClientCapabilities | undefined; readonly warn: (message: string) => void },
): Slices<WorkspaceEdit | null> {
  const context = contextOf(session, textDocument.uri)
  if (!context) return null
  const { snapshot, file, uriOf } = context
  const result = yield* renameAt(snapshot, file.path, offset, newName)
  if (!result) throw refusal('Nothing here has a name that can be changed.')
  if (!result.ok) throw refusal(result.error)
  const renaming = result.value
  // Somebody may have typed meanwhile: then the places are those of before.
  if (contextOf(session, textDocument.uri)?.snapshot !== snapshot)
    throw new ResponseError(LSPErrorCodes.ContentModified, 'files have changed meanwhile')
  if (renaming.warning !== undefined) warn(renaming.warning)
  const { documentChanges, changeAnnotationSupport } = can?.workspace?.workspaceEdit ?? {}
  const isShownFirst = documentChanges && changeAnnotationSupport
  return (isShownFirst ? annotatedEdit(renaming, uriOf) : toWorkspaceEdit(renaming.edits, uriOf)) ?? null
}

function movesUnder(roots: readonly Root[], files: readonly FileRename[]): readonly Move[] {
  return files.flatMap(({ oldUri, newUri }) => {
    const [from, to] = [pathUnderRoots(roots, oldUri), pathUnderRoots(roots, newUri)]
    return from === undefined || to === undefined ? [] : [{ from, to }]
  })
}

function refusal(reason: string): ResponseError<void> {
  return new ResponseError(LSPErrorCodes.RequestFailed, reason)
}

/** With what the editor shows before it changes anything: always where nodes that run would mind. */
function annotatedEdit({ edits, title, warning }: Renaming, uriOf: UriOf): WorkspaceEdit | undefined {
  const plain = toWorkspaceEdit(edits, uriOf)?.changes
  if (!plain) return undefined
  const annotation: ChangeAnnotation = {
    label: title,
    needsConfirmation: warning !== undefined,
    ...(warning === undefined ? {} : { description: warning }),
  }
  const documentChanges = Object.entries(plain).map(([uri, changes]) => ({
    textDocument: { uri, version: null },
    edits: changes.map(change => ({ ...change, annotationId: 'rename' })),
  }))
  return { documentChanges, changeAnnotations: { rename: annotation } }
}
