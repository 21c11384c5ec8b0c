/**
 * Changes to the replication of keyspaces in a plan: edits to the CQL statement that defines it, and the ALTER KEYSPACE
 * statement to run.
 */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import { findReplicationMap, formatNetworkTopologyMap } from '../rules/replication/replication-messages.ts'
import { getEmbedding, resolveOrigin } from '../source/rendered-file.ts'
import { dirName, joinPath } from '../source/source-file.ts'
import type { PlanFileDrafts } from './file-drafts.ts'
import { quoteCqlName } from './operator-commands.ts'
import type { PlanClusterState, PlanStepAction } from './procedure.ts'

/**
 * Returns the replication factor of each datacenter. Returns undefined unless the keyspace uses
 * NetworkTopologyStrategy, with known factors and no transient replicas.
 */
export function findRfByDatacenter(keyspace: Keyspace): ReadonlyMap<string, number> | undefined {
  if (keyspace.replication.kind !== 'network-topology') return undefined
  const factors = getReplicationFactors(keyspace)
  if (!factors || [...factors.values()].some(({ transient }) => transient > 0)) return undefined
  return new Map([...factors].map(([name, { total }]) => [name, total]))
}

/**
 * Writes new replication factors to the statements that define the replication of each keyspace. One file may contain
 * several of them.
 */
export function writeReplicationFactors(
  drafts: PlanFileDrafts,
  { snapshot }: PlanClusterState,
  factorsByKeyspace: ReadonlyMap<Keyspace, ReadonlyMap<string, number>>,
): void {
  const replacements = [...factorsByKeyspace].flatMap(([keyspace, factors]) => {
    if (getEmbedding(keyspace.statement.file)) {
      writeAlterScript(drafts, keyspace, factors)
      return []
    }
    const map = findReplicationMap(keyspace)
    return map && snapshot.findFile(map.span.file.path) ? [{ map, text: formatNetworkTopologyMap(factors) }] : []
  })
  for (const { map, text } of replacements.sort((a, b) => b.map.span.start - a.map.span.start)) {
    const { path } = map.span.file
    const oldText = drafts.read(path)
    drafts.write(path, oldText.slice(0, map.span.start) + text + oldText.slice(map.span.end))
  }
}

/**
 * Writes the new replication to a script next to the source file that embeds the statement. Source code is never
 * edited, and the script takes precedence over it.
 */
function writeAlterScript(
  drafts: PlanFileDrafts,
  { name, statement }: Keyspace,
  factors: ReadonlyMap<string, number>,
): void {
  const path = joinPath(dirName(resolveOrigin(statement).file.path), `alter-keyspace-${name.replace(/\W/g, '')}.cql`)
  const alter = `ALTER KEYSPACE ${quoteCqlName(name)} WITH replication = ${formatNetworkTopologyMap(factors)};\n`
  drafts.write(path, drafts.read(path) + alter)
}

/** Builds the ALTER KEYSPACE statement to run on the cluster, from the keyspace as it is after the step. */
export function buildAlterKeyspaceAction(keyspace: Keyspace): PlanStepAction | undefined {
  const factors = findRfByDatacenter(keyspace)
  if (!factors) return undefined
  const nonZero = [...factors].filter(([, rf]) => rf > 0)
  return {
    kind: 'cql',
    statement: `ALTER KEYSPACE ${quoteCqlName(keyspace.name)} WITH replication = ${formatNetworkTopologyMap(nonZero)};`,
  }
}
