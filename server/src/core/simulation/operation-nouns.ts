/** The plural noun for each operation, for use in messages. */
import type { Operation } from '../analysis/requests/consistency-level.ts'

export const operationNouns: { readonly [O in Operation]: string } = {
  read: 'reads',
  write: 'writes',
  lwt: 'lightweight transactions',
  counter: 'counter writes',
  batch: 'logged batches',
  scan: 'range scans',
  truncate: 'truncations',
}
