/**
 * What makes a change of replication safe: enough nodes, a repair or a rebuild, steps of 1, and the read level. The
 * plans build their steps from this, and `safety-conditions.ts` words it for those who never run a plan.
 */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { sum, sumBy, unique } from '../collections/lists.ts'
import { getWorkloads } from '../model/client/workload.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../model/cluster/cluster.ts'
import { countAllNodes, lacksDatacenter } from '../model/cluster/exact-counts.ts'
import { type RfByDatacenter, toRingReplication } from '../model/keyspace/plain-factors.ts'
import { findRebuildSource } from '../simulation/recovery/rebuild-source.ts'
import { findAbandonedData } from './abandoned-data.ts'
import { holdsRoles } from './data-risks.ts'
import { findReadSafeguard, type ReadSafeguard } from './read-safeguard.ts'
import { type ClientAccess, getKeyspaceLayout, type ReplicaLayout, withTriedClients } from './replica-layout.ts'

/** A number is the RF of SimpleStrategy. */
export interface ReplicationChange {
  readonly keyspace: string
  /** Undefined for a keyspace that is checked without nodes. */
  readonly cluster: Cluster | undefined
  readonly from: RfByDatacenter | number
  /** The files leave an RF open, and `from` has 1 for it. */
  readonly isRfAssumed?: boolean | undefined
  /** The whole new replication. Datacenters get their new replicas in this order. */
  readonly to: RfByDatacenter | number
  /** The clients have only just got their write level, so it says nothing about where earlier writes are. */
  readonly hasNewWriteLevel?: boolean
  readonly rebuild?: RebuildMethod
  /** The cluster is that after the edit, so it may have clients that only the new replicas can serve. */
  readonly isEdited?: boolean
  /** The keyspace before the edit. By default, it is that of the cluster. */
  readonly original?: Keyspace
}

/**
 * What fills the first replicas of a datacenter: nodetool, or K8ssandra without being asked. The rebuild of a
 * CassandraTask is no choice, because it takes no keyspace (cass-operator: CallDatacenterRebuild).
 */
type RebuildMethod = 'nodetool' | 'operator'

/** One ALTER KEYSPACE statement that adds replicas. With SimpleStrategy, the datacenter is undefined. */
export interface Raise {
  readonly datacenter: string | undefined
  readonly rf: number
  readonly before: RfByDatacenter | number
  readonly after: RfByDatacenter | number
  /** The datacenter has no replicas yet, so a rebuild fills them instead of a repair. */
  readonly isFirst: boolean
}

export interface NodeNeed {
  /** Undefined for the whole cluster. */
  readonly datacenter: string | undefined
  readonly count: number
  /** Undefined if the files may not show all nodes. */
  readonly present: number | undefined
}

export interface ReplicationSafety {
  readonly keyspace: string
  /** Leaves out the datacenters in which the files show enough nodes. */
  readonly nodes: readonly NodeNeed[]
  /** The files may not show every datacenter, and a new strategy takes the data from any that it omits. */
  readonly mayOmitDatacenters: boolean
  readonly repairsFirst: boolean
  /** In the order of the plan. Empty for a change of strategy, which is one statement. */
  readonly raises: readonly Raise[]
  /** Some RF rises by more than 1. In one statement, a quorum could consist of empty replicas. */
  readonly needsSteps: boolean
  /** One statement for several datacenters would need a stronger safeguard. */
  readonly needsOneDatacenterAtATime: boolean
  /** A datacenter that has the data, for the rebuild of first replicas. */
  readonly rebuildSource: string | undefined
  readonly rebuild: RebuildMethod
  /** The datacenters in which an earlier ALTER has left the data. A repair must bring it back before any rebuild. */
  readonly abandonedIn: readonly string[]
  /** The datacenters that lose all their replicas, unless the files show that they do not exist. */
  readonly dropped: readonly string[]
  /** The new strategy may choose other nodes, which a repair must fill. */
  readonly movesReplicas: boolean
  /** Some nodes stop being replicas, and keep their data until a cleanup. */
  readonly needsCleanup: boolean
  readonly reads: ReadSafeguard
  /** The clients whose read level no file shows. The safeguard assumes LOCAL_QUORUM for them. */
  readonly unknownReaders: 'all' | 'some' | 'none'
  /** Logins read this keyspace, at a level that clients cannot choose. */
  readonly holdsRoles: boolean
}

