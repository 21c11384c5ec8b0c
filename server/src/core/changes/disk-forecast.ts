/**
 * Decides whether the data still fits on the nodes after they join, take over token ranges or get more replicas.
 *
 * Only the load of whole nodes is known, and not the size of each keyspace. The bounds of a forecast are the results if
 * all data is in the keyspace that adds the least to a node, or in the one that adds the most.
 */

import { estimateEffectiveOwnership } from '../analysis/replicas/effective-ownership.ts'
import { createTopology, getReplicationKey, type RingReplication } from '../analysis/ring/cluster-topology.ts'
import { resolveTokenRing } from '../analysis/ring/token-ring.ts'
import { groupBy } from '../collections/group-by.ts'
import { keepBest, sum, sumBy } from '../collections/lists.ts'
import { formatBytes } from '../format/text-format.ts'
import { getRingReplication } from '../model/client/workload.ts'
import type { Cluster, Datacenter } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import type { Node } from '../model/node/node.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { knownValue } from '../source/fact.ts'
import type { ChangedCluster } from './comparison.ts'
import { findDiskBytes, type NodeLoads } from './disk-facts.ts'
import { type BeforeAfter, matchByKeys } from './match-by-keys.ts'

/**
 * From the worst to the best:
 * - `overfull`: even the lower bound does not fit.
 * - `tight`: the lower bound leaves too little room for compaction.
 * - `refused`: cass-operator does not start the scale-down, although the data may fit.
 * - `may-overfill`: the upper bound does not fit.
 * - `undecided`: a number is missing, or the room for compaction depends on the tables.
 * - `fits`: the upper bound leaves room for any compaction.
 */
const verdicts = ['overfull', 'tight', 'refused', 'may-overfill', 'undecided', 'fits'] as const
export type DiskVerdict = (typeof verdicts)[number]

/** A size-tiered compaction needs as much free space as the SSTables that it merges, which can be all of them. */
const safeShare = 0.5
/** The usual limit, between that worst case and the tenth of the disk that leveled compaction needs. */
export const tightShare = 0.7

/** Sizes in bytes. `low` and `high` are the bounds of the load after the change. */
export interface DiskUse {
  readonly load: number
  readonly low: number
  readonly high: number
  /** Undefined if the size of the volume is unknown. */
  readonly disk: number | undefined
}

export interface DiskForecast {
  /** The node in the new revision. */
  readonly node: Node
  readonly datacenter: Datacenter
  readonly verdict: DiskVerdict
  /** Undefined if a load is unknown. */
  readonly use?: DiskUse
}

export type RingChange = Pick<ChangedCluster, 'before' | 'after' | 'nodes' | 'added' | 'removed'>

export function matchNodesByName(before: Cluster, after: Cluster): RingChange {
  const { pairs, added, removed } = matchByKeys(before.nodes, after.nodes, [({ name }) => name])
  return { before, after, nodes: pairs, added, removed }
}

/** Returns the forecast of the worst node of each datacenter in which nodes get more data. */
export const forecastDiskUse = (change: RingChange, loads: NodeLoads): readonly DiskForecast[] =>
  keepWorst(forecastNodes(change, listReplications(change), loads))

/**
 * Like `forecastDiskUse`, but also for the time until the change is complete. Nodes join one at a time and before the
 * replication changes, so the first node of a new rack can get a full copy of the data.
 */
export function forecastPeakUse(change: RingChange, loads: NodeLoads): readonly DiskForecast[] {
  const replications = listReplications(change)
  const present = replications.map(({ before }) => ({ before, after: before }))
  const getRack = ({ location }: Node) =>
    [location.datacenter, location.rack].map(fact => knownValue<string>(fact)).join('\n')
  // If nodes also leave, the order is unknown.
  const racks = change.removed.length > 0 ? [] : [...groupBy(change.added, getRack).values()]
  return keepWorst([
    ...forecastNodes(change, replications, loads),
    ...racks.flatMap(nodes =>
      forecastNodes({ ...change, added: nodes.slice(0, 1) }, present, loads).filter(({ node }) => node === nodes[0]),
    ),
  ])
}

function keepWorst(forecasts: readonly DiskForecast[]): readonly DiskForecast[] {
  const getFill = ({ use }: DiskForecast) => (use ? use.high / (use.disk ?? 1) : 1)
  return [...groupBy(forecasts, ({ datacenter }) => datacenter).values()].flatMap(group =>
    keepBest(group, ({ verdict }) => -verdicts.indexOf(verdict), getFill).slice(0, 1),
  )
}

