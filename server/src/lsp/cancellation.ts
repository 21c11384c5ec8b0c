/** Connection strategy that responds to a request that is cancelled while still queued, without running its handler. */
import { type ConnectionStrategy, LSPErrorCodes, type ResponseMessage } from 'vscode-languageserver'

export const dropCancelledRequests: ConnectionStrategy = {
  // The connection fills in the request's id.
  cancelUndispatched: ({ jsonrpc }): ResponseMessage => ({
    jsonrpc,
    id: null,
    error: { code: LSPErrorCodes.RequestCancelled, message: 'cancelled' },
  }),
}
