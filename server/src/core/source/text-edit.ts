/** Text edits, each of which replaces a span of a file, and the function that applies them. */
import type { SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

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

/** Replaces the lines from the first that differs to the last, so that cursors and marks elsewhere stay. */
export function replaceChangedLines(file: SourceFile, newText: string): TextEdit {
  const [oldLines, newLines] = [file.text, newText].map(text => text.split(/(?<=\n)/)) as [string[], string[]]
  const shared = Math.min(oldLines.length, newLines.length)
  let [head, tail] = [0, 0]
  while (head < shared && oldLines[head] === newLines[head]) head++
  while (head + tail < shared && oldLines.at(-1 - tail) === newLines.at(-1 - tail)) tail++

  const getOffset = (lineCount: number) => oldLines.slice(0, lineCount).join('').length
  return {
    span: createSpan(file, getOffset(head), getOffset(oldLines.length - tail)),
    newText: newLines.slice(head, newLines.length - tail).join(''),
  }
}
