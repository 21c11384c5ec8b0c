/** The schema operations of a CQL file, each with the way in which it is run. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Basis } from '../../source/basis.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { getEmbedding, isDeploymentDefault } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import { listWrites, parseSchemaOperations, type SchemaOperation } from '../../syntax/cql/schema-operations.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { getSequence } from './migration-name.ts'
import { classifySchemaScript, findRollbackSection, isNumberedScript, type SchemaScriptRole } from './schema-scripts.ts'
import type { ToolRun } from './tool-runs.ts'

export interface ScriptedOperation extends SchemaOperation {
  readonly script: ParsedCql
  readonly role: SchemaScriptRole
  /** The script does not name `keyspace`. It is the selected one. */
  readonly isPlaced?: true
}

/**
 * The keyspace that is selected when the scripts of a sequence run, and the tool that runs them, by `getSequence`. An
 * undecided keyspace has no name.
 */
export type SelectedKeyspaces = ReadonlyMap<
  string,
  {
    readonly basis?: Basis
    readonly name?: string
    readonly run?: ToolRun
  }
>

/** Also a script without a number has the run of its folder. */
export const findToolRun = (selected: SelectedKeyspaces | undefined, path: string): ToolRun | undefined =>
  selected?.get(`${dirName(path)}/`)?.run

/** Returns a cache key for the entries of some scripts. */
export const serializeSelection = (selected: SelectedKeyspaces, scripts: readonly ParsedCql[]): string =>
  JSON.stringify(unique(scripts.map(({ file }) => getSequence(file.path))).map(key => selected.get(key)))

export const findSelectedKeyspace = (selected: SelectedKeyspaces, path: string): string | undefined =>
  selected.get(getSequence(path))?.name

/** Statements in notes are never run, and those that an operator generates are not in any file. Both are left out. */
export const listScriptedOperations: (script: ParsedCql) => readonly ScriptedOperation[] = memoize(script => {
  const { file } = script
  const embedding = getEmbedding(file)
  if (embedding === 'notes') return []
  const fileRole = embedding ? 'forward' : classifySchemaScript(script)
  const rollbackOffset = findRollbackSection(file)
  return parseSchemaOperations(script)
    .filter(({ span }) => !isDeploymentDefault(span))
    .map(operation => ({ ...operation, script, role: operation.span.start < rollbackOffset ? fileRole : 'rollback' }))
})

/** Like `listScriptedOperations`, but a name without a keyspace is in the selected one. */
export function listPlacedOperations(script: ParsedCql, selected: SelectedKeyspaces): readonly ScriptedOperation[] {
  const keyspace = findSelectedKeyspace(selected, script.file.path)
  return keyspace === undefined ? listScriptedOperations(script) : placeOperations(script, keyspace)
}

const placeOperations = memoizeByKey((script: ParsedCql, keyspace: string): readonly ScriptedOperation[] =>
  listScriptedOperations(script).map(operation =>
    getKeyspaceText(operation) === undefined ? { ...operation, keyspace, isPlaced: true } : operation,
  ),
)

/** Lists the writes of a migration, apart from those of its rollback. */
export const listMigrationWrites = (script: ParsedCql, selected: SelectedKeyspaces): readonly ScriptedOperation[] =>
  placeWrites(script, findSelectedKeyspace(selected, script.file.path))

const placeWrites = memoizeByKey((script: ParsedCql, selected: string | undefined): readonly ScriptedOperation[] => {
  const { path } = script.file
  if (!isNumberedScript(path) || classifySchemaScript(script) !== 'forward') return []
  const rollbackOffset = findRollbackSection(script.file)
  return listWrites(script)
    .filter(({ span }) => span.start < rollbackOffset)
    .map(write => ({ ...write, script, role: 'forward', keyspace: write.keyspace ?? selected }))
})

/** Returns the keyspace that an operation is in or is about, which may be a placeholder. */
export const getKeyspaceText = ({ objectKind, name, keyspace }: SchemaOperation): string | undefined =>
  objectKind === 'keyspace' ? name.value : keyspace

/** Returns the keyspace of an operation, unless the client or a template chooses it. */
export const getOperationKeyspace = memoize((operation: SchemaOperation) => {
  const text = getKeyspaceText(operation)
  return text === undefined || containsPlaceholder(text) ? undefined : text
})

export const mayBeIn = (operation: SchemaOperation, keyspace: string | undefined): boolean =>
  keyspace === undefined || (getOperationKeyspace(operation) ?? keyspace) === keyspace

export const removesSomething = ({ verb, droppedColumns, renamedColumns }: SchemaOperation): boolean =>
  verb === 'drop' || droppedColumns.length > 0 || renamedColumns.length > 0
