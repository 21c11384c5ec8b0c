/** How many more reads the nodes that are left answer, for the clients that foretell.yaml declares. */
import { type Loss, nothingLost } from '../../analysis/network/reachability.ts'
import { blockFor, type ConsistencyLevel, isLocal, isSerial } from '../../analysis/requests/consistency-level.ts'
import { readLoad } from '../../analysis/time/load-after-loss.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Workload } from '../../model/keyspace/workload.ts'
import { projectCluster } from '../cluster-projection.ts'
import { requestAfter } from '../request-after-loss.ts'
import { datacentersWithCopies, whereaboutsOf } from '../workload-requests.ts'
import { declaredWorkloads, spreadAfterLoss, type WorkloadInCluster } from './declared-writes.ts'

export interface ReadGrowth {
  readonly keyspace: string
  readonly level: ConsistencyLevel
  readonly datacenter: string
  /** More reads than before: 0.5 is half as many again. */
  readonly growth: number
  /** Of all reads of the workload, those that such a node answers with nothing lost. */
  readonly shareBefore: number
  /** Nodes that it is so for, each or in the mean. */
  readonly nodes: readonly string[]
  readonly isMean: boolean
}

/** Under this much nobody notices. */
const leastGrowth = 0.05

/**
 * Reads a second that each node answers, by node index: of all workloads that say how many they ask, and whose reads
 * stay in one datacenter. Undefined where none does. What others ask comes on top.
 */
export function readsPerNode(cluster: Cluster, loss: Loss): Float64Array | undefined {
  let total: Float64Array | undefined
  for (const asked of declaredWorkloads(cluster)) {
    const use = readUse(asked.workload)
    const perSecond = asked.workload.declared?.readsPerSecond
    if (!use || perSecond === undefined || !staysInOnePlace(asked, use.level)) continue
    const own = readsByNode({ ...asked, level: use.level }, loss)
    if (!own) return undefined
    total ??= new Float64Array(own.reads.length)
    for (const [node, share] of own.reads.entries()) total[node]! += share * perSecond
  }
  return total
}

const readUse = ({ uses }: Workload) => uses.find(({ kinds, level }) => kinds.includes('read') && !isSerial(level))

/** Reads at other levels go to the nearest replicas first: they are not spread evenly over several datacenters. */
function staysInOnePlace({ cluster, replication }: WorkloadInCluster, level: ConsistencyLevel): boolean {
  return isLocal(level) || datacentersWithCopies(cluster, replication).length === 1
}

/** For each declared use and datacenter the nodes with most to add; none where nothing is added, or reads stop. */
export function readGrowth(cluster: Cluster, loss: Loss): readonly ReadGrowth[] {
  return declaredWorkloads(cluster).flatMap(asked => {
    const use = readUse(asked.workload)
    return use ? growthOf({ ...asked, level: use.level }, loss) : []
  })
}

interface DeclaredReads extends WorkloadInCluster {
  readonly level: ConsistencyLevel
}

function growthOf(asked: DeclaredReads, loss: Loss): readonly ReadGrowth[] {
  const { cluster, replication, workload, level } = asked
  const { view } = projectCluster(cluster)
  if (!staysInOnePlace(asked, level)) return []
  const { clients, failover } = whereaboutsOf(cluster, replication, workload)
  const isServed = (client: string) => {
    const request = { operation: 'read', level, client, failover: failover.filter(name => name !== client) } as const
    return requestAfter({ projection: projectCluster(cluster), replication, request }, loss).kind === 'served'
  }
  if (!clients.every(isServed)) return []
  const before = readsByNode(asked, nothingLost)
  const after = readsByNode(asked, loss)
  if (!before || !after) return []
  return view.shape.datacenters.flatMap((datacenter, index) => {
    const left = view.shape.ownersOfDatacenter[index]!.filter(node => !loss.hosts.has(node) && before.reads[node]! > 0)
    if (left.length === 0) return []
    const growths = left.map(node => after.reads[node]! / before.reads[node]! - 1)
    const growth = Math.max(...growths)
    if (growth < leastGrowth) return []
    return [
      {
        keyspace: workload.keyspace.name,
        level,
        datacenter,
        growth,
        shareBefore: before.reads[left[growths.indexOf(growth)]!]!,
        // Two digits are told: who is near enough is said in one breath.
        nodes: left.filter((_, at) => growths[at]! > growth * 0.95).map(node => view.shape.nodes[node]!.name),
        isMean: after.isMean,
      },
    ]
  })
}

interface ReadsByNode {
  /** Share of all reads of the workload that each node answers. */
  readonly reads: Float64Array
  readonly isMean: boolean
}

function readsByNode(asked: DeclaredReads, loss: Loss): ReadsByNode | undefined {
  const { cluster, replication, level } = asked
  const { shape, ring } = projectCluster(cluster).view
  const reads = new Float64Array(shape.nodes.length)
  for (const [from, share] of spreadAfterLoss(asked, loss, 1)) {
    const own = ring
      ? readLoad(ring, replication, { level, from, lost: loss.hosts })?.reads
      : meanReads(asked, loss, from)
    if (!own) return undefined
    for (const node of shape.nodes.keys()) reads[node]! += own[node]! * share
  }
  return { reads, isMean: ring === undefined }
}

/**
 * Without tokens. With as many racks as copies the nodes of a rack share no data: where all that is lost lies in one
 * rack, its other nodes answer what they did.
 */
function meanReads({ cluster, replication, level }: DeclaredReads, loss: Loss, from: string): Float64Array {
  const { shape } = projectCluster(cluster).view
  const owners = shape.ownersOfDatacenter[shape.datacenters.indexOf(from)]!
  const racksOf = (nodes: readonly number[]) => new Set(nodes.map(node => shape.nodes[node]!.rack))
  const left = owners.filter(node => !loss.hosts.has(node))
  const hit = racksOf(owners.filter(node => loss.hosts.has(node)))
  const copies = replication.kind === 'networkTopology' ? (replication.factors.get(from)?.all ?? 0) : 0
  const isOneCopy = hit.size === 1 && copies > 1 && racksOf(owners).size === copies
  const mates = new Set(isOneCopy ? left.filter(node => hit.has(shape.nodes[node]!.rack)) : [])
  const usual = blockFor(level, replication, from) / owners.length
  const grown = (usual * (owners.length - mates.size)) / (left.length - mates.size)
  const reads = new Float64Array(shape.nodes.length)
  for (const node of left) reads[node] = mates.has(node) ? usual : grown
  return reads
}
