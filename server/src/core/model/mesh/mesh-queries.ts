/** Queries about the interfaces and peers of a mesh, shared by several rules and editor features. */

import type { OuterIpVersion } from '../../analysis/network/tunnel-mtu.ts'
import { memoize } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { escapeControlCharacters } from '../../format/escape.ts'
import {
  formatIpAddress,
  formatIpPrefix,
  getAddressWidth,
  getIpPrefixMapKey,
  type IpAddress,
  type IpPrefix,
  prefixContains,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { InterfaceAddress, Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { findPeerForAddress } from './mesh-routes.ts'

/** Formats an interface for a message: the host name, with the interface name if the host has several. */
export function formatInterfaceName(iface: MeshInterface): string {
  return iface.host.interfaces.length > 1 ? `${iface.host.name} (${iface.interfaceName})` : iface.host.name
}

/** Formats two hosts as `db1/db2`, with the names sorted. */
export function formatHostPair(a: MeshInterface, b: MeshInterface): string {
  return [a.host.name, b.host.name].sort().join('/')
}

/** Checks whether a file shows all of its peers, each with a public key or a stand-in for it. */
export function showsAllPeers({ file }: MeshInterface): boolean {
  const hasKey = ({ publicKey, settings }: MeshPeer['section']): boolean =>
    publicKey.kind === 'known' || settings.some(({ key, placeholder }) => key === 'PublicKey' && placeholder)
  return !file.template && !file.linesMayBeElsewhere && file.peers.every(hasKey)
}

/** Checks whether every peer's public key in the file is known, so that the absence of a key can be proven. */
export function areAllPeerKeysKnown(iface: MeshInterface): boolean {
  return showsAllPeers(iface) && iface.file.peers.every(peer => peer.publicKey.kind === 'known')
}

/**
 * Finds the addresses of the remote interface that are missing from the peer's AllowedIPs, although both sides share
 * their network, or the section lists only single addresses that lead nowhere.
 */
export function findUncoveredAddresses(peer: MeshPeer): readonly InterfaceAddress[] {
  const { remote, iface } = peer
  if (!remote || peer.section.allowedIpsUnknown || iface.file.linesMayBeElsewhere) return []
  return remote.addresses.filter(
    remoteAddress =>
      remoteAddress.entry !== undefined &&
      !isLinkLocal(remoteAddress.address) &&
      (iface.addresses.some(
        ({ network }) => isShareableSubnet(network) && prefixContains(network, remoteAddress.address),
      ) ||
        listsOnlyWrongHosts(peer, remoteAddress.address)) &&
      !iface.addresses.some(localAddress => isSameAddress(localAddress.address, remoteAddress.address)) &&
      !peer.prefixes.some(({ prefix }) => prefixContains(prefix, remoteAddress.address)),
  )
}

export const isHostPrefix = ({ length, family }: IpPrefix): boolean => length === getAddressWidth(family)

function listsOnlyWrongHosts(peer: MeshPeer, { family }: IpAddress): boolean {
  const { addresses, file } = peer.remote!
  const isWrong = ({ prefix }: MeshPeer['prefixes'][number]): boolean =>
    isHostPrefix(prefix) && !addresses.some(({ address }) => isSameAddress(address, prefix))
  return (
    peer.prefixes.every(isWrong) &&
    peer.prefixes.some(({ prefix }) => prefix.family === family) &&
    !file.interface.addressesUnknown &&
    !leadsToOtherNetworks(peer)
  )
}

/** A site-to-site tunnel may carry only the networks or servers behind its hosts, and not their tunnel addresses. */
function leadsToOtherNetworks(peer: MeshPeer): boolean {
  return peer.prefixes.some(({ prefix }) => isOtherNetwork(peer, prefix))
}

/** Checks that a section allows only what is behind its peer: no tunnel address, whether right or mistyped. */
export const allowsOnlyLans = (peer: MeshPeer): boolean =>
  peer.prefixes.length > 0 &&
  !peer.section.allowedIpsUnknown &&
  peer.prefixes.every(
    ({ prefix }) =>
      isOtherNetwork(peer, prefix) && !peer.remote?.addresses.some(({ address }) => prefixContains(prefix, address)),
  )

const isOtherNetwork = (peer: MeshPeer, prefix: IpPrefix): boolean =>
  !peer.iface.addresses.some(({ network }) => prefixContains(network, prefix)) &&
  (!isHostPrefix(prefix) || mayBeBehind(peer, prefix))

/** For a peer at 10.70.0.6, 192.168.1.9 may be a server in its LAN. 10.70.0.5 is not, unless it relays that. */
function mayBeBehind({ iface, remote }: MeshPeer, address: IpAddress): boolean {
  if (!remote) return false
  const onward = findPeerForAddress(remote, address)
  if (onward && onward.remote !== iface)
    return !iface.peers.some(other => other.remote && other.remote === onward.remote)
  return !remote.addresses.some(own => areAlike(own.address, address))
}

/** Checks whether two addresses have the same first half, or differ in only one of their numbers. */
function areAlike(a: IpAddress, b: IpAddress): boolean {
  if (a.family !== b.family) return false
  const [left, right] = [a, b].map(address => formatIpAddress(address).split(a.family === 4 ? '.' : ':'))
  return (
    prefixContains(toIpPrefix(a, getAddressWidth(a.family) / 2), b) ||
    left!.filter((part, i) => part !== right![i]).length === 1
  )
}

export function isLinkLocal(address: IpAddress): boolean {
  return address.family === 6 ? address.bits >> 118n === 0x3fan : address.bits >> 16n === 0xa9fen
}

export function isSameAddress(a: IpAddress, b: IpAddress): boolean {
  return a.family === b.family && a.bits === b.bits
}

/** Returns the prefix that contains only the given address. */
export function toHostPrefix(address: IpAddress): IpPrefix {
  return toIpPrefix(address, getAddressWidth(address.family))
}

/** Checks whether a host has the address itself, or the AllowedIPs of one of its peers contain it. */
export function ownsOrRoutesAddress(interfaces: readonly MeshInterface[], address: IpAddress): boolean {
  return interfaces.some(
    iface =>
      iface.addresses.some(assigned => isSameAddress(assigned.address, address)) ||
      findPeerForAddress(iface, address) !== undefined,
  )
}

/** Checks whether some AllowedIPs of a host are unknown, so that the absence of a route cannot be proven. */
export function hasUnknownAllowedIps(interfaces: readonly MeshInterface[]): boolean {
  return interfaces.some(
    iface =>
      iface.file.linesMayBeElsewhere ||
      iface.file.peers.some(peer => peer.allowedIpsUnknown) ||
      (!iface.node && mayAddPeersInHooks(iface)),
  )
}

export const mayAddPeersInHooks = ({ file }: MeshInterface): boolean =>
  file.interface.hooks.some(({ fullCommand }) => /\b(?:addconf|setconf|syncconf|allowed-ips)\b/.test(fullCommand))

/**
 * Checks whether an address can be reached only through tunnels: an interface of the mesh has it, with any prefix
 * length, or it is in a network that interfaces share.
 */
export function isInTunnelNetwork(mesh: Mesh, address: IpAddress): boolean {
  return (
    getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address))) ||
    mesh.tunnelNetworks.some(network => prefixContains(network, address))
  )
}

