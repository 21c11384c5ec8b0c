/**
 * How every request is answered: with what a feature says of the file or of the workspace, and with nothing when the
 * file is not judged or the feature fails. What fails is logged by name and place, never with the text of a file.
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
} from 'vscode-languageserver'
import type { Slices } from '../core/control-flow/in-slices.ts'
import { lineText } from '../core/source/line-index.ts'
import type { Span } from '../core/source/span.ts'
import type { ClientSettings } from './client-settings.ts'
import { fromRange } from './from-lsp.ts'
import { answerIn, type ColumnUnits, inUtf16, type LineOf } from './position-units.ts'
import { contextOf, type RequestContext, type Session } from './session.ts'

/** What a client asks of a file, often of a place in it. */
export interface AskedOfFile {
  readonly textDocument: { readonly uri: string }
  readonly position?: Position
  readonly range?: Range
}

/** The file of a request, and the place that it names: without one the file's beginning. */
export interface PlaceContext extends RequestContext {
  readonly path: string
  readonly offset: number
  readonly range: Span
}

export interface Answering {
  /** About one file. */
  about<A>(what: string, asked: AskedOfFile, nothing: A, answer: (context: PlaceContext) => A): A
  /** The rest of something that was answered before. */
  later<A>(what: string, nothing: A, answer: () => A): A
  /** About the whole workspace. */
  overall<A>(what: string, nothing: A, answer: (session: Session) => A): A
  /** About the whole workspace, in slices: other requests are answered between them, and it can be cancelled. */
  inSlices<A>(what: string, nothing: A, asked: LongRequest<A>): Promise<A>
  can(): ClientCapabilities | undefined
  units(): ColumnUnits
  /** The client has the commands of our extension. */
  clientCommands(): boolean
  settings(): ClientSettings | undefined
}

export interface LongRequest<A> {
  /** The client's parameters: they may hold a token for progress. */
  readonly params: unknown
  readonly cancelled: CancellationToken
  readonly answer: (session: Session) => Slices<A>
}

/** What is known of the client, once it has said so. */
export interface KnownClient {
  readonly session: Session | undefined
  readonly capabilities: ClientCapabilities | undefined
  readonly hasCommands: boolean
  readonly units: ColumnUnits
}

/** `known` is asked anew with every request. */
export function answeringOn(connection: Connection, known: () => KnownClient): Answering {
  const safely = <A>(what: string, nothing: A, answer: (session: Session) => A, uri?: string): A => {
    const session = runningSession(known())
    try {
      return answerIn(known().units, answer(session), linesOf(session), uri)
    } catch (error) {
      // A refusal with its reason is an answer.
      if (error instanceof ResponseError) throw error
      logFailure(connection, what, error)
      return nothing
    }
  }
  return {
    about(what, asked, nothing, answer) {
      // Anybody may send anything.
      const sent: unknown = asked.textDocument?.uri
      const uri = typeof sent === 'string' ? sent : ''
      const answerHere = (session: Session) => {
        const context = uri === '' ? undefined : contextOf(session, uri)
        return context ? answer(placeIn(context, asked, known().units)) : nothing
      }
      return safely(what, nothing, answerHere, uri)
    },
    later(what, nothing, answer) {
      runningSession(known())
      try {
        return answer()
      } catch (error) {
        logFailure(connection, what, error)
        return nothing
      }
    },
    overall: (what, nothing, answer) => safely(what, nothing, answer),
    inSlices: async (what, nothing, asked) => {
      const session = runningSession(known())
      try {
        return answerIn(known().units, await runSlices(connection, session, what, asked), linesOf(session))
      } catch (error) {
        if (error instanceof ResponseError) throw error
        logFailure(connection, what, error)
        return nothing
      }
    },
    can: () => known().capabilities,
    units: () => known().units,
    clientCommands: () => known().hasCommands,
    settings: () => known().session?.settings,
  }
}

function placeIn(context: RequestContext, { position, range }: AskedOfFile, units: ColumnUnits): PlaceContext {
  const { snapshot, parsed, file, uriOf } = context
  const own = (place: Position) => inUtf16(place, lineText(file, place.line), units)
  const start = position ?? range?.start ?? { line: 0, character: 0 }
  const asked = fromRange(file, { start: own(start), end: own(range?.end ?? start) })
  return {
    snapshot,
    parsed,
    file,
    get findings() {
      return context.findings
    },
    uriOf,
    path: file.path,
    offset: asked.start,
    range: asked,
  }
}

/** Lines of the files as they are judged now. */
export function linesOf(session: Session): LineOf {
  return (uri, line) => {
    const file = contextOf(session, uri)?.file
    return file && lineText(file, line)
  }
}

/** Between the first message and the last but one; before and after the protocol wants an error. */
function runningSession({ session }: KnownClient): Session {
  if (!session) throw new ResponseError(ErrorCodes.ServerNotInitialized, 'the server is not initialized')
  if (session.stopped) throw new ResponseError(ErrorCodes.InvalidRequest, 'the server is shut down')
  return session
}

async function runSlices<A>(
  connection: Connection,
  session: Session,
  what: string,
  { params, cancelled, answer }: LongRequest<A>,
): Promise<A> {
  const progress = connection.window.attachWorkDoneProgress(progressTokenOf(params))
  progress.begin(`Foretell: ${what}`, undefined, undefined, true)
  try {
    const slices = answer(session)
    for (;;) {
      const slice = slices.next()
      if (slice.done) return slice.value
      progress.report(slice.value)
      // Messages that came meanwhile are read now: a cancellation, or what somebody types.
      await new Promise<void>(resolve => void session.host.after(0, resolve))
      if (cancelled.isCancellationRequested) throw new ResponseError(LSPErrorCodes.RequestCancelled, 'cancelled')
    }
  } finally {
    progress.done()
  }
}

function progressTokenOf(params: unknown): ProgressToken | undefined {
  const { workDoneToken } = (params ?? {}) as { readonly workDoneToken?: unknown }
  return typeof workDoneToken === 'string' || typeof workDoneToken === 'number' ? workDoneToken : undefined
}

export function logFailure(connection: Connection, what: string, error: unknown): void {
  connection.console.error(`${what}: ${whereOf(error)}`)
}

/** Class and place of an error. Not its message: that may quote a file. */
function whereOf(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown error'
  const frames = (error.stack ?? '').split('\n').filter(line => /^\s+at /.test(line))
  return [error.name, ...frames.slice(0, 4).map(line => line.trim())].join(' ')
}
