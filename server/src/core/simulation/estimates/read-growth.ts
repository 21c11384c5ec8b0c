/**
 * Estimates how many more reads the remaining nodes serve during a failure, for the workloads that foretell.yaml
 * declares.
 */

import { computeReadLoad } from '../../analysis/estimates/load-redistribution.ts'
import { type Failure, noFailure } from '../../analysis/network/reachability.ts'
import {
  type ConsistencyLevel,
  computeBlockFor,
  isLocalLevel,
  isSerialLevel,
} from '../../analysis/requests/consistency-level.ts'
import { listReplicaDatacenters, type Workload } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { resolveClientDatacenters } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { asGiven } from '../scenario/prepare-cluster.ts'
import { computeRequestRatesByDatacenter, listConfiguredWorkloads, type WorkloadInCluster } from './write-rates.ts'

export interface ReadLoadGrowth {
  readonly keyspace: string
  readonly level: ConsistencyLevel
  readonly datacenter: string
  /** The relative increase in reads: 0.5 means 50% more. */
  readonly growth: number
  /** The share of the workload's reads that such a node serves with all nodes up. */
  readonly shareBefore: number
  /** The nodes that have this increase, either individually or on average (`isMean`). */
  readonly nodes: readonly string[]
  readonly isMean: boolean
}

/** Smaller increases are not worth reporting. */
const minGrowth = 0.05

/**
 * Returns the reads per second that each node serves, by node index. Only workloads that declare a read rate and whose
 * reads stay in one datacenter are counted, so the reads of other workloads are additional. Returns undefined if there
 * is no such workload.
 */
export function computeReadsPerNode(cluster: Cluster, failure: Failure): Float64Array | undefined {
  let total: Float64Array | undefined
  for (const context of listConfiguredWorkloads(cluster)) {
    const use = findReadUse(context.workload)
    const perSecond = context.workload.config?.readsPerSecond
    if (!use || perSecond === undefined || !staysInOneDatacenter(context, use.level)) continue
    const shares = computeReadShares({ ...context, level: use.level }, failure)
    if (!shares) return undefined
    total ??= new Float64Array(shares.reads.length)
    for (const [node, share] of shares.reads.entries()) total[node]! += share * perSecond
  }
  return total
}

const findReadUse = ({ uses }: Workload) =>
  uses.find(({ kinds, level }) => kinds.includes('read') && !isSerialLevel(level))

/**
 * Returns true if the reads stay in one datacenter. Reads at non-local levels go to the nearest replicas first, so they
 * are not spread evenly over several datacenters.
 */
function staysInOneDatacenter({ cluster, replication }: WorkloadInCluster, level: ConsistencyLevel): boolean {
  return isLocalLevel(level) || listReplicaDatacenters(cluster, replication).length === 1
}

/**
 * Finds the nodes with the largest increase, for each declared workload and datacenter. There is no entry if the reads
 * do not increase, or if they fail.
 */
export function computeReadGrowth(cluster: Cluster, failure: Failure): readonly ReadLoadGrowth[] {
  // The growth depends on the number of nodes.
  if (needsAssumedNodes(cluster)) return []
  return listConfiguredWorkloads(cluster).flatMap(context => {
    const use = findReadUse(context.workload)
    return use ? computeWorkloadGrowth({ ...context, level: use.level }, failure) : []
  })
}

interface WorkloadReads extends WorkloadInCluster {
  readonly level: ConsistencyLevel
}

function computeWorkloadGrowth(context: WorkloadReads, failure: Failure): readonly ReadLoadGrowth[] {
  const { cluster, replication, workload, level } = context
  const { simulated } = getClusterAnalysisInput(cluster)
  if (!staysInOneDatacenter(context, level)) return []

  const { clients, failover } = resolveClientDatacenters(cluster, replication, workload)
  const isAvailable = (client: string) => {
    const request = {
      replication,
      operation: 'read',
      level,
      client,
      failover: failover.filter(name => name !== client),
    } as const
    return (
      assessRequest({ basis: asGiven(cluster), failure, onlyCertain: true }, request)?.outcome.verdict === 'survives'
    )
  }
  if (!clients.every(isAvailable)) return []

  const before = computeReadShares(context, noFailure)
  const after = computeReadShares(context, failure)
  if (!before || !after) return []

  return simulated.topology.datacenters.flatMap((datacenter, index) => {
    const remaining = simulated.topology.ownersByDatacenter[index]!.filter(
      node => !failure.hosts.has(node) && before.reads[node]! > 0,
    )
    if (remaining.length === 0) return []

    const growths = remaining.map(node => after.reads[node]! / before.reads[node]! - 1)
    const growth = Math.max(...growths)
    if (growth < minGrowth) return []
    return [
      {
        keyspace: workload.keyspace.name,
        level,
        datacenter,
        growth,
        shareBefore: before.reads[remaining[growths.indexOf(growth)]!]!,
        // The increase is shown with two digits, so nodes that are close to the maximum are listed together.
        nodes: remaining
          .filter((_, i) => growths[i]! > growth * 0.95)
          .map(node => simulated.topology.nodes[node]!.name),
        isMean: after.isMean,
      },
    ]
  })
}

interface ReadShares {
  /** The share of the workload's reads that each node serves. */
  readonly reads: Float64Array
  readonly isMean: boolean
}

function computeReadShares(context: WorkloadReads, failure: Failure): ReadShares | undefined {
  const { cluster, replication, level } = context
  const { topology, ring } = getClusterAnalysisInput(cluster).simulated
  const reads = new Float64Array(topology.nodes.length)
  for (const [clientDatacenter, share] of computeRequestRatesByDatacenter(context, failure, 1)) {
    const shares = ring
      ? computeReadLoad(ring, replication, { level, clientDatacenter, failedNodes: failure.hosts })?.reads
      : estimateMeanShares(context, failure, clientDatacenter)
    if (!shares) return undefined
    for (const node of topology.nodes.keys()) reads[node]! += shares[node]! * share
  }
  return { reads, isMean: ring === undefined }
}

/**
 * Estimates the mean read shares when the tokens are unknown. If the number of racks equals the replication factor, the
 * nodes of a rack share no data. When all failed nodes are in one rack, the load on the other nodes of that rack
 * therefore does not change.
 */
function estimateMeanShares(
  { cluster, replication, level }: WorkloadReads,
  failure: Failure,
  from: string,
): Float64Array {
  const { topology } = getClusterAnalysisInput(cluster).simulated
  const owners = topology.ownersByDatacenter[topology.datacenters.indexOf(from)]!
  const collectRacks = (nodes: readonly number[]) => new Set(nodes.map(node => topology.nodes[node]!.rack))
  const remaining = owners.filter(node => !failure.hosts.has(node))
  const failedRacks = collectRacks(owners.filter(node => failure.hosts.has(node)))
  const rf = replication.kind === 'networkTopology' ? (replication.rfByDatacenter.get(from)?.total ?? 0) : 0
  const losesOneReplica = failedRacks.size === 1 && rf > 1 && collectRacks(owners).size === rf
  const sameRack = new Set(losesOneReplica ? remaining.filter(node => failedRacks.has(topology.nodes[node]!.rack)) : [])
  const normalShare = computeBlockFor(level, replication, from) / owners.length
  const increasedShare = (normalShare * (owners.length - sameRack.size)) / (remaining.length - sameRack.size)
  const reads = new Float64Array(topology.nodes.length)
  for (const node of remaining) reads[node] = sameRack.has(node) ? normalShare : increasedShare
  return reads
}
