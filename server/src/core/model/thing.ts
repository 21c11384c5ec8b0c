/**
 * What a finding is about: the model's own objects, and one object for each thing that the model keeps no object for.
 * Things are compared by identity: two clusters may both have a datacenter `dc1`, and what is found of one says nothing
 * of the other.
 */

import { memo, memoByKey, memoizeWithKey } from '../cache/memo.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../syntax/wireguard/file.ts'
import type { Cluster, Datacenter, Keyspace, Rack, Table } from './cluster/cluster.ts'
import type { MeshEnd, MeshHost } from './mesh/mesh.ts'
import type { Node } from './node/node.ts'

export type Thing =
  | Cluster
  | Datacenter
  | Rack
  | Node
  | Keyspace
  | MeshHost
  | Missing
  | TableOfKeyspace
  | UseOfKeyspace
  | Setting
  | FileThing
  | Tunnel
  | Peer
  | Prefix
  | Location
  | Address
  | Statement

/** A name that is written somewhere and that nothing in the cluster has. It is of the kind that it would be. */
export interface Missing {
  readonly kind: 'missing'
  readonly of: 'datacenter' | 'rack' | 'node' | 'keyspace' | 'tunnel' | 'gateway'
  readonly name: string
  /** Undefined where the name stands in a file that is for no known cluster. */
  readonly cluster: Cluster | undefined
}

export interface TableOfKeyspace {
  readonly kind: 'table'
  readonly keyspace: Keyspace
  readonly table: Table
}

/** How clients use a keyspace: all its workloads together. */
export interface UseOfKeyspace {
  readonly kind: 'use'
  readonly keyspace: Keyspace
}

/** A setting where it is written; nodes that share a file share it. Of a node without the file, the node's own. */
export interface Setting {
  readonly kind: 'setting'
  readonly owner: Node | ParsedFile
  /** Dotted where it is nested, as in its file. */
  readonly name: string
}

/** A statement of a schema by its words: `create table users`. */
export interface Statement {
  readonly kind: 'statement'
  readonly file: ParsedFile
  readonly name: string
}

export const statementIn: (file: ParsedFile, name: string) => Statement = memoByKey((file, name) => ({
  kind: 'statement',
  file,
  name,
}))

export interface FileThing {
  readonly kind: 'file'
  readonly file: SourceFile
}

export interface Tunnel {
  readonly kind: 'tunnel'
  readonly ends: readonly [TunnelEnd, TunnelEnd]
}
/** The Cassandra node, else the machine that only has WireGuard files. */
export type TunnelEnd = Node | MeshHost

export interface Peer {
  readonly kind: 'peer'
  readonly peer: WireGuardPeer
  readonly file: ParsedWireGuard
}

export interface Prefix {
  readonly kind: 'prefix'
  readonly file: ParsedWireGuard
  /** `10.0.0.0/24`. */
  readonly text: string
}

/**
 * Where a node says it is, or where a file puts its nodes. Rules about a node or a file know no cluster: which
 * datacenter or rack that is becomes known when all findings are together.
 */
export interface Location {
  readonly kind: 'location'
  readonly of: Node | FileThing
  readonly part: 'datacenter' | 'rack'
}

/** An address of a node, wherever it is written. */
export interface Address {
  readonly kind: 'address'
  readonly cluster: Cluster
  readonly text: string
}

export const addressIn: (cluster: Cluster, text: string) => Address = memoByKey((cluster, text) => ({
  kind: 'address',
  cluster,
  text,
}))

export const settingOf = (node: Node, name: string): Setting => settingIn(node.yaml ?? node, name)

export const settingIn: (owner: Node | ParsedFile, name: string) => Setting = memoByKey((owner, name) => ({
  kind: 'setting',
  owner,
  name,
}))

export const fileThing: (file: SourceFile) => FileThing = memo(file => ({ kind: 'file', file }))

const tablesOf = memo((keyspace: Keyspace) =>
  memo((table: Table): TableOfKeyspace => ({ kind: 'table', keyspace, table })),
)
export const tableOf = (keyspace: Keyspace, table: Table): TableOfKeyspace => tablesOf(keyspace)(table)

export const useOf: (keyspace: Keyspace) => UseOfKeyspace = memo(keyspace => ({ kind: 'use', keyspace }))

export const peerOf = (file: ParsedWireGuard, peer: WireGuardPeer): Peer => peersOf(file)(peer)
const peersOf = memo((file: ParsedWireGuard) => memo((peer: WireGuardPeer): Peer => ({ kind: 'peer', peer, file })))

export const prefixIn: (file: ParsedWireGuard, text: string) => Prefix = memoByKey((file, text) => ({
  kind: 'prefix',
  file,
  text,
}))

export const datacenterOfPlace: (of: Node | FileThing) => Location = memo(of => ({
  kind: 'location',
  of,
  part: 'datacenter',
}))
export const rackOfPlace: (of: Node | FileThing) => Location = memo(of => ({ kind: 'location', of, part: 'rack' }))

const tunnelsOf = memo((_end: TunnelEnd) => new WeakMap<TunnelEnd, Tunnel>())

/** The same for both orders. */
export function tunnelBetween(a: TunnelEnd, b: TunnelEnd): Tunnel {
  const known = tunnelsOf(a).get(b) ?? tunnelsOf(b).get(a)
  if (known) return known
  const tunnel: Tunnel = { kind: 'tunnel', ends: [a, b] }
  tunnelsOf(a).set(b, tunnel)
  return tunnel
}

export function hostOf(end: MeshEnd): TunnelEnd {
  return end.host.node ?? end.host
}

/** The tunnel between the machines of two interfaces. */
export function tunnelOfEnds(a: MeshEnd, b: MeshEnd): Tunnel {
  return tunnelBetween(hostOf(a), hostOf(b))
}

export const missingIn = memoizeWithKey(
  (cluster: Cluster, of: Missing['of'], name: string): Missing => ({ kind: 'missing', of, name, cluster }),
  (cluster, of, name) => [cluster, `${of} ${name}`],
)

/** The cluster's datacenter of a name, whether or not a node is in it. */
export function datacenterNamed(cluster: Cluster, name: string): Datacenter | Missing {
  return cluster.datacenters.find(datacenter => datacenter.name === name) ?? missingIn(cluster, 'datacenter', name)
}

/** The same for a keyspace's own cluster; nothing for a keyspace of no cluster. */
export function datacenterFor({ cluster }: Keyspace, name: string): readonly (Datacenter | Missing)[] {
  return cluster ? [datacenterNamed(cluster, name)] : []
}

/** The cluster's keyspace of a name, whether or not a schema here makes it. */
export function keyspaceNamed(cluster: Cluster, name: string): Keyspace | Missing {
  return cluster.keyspaces.find(keyspace => keyspace.name === name) ?? missingIn(cluster, 'keyspace', name)
}
