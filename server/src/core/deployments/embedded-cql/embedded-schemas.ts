/** Keyspace statements in source code and notes. Each becomes a rendered CQL file of its own. */

import { memoize } from '../../cache/memoize.ts'
import { findMappedSpan, toRenderedFile } from '../../source/mapped-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { isSqlOrText, mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import { isCqlScript, isNonCassandraKeyspaceCql } from '../../syntax/cql/script-detection.ts'
import { isSchemaCandidate } from '../../syntax/file-kind.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { classifySourceCodeFile } from '../../syntax/source-code/source-role.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { findCqlInNotes } from './cql-in-notes.ts'
import { findCqlInSourceCode } from './cql-in-source.ts'

/**
 * Extracts the statements of a file, whether or not it is application code. Returns none for a CQL script, which is
 * parsed whole.
 */
export const extractEmbeddedCql = memoize((file: SourceFile): readonly RenderedFile[] => {
  const { path } = file
  if (!isSchemaCandidate(path) || !mentionsKeyspaceStatement(file.text)) return []
  if (isSqlOrText(path) && isCqlScript(file.text)) return []
  const language = detectProgrammingLanguage(path)
  const statements = language ? findCqlInSourceCode(file, language) : findCqlInNotes(file)
  return statements.map((statement, index) => ({
    ...toRenderedFile(statement, `${path}/statement-${index + 1}.cql`, findMappedSpan(statement)!),
    embedding: language && !isNonCassandraKeyspaceCql(statement.text) ? 'program' : 'notes',
  }))
})

export function findEmbeddedSchemas({ byPath }: DeploymentSources): readonly Deployment[] {
  const base = dirName([...byPath.keys()].find(path => baseName(path) === 'foretell.yaml') ?? '')
  return [...byPath.values()].flatMap(file => {
    const schemas = extractEmbeddedCql(file)
    if (schemas.length === 0 || classifySourceCodeFile(file, base) !== 'application') return []
    return [
      { kind: 'source', scope: dirName(file.path), nodes: [], nonNodes: [], schemas, usedPaths: new Set<string>() },
    ]
  })
}
