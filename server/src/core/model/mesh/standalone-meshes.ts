/**
 * Standalone meshes: the WireGuard meshes that no Cassandra cluster uses, as reports show them. Unlike a `Mesh`, they
 * include the hosts that are only known as the peers of other hosts.
 */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatIpAddress, formatIpPrefix, getAddressWidth, type IpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getOriginPath, isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, getCommonFolder } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { assessTunnel, type TunnelState } from './handshakes.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { findEndpointHost, formatEndpoint, getPeerName, isHostPrefix, isLinkLocal } from './mesh-queries.ts'
import { hasAssumedKeys, hasOnlyBlankedKeys, isInterfaceRejected } from './node-faults.ts'

export interface StandaloneMesh {
  /** Differs from the name of every cluster and every other standalone mesh. */
  readonly name: string
  /** The hosts with files come first. */
  readonly hosts: readonly StandaloneHost[]
  /** The host that each peer section refers to. */
  readonly hostByPeer: ReadonlyMap<MeshPeer, StandaloneHost>
  /** The hosts that each host lists or is listed by. */
  readonly neighbors: ReadonlyMap<StandaloneHost, ReadonlySet<StandaloneHost>>
  /** The sections that have the wrong key for their host. */
  readonly misdirectedPeers: ReadonlySet<MeshPeer>
  readonly rejectedInterfaces: ReadonlySet<MeshInterface>
  /** The interfaces whose keys are taken to be filled in on their hosts. */
  readonly blankedInterfaces: ReadonlySet<MeshInterface>
  readonly assessTunnel: (peer: MeshPeer) => TunnelState
}

export interface StandaloneHost {
  /** Unique within the mesh. */
  readonly name: string
  /** Empty for a host that is only known as a peer. */
  readonly interfaces: readonly MeshInterface[]
  /** The host's own tunnel addresses, or else the single addresses that its peers allow it. None is link-local. */
  readonly addresses: readonly IpAddress[]
  /** The endpoints that its peers use. */
  readonly endpoints: readonly string[]
  /** A peer uses an endpoint whose value is unknown. */
  readonly hasUnknownEndpoint: boolean
  readonly span: Span
}

interface MeshesAndClusters {
  readonly meshes: readonly Mesh[]
  readonly clusters: readonly Cluster[]
}

export const isPeerOnly = (host: StandaloneHost): boolean => host.interfaces.length === 0

export const listStandaloneMeshes: (model: MeshesAndClusters) => readonly StandaloneMesh[] = memoize(model => {
  const used = new Set(model.clusters.map(({ mesh }) => mesh))
  const unused = model.meshes.filter(
    mesh =>
      !used.has(mesh) &&
      mesh.interfaces.every(({ node }) => !node) &&
      mesh.interfaces.some(({ peers }) => peers.length > 0),
  )
  const groups = joinMeshesWithCommonPeers(unused)
  const names = makeUnique(
    groups.map(group => ({ name: chooseMeshName(group), qualifier: describeLocation(group) })),
    model.clusters.map(({ name }) => name),
  )
  return groups.map((group, index) => buildStandaloneMesh(names[index]!, group))
})

/** Joins meshes that list the same peer, such as the spokes of a hub whose file is not in the workspace. */
function joinMeshesWithCommonPeers(meshes: readonly Mesh[]): readonly (readonly Mesh[])[] {
  // Meshes whose own hosts have the same key are alternatives.
  const ownKeys = groupBy(
    meshes.flatMap(({ interfacesByKey }) => [...interfacesByKey.keys()]),
    key => key,
  )
  const isAlternative = ({ interfacesByKey }: Mesh) =>
    [...interfacesByKey.keys()].some(key => ownKeys.get(key)!.length > 1)

  const listKeys = memoize((mesh: Mesh) =>
    (isAlternative(mesh) ? [] : mesh.interfaces)
      .flatMap(({ peers }) => peers.filter(({ remote }) => !remote))
      .flatMap(peer => knownValue(peer.section.publicKey) ?? listRunTimeIdentities(peer))
      // Meshes under different foretell.yaml files belong to different projects, and stay apart.
      .map(key => `${key} ${mesh.config.file?.path}`),
  )
  const meshesByKey = new Map<string, Mesh[]>()
  for (const mesh of meshes) for (const key of listKeys(mesh)) addToGroup(meshesByKey, key, mesh)

  const visited = new Set<Mesh>()
  return meshes.flatMap(start => {
    if (visited.has(start)) return []
    const group = new Set([start])
    for (const mesh of group) {
      visited.add(mesh)
      for (const key of listKeys(mesh)) {
        for (const other of meshesByKey.get(key) ?? []) group.add(other)
        meshesByKey.delete(key)
      }
    }
    return [[...group]]
  })
}

