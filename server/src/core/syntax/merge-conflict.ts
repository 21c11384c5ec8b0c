/**
 * Detects unresolved merge conflicts in any file format, by the three conflict markers in order. Nothing else in such a
 * file can be checked.
 */
import type { SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'

export interface MergeConflict {
  readonly kind: 'merge-conflict'
  readonly span: Span
}

/** Returns the first conflict, whose span is the line of its opening marker, or undefined if there is none. */
export function findMergeConflict(file: SourceFile): MergeConflict | undefined {
  const opening = findLineStartingWith(file.text, '<<<<<<< ', 0)
  if (opening < 0) return undefined
  const separator = findLineStartingWith(file.text, '=======', opening)
  if (separator < 0) return undefined
  const closing = findLineStartingWith(file.text, '>>>>>>> ', separator)
  if (closing < 0) return undefined
  const lineEnd = file.text.slice(opening, opening + 400).search(/[\r\n]/)
  return {
    kind: 'merge-conflict',
    span: { file, start: opening, end: lineEnd < 0 ? opening + 8 : opening + lineEnd },
  }
}

/** Replaces each conflict, with both of its sides, by spaces. The offsets and the lines stay. */
export function blankConflicts(text: string): string {
  let isInside = false
  const blank = (line: string): string => {
    const isBlanked = isInside || line.startsWith('<<<<<<< ')
    isInside = isBlanked && !line.startsWith('>>>>>>> ')
    return isBlanked ? ' '.repeat(line.length) : line
  }
  return text.split('\n').map(blank).join('\n')
}

const partsByMarker = [
  ['<<<<<<< ', 'ours'],
  ['|||||||', 'base'],
  ['=======', 'theirs'],
  ['>>>>>>> ', 'both'],
] as const

/** Replaces each conflict by one of its sides. No marker remains. */
export function resolveConflicts(text: string, side: 'ours' | 'theirs'): string {
  let part = 'both'
  const isKept = (line: string): boolean => {
    const next = partsByMarker.find(([marker]) => line.startsWith(marker))?.[1]
    if (next && (next === 'ours' || part !== 'both')) part = next
    return !next && (part === 'both' || part === side)
  }
  return text
    .split(/\r\n|\r|\n/)
    .filter(isKept)
    .join('\n')
}

const markerPattern = /(?:(?:<{7}|>{7}|\|{7})(?: [^\r\n]{0,400})?|={7}[ \t]{0,99})(?![^\r\n])/y

/** Returns the end of the line that starts at an offset, if it is one of the markers. */
export function findMarkerEnd(text: string, offset: number): number | undefined {
  if (offset > 0 && text[offset - 1] !== '\n') return undefined
  markerPattern.lastIndex = offset
  return markerPattern.test(text) ? markerPattern.lastIndex : undefined
}

function findLineStartingWith(text: string, marker: string, from: number): number {
  for (let offset = text.indexOf(marker, from); offset >= 0; offset = text.indexOf(marker, offset + 1)) {
    const previous = text[offset - 1]
    if (previous === undefined || previous === '\n' || previous === '\r') return offset
  }
  return -1
}
