/** Where two texts differ, in whole lines: what a patch shows and what an editor replaces. */
import type { SourceFile } from './source-file.ts'
import { spanOf } from './span.ts'
import type { TextEdit } from './text-edit.ts'

/** Lines that are replaced: `[from, to)` before by `[start, end)` after. */
export interface Replacement {
  readonly from: number
  readonly to: number
  readonly start: number
  readonly end: number
}

/** Each line with its line break; the last one may have none. */
export const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? []

/**
 * Edits leave most lines alone: what is the same at both ends is skipped, and then the nearest line that both have is
 * where they meet again.
 */
export function replacements(before: readonly string[], after: readonly string[]): readonly Replacement[] {
  const found: Replacement[] = []
  let from = 0
  let start = 0
  while (from < before.length || start < after.length) {
    if (from < before.length && before[from] === after[start]) {
      from++
      start++
      continue
    }
    const { to, end } = nextCommon(before, after, from, start)
    found.push({ from, to, start, end })
    from = to
    start = end
  }
  return found
}

/** Where the two texts go on alike: the nearest pair of equal lines, not counting empty ones. */
function nextCommon(before: readonly string[], after: readonly string[], from: number, start: number) {
  const most = before.length - from + (after.length - start)
  for (let distance = 1; distance <= most; distance++)
    for (let skipped = 0; skipped <= distance; skipped++) {
      const [to, end] = [from + skipped, start + distance - skipped]
      const line = before[to]
      if (line !== undefined && line === after[end] && line.trim() !== '') return { to, end }
    }
  return { to: before.length, end: after.length }
}

/** The edits of whole lines that make `text` of a file. */
export function editsTo(file: SourceFile, text: string): readonly TextEdit[] {
  const [before, after] = [linesOf(file.text), linesOf(text)]
  const offsets = [0]
  for (const line of before) offsets.push(offsets.at(-1)! + line.length)
  return replacements(before, after).map(({ from, to, start, end }) => ({
    at: spanOf(file, offsets[from]!, offsets[to]!),
    newText: after.slice(start, end).join(''),
  }))
}