/**
 * Identifies a peer whose key is only known at run time: by the line of the template that the hosts of an inventory
 * share, or by its endpoint and AllowedIPs. A default route alone identifies nothing.
 */
function listRunTimeIdentities(peer: MeshPeer): readonly string[] {
  const { file } = peer.iface.file
  const inventory = isRendered(file) ? file.host?.inventory : undefined
  const { file: source, start } = resolveOrigin(peer.section.header)
  const prefixes = peer.prefixes.flatMap(({ prefix }) => (prefix.length > 0 ? formatIpPrefix(prefix) : []))
  const addresses = [findEndpointHost(peer) ?? [], prefixes].flat()
  return [
    ...(inventory === undefined ? [] : [`${inventory} ${source.path} ${start}`]),
    ...(addresses.length > 0 ? [`${inventory} ${addresses.join()}`] : []),
  ]
}

const listInterfaces = (group: readonly Mesh[]): readonly MeshInterface[] => group.flatMap(mesh => mesh.interfaces)
/** Returns the line of the inventory for a host that has one, and else the start of the interface's file. */
const getDeclaration = ({ file: { file }, span }: MeshInterface): Span =>
  isRendered(file) && file.host ? file.declaration : span

/** Returns the interface name that most hosts use, unless each file is named after its host. */
function chooseMeshName(group: readonly Mesh[]): string {
  const interfaces = listInterfaces(group)
  const byName = groupBy(interfaces, ({ interfaceName }) => interfaceName)
  const [name, namesakes] = [...byName].reduce((best, entry) => (entry[1].length > best[1].length ? entry : best))
  const isCommon = namesakes.length > 1 || interfaces.length === 1
  return isCommon && name !== '' && !containsPlaceholder(name) ? name : 'wireguard'
}

function describeLocation(group: readonly Mesh[]): string {
  const paths = listInterfaces(group).map(({ span }) => getOriginPath(span))
  const hostNames = group.flatMap(({ hosts }) => hosts.map(({ name }) => name))
  const folder = paths.length === 1 ? dirName(paths[0]!) : getCommonFolder(paths)
  return hostNames.length === 2 || folder === '' ? hostNames.slice(0, 2).join(', ') : folder
}

/** Qualifies the names that occur twice or are reserved, and numbers those that are still equal. */
function makeUnique(
  items: readonly { readonly name: string; readonly qualifier: string }[],
  reserved: readonly string[] = [],
): readonly string[] {
  const byName = groupBy(items, ({ name }) => name)
  const counts = new Map<string, number>()
  return items.map(({ name, qualifier }) => {
    const qualified = byName.get(name)!.length > 1 || reserved.includes(name) ? `${name} (${qualifier})` : name
    const ordinal = (counts.get(qualified) ?? 0) + 1
    counts.set(qualified, ordinal)
    return redactWireGuardKeysInName(ordinal === 1 ? qualified : `${qualified} ${ordinal}`)
  })
}