export function assessReplicationChange(change: ReplicationChange): ReplicationSafety {
  const { keyspace, cluster, from, to } = change
  const layout = buildSmallLayout(change)
  const protect = (stages: readonly (RfByDatacenter | number)[]): ReadSafeguard =>
    findReadSafeguard(layout, keyspace, stages)

  const changesStrategy = typeof from !== typeof to
  const movesReplicas = changesStrategy && !keepsPlacement(change, layout)
  const abandonedIn = listAbandonedDatacenters(change)
  const raises = (changesStrategy ? [] : listRaises(from, to)).map(raise =>
    abandonedIn.includes(raise.datacenter!) ? { ...raise, isFirst: false } : raise,
  )
  const lowers = !changesStrategy && listFactors(from).some(([name, rf]) => getRf(to, name) < rf)
  const reads = protect(movesReplicas ? [to] : raises.map(({ after }) => after))

  const datacenters = unique(raises.map(({ datacenter }) => datacenter))
  const isSafeTogether =
    datacenters.length < 2 || JSON.stringify(protect(listJointStages(from, to))) === JSON.stringify(reads)

  // A rebuild copies each range from one replica, and a removed replica may be the only one with some writes.
  const mayLoseWrites = raises.some(({ isFirst }) => isFirst) || movesReplicas || lowers
  const needsEqualReplicas = reads.needsRepairFirst || mayLoseWrites || change.hasNewWriteLevel === true

  return {
    keyspace,
    nodes: listNodeNeeds(change),
    mayOmitDatacenters: changesStrategy && !layout.isComplete,
    repairsFirst: needsEqualReplicas && !hasSingleCopy(change),
    raises,
    needsSteps: raises.length > datacenters.length,
    needsOneDatacenterAtATime: !isSafeTogether,
    rebuildSource:
      typeof from === 'number'
        ? undefined
        : (abandonedIn[0] ?? findRebuildSource(cluster, [from], listDatacentersWithReplicas(cluster, from))),
    abandonedIn,
    rebuild: change.rebuild ?? 'nodetool',
    dropped: changesStrategy ? [] : listDroppedDatacenters(change),
    movesReplicas,
    needsCleanup: changesStrategy ? movesReplicas && !keepsOldReplicas(change, layout) : lowersReplicaCount(change),
    reads,
    unknownReaders: findUnknownReaders(cluster, keyspace),
    holdsRoles: holdsRoles(keyspace, cluster),
  }
}

function listAbandonedDatacenters({ keyspace, cluster, from, original }: ReplicationChange): readonly string[] {
  const history = original ?? cluster?.keyspaces.find(({ name }) => name === keyspace)
  const names = [...((history && findAbandonedData(history))?.factors.keys() ?? [])]
  // A change that starts with replicas there comes before that ALTER.
  return typeof from === 'number' || names.some(name => getRf(from, name) > 0) ? [] : names
}

const maxAssessedRf = 20

/**
 * Assesses RFs that come straight from a file, where a typo can make one a billion. Such an RF is cut short, and keeps
 * only whether it rises or falls, so the result is for advice and not for a plan.
 */
export function assessWrittenChange(change: ReplicationChange): ReplicationSafety {
  const limit = (factors: RfByDatacenter | number, others: RfByDatacenter | number) =>
    listFactors(factors)
      .filter(([, rf]) => rf > maxAssessedRf)
      .reduce((result, [name, rf]) => setRf(result, name, maxAssessedRf + Number(rf > getRf(others, name))), factors)
  return assessReplicationChange({ ...change, from: limit(change.from, change.to), to: limit(change.to, change.from) })
}

const listFactors = (factors: RfByDatacenter | number): readonly (readonly [string | undefined, number])[] =>
  typeof factors === 'number' ? [[undefined, factors]] : [...factors]

