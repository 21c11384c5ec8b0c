/** Checks that a reader of the source code sees a fixture's carets under the same text that the test sees. */
import { isMarkLine } from './fixture.ts'

/**
 * The mark lines of `fixture` that `source` does not show in place. A mark is hidden if it is computed or escaped, or
 * if an escape or interpolation shifts the marked line before the last caret.
 */
export function findHiddenMarks(fixture: string, source: string): string[] {
  const visible = new Set(findMarks(source).map(formatMark))
  return findMarks(fixture)
    .filter(mark => !visible.has(formatMark(mark)))
    .map(({ markLine }) => markLine)
}

interface MarkInText {
  readonly markLine: string
  /** The marked line up to the last caret. */
  readonly markedPrefix: string
}

function formatMark({ markLine, markedPrefix }: MarkInText): string {
  return `${markedPrefix}\n${markLine}`
}

function findMarks(text: string): MarkInText[] {
  const marks: MarkInText[] = []
  let markedLine = ''
  for (const line of text.split(/\r?\n/)) {
    if (!isMarkLine(line)) {
      markedLine = line
      continue
    }
    const caretsEnd = /^[^^]*\^+/.exec(line)![0].length
    marks.push({ markLine: line, markedPrefix: markedLine.slice(0, caretsEnd) })
  }
  return marks
}
