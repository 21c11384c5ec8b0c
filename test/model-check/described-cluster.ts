/**
 * A cluster as the model knows it: what a generator draws, what is written into files for the product, and what the
 * model computes from. Plain data, so that a difference can be made smaller by leaving things out.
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

/** A keyspace as its statement has it: `{ dc1: '3', replication_factor: '2' }`. */
export interface KeyspaceSpec {
  readonly name: string
  readonly strategy: 'NetworkTopologyStrategy' | 'SimpleStrategy'
  readonly options: Readonly<Record<string, string>>
}

/** What a WireGuard file says of one peer. */
export interface PeerSpec {
  readonly host: string
  readonly allowedIps: readonly string[]
  readonly hasEndpoint: boolean
}

/** One WireGuard file: of a node, by its name, or of a gateway that runs no Cassandra. */
export interface InterfaceSpec {
  readonly host: string
  readonly address: string
  readonly prefixLength: number
  /** `Table = off`: wg-quick adds no route for AllowedIPs. */
  readonly tableOff: boolean
  readonly peers: readonly PeerSpec[]
}

/** Tokens of the last are bytes, and nobody knows how much lies between two of them. */
export type Partitioner = 'Murmur3Partitioner' | 'RandomPartitioner' | 'ByteOrderedPartitioner'

export interface ClusterSpec {
  readonly version: VersionSeries
  readonly partitioner: Partitioner
  readonly paxos: 'v1' | 'v2'
  /** Whether the files say which tokens the nodes have; else only how many. */
  readonly tokensKnown: boolean
  readonly joiningDatacenter?: string
  readonly nodes: readonly NodeSpec[]
  readonly keyspaces: readonly KeyspaceSpec[]
  /** Empty: no WireGuard file anywhere. */
  readonly interfaces: readonly InterfaceSpec[]
  readonly workloads: readonly WorkloadSpec[]
  readonly assertions: readonly AssertionSpec[]
}

/** Reads and writes at one level, and where clients go when their datacenter is lost. */
export interface WorkloadSpec {
  readonly keyspace: string
  readonly level: Level
  readonly clients: readonly string[]
  readonly failover: readonly string[]
}

export type FailureUnit = 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'

/** `shop QUORUM from dc1 survives any 2 racks and any 1 gateway`; `shop survives any 1 node`: as declared. */
export interface AssertionSpec {
  readonly keyspace: string
  readonly operation?: 'lwt' | 'batch'
  readonly client?: { readonly level: Level; readonly clientDatacenter: string }
  /** All of them together. */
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
  /** Of a lightweight transaction. */
  readonly commitLevel?: Level
  readonly clientDatacenter: string
}

export const listDatacenters = (cluster: Pick<ClusterSpec, 'nodes'>): readonly string[] =>
  [...new Set(cluster.nodes.map(node => node.datacenter))].sort()
