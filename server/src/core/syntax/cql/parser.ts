/** Parses a CQL file: cut into statements, each of them read forgivingly. */
import { containsControlStructure, hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import type { ParsedCql } from './file.ts'
import { parseCqlStatement } from './reader.ts'
import { isFullSchemaDump } from './schema-record.ts'
import { splitCqlStatements } from './statements.ts'

/** What opens and what closes a control structure; without a pair of them a dump is not searched for the rest. */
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

/** Parses a text that is CQL (looksLikeCql) or is declared to be. Always answers. */
export function parseCql(file: SourceFile): ParsedCql {
  const { statements, dataExtents } = splitCqlStatements(file.text)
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
