/** Parses a CQL file: cut into statements, each of them read forgivingly. */
import { hasTemplateSuffix, holdsControlStructure } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import type { ParsedCql } from './file.ts'
import { readStatement } from './reader.ts'
import { isSchemaRecord } from './schema-record.ts'
import { cutStatements } from './statements.ts'

/** What opens and what closes a control structure; without a pair of them a dump is not searched for the rest. */
const controlSigns = [
  ['{%', '%}'],
  ['<%', '%>'],
  ['{{', '}}'],
  ['\n%', '\n'],
] as const

function isTemplate({ path, text }: SourceFile): boolean {
  if (hasTemplateSuffix(path)) return true
  return (
    controlSigns.some(([open, close]) => text.includes(open) && text.includes(close)) && holdsControlStructure(text)
  )
}

/** Parses a text that is CQL (looksLikeCql) or is declared to be. Always answers. */
export function parseCql(file: SourceFile): ParsedCql {
  const { statements, dataExtents } = cutStatements(file.text)
  const conflict = findMergeConflict(file)
  const parsed = statements.map(extent => readStatement(file, extent))
  return {
    kind: 'cql',
    file,
    statements: parsed,
    isRecord: isSchemaRecord(parsed),
    dataExtents,
    template: isTemplate(file),
    problems: conflict ? [conflict] : [],
  }
}
