/** The tables, views and indexes that a keyspace has after all scripts have run, and those of a single script. */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ReplayError } from '../../validation/cql/schema/replay-schema.ts'
import { type ReplayedSchema, replaySchema } from '../../validation/cql/schema/replay-schema.ts'
import type { KeyspaceContents } from '../cluster/cluster.ts'
import { getKeyspaceText, listScriptedOperations, type ScriptedOperation } from './scripted-operations.ts'

/** The key is undefined for statements that run in whichever keyspace the client has chosen. */
const groupOperationsByKeyspace = memoize((script: ParsedCql) => {
  const groups = new Map<string | undefined, ScriptedOperation[]>()
  for (const operation of listScriptedOperations(script)) {
    const keyspace = getKeyspaceText(operation)
    if (!isInternalKeyspace(keyspace ?? '')) addToGroup(groups, keyspace, operation)
  }
  return groups
})

export const getKeyspaceSchema = ({ operations }: KeyspaceContents): ReplayedSchema => replayOperations(operations)

/** An edit of the replication changes no table, so it keeps the result. */
const replayOperations = memoize((operations: KeyspaceContents['operations']) =>
  replayOnce(operations.filter(({ objectKind, verb }) => objectKind !== 'keyspace' || verb === 'drop')),
)

const replayOnce = memoizeWithKey(replaySchema, operations => [operations[0] ?? operations, ...operations])

/** Replays a script on its own, once for each keyspace in it. */
const listScriptSchemas: (script: ParsedCql) => readonly ReplayedSchema[] = memoize(script => {
  const groups = groupOperationsByKeyspace(script)
  const unqualified = groups.get(undefined) ?? []
  const qualified = [...groups].flatMap(([keyspace, operations]) => (keyspace === undefined ? [] : [operations]))
  if (qualified.length === 0) return [replaySchema(unqualified)]
  // A name without a keyspace may refer to a table that is qualified elsewhere in the script.
  return qualified.map(operations =>
    replaySchema([...operations, ...unqualified].sort((a, b) => a.span.start - b.span.start)),
  )
})

/** Lists the errors that a script has on its own. */
export const listScriptErrors = (script: ParsedCql): readonly ReplayError[] =>
  listScriptSchemas(script).flatMap(({ errors }) => errors)

/** Returns the schema of a script that names no keyspace. */
export function findUnqualifiedSchema(script: ParsedCql): ReplayedSchema | undefined {
  const groups = groupOperationsByKeyspace(script)
  const isStandalone = groups.size === 1 && groups.get(undefined)?.every(({ role }) => role === 'forward')
  return isStandalone ? listScriptSchemas(script)[0] : undefined
}
