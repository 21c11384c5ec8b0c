/** The schema operations of a CQL file, each with the way in which it is run. */

import { memoize } from '../../cache/memoize.ts'
import { getEmbedding, isDeploymentDefault } from '../../source/rendered-file.ts'
import { parseSchemaOperations, type SchemaOperation } from '../../syntax/cql/schema-operations.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { classifySchemaScript, findRollbackSection, type SchemaScriptRole } from './schema-scripts.ts'

export interface ScriptedOperation extends SchemaOperation {
  readonly script: ParsedCql
  readonly role: SchemaScriptRole
}

/** Statements in notes are never run, and those that an operator generates are not in any file. Both are left out. */
export const listScriptedOperations: (script: ParsedCql) => readonly ScriptedOperation[] = memoize(script => {
  const { file } = script
  const embedding = getEmbedding(file)
  if (embedding === 'notes') return []
  const fileRole = embedding ? 'forward' : classifySchemaScript(file.path)
  const rollbackOffset = findRollbackSection(file)
  return parseSchemaOperations(script)
    .filter(({ span }) => !isDeploymentDefault(span))
    .map(operation => ({ ...operation, script, role: operation.span.start < rollbackOffset ? fileRole : 'rollback' }))
})