const indexInterfacesByNode: (mesh: Mesh) => ReadonlyMap<unknown, readonly MeshInterface[]> = memoize(mesh => {
  return groupBy(mesh.interfaces, iface => iface.node)
})

/** Returns the interfaces of a Cassandra node in a mesh. */
export function getNodeInterfaces(mesh: Mesh | undefined, node: unknown): readonly MeshInterface[] {
  return (mesh && indexInterfacesByNode(mesh).get(node)) ?? []
}

/**
 * Returns the address family of a tunnel's outer packets, based on its endpoints. A host name or a missing endpoint
 * counts as IPv4.
 */
export function getTunnelOuterIpVersion(peer: MeshPeer): OuterIpVersion {
  return (peer.endpoint?.address ?? peer.reverse?.endpoint?.address)?.family ?? 4
}

/** For each interface, groups the [Peer] sections that refer to it by the address or host name in their Endpoint. */
export const indexPeersByEndpointHost: (
  mesh: Mesh,
) => ReadonlyMap<MeshInterface, ReadonlyMap<string, readonly MeshPeer[]>> = memoize(mesh => {
  const byInterface = new Map<MeshInterface, Map<string, MeshPeer[]>>()
  for (const iface of mesh.interfaces)
    for (const peer of iface.peers) {
      if (!peer.remote || !peer.endpoint) continue
      const host = findEndpointHost(peer)!
      const hosts = byInterface.get(peer.remote) ?? new Map<string, MeshPeer[]>()
      byInterface.set(peer.remote, hosts)
      addToGroup(hosts, host, peer)
    }
  return byInterface
})

