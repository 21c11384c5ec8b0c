/**
 * Formatter for CQL: it chooses the statements that can be laid out safely. Those are the ones about keyspaces, tables,
 * types, indexes and views that the grammar accepts as a whole.
 */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { getSuppressionComments } from '../../project-config/suppression-comment.ts'
import { getLineStarts } from '../../source/line-index.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { createCqlLexer, scanCqlToOffset } from '../../syntax/cql/lexer.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findMarkerEnd } from '../../syntax/merge-conflict.ts'
import { type CqlObjectKind, traceCqlStatement } from '../../validation/cql/grammar/trace-statement.ts'
import { type LayoutStyle, layOutStatement } from './statement-layout.ts'

const formattedKinds: ReadonlySet<CqlObjectKind | undefined> = new Set(['keyspace', 'table', 'type', 'index', 'view'])

/** Returns one edit for each statement that changes. With a range, only the statements that it overlaps count. */
export function formatSchemaStatements(
  { file, statements, template, problems }: ParsedCql,
  series: VersionSeries,
  indent: string,
  range?: Span,
): readonly TextEdit[] {
  if (template || problems.length > 0) return []

  const style = { indent, lineBreak: file.text[file.text.indexOf('\n') - 1] === '\r' ? '\r\n' : '\n' }
  const isSelected = ({ start, end }: Span) =>
    !range ||
    (range.start === range.end ? start <= range.start && range.end <= end : start < range.end && range.start < end)
  return statements.flatMap(
    ({ span }) => (isSelected(span) && !hasSuppressedLine(span) && formatStatement(span, series, style)) || [],
  )
}

/** A suppression comment covers one line, so a finding that moved to another would come back. */
function hasSuppressedLine({ file, start, end }: Span): boolean {
  return getSuppressionComments(file).some(({ targetLine }) => {
    if (targetLine === undefined) return false
    const lineStarts = getLineStarts(file)
    return lineStarts[targetLine]! < end && start < (lineStarts[targetLine + 1] ?? file.text.length)
  })
}

function formatStatement({ file, start, end }: Span, series: VersionSeries, style: LayoutStyle): TextEdit | undefined {
  const lexer = createCqlLexer(file.text, start, end)
  scanCqlToOffset(lexer, end)
  const { tokens } = lexer
  const trace = traceCqlStatement(file.text, tokens, series)
  if (!trace.isValid || !formattedKinds.has(trace.objectKind)) return undefined

  // The lexer skips conflict markers, and the grammar does not see the placeholders in strings.
  const last = tokens.at(-1)!
  if (tokens.some(({ text }) => containsPlaceholder(text)) || hasConflictMarker(file, start, last.end)) return undefined

  const comments = lexer.comments.filter(comment => comment.start < last.end)
  const lead = formatLead(file, start, style)
  const span = createSpan(file, lead.start, last.end)
  const newText = lead.text + layOutStatement({ text: file.text, tokens, comments, trace }, style)
  return newText === getSpanText(span) ? undefined : { span, newText }
}

function hasConflictMarker({ text }: SourceFile, start: number, end: number): boolean {
  for (let offset = start; offset < end; offset++)
    if (text[offset - 1] === '\n' && findMarkerEnd(text, offset) !== undefined) return true
  return false
}

/** Replaces the blanks before a statement, so that it starts a line. After a comment on its line, it stays there. */
function formatLead({ text }: SourceFile, start: number, { lineBreak }: LayoutStyle): { start: number; text: string } {
  let blank = start
  while (text[blank - 1] === ' ' || text[blank - 1] === '\t') blank--

  if (blank === 0 || text[blank - 1] === '\n') return { start: blank, text: '' }
  return text[blank - 1] === ';' ? { start: blank, text: lineBreak } : { start, text: '' }
}
