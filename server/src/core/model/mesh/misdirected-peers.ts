/** Finds [Peer] sections whose key matches no interface, and the interface that each was clearly intended for. */

import { addToGroup } from '../../collections/group-by.ts'
import { getAddressWidth, getIpPrefixMapKey, isSamePrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { createPrivateKeyLookup } from '../../syntax/wireguard/keys.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import type { MeshInterfaceDraft } from './mesh-interfaces.ts'
import { toHostPrefix } from './mesh-queries.ts'
import { findPeerForAddress } from './mesh-routes.ts'
import { areInSameCluster } from './plausible-peers.ts'
import type { PeersByInterface } from './resolve-peers.ts'

/**
 * Finds two kinds of sections:
 * - Those that list an interface's exact address but another key, where that interface lists the local one by key or
 *   belongs to the same cluster.
 * - Those whose PublicKey is the private key of some interface.
 */
export function findMisdirectedPeers(
  interfaces: readonly MeshInterfaceDraft[],
  peersByInterface: PeersByInterface,
): Mesh['misdirectedPeers'] {
  const unresolvedPeers = interfaces.flatMap(iface =>
    peersByInterface.get(iface)!.filter(peer => !peer.remote && peer.section.publicKey.kind === 'known'),
  )
  if (unresolvedPeers.length === 0) return []

  const byAddress = new Map<string | number, MeshInterfaceDraft[]>()
  for (const iface of interfaces)
    for (const { address } of iface.addresses) {
      const key = getIpPrefixMapKey(toIpPrefix(address, getAddressWidth(address.family)))
      addToGroup(byAddress, key, iface)
    }

  const findKeyOwner = createPrivateKeyLookup(interfaces.map(iface => iface.file))
  const interfaceByFile = new Map(interfaces.map(iface => [iface.file, iface]))
  const misdirected: { peer: MeshPeer; intended: MeshInterface; reason: 'address' | 'private-key' }[] = []
  for (const peer of unresolvedPeers) {
    const { iface, prefixes } = peer
    const owner = interfaceByFile.get(findKeyOwner(knownValue(peer.section.publicKey)!)!)
    if (owner && owner !== iface) {
      misdirected.push({ peer, intended: owner, reason: 'private-key' })
      continue
    }

    const addressOwners = new Set(
      prefixes.flatMap(({ prefix }) =>
        prefix.length === getAddressWidth(prefix.family) ? (byAddress.get(getIpPrefixMapKey(prefix)) ?? []) : [],
      ),
    )
    const intended = [...addressOwners].filter(
      candidate =>
        candidate !== iface && candidate.publicKey !== undefined && isRelatedTo(candidate, iface, peersByInterface),
    )
    // Several interfaces may have the right key.
    if (intended.some(({ publicKey }) => publicKey === knownValue(peer.section.publicKey))) continue
    if (intended.length === 1 && !iface.peers.some(other => other.remote === intended[0] && other.matchedBy === 'key'))
      misdirected.push({ peer, intended: intended[0]!, reason: 'address' })
  }

  return misdirected
}

function isRelatedTo(
  candidate: MeshInterfaceDraft,
  local: MeshInterfaceDraft,
  peersByInterface: PeersByInterface,
): boolean {
  return (
    peersByInterface.get(candidate)!.some(peer => peer.remote === local && peer.matchedBy === 'key') ||
    (candidate.node && local.node
      ? areInSameCluster(candidate.node, local.node)
      : // Both ends have a wrong key.
        candidate.publicKey !== local.publicKey &&
        local.addresses.some(({ address }) => {
          const back = findPeerForAddress(candidate, address)
          return (
            back?.remote === undefined &&
            back?.prefixes.some(({ prefix }) => isSamePrefix(prefix, toHostPrefix(address)))
          )
        }))
  )
}