function forecastNodes(
  change: RingChange,
  replications: readonly BeforeAfter<RingReplication>[],
  loads: NodeLoads,
): readonly DiskForecast[] {
  const shares = listKeyspaceShares(change, replications)
  const oldNodes = new Map(change.nodes.map(({ before, after }) => [after, before]))
  const isComplete = isClusterComplete(change.before)
  const present = listPresentUse(change.before, loads)
  // Where a node has outgrown its claim, the claim of a new node is no limit either.
  const unboundedLoad = Math.max(0, ...present.map(({ load, disk }) => (disk === undefined ? load : 0)))

  return change.after.datacenters.flatMap(datacenter => {
    const sources = listSources(change.before, datacenter, shares, loads)
    const leavingLoad = findLoadToAbsorb(change, datacenter, loads)
    const fills = present.map(({ name, load, disk }) => (disk && name === datacenter.name ? load / disk : 0))

    return datacenter.nodes.flatMap((node): readonly DiskForecast[] => {
      const old = oldNodes.get(node)
      const getOldShare = ({ before }: KeyspaceShare) => (old && before.get(old)) ?? 0
      const getGain = (share: KeyspaceShare) => (share.after.get(node) ?? 0) - getOldShare(share)
      if (shares.every(share => getGain(share) <= 1e-9)) return []

      // A node without replicas is empty.
      const load = (old && loads.get(old.name)) ?? (shares.some(getOldShare) ? undefined : 0)
      if (load === undefined || !sources || !isComplete) return [{ node, datacenter, verdict: 'undecided' }]

      // The size of each keyspace is unknown. So each source datacenter gives one gain per keyspace, as if that
      // keyspace made up all of its load. The smallest and the largest of these are the bounds of the forecast.
      const gains = sources.map(sizes => sizes.map(({ share, bytes }) => bytes * getGain(share)))
      const addGains = (pick: typeof Math.min) => Math.round(load + sumBy(gains, values => pick(...values)))
      const disk = findDiskBytes(node, datacenter, old ? load : unboundedLoad)
      const use = { load, disk, low: addGains(Math.min), high: addGains(Math.max) }

      // A new node that is no fuller than its neighbors are today makes nothing worse.
      const isRelief = !old && disk !== undefined && use.high / disk <= Math.min(1, Math.max(0, ...fills))
      return [{ node, datacenter, verdict: isRelief ? 'fits' : judgeDiskUse(use, leavingLoad), use }]
    })
  })
}

/** Lists the datacenter, the load and the volume of each node. */
const listPresentUse = ({ datacenters }: Cluster, loads: NodeLoads) =>
  datacenters.flatMap(datacenter =>
    datacenter.nodes.map(node => {
      const load = loads.get(node.name) ?? 0
      return { name: datacenter.name, load, disk: findDiskBytes(node, datacenter, load) }
    }),
  )

function judgeDiskUse({ load, low, high, disk }: DiskUse, leavingLoad: number): DiskVerdict {
  if (disk === undefined) return 'undecided'
  if (low > disk) return 'overfull'
  if (low > disk * tightShare) return 'tight'
  if (load + leavingLoad > disk) return 'refused'
  if (high > disk) return 'may-overfill'
  return high > disk * safeShare ? 'undecided' : 'fits'
}

/** cass-operator needs room on every pod for all data of the one that leaves (EnsurePodsCanAbsorbDecommData). */
function findLoadToAbsorb({ removed }: RingChange, { name }: Datacenter, loads: NodeLoads): number {
  const leaving = removed.filter(({ deployed }) => deployed?.operator?.datacenter === name)
  return Math.max(0, ...leaving.map(node => loads.get(node.name) ?? 0))
}

/** The share of a keyspace, from 0 to 1, that each node of a revision replicates. */
type KeyspaceShare = BeforeAfter<ReadonlyMap<Node, number>>

/** The size of one replica of a keyspace, if it alone made up the load of a datacenter. */
interface KeyspaceSize {
  readonly share: KeyspaceShare
  readonly bytes: number
}

/**
 * Lists the datacenters whose load tells the size of the keyspaces in `target`: the target itself, and for a keyspace
 * that is new there, the first one that has it. Returns undefined if one of these loads is unknown.
 */
function listSources(
  { datacenters }: Cluster,
  target: Datacenter,
  shares: readonly KeyspaceShare[],
  loads: NodeLoads,
): readonly (readonly KeyspaceSize[])[] | undefined {
  const countReplicas = (share: KeyspaceShare['before'], { nodes }: Datacenter) =>
    sumBy(nodes, node => share.get(node) ?? 0)
  const candidates = [...datacenters.filter(({ name }) => name === target.name), ...datacenters]
  const bySource = groupBy(
    shares.filter(({ after }) => countReplicas(after, target) > 0),
    ({ before }) => candidates.find(datacenter => countReplicas(before, datacenter) > 0),
  )
  const sources: (readonly KeyspaceSize[])[] = []
  for (const [source, measured] of bySource) {
    if (!source) continue
    const nodeLoads = source.nodes.map(({ name }) => loads.get(name))
    if (!nodeLoads.every(load => load !== undefined)) return undefined
    sources.push(
      shares.flatMap(share => {
        const replicas = countReplicas(share.before, source)
        return replicas > 0 ? { share, bytes: measured.includes(share) ? sum(nodeLoads) / replicas : 0 } : []
      }),
    )
  }
  return sources
}

