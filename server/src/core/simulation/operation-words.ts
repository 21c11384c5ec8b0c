/** What kinds of requests are called where a sentence counts them. */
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
