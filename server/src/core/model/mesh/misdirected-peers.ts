/** [Peer] blocks with a key that is nobody's, and the end that they were surely meant for. */

import { addTo } from '../../collections/groups.ts'
import { prefixKey, prefixOf, widthOf } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { ownersOfPrivateKeys } from '../../syntax/wireguard/key.ts'
import type { Mesh, MeshEnd, MeshPeer } from './mesh.ts'
import type { EndDraft } from './mesh-ends.ts'
import { type PeersOfEnds, sameCluster } from './peer-drafts.ts'

/**
 * Blocks that have an end's address alone but another key, where that end lists us by our key or belongs to the same
 * cluster; and blocks whose key is some end's private key.
 */
export function misdirectedOf(ends: readonly EndDraft[], peersOf: PeersOfEnds): Mesh['misdirected'] {
  const strangers = ends.flatMap(end =>
    peersOf.get(end)!.filter(peer => !peer.to && peer.peer.publicKey.kind === 'known'),
  )
  if (strangers.length === 0) return []
  const byAddress = new Map<string | number, EndDraft[]>()
  for (const end of ends)
    for (const { address } of end.addresses) {
      const key = prefixKey(prefixOf(address, widthOf(address.family)))
      addTo(byAddress, key, end)
    }
  const ownerOf = ownersOfPrivateKeys(ends.map(end => end.file))
  const endOf = new Map(ends.map(end => [end.file, end]))
  const found: { from: MeshPeer; meant: MeshEnd; why: 'address' | 'private-key' }[] = []
  for (const peer of strangers) {
    const { end, prefixes } = peer
    const owner = endOf.get(ownerOf(knownValue(peer.peer.publicKey)!)!)
    if (owner && owner !== end) {
      found.push({ from: peer, meant: owner, why: 'private-key' })
      continue
    }
    const holders = new Set(
      prefixes.flatMap(({ prefix }) =>
        prefix.length === widthOf(prefix.family) ? (byAddress.get(prefixKey(prefix)) ?? []) : [],
      ),
    )
    const meant = [...holders].filter(
      holder => holder !== end && holder.publicKey !== undefined && knowsUs(holder, end, peersOf),
    )
    if (meant.length === 1 && !end.peers.some(other => other.to === meant[0] && other.by === 'key'))
      found.push({ from: peer, meant: meant[0]!, why: 'address' })
  }
  return found
}

function knowsUs(holder: EndDraft, us: EndDraft, peersOf: PeersOfEnds): boolean {
  return (
    peersOf.get(holder)!.some(peer => peer.to === us && peer.by === 'key') ||
    Boolean(holder.node && us.node && sameCluster(holder.node, us.node))
  )
}
