/** Changes to the replication of keyspaces in a plan: the migration to add, and the ALTER KEYSPACE statement to run. */

import { code, joinSentences } from '../format/message-template.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import { getRingReplication } from '../model/keyspace/workload.ts'
import { formatNetworkTopologyMap } from '../rules/replication/replication-messages.ts'
import { getEmbedding, resolveOrigin } from '../source/rendered-file.ts'
import { dirName, joinPath } from '../source/source-file.ts'
import type { PlanFileDrafts } from './file-drafts.ts'
import { findMigrationHeader, findNextMigrationPath } from './migration-files.ts'
import { nodetoolCommands, quoteCqlName } from './operator-commands.ts'
import type { PlanClusterState, PlanStepAction } from './procedure.ts'

export type RfByDatacenter = ReadonlyMap<string, number>

export const findKeyspace = ({ keyspaces }: Cluster, name: string): Keyspace | undefined =>
  keyspaces.find(keyspace => keyspace.name === name)

/**
 * Returns the replication factor of each datacenter. Returns undefined unless the keyspace uses
 * NetworkTopologyStrategy, with known factors and no transient replicas.
 */
export function findRfByDatacenter(keyspace: Keyspace | undefined): RfByDatacenter | undefined {
  if (keyspace?.replication.kind !== 'network-topology') return undefined
  const factors = getReplicationFactors(keyspace)
  if (!factors || [...factors.values()].some(({ transient }) => transient > 0)) return undefined
  return new Map([...factors].map(([name, { total }]) => [name, total]))
}

export const getRfIn = (keyspace: Keyspace | undefined, datacenter: string): number =>
  findRfByDatacenter(keyspace)?.get(datacenter) ?? 0

/** Checks whether the keyspace has `replication_factor`, which covers only the datacenters that existed when it ran. */
export const isAutoExpanded = ({ replication }: Keyspace): boolean =>
  replication.kind === 'network-topology' && replication.otherDatacenters.kind === 'known'

function hasFactors(keyspace: Keyspace | undefined, factors: RfByDatacenter): boolean {
  const current = findRfByDatacenter(keyspace)
  if (!keyspace || !current || isAutoExpanded(keyspace)) return false
  return [...current.keys(), ...factors.keys()].every(name => (current.get(name) ?? 0) === (factors.get(name) ?? 0))
}

/** Adds a migration that sets the replication of each named keyspace, unless the keyspace already has it. */
export function writeReplicationMigration(
  drafts: PlanFileDrafts,
  state: PlanClusterState,
  factorsByName: ReadonlyMap<string, RfByDatacenter>,
): void {
  const paths = [...state.snapshot.parsed.keys()]
  for (const [name, factors] of factorsByName) {
    const keyspace = findKeyspace(state.cluster, name)
    if (hasFactors(keyspace, factors)) continue
    const anchor = findAnchorPath(state, keyspace ?? state.cluster.keyspaces.at(-1))
    const path = findNextMigrationPath(anchor, paths)
    const text = drafts.read(path) || findMigrationHeader(drafts.read(anchor))
    drafts.write(path, `${text}${formatAlterKeyspace(name, formatFactors(factors))}\n`)
  }
}

/** Returns the script that the migration follows. A statement in a program or a manifest gets scripts next to it. */
function findAnchorPath({ snapshot, cluster }: PlanClusterState, keyspace: Keyspace | undefined): string {
  if (!keyspace) return joinPath(dirName(cluster.config.file?.path ?? ''), 'schema.cql')
  const { file } = keyspace.statement
  if (!getEmbedding(file) && snapshot.parsed.has(file.path)) return file.path
  return joinPath(dirName(resolveOrigin(keyspace.statement).file.path), 'schema.cql')
}

const formatFactors = (factors: RfByDatacenter) => formatNetworkTopologyMap([...factors].filter(([, rf]) => rf > 0))

const formatAlterKeyspace = (name: string, map: string) =>
  `ALTER KEYSPACE ${quoteCqlName(name)} WITH replication = ${map};`

/** Builds the statement that gives a keyspace its new replication. `before` is the keyspace as it was, if known. */
export function buildAlterAction(name: string, factors: RfByDatacenter, before?: Keyspace): PlanStepAction {
  return {
    kind: 'cql',
    statement: formatAlterKeyspace(name, formatFactors(factors)),
    verify: `${code(nodetoolCommands.describeCluster)} shows one schema version for all live nodes.`,
    undo: describeAlterUndo(name, factors, before),
  }
}

function describeAlterUndo(name: string, factors: RfByDatacenter, before: Keyspace | undefined): string {
  const oldFactors = findRfByDatacenter(before)
  const replication = before && getRingReplication(before)
  const repair = 'Then repair the keyspace, because the old replicas have missed writes.'
  if (replication?.kind === 'simple') {
    const map = `{'class': 'SimpleStrategy', 'replication_factor': ${replication.rf.total}}`
    return `Run ${code(formatAlterKeyspace(name, map))} ${repair}`
  }
  if (!oldFactors || hasFactors(before, factors))
    return 'Restore the previous replication with ALTER KEYSPACE, and repair the keyspace.'
  const removesReplicas = [...oldFactors].some(([datacenter, rf]) => rf > (factors.get(datacenter) ?? 0))
  return joinSentences(`Run ${code(formatAlterKeyspace(name, formatFactors(oldFactors)))}`, removesReplicas && repair)
}
