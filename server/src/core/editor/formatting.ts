/** Formatting, where it is safe: which feature answers for which kind of file. */

import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { formatKeyspaceStatements } from './cql/format.ts'

/** Edits that change no meaning; none for a file that is not formatted. With a range those that touch it. */
export function getFormattingEdits(snapshot: Snapshot, path: string, range?: Span): readonly TextEdit[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  const edits = formatFile(snapshot, parsed)
  return range ? edits.filter(({ span }) => span.start <= range.end && span.end >= range.start) : edits
}

/** What a semicolon ends is formatted as soon as it is typed. */
export const formatTriggerCharacter = ';'

export function getOnTypeFormattingEdits(snapshot: Snapshot, path: string, offset: number): readonly TextEdit[] {
  return snapshot.parsed.get(path)?.kind === 'cql'
    ? getFormattingEdits(snapshot, path).filter(({ span }) => span.end === offset)
    : []
}

function formatFile(snapshot: Snapshot, parsed: ParsedFile): readonly TextEdit[] {
  switch (parsed.kind) {
    case 'cql':
      return formatKeyspaceStatements(parsed, resolveCqlSeries(snapshot, parsed.file.path))
    case 'rackdc':
    case 'topology':
      // Blanks behind a value belong to it; before it Java drops them.
      return parsed.entries.flatMap(({ keySpan, valueSpan, placeholder }) =>
        placeholder ? [] : normalizeSeparator(keySpan, valueSpan, '='),
      )
    case 'wireguard':
      return parsed.settings.flatMap(({ keySpan, valueSpan, empty }) =>
        empty ? [] : normalizeSeparator(keySpan, valueSpan, ' = '),
      )
    default:
      return []
  }
}

/** What stands between a key and its value on one line. */
function normalizeSeparator(key: Span, value: Span, separator: string): readonly TextEdit[] {
  // A line without an equals sign has no place between the two.
  if (value.start < key.end) return []
  const span = createSpan(key.file, key.end, value.start)
  const current = getSpanText(span)
  return value.end === value.start || current === separator || /[\r\n]/.test(current)
    ? []
    : [{ span, newText: separator }]
}

/** The line that the statements of a file are read as. */
export function resolveCqlSeries(snapshot: Snapshot, path: string) {
  return (
    snapshot.keyspaces.find(keyspace => keyspace.statement.file.path === path)?.version ??
    snapshot.getFallbackVersion(path)
  ).series
}
