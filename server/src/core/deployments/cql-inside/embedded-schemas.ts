/** Keyspace statements in source code and notes. Each becomes a rendered CQL file of its own. */

import { memo } from '../../cache/memo.ts'
import { placeOf, renderedFrom } from '../../source/placed-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { baseName, folderOf, type SourceFile } from '../../source/source-file.ts'
import { isSqlOrText, mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import { isCqlScript, isForOtherProduct } from '../../syntax/cql/script-recognition.ts'
import { isSchemaCandidate } from '../../syntax/file-kind.ts'
import { detectLanguage } from '../../syntax/source-code/languages.ts'
import { classifySource } from '../../syntax/source-code/source-role.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { findStatementsInNotes } from './cql-in-notes.ts'
import { findStatementsInSource } from './cql-in-source.ts'

/** The statements of a file, whether or not it is application code. Empty for a CQL script, which is parsed whole. */
export const extractStatements = memo((file: SourceFile): readonly RenderedFile[] => {
  const { path } = file
  if (!isSchemaCandidate(path) || !mentionsKeyspaceStatement(file.text)) return []
  if (isSqlOrText(path) && isCqlScript(file.text)) return []
  const language = detectLanguage(path)
  const statements = language ? findStatementsInSource(file, language) : findStatementsInNotes(file)
  return statements.map((statement, index) => ({
    ...renderedFrom(statement, `${path}/statement-${index + 1}.cql`, placeOf(statement)!),
    embedding: language && !isForOtherProduct(statement.text) ? 'program' : 'notes',
  }))
})

export function findEmbeddedSchemas({ byPath }: DeploymentSources): readonly Deployment[] {
  const base = folderOf([...byPath.keys()].find(path => baseName(path) === 'foretell.yaml') ?? '')
  return [...byPath.values()].flatMap(file => {
    const schemas = extractStatements(file)
    if (schemas.length === 0 || classifySource(file, base) !== 'application') return []
    return [{ form: 'source', scope: folderOf(file.path), nodes: [], noNodes: [], schemas, uses: new Set<string>() }]
  })
}
