/**
 * Tells the findings that a fix brings from those that it only uncovers. One mistake hides others: an unknown seed
 * opens the cluster, and a wrong snitch leaves its nodes without their datacenters.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Finding, RawFinding } from '../../findings/finding.ts'
import type { Fix } from '../../rules/rule.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'

/** Counts the new errors and warnings that the fix of a finding answers for. */
export function countBlamed(added: readonly Finding[], finding: RawFinding, fix: Fix): number {
  if (added.length === 0) return 0
  const editedLines = indexEditedLines(fix.edits)
  const isInEditedFile = ({ file }: Span) => editedLines.has(file.path)
  const isOnEditedLine = ({ file, start, end }: Span) => {
    const [first, last] = [start, end].map(offset => offsetToPosition(file, offset).line)
    return editedLines.get(file.path)?.some(range => range.first <= last! && first! <= range.last)
  }

  // Advice changes the design, so it answers for any error, for its own subject, and for the files that it edits.
  const getGroup = ({ rule }: RawFinding) => rule.split('/')[0]
  const followsAdvice = (other: Finding) =>
    other.severity === 'error' || getGroup(other) === getGroup(finding) || listSpans(other).some(isInEditedFile)

  // A correction answers for its own lines. A weakness of the restored or retyped text was there all along.
  const isSmall = finding.effect !== 'refuses' && fix.edits.every(isNearEdit)
  const followsCorrection = (other: Finding) => {
    if (other.effect === 'refuses' && finding.effect !== 'refuses' && isInEditedFile(other.span)) return true
    const isWeakness = fix.isRestoring ? other.severity !== 'error' : isSmall && other.certainty === 'advice'
    return !isWeakness && listSpans(other).some(isOnEditedLine)
  }

  return added.filter(undoesMistake(finding, fix) ? followsCorrection : followsAdvice).length
}

const listSpans = ({ occurrences }: Finding): readonly Span[] =>
  occurrences.flatMap(({ span, related }) => [span, ...related.map(other => other.span)])

interface LineRange {
  readonly first: number
  readonly last: number
}

/** Maps each path to the lines that the edits have written, numbered as they are afterward. */
function indexEditedLines(edits: readonly TextEdit[]): ReadonlyMap<string, readonly LineRange[]> {
  const countBreaks = (text: string) => text.split('\n').length - 1
  const locate = (inFile: readonly TextEdit[]): readonly LineRange[] => {
    let shift = 0
    return inFile
      .toSorted((a, b) => a.span.start - b.span.start)
      .map(({ span, newText }) => {
        const first = offsetToPosition(span.file, span.start).line + shift
        shift += countBreaks(newText) - countBreaks(getSpanText(span))
        return { first, last: first + countBreaks(newText) }
      })
  }
  return new Map([...groupBy(edits, ({ span }) => span.file.path)].map(([path, inFile]) => [path, locate(inFile)]))
}

/** Checks for the fix of something that cannot have been meant, as opposed to advice on a design that works. */
export const undoesMistake = ({ effect }: RawFinding, fix: Fix): boolean =>
  effect === 'refuses' ||
  effect === 'never-works' ||
  fix.isRestoring === true ||
  isRespelling(fix) ||
  // A mistyped address is no respelling, because its digits change.
  fix.edits.every(edit => isNearEdit(edit) && edit.newText.length > 6)

const isNearEdit = ({ span, newText }: TextEdit): boolean =>
  span.end - span.start > 2 && computeEditDistance(getSpanText(span).toLowerCase(), newText.toLowerCase(), 3) < 3

export const getDigits = (text: string): string => text.replace(/\D/g, '')

/** Checks for a fix that only corrects the spelling of a name. */
export const isRespelling = ({ edits }: Fix): boolean =>
  edits.every(edit => isNearEdit(edit) && getDigits(getSpanText(edit.span)) === getDigits(edit.newText))

/**
 * Input that was rejected or not understood may have further problems on the same line, which its fix reveals but does
 * not cause. So may the state of a running cluster, once the files catch up with it.
 */
export function mayReveal({ effect, rule }: RawFinding, fix: Fix): boolean {
  return (
    effect === 'refuses' || /^(?:syntax|live)\//.test(rule) || rule === 'assertions/undecidable' || isRespelling(fix)
  )
}
