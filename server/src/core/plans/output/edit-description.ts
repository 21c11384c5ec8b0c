/** The edits of a step as the terminal and the editor show them. */

import { type FilledValues, fillValues } from '../../format/fill-values.ts'

/** An edit of a step as the operator reads it. Files or nodes with the same edit share one description. */
export interface EditDescription {
  /** A sentence that says where to edit. It ends with a colon if `changes` follow. */
  readonly where: string
  readonly changes: readonly EditChange[]
  /** Whether Foretell has no text edit for it, so that the editor cannot apply it. */
  readonly isManual: boolean
  /** It says what to deploy of the user's files, and needs no edit. */
  readonly isDeployment?: boolean
  /** Set for a new migration, whose `changes` are its statements. */
  readonly migrationPath?: string
}

/** One line of an edit, without secrets. A plain `line` is text that the file must have. */
export type EditChange =
  | { readonly kind: 'value'; readonly key: string; readonly from: string | undefined; readonly to: string | undefined }
  | { readonly kind: 'added' | 'removed' | 'line'; readonly text: string }

export const changeValue = (key: string, from: string | number, to: string | number): EditChange => ({
  kind: 'value',
  key,
  from: String(from),
  to: String(to),
})

export const toLines = (texts: readonly string[]): readonly EditChange[] => texts.map(text => ({ kind: 'line', text }))

/** Formats a change as `key: old → new`, or as a line of a diff. */
export function formatEditChange(change: EditChange): string {
  if (change.kind === 'value') return `${change.key}: ${change.from ?? '(not set)'} → ${change.to ?? '(remove)'}`
  return { added: '+ ', removed: '- ', line: '' }[change.kind] + change.text
}

export function fillEdit(edit: EditDescription, values: FilledValues): EditDescription {
  const fill = (change: EditChange): EditChange =>
    change.kind === 'value'
      ? { ...change, to: change.to && fillValues(change.to, values) }
      : { ...change, text: fillValues(change.text, values) }
  return { ...edit, changes: edit.changes.map(fill) }
}
