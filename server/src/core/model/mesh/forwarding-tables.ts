/**
 * What each host of a mesh does with a packet for each address that nodes are dialled at, and which packets each
 * interface takes.
 */

import { memo } from '../../cache/memo.ts'
import { type IpAddress, type IpPrefix, prefixKey, readAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { type AddressRanges, addressRanges } from './address-ranges.ts'
import type { Mesh, MeshEnd, MeshHost, MeshPeer } from './mesh.ts'
import { addressKeysOf, hasOpenPrefixes, hostPrefix } from './mesh-facts.ts'
import { mayRouteOtherwise, routesInto } from './mesh-routes.ts'
import { isRefusedAtUp } from './node-faults.ts'

/**
 * Other than a peer's number: `lost` is sent where nobody takes it, `underlay` leaves beside the tunnels, `unread` may
 * be carried by what nobody here can read.
 */
export const hop = { lost: -1, underlay: -2, unread: -3 } as const

export interface ForwardingTables {
  readonly addresses: AddressRanges
  /** Every block of the mesh, by its number. */
  readonly peers: readonly MeshPeer[]
  /** By address number: a peer's number, or one of `hop`. */
  readonly hopsOf: ReadonlyMap<MeshHost, Int32Array>
  /** By address number: the peer from which alone an interface takes packets of that source; -1 for none. */
  readonly sourcesOf: ReadonlyMap<MeshEnd, Int32Array>
  readonly carriersOf: ReadonlyMap<number, readonly MeshHost[]>
}

/** Of a cluster with a mesh, for the addresses of its nodes. */
export const forwardingTablesOf: (cluster: Cluster) => ForwardingTables = memo(({ mesh, nodes }) => {
  const dialled = nodes.map(dialledAddress)
  const addresses = addressRanges(dialled)
  const tunnelled = new Uint8Array(addresses.size)
  const keys = mesh ? addressKeysOf(mesh) : new Set()
  for (const address of dialled)
    if (address && keys.has(prefixKey(hostPrefix(address)))) tunnelled[addresses.numberOf(address)] = 1
  const [ends, hosts] = [mesh?.ends ?? [], mesh?.hosts ?? []]
  const peers = ends.flatMap(end => end.peers)
  const numbers = new Map(peers.map((peer, number) => [peer, number]))
  const sourcesOf = new Map(ends.map(end => [end, peersByAddress(end, addresses, numbers)]))
  const hopsOf = new Map(hosts.map(host => [host, hopsOfHost(mesh!, host, { addresses, tunnelled, sourcesOf })]))
  return { addresses, peers, hopsOf, sourcesOf, carriersOf: carriersOf(hosts, addresses) }
})

/** What other nodes dial. */
export function dialledAddress(node: Node): IpAddress | undefined {
  const text = knownValue(node.addresses.effectiveBroadcast) ?? knownValue(node.addresses.listen)
  return text === undefined ? undefined : readAddress(text)
}

/** The longest prefix wins, of equal ones the last: so the shortest are written first. */
function fillByLength(
  row: Int32Array,
  addresses: AddressRanges,
  entries: readonly (readonly [IpPrefix, number])[],
): Int32Array {
  const sorted = [...entries].sort(([a], [b]) => a.length - b.length)
  for (const [prefix, value] of sorted) addresses.fill(row, prefix, value)
  return row
}

function peersByAddress(end: MeshEnd, addresses: AddressRanges, numbers: ReadonlyMap<MeshPeer, number>): Int32Array {
  const entries = end.peers.flatMap(peer => peer.prefixes.map(({ prefix }) => [prefix, numbers.get(peer)!] as const))
  return fillByLength(new Int32Array(addresses.size).fill(-1), addresses, entries)
}

function hopsOfHost(
  mesh: Mesh,
  host: MeshHost,
  {
    addresses,
    tunnelled,
    sourcesOf,
  }: {
    readonly addresses: AddressRanges
    readonly tunnelled: Uint8Array
    readonly sourcesOf: ReadonlyMap<MeshEnd, Int32Array>
  },
): Int32Array {
  const ends = host.ends.filter(end => !isRefusedAtUp(mesh, end))
  const elsewhere = ends.some(mayRouteOtherwise) || hasOpenPrefixes(ends) ? hop.unread : hop.lost
  const hops = new Int32Array(addresses.size)
  for (let number = 0; number < hops.length; number++) hops[number] = tunnelled[number] ? elsewhere : hop.underlay
  const longest = new Int32Array(addresses.size).fill(-1)
  for (const end of ends) {
    const lengths = fillByLength(
      new Int32Array(addresses.size).fill(-1),
      addresses,
      routesInto(end).map(prefix => [prefix, prefix.length] as const),
    )
    const unknown = hasOpenPrefixes([end]) ? hop.unread : hop.lost
    const peers = sourcesOf.get(end)!
    for (let number = 0; number < hops.length; number++) {
      if (lengths[number]! <= longest[number]!) continue
      longest[number] = lengths[number]!
      hops[number] = peers[number]! >= 0 ? peers[number]! : unknown
    }
  }
  return hops
}

function carriersOf(hosts: readonly MeshHost[], addresses: AddressRanges): ReadonlyMap<number, readonly MeshHost[]> {
  const found = new Map<number, MeshHost[]>()
  for (const host of hosts)
    for (const end of host.ends)
      for (const { address } of end.addresses) {
        const number = addresses.numberOf(address)
        if (number < 0) continue
        const there = found.get(number)
        if (!there) found.set(number, [host])
        else if (!there.includes(host)) there.push(host)
      }
  return found
}
