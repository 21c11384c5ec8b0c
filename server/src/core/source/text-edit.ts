/** Text edits, each of which replaces a span of a file, and the function that applies them. */
import type { SourceFile } from './source-file.ts'
import type { Span } from './span.ts'

export interface TextEdit {
  readonly span: Span
  readonly newText: string
}

/**
 * Returns the text of `file` after applying the edits that belong to it. If two edits overlap, only the one that starts
 * first is applied. Inserted text gets the line endings of the file.
 */
export function applyEdits(file: SourceFile, edits: readonly TextEdit[]): string {
  const fileEdits = edits
    .filter(edit => edit.span.file.path === file.path)
    .sort((a, b) => a.span.start - b.span.start || a.span.end - b.span.end)
  const usesCrlf = file.text[file.text.indexOf('\n') - 1] === '\r'
  let result = ''
  let offset = 0
  for (const edit of fileEdits) {
    if (edit.span.start < offset) continue
    result +=
      file.text.slice(offset, edit.span.start) + (usesCrlf ? edit.newText.replace(/\r?\n/g, '\r\n') : edit.newText)
    offset = edit.span.end
  }
  return result + file.text.slice(offset)
}
