/**
 * Prints fixes as a unified diff for `patch` and `git apply`.
 *
 * A patch cannot redact its lines, so the context stops before a line with a secret, and a change to such a line is
 * reported without its text. The `diff` package's own formatter cannot vary the context, so hunks are built here.
 */
import { findReplacements, linesOf, type Replacement } from '../core/source/changed-lines.ts'
import { holdsSecret } from '../core/source/hidden-secret.ts'
import type { FileChange } from './fix-files.ts'

const context = 3

export function printDiff(changes: readonly FileChange[], shownPath: (path: string) => string): string {
  return changes
    .map(({ before, after }) => {
      const path = shownPath(after.path)
      return `--- a/${path}\n+++ b/${path}\n${hunksOf(linesOf(before.text), linesOf(after.text)).join('')}`
    })
    .join('')
}

function hunksOf(before: readonly string[], after: readonly string[]): string[] {
  const groups: Replacement[][] = []
  for (const one of findReplacements(before, after)) {
    const last = groups.at(-1)
    const between = last ? before.slice(last.at(-1)!.to, one.from) : []
    if (last && between.length <= 2 * context && !between.some(holdsSecret)) last.push(one)
    else groups.push([one])
  }
  return groups.map(group => {
    const changed = group.flatMap(({ from, to, start, end }) => [...before.slice(from, to), ...after.slice(start, end)])
    if (changed.some(holdsSecret))
      return `# line ${group[0]!.from + 1}: a change of a line with a secret is not shown\n`
    const first = group[0]!.from - openContext(before.slice(0, group[0]!.from).slice(-context).reverse())
    const last = group.at(-1)!.to + openContext(before.slice(group.at(-1)!.to).slice(0, context))
    const lines: string[] = []
    let at = first
    for (const { from, to, start, end } of group) {
      lines.push(...before.slice(at, from).map(line => ` ${line}`))
      lines.push(...before.slice(from, to).map(line => `-${line}`), ...after.slice(start, end).map(line => `+${line}`))
      at = to
    }
    lines.push(...before.slice(at, last).map(line => ` ${line}`))
    const shift = group[0]!.start - group[0]!.from
    const grown = group.reduce((sum, { from, to, start, end }) => sum + end - start - (to - from), 0)
    const old = range(first, last - first)
    const now = range(first + shift, last - first + grown)
    const body = lines.map(line => (line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`))
    return `@@ -${old} +${now} @@\n${body.join('')}`
  })
}

/** How many lines, from the change on, come before one with a secret. */
function openContext(lines: readonly string[]): number {
  const secret = lines.findIndex(holdsSecret)
  return secret < 0 ? lines.length : secret
}

const range = (start: number, length: number) => `${length === 0 ? start : start + 1},${length}`
