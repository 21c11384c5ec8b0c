/**
 * Slips are small syntax mistakes, such as a missing comma. Each format lists the edits that might correct one, and its
 * parser decides which of them does.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'

/** The edits that correct a slip, in the order of the text. They quote nothing from it, because it may be a secret. */
export type Slip = readonly [TextEdit, ...TextEdit[]]

/** Replaces each capture group of the pattern, which matches a line and needs the flag `d`. An empty group inserts. */
export type Rewrite = readonly [pattern: RegExp, newText: string]

const maxLineLength = 1000

export function getLineSpan({ file, start }: Span): Span {
  const from = start === 0 ? 0 : file.text.lastIndexOf('\n', start - 1) + 1
  const to = file.text.indexOf('\n', from)
  return createSpan(file, from, from + file.text.slice(from, to < 0 ? undefined : to).trimEnd().length)
}

export function listRewrites(line: Span, rewrites: readonly Rewrite[]): readonly Slip[] {
  const { file, start, end } = line
  if (end - start > maxLineLength) return []
  return rewrites.flatMap(([pattern, newText]) => {
    const text = getSpanText(line)
    const matches = pattern.global ? [...text.matchAll(pattern)] : [pattern.exec(text)]
    const [first, ...others] = matches
      .flatMap(match => match?.indices?.slice(1) ?? [])
      .flatMap(range => (range ? { span: createSpan(file, start + range[0], start + range[1]), newText } : []))
    return first ? [[first, ...others] as const] : []
  })
}

/** Returns the text of `range` with the slip corrected. */
export function correctSlip({ file, start, end }: Span, slip: Slip): string {
  const parts = slip.map(
    ({ span, newText }, i) => file.text.slice(slip[i - 1]?.span.end ?? start, span.start) + newText,
  )
  return parts.join('') + file.text.slice(slip.at(-1)!.span.end, end)
}

export const correctFile = (file: SourceFile, slip: Slip): SourceFile => ({
  path: file.path,
  text: correctSlip(createSpan(file, 0, file.text.length), slip),
})
