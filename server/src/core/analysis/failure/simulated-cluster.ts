/** The cluster as input to the analysis: its topology, token ring, network and coordinator settings. */

import { memoize } from '../../cache/memoize.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { NetworkModel, RouteDoubt } from '../network/reachability.ts'
import type { TopologyChange } from '../replicas/pending-ranges.ts'
import type { ClusterTopology, Partitioner, Replication } from '../ring/cluster-topology.ts'
import type { RingAllocation } from '../ring/sampled-rings.ts'
import type { TokenRing } from '../ring/token-ring.ts'

export interface SimulatedCluster {
  readonly topology: ClusterTopology
  /** Missing if the tokens of some token owner are unknown. */
  readonly ring?: TokenRing
  /** Ranges that are too narrow to hold a key do not count. Set for the ring of a running cluster. */
  readonly ignoresNarrowRanges?: boolean
  readonly partitioner: Partitioner
  readonly network?: NetworkModel
  readonly version: VersionSeries
  /** `paxos_variant` of the coordinators. Defaults to v1. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenters whose nodes are up but have no data yet. */
  readonly joiningDatacenters?: ReadonlySet<string>
  /** The nodes that are joining, leaving or moving. Missing if there are none. */
  readonly topologyChanges?: readonly TopologyChange[]
  /** The allocation method for nodes whose tokens are unknown. */
  readonly allocation?: RingAllocation
}

/** Returns the cluster as if every node that is up could reach every other. */
export const omitNetwork = memoize((cluster: SimulatedCluster): SimulatedCluster => {
  const { network, ...fullyConnected } = cluster
  return network ? fullyConnected : cluster
})

/** Returns the cluster as if no write waited for a pending replica. */
export const omitTopologyChanges = memoize((cluster: SimulatedCluster): SimulatedCluster => {
  const { topologyChanges, ...settled } = cluster
  return topologyChanges ? settled : cluster
})

export interface SimulatedKeyspace {
  readonly name: string
  readonly replication: Replication
}

/** Lists the cluster as it is if each of the doubts about its routes comes true. The last is the worst. */
export const listDoubtedClusters = memoize(
  (cluster: SimulatedCluster): readonly { readonly kind: RouteDoubt['kind']; readonly cluster: SimulatedCluster }[] =>
    cluster.network?.doubts?.map(({ kind, routes }) => {
      const { doubts: _, ...network } = cluster.network!
      return { kind, cluster: { ...cluster, network: { ...network, routes } } }
    }) ?? [],
)
