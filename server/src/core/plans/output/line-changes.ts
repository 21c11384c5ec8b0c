/** Formats the edits of a file as a short diff without secrets. */

import { listMaskedRanges, maskHiddenValues } from '../../model/node/hidden-values.ts'
import { mayShow } from '../../model/node/may-show.ts'
import type { Node } from '../../model/node/node.ts'
import { findWhole, formatPointer, listNodeSources } from '../../model/node/vault-values.ts'
import { findLineReplacements } from '../../source/line-diff.ts'
import { getLineStarts, getLineText } from '../../source/line-index.ts'
import { redactLineInContext } from '../../source/redact-secrets.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { EditChange } from './edit-description.ts'

interface RedactedLine {
  readonly written: string
  readonly masked: string
  readonly isHidden: boolean
}

function listHunks(before: SourceFile, text: string) {
  const [oldFile, newFile] = [before.text, text].map(each => ({ path: before.path, text: each }))
  return findLineReplacements(before.text.split('\n'), text.split('\n')).map(({ from, to, start, end }) => ({
    place: createSpan(before, getLineStarts(oldFile!)[from] ?? 0, before.text.length),
    removed: redactLines(oldFile!, from, to),
    added: redactLines(newFile!, start, end),
  }))
}

export const addsHiddenLine = (before: SourceFile, text: string): boolean =>
  listHunks(before, text).some(({ added }) => added.some(({ isHidden }) => isHidden))

/** Lists the removed and the added lines. A hidden value is looked for in `before`, then in the files of `nodes`. */
export function listLineChanges(before: SourceFile, text: string, nodes: readonly Node[]): readonly EditChange[] {
  return listHunks(before, text).flatMap(({ place, removed, added }) => {
    // A block, such as a peer, is found by its other lines. Without a place, it is the same edit in every file.
    const isRecognizable = removed.some(({ isHidden }) => !isHidden)
    const point = (line: RedactedLine) => pointToHiddenValues(line, nodes, place)
    return [
      ...removed.map((line): EditChange => ({ kind: 'removed', text: isRecognizable ? line.masked : point(line) })),
      ...added.map((line): EditChange => ({ kind: 'added', text: point(line) })),
    ]
  })
}

/** Returns the lines `[start, end)` that are not blank. */
export function redactLines(file: SourceFile, start = 0, end?: number): readonly RedactedLine[] {
  const lines = getLineStarts(file)
    .slice(start, end)
    .map((offset, index): RedactedLine => {
      const line = start + index
      const written = getLineText(file, line).trimEnd()
      const byPlace = maskHiddenValues(createSpan(file, offset, offset + written.length))
      const getLine = (other: number) => (other === line ? byPlace : getLineText(file, other))
      const masked = setsPlaceholder(written) ? written : redactLineInContext(getLine, line)
      return { written, masked, isHidden: masked !== written }
    })
  return lines.filter(({ written }) => written !== '')
}

/** A line that the user is to write must have no mask, so each value gives way to its place in the user's files. */
export function pointToHiddenValues(line: RedactedLine, nodes: readonly Node[], edited?: Span): string {
  const { written, masked, isHidden } = line
  if (!isHidden) return written

  return listMaskedRanges(masked).reduceRight((text, range) => {
    // The mask of a public key leaves its first characters.
    const start = range.start - /[\w+/]{0,4}$/.exec(written.slice(0, range.start))![0].length
    return text.slice(0, start) + pointToValue(written.slice(start, range.end), nodes, edited) + text.slice(range.end)
  }, masked)
}

export function pointToValue(value: string, nodes: readonly Node[], edited?: Span): string {
  // Without a path, the same edit of many files keeps one description.
  const own = edited && (findWhole(edited, value) ?? findWhole(createSpan(edited.file, 0, edited.start), value))
  if (own) return isRendered(own.file) ? formatPointer(own) : formatPointer(own, 'value', 'line ')

  for (const file of nodes.flatMap(listNodeSources)) {
    const place = findWhole(createSpan(file, 0, file.text.length), value)
    if (place) return formatPointer(place)
  }

  // No file has it, so it comes from the request, as the address of a new seed does.
  return mayShow({ place: 'variable', key: '', text: value, span: undefined }) ? value : '<hidden value>'
}

/** Checks whether a line is only a key and a placeholder, such as `PrivateKey = ${DB7_PRIVATE_KEY}`. */
function setsPlaceholder(line: string): boolean {
  const separator = line.search(/[=:]/)
  return separator > 0 && isPlaceholder(line.slice(separator + 1).trim())
}

/** Checks for a value such as `${KEYSTORE_PASSWORD}`, which the operator fills in. */
export const isPlaceholder = (text: string): boolean => /^\$\{[A-Z][A-Z0-9_]*\}$/.test(text)
