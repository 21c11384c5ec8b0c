/** Parser for CQL files. It splits a file into statements and parses each one with error recovery. */

import { containsControlStructure, hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { blankLeftoverMarkers } from '../leftover-markers.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import { isFullSchemaDump } from './schema-dump.ts'
import { parseCqlStatement } from './statement-parser.ts'
import { type CqlStatementRanges, splitCqlStatements } from './statement-splitter.ts'
import type { ParsedCql } from './syntax-tree.ts'

/**
 * The delimiters of template control structures. Checking for a pair of them first avoids a full search of a large
 * dump.
 */
const controlDelimiters = [
  ['{%', '%}'],
  ['<%', '%>'],
  ['{{', '}}'],
  ['\n%', '\n'],
] as const

function isTemplate({ path, text }: SourceFile): boolean {
  if (hasTemplateSuffix(path)) return true
  return (
    controlDelimiters.some(([open, close]) => text.includes(open) && text.includes(close)) &&
    containsControlStructure(text)
  )
}

/** Pillar cuts a script at these comments, so the statement before one needs no semicolon. */
const sectionPattern = /^--[ \t]{0,9}(?:up:|down:|stage:[ \t]{0,9}\d{1,9})[ \t\r]{0,99}$/gm

function splitSections(text: string): CqlStatementRanges {
  if (text.slice(0, 2000).search(sectionPattern) < 0) return splitCqlStatements(text)
  const starts = [0, ...Array.from(text.matchAll(sectionPattern), ({ index }) => index)]
  const sections = starts.map((start, i) => splitCqlStatements(text.slice(0, starts[i + 1]), undefined, start))
  return {
    statements: sections.flatMap(({ statements }) => statements),
    dataExtents: sections.flatMap(({ dataExtents }) => dataExtents),
  }
}

/** Parses a file that is recognized (`isCqlFile`) or declared as CQL. Never fails. */
export function parseCql(file: SourceFile): ParsedCql {
  const { statements, dataExtents } = splitSections(blankLeftoverMarkers(file, 'cql'))
  const conflict = findMergeConflict(file)
  const parsed = statements.map(range => parseCqlStatement(file, range))
  return {
    kind: 'cql',
    file,
    statements: parsed,
    isSchemaDump: isFullSchemaDump(parsed),
    dataExtents,
    template: isTemplate(file),
    problems: conflict ? [conflict] : [],
  }
}
