/**
 * Finds the markers that are left of a merge conflict which was resolved by hand. Unlike a whole conflict, they leave
 * the file readable: the parsers skip these lines, so that other mistakes are still found.
 */

import { memoizeByKey } from '../cache/memoize.ts'
import { listTextPieces } from '../source/file-interner.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import { findCqlCommentEnd, findCqlQuotedEnd } from './cql/lexer.ts'
import { findMarkerEnd, findMergeConflict } from './merge-conflict.ts'

export type MarkerSyntax = keyof typeof textSkippers

/**
 * For each syntax, the offset after the comment or string that starts at an offset, if one does. A marker in there is
 * only text.
 */
const textSkippers = {
  lines: () => undefined,
  cql: (text, offset) =>
    findCqlCommentEnd(text, offset) ??
    (`'"`.includes(text[offset]!) || text.startsWith('$$', offset) ? findCqlQuotedEnd(text, offset).end : undefined),
  yaml: (text, offset) =>
    skipHashComment(text, offset) ?? (startsValue(text, offset) ? skipQuoted(text, offset) : undefined),
  shell: (text, offset) =>
    text[offset] === '\\'
      ? offset + 2
      : (skipHashComment(text, offset) ?? skipQuoted(text, offset) ?? skipHereDocument(text, offset)),
} satisfies Record<string, (text: string, offset: number) => number | undefined>

/** Returns the marker lines of a file, without their line breaks. A file with a whole conflict has none. */
export const listLeftoverMarkers = memoizeByKey((file: SourceFile, syntax: MarkerSyntax): readonly Span[] => {
  // A search for a text that starts with a line break stops at every line.
  const startsLine = (marker: string) =>
    listTextPieces(file).some(text => text.includes(marker) && `\n${text}`.includes(`\n${marker}`))
  if (!['<<<<<<<', '=======', '>>>>>>>', '|||||||'].some(startsLine) || findMergeConflict(file)) return []

  const { text } = file
  const markers: Span[] = []
  for (let offset = 0; offset < text.length; ) {
    const end = findMarkerEnd(text, offset)
    if (end !== undefined) {
      markers.push(createSpan(file, offset, end))
      offset = end
    } else if (text.startsWith('{#', offset) && file.path.endsWith('.j2')) offset = findEnd(text, '#}', offset)
    else offset = textSkippers[syntax](text, offset) ?? offset + 1
  }
  return markers
})

/** Replaces the marker lines with spaces. `text` has the offsets of the file. */
export function blankLeftoverMarkers(file: SourceFile, syntax: MarkerSyntax, text = file.text): string {
  const markers = listLeftoverMarkers(file, syntax)
  if (markers.length === 0) return text
  const parts = markers.map(({ start, end }, i) => text.slice(markers[i - 1]?.end, start) + ' '.repeat(end - start))
  return parts.join('') + text.slice(markers.at(-1)!.end)
}

function findEnd(text: string, closing: string, offset: number): number {
  const index = text.indexOf(closing, offset + 1)
  return index < 0 ? text.length : index + closing.length
}

const skipHashComment = (text: string, offset: number): number | undefined =>
  text[offset] === '#' && (text[offset - 1] ?? '').trim() === '' ? findEnd(text, '\n', offset) : undefined

/** The apostrophe in `name: it's` starts no string. */
const startsValue = (text: string, offset: number): boolean =>
  text[offset - 1] === ' ' && ':-,'.includes(text[offset - 2] ?? ' ')

function skipQuoted(text: string, offset: number): number | undefined {
  const quote = text[offset]
  if (quote !== '"' && quote !== "'") return undefined
  let end = findEnd(text, quote, offset)
  while (quote === '"' && end < text.length && text[end - 2] === '\\') end = findEnd(text, quote, end - 1)
  return end
}

const hereDocumentPattern = /<<-? ?["']?([A-Za-z_]\w{0,99})/y

function skipHereDocument(text: string, offset: number): number | undefined {
  hereDocumentPattern.lastIndex = offset
  const delimiter = hereDocumentPattern.exec(text)
  return delimiter ? findEnd(text, delimiter[1]!, offset + delimiter[0].length) : undefined
}
