/** A request that was cancelled before its turn is answered so and never worked on. */
import { type ConnectionStrategy, LSPErrorCodes, type ResponseMessage } from 'vscode-languageserver'

export const dropCancelledRequests: ConnectionStrategy = {
  // The connection puts in the request's own number.
  cancelUndispatched: ({ jsonrpc }): ResponseMessage => ({
    jsonrpc,
    id: null,
    error: { code: LSPErrorCodes.RequestCancelled, message: 'cancelled' },
  }),
}
