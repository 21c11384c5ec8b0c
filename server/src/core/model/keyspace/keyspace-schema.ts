/** The tables, views and indexes that a keyspace has after all scripts have run, and those of a single script. */
import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type ReplayedSchema, replaySchema } from '../../validation/cql/schema/replay-schema.ts'
import type { Keyspace } from '../cluster/cluster.ts'
import { isNumberedScript } from './schema-scripts.ts'
import { listScriptedOperations, type ScriptedOperation } from './scripted-operations.ts'

/** The key is undefined for statements that run in whichever keyspace the client has chosen. */
const groupOperationsByKeyspace = memoize((script: ParsedCql) => {
  const groups = new Map<string | undefined, ScriptedOperation[]>()
  for (const operation of listScriptedOperations(script)) {
    const keyspace = operation.objectKind === 'keyspace' ? operation.name.value : operation.keyspace
    if (!isInternalKeyspace(keyspace ?? '')) addToGroup(groups, keyspace, operation)
  }
  return groups
})

export const getKeyspaceSchema: (keyspace: Keyspace) => ReplayedSchema = memoize(({ name, scripts }) =>
  replaySchema(
    scripts
      .flatMap(script => groupOperationsByKeyspace(script).get(name) ?? [])
      .filter(({ role }) => role === 'forward'),
  ),
)

/** Replays a script on its own, once for each keyspace in it. */
export const listScriptSchemas: (script: ParsedCql) => readonly ReplayedSchema[] = memoize(script => {
  const groups = groupOperationsByKeyspace(script)
  const unqualified = groups.get(undefined) ?? []
  const qualified = [...groups].flatMap(([keyspace, operations]) => (keyspace === undefined ? [] : [operations]))
  if (qualified.length === 0) return [replaySchema(unqualified)]
  // A name without a keyspace may refer to a table that is qualified elsewhere in the script.
  return qualified.map(operations =>
    replaySchema([...operations, ...unqualified].sort((a, b) => a.span.start - b.span.start)),
  )
})

/**
 * Returns the schema of a script that names no keyspace. A numbered migration has none, because a later one may change
 * what it creates.
 */
export function findUnqualifiedSchema(script: ParsedCql): ReplayedSchema | undefined {
  const groups = groupOperationsByKeyspace(script)
  const isStandalone = groups.size === 1 && groups.get(undefined)?.every(({ role }) => role === 'forward')
  return isStandalone && !isNumberedScript(script.file.path) ? listScriptSchemas(script)[0] : undefined
}
