/** Suppressions written as comments: `# foretell: ignore seeds/too-few until 2027-01-31 second seed is ordered`. */

import { memo } from '../../cache/memo.ts'
import { lineStarts, lineText } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'

export interface SuppressionComment {
  readonly file: SourceFile
  /** Id of a rule, or a group, as written. */
  readonly rule: string
  readonly wholeFile: boolean
  /** `YYYY-MM-DD`, the last day that it counts. */
  readonly until: string | undefined
  readonly reason: string
  /** Line that it covers, from 0; undefined for a whole file, or when nothing follows. */
  readonly covers: number | undefined
  /** The comment without its indentation. */
  readonly span: Span
  readonly ruleSpan: Span
  /** The comment's line with its line break: what is deleted to remove it. */
  readonly line: Span
}

const marker = 'foretell:'
const opening = /^([ \t]*)(?:#+|--|\/\/|!)[ \t]*foretell:[ \t]*ignore(-file)?/
const emptyOrComment = /^[ \t]*(?:#|--|\/\/|!|$)/

/** Every suppression comment of a file, in order. */
export const suppressionComments = memo((file: SourceFile): readonly SuppressionComment[] => {
  if (!file.text.includes(marker)) return []
  const found: SuppressionComment[] = []
  const starts = lineStarts(file)
  let from = file.text.indexOf(marker)
  let line = 0
  while (from >= 0) {
    while (line + 1 < starts.length && starts[line + 1]! <= from) line++
    const next = starts[line + 1] ?? file.text.length
    const isNear = starts[line]! + 400 > from
    const one = isNear ? readComment(file, line, spanOf(file, starts[line]!, next)) : undefined
    if (one) found.push(one)
    from = file.text.indexOf(marker, next)
  }
  return found
})

function readComment(file: SourceFile, number: number, line: Span): SuppressionComment | undefined {
  const text = lineText(file, number).slice(0, 2000)
  const opened = opening.exec(text)
  if (!opened) return undefined
  const behind = text.slice(opened[0].length)
  const rule = /^[ \t]+(\S+)/.exec(behind)
  const rest = behind.slice(rule?.[0].length ?? 0)
  const until = /^[ \t]+until[ \t]+(\d{4}-\d{2}-\d{2})(?![^ \t])/.exec(rest)
  const ruleEnd = line.start + opened[0].length + (rule?.[0].length ?? 0)
  const span = spanOf(file, line.start + opened[1]!.length, line.start + text.trimEnd().length)
  return {
    file,
    rule: rule?.[1] ?? '',
    wholeFile: opened[2] !== undefined,
    until: until?.[1],
    reason: rest
      .slice(until?.[0].length ?? 0)
      .replace(/^[ \t:]+/, '')
      .trim(),
    covers: opened[2] === undefined ? lineBelow(file, number) : undefined,
    span,
    ruleSpan: rule ? spanOf(file, ruleEnd - rule[1]!.length, ruleEnd) : span,
    line,
  }
}

/** The next line that is neither empty nor a comment. */
function lineBelow(file: SourceFile, line: number): number | undefined {
  const { length } = lineStarts(file)
  for (let below = line + 1; below < length; below++) if (!emptyOrComment.test(lineText(file, below))) return below
  return undefined
}
