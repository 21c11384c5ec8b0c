/**
 * What a finding is about: the model's own objects, and one object for each thing that the model keeps no object for.
 * Things are compared by identity: two clusters may both have a datacenter `dc1`, and what is found of one says nothing
 * of the other.
 */

import { memoize, memoizeByKey, memoizeWithKey } from '../cache/memo.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../syntax/wireguard/file.ts'
import type { Cluster, Datacenter, Keyspace, Rack, Table } from './cluster/cluster.ts'
import type { MeshHost, MeshInterface } from './mesh/mesh.ts'
import type { Node } from './node/node.ts'

export type Entity =
  | Cluster
  | Datacenter
  | Rack
  | Node
  | Keyspace
  | MeshHost
  | MissingEntity
  | TableEntity
  | WorkloadEntity
  | SettingEntity
  | FileEntity
  | TunnelEntity
  | PeerEntity
  | PrefixEntity
  | LocationEntity
  | AddressEntity
  | StatementEntity

/** A name that is written somewhere and that nothing in the cluster has. It is of the kind that it would be. */
export interface MissingEntity {
  readonly kind: 'missing'
  readonly expectedKind: 'datacenter' | 'rack' | 'node' | 'keyspace' | 'tunnel' | 'gateway'
  readonly name: string
  /** Undefined where the name stands in a file that is for no known cluster. */
  readonly cluster: Cluster | undefined
}

export interface TableEntity {
  readonly kind: 'table'
  readonly keyspace: Keyspace
  readonly table: Table
}

/** How clients use a keyspace: all its workloads together. */
export interface WorkloadEntity {
  readonly kind: 'use'
  readonly keyspace: Keyspace
}

/** A setting where it is written; nodes that share a file share it. Of a node without the file, the node's own. */
export interface SettingEntity {
  readonly kind: 'setting'
  readonly owner: Node | ParsedFile
  /** Dotted where it is nested, as in its file. */
  readonly name: string
}

/** A statement of a schema by its words: `create table users`. */
export interface StatementEntity {
  readonly kind: 'statement'
  readonly file: ParsedFile
  readonly name: string
}

export const statementEntity: (file: ParsedFile, name: string) => StatementEntity = memoizeByKey((file, name) => ({
  kind: 'statement',
  file,
  name,
}))

export interface FileEntity {
  readonly kind: 'file'
  readonly file: SourceFile
}

export interface TunnelEntity {
  readonly kind: 'tunnel'
  readonly hosts: readonly [HostEntity, HostEntity]
}
/** The Cassandra node, else the machine that only has WireGuard files. */
export type HostEntity = Node | MeshHost

export interface PeerEntity {
  readonly kind: 'peer'
  readonly peer: WireGuardPeer
  readonly file: ParsedWireGuard
}

export interface PrefixEntity {
  readonly kind: 'prefix'
  readonly file: ParsedWireGuard
  /** `10.0.0.0/24`. */
  readonly text: string
}

/**
 * Where a node says it is, or where a file puts its nodes. Rules about a node or a file know no cluster: which
 * datacenter or rack that is becomes known when all findings are together.
 */
export interface LocationEntity {
  readonly kind: 'location'
  readonly owner: Node | FileEntity
  readonly part: 'datacenter' | 'rack'
}

/** An address of a node, wherever it is written. */
export interface AddressEntity {
  readonly kind: 'address'
  readonly cluster: Cluster
  readonly text: string
}

export const addressEntity: (cluster: Cluster, text: string) => AddressEntity = memoizeByKey((cluster, text) => ({
  kind: 'address',
  cluster,
  text,
}))

export const nodeSettingEntity = (node: Node, name: string): SettingEntity => settingEntity(node.yaml ?? node, name)

export const settingEntity: (owner: Node | ParsedFile, name: string) => SettingEntity = memoizeByKey((owner, name) => ({
  kind: 'setting',
  owner,
  name,
}))

export const fileEntity: (file: SourceFile) => FileEntity = memoize(file => ({ kind: 'file', file }))

const getTableInterner = memoize((keyspace: Keyspace) =>
  memoize((table: Table): TableEntity => ({ kind: 'table', keyspace, table })),
)
export const tableEntity = (keyspace: Keyspace, table: Table): TableEntity => getTableInterner(keyspace)(table)

export const workloadEntity: (keyspace: Keyspace) => WorkloadEntity = memoize(keyspace => ({ kind: 'use', keyspace }))

export const peerEntity = (file: ParsedWireGuard, peer: WireGuardPeer): PeerEntity => getPeerInterner(file)(peer)
const getPeerInterner = memoize((file: ParsedWireGuard) =>
  memoize((peer: WireGuardPeer): PeerEntity => ({ kind: 'peer', peer, file })),
)

export const prefixEntity: (file: ParsedWireGuard, text: string) => PrefixEntity = memoizeByKey((file, text) => ({
  kind: 'prefix',
  file,
  text,
}))

export const datacenterLocationEntity: (owner: Node | FileEntity) => LocationEntity = memoize(owner => ({
  kind: 'location',
  owner,
  part: 'datacenter',
}))
export const rackLocationEntity: (owner: Node | FileEntity) => LocationEntity = memoize(owner => ({
  kind: 'location',
  owner,
  part: 'rack',
}))

const getTunnelCache = memoize((_host: HostEntity) => new WeakMap<HostEntity, TunnelEntity>())

/** The same for both orders. */
export function tunnelEntity(a: HostEntity, b: HostEntity): TunnelEntity {
  const cached = getTunnelCache(a).get(b) ?? getTunnelCache(b).get(a)
  if (cached) return cached
  const tunnel: TunnelEntity = { kind: 'tunnel', hosts: [a, b] }
  getTunnelCache(a).set(b, tunnel)
  return tunnel
}

export function hostEntity(iface: MeshInterface): HostEntity {
  return iface.host.node ?? iface.host
}

/** The tunnel between the machines of two interfaces. */
export function interfaceTunnelEntity(a: MeshInterface, b: MeshInterface): TunnelEntity {
  return tunnelEntity(hostEntity(a), hostEntity(b))
}

export const missingEntity = memoizeWithKey(
  (cluster: Cluster, expectedKind: MissingEntity['expectedKind'], name: string): MissingEntity => ({
    kind: 'missing',
    expectedKind,
    name,
    cluster,
  }),
  (cluster, expectedKind, name) => [cluster, `${expectedKind} ${name}`],
)

/** The cluster's datacenter of a name, whether or not a node is in it. */
export function datacenterEntity(cluster: Cluster, name: string): Datacenter | MissingEntity {
  return cluster.datacenters.find(datacenter => datacenter.name === name) ?? missingEntity(cluster, 'datacenter', name)
}

/** The same for a keyspace's own cluster; nothing for a keyspace of no cluster. */
export function keyspaceDatacenterEntities(
  { cluster }: Keyspace,
  name: string,
): readonly (Datacenter | MissingEntity)[] {
  return cluster ? [datacenterEntity(cluster, name)] : []
}

/** The cluster's keyspace of a name, whether or not a schema here makes it. */
export function keyspaceEntity(cluster: Cluster, name: string): Keyspace | MissingEntity {
  return cluster.keyspaces.find(keyspace => keyspace.name === name) ?? missingEntity(cluster, 'keyspace', name)
}
