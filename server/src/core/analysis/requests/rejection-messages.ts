/** Messages for requests that Cassandra rejects because the operation does not support the consistency level. */
import type { ConsistencyLevel, RequestOperation } from './consistency-level.ts'

export function describeUnsupportedLevel(operation: RequestOperation, level: ConsistencyLevel): string {
  if (level === 'ANY')
    return operation === 'counter' ? 'ANY is not supported for counters' : 'ANY is only supported for writes'
  if (operation === 'lwt') return `${level} is not a serial consistency level (use SERIAL or LOCAL_SERIAL)`
  if (operation === 'scan') return `${level} can read only one partition at a time`
  if (operation === 'truncate') return 'TRUNCATE needs every node at any consistency level'
  return `${level} is only for reads and conditional updates`
}
