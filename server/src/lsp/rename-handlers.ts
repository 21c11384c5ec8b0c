/**
 * Handlers for renaming entities and files. A rename responds with an edit of every occurrence, or with an error that
 * gives the reason.
 */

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
import type { Task } from '../core/control-flow/task.ts'
import { type FileMove, getFileMoveEdits } from '../core/editor/rename/moved-files.ts'
import { computeRename, prepareRename, type RenameResult } from '../core/editor/rename/rename.ts'
import { getAnalysis, getFilesSnapshot, isCurrent } from './analysis.ts'
import { viewDocument } from './loose-files.ts'
import { findLspRequestContext } from './request-context.ts'
import type { LspRequestRunner } from './request-runner.ts'
import type { LanguageServerSession } from './session-state.ts'
import { findStaleProblem } from './stale-files.ts'
import { toLspRange, toWorkspaceEdit, type UriResolver } from './to-lsp.ts'
import { uriToPath, type WorkspaceRoot } from './uri-paths.ts'

export interface ConfirmedRenameParams extends RenameParams {
  /** The client shows the description of the change annotation itself, and asks before it applies the edit. */
  readonly clientConfirms?: boolean
}

export function registerRenameHandlers(
  connection: Connection,
  { withDocument, withSession, getCapabilities, withProgress }: LspRequestRunner,
): void {
  connection.workspace.onWillRenameFiles(({ files }) =>
    withSession<WorkspaceEdit | null>('moving files', null, session => {
      const edits = getFileMoveEdits(getFilesSnapshot(session), toFileMoves(session.roots, files))
      return edits.length === 0 ? null : (toWorkspaceEdit(edits, session.main.toUri) ?? null)
    }),
  )
  connection.onPrepareRename(params =>
    withDocument('rename', params, null, ({ snapshot, path, offset }) => {
      const target = prepareRename(snapshot, path, offset)
      if (!target) return null
      if (!target.ok) throw createRequestFailedError(target.error)
      return { range: toLspRange(target.value.span), placeholder: target.value.name }
    }),
  )
  connection.onRenameRequest((params, token) => {
    const offset = withDocument('rename', params, 0, context => context.offset)
    // Send the warning as a message too: previews that group edits by file do not show it, and many editors have no
    // preview.
    const warn = (message: string) =>
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message })
    const handler = (session: LanguageServerSession) =>
      handleRename(session, params, offset, { capabilities: getCapabilities(), warn })
    return withProgress<WorkspaceEdit | null>('rename', null, { params, token, handler })
  })
}

function* handleRename(
  session: LanguageServerSession,
  { textDocument, newName, clientConfirms }: ConfirmedRenameParams,
  offset: number,
  {
    capabilities,
    warn,
  }: { readonly capabilities: ClientCapabilities | undefined; readonly warn: (message: string) => void },
): Task<WorkspaceEdit | null> {
  const context = findLspRequestContext(session, textDocument.uri)
  if (!context) return null
  const problem = findStaleProblem(getAnalysis(viewDocument(session, textDocument.uri)))
  if (problem) throw createRequestFailedError(problem)
  const { snapshot, file, toUri } = context
  const result = yield* computeRename(snapshot, file.path, offset, newName)
  if (!result) throw createRequestFailedError('There is nothing to rename at this position.')
  if (!result.ok) throw createRequestFailedError(result.error)
  const renaming = result.value
  // If the user has typed in the meantime, the spans are outdated.
  if (!isCurrent(viewDocument(session, textDocument.uri), snapshot))
    throw new ResponseError(LSPErrorCodes.ContentModified, 'The files changed during the rename. Try again.')

  if (clientConfirms === true) return toAnnotatedEdit(renaming, toUri, false) ?? null
  if (renaming.warning !== undefined) warn(renaming.warning)

  // Confirming file by file would let the user rename a keyspace in only some statements.
  const needsConfirmation = renaming.warning !== undefined && renaming.kind !== 'keyspace'
  const { documentChanges, changeAnnotationSupport } = capabilities?.workspace?.workspaceEdit ?? {}
  const supportsPreview = documentChanges && changeAnnotationSupport
  return (
    (supportsPreview ? toAnnotatedEdit(renaming, toUri, needsConfirmation) : toWorkspaceEdit(renaming.edits, toUri)) ??
    null
  )
}

function toFileMoves(roots: readonly WorkspaceRoot[], files: readonly FileRename[]): readonly FileMove[] {
  return files.flatMap(({ oldUri, newUri }) => {
    const [from, to] = [uriToPath(roots, oldUri), uriToPath(roots, newUri)]
    return from === undefined || to === undefined ? [] : [{ from, to }]
  })
}

function createRequestFailedError(reason: string): ResponseError<void> {
  return new ResponseError(LSPErrorCodes.RequestFailed, reason)
}

/** Builds an edit with a change annotation, which has the warning. */
function toAnnotatedEdit(
  { edits, title, warning }: RenameResult,
  toUri: UriResolver,
  needsConfirmation: boolean,
): WorkspaceEdit | undefined {
  const changesByUri = toWorkspaceEdit(edits, toUri)?.changes
  if (!changesByUri) return undefined
  const annotation: ChangeAnnotation = {
    label: title,
    needsConfirmation,
    ...(warning === undefined ? {} : { description: warning }),
  }
  const documentChanges = Object.entries(changesByUri).map(([uri, changes]) => ({
    textDocument: { uri, version: null },
    edits: changes.map(change => ({ ...change, annotationId: 'rename' })),
  }))
  return { documentChanges, changeAnnotations: { rename: annotation } }
}
