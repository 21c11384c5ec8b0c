/**
 * A WireGuard mesh: which file is which host's end, which peers meet, and the networks that it carries. Built by
 * build-mesh.ts.
 */

import type { IpAddress, IpPrefix } from '../../ip/ip-network.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardEndpoint, WireGuardPeer, WireGuardPrefix } from '../../syntax/wireguard/file.ts'
import type { Node } from '../node/node.ts'
import type { ProjectConfig } from '../project-config/declared.ts'

/** A machine: a Cassandra node, or one that only has WireGuard files (a gateway, a laptop). */
export interface MeshHost {
  readonly kind: 'host'
  /** The node's name; else from folder, file name or address. Unique in the mesh. */
  readonly name: string
  readonly node: Node | undefined
  /** Its interfaces, in path order. */
  readonly interfaces: readonly MeshInterface[]
}

/** One interface: a file and what it makes of its host. */
export interface MeshInterface {
  readonly file: ParsedWireGuard
  /** The Cassandra node whose end it is. */
  readonly node: Node | undefined
  readonly host: MeshHost
  /** `wg0`, from the file's name. */
  readonly interfaceName: string
  /** The public half of its PrivateKey; undefined when the file does not tell it. */
  readonly publicKey: string | undefined
  /** Addresses of the interface, also those that hooks add with ip(8). */
  readonly addresses: readonly InterfaceAddress[]
  readonly peers: readonly MeshPeer[]
  /** Addresses at which this host is dialled, by address in one spelling: carried by its files or declared. */
  readonly underlayAddresses: ReadonlySet<string>
  /** Where a finding about the whole file is put. */
  readonly span: Span
}

export interface InterfaceAddress {
  readonly address: IpAddress
  /** The network that becomes a connected route. */
  readonly network: IpPrefix
  readonly entry: WireGuardPrefix | undefined
  readonly span: Span
}

/** A [Peer] block in its place: for whom it is, and the block there that is for us. */
export interface MeshPeer {
  readonly iface: MeshInterface
  readonly section: WireGuardPeer
  /** Whose end it is for; undefined when no file here is. */
  readonly remote: MeshInterface | undefined
  /** `key`: by the public half of a private key. `likely`: by address or name, where keys do not tell. */
  readonly matchedBy: 'key' | 'likely' | undefined
  /** The block in `to`'s file that has our key; undefined when there is none. */
  readonly reverse: MeshPeer | undefined
  /** AllowedIPs after masking that this peer keeps: of equal prefixes in a file the last peer wins. */
  readonly prefixes: readonly {
    readonly prefix: IpPrefix
    readonly entry: WireGuardPrefix
    readonly isOverridden: boolean
  }[]
  readonly endpoint: WireGuardEndpoint | undefined
}

/** Two ends whose files list each other by key. */
export interface MeshTunnel {
  readonly a: MeshPeer
  readonly b: MeshPeer
}

export interface Mesh {
  readonly interfaces: readonly MeshInterface[]
  readonly hosts: readonly MeshHost[]
  readonly tunnels: readonly MeshTunnel[]
  /** Blocks and the end that they were surely meant for, though they carry another key. */
  readonly misdirectedPeers: readonly {
    readonly peer: MeshPeer
    readonly intended: MeshInterface
    readonly reason: 'address' | 'private-key'
  }[]
  /** Ends by public key; several when a private key was copied. */
  readonly interfacesByKey: ReadonlyMap<string, readonly MeshInterface[]>
  /** Networks of all interface addresses, without single addresses and link-local ones. */
  readonly tunnelNetworks: readonly IpPrefix[]
  readonly config: ProjectConfig
}
