/** Changes to the replication of keyspaces in a plan: the migration to add, and the ALTER KEYSPACE statement to run. */

import { code, joinSentences } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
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

/**
 * Builds the statement that gives a keyspace its new replication. `before` is the replication right before the
 * statement, if known. Going back to an older one could drop replicas that an earlier step has added.
 */
export function buildAlterAction(
  name: string,
  factors: RfByDatacenter,
  before?: Keyspace | RfByDatacenter,
): PlanStepAction {
  return {
    kind: 'cql',
    statement: formatAlterKeyspace(name, formatFactors(factors)),
    verify: `${code(nodetoolCommands.describeCluster)} shows one schema version for all live nodes.`,
    undo:
      before && 'replication' in before
        ? describeKeyspaceUndo(before, factors)
        : describeFactorsUndo(name, factors, before),
  }
}

const repairAfterUndo =
  'Then run a full repair of the keyspace. Until it finishes, reads from the restored replicas can miss data.'

function describeKeyspaceUndo(before: Keyspace, factors: RfByDatacenter): string {
  const replication = getRingReplication(before)
  if (replication?.kind !== 'simple') return describeFactorsUndo(before.name, factors, findRfByDatacenter(before))
  const map = `{'class': 'SimpleStrategy', 'replication_factor': ${replication.rf.total}}`
  return `Finish the repair first, and run ${code(formatAlterKeyspace(before.name, map))} ${repairAfterUndo}`
}

function describeFactorsUndo(name: string, factors: RfByDatacenter, before: RfByDatacenter | undefined): string {
  const unknown = 'Restore the previous replication with ALTER KEYSPACE, and repair the keyspace.'
  if (!before) return unknown
  const statement = code(formatAlterKeyspace(name, formatFactors(before)))
  const restored = [...before]
    .filter(([datacenter, rf]) => rf > (factors.get(datacenter) ?? 0))
    .map(([datacenter, rf]) => `RF ${rf} in datacenter ${datacenter}`)
  if (restored.length > 0) return `To restore ${formatList(restored, 4)}, run ${statement} ${repairAfterUndo}`
  const [raised] = [...factors].find(([datacenter, rf]) => rf > (before.get(datacenter) ?? 0)) ?? []
  if (raised === undefined) return unknown
  return before.get(raised)
    ? `Finish the repair first, so that the old replicas have every write. Then run ${statement}`
    : joinSentences(
        `If clients have used the new replicas in datacenter ${raised},`,
        'first move those clients away and run a full repair of the keyspace.',
        name === authKeyspaceName &&
          `In Cassandra 4.1 and later, you must keep the new replicas as long as ${raised} has nodes in the ring.`,
        `To remove the new replicas, run ${statement}`,
      )
}
