/** Replacements in files, and applying them. */
import type { SourceFile } from './source-file.ts'
import type { Span } from './span.ts'

export interface TextEdit {
  readonly span: Span
  readonly newText: string
}

/** The text of `file` after all of its edits; of two overlapping edits the one that starts first counts. */
export function applyEdits(file: SourceFile, edits: readonly TextEdit[]): string {
  const fileEdits = edits
    .filter(edit => edit.span.file.path === file.path)
    .sort((a, b) => a.span.start - b.span.start || a.span.end - b.span.end)
  let result = ''
  let offset = 0
  for (const edit of fileEdits) {
    if (edit.span.start < offset) continue
    result += file.text.slice(offset, edit.span.start) + edit.newText
    offset = edit.span.end
  }
  return result + file.text.slice(offset)
}
