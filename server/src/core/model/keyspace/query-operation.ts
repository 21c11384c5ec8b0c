/** Maps the class of a query to the operation that the simulation evaluates for it. */
import type { RequestOperation } from '../../analysis/requests/consistency-level.ts'
import type { QueryClass } from '../../validation/cql/query/classify-query.ts'

const writeOperations = { plain: 'write', counter: 'counter', 'logged-batch': 'batch', transaction: 'lwt' } as const

export function toRequestOperation({ reach, writeKind }: QueryClass): RequestOperation {
  if (writeKind) return writeOperations[writeKind]
  return reach === 'index' || reach === 'scan' ? 'scan' : 'read'
}
