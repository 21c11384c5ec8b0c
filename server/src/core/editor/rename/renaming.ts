/** What a rename is made of: the word at the cursor, what may take its place, and the edits; or why there is none. */
import type { Result } from '../../control-flow/result.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'

/** Something with a name, as it stands at the cursor. */
export interface RenameTarget {
  readonly span: Span
  readonly name: string
  /** What kind of thing it is, as shapes of clusters tell names apart. */
  readonly kind: 'address' | 'cluster' | 'datacenter' | 'key' | 'keyspace' | 'node' | 'rack'
  /** The cluster, or for a rack its datacenter, that the name counts in. */
  readonly scope: object | undefined
  /** What another name does to what runs, where its kind alone does not say it. */
  readonly warning?: string
  /** All edits for another name. */
  readonly rename: (newName: string) => Result<readonly TextEdit[]>
}

/** `db1/wg0.conf, line 4` */
export function formatFileAndLine({ file, start }: Span): string {
  return `${file.path}, line ${offsetToPosition(file, start).line + 1}`
}
