/** Changes to the replication of keyspaces in a plan: the migration to add, and the ALTER KEYSPACE statement to run. */

import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { type RfByDatacenter, toRingReplication } from '../../model/keyspace/plain-factors.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { adviseOnSimpleResidency, describeResidency, findResidencyBreach } from '../../model/keyspace/residency.ts'
import { formatNetworkTopologyMap } from '../../rules/shared/replication-maps.ts'
import { getEmbedding, getOriginPath } from '../../source/rendered-file.ts'
import { dirName, joinPath } from '../../source/source-file.ts'
import { quoteCqlName } from '../commands/operator-commands.ts'
import type { PlanFileDrafts } from '../edits/file-drafts.ts'
import type { PlanClusterState, PlanStepAction } from '../procedure.ts'
import { findMigrationHeader, findNextMigrationPath } from './migration-files.ts'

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

/** Only a known map shows that a datacenter has no replicas. Any other replication gives undefined, and never 0. */
export function getRfIn(keyspace: Keyspace | undefined, datacenter: string): number | undefined {
  const factors = findRfByDatacenter(keyspace)
  return factors && (factors.get(datacenter) ?? 0)
}

/** Checks whether a known map has replicas in the datacenter. False does not mean that there are none. */
export const isMappedTo = (keyspace: Keyspace | undefined, datacenter: string): boolean =>
  Boolean(getRfIn(keyspace, datacenter))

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
  factorsByName: ReadonlyMap<string, RfByDatacenter | number>,
): void {
  const paths = [...state.snapshot.parsed.keys()]
  for (const [name, factors] of factorsByName) {
    const keyspace = findKeyspace(state.cluster, name)
    // Saved output is no script, so a keyspace that only it has gets no migration.
    if (keyspace?.isObserved || (typeof factors !== 'number' && hasFactors(keyspace, factors))) continue
    const anchor = findAnchorPath(state, keyspace ?? state.cluster.keyspaces.findLast(({ isObserved }) => !isObserved))
    const path = findNextMigrationPath(anchor, paths)
    const text = drafts.read(path) || findMigrationHeader(drafts.read(anchor))
    drafts.write(path, `${text}${formatAlterKeyspace(name, formatReplicationMap(factors))}\n`)
  }
}

/** Returns the script that the migration follows. A statement in a program or a manifest gets scripts next to it. */
function findAnchorPath({ snapshot, cluster }: PlanClusterState, keyspace: Keyspace | undefined): string {
  if (!keyspace || keyspace.stated) return joinPath(dirName(cluster.config.file?.path ?? ''), 'schema.cql')
  const { file } = keyspace.statement
  if (!getEmbedding(file) && snapshot.parsed.has(file.path)) return file.path
  return joinPath(dirName(getOriginPath(keyspace.statement)), 'schema.cql')
}

/** A number is the RF of SimpleStrategy. */
export const formatReplicationMap = (factors: RfByDatacenter | number): string =>
  typeof factors === 'number'
    ? `{'class': 'SimpleStrategy', 'replication_factor': ${factors}}`
    : formatNetworkTopologyMap([...factors].filter(([, rf]) => rf > 0))

export const formatAlterKeyspace = (name: string, map: string): string =>
  `ALTER KEYSPACE ${quoteCqlName(name)} WITH replication = ${map};`

/** Builds the statement that sets a keyspace's replication. A number is the RF of SimpleStrategy. */
export function buildAlterStatement(keyspace: string, factors: RfByDatacenter | number): PlanStepAction {
  const replication = toRingReplication(factors)
  const statement = formatAlterKeyspace(keyspace, formatReplicationMap(factors))
  return { kind: 'cql', statement, alters: { keyspace, replication } }
}

/** Says why a plan must not run these actions, if one gives a keyspace replicas where it must not be stored. */
export function describeResidencyBreach(cluster: Cluster, actions: readonly PlanStepAction[]): string | undefined {
  for (const action of actions) {
    if (action.kind !== 'cql' || action.alters?.replication.kind !== 'networkTopology') continue
    const { keyspace: name, replication } = action.alters
    const keyspace = findKeyspace(cluster, name)
    const factors = [...replication.rfByDatacenter].map(([datacenter, { total }]) => [datacenter, total] as const)
    const breach = findResidencyBreach({ name, cluster }, factors, findRfByDatacenter(keyspace))
    if (!breach) continue
    return joinSentences(
      msg`This plan would add replicas in ${breach.outside}, but ${describeResidency(breach)}.`,
      keyspace?.replication.kind === 'simple' && `${adviseOnSimpleResidency(breach)}.`,
    )
  }
  return undefined
}
