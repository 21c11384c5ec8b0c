/**
 * Prints fixes as a unified diff for `patch` and `git apply`.
 *
 * A patch cannot redact its lines, so the context stops before a line with a secret, and a change to such a line is
 * reported without its text. The `diff` package's own formatter cannot vary the context, so hunks are built here.
 */
import { findLineReplacements, type LineDiffHunk, splitLinesWithBreaks } from '../core/source/line-diff.ts'
import { containsSecret } from '../core/source/redact-secrets.ts'
import type { FixedFileChange } from './fix-files.ts'

const contextLines = 3

export function printFixesAsUnifiedDiff(
  changes: readonly FixedFileChange[],
  formatPath: (path: string) => string,
): string {
  return changes
    .map(({ before, after }) => {
      const path = formatPath(after.path)
      return `--- a/${path}\n+++ b/${path}\n${buildHunks(splitLinesWithBreaks(before.text), splitLinesWithBreaks(after.text)).join('')}`
    })
    .join('')
}

function buildHunks(before: readonly string[], after: readonly string[]): string[] {
  const groups: LineDiffHunk[][] = []
  for (const replacement of findLineReplacements(before, after)) {
    const lastGroup = groups.at(-1)
    const between = lastGroup ? before.slice(lastGroup.at(-1)!.to, replacement.from) : []
    if (lastGroup && between.length <= 2 * contextLines && !between.some(containsSecret)) lastGroup.push(replacement)
    else groups.push([replacement])
  }
  return groups.map(group => {
    const changed = group.flatMap(({ from, to, start, end }) => [...before.slice(from, to), ...after.slice(start, end)])
    if (changed.some(containsSecret))
      return `# line ${group[0]!.from + 1}: a change of a line with a secret is not shown\n`
    const hunkStart = group[0]!.from - countSafeLines(before.slice(0, group[0]!.from).slice(-contextLines).reverse())
    const hunkEnd = group.at(-1)!.to + countSafeLines(before.slice(group.at(-1)!.to).slice(0, contextLines))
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

/** Counts the lines, starting at the change, that come before the first line with a secret. */
function countSafeLines(lines: readonly string[]): number {
  const secretIndex = lines.findIndex(containsSecret)
  return secretIndex < 0 ? lines.length : secretIndex
}

const formatHunkRange = (start: number, length: number) => `${length === 0 ? start : start + 1},${length}`
