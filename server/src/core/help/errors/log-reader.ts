/** Reads a text of any length piece by piece, in linear time and bounded memory. */

import { createLogDigest } from './log-digest.ts'
import { createEntrySplitter, type LogEntry, maxEntryLength, maxLineLength } from './log-entries.ts'

export interface Log {
  /** The start of the text, in which saved output is looked for. */
  readonly start: string
  /** False if the text continues after `start`. */
  readonly isWhole: boolean
  /** A short text is kept line by line, because a terminal may have wrapped it. Of a long one, its digest is kept. */
  readonly content: { readonly lines: readonly string[] } | { readonly entries: readonly LogEntry[] }
}

export interface LogReader {
  /** A piece may end anywhere, even within a line. */
  add(piece: string): void
  finish(): Log
}

/** Holds `nodetool ring` for 100 nodes of 256 tokens. */
const startLength = 4_000_000
const pieceLength = 2 ** 14

/** Logs in JSON escape their line breaks. */
const lineBreakPattern = /\r?\n|\\n(?:\\t)?/

const removeColors = (text: string): string => text.replaceAll('\u001b', '\0').replace(/\0\[[\d;]{0,20}m/g, '')

const cleanLine = (line: string): string => removeColors(line.slice(0, maxLineLength))

export function readLog(text: string): Log {
  const reader = createLogReader()
  reader.add(text)
  return reader.finish()
}

export function createLogReader(): LogReader {
  const digest = createLogDigest()
  const splitter = createEntrySplitter(digest.add)
  let start = ''
  let length = 0
  let unfinishedLine = ''

  function digestText(text: string): void {
    for (let offset = 0; offset < text.length; offset += pieceLength) {
      const lines = (unfinishedLine + text.slice(offset, offset + pieceLength)).split(lineBreakPattern)
      const last = lines.pop()!
      // The last character of an endless line may be the start of a line break.
      unfinishedLine = last.length > maxLineLength ? last.slice(0, maxLineLength) + last.at(-1) : last
      for (const line of lines) splitter.add(cleanLine(line))
    }
  }

  function add(piece: string): void {
    const wasShort = length <= maxEntryLength
    length += piece.length
    if (length > maxEntryLength) digestText(wasShort ? start + piece : piece)
    start += piece.slice(0, startLength - start.length)
  }

  function finish(): Log {
    const isWhole = length === start.length
    if (length <= maxEntryLength)
      return { start, isWhole, content: { lines: removeColors(start).trim().split(lineBreakPattern).map(cleanLine) } }

    splitter.add(cleanLine(unfinishedLine))
    splitter.finish()
    const wholeLines = isWhole ? start : start.slice(0, start.lastIndexOf('\n') + 1)
    return { start: wholeLines, isWhole, content: { entries: digest.listEntries() } }
  }

  return { add, finish }
}
