/** Formats the edits of a file as a short diff without secrets. */

import { maskHiddenValues } from '../../model/node/hidden-values.ts'
import { findLineReplacements } from '../../source/line-diff.ts'
import { redactLineInContext } from '../../source/redact-secrets.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { EditChange } from './edit-description.ts'
import { isPlaceholder } from './yaml-changes.ts'

/** Lists the removed and the added lines. Blank lines are omitted. */
export function listLineChanges(path: string, before: string, after: string): readonly EditChange[] {
  const [oldLines, newLines] = [before.split('\n'), after.split('\n')]
  return findLineReplacements(oldLines, newLines).flatMap(({ from, to, start, end }) => [
    ...redactLines({ path, text: before }, from, to).map((text): EditChange => ({ kind: 'removed', text })),
    ...redactLines({ path, text: after }, start, end).map((text): EditChange => ({ kind: 'added', text })),
  ])
}

/** Returns the lines `[start, end)` that are not blank, with their secrets redacted. */
export function redactLines(file: SourceFile, start = 0, end?: number): readonly string[] {
  const lines = maskHiddenValues(createSpan(file, 0, file.text.length)).split('\n')
  return lines
    .slice(start, end)
    .map((line, index) => (setsPlaceholder(line) ? line : redactLineInContext(i => lines[i] ?? '', start + index)))
    .map(line => line.trimEnd())
    .filter(line => line !== '')
}

/** Checks whether a line is only a key and a placeholder, such as `PrivateKey = ${DB7_PRIVATE_KEY}`. */
function setsPlaceholder(line: string): boolean {
  const separator = line.search(/[=:]/)
  return separator > 0 && isPlaceholder(line.slice(separator + 1).trim())
}