export function buildStandaloneMesh(name: string, group: readonly Mesh[]): StandaloneMesh {
  const intended = new Map(group.flatMap(mesh => mesh.misdirectedPeers.map(entry => [entry.peer, entry.intended])))
  const peers = listInterfaces(group).flatMap(iface => iface.peers)
  const peersByHost = groupBy(peers, peer => (peer.remote ?? intended.get(peer))?.host ?? identifyPeer(peer))
  const keys = unique([...group.flatMap(({ hosts }) => hosts), ...peersByHost.keys()])

  const drafts = keys.map(key => describeHost(typeof key === 'string' ? undefined : key, peersByHost.get(key) ?? []))
  const names = makeUnique(drafts)
  const hosts = drafts.map(({ qualifier: _, ...draft }, index): StandaloneHost => ({ ...draft, name: names[index]! }))
  const hostByPeer = new Map(keys.flatMap((key, i) => (peersByHost.get(key) ?? []).map(peer => [peer, hosts[i]!])))

  const neighbors = new Map(hosts.map(host => [host, new Set<StandaloneHost>()]))
  for (const host of hosts)
    for (const peer of host.interfaces.flatMap(iface => iface.peers)) {
      const other = hostByPeer.get(peer)!
      if (other === host) continue
      neighbors.get(host)!.add(other)
      neighbors.get(other)!.add(host)
    }

  const meshByInterface = new Map(group.flatMap(mesh => mesh.interfaces.map(iface => [iface, mesh])))
  const rejected = group.flatMap(mesh =>
    mesh.interfaces.filter(iface => isInterfaceRejected(mesh, iface) && !hasOnlyBlankedKeys(mesh, iface)),
  )
  return {
    name,
    hosts,
    hostByPeer,
    neighbors,
    misdirectedPeers: new Set(intended.keys()),
    rejectedInterfaces: new Set(rejected),
    blankedInterfaces: new Set(
      group.flatMap(mesh =>
        mesh.interfaces.filter(iface => hasOnlyBlankedKeys(mesh, iface) || hasAssumedKeys(mesh, iface)),
      ),
    ),
    assessTunnel: peer => assessTunnel(meshByInterface.get(peer.iface)!, peer),
  }
}

/** Returns a text that is equal for the sections that refer to the same host without files. */
function identifyPeer(peer: MeshPeer): string {
  const { section, prefixes, iface } = peer
  const endpoint = findEndpointHost(peer)
  const addresses = [endpoint ?? [], prefixes.map(({ prefix }) => formatIpPrefix(prefix))].flat()
  // Sections for different hosts may allow the same network.
  const hasAddress = endpoint !== undefined || prefixes.some(({ prefix }) => isHostPrefix(prefix))
  return (
    knownValue(section.publicKey) ??
    getPeerName(peer) ??
    (hasAddress ? addresses.join() : `${iface.file.file.path} ${section.header.start}`)
  )
}

/** Describes a host from its own files, if it has any, and from the sections that refer to it. */
function describeHost(
  host: MeshHost | undefined,
  peers: readonly MeshPeer[],
): StandaloneHost & { readonly qualifier: string } {
  const interfaces = host?.interfaces ?? []
  const ownAddresses = interfaces.flatMap(iface => iface.addresses.map(({ address }) => address))
  const candidates = ownAddresses.length > 0 ? ownAddresses : peers.flatMap(listSingleAddresses)
  const addresses = new Map(
    candidates.filter(address => !isLinkLocal(address)).map(address => [formatIpAddress(address), address]),
  )
  const withEndpoint = peers.filter(({ endpoint }) => endpoint)
  const [firstAddress] = addresses.keys()
  const label = firstAddress ?? (withEndpoint[0] && findEndpointHost(withEndpoint[0])) ?? 'peer'
  const span = (interfaces[0] && getDeclaration(interfaces[0])) ?? peers[0]!.section.header
  return {
    name: host?.name ?? peers.find(({ section }) => section.name)?.section.name ?? label,
    qualifier: host ? getOriginPath(span) : (firstAddress ?? `of ${peers[0]!.iface.host.name}`),
    interfaces,
    addresses: [...addresses.values()],
    endpoints: unique(withEndpoint.map(peer => formatEndpoint(findEndpointHost(peer)!, peer.endpoint!.port))),
    hasUnknownEndpoint: peers.some(({ section }) => section.endpoint.kind === 'unknown'),
    span,
  }
}

/** Lists the single addresses in AllowedIPs. Several in one family mean that the peer forwards for other hosts. */
function listSingleAddresses({ prefixes }: MeshPeer): readonly IpAddress[] {
  const singles = prefixes
    .map(({ prefix }) => prefix)
    .filter(({ length, family }) => length === getAddressWidth(family))
  return [...groupBy(singles, ({ family }) => family).values()].flatMap(family => (family.length === 1 ? family : []))
}
