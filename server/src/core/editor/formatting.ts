/** Formatting, where it is safe: which feature answers for which kind of file. */

import { type Span, spanOf, textAt } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { formatKeyspaceStatements } from './cql/format.ts'

/** Edits that change no meaning; none for a file that is not formatted. With a range those that touch it. */
export function formattingOf(snapshot: Snapshot, path: string, range?: Span): readonly TextEdit[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  const edits = editsOf(snapshot, parsed)
  return range ? edits.filter(({ at }) => at.start <= range.end && at.end >= range.start) : edits
}

/** What a semicolon ends is formatted as soon as it is typed. */
export const formattedAfter = ';'

export function formattingAfterTyping(snapshot: Snapshot, path: string, offset: number): readonly TextEdit[] {
  return snapshot.parsed.get(path)?.kind === 'cql'
    ? formattingOf(snapshot, path).filter(({ at }) => at.end === offset)
    : []
}

function editsOf(snapshot: Snapshot, parsed: ParsedFile): readonly TextEdit[] {
  switch (parsed.kind) {
    case 'cql':
      return formatKeyspaceStatements(parsed, releaseOf(snapshot, parsed.file.path))
    case 'rackdc':
    case 'topology':
      // Blanks behind a value belong to it; before it Java drops them.
      return parsed.entries.flatMap(({ keySpan, valueSpan, placeholder }) =>
        placeholder ? [] : separated(keySpan, valueSpan, '='),
      )
    case 'wireguard':
      return parsed.settings.flatMap(({ keySpan, valueSpan, empty }) =>
        empty ? [] : separated(keySpan, valueSpan, ' = '),
      )
    default:
      return []
  }
}

/** What stands between a key and its value on one line. */
function separated(key: Span, value: Span, separator: string): readonly TextEdit[] {
  // A line without an equals sign has no place between the two.
  if (value.start < key.end) return []
  const at = spanOf(key.file, key.end, value.start)
  const written = textAt(at)
  return value.end === value.start || written === separator || /[\r\n]/.test(written)
    ? []
    : [{ at, newText: separator }]
}

/** The line that the statements of a file are read as. */
export function releaseOf(snapshot: Snapshot, path: string) {
  return (
    snapshot.keyspaces.find(keyspace => keyspace.statement.file.path === path)?.release ??
    snapshot.releaseOfOthers(path)
  ).line
}
