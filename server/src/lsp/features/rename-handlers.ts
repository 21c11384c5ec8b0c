/**
 * Handlers for renaming entities and files. A rename responds with an edit of every occurrence, or with an error that
 * gives the reason.
 */

import {
  type Connection,
  type FileRename,
  LSPErrorCodes,
  type RenameParams,
  ResponseError,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { Task } from '../../core/control-flow/task.ts'
import { type FileMove, getFileMoveEdits } from '../../core/editor/rename/moved-files.ts'
import { computeRename, prepareRename } from '../../core/editor/rename/rename.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import { toWorkspaceEdit } from '../edits/compute-edit.ts'
import { showWarning } from '../edits/send-edit.ts'
import { viewDocument } from '../files/loose-files.ts'
import { toLspRange } from '../protocol/to-lsp.ts'
import { uriToPath, type WorkspaceRoot } from '../protocol/uri-paths.ts'
import { findLspRequestContext } from '../requests/request-context.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'
import { findStaleProblem } from '../requests/stale-files.ts'
import { getAnalysis, getFilesSnapshot, isCurrent } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export interface ConfirmedRenameParams extends RenameParams {
  /** The client shows the description of the change annotation itself, and asks before it applies the edit. */
  readonly clientConfirms?: boolean
}

export function registerRenameHandlers(
  connection: Connection,
  { withDocument, withSession, withProgress, confirmEdit }: LspRequestRunner,
): void {
  const send = async (computed: ComputedEdit | undefined): Promise<WorkspaceEdit | null> => {
    const edit = computed && (await confirmEdit(computed))
    if (edit?.ok === false) throw createRequestFailedError(edit.error)
    return edit?.value ?? null
  }

  connection.workspace.onWillRenameFiles(({ files }) =>
    send(
      withSession('moving files', undefined, session => {
        const edits = getFileMoveEdits(getFilesSnapshot(session), toFileMoves(session.roots, files))
        return edits.length === 0 ? undefined : toWorkspaceEdit(edits, session.main.toUri)
      }),
    ),
  )
  connection.onPrepareRename(params =>
    withDocument('rename', params, null, ({ snapshot, path, offset }) => {
      const target = prepareRename(snapshot, path, offset)
      if (!target) return null
      if (!target.ok) throw createRequestFailedError(target.error)
      return { range: toLspRange(target.value.span), placeholder: target.value.name }
    }),
  )
  connection.onRenameRequest(async (params, token) => {
    const offset = withDocument('rename', params, 0, context => context.offset)
    // Send the warning as a message too: previews that group edits by file do not show it, and many editors have no
    // preview.
    const handler = (session: LanguageServerSession) =>
      handleRename(session, params, offset, message => showWarning(connection, message))
    return send(await withProgress('rename', undefined, { params, token, handler }))
  })
}

function* handleRename(
  session: LanguageServerSession,
  { textDocument, newName, clientConfirms }: ConfirmedRenameParams,
  offset: number,
  warn: (message: string) => void,
): Task<ComputedEdit | undefined> {
  const context = findLspRequestContext(session, textDocument.uri)
  if (!context) return undefined
  const problem = findStaleProblem(getAnalysis(viewDocument(session, textDocument.uri)))
  if (problem) throw createRequestFailedError(problem)
  const { snapshot, file, toUri } = context
  const result = yield* computeRename(snapshot, file.path, offset, newName)
  if (!result) throw createRequestFailedError('There is nothing to rename at this position.')
  if (!result.ok) throw createRequestFailedError(result.error)

  // If the user has typed in the meantime, the spans are outdated.
  if (!isCurrent(viewDocument(session, textDocument.uri), snapshot))
    throw new ResponseError(LSPErrorCodes.ContentModified, 'The files changed during the rename. Try again.')

  const { edits, title, warning, kind } = result.value
  if (warning !== undefined && clientConfirms !== true) warn(warning)

  // Confirming file by file would let the user rename a keyspace in only some statements.
  const needsConfirmation = warning !== undefined && kind !== 'keyspace' && clientConfirms !== true
  return toWorkspaceEdit(edits, toUri, { label: title, needsConfirmation, ...(warning && { description: warning }) })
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
