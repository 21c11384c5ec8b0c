/**
 * Several interfaces with one private key. They may be the tunnels of one host, copies of one file, or two hosts of
 * which one was copied from the other.
 */

import { keepBest } from '../../collections/lists.ts'
import { formatIpAddress, prefixContains, prefixesOverlap } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { isLinkLocal } from './mesh-queries.ts'
import { getPeerKeys, haveCommonPeer, shareSubnet } from './plausible-peers.ts'

/** Chooses the interface that a section means, among those that have its key. Returns undefined for a tie. */
export function chooseKeyOwner<T extends MeshInterface>(peer: MeshPeer, owners: readonly T[]): T | undefined {
  const { iface, prefixes, endpoint } = peer
  const nearest = keepBest(owners, ({ file }) => countCommonFolders(iface.file.file.path, file.file.path))
  if (new Set(nearest.map(identifyCopies)).size <= 1) return nearest[0]

  // The port comes last, because a wrong port must still be reported for the right interface.
  const listAllowing = ({ addresses }: MeshInterface) =>
    prefixes.filter(({ prefix }) => addresses.some(({ address }) => prefixContains(prefix, address)))
  const best = keepBest(
    nearest,
    owner => listsKeyOf(owner, iface),
    owner => shareSubnet(owner, iface),
    owner => Math.max(-1, ...listAllowing(owner).map(({ prefix }) => prefix.length)),
    owner => endpoint !== undefined && getListenPort(owner) === endpoint.port,
  )
  return new Set(best.map(identifyCopies)).size === 1 ? best[0] : undefined
}

const getListenPort = ({ file }: MeshInterface): number | undefined => knownValue(file.interface.listenPort)

/** A router may have one address on all its tunnels, but not one port. */
const identifyCopies = (iface: MeshInterface): string =>
  `${iface.addresses.map(({ address }) => formatIpAddress(address)).join()} ${getListenPort(iface)}`

export const listsKeyOf = (iface: MeshInterface, { publicKey }: MeshInterface): boolean =>
  publicKey !== undefined && getPeerKeys(iface).has(publicKey)

/** Checks whether one host could run two interfaces with the same key side by side. */
export function areSeparateTunnels(a: MeshInterface, b: MeshInterface): boolean {
  const listNetworks = ({ addresses }: MeshInterface) =>
    addresses.flatMap(({ address, network }) => (isLinkLocal(address) ? [] : network))
  const [own, others] = [listNetworks(a), listNetworks(b)]
  if (own.length === 0 || others.length === 0 || listsKeyOf(a, b) || listsKeyOf(b, a)) return false
  if (own.some(network => others.some(other => prefixesOverlap(network, other)))) return false

  // Two clients of one server are in its network, although their `/32` does not show it.
  return [...own, ...others].some(isShareableSubnet) || !haveCommonPeer(a, b)
}
