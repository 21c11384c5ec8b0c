/**
 * What each host of a mesh does with a packet for each address that nodes are dialled at, and which packets each
 * interface takes.
 */

import { memoize } from '../../cache/memo.ts'
import { getPrefixKey, type IpAddress, type IpPrefix, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { type AddressIndex, createAddressIndex } from './address-ranges.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { getMeshAddressKeys, hasUnknownAllowedIps, toHostPrefix } from './mesh-facts.ts'
import { listInterfaceRoutes, mayHaveCustomRouting } from './mesh-routes.ts'
import { isInterfaceRejected } from './node-faults.ts'

/**
 * Other than a peer's number: `lost` is sent where nobody takes it, `underlay` leaves beside the tunnels, `unread` may
 * be carried by what nobody here can read.
 */
export const nextHop = { dropped: -1, underlay: -2, unknown: -3 } as const

export interface ForwardingTables {
  readonly addresses: AddressIndex
  /** Every block of the mesh, by its number. */
  readonly peers: readonly MeshPeer[]
  /** By address number: a peer's number, or one of `hop`. */
  readonly nextHops: ReadonlyMap<MeshHost, Int32Array>
  /** By address number: the peer from which alone an interface takes packets of that source; -1 for none. */
  readonly sourcePeers: ReadonlyMap<MeshInterface, Int32Array>
  readonly hostsByAddress: ReadonlyMap<number, readonly MeshHost[]>
}

/** Of a cluster with a mesh, for the addresses of its nodes. */
export const getForwardingTables: (cluster: Cluster) => ForwardingTables = memoize(({ mesh, nodes }) => {
  const nodeAddresses = nodes.map(findInternodeAddress)
  const addresses = createAddressIndex(nodeAddresses)
  const tunneled = new Uint8Array(addresses.size)
  const keys = mesh ? getMeshAddressKeys(mesh) : new Set()
  for (const address of nodeAddresses)
    if (address && keys.has(getPrefixKey(toHostPrefix(address)))) tunneled[addresses.indexOf(address)] = 1
  const [interfaces, hosts] = [mesh?.interfaces ?? [], mesh?.hosts ?? []]
  const peers = interfaces.flatMap(iface => iface.peers)
  const peerIndexes = new Map(peers.map((peer, index) => [peer, index]))
  const sourcePeers = new Map(interfaces.map(iface => [iface, computeSourcePeers(iface, addresses, peerIndexes)]))
  const nextHops = new Map(
    hosts.map(host => [host, computeNextHops(mesh!, host, { addresses, tunneled, sourcePeers })]),
  )
  return { addresses, peers, nextHops, sourcePeers, hostsByAddress: indexHostsByAddress(hosts, addresses) }
})

/** What other nodes dial. */
export function findInternodeAddress(node: Node): IpAddress | undefined {
  const text = knownValue(node.addresses.effectiveBroadcast) ?? knownValue(node.addresses.listen)
  return text === undefined ? undefined : parseIpAddress(text)
}

/** The longest prefix wins, of equal ones the last: so the shortest are written first. */
function fillByLongestPrefix(
  row: Int32Array,
  addresses: AddressIndex,
  entries: readonly (readonly [IpPrefix, number])[],
): Int32Array {
  const sorted = [...entries].sort(([a], [b]) => a.length - b.length)
  for (const [prefix, value] of sorted) addresses.fill(row, prefix, value)
  return row
}

function computeSourcePeers(
  iface: MeshInterface,
  addresses: AddressIndex,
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
    readonly addresses: AddressIndex
    readonly tunneled: Uint8Array
    readonly sourcePeers: ReadonlyMap<MeshInterface, Int32Array>
  },
): Int32Array {
  const interfaces = host.interfaces.filter(iface => !isInterfaceRejected(mesh, iface))
  const unroutedHop =
    interfaces.some(mayHaveCustomRouting) || hasUnknownAllowedIps(interfaces) ? nextHop.unknown : nextHop.dropped
  const hops = new Int32Array(addresses.size)
  for (let index = 0; index < hops.length; index++) hops[index] = tunneled[index] ? unroutedHop : nextHop.underlay
  const longestMatch = new Int32Array(addresses.size).fill(-1)
  for (const iface of interfaces) {
    const lengths = fillByLongestPrefix(
      new Int32Array(addresses.size).fill(-1),
      addresses,
      listInterfaceRoutes(iface).map(prefix => [prefix, prefix.length] as const),
    )
    const noPeerHop = hasUnknownAllowedIps([iface]) ? nextHop.unknown : nextHop.dropped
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
  addresses: AddressIndex,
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
