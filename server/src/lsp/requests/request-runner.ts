/**
 * Common wrapper for LSP request handlers.
 *
 * It gives a handler its document or session, and responds with a fallback value if the document is not analyzed or the
 * handler throws. Errors are logged by name and stack frames, never with the text of a file.
 */

import {
  type CancellationToken,
  type ClientCapabilities,
  type Connection,
  ErrorCodes,
  LSPErrorCodes,
  type Position,
  type ProgressToken,
  type Range,
  ResponseError,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { Result } from '../../core/control-flow/result.ts'
import type { Task } from '../../core/control-flow/task.ts'
import type { Span } from '../../core/source/span.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import { applyEdit, confirmEdit } from '../edits/send-edit.ts'
import { viewWorkspace } from '../files/loose-files.ts'
import { findOutdatedAnalysis, runUntilEdit } from '../passes/late-analysis.ts'
import { inTimeSlices } from '../passes/time-slices.ts'
import type { EditorSettings } from '../protocol/client-settings.ts'
import { fromLspRange } from '../protocol/from-lsp.ts'
import type { LanguageServerSession, LspRequestContext } from '../session/session-state.ts'
import { findAnalyzedContext, findInterimContext, findLspRequestContext } from './request-context.ts'

/** The parameters of a request about a document, often with a position or range in it. */
export interface DocumentParams {
  readonly textDocument: { readonly uri: string }
  readonly position?: Position
  readonly range?: Range
  /** The range only limits the results, so it may start or end on an edited line. */
  readonly isViewport?: boolean
  /** The request does not wait for an analysis that is behind (see late-analysis.ts). */
  readonly isImmediate?: boolean
}

/** The document of a request, with the requested offset and range. Both default to the start of the file. */
export interface LspDocumentContext extends LspRequestContext {
  readonly path: string
  readonly offset: number
  readonly range: Span
}

/**
 * Runs request handlers. In each method, `label` names the request in the log, and `fallback` is the response if the
 * handler throws.
 */
export interface LspRequestRunner {
  /** Runs a handler for the current text of one document. */
  withDocument<A>(label: string, params: DocumentParams, fallback: A, handler: (context: LspDocumentContext) => A): A
  /**
   * Runs a handler for the analysis of one document, which outlasts a syntax error and includes pasted output.
   * Positions in the request and the response are converted.
   */
  withAnalysis<A>(label: string, params: DocumentParams, fallback: A, handler: (context: LspDocumentContext) => A): A
  /**
   * Calls `respond`. In a large workspace, it first does the slow part of that in steps, so that the next key does not
   * wait. An edit meanwhile refuses the request.
   */
  withPreparation<A>(label: string, request: LspPreparation, respond: () => A | Promise<A>): A | Promise<A>
  /** Runs a handler that resolves an item of an earlier response. */
  withFallback<A>(label: string, fallback: A, handler: () => A): A
  /** Runs a handler for the whole workspace. */
  withSession<A>(label: string, fallback: A, handler: (session: LanguageServerSession) => A): A
  /** Runs a handler that only reads a workspace: the folders, or the loose file that `params` names. */
  withWorkspace<A>(label: string, params: unknown, fallback: A, handler: (session: LanguageServerSession) => A): A
  /** Runs a handler for the whole workspace as a cancellable task. Other requests are handled between its steps. */
  withProgress<A>(label: string, fallback: A, request: LspTaskRequest<A>): Promise<A>
  /** These two take an edit to the client (see send-edit.ts). */
  confirmEdit(edit: ComputedEdit): Promise<Result<WorkspaceEdit>>
  applyEdit(edit: ComputedEdit, label?: string): Promise<boolean>
  getCapabilities(): ClientCapabilities | undefined
  /** Whether the client implements the commands of the Foretell extension. */
  hasClientCommands(): boolean
  getSettings(): EditorSettings | undefined
}

export interface LspTaskRequest<A> {
  /** The request parameters, which may contain a progress token. */
  readonly params: unknown
  /** Missing if the request has no parameters, because the library then passes the token in their place. */
  readonly token: CancellationToken | undefined
  readonly handler: (session: LanguageServerSession) => Task<A>
}

export interface LspPreparation {
  readonly params: DocumentParams
  readonly token: CancellationToken
  readonly handler: (context: LspDocumentContext) => Task<unknown>
}

/** The state of the client, which is known after `initialize`. */
export interface LspClientState {
  readonly session: LanguageServerSession | undefined
  readonly capabilities: ClientCapabilities | undefined
  readonly hasCommands: boolean
}

/** Creates the runner for a connection. `getClient` is called again for every request. */
export function createLspRequestRunner(connection: Connection, getClient: () => LspClientState): LspRequestRunner {
  const runSafely = <A>(label: string, fallback: A, handler: (session: LanguageServerSession) => A): A => {
    const session = requireSession(getClient())
    try {
      return handler(session)
    } catch (error) {
      // A `ResponseError` is a deliberate rejection, and is sent to the client.
      if (error instanceof ResponseError) throw error
      logError(connection, label, error)
      return fallback
    }
  }

  return {
    withDocument: (label, params, fallback, handler) =>
      runSafely(label, fallback, session => {
        const interim = params.isImmediate && findInterimContext(session, getDocumentUri(params), 'workspace')
        const context = interim ? interim.context : findLspRequestContext(session, getDocumentUri(params))
        return context ? handler(createDocumentContext(context, params)) : fallback
      }),

    withAnalysis: (label, params, fallback, handler) =>
      runSafely(label, fallback, session => {
        const range = params.isViewport ? undefined : getRequestedRange(params)
        const interim = params.isImmediate && findInterimContext(session, getDocumentUri(params), 'file')
        const context = interim ? interim.context : findAnalyzedContext(session, getDocumentUri(params), range)
        if (!context) return fallback
        return context.shiftPositions(handler(createDocumentContext(context, params)))
      }),

    withFallback(label, fallback, handler) {
      requireSession(getClient())
      try {
        return handler()
      } catch (error) {
        logError(connection, label, error)
        return fallback
      }
    },

    withSession: (label, fallback, handler) => runSafely(label, fallback, handler),
    withWorkspace: (label, params, fallback, handler) =>
      runSafely(label, fallback, session => handler(viewWorkspace(session, params))),

    withProgress: (label, fallback, request) => runTaskSafely(connection, getClient(), label, { ...request, fallback }),

    withPreparation(label, request, respond) {
      const session = requireSession(getClient())
      const isNeeded = session.largeAnalysis && !session.firstPass && !findOutdatedAnalysis(session)
      return isNeeded ? prepareRequest(connection, getClient(), label, request).then(respond) : respond()
    },

    confirmEdit: edit => confirmEdit(requireSession(getClient()), edit, getClient().capabilities),
    applyEdit: (edit, label) =>
      applyEdit(connection, requireSession(getClient()), edit, { label, capabilities: getClient().capabilities }),

    getCapabilities: () => getClient().capabilities,
    hasClientCommands: () => getClient().hasCommands,
    getSettings: () => getClient().session?.settings,
  }
}

/** The parameters are untrusted. */
function getDocumentUri(params: DocumentParams): string {
  const uri: unknown = params.textDocument?.uri
  return typeof uri === 'string' ? uri : ''
}

const getRequestedRange = ({ position, range }: DocumentParams): Range | undefined =>
  position ? { start: position, end: range?.end ?? position } : range

function createDocumentContext(context: LspRequestContext, params: DocumentParams): LspDocumentContext {
  const { file, lineMap } = context
  const toInternal = ({ line, character }: Position = { line: 0, character: 0 }) => ({
    line: lineMap?.findOldLine(line) ?? line,
    character,
  })
  const range = getRequestedRange(params)
  const span = fromLspRange(file, { start: toInternal(range?.start), end: toInternal(range?.end ?? range?.start) })
  return { ...context, path: file.path, offset: span.start, range: span }
}

/** Returns the session. Before `initialize` and after `shutdown`, the protocol requires an error response instead. */
function requireSession({ session }: LspClientState): LanguageServerSession {
  if (!session) throw new ResponseError(ErrorCodes.ServerNotInitialized, 'The server is not initialized.')
  if (session.stopped) throw new ResponseError(ErrorCodes.InvalidRequest, 'The server has been shut down.')
  return session
}

async function runTaskSafely<A>(
  connection: Connection,
  client: LspClientState,
  label: string,
  { fallback, ...request }: LspTaskRequest<A> & { readonly fallback: A },
): Promise<A> {
  const session = requireSession(client)
  try {
    return await runWithProgress(connection, session, label, request)
  } catch (error) {
    if (error instanceof ResponseError) throw error
    logError(connection, label, error)
    return fallback
  }
}

async function prepareRequest(
  connection: Connection,
  client: LspClientState,
  label: string,
  { params, token, handler }: LspPreparation,
): Promise<void> {
  function* prepare(session: LanguageServerSession): Task<void> {
    const context = findAnalyzedContext(session, getDocumentUri(params), getRequestedRange(params))
    const task = context && handler(createDocumentContext(context, params))
    if (task && !(yield* runUntilEdit(session, task)))
      throw new ResponseError(LSPErrorCodes.ContentModified, 'The files have changed.')
  }
  await runTaskSafely(connection, client, label, { params: undefined, token, handler: prepare, fallback: undefined })
}

async function runWithProgress<A>(
  connection: Connection,
  session: LanguageServerSession,
  label: string,
  { params, token, handler }: LspTaskRequest<A>,
): Promise<A> {
  const progress = connection.window.attachWorkDoneProgress(findProgressToken(params))
  progress.begin(`Foretell: ${label}`, undefined, undefined, true)
  try {
    const task = inTimeSlices(handler(session), session.host)
    for (;;) {
      const step = task.next()
      if (step.done) return step.value
      progress.report(step.value)
      // Yield to the event loop to process pending messages, such as a cancellation or an edit.
      await new Promise<void>(resolve => void session.host.schedule(0, resolve))
      if (token?.isCancellationRequested)
        throw new ResponseError(LSPErrorCodes.RequestCancelled, 'The request was canceled.')
    }
  } finally {
    progress.done()
  }
}

function findProgressToken(params: unknown): ProgressToken | undefined {
  const { workDoneToken } = (params ?? {}) as { readonly workDoneToken?: unknown }
  return typeof workDoneToken === 'string' || typeof workDoneToken === 'number' ? workDoneToken : undefined
}

export function logError(connection: Connection, label: string, error: unknown): void {
  connection.console.error(`${label}: ${describeErrorLocation(error)}`)
}

/** Describes an error by its name and stack frames. The message is omitted, because it may quote a file. */
function describeErrorLocation(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown error'
  const frames = (error.stack ?? '').split('\n').filter(line => /^\s+at /.test(line))
  return [error.name, ...frames.slice(0, 4).map(line => line.trim())].join(' ')
}
