/**
 * Clients count columns in UTF-16 units, in bytes or in characters. Everything inside knows UTF-16 only: what comes and
 * what goes is translated at the door, so that no feature has to think of it.
 */
import type { TextDocumentContentChangeEvent } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { trimEndChars } from '../core/strings/text-ends.ts'
import { isRecord } from './from-lsp.ts'

/** Names of the protocol. */
export type PositionEncoding = 'utf-8' | 'utf-16' | 'utf-32'

/** UTF-16 for every client that does not leave it out: servers that share a document then count alike. */
export function choosePositionEncoding(offered: readonly string[] | undefined): PositionEncoding {
  if (!offered || offered.includes('utf-16')) return 'utf-16'
  return offered.find(encoding => encoding === 'utf-8' || encoding === 'utf-32') ?? 'utf-16'
}

/** The text of a line of a file; undefined when there is none. */
export type LineLookup = (uri: string, line: number) => string | undefined

interface Position {
  readonly line: number
  readonly character: number
}

/** A client's place in UTF-16 units; behind the end of the line it stays there. */
export function toUtf16Position({ line, character }: Position, text: string, encoding: PositionEncoding): Position {
  if (encoding === 'utf-16') return { line, character }
  let counted = 0
  let column = 0
  for (const char of text) {
    if (counted >= character) break
    counted += countCodeUnits(char, encoding)
    column += char.length
  }
  return { line, character: column }
}

/** A column of ours in the client's units. */
export function toClientColumn(encoding: PositionEncoding, text: string, column: number): number {
  if (encoding === 'utf-16') return column
  let counted = 0
  for (const char of text.slice(0, column)) counted += countCodeUnits(char, encoding)
  return counted
}

function countCodeUnits(char: string, encoding: PositionEncoding): number {
  const code = char.codePointAt(0)!
  if (encoding === 'utf-32' || code < 0x80) return 1
  if (code < 0x800) return 2
  return code < 0x10000 ? 3 : 4
}

/** An answer with every place in the client's units. `uri` is the file of places that name none. */
export function encodePositions<A>(encoding: PositionEncoding, response: A, getLine: LineLookup, uri = ''): A {
  return encoding === 'utf-16' ? response : (encodeValue(response, uri, encoding, getLine) as A)
}

function encodeValue(value: unknown, uri: string, encoding: PositionEncoding, getLine: LineLookup): unknown {
  if (Array.isArray(value)) return value.map(item => encodeValue(item, uri, encoding, getLine))
  if (!isRecord(value)) return value
  const { line, character } = value
  if (typeof line === 'number' && typeof character === 'number')
    return { ...value, character: toClientColumn(encoding, getLine(uri, line) ?? '', character) }
  const currentUri = findUri(value) ?? (isRecord(value.textDocument) ? findUri(value.textDocument) : undefined) ?? uri
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      // Edits by file: their names are the files.
      name === 'changes' && isRecord(member)
        ? Object.fromEntries(
            Object.entries(member).map(([fileUri, edits]) => [fileUri, encodeValue(edits, fileUri, encoding, getLine)]),
          )
        : encodeValue(member, currentUri, encoding, getLine),
    ]),
  )
}

function findUri({ uri }: Record<string, unknown>): string | undefined {
  return typeof uri === 'string' ? uri : undefined
}

/**
 * Open documents as the client counts in them. `units` is asked with every change: it is not known before the first.
 */
export function createDocumentsConfiguration(getEncoding: () => PositionEncoding) {
  return {
    create: TextDocument.create,
    update(document: TextDocument, changes: TextDocumentContentChangeEvent[], version: number): TextDocument {
      let current = document
      // Each change speaks of the text that the one before it left.
      for (const change of changes)
        current = TextDocument.update(current, [toUtf16Change(getEncoding(), current, change)], version)
      return current
    },
  }
}

function toUtf16Change(encoding: PositionEncoding, document: TextDocument, change: TextDocumentContentChangeEvent) {
  if (encoding === 'utf-16' || !('range' in change)) return change
  const convert = (position: Position) => {
    const start = { line: position.line, character: 0 }
    const text = document.getText({ start, end: { line: position.line + 1, character: 0 } })
    return toUtf16Position(position, trimEndChars(text, '\r\n'), encoding)
  }
  return { text: change.text, range: { start: convert(change.range.start), end: convert(change.range.end) } }
}
