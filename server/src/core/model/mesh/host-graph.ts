/** The hosts of a mesh as a graph: where each [Peer] section leads, including to hosts whose files are elsewhere. */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { getIpPrefixMapKey, type IpAddress, type IpPrefix, PrefixTable } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import type { WireGuardPrefix } from '../../syntax/wireguard/syntax-tree.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { findEndpointHost, getPeerName } from './mesh-queries.ts'
import { enablesForwarding } from './mesh-routes.ts'

/** An entry of AllowedIPs. */
export interface AllowedRoute {
  readonly peer: MeshPeer
  readonly prefix: IpPrefix
  readonly entry: WireGuardPrefix
}

export const listHostPeers = ({ interfaces }: MeshHost): readonly MeshPeer[] => interfaces.flatMap(({ peers }) => peers)

/** Checks whether a host is only known as the peer of others. */
export const isExternalHost = ({ interfaces }: MeshHost): boolean => interfaces.length === 0

const getAllowedRoutes = memoize((host: MeshHost): PrefixTable<AllowedRoute> => {
  const table = new PrefixTable<AllowedRoute>()
  for (const peer of listHostPeers(host))
    for (const { prefix, entry } of peer.prefixes) table.add(prefix, { peer, prefix, entry })
  return table
})

/** Finds the most specific entry for an address among all interfaces of a host. */
export const findAllowedRoute = (host: MeshHost, address: IpAddress): AllowedRoute | undefined =>
  getAllowedRoutes(host).find(address)

/** Lists the sections that have the prefix of a route. If there are several, all but one get none of its traffic. */
export const listClaimants = ({ peer, prefix }: AllowedRoute): readonly MeshPeer[] =>
  indexClaimants(peer.iface).get(getIpPrefixMapKey(prefix))!

const indexClaimants = memoize(({ peers }: MeshInterface): ReadonlyMap<string | number, readonly MeshPeer[]> => {
  const claimants = new Map<string | number, MeshPeer[]>()
  for (const peer of peers)
    for (const key of new Set(peer.prefixes.map(({ prefix }) => getIpPrefixMapKey(prefix))))
      addToGroup(claimants, key, peer)
  return claimants
})

/** Returns what the sections for one host without files have in common. */
export const identifyExternalPeer = (peer: MeshPeer): string | undefined =>
  knownValue(peer.section.publicKey) ?? findEndpointHost(peer) ?? getPeerName(peer)

const mapUnresolvedPeers = memoize((mesh: Mesh): ReadonlyMap<MeshPeer, MeshHost> => {
  const hosts = new Map(mesh.misdirectedPeers.map(({ peer, intended }) => [peer, intended.host]))
  const unresolved = mesh.hosts.flatMap(listHostPeers).filter(peer => !peer.remote && !hosts.has(peer))
  for (const peers of groupBy(unresolved, peer => identifyExternalPeer(peer) ?? peer).values()) {
    const name = [...peers.map(({ section }) => section.name), ...peers.map(findEndpointHost)].find(Boolean) ?? 'peer'
    const host: MeshHost = { kind: 'host', name: redactWireGuardKeysInName(name), node: undefined, interfaces: [] }
    for (const peer of peers) hosts.set(peer, host)
  }
  return hosts
})

/** Returns the host that a section is meant for, even if it has the wrong key or that host has no file. */
export const getPeerHost = (mesh: Mesh, peer: MeshPeer): MeshHost =>
  peer.remote?.host ?? mapUnresolvedPeers(mesh).get(peer)!

/** Groups the sections of a host by the host that they are meant for. */
export const getPeersByHost = memoizeWithKey(
  (mesh: Mesh, host: MeshHost): ReadonlyMap<MeshHost, readonly MeshPeer[]> =>
    groupBy(listHostPeers(host), peer => getPeerHost(mesh, peer)),
  (mesh, host) => [mesh, host],
)

/** Tells a host that may forward traffic from a client such as a laptop, which only dials in. */
export const mayBeGateway: (host: MeshHost) => boolean = memoize(
  ({ interfaces }) =>
    interfaces.some(enablesForwarding) ||
    interfaces.some(
      ({ peers, addresses, file: { interface: own } }) =>
        peers.some(({ reverse }) => reverse && reverse.section.endpoint.kind !== 'absent') ||
        (own.listenPort.kind !== 'absent' &&
          !own.settings.some(({ key }) => key === 'DNS') &&
          (peers.length > 1 || addresses.some(({ network }) => isShareableSubnet(network)))),
    ),
)

/** Lists the hosts that are no standby of another. */
export const listActiveHosts = ({ hosts, standbys }: Mesh): readonly MeshHost[] =>
  standbys.size === 0 ? hosts : hosts.filter(({ interfaces }) => !interfaces.every(iface => standbys.has(iface)))