export function findEndpointHost(peer: MeshPeer): string | undefined {
  const { endpoint } = peer
  return endpoint && (endpoint.address ? formatIpAddress(endpoint.address) : endpoint.host.toLowerCase())
}

/** Returns the name in the comment of a section, unless a template has yet to fill it in. */
export const getPeerName = ({ section: { name } }: MeshPeer): string | undefined =>
  name === undefined || containsPlaceholder(name) ? undefined : name

/** Returns the likely endpoint of an interface: the host that most of its peers use, with its own ListenPort. */
export function findLikelyEndpoint(mesh: Mesh, iface: MeshInterface): string | undefined {
  const hosts = [...(indexPeersByEndpointHost(mesh).get(iface) ?? [])].sort((a, b) => b[1].length - a[1].length)
  const host = hosts[0]?.[0] ?? iface.node?.config.address?.value
  const port = knownValue(iface.file.interface.listenPort)
  return host === undefined || !port ? undefined : formatEndpoint(host, port)
}

export function formatEndpoint(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/**
 * Formats the [Peer] section that another file needs for this interface. Returns undefined if its public key is
 * unknown.
 */
export function suggestPeerSection(mesh: Mesh, iface: MeshInterface): readonly string[] | undefined {
  return formatPeerSection(mesh, iface, findLikelyEndpoint(mesh, iface))
}

/** Like `suggestPeerSection`, but with an Endpoint that the caller has chosen, or without one. */
export function formatPeerSection(
  mesh: Mesh,
  iface: MeshInterface,
  endpoint: string | undefined,
): readonly string[] | undefined {
  const key = findLikelyPublicKey(mesh, iface)
  return key === undefined ? undefined : formatPeerLines(iface, { key, endpoint, routes: [] })
}

interface PeerValues {
  readonly key: string
  readonly endpoint: string | undefined
  /** The networks behind the peer. */
  readonly routes: readonly IpPrefix[]
}

export function formatPeerLines(iface: MeshInterface, { key, endpoint, routes }: PeerValues): readonly string[] {
  const own = iface.addresses
    .filter(
      ({ entry, address }) => entry && !isLinkLocal(address) && !routes.some(route => prefixContains(route, address)),
    )
    .map(({ address }) => toHostPrefix(address))
  return formatNamedPeer(iface.host.name, { key, endpoint, routes: [...own, ...routes] })
}

/** Formats a [Peer] section below an empty line and the name of its host. `routes` are all of its AllowedIPs. */
export function formatNamedPeer(name: string, { key, endpoint, routes }: PeerValues): readonly string[] {
  const addresses = routes.map(formatIpPrefix)
  return [
    '',
    `# ${escapeControlCharacters(name)}`,
    '[Peer]',
    `PublicKey = ${key}`,
    ...(addresses.length > 0 ? [`AllowedIPs = ${addresses.join(', ')}`] : []),
    ...(endpoint === undefined ? [] : [`Endpoint = ${endpoint}`]),
    'PersistentKeepalive = 25',
  ]
}

/**
 * Returns the public key of an interface: derived from its private key, or else the key that all its peers agree on.
 */
export function findLikelyPublicKey(mesh: Mesh, iface: MeshInterface): string | undefined {
  return iface.publicKey ?? findKeyUsedByPeers(mesh, iface)
}

function findKeyUsedByPeers(mesh: Mesh, iface: MeshInterface): string | undefined {
  const keys = new Set(
    mesh.interfaces.flatMap(other =>
      other.peers
        .filter(peer => peer.remote === iface && !peer.isLeftover)
        .flatMap(peer => knownValue(peer.section.publicKey) ?? []),
    ),
  )
  return keys.size === 1 ? [...keys][0] : undefined
}

/** Returns every interface address in the mesh, as keys of single-address prefixes. */
export const getMeshAddressKeys: (mesh: Mesh) => ReadonlySet<string | number> = memoize(
  mesh =>
    new Set(
      mesh.interfaces.flatMap(iface => iface.addresses.map(({ address }) => getIpPrefixMapKey(toHostPrefix(address)))),
    ),
)

/** Checks whether all given peers were matched by key. A match by address is only likely. */
export function arePeersMatchedByKey(...peers: readonly (MeshPeer | undefined)[]): boolean {
  return peers.every(peer => peer === undefined || peer.matchedBy === 'key')
}

/** Checks whether the two ends of a tunnel were paired only because no others were left. */
export const isLeftoverPair = ({ isLeftover, reverse }: MeshPeer): boolean => isLeftover || !!reverse?.isLeftover
