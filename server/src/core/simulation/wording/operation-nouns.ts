/** The plural noun for each operation, for use in messages. */

import type { RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { baseName } from '../../source/source-file.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'

export const requestOperationNouns: { readonly [O in RequestOperation]: string } = {
  read: 'reads',
  write: 'writes',
  lwt: 'lightweight transactions',
  counter: 'counter writes',
  batch: 'logged batches',
  scan: 'range scans',
  truncate: 'truncations',
}

/** Returns text such as `TRUNCATE in app.py:5`. */
export function nameTruncation({ statements = [] }: Pick<ExpectedRequest, 'statements'>): string {
  const places = statements.map(
    ({ span: { file, start } }) => `${baseName(file.path)}:${offsetToPosition(file, start).line + 1}`,
  )
  return msg`TRUNCATE${places.length > 0 && ` in ${formatList(unique(places), 3)}`}`
}

/** Returns text such as `at QUORUM`. TRUNCATE has no consistency level. */
export const describeRequestLevel = ({ operation, level }: Pick<ExpectedRequest, 'operation' | 'level'>): string =>
  operation === 'truncate' ? 'with TRUNCATE' : `at ${level}`
