/**
 * Prints fixes as a unified diff for `patch` and `git apply`.
 *
 * A patch cannot redact its lines, so the context stops before a line that may hold a secret, and a change to a line
 * with a secret is reported without its text. The `diff` package's own formatter cannot vary the context, so hunks are
 * built here.
 */

import { escapeControlCharacters } from '../../core/format/escape.ts'
import { findLineReplacements, type LineDiffHunk, splitLinesWithBreaks } from '../../core/source/line-diff.ts'
import { getLineStarts } from '../../core/source/line-index.ts'
import { containsSecret, redactLineInContext } from '../../core/source/redact-secrets.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import { createSpan } from '../../core/source/span.ts'
import type { FixedFileChange } from '../../core/workspace/mending/mend-cluster.ts'
import { mayHoldUnrecognizedSecret, writesHiddenValue } from '../../core/workspace/quoting/quoted-lines.ts'
import { publicKeyLinePattern } from './print-json.ts'

const contextLines = 3

export function printFixesAsUnifiedDiff(
  changes: readonly FixedFileChange[],
  formatPath: (path: string) => string,
): string {
  return changes
    .map(({ before, after }) => {
      const path = escapeControlCharacters(formatPath(after.path))
      return `--- a/${path}\n+++ b/${path}\n${buildHunks(before, splitLinesWithBreaks(after.text)).join('')}`
    })
    .join('')
}

function buildHunks(file: SourceFile, after: readonly string[]): string[] {
  const before = splitLinesWithBreaks(file.text)
  const hasSecret = (line: number) =>
    redactLineInContext(index => before[index]?.trimEnd() ?? '', line) !== before[line]!.trimEnd()

  /** Counts the lines that may serve as context, from one line in one direction. */
  const countContext = (first: number, step: 1 | -1, max: number): number => {
    const isSafe = (line: number) => line in before && !hasSecret(line) && !mayHoldUnrecognizedSecret(file, line)
    let count = 0
    while (count < max && isSafe(first + count * step)) count++
    return count
  }

  const groups: LineDiffHunk[][] = []
  for (const replacement of findLineReplacements(before, after)) {
    const lastGroup = groups.at(-1)
    const gapStart = lastGroup?.at(-1)?.to ?? 0
    if (lastGroup && countContext(gapStart, 1, 2 * contextLines) >= replacement.from - gapStart)
      lastGroup.push(replacement)
    else groups.push([replacement])
  }

  return groups.map(group => {
    // A fix writes only real public keys, but the line that it replaces may have a private one by mistake.
    const changed = group.flatMap(({ from, to, start, end }) => [
      ...before.slice(from, to),
      ...after.slice(start, end).filter(line => !publicKeyLinePattern.test(line)),
    ])
    const isHidden = ({ from, to, start, end }: LineDiffHunk) => {
      const getOffset = (line: number) => getLineStarts(file)[line] ?? file.text.length
      const span = createSpan(file, getOffset(from), getOffset(to))
      return [before.slice(from, to), after.slice(start, end)].some(lines =>
        writesHiddenValue({ span, newText: lines.join('') }),
      )
    }
    if (changed.some(containsSecret) || group.some(isHidden))
      return `# line ${group[0]!.from + 1}: a change of a line with a secret is not shown\n`

    const hunkStart = group[0]!.from - countContext(group[0]!.from - 1, -1, contextLines)
    const hunkEnd = group.at(-1)!.to + countContext(group.at(-1)!.to, 1, contextLines)
    const lines: string[] = []
    let cursor = hunkStart
    for (const { from, to, start, end } of group) {
      lines.push(...before.slice(cursor, from).map(line => ` ${line}`))
      lines.push(...before.slice(from, to).map(line => `-${line}`), ...after.slice(start, end).map(line => `+${line}`))
      cursor = to
    }
    lines.push(...before.slice(cursor, hunkEnd).map(line => ` ${line}`))

    const shift = group[0]!.start - group[0]!.from
    const lengthDelta = group.reduce((sum, { from, to, start, end }) => sum + end - start - (to - from), 0)
    const oldRange = formatHunkRange(hunkStart, hunkEnd - hunkStart)
    const newRange = formatHunkRange(hunkStart + shift, hunkEnd - hunkStart + lengthDelta)
    const body = lines.map(line => (line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`))
    return `@@ -${oldRange} +${newRange} @@\n${body.join('')}`
  })
}

const formatHunkRange = (start: number, length: number) => `${length === 0 ? start : start + 1},${length}`
