/** What the analysis is told of a cluster: its ring, its network and how its coordinators behave. */

import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import type { Network } from '../network/reachability.ts'
import type { ClusterTopology, Partitioner, Replication } from '../ring/cluster-shape.ts'
import type { RingAllocation } from '../ring/drawn-rings.ts'
import type { TokenRing } from '../ring/token-ring.ts'

export interface SimulatedCluster {
  readonly topology: ClusterTopology
  /** Missing when tokens of some owner are not known. */
  readonly ring?: TokenRing
  readonly partitioner: Partitioner
  readonly network?: Network
  readonly version: VersionSeries
  /** `paxos_variant` of the coordinators; v1 when left out. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenters whose nodes are up and hold nothing yet: their copies do not count for reads. */
  readonly joiningDatacenters?: ReadonlySet<string>
  /** How nodes whose tokens are unknown would get them. */
  readonly allocation?: RingAllocation
}

export interface SimulatedKeyspace {
  readonly name: string
  readonly replication: Replication
}
