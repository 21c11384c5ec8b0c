/** Formatting entry point: dispatches to the formatter for each kind of file that can be formatted safely. */

import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { formatKeyspaceStatements } from './cql/formatting.ts'

/**
 * Returns edits that preserve the meaning of a file, or none if the file has no formatter. With a range, returns only
 * the edits that touch it.
 */
export function getFormattingEdits(snapshot: Snapshot, path: string, range?: Span): readonly TextEdit[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  const edits = formatFile(snapshot, parsed)
  return range ? edits.filter(({ span }) => span.start <= range.end && span.end >= range.start) : edits
}

/** The trigger character for on-type formatting. A statement is formatted as soon as its semicolon is typed. */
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
      // Java keeps spaces after a value, but drops spaces before it.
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

/** Replaces the text between a key and its value with the separator, if both are on one line. */
function normalizeSeparator(key: Span, value: Span, separator: string): readonly TextEdit[] {
  // A line without an equals sign has no gap between the key and the value.
  if (value.start < key.end) return []
  const span = createSpan(key.file, key.end, value.start)
  const current = getSpanText(span)
  return value.end === value.start || current === separator || /[\r\n]/.test(current)
    ? []
    : [{ span, newText: separator }]
}

/** Returns the version series that the CQL statements of a file are parsed for. */
export function resolveCqlSeries(snapshot: Snapshot, path: string) {
  return (
    snapshot.keyspaces.find(keyspace => keyspace.statement.file.path === path)?.version ??
    snapshot.getFallbackVersion(path)
  ).series
}