function listKeyspaceShares(
  change: RingChange,
  replications: readonly BeforeAfter<RingReplication>[],
): readonly KeyspaceShare[] {
  const before = projectNodes(change.before, [...change.nodes.map(pair => pair.before), ...change.removed])
  const after = projectNodes(change.after, [...change.nodes.map(pair => pair.after), ...change.added])
  // Exact shares on one side and even shares on the other would differ although nothing moves.
  const hasTokens = before.ring !== undefined && after.ring !== undefined
  const estimate = ({ nodes, topology, ring }: typeof before, replication: RingReplication) => {
    const ownership = estimateEffectiveOwnership(hasTokens && ring ? { topology, ring } : { topology }, replication)
    return new Map(nodes.map((node, index) => [node, ownership[index]!]))
  }
  return replications.map(replication => ({
    before: estimate(before, replication.before),
    after: estimate(after, replication.after),
  }))
}

/** Leaves out the other nodes of the cluster, such as a removed node that saved output still lists. */
function projectNodes(cluster: Cluster, members: readonly Node[]) {
  const { nodes, topology: all, simulated } = getClusterAnalysisInput(cluster)
  const memberSet = new Set(members)
  if (nodes.every(node => memberSet.has(node))) return { nodes, topology: all, ring: simulated.ring }
  const topology = createTopology(all.nodes.filter((_, index) => memberSet.has(nodes[index]!)))
  const resolved = resolveTokenRing(topology, simulated.partitioner)
  const ring = resolved.kind === 'ring' ? resolved.ring : undefined
  return { nodes: nodes.filter(node => memberSet.has(node)), topology, ring }
}

/** Lists the distinct replications of the existing data. RF 1 and RF 3 stand for what the files do not show. */
function listReplications({ before, after }: RingChange): readonly BeforeAfter<RingReplication>[] {
  const edited = new Map(after.keyspaces.map(keyspace => [keyspace.name, getRingReplication(keyspace)]))
  const keyspaces = before.keyspaces.filter(({ isSystem }) => !isSystem)
  const known = keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    return replication ? { before: replication, after: edited.get(keyspace.name) ?? replication } : []
  })
  const isExact = known.length > 0 && known.length === keyspaces.length && isClusterComplete(before)
  const assumed = (isExact ? [] : [1, 3]).map(total => {
    const rfByDatacenter = new Map(before.datacenters.map(({ name }) => [name, { total, transient: 0 }]))
    const replication: RingReplication = { kind: 'networkTopology', rfByDatacenter }
    return { before: replication, after: replication }
  })
  const getKey = (pair: BeforeAfter<RingReplication>) => [pair.before, pair.after].map(getReplicationKey).join('\n')
  return [...new Map([...known, ...assumed].map(pair => [getKey(pair), pair])).values()]
}

const consequences: Partial<Record<DiskVerdict, string>> = {
  overfull: 'The disk will be full before the node has all its data',
  tight: `Above ${tightShare * 100} %, compaction may run out of space`,
  refused: 'The operator will not scale down unless each pod has free space for all data of the pod that leaves',
  undecided: 'Size-tiered compaction may need as much free space as the largest table',
}

/** Returns a size of volume that leaves room for compaction, rounded up to two significant digits of GiB. */
export function computeNeededBytes({ high }: DiskUse): number {
  const gibibytes = high / tightShare / 2 ** 30
  const step = 10 ** Math.max(0, Math.floor(Math.log10(gibibytes)) - 1)
  return Math.ceil(gibibytes / step) * step * 2 ** 30
}

/** Describes the numbers of a forecast and what follows from them, in full sentences. */
export const describeDiskUse = (forecast: DiskForecast, use: DiskUse): string =>
  `${listDiskUseSentences(forecast, use, `Node ${forecast.node.name}`).join('. ')}.`

/** Returns sentences without their periods. */
export function listDiskUseSentences({ verdict }: DiskForecast, use: DiskUse, subject: string): readonly string[] {
  const { load, low, high, disk } = use
  const formatRange = (format: (bytes: number) => string) => {
    if (format(low) === format(high)) return `about ${format(low)}`
    if (load > 0 && format(low) === format(load)) return `as much as ${format(high)}`
    return low === 0 ? `up to ${format(high)}` : `between ${format(low)} and ${format(high)}`
  }
  const growth = `${subject} will ${load === 0 ? 'get' : `grow from ${formatBytes(Math.round(load))} to`} ${formatRange(formatBytes)}`
  if (disk === undefined) return [growth, `Its volume should have at least ${formatBytes(computeNeededBytes(use))}`]
  const formatShare = (bytes: number) => `${Math.round((100 * bytes) / disk)} %`
  return [
    `${growth}, which is ${formatRange(formatShare)} of its ${formatBytes(disk)} volume`,
    formatShare(low) !== formatShare(high) && 'That depends on the size of each keyspace',
    consequences[verdict],
  ].flatMap(sentence => sentence || [])
}
