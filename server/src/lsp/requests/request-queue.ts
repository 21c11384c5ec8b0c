/** Decides when a request reaches its handler. A request that is canceled while it waits never does. */
import {
  type Connection,
  type ConnectionOptions,
  DidChangeTextDocumentNotification,
  DidCloseTextDocumentNotification,
  LSPErrorCodes,
  Message,
  type NotificationMessage,
  type RequestMessage,
  ResponseError,
} from 'vscode-languageserver'
import { isRecord } from '../protocol/from-lsp.ts'

export interface RequestQueue {
  readonly connection: Connection
  /** Dispatches the requests that no longer have to wait, in the order in which they arrived. */
  release(): void
}

/** An answer that needs no handler. */
export interface FixedAnswer {
  readonly result: unknown
}

/** A request is refused if it is about a result that an edit has outdated. */
export type Admission = 'run' | 'wait' | 'refuse' | FixedAnswer

interface WaitingRequest {
  readonly request: RequestMessage
  readonly dispatch: (request: RequestMessage) => unknown
}

/** A connection responds only through a handler, so the queue dispatches its own answers under these methods. */
const [refusalMethod, answerMethod] = ['$/foretell/refuse', '$/foretell/answer']

const toRefusal = (request: RequestMessage, code: number): RequestMessage => ({
  ...request,
  method: refusalMethod,
  params: { code },
})

function toAdmitted(request: RequestMessage, admission: Exclude<Admission, 'wait'>): RequestMessage {
  if (admission === 'run') return request
  if (admission === 'refuse') return toRefusal(request, LSPErrorCodes.ContentModified)
  return { ...request, method: answerMethod, params: admission }
}

/** Creates a connection on which `admit` decides about each request. `pause` lets other messages in before `run`. */
export function createRequestQueue(
  connect: (options: ConnectionOptions) => Connection,
  admit: (request: RequestMessage) => Admission,
  pause: (run: () => void) => void,
): RequestQueue {
  const waiting = new Set<WaitingRequest>()
  const connection = connect({
    connectionStrategy: {
      // The connection fills in the request's id.
      cancelUndispatched: ({ jsonrpc }) => ({
        jsonrpc,
        id: null,
        error: { code: LSPErrorCodes.RequestCancelled, message: 'cancelled' },
      }),
    },
    messageStrategy: {
      handleMessage(message, dispatch) {
        if (Message.isNotification(message)) refuseObsoleteRequests(waiting, message)
        if (!Message.isRequest(message)) return dispatch(message)

        const admission = admit(message)
        if (admission === 'wait') return void waiting.add({ request: message, dispatch })
        return dispatch(toAdmitted(message, admission))
      },
    },
  })

  connection.onRequest(refusalMethod, ({ code }: { code: number }) => new ResponseError(code, 'cancelled'))
  connection.onRequest(answerMethod, ({ result }: FixedAnswer) => result)

  // One at a time, so that a key does not wait for all of them.
  function release(): void {
    for (const next of waiting) {
      const admission = admit(next.request)
      if (admission === 'wait') continue
      waiting.delete(next)
      next.dispatch(toAdmitted(next.request, admission))
      if (waiting.size > 0) pause(release)
      return
    }
  }
  return { connection, release }
}

/** Closing a document drops its unsaved text. */
const editMethods: readonly string[] = [
  DidChangeTextDocumentNotification.method,
  DidCloseTextDocumentNotification.method,
]

/** After an edit, the positions in a waiting request would refer to another text. */
function refuseObsoleteRequests(waiting: Set<WaitingRequest>, { method, params }: NotificationMessage): void {
  for (const entry of waiting) {
    const { request, dispatch } = entry
    const isCanceled = method === '$/cancelRequest' && isRecord(params) && params.id === request.id
    const isEdited = editMethods.includes(method) && findUri(params) === findUri(request.params)
    if (!isCanceled && !isEdited) continue
    waiting.delete(entry)
    dispatch(toRefusal(request, isCanceled ? LSPErrorCodes.RequestCancelled : LSPErrorCodes.ContentModified))
  }
}

const findUri = (params: unknown): unknown =>
  isRecord(params) && isRecord(params.textDocument) ? params.textDocument.uri : undefined
