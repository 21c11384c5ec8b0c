/**
 * Types shared by the rename providers: the target at the cursor with a function that computes its edits, or the reason
 * why a rename is rejected.
 */
import type { Result } from '../control-flow/result.ts'
import { offsetToPosition } from '../source/line-index.ts'
import type { Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'

/** A name at the cursor that can be renamed. */
export interface RenameTarget {
  readonly span: Span
  readonly name: string
  /** The kind of entity. The consistency check after a rename uses it to distinguish equal names. */
  readonly kind: 'address' | 'cluster' | 'datacenter' | 'key' | 'keyspace' | 'node' | 'placeholder' | 'rack'
  /** The scope of the name: its cluster, or the datacenter for a rack. */
  readonly scope: object | undefined
  /** The effect of the rename on a running system, if it does not follow from the kind alone. */
  readonly warning?: string
  /** Computes all edits for a new name. */
  readonly rename: (newName: string) => Result<readonly TextEdit[]>
}

/** Formats the location of a span, such as `db1/wg0.conf, line 4`. */
export function formatFileAndLine({ file, start }: Span): string {
  return `${file.path}, line ${offsetToPosition(file, start).line + 1}`
}
