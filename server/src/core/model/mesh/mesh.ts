/**
 * Model of a WireGuard mesh: its hosts, their interfaces, the peers that refer to each other, and the tunnel networks.
 * Built by build-mesh.ts.
 */

import type { IpAddress, IpPrefix } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { Span } from '../../source/span.ts'
import type { WireGuardOutput } from '../../syntax/saved-output/saved-output.ts'
import type {
  ParsedWireGuard,
  WireGuardEndpoint,
  WireGuardPeer,
  WireGuardPrefix,
} from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'

/** A machine: a Cassandra node, or a host that has only WireGuard files, such as a gateway or a laptop. */
export interface MeshHost {
  readonly kind: 'host'
  /** The node's name, or else a name derived from the folder, file name or address. Unique within the mesh. */
  readonly name: string
  readonly node: Node | undefined
  /** The host's interfaces, in path order. */
  readonly interfaces: readonly MeshInterface[]
}

/** A WireGuard interface, described by one configuration file. */
export interface MeshInterface {
  readonly file: ParsedWireGuard
  /** The Cassandra node that the interface belongs to. */
  readonly node: Node | undefined
  readonly host: MeshHost
  /** The name derived from the file name, such as `wg0`. */
  readonly interfaceName: string
  /** The public key derived from PrivateKey. Undefined if the file does not reveal it. */
  readonly publicKey: string | undefined
  /** The addresses of the interface, including those that hooks add with ip(8). */
  readonly addresses: readonly InterfaceAddress[]
  readonly peers: readonly MeshPeer[]
  /** The normalized addresses at which peers reach this host, from its files or from foretell.yaml. */
  readonly underlayAddresses: ReadonlySet<string>
  /** The span at which findings about the whole file are reported. */
  readonly span: Span
}

export interface InterfaceAddress {
  readonly address: IpAddress
  /** The network that becomes a connected route. */
  readonly network: IpPrefix
  /** The entry of the Address setting. Undefined if a hook adds the address. */
  readonly entry: WireGuardPrefix | undefined
  readonly span: Span
}

/** A [Peer] section, resolved to the remote interface that it refers to and to the matching section on that side. */
export interface MeshPeer {
  /** The local interface, whose file contains the section. */
  readonly iface: MeshInterface
  readonly section: WireGuardPeer
  /** The interface that the section refers to. Undefined if its file is not in the workspace. */
  readonly remote: MeshInterface | undefined
  /**
   * `key`: matched by the public key derived from a private key. `likely`: matched by address or name, because keys are
   * unavailable.
   */
  readonly matchedBy: 'key' | 'likely' | undefined
  /** The likely match rests only on there being no other section or file left (`leftover-peers.ts`). */
  readonly isLeftover: boolean
  /** The section in the remote file that refers back to the local interface, if there is one. */
  readonly reverse: MeshPeer | undefined
  /**
   * The AllowedIPs, with host bits masked. If several peers in a file have the same prefix, the last one wins and
   * `isOverridden` marks the others.
   */
  readonly prefixes: readonly {
    readonly prefix: IpPrefix
    readonly entry: WireGuardPrefix
    readonly isOverridden: boolean
  }[]
  readonly endpoint: WireGuardEndpoint | undefined
}

/** Two interfaces whose files list each other by key. */
export interface MeshTunnel {
  readonly a: MeshPeer
  readonly b: MeshPeer
}

export interface Mesh {
  readonly interfaces: readonly MeshInterface[]
  readonly hosts: readonly MeshHost[]
  readonly tunnels: readonly MeshTunnel[]
  /** Sections that have the wrong key, each with the interface that it was clearly intended for. */
  readonly misdirectedPeers: readonly {
    readonly peer: MeshPeer
    readonly intended: MeshInterface
    readonly reason: 'address' | 'private-key'
  }[]
  /** Interfaces by public key. A key has several if a private key was copied. */
  readonly interfacesByKey: ReadonlyMap<string, readonly MeshInterface[]>
  /** The networks of all interface addresses, excluding single addresses and link-local networks. */
  readonly tunnelNetworks: readonly IpPrefix[]
  /** The nodes of all clusters that the mesh may carry. */
  readonly nodes: readonly Node[]
  /** For an interface that may be the other end of an unmatched section, the interface that has the section. */
  readonly uncompared: ReadonlyMap<MeshInterface, MeshInterface>
  /** For an interface whose ListenPort is not unique on its host, the other one. That may be in another mesh. */
  readonly portConflicts: ReadonlyMap<MeshInterface, MeshInterface>
  /** The active gateway of each standby. Peers refer to the active one. */
  readonly standbys: ReadonlyMap<MeshInterface, MeshInterface>
  /** The internode addresses of the nodes without WireGuard files, which may be behind a gateway. */
  readonly lanAddresses: readonly IpAddress[]
  /** The saved output of `wg show`, for the interfaces that have one. */
  readonly observed: ReadonlyMap<MeshInterface, WireGuardOutput>
  /** The sections whose faults the user has overruled. Only a copy for simulations has it. */
  readonly overruled?: ReadonlySet<MeshPeer>
  readonly config: ProjectConfig
}

/** The datacenter that each host was the gateway of before an edit. */
export type FormerGateways = ReadonlyMap<MeshHost, string>
