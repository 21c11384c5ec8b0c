/** Decides when a request reaches its handler. A request that is canceled while it waits never does. */
import {
  type Connection,
  type ConnectionOptions,
  DidChangeTextDocumentNotification,
  LSPErrorCodes,
  Message,
  type NotificationMessage,
  type RequestMessage,
  ResponseError,
} from 'vscode-languageserver'
import { isRecord } from './from-lsp.ts'

export interface RequestQueue {
  readonly connection: Connection
  /** Dispatches the requests that no longer have to wait, in the order in which they arrived. */
  release(): void
}

interface WaitingRequest {
  readonly request: RequestMessage
  readonly dispatch: (request: RequestMessage) => unknown
}

/** A connection responds only through a handler, so a request is refused by dispatching it under this method. */
const refusalMethod = '$/foretell/refuse'

/** Creates a connection on which a request waits while `mustWait` is true for its method. */
export function createRequestQueue(
  connect: (options: ConnectionOptions) => Connection,
  mustWait: (method: string) => boolean,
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
        if (Message.isRequest(message) && mustWait(message.method))
          return void waiting.add({ request: message, dispatch })
        if (Message.isNotification(message)) refuseObsoleteRequests(waiting, message)
        return dispatch(message)
      },
    },
  })

  connection.onRequest(refusalMethod, ({ code }: { code: number }) => new ResponseError(code, 'cancelled'))
  return {
    connection,
    release() {
      for (const entry of waiting)
        if (!mustWait(entry.request.method) && waiting.delete(entry)) entry.dispatch(entry.request)
    },
  }
}

/** After an edit, the positions in a waiting request would refer to another text. */
function refuseObsoleteRequests(waiting: Set<WaitingRequest>, { method, params }: NotificationMessage): void {
  for (const entry of waiting) {
    const { request, dispatch } = entry
    const isCanceled = method === '$/cancelRequest' && isRecord(params) && params.id === request.id
    const isEdited = method === DidChangeTextDocumentNotification.method && findUri(params) === findUri(request.params)
    if (!isCanceled && !isEdited) continue
    waiting.delete(entry)
    const code = isCanceled ? LSPErrorCodes.RequestCancelled : LSPErrorCodes.ContentModified
    dispatch({ ...request, method: refusalMethod, params: { code } })
  }
}

const findUri = (params: unknown): unknown =>
  isRecord(params) && isRecord(params.textDocument) ? params.textDocument.uri : undefined
