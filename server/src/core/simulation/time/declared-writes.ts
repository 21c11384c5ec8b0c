/** The writes that foretell.yaml declares, and from which datacenters they come once something is lost. */
import { coordinatorsAfter } from '../../analysis/failure/coordinators-after-loss.ts'
import type { Loss } from '../../analysis/network/reachability.ts'
import type { PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import { say } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placedReplication, type Workload, workloadsOf } from '../../model/keyspace/workload.ts'
import { projectCluster } from '../cluster-projection.ts'
import { whereaboutsOf } from '../workload-requests.ts'

export interface DeclaredWrites {
  readonly keyspace: string
  readonly replication: PlacedReplication
  /** Serialized. */
  readonly meanWriteBytes: number
  /** Writes a second that the coordinators of each datacenter take. */
  readonly perSecond: ReadonlyMap<string, number>
}

export interface WritesAfterLoss {
  readonly writes: readonly DeclaredWrites[]
  readonly assuming: readonly string[]
  /** What some workload leaves out of the two numbers that belong together: `meanWriteSize of shop`. */
  readonly missing: readonly string[]
}

/** Clients of a lost datacenter go on from their failover, or stop. */
export function writesAfterLoss(cluster: Cluster, loss: Loss): WritesAfterLoss {
  const writes: DeclaredWrites[] = []
  const missing: string[] = []
  const even = new Set<string>()
  for (const asked of declaredWorkloads(cluster)) {
    const { name } = asked.workload.keyspace
    const { writesPerSecond, meanWriteBytes } = asked.workload.declared!
    if (writesPerSecond === undefined && meanWriteBytes === undefined) continue
    if (writesPerSecond === undefined) missing.push(`writesPerSecond of ${name}`)
    else if (meanWriteBytes === undefined) missing.push(`meanWriteSize of ${name}`)
    else {
      const perSecond = spreadAfterLoss(asked, loss, writesPerSecond)
      if (!isFromOnePlace(perSecond, writesPerSecond)) even.add(name)
      writes.push({ keyspace: name, replication: asked.replication, meanWriteBytes, perSecond })
    }
  }
  const evenly = even.size > 0 && say`Writes to ${[...even]} come evenly from all client datacenters.`
  return { writes, missing, assuming: evenly ? [evenly] : [] }
}

/** Workloads that foretell.yaml declares, of keyspaces whose replication is known. */
export function declaredWorkloads(cluster: Cluster): readonly WorkloadInCluster[] {
  return cluster.keyspaces.flatMap(keyspace => {
    const replication = placedReplication(keyspace)
    if (!replication) return []
    return workloadsOf(keyspace).flatMap(workload => (workload.declared ? [{ cluster, replication, workload }] : []))
  })
}

export interface WorkloadInCluster {
  readonly cluster: Cluster
  readonly replication: PlacedReplication
  readonly workload: Workload
}

/** Requests a second, by the datacenter whose coordinators take them; clients ask alike from each of theirs. */
export function spreadAfterLoss(
  { cluster, replication, workload }: WorkloadInCluster,
  loss: Loss,
  requestsPerSecond: number,
): ReadonlyMap<string, number> {
  const { view } = projectCluster(cluster)
  const isLive = (name: string) => coordinatorsAfter(view, loss, name).length > 0
  const { clients, failover } = whereaboutsOf(cluster, replication, workload)
  const perSecond = new Map<string, number>()
  for (const client of clients) {
    const from = isLive(client) ? client : failover.find(isLive)
    if (from !== undefined) perSecond.set(from, (perSecond.get(from) ?? 0) + requestsPerSecond / clients.length)
  }
  return perSecond
}

/** Nothing is lost and nothing divided: however clients are spread, the answer is the same. */
function isFromOnePlace(perSecond: ReadonlyMap<string, number>, all: number): boolean {
  return perSecond.size === 0 || (perSecond.size === 1 && Math.abs([...perSecond.values()][0]! - all) < all * 1e-6)
}
