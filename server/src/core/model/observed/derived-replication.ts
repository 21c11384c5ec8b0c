/** The replication that the `Owns` column of `nodetool status` or `ring` implies. */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ClusterOutput, NodeRecord } from '../../syntax/saved-output/saved-output.ts'
import { lacksOwners } from '../../syntax/saved-output/status.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { isSettingsOutput } from './identity-keys.ts'

export interface DerivedReplication {
  readonly replication: RingReplication
  /** The number of replicas in all datacenters. */
  readonly total: number
  /** The keyspace that the command line names. Without one, the column is about all user keyspaces. */
  readonly keyspace: string | undefined
  /** Every node of some datacenter owns 100 %, which any higher RF would show too. */
  readonly isLowerBound: boolean
  /** The cluster is nearly empty, and the column fits system_traces, which nodetool shows without user keyspaces. */
  readonly mayBeSystem: boolean
  /** NetworkTopologyStrategy is assumed, but SimpleStrategy can give the same column. */
  readonly mayIgnoreRacks: boolean
}

/** Nodes without user data stay well below this load. */
export const maxSystemBytes = 50 * 2 ** 20

/** Lists the whole outputs whose ownership counts the replicas of user keyspaces. */
export function listOwnershipOutputs({ observed, version }: Cluster): readonly ClusterOutput[] {
  return (observed?.outputs ?? []).filter((output): output is ClusterOutput => {
    if (isSettingsOutput(output) || !output.isOwnershipEffective || output.isIncomplete) return false
    const owners = listOwners(output)
    const isSystem = findSystemKeyspace(output.keyspaceArgument ?? '', version.series) !== undefined
    return !isSystem && owners.length > 0 && owners.every(({ ownership }) => ownership) && !lacksOwners(owners)
  })
}

/** A joining node owns nothing yet. */
export const listOwners = ({ nodes }: ClusterOutput): readonly NodeRecord[] =>
  nodes.filter(({ mode }) => mode !== 'joining')

export const sumOwnership = (records: readonly NodeRecord[]): number =>
  sumBy(records, ({ ownership }) => ownership!.value)

/** Of several outputs, the one with the fewest replicas counts. */
export function deriveReplication(cluster: Cluster): DerivedReplication | undefined {
  return listOwnershipOutputs(cluster)
    .map(deriveFromOutput)
    .sort((a, b) => a.total - b.total)[0]
}

function deriveFromOutput(output: ClusterOutput): DerivedReplication {
  const owners = listOwners(output)
  const total = Math.round(sumOwnership(owners))
  const datacenters = [...groupBy(owners, ({ datacenter }) => datacenter?.value ?? '')]
  const factors = datacenters.map(([name, nodes]) => ({ name, nodes, rf: Math.round(sumOwnership(nodes)) }))
  // SimpleStrategy adds up only over the whole cluster, and ignores racks.
  const isSimple = factors.some(({ nodes, rf }) => lacksOwners(nodes) || !isRackAware(nodes, rf))
  const toFactor = (count: number) => ({ total: count, transient: 0 })
  const rfByDatacenter = new Map(factors.filter(({ rf }) => rf > 0).map(({ name, rf }) => [name, toFactor(rf)]))
  const isNearlyEmpty = owners.every(({ loadBytes = 0 }) => loadBytes < maxSystemBytes)
  return {
    replication: isSimple ? { kind: 'simple', rf: toFactor(total) } : { kind: 'networkTopology', rfByDatacenter },
    total,
    keyspace: output.keyspaceArgument,
    isLowerBound: factors.some(({ nodes, rf }) => rf === nodes.length),
    mayBeSystem: output.keyspaceArgument === undefined && total === 2 && owners.length > 2 && isNearlyEmpty,
    mayIgnoreRacks: !isSimple && !rulesOutSimpleStrategy(owners),
  }
}

/** With enough racks, NetworkTopologyStrategy gives none a second replica. With fewer, it gives each at least one. */
function isRackAware(nodes: readonly NodeRecord[], rf: number): boolean {
  if (nodes.some(({ rack }) => !rack)) return true
  const shares = [...groupBy(nodes, ({ rack }) => rack?.value).values()].map(sumOwnership)
  const rounding = 0.001 * nodes.length
  return shares.every(share => (shares.length >= rf ? share <= 1 + rounding : share >= 1 - rounding))
}

/**
 * With vnodes, SimpleStrategy gives every datacenter or every rack a whole number of replicas only by a rare accident.
 * With evenly spaced single tokens, it often does.
 */
function rulesOutSimpleStrategy(owners: readonly NodeRecord[]): boolean {
  const hasWholeReplicas = (unit: 'datacenter' | 'rack'): boolean => {
    const groups = [...groupBy(owners, node => node[unit]?.value).values()]
    return groups.length > 1 && !groups.some(lacksOwners)
  }
  const hasVnodes = owners.some(({ tokenCount }) => tokenCount?.value !== 1)
  return hasVnodes && (hasWholeReplicas('datacenter') || hasWholeReplicas('rack'))
}