const getRf = (factors: RfByDatacenter | number, datacenter: string | undefined): number =>
  listFactors(factors).find(([name]) => name === datacenter)?.[1] ?? 0

const countReplicas = (factors: RfByDatacenter | number): number => sumBy(listFactors(factors), ([, rf]) => rf)

const setRf = (
  factors: RfByDatacenter | number,
  datacenter: string | undefined,
  rf: number,
): RfByDatacenter | number => (typeof factors === 'number' ? rf : new Map([...factors, [datacenter!, rf]]))

/** The first replicas of a datacenter are all empty whatever their number is, so one statement adds them. */
function listRaises(from: RfByDatacenter | number, to: RfByDatacenter | number): readonly Raise[] {
  const raises: Raise[] = []
  for (const [datacenter, target] of listFactors(to)) {
    const current = getRf(from, datacenter)
    for (let rf = current === 0 ? Math.max(target, 1) : current + 1; rf <= target; rf++) {
      const before = raises.at(-1)?.after ?? from
      raises.push({ datacenter, rf, before, after: setRf(before, datacenter, rf), isFirst: current === 0 })
    }
  }
  return raises
}

/** Lists the replications that result if each statement takes the next step in every datacenter. */
function listJointStages(
  from: RfByDatacenter | number,
  to: RfByDatacenter | number,
): readonly (RfByDatacenter | number)[] {
  const next = listRaises(from, to).filter(
    ({ datacenter, rf, isFirst }) => isFirst || rf === getRf(from, datacenter) + 1,
  )
  if (next.length === 0) return []

  const stage = next.reduce((factors, { datacenter, rf }) => setRf(factors, datacenter, rf), from)
  return [stage, ...listJointStages(stage, to)]
}

function listDroppedDatacenters({ cluster, from, to }: ReplicationChange): readonly string[] {
  return listFactors(from).flatMap(([name, rf]) =>
    name && name !== unnamedDatacenter && rf > 0 && getRf(to, name) === 0 && !lacksDatacenter(cluster, name)
      ? name
      : [],
  )
}

function listNodeNeeds({ cluster, from, to }: ReplicationChange): readonly NodeNeed[] {
  return listFactors(to).flatMap(([name, count]) => {
    const datacenter = name === unnamedDatacenter ? undefined : name
    const scope = datacenter === undefined ? cluster : cluster?.datacenters.find(other => other.name === datacenter)
    const shown = scope?.nodes.filter(({ isAssumed }) => !isAssumed).length ?? 0
    const present = countAllNodes(cluster, datacenter)
    return count > Math.max(getRf(from, name), shown, present ?? 0) ? { datacenter, count, present } : []
  })
}

/** Both strategies choose the same nodes in one datacenter, if its racks make no difference and the RF stays. */
function keepsPlacement({ keyspace, cluster, from, to }: ReplicationChange, layout: ReplicaLayout): boolean {
  if (!layout.isComplete || layout.keyspaces.get(keyspace)?.isAssumed !== false) return false
  if (cluster!.datacenters.length > 1 || listFactors(to).length > 1) return false

  const [rf, { length }] = [countReplicas(to), cluster!.nodes]
  const ignoresRacks = layout.isPlacementSameInBothStrategies || rf === 1 || rf === length
  return ignoresRacks && rf === Math.min(countReplicas(from), length)
}

/** A single copy has nothing to be compared with, so `nodetool repair` returns at once. */
const hasSingleCopy = ({ from, isRfAssumed }: ReplicationChange): boolean => countReplicas(from) === 1 && !isRfAssumed

/** Checks that a change of strategy only adds replicas. Both strategies start at the node that owns the token. */
function keepsOldReplicas(change: ReplicationChange, layout: ReplicaLayout): boolean {
  const { keyspace, cluster, from, to } = change
  if (hasSingleCopy(change) && typeof from === 'number') return true
  if (!layout.isComplete || layout.keyspaces.get(keyspace)?.isAssumed !== false) return false

  const isEverywhere = cluster!.datacenters.every(({ name, nodes }) => getRf(to, name) >= nodes.length)
  return isEverywhere || (layout.isPlacementSameInBothStrategies && countReplicas(to) >= countReplicas(from))
}

