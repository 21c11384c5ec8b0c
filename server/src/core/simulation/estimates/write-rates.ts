/**
 * Computes the write rates that foretell.yaml declares, by the datacenter that coordinates the writes during a failure.
 */
import { getLiveCoordinators } from '../../analysis/failure/live-coordinators.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { msg } from '../../format/message-template.ts'
import { getRingReplication, getWorkloads, type Workload } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { resolveClientDatacenters } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'

export interface KeyspaceWriteRates {
  readonly keyspace: string
  readonly replication: RingReplication
  /** The mean serialized size of a write. */
  readonly meanWriteBytes: number
  /** Writes per second, by the datacenter whose coordinators receive them. */
  readonly perSecond: ReadonlyMap<string, number>
}

export interface WriteRates {
  readonly writes: readonly KeyspaceWriteRates[]
  readonly assuming: readonly string[]
  /** Describes each of writesPerSecond and meanWriteSize that a workload omits although it declares the other. */
  readonly missing: readonly string[]
}

/**
 * Computes the write rates during a failure. Clients of a failed datacenter move to their failover datacenter, or stop
 * writing.
 */
export function computeWriteRates(cluster: Cluster, failure: Failure): WriteRates {
  const writes: KeyspaceWriteRates[] = []
  const missing: string[] = []
  const evenlySpread = new Set<string>()
  for (const context of listConfiguredWorkloads(cluster)) {
    const { name } = context.workload.keyspace
    const { writesPerSecond, meanWriteBytes } = context.workload.config!
    if (writesPerSecond === undefined && meanWriteBytes === undefined) continue
    if (writesPerSecond === undefined) missing.push(`writesPerSecond for keyspace ${name} (foretell.yaml)`)
    else if (meanWriteBytes === undefined) missing.push(`meanWriteSize for keyspace ${name} (foretell.yaml)`)
    else {
      const perSecond = computeRequestRatesByDatacenter(context, failure, writesPerSecond)
      if (!isUndivided(perSecond, writesPerSecond)) evenlySpread.add(name)
      writes.push({ keyspace: name, replication: context.replication, meanWriteBytes, perSecond })
    }
  }
  const assumption =
    evenlySpread.size > 0 &&
    msg`Writes to [keyspace|keyspaces] ${[...evenlySpread]} come evenly from all client datacenters.`
  return { writes, missing, assuming: assumption ? [assumption] : [] }
}

/** Lists the workloads that foretell.yaml declares for keyspaces whose replication is known. */
export function listConfiguredWorkloads(cluster: Cluster): readonly WorkloadInCluster[] {
  return cluster.keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    if (!replication) return []
    return getWorkloads(keyspace).flatMap(workload => (workload.config ? [{ cluster, replication, workload }] : []))
  })
}

export interface WorkloadInCluster {
  readonly cluster: Cluster
  readonly replication: RingReplication
  readonly workload: Workload
}

/** Returns requests per second by coordinating datacenter. Each client datacenter is assumed to send an equal share. */
export function computeRequestRatesByDatacenter(
  { cluster, replication, workload }: WorkloadInCluster,
  failure: Failure,
  requestsPerSecond: number,
): ReadonlyMap<string, number> {
  const { simulated } = getClusterAnalysisInput(cluster)
  const isLive = (name: string) => getLiveCoordinators(simulated, failure, name).length > 0
  const { clients, failover } = resolveClientDatacenters(cluster, replication, workload)
  const perSecond = new Map<string, number>()
  for (const client of clients) {
    const coordinating = isLive(client) ? client : failover.find(isLive)
    if (coordinating !== undefined)
      perSecond.set(coordinating, (perSecond.get(coordinating) ?? 0) + requestsPerSecond / clients.length)
  }
  return perSecond
}

/**
 * Returns true if one datacenter receives all of the requests, or none receives any. The distribution of the clients
 * then does not affect the result.
 */
function isUndivided(perSecond: ReadonlyMap<string, number>, total: number): boolean {
  return perSecond.size === 0 || (perSecond.size === 1 && Math.abs([...perSecond.values()][0]! - total) < total * 1e-6)
}
