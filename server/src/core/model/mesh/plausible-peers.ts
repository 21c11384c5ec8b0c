/** Plausible peers: the interfaces that can belong to one VPN when no key confirms it. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { getAddressWidth, getIpPrefixMapKey, type IpAddress, prefixContains, toIpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'
import { getHostFolder } from '../node/node-draft.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'
import { getInventoryHost, isShareableSubnet, type MeshInterfaceDraft } from './mesh-interfaces.ts'

import { findPeerForAddress } from './mesh-routes.ts'

export type PeerTest = (a: MeshInterfaceDraft, b: MeshInterfaceDraft) => boolean

/**
 * Creates a test for whether two interfaces could be peers: they belong to one cluster or inventory, or their addresses
 * and routes fit together. An address that occurs twice suggests two VPNs, which only their folders tell apart.
 */
export function createPeerTest(interfaces: readonly MeshInterfaceDraft[]): PeerTest {
  const listKeys = ({ addresses }: MeshInterface) => addresses.map(({ address }) => toAddressKey(address))
  const getIndex = lazy(() => indexInterfaces(interfaces, listKeys))
  const listTwins = memoize((iface: MeshInterface) =>
    listKeys(iface).flatMap(key =>
      getIndex()
        .get(key)!
        .filter(other => other !== iface),
    ),
  )

  // A twin is another interface with the same address. Two interfaces are peers in spite of twins only if no twin is
  // nearer in the folder tree: `prod/a.conf` goes with `prod/b.conf`, and not with `staging/b.conf`.
  const countFolders = (a: MeshInterface, b: MeshInterface) => countCommonFolders(a.file.file.path, b.file.file.path)
  const isNearest = (a: MeshInterface, b: MeshInterface) =>
    listTwins(a).every(twin => twin === b || countFolders(twin, b) <= countFolders(a, b))
  const winTie = (a: MeshInterface, b: MeshInterface) =>
    isNearest(a, b) &&
    isNearest(b, a) &&
    (countFolders(a, b) > 0 || [a, b].every(isTopLevelHost) || haveCommonPeer(a, b))

  return (a, b) => {
    if (a.node && b.node && areInSameCluster(a.node, b.node)) return true
    const [hostA, hostB] = [getInventoryHost(a), getInventoryHost(b)]
    if (hostA && hostB) return hostA.inventory === hostB.inventory && hostA.name !== hostB.name

    const sharesFolder = countFolders(a, b) > 0
    const fit =
      shareSubnet(a, b) ||
      (allowsAddressOf(a, b) && (allowsAddressOf(b, a) || haveCommonPeer(a, b))) ||
      (sharesFolder && a.interfaceName === b.interfaceName)
    return fit && (listTwins(a).length + listTwins(b).length === 0 || winTie(a, b))
  }
}

export const haveCommonPeer = (a: MeshInterface, b: MeshInterface): boolean =>
  [...getPeerKeys(a)].some(key => getPeerKeys(b).has(key))

const isTopLevelHost = ({ file }: MeshInterface): boolean => !getHostFolder(file.file.path).includes('/')

export const getPeerKeys = memoize(
  ({ peers }: MeshInterface): ReadonlySet<string> =>
    new Set(peers.flatMap(peer => knownValue(peer.section.publicKey) ?? [])),
)

export const isInNetworkOf = (iface: MeshInterface, other: MeshInterface): boolean =>
  other.addresses.some(
    ({ network }) =>
      isShareableSubnet(network) && iface.addresses.some(({ address }) => prefixContains(network, address)),
  )

export const shareSubnet = (a: MeshInterface, b: MeshInterface): boolean => isInNetworkOf(a, b) || isInNetworkOf(b, a)

/** Checks for the section of a VPN client, which calls its server and sends it all traffic. */
export const isFullTunnel = ({ section, prefixes }: MeshPeer): boolean =>
  section.endpoint.kind !== 'absent' && prefixes.some(({ prefix }) => prefix.length <= 1)

const allowsAddressOf = (iface: MeshInterface, other: MeshInterface): boolean =>
  other.addresses.some(({ address }) => findPeerForAddress(iface, address) !== undefined)

/** Checks whether two nodes have the same cluster name and a seed in common. */
export function areInSameCluster(a: Node, b: Node): boolean {
  const [name, otherName] = [knownValue(a.clusterName), knownValue(b.clusterName)]
  if (name === undefined || name !== otherName) return false
  const [seeds, otherSeeds] = [knownValue(a.seeds), knownValue(b.seeds)]
  const listsNode = (seedList: typeof seeds, node: Node) =>
    seedList?.some(({ value }) => value.address !== undefined && node.knownAddresses.includes(value.address))
  const sharesSeed = seeds?.some(seed =>
    otherSeeds?.some(other => other.value.address !== undefined && other.value.address === seed.value.address),
  )
  return Boolean(listsNode(seeds, b) || listsNode(otherSeeds, a) || sharesSeed)
}

export function indexInterfaces<K>(
  interfaces: readonly MeshInterfaceDraft[],
  getKeys: (iface: MeshInterfaceDraft) => Iterable<K>,
): ReadonlyMap<K, MeshInterfaceDraft[]> {
  const index = new Map<K, MeshInterfaceDraft[]>()
  for (const iface of interfaces) for (const key of getKeys(iface)) addToGroup(index, key, iface)
  return index
}

export const toAddressKey = (address: IpAddress) =>
  getIpPrefixMapKey(toIpPrefix(address, getAddressWidth(address.family)))
