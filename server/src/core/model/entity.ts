/**
 * Entities, which identify what a finding is about. An entity is an object of the model, or an interned object for
 * something that the model has no object for.
 *
 * Entities are compared by identity: two clusters may both have a datacenter `dc1`, and a finding about one says
 * nothing about the other.
 */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { memoize, memoizeByKey, memoizeWithKey } from '../cache/memoize.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../syntax/wireguard/syntax-tree.ts'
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
  | ClaimedLocationEntity
  | AddressEntity
  | StatementEntity

/**
 * A name that a file refers to but that does not exist in the cluster. `expectedKind` is the kind of entity that it
 * would be.
 */
export interface MissingEntity {
  readonly kind: 'missing'
  readonly expectedKind: FailureKind | 'keyspace'
  readonly name: string
  /** Undefined if the name is in a file that belongs to no known cluster. */
  readonly cluster: Cluster | undefined
}

export interface TableEntity {
  readonly kind: 'table'
  readonly keyspace: Keyspace
  readonly table: Table
}

/** The use of a keyspace by clients: all of its workloads together. */
export interface WorkloadEntity {
  readonly kind: 'use'
  readonly keyspace: Keyspace
}

/**
 * A setting in a file. Nodes that share the file share the entity. If a node has no such file, the node is the owner.
 */
export interface SettingEntity {
  readonly kind: 'setting'
  readonly owner: Node | ParsedFile
  /** The name as it appears in the file, with dots for a nested setting. */
  readonly name: string
}

/** A schema statement, identified by its leading words, such as `create table users`. */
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
/** A Cassandra node, or else a host that has only WireGuard files. */
export type HostEntity = Node | MeshHost

export interface PeerEntity {
  readonly kind: 'peer'
  readonly peer: WireGuardPeer
  readonly file: ParsedWireGuard
}

export interface PrefixEntity {
  readonly kind: 'prefix'
  readonly file: ParsedWireGuard
  /** The prefix, such as `10.0.0.0/24`. */
  readonly text: string
}

/**
 * The datacenter or rack that a node claims, or that a file assigns to its nodes. Node and file rules have no access to
 * the cluster, so the actual datacenter or rack is resolved once all findings are collected.
 */
export interface ClaimedLocationEntity {
  readonly kind: 'location'
  readonly owner: Node | FileEntity
  readonly part: 'datacenter' | 'rack'
}

/** An address of a node, regardless of the file that contains it. */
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

export const ipPrefixEntity: (file: ParsedWireGuard, text: string) => PrefixEntity = memoizeByKey((file, text) => ({
  kind: 'prefix',
  file,
  text,
}))

export const claimedDatacenterEntity: (owner: Node | FileEntity) => ClaimedLocationEntity = memoize(owner => ({
  kind: 'location',
  owner,
  part: 'datacenter',
}))
export const claimedRackEntity: (owner: Node | FileEntity) => ClaimedLocationEntity = memoize(owner => ({
  kind: 'location',
  owner,
  part: 'rack',
}))

const getTunnelCache = memoize((_host: HostEntity) => new WeakMap<HostEntity, TunnelEntity>())

/** Returns the tunnel between two hosts, which is the same object in either order. */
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

/** Returns the tunnel between the hosts of two interfaces. */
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

/** Returns the cluster's datacenter with the given name, or a missing entity if no node is in it. */
export function datacenterEntity(cluster: Cluster, name: string): Datacenter | MissingEntity {
  return cluster.datacenters.find(datacenter => datacenter.name === name) ?? missingEntity(cluster, 'datacenter', name)
}

/** Like `datacenterEntity`, for the cluster of a keyspace. Returns an empty list if the keyspace has no cluster. */
export function keyspaceDatacenterEntities(
  { cluster }: Keyspace,
  name: string,
): readonly (Datacenter | MissingEntity)[] {
  return cluster ? [datacenterEntity(cluster, name)] : []
}

/** Returns the cluster's keyspace with the given name, or a missing entity if no schema in the workspace creates it. */
export function keyspaceEntity(cluster: Cluster, name: string): Keyspace | MissingEntity {
  return cluster.keyspaces.find(keyspace => keyspace.name === name) ?? missingEntity(cluster, 'keyspace', name)
}
