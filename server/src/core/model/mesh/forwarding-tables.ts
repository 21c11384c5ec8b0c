/**
 * Forwarding tables of a mesh: the next hop of each host for each internode address, and the source addresses that each
 * interface accepts.
 */

import { memoize } from '../../cache/memoize.ts'
import { getIpPrefixMapKey, type IpAddress, type IpPrefix, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { createAddressIndex, type SortedAddressIndex } from './address-index.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { getMeshAddressKeys, hasUnknownAllowedIps, toHostPrefix } from './mesh-queries.ts'
import { listInterfaceRoutes, mayHaveCustomRouting } from './mesh-routes.ts'
import { isInterfaceDown } from './node-faults.ts'

/**
 * Next-hop values other than a peer index:
 * - `dropped`: the packet is sent where nothing receives it.
 * - `underlay`: the packet leaves outside the tunnels.
 * - `unknown`: the packet may be routed by something that Foretell cannot read.
 */
export const specialNextHops = { dropped: -1, underlay: -2, unknown: -3 } as const

export interface ForwardingTables {
  readonly addresses: SortedAddressIndex
  /** Every [Peer] section of the mesh. The other tables refer to peers by their index in this list. */
  readonly peers: readonly MeshPeer[]
  /** For each host, by address index: a peer index or a `specialNextHops` value. */
  readonly nextHops: ReadonlyMap<MeshHost, Int32Array>
  /**
   * For each interface, by address index: the only peer from which it accepts packets with that source, or -1 for none.
   */
  readonly sourcePeers: ReadonlyMap<MeshInterface, Int32Array>
  /** By address index: the hosts that have the address on an interface. */
  readonly hostsByAddress: ReadonlyMap<number, readonly MeshHost[]>
}

/** Returns the forwarding tables of a cluster's mesh for the addresses of its nodes. */
export const getForwardingTables: (cluster: Cluster) => ForwardingTables = memoize(({ mesh, nodes }) =>
  computeForwardingTables(mesh, nodes.map(findInternodeAddress)),
)

export function computeForwardingTables(
  mesh: Mesh | undefined,
  nodeAddresses: readonly (IpAddress | undefined)[],
): ForwardingTables {
  const addresses = createAddressIndex(nodeAddresses)
  const tunneled = new Uint8Array(addresses.size)
  const keys = mesh ? getMeshAddressKeys(mesh) : new Set()
  for (const address of nodeAddresses)
    if (address && keys.has(getIpPrefixMapKey(toHostPrefix(address)))) tunneled[addresses.indexOf(address)] = 1
  const [interfaces, hosts] = [mesh?.interfaces ?? [], mesh?.hosts ?? []]
  const peers = interfaces.flatMap(iface => iface.peers)
  const peerIndexes = new Map(peers.map((peer, index) => [peer, index]))
  const sourcePeers = new Map(interfaces.map(iface => [iface, computeSourcePeers(iface, addresses, peerIndexes)]))
  const nextHops = new Map(
    hosts.map(host => [host, computeNextHops(mesh!, host, { addresses, tunneled, sourcePeers })]),
  )
  return { addresses, peers, nextHops, sourcePeers, hostsByAddress: indexHostsByAddress(hosts, addresses) }
}

/** Returns the address at which other nodes connect to a node. */
export function findInternodeAddress(node: Node): IpAddress | undefined {
  const text = knownValue(node.addresses.effectiveBroadcast) ?? knownValue(node.addresses.listen)
  return text === undefined ? undefined : parseIpAddress(text)
}

/**
 * Fills `row` by longest-prefix match; among equal prefixes, the last wins. Shorter prefixes are therefore written
 * first.
 */
function fillByLongestPrefix(
  row: Int32Array,
  addresses: SortedAddressIndex,
  entries: readonly (readonly [IpPrefix, number])[],
): Int32Array {
  const sorted = [...entries].sort(([a], [b]) => a.length - b.length)
  for (const [prefix, value] of sorted) addresses.fill(row, prefix, value)
  return row
}

function computeSourcePeers(
  iface: MeshInterface,
  addresses: SortedAddressIndex,
  peerIndexes: ReadonlyMap<MeshPeer, number>,
): Int32Array {
  const entries = iface.peers.flatMap(peer =>
    peer.prefixes.map(({ prefix }) => [prefix, peerIndexes.get(peer)!] as const),
  )
  return fillByLongestPrefix(new Int32Array(addresses.size).fill(-1), addresses, entries)
}

function computeNextHops(
  mesh: Mesh,
  host: MeshHost,
  {
    addresses,
    tunneled,
    sourcePeers,
  }: {
    readonly addresses: SortedAddressIndex
    readonly tunneled: Uint8Array
    readonly sourcePeers: ReadonlyMap<MeshInterface, Int32Array>
  },
): Int32Array {
  const interfaces = host.interfaces.filter(iface => !isInterfaceDown(mesh, iface))
  const unroutedHop =
    interfaces.some(mayHaveCustomRouting) || hasUnknownAllowedIps(interfaces)
      ? specialNextHops.unknown
      : specialNextHops.dropped

  const hops = new Int32Array(addresses.size)
  for (let index = 0; index < hops.length; index++)
    hops[index] = tunneled[index] ? unroutedHop : specialNextHops.underlay

  const longestMatch = new Int32Array(addresses.size).fill(-1)
  for (const iface of interfaces) {
    // Something that the files do not show, such as a routing daemon, adds the routes of an overruled section.
    const unseen = iface.peers.flatMap(peer => (mesh.overruled?.has(peer) ? peer.prefixes : []))
    const routes = [...listInterfaceRoutes(iface), ...unseen.map(({ prefix }) => prefix)]
    const lengths = fillByLongestPrefix(
      new Int32Array(addresses.size).fill(-1),
      addresses,
      routes.map(prefix => [prefix, prefix.length] as const),
    )
    const noPeerHop = hasUnknownAllowedIps([iface]) ? specialNextHops.unknown : specialNextHops.dropped
    const peers = sourcePeers.get(iface)!
    for (let index = 0; index < hops.length; index++) {
      if (lengths[index]! <= longestMatch[index]!) continue
      longestMatch[index] = lengths[index]!
      hops[index] = peers[index]! >= 0 ? peers[index]! : noPeerHop
    }
  }

  return hops
}

function indexHostsByAddress(
  hosts: readonly MeshHost[],
  addresses: SortedAddressIndex,
): ReadonlyMap<number, readonly MeshHost[]> {
  const hostsByAddress = new Map<number, MeshHost[]>()
  for (const host of hosts)
    for (const iface of host.interfaces)
      for (const { address } of iface.addresses) {
        const index = addresses.indexOf(address)
        if (index < 0) continue
        const owners = hostsByAddress.get(index)
        if (!owners) hostsByAddress.set(index, [host])
        else if (!owners.includes(host)) owners.push(host)
      }
  return hostsByAddress
}
