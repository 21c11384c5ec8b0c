/** Follows the subnets behind the hosts of a mesh to their last hop. This needs no Cassandra node. */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { IpPrefix } from '../../ip/ip-network.ts'
import { getIpPrefixMapKey, isSamePrefix, prefixContains, prefixesOverlap } from '../../ip/ip-network.ts'
import type { Span } from '../../source/span.ts'
import type { AllowedRoute } from './host-graph.ts'
import { findAllowedRoute, getPeersByHost, listActiveHosts, listHostPeers } from './host-graph.ts'
import type { Mesh, MeshHost, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { hasUnknownAllowedIps } from './mesh-queries.ts'
import { enablesForwarding, isRoutedElsewhere, listLocalNetworks, mayHaveCustomRouting } from './mesh-routes.ts'
import { listSectionsFor } from './site-links.ts'

/** A subnet that the files show to be behind one host. */
export interface HostSubnet {
  readonly prefix: IpPrefix
  readonly owner: MeshHost
  /** The hook or the entry of AllowedIPs that shows it. */
  readonly span: Span
}

/** A host that gets traffic for a subnet, or from it, and does not route that subnet toward its owner. */
export interface SubnetGap {
  readonly subnet: HostSubnet
  /** The section that lacks the subnet. */
  readonly peer: MeshPeer
  /** The host whose traffic is lost. */
  readonly sender: MeshHost
  /** The sender is the owner, so the traffic comes from the subnet. */
  readonly isReturnPath: boolean
}

export function listSubnetGaps(mesh: Mesh): readonly SubnetGap[] {
  const subnets = listHostSubnets(mesh)
  const subnetsByOwner = groupBy(subnets, ({ owner }) => owner)
  const hosts = listActiveHosts(mesh)
  const routes = subnets.flatMap(subnet =>
    hosts.flatMap(sender => {
      const path = sender === subnet.owner ? [] : followSubnet(sender, subnet)
      return path.length > 0 ? { subnet, sender, path } : []
    }),
  )
  const hubs = new Set(routes.flatMap(({ path }) => path.slice(1, -1)))
  const gaps = routes.flatMap(({ subnet, sender, path }) => {
    if (path.at(-1) !== subnet.owner) return findHubGap(mesh, subnet, path)
    // A summary does not show that the sender means to reach this subnet. Nor do the routes that a hub has for others.
    const isMeant = !hubs.has(sender) && prefixContains(subnet.prefix, findEntry(sender, subnet.prefix)!.prefix)
    return isMeant ? findReturnGap(mesh, subnetsByOwner.get(sender) ?? [], path) : []
  })
  const bySection = groupBy(gaps, ({ peer }) => peer)
  return [...bySection.values()].flatMap(group =>
    [...groupBy(group, ({ subnet }) => subnet).values()].map(([gap]) => gap!),
  )
}

/** A hook is better evidence than the routes of other hosts. A subnet that two hosts may have is left out. */
function listHostSubnets(mesh: Mesh): readonly HostSubnet[] {
  const isLan = (prefix: IpPrefix): boolean =>
    isShareableSubnet(prefix) &&
    prefix.length > 1 &&
    !mesh.tunnelNetworks.some(network => prefixesOverlap(network, prefix))
  const hosts = listActiveHosts(mesh)
  const stated = hosts.flatMap(owner =>
    owner.interfaces
      .flatMap(listLocalNetworks)
      .flatMap(({ value, span }) => (isLan(value) ? { prefix: value, owner, span } : [])),
  )
  const routed = hosts
    .flatMap(listHostPeers)
    .flatMap(({ iface, remote, prefixes }) =>
      prefixes.flatMap(({ prefix, entry, isOverridden }) =>
        remote &&
        !isOverridden &&
        isLan(prefix) &&
        isLastHop(remote.host, prefix, iface.host) &&
        !stated.some(other => prefixesOverlap(other.prefix, prefix))
          ? { prefix, owner: remote.host, span: entry.span }
          : [],
      ),
    )
  return [...groupBy([...stated, ...routed], ({ prefix }) => getIpPrefixMapKey(prefix)).values()].flatMap(claims =>
    claims.every(({ owner }) => owner === claims[0]!.owner) ? claims[0]! : [],
  )
}

/** The LAN of a host takes precedence over a default route, and over a summary that leads back to the sender. */
function isLastHop(host: MeshHost, prefix: IpPrefix, sender: MeshHost): boolean {
  const route = findEntry(host, prefix)
  if (!isReadable(host)) return false
  return (
    !route || route.prefix.length <= 1 || (route.prefix.length < prefix.length && route.peer.remote?.host === sender)
  )
}

/** Finds the most specific entry for a subnet or for a part of it, since only some of its hosts may be meant. */
function findEntry(host: MeshHost, prefix: IpPrefix): AllowedRoute | undefined {
  const route = findAllowedRoute(host, prefix)
  return route && route.prefix.length >= prefix.length ? route : (findPartialEntry(host, prefix) ?? route)
}

const findPartialEntry = memoizeWithKey(
  (host: MeshHost, prefix: IpPrefix): AllowedRoute | undefined =>
    listHostPeers(host)
      .flatMap(peer => peer.prefixes.flatMap(route => (prefixContains(prefix, route.prefix) ? { ...route, peer } : [])))
      .at(-1),
  (host, prefix) => [host, getIpPrefixMapKey(prefix)],
)

/** Lists the hosts that traffic for a subnet passes. Empty if the sender has at most a default route for it. */
function followSubnet(sender: MeshHost, { prefix, owner }: HostSubnet): readonly MeshHost[] {
  if ((findEntry(sender, prefix)?.prefix.length ?? 0) <= 1) return []
  const path: MeshHost[] = []
  for (
    let host: MeshHost | undefined = sender;
    host && !path.includes(host);
    host = findEntry(host, prefix)?.peer.remote?.host
  ) {
    path.push(host)
    if (host === owner) break
  }
  return path
}

/** Finds the first host after the sender that has a tunnel to the owner, and does not use it. */
function findHubGap(mesh: Mesh, subnet: HostSubnet, [sender, ...others]: readonly MeshHost[]): readonly SubnetGap[] {
  const hub = others.find(host => getPeersByHost(mesh, host).has(subnet.owner))
  if (!hub || !isReadable(hub) || hub.interfaces.some(iface => isRoutedElsewhere(iface, subnet.prefix))) return []
  return [{ subnet, peer: getPeersByHost(mesh, hub).get(subnet.owner)!.at(-1)!, sender: sender!, isReturnPath: false }]
}

/**
 * WireGuard also drops a packet whose source is not in AllowedIPs, unless NAT has replaced that source. A host that
 * lets in some of the sender's subnets may keep out the others on purpose.
 */
function findReturnGap(mesh: Mesh, ofSender: readonly HostSubnet[], path: readonly MeshHost[]): readonly SubnetGap[] {
  for (const [index, host] of path.slice(1).entries()) {
    const previous = path[index]!
    const peer = getPeersByHost(mesh, host).get(previous)?.at(-1)
    if (!peer || mayTranslateAddresses(previous) || !isReadable(host)) break
    if (ofSender.some(({ prefix }) => findEntry(host, prefix))) continue
    // A host that nobody routes to may have a LAN, and use the tunnel only by itself.
    return ofSender
      .filter(subnet => isRoutedByOthers(mesh, subnet) || subnet.owner.interfaces.some(enablesForwarding))
      .map(subnet => ({ subnet, peer, sender: subnet.owner, isReturnPath: true }))
  }
  return []
}

const isRoutedByOthers = (mesh: Mesh, { owner, prefix }: HostSubnet): boolean =>
  listSectionsFor(mesh, owner).some(({ prefixes }) => prefixes.some(entry => isSamePrefix(entry.prefix, prefix)))

const isReadable = memoize(({ interfaces }: MeshHost): boolean => !hasUnknownAllowedIps(interfaces))

const mayTranslateAddresses = memoize(({ interfaces }: MeshHost): boolean =>
  interfaces.some(
    iface =>
      iface.file.managed !== undefined ||
      mayHaveCustomRouting(iface) ||
      iface.file.interface.hooks.some(({ fullCommand }) => /masquerade|snat|netmap/i.test(fullCommand)),
  ),
)
