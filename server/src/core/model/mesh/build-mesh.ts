/**
 * Meshes from WireGuard files: every peer block finds the end that it is for, every end its mesh. One pass over the
 * peers, by maps.
 */

import { addTo, groupBy } from '../../collections/groups.ts'
import { type IpPrefix, prefixKey, showAddress } from '../../ip/ip-network.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import type { Node } from '../node/node.ts'
import type { Declared } from '../project-config/declared.ts'
import type { Mesh, MeshEnd, MeshTunnel } from './mesh.ts'
import { draftEnds, type EndDraft, gatherHosts, isShared } from './mesh-ends.ts'
import { misdirectedOf } from './misdirected-peers.ts'
import { type PeersOfEnds, sameCluster, tiePeers } from './peer-drafts.ts'

/** Every mesh of a workspace, in path order of its first file. Files that no other names are meshes of one. */
export function buildMeshes(
  files: readonly ParsedWireGuard[],
  nodes: readonly Node[],
  declared: Declared,
): readonly Mesh[] {
  const ends = draftEnds(files, nodes)
  const endsByKey = new Map<string, EndDraft[]>()
  for (const end of ends) if (end.publicKey !== undefined) addTo(endsByKey, end.publicKey, end)

  const peersOf = tiePeers(ends, endsByKey)
  noteDialledHosts(ends, peersOf)

  const groups = gatherMeshes(ends, peersOf)
  return groups.map(group => {
    const members = new Set<MeshEnd>(group)
    const related = (a: EndDraft, b: EndDraft) =>
      [...peersOf.get(a)!, ...peersOf.get(b)!].some(peer => (peer.to === a || peer.to === b) && peer.by === 'key')
    return {
      ends: group,
      hosts: gatherHosts(group, related),
      tunnels: tunnelsOf(group, peersOf),
      misdirected: misdirectedOf(group, peersOf),
      endsByKey: new Map([...endsByKey].filter(([, those]) => members.has(those[0]!))),
      tunnelNetworks: networksOf(group),
      declared,
    }
  })
}

/** An address at which two others dial an end's key is that end's own. */
function noteDialledHosts(ends: readonly EndDraft[], peersOf: PeersOfEnds): void {
  const dialled = new Map<EndDraft, Map<string, number>>()
  for (const end of ends)
    for (const { to, endpoint } of peersOf.get(end)!) {
      if (!to || !endpoint) continue
      const host = endpoint.address ? showAddress(endpoint.address) : endpoint.host.toLowerCase()
      const counts = dialled.get(to) ?? new Map<string, number>()
      counts.set(host, (counts.get(host) ?? 0) + 1)
      dialled.set(to, counts)
    }
  for (const [end, counts] of dialled)
    for (const [host, count] of counts) if (count >= 2) end.underlayAddresses.add(host)
}

/** Components of "lists", of "is a node of the same cluster" and of "has a copy of the same key". */
function gatherMeshes(ends: readonly EndDraft[], peersOf: PeersOfEnds): (readonly EndDraft[])[] {
  const parts = partition(ends)
  for (const end of ends) for (const { to } of peersOf.get(end)!) if (to) parts.join(end, to)
  joinNodesOfClusters(ends, parts)
  const copies = new Map<string, EndDraft>()
  for (const end of ends) {
    if (end.publicKey === undefined) continue
    const first = copies.get(end.publicKey)
    if (first) parts.join(first, end)
    else copies.set(end.publicKey, end)
  }
  const groups = groupBy(ends, end => parts.root(end))
  return [...groups.values()]
}

interface Partition {
  root(end: EndDraft): EndDraft
  join(a: EndDraft, b: EndDraft): void
}

function partition(ends: readonly EndDraft[]): Partition {
  const parent = new Map<EndDraft, EndDraft>(ends.map(end => [end, end]))
  const root = (end: EndDraft): EndDraft => {
    let top = end
    while (parent.get(top) !== top) top = parent.get(top)!
    for (let at = end; at !== top; ) {
      const next = parent.get(at)!
      parent.set(at, top)
      at = next
    }
    return top
  }
  return { root, join: (a, b) => parent.set(root(b), root(a)) }
}

function joinNodesOfClusters(ends: readonly EndDraft[], parts: Partition): void {
  const withNodes = ends.filter(end => end.node !== undefined)
  for (const [index, end] of withNodes.entries())
    for (let i = index + 1; i < withNodes.length; i++) {
      const other = withNodes[i]!
      if (parts.root(end) !== parts.root(other) && (end.node === other.node || sameCluster(end.node!, other.node!)))
        parts.join(end, other)
    }
}

function tunnelsOf(ends: readonly EndDraft[], peersOf: PeersOfEnds): MeshTunnel[] {
  const order = new Map<MeshEnd, number>(ends.map((end, index) => [end, index]))
  const tunnels: MeshTunnel[] = []
  for (const end of ends)
    for (const peer of peersOf.get(end)!)
      if (peer.to && peer.back && peer.back.back === peer && order.get(end)! < order.get(peer.to)!)
        tunnels.push({ a: peer, b: peer.back })
  return tunnels
}

function networksOf(ends: readonly EndDraft[]): IpPrefix[] {
  const found = new Map<string | number, IpPrefix>()
  for (const end of ends)
    for (const { network } of end.addresses) if (isShared(network)) found.set(prefixKey(network), network)
  return [...found.values()]
}
