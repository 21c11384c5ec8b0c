/** Decides whether a file that contains command output is a record of that output, or something else that quotes it. */
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { hasSchemaCandidateExtension } from '../cql/schema-candidates.ts'
import { mayDeclareNodes } from '../deployment-candidates.ts'
import { mentionsSavedOutput } from './detection.ts'
import { parseSavedOutput } from './parser.ts'
import type { ParsedSavedOutput } from './saved-output.ts'

const deploymentKeyPattern = /^(?:services|apiVersion|- (?:hosts|name)):/m

/** Parses a file that no other parser has claimed. Returns undefined if it is not saved output. */
export function recognizeSavedOutput(file: SourceFile): ParsedSavedOutput | undefined {
  const { path, text } = file
  if ((mayDeclareNodes(path) && deploymentKeyPattern.test(text)) || !mentionsSavedOutput(text)) return undefined
  const parsed = parseSavedOutput(file)
  if (!parsed) return undefined
  // In notes and source code, statements alone declare a schema, even if someone copied them from DESCRIBE.
  const hasOnlyStatements = parsed.outputs.every(({ span }) => text.startsWith('CREATE KEYSPACE ', span.start))
  const mayDeclareSchema = hasSchemaCandidateExtension(path) || mayDeclareNodes(path) || path.endsWith('.sh')
  // Standard input and pasted text, whose names start with `<`, are no notes if they have a prompt.
  if (baseName(path).startsWith('<') && text.includes('cqlsh')) return parsed
  return parsed.outputs.length > 0 && hasOnlyStatements && mayDeclareSchema ? undefined : parsed
}
