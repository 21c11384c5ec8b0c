/**
 * Types that specify a cluster for the model check. A generator creates a spec, files for Foretell are rendered from
 * it, and the reference model computes its results from it. Specs are plain data, so a failing case can be shrunk by
 * removing parts.
 */

export type VersionSeries = '3.11' | '4.0' | '4.1' | '5.0' | '6.0'

export interface NodeSpec {
  readonly name: string
  readonly datacenter: string
  readonly rack: string
  readonly address: string
  readonly tokens: readonly bigint[]
  readonly state?: 'new'
}

/** A keyspace, with its options as in the CQL statement: `{ dc1: '3', replication_factor: '2' }`. */
export interface KeyspaceSpec {
  readonly name: string
  readonly strategy: 'NetworkTopologyStrategy' | 'SimpleStrategy'
  readonly options: Readonly<Record<string, string>>
}

/** A peer section of a WireGuard file. */
export interface PeerSpec {
  readonly host: string
  readonly allowedIps: readonly string[]
  readonly hasEndpoint: boolean
}

/** A WireGuard file. `host` is the name of a node, or of a gateway that does not run Cassandra. */
export interface InterfaceSpec {
  readonly host: string
  readonly address: string
  readonly prefixLength: number
  /** `Table = off`: wg-quick adds no route for AllowedIPs. */
  readonly tableOff: boolean
  readonly peers: readonly PeerSpec[]
}

/** ByteOrderedPartitioner tokens are bytes, so the amount of data between two of them is unknown. */
export type Partitioner = 'Murmur3Partitioner' | 'RandomPartitioner' | 'ByteOrderedPartitioner'

export interface ClusterSpec {
  readonly version: VersionSeries
  readonly partitioner: Partitioner
  readonly paxos: 'v1' | 'v2'
  /** Whether the files contain the tokens of the nodes. Otherwise they contain only the number of tokens. */
  readonly tokensKnown: boolean
  readonly joiningDatacenter?: string
  readonly nodes: readonly NodeSpec[]
  readonly keyspaces: readonly KeyspaceSpec[]
  /** Empty if the workspace has no WireGuard files. */
  readonly interfaces: readonly InterfaceSpec[]
  readonly workloads: readonly WorkloadSpec[]
  readonly assertions: readonly AssertionSpec[]
}

/** Reads and writes at one consistency level, and the datacenters that clients fail over to when their own is down. */
export interface WorkloadSpec {
  readonly keyspace: string
  readonly level: Level
  readonly clients: readonly string[]
  readonly failover: readonly string[]
}

export type FailureUnit = 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'

/**
 * An assertion such as `shop QUORUM from dc1 survives any 2 racks and any 1 gateway`. Without `client`, as in `shop
 * survives any 1 node`, it applies to the configured workloads.
 */
export interface AssertionSpec {
  readonly keyspace: string
  readonly operation?: 'lwt' | 'batch'
  readonly client?: { readonly level: Level; readonly clientDatacenter: string }
  /** The units that are all down at the same time. */
  readonly unitCounts: readonly { readonly count: number; readonly unit: FailureUnit }[]
}

export const levels = [
  'ANY',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
  'LOCAL_ONE',
] as const
export type Level = (typeof levels)[number]
export type Operation = 'read' | 'write' | 'lwt' | 'counter' | 'batch' | 'scan'

export interface Request {
  readonly operation: Operation
  readonly level: Level
  /** The commit consistency level of a lightweight transaction. */
  readonly commitLevel?: Level
  readonly clientDatacenter: string
}

export const listDatacenters = (cluster: Pick<ClusterSpec, 'nodes'>): readonly string[] =>
  [...new Set(cluster.nodes.map(node => node.datacenter))].sort()