/** An RF that falls to the number of nodes takes no range from any of them. */
const lowersReplicaCount = ({ cluster, from, to }: ReplicationChange): boolean =>
  listFactors(from).some(([name, rf]) => {
    const present = name === unnamedDatacenter ? undefined : countAllNodes(cluster, name)
    return getRf(to, name) < Math.min(rf, present ?? rf)
  })

/** Lists the datacenters that a replication map gives replicas, without those that certainly have no node. */
export const listDatacentersWithReplicas = (
  cluster: Cluster | undefined,
  factors: RfByDatacenter | number,
): readonly string[] =>
  listFactors(factors).flatMap(([name, rf]) =>
    name !== undefined && rf > 0 && !lacksDatacenter(cluster, name) ? name : [],
  )

export function findUnknownReaders(cluster: Cluster | undefined, name: string): ReplicationSafety['unknownReaders'] {
  if (!cluster) return 'all'
  const keyspace = cluster.keyspaces.find(other => other.name === name)
  const configs = (keyspace ? getWorkloads(withTriedClients(keyspace)) : []).map(({ config }) => config)

  const isOpen = configs.some(
    config => config?.read === undefined || (config.levelsFrom && cluster.mayHaveOtherClients),
  )
  if (!isOpen) return 'none'
  return configs.some(config => config?.read) ? 'some' : 'all'
}

/**
 * Returns the layout of the keyspace with only as many nodes as can matter, so that the time does not grow with the
 * cluster. The nodes that the new replicas need are added, because they come first.
 */
function buildSmallLayout(change: ReplicationChange): ReplicaLayout {
  const { keyspace, cluster, from, to } = change
  const limit = sum([from, to].map(countReplicas))
  const sizes = new Map(cluster?.datacenters.map(({ name, nodes }) => [name as string, Math.min(nodes.length, limit)]))
  for (const [name, rf] of listFactors(to)) {
    const datacenter = name ?? [...sizes.keys()][0] ?? unnamedDatacenter
    const present = name === undefined ? sum([...sizes.values()]) : (sizes.get(name) ?? 0)
    if (rf > present && (!cluster || rf > getRf(from, name)))
      sizes.set(datacenter, (sizes.get(datacenter) ?? 0) + rf - present)
  }

  const nodes = [...sizes].flatMap(([name, length]) =>
    Array.from({ length }, (_, index) => [`${name} ${index}`, name] as const),
  )
  const layout = cluster ? getKeyspaceLayout(cluster, keyspace) : assumeLayout(change)

  // A local level cannot work where there are no replicas yet, and the advice keeps such clients away until there are.
  const isRunning = ({ level, datacenter }: ClientAccess): boolean =>
    !change.isEdited || typeof from === 'number' || !isLocalLevel(level) || getRf(from, datacenter) > 0

  // After an edit, the cluster has the new nodes and clients, but its replication is no longer the old one.
  const keyspaces = [...layout.keyspaces].map(
    ([name, entry]) =>
      [name, { ...entry, reads: entry.reads.filter(isRunning), replication: toRingReplication(from) }] as const,
  )
  return { ...layout, datacenterByNode: new Map(nodes), keyspaces: new Map(keyspaces) }
}

/** Without a cluster, every datacenter with replicas is taken to have clients at LOCAL_QUORUM. */
function assumeLayout({ keyspace, from }: ReplicationChange): Omit<ReplicaLayout, 'datacenterByNode'> {
  const accesses = listFactors(from).flatMap(([datacenter = unnamedDatacenter, rf]) =>
    rf > 0 ? ({ level: 'LOCAL_QUORUM', datacenter, origin: 'assumed' } as const) : [],
  )
  const entry = { replication: toRingReplication(from), isAssumed: false, reads: accesses, writes: accesses }
  return {
    isComplete: false,
    isPlacementSameInBothStrategies: false,
    joiningDatacenters: new Set(),
    keyspaces: new Map([[keyspace, entry]]),
  }
}
