/** Formatting entry point: dispatches to the formatter for each kind of file that can be formatted safely. */

import { findRollbackSection, isNumberedScript, mayBeRecorded } from '../model/keyspace/schema-scripts.ts'
import { findToolRun } from '../model/keyspace/scripted-operations.ts'
import { dirName } from '../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedCql } from '../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { formatSchemaStatements } from './cql/formatting.ts'

export interface FormattingOptions {
  /** One level of indentation, as the editor has it. */
  readonly indent?: string
  /** The selection. Only the lines or statements that it touches are formatted. */
  readonly range?: Span
}

/** Returns edits that preserve the meaning of a file, or none if the file has no formatter. */
export function getFormattingEdits(
  snapshot: Snapshot,
  path: string,
  { indent = '  ', range }: FormattingOptions = {},
): readonly TextEdit[] {
  const parsed = snapshot.parsed.get(path)
  if (parsed?.kind === 'cql') {
    if (!range && mayBeMigration(snapshot, parsed)) return []
    return formatSchemaStatements(parsed, resolveCqlSeries(snapshot, path), indent, range)
  }

  const edits = parsed ? formatSettings(parsed) : []
  return range ? edits.filter(({ span }) => span.start <= range.end && span.end >= range.start) : edits
}

/** The trigger character for on-type formatting. A statement is formatted as soon as its semicolon is typed. */
export const formatTriggerCharacter = ';'

export function getOnTypeFormattingEdits(
  snapshot: Snapshot,
  path: string,
  offset: number,
  indent: string,
): readonly TextEdit[] {
  const parsed = snapshot.parsed.get(path)
  if (parsed?.kind !== 'cql' || mayBeMigration(snapshot, parsed)) return []

  const range = createSpan(parsed.file, Math.max(offset - 1, 0), offset)
  return getFormattingEdits(snapshot, path, { indent, range }).filter(({ span }) => span.end === offset)
}

/**
 * Tools record the checksum of a migration, and refuse to go on once it changes. Editors may format whenever a file is
 * saved, so any sign of a migration is enough to leave it alone.
 */
export function mayBeMigration({ selectedKeyspaces }: Snapshot, { file }: ParsedCql): boolean {
  return (
    mayBeRecorded(file) ||
    isNumberedScript(dirName(file.path)) ||
    file.path.toLowerCase().includes('migrat') ||
    findRollbackSection(file) < file.text.length ||
    findToolRun(selectedKeyspaces, file.path) !== undefined
  )
}

function formatSettings(parsed: ParsedFile): readonly TextEdit[] {
  switch (parsed.kind) {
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
