/**
 * Clients count columns in UTF-16 units, in bytes or in characters. Everything inside knows UTF-16 only: what comes and
 * what goes is translated at the door, so that no feature has to think of it.
 */
import type { TextDocumentContentChangeEvent } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { withoutEnding } from '../core/strings/text-ends.ts'
import { isRecord } from './from-lsp.ts'

/** Names of the protocol. */
export type ColumnUnits = 'utf-8' | 'utf-16' | 'utf-32'

/** UTF-16 for every client that does not leave it out: servers that share a document then count alike. */
export function unitsFor(offered: readonly string[] | undefined): ColumnUnits {
  if (!offered || offered.includes('utf-16')) return 'utf-16'
  return offered.find(each => each === 'utf-8' || each === 'utf-32') ?? 'utf-16'
}

/** The text of a line of a file; undefined when there is none. */
export type LineOf = (uri: string, line: number) => string | undefined

interface Place {
  readonly line: number
  readonly character: number
}

/** A client's place in UTF-16 units; behind the end of the line it stays there. */
export function inUtf16({ line, character }: Place, text: string, units: ColumnUnits): Place {
  if (units === 'utf-16') return { line, character }
  let counted = 0
  let column = 0
  for (const letter of text) {
    if (counted >= character) break
    counted += sizeOf(letter, units)
    column += letter.length
  }
  return { line, character: column }
}

/** A column of ours in the client's units. */
export function columnIn(units: ColumnUnits, text: string, column: number): number {
  if (units === 'utf-16') return column
  let counted = 0
  for (const letter of text.slice(0, column)) counted += sizeOf(letter, units)
  return counted
}

function sizeOf(letter: string, units: ColumnUnits): number {
  const code = letter.codePointAt(0)!
  if (units === 'utf-32' || code < 0x80) return 1
  if (code < 0x800) return 2
  return code < 0x10000 ? 3 : 4
}

/** An answer with every place in the client's units. `uri` is the file of places that name none. */
export function answerIn<A>(units: ColumnUnits, answer: A, lineOf: LineOf, uri = ''): A {
  return units === 'utf-16' ? answer : (translated(answer, uri, units, lineOf) as A)
}

function translated(value: unknown, uri: string, units: ColumnUnits, lineOf: LineOf): unknown {
  if (Array.isArray(value)) return value.map(each => translated(each, uri, units, lineOf))
  if (!isRecord(value)) return value
  const { line, character } = value
  if (typeof line === 'number' && typeof character === 'number')
    return { ...value, character: columnIn(units, lineOf(uri, line) ?? '', character) }
  const file = uriIn(value) ?? (isRecord(value.textDocument) ? uriIn(value.textDocument) : undefined) ?? uri
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      // Edits by file: their names are the files.
      name === 'changes' && isRecord(member)
        ? Object.fromEntries(Object.entries(member).map(([of, edits]) => [of, translated(edits, of, units, lineOf)]))
        : translated(member, file, units, lineOf),
    ]),
  )
}

function uriIn({ uri }: Record<string, unknown>): string | undefined {
  return typeof uri === 'string' ? uri : undefined
}

/**
 * Open documents as the client counts in them. `units` is asked with every change: it is not known before the first.
 */
export function documentsIn(units: () => ColumnUnits) {
  return {
    create: TextDocument.create,
    update(document: TextDocument, changes: TextDocumentContentChangeEvent[], version: number): TextDocument {
      let now = document
      // Each change speaks of the text that the one before it left.
      for (const change of changes) now = TextDocument.update(now, [changeIn(units(), now, change)], version)
      return now
    },
  }
}

function changeIn(units: ColumnUnits, document: TextDocument, change: TextDocumentContentChangeEvent) {
  if (units === 'utf-16' || !('range' in change)) return change
  const own = (place: Place) => {
    const start = { line: place.line, character: 0 }
    const text = document.getText({ start, end: { line: place.line + 1, character: 0 } })
    return inUtf16(place, withoutEnding(text, '\r\n'), units)
  }
  return { text: change.text, range: { start: own(change.range.start), end: own(change.range.end) } }
}
