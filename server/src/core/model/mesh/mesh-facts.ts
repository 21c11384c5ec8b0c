/** Questions about ends and pairs of a mesh that several rules and features ask. */

import type { OuterIpVersion } from '../../analysis/network/tunnel-mtu.ts'
import { memoize } from '../../cache/memo.ts'
import { addToGroup, groupBy } from '../../collections/groups.ts'
import {
  formatIpAddress,
  getAddressWidth,
  getPrefixKey,
  type IpAddress,
  type IpPrefix,
  prefixContains,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { InterfaceAddress, Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { isSharedNetwork } from './mesh-ends.ts'
import { findPeerForAddress } from './mesh-routes.ts'

/** How a message calls an end: the host, and the interface where the host has several. */
export function formatInterfaceName(iface: MeshInterface): string {
  return iface.host.interfaces.length > 1 ? `${iface.host.name} (${iface.interfaceName})` : iface.host.name
}

/** `db1/db2`, names in order. */
export function formatHostPair(a: MeshInterface, b: MeshInterface): string {
  return [a.host.name, b.host.name].sort().join('/')
}

/** Every peer's key of the file can be read: "nobody here has this key" is true or false. */
export function areAllPeerKeysKnown(iface: MeshInterface): boolean {
  return (
    !iface.file.template &&
    !iface.file.linesMayBeElsewhere &&
    iface.file.peers.every(peer => peer.publicKey.kind === 'known')
  )
}

/** Addresses of the other end that this block should carry and does not: those in a network that both ends share. */
export function findUncoveredAddresses(peer: MeshPeer): readonly InterfaceAddress[] {
  const { remote, iface } = peer
  if (!remote || peer.section.allowedIpsUnknown || iface.file.linesMayBeElsewhere) return []
  return remote.addresses.filter(
    remoteAddress =>
      remoteAddress.entry !== undefined &&
      !isLinkLocal(remoteAddress.address) &&
      iface.addresses.some(
        localAddress =>
          isSharedNetwork(localAddress.network) && prefixContains(localAddress.network, remoteAddress.address),
      ) &&
      !iface.addresses.some(localAddress => isSameAddress(localAddress.address, remoteAddress.address)) &&
      !peer.prefixes.some(({ prefix }) => prefixContains(prefix, remoteAddress.address)),
  )
}

export function isLinkLocal(address: IpAddress): boolean {
  return address.family === 6 ? address.bits >> 118n === 0x3fan : address.bits >> 16n === 0xa9fen
}

export function isSameAddress(a: IpAddress, b: IpAddress): boolean {
  return a.family === b.family && a.bits === b.bits
}

/** A single address as a prefix. */
export function toHostPrefix(address: IpAddress): IpPrefix {
  return toIpPrefix(address, getAddressWidth(address.family))
}

/** Whether the host has the address itself, or some peer of it carries it. */
export function coversAddress(interfaces: readonly MeshInterface[], address: IpAddress): boolean {
  return interfaces.some(
    iface =>
      iface.addresses.some(assigned => isSameAddress(assigned.address, address)) ||
      findPeerForAddress(iface, address) !== undefined,
  )
}

/** Some AllowedIPs of the host cannot be read: "nobody carries it" is unknown. */
export function hasUnknownAllowedIps(interfaces: readonly MeshInterface[]): boolean {
  return interfaces.some(
    iface => iface.file.linesMayBeElsewhere || iface.file.peers.some(peer => peer.allowedIpsUnknown),
  )
}

/**
 * An address that only tunnels lead to: some interface of the mesh carries it, whatever its prefix length, or it lies
 * in a network that interfaces share.
 */
export function isInTunnelNetwork(mesh: Mesh, address: IpAddress): boolean {
  return (
    getMeshAddressKeys(mesh).has(getPrefixKey(toHostPrefix(address))) ||
    mesh.tunnelNetworks.some(network => prefixContains(network, address))
  )
}

const indexInterfacesByNode: (mesh: Mesh) => ReadonlyMap<unknown, readonly MeshInterface[]> = memoize(mesh => {
  return groupBy(mesh.interfaces, iface => iface.node)
})

/** Ends of a Cassandra node in a mesh. */
export function getNodeInterfaces(mesh: Mesh | undefined, node: unknown): readonly MeshInterface[] {
  return (mesh && indexInterfacesByNode(mesh).get(node)) ?? []
}

/** The family of a tunnel's outer packets, as far as an endpoint tells; a name or none counts as IPv4. */
export function getOuterFamily(peer: MeshPeer): OuterIpVersion {
  return (peer.endpoint?.address ?? peer.reverse?.endpoint?.address)?.family ?? 4
}

/** How often each host is dialled for each end's key: `address or name` → the blocks. */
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

/** Where an end can be dialled, by the word of most of its peers, with its own ListenPort. */
export function findLikelyEndpoint(mesh: Mesh, iface: MeshInterface): string | undefined {
  const hosts = [...(indexPeersByEndpointHost(mesh).get(iface) ?? [])].sort((a, b) => b[1].length - a[1].length)
  const host = hosts[0]?.[0] ?? iface.node?.config.address?.value
  const port = knownValue(iface.file.interface.listenPort)
  return host === undefined || !port ? undefined : formatEndpoint(host, port)
}

export function formatEndpoint(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/** The block that another file needs for this end; undefined while its public key is not known. */
export function suggestPeerSection(mesh: Mesh, iface: MeshInterface): readonly string[] | undefined {
  return formatPeerSection(mesh, iface, findLikelyEndpoint(mesh, iface))
}

/** Like `peerBlockFor`, with an Endpoint that the caller has chosen, or without one. */
export function formatPeerSection(
  mesh: Mesh,
  iface: MeshInterface,
  endpoint: string | undefined,
): readonly string[] | undefined {
  const key = findLikelyPublicKey(mesh, iface)
  if (key === undefined) return undefined
  const addresses = iface.addresses
    .filter(assigned => assigned.entry && !isLinkLocal(assigned.address))
    .map(({ address }) => `${formatIpAddress(address)}/${getAddressWidth(address.family)}`)
  return [
    '',
    `# ${iface.host.name}`,
    '[Peer]',
    `PublicKey = ${key}`,
    ...(addresses.length > 0 ? [`AllowedIPs = ${addresses.join(', ')}`] : []),
    ...(endpoint === undefined ? [] : [`Endpoint = ${endpoint}`]),
    'PersistentKeepalive = 25',
  ]
}

/** By its private key, else as all others have it. */
export function findLikelyPublicKey(mesh: Mesh, iface: MeshInterface): string | undefined {
  return iface.publicKey ?? findKeyUsedByPeers(mesh, iface)
}

function findKeyUsedByPeers(mesh: Mesh, iface: MeshInterface): string | undefined {
  const keys = new Set(
    mesh.interfaces.flatMap(other =>
      other.peers.filter(peer => peer.remote === iface).flatMap(peer => knownValue(peer.section.publicKey) ?? []),
    ),
  )
  return keys.size === 1 ? [...keys][0] : undefined
}

/** Every address that some file of the mesh gives a host, as keys of single addresses. */
export const getMeshAddressKeys: (mesh: Mesh) => ReadonlySet<string | number> = memoize(
  mesh =>
    new Set(
      mesh.interfaces.flatMap(iface => iface.addresses.map(({ address }) => getPrefixKey(toHostPrefix(address)))),
    ),
)

/** Whether keys tell that the blocks are for each other's ends; else addresses make it likely. */
export function areMatchedByKey(...peers: readonly (MeshPeer | undefined)[]): boolean {
  return peers.every(peer => peer === undefined || peer.matchedBy === 'key')
}
