/** Line diff of two texts (Myers' algorithm, from the `diff` package), for patches and for editor edits. */
import { diffArrays } from 'diff'
import type { SourceFile } from './source-file.ts'
import { createSpan } from './span.ts'
import type { TextEdit } from './text-edit.ts'

/** The lines `[from, to)` of the old text are replaced by the lines `[start, end)` of the new text. */
export interface LineDiffHunk {
  readonly from: number
  readonly to: number
  readonly start: number
  readonly end: number
}

/** Splits a text into lines that keep their line breaks. The last line may have none. */
export const splitLinesWithBreaks = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? []

/** Finds the replacements that turn `before` into `after`. An adjacent deletion and insertion form one replacement. */
export function findLineReplacements(before: readonly string[], after: readonly string[]): readonly LineDiffHunk[] {
  const replacements: LineDiffHunk[] = []
  let oldLine = 0
  let newLine = 0
  for (const { added, removed, count } of diffArrays([...before], [...after])) {
    const isAdjacent = replacements.at(-1)?.to === oldLine
    const { from, start } = (added || removed) && isAdjacent ? replacements.pop()! : { from: oldLine, start: newLine }
    if (!added) oldLine += count
    if (!removed) newLine += count
    if (added || removed) replacements.push({ from, to: oldLine, start, end: newLine })
  }
  return replacements
}

/** Computes the whole-line edits that turn the file's text into `text`. */
export function computeLineEdits(file: SourceFile, text: string): readonly TextEdit[] {
  const [before, after] = [splitLinesWithBreaks(file.text), splitLinesWithBreaks(text)]
  const offsets = [0]
  for (const line of before) offsets.push(offsets.at(-1)! + line.length)
  return findLineReplacements(before, after).map(({ from, to, start, end }) => ({
    span: createSpan(file, offsets[from]!, offsets[to]!),
    newText: after.slice(start, end).join(''),
  }))
}
