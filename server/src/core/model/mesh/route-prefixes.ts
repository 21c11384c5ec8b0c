/** Chooses the AllowedIPs entries that a host must gain and lose, so that it routes some nodes to the right peer. */

import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { getIpPrefixMapKey, type IpAddress, type IpPrefix, prefixContains } from '../../ip/ip-network.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import { type AllowedRoute, findAllowedRoute, getPeerHost, listHostPeers } from './host-graph.ts'
import { isInTunnelNetwork, toHostPrefix } from './mesh-queries.ts'
import type { RouteFault } from './route-faults.ts'
import { toUsualLan } from './site-gateways.ts'

export interface RouteChange {
  readonly added: readonly IpPrefix[]
  /** The entries that send the targets, and no other nodes, to the wrong peer. */
  readonly removed: readonly AllowedRoute[]
}

/** Prefers the prefixes that other hosts use. No prefix takes over the traffic for another node or for an endpoint. */
export function chooseRouteChange(
  cluster: Cluster,
  { host, next, targets }: Pick<RouteFault, 'host' | 'next' | 'targets'>,
): RouteChange {
  const mesh = cluster.mesh!
  const nodes = cluster.nodes.map(node => node.declared ?? node)
  const targetNodes = new Set([...targets].flatMap(({ nodes }) => nodes))
  const addresses = [...targetNodes].flatMap(node => findInternodeAddress(node) ?? [])
  const findRoute = (address: IpAddress) => findAllowedRoute(host, address)
  const leadsToNext = (route: AllowedRoute | undefined) => route !== undefined && getPeerHost(mesh, route.peer) === next

  // A prefix is exclusive if it contains none of the addresses that must keep their present route.
  const others = [
    ...nodes
      .flatMap(node => (targetNodes.has(node) || node === host.node ? [] : (findInternodeAddress(node) ?? [])))
      .filter(address => !leadsToNext(findRoute(address))),
    ...listHostPeers(host).flatMap(({ endpoint }) => endpoint?.address ?? []),
  ]
  const isExclusive = (prefix: IpPrefix) =>
    prefix.length > 1 && !others.some(address => prefixContains(prefix, address))

  const removed = unique(addresses.flatMap(address => findRoute(address) ?? [])).filter(
    ({ prefix, peer }) =>
      isExclusive(prefix) && !peer.remote?.addresses.some(({ address }) => prefixContains(prefix, address)),
  )

  // For each address, add the prefix that most other hosts use for it, or else its LAN, or else the address alone.
  const usesHostRoutes = mesh.lanAddresses.some(
    address => findRoute(address)?.prefix.length === toHostPrefix(address).length,
  )
  const added: IpPrefix[] = []
  for (const address of addresses) {
    const current = findRoute(address)
    // A wrong entry that stays, such as 10.0.0.0/16, must be beaten by a longer prefix.
    const minLength = current && !removed.includes(current) ? current.prefix.length + 1 : 0
    if (added.some(prefix => prefix.length >= minLength && prefixContains(prefix, address))) continue

    const isTunneled = isInTunnelNetwork(mesh, address)
    // Only a spoke sends a whole tunnel network to one peer.
    const fits = (prefix: IpPrefix) =>
      prefix.length >= minLength && isExclusive(prefix) && (!isTunneled || ![...targets].some(end => end.host === next))

    const used = groupBy(
      mesh.hosts.flatMap(other => findAllowedRoute(other, address)?.prefix ?? []),
      getIpPrefixMapKey,
    )
    const [usual] = keepBest(
      [...used.values()].filter(([prefix]) => fits(prefix!)),
      ({ length }) => length,
    )
    const guess = isTunneled || usesHostRoutes ? undefined : [toUsualLan(address)].find(fits)
    added.push(usual?.[0] ?? guess ?? toHostPrefix(address))
  }

  return { added, removed }
}

/** Lists the entries of AllowedIPs that cover the targets of a fault. */
export function listAllowedPrefixes({ host, targets }: RouteFault): readonly IpPrefix[] {
  const addresses = [...targets].flatMap(({ nodes }) => nodes.flatMap(node => findInternodeAddress(node) ?? []))
  return unique(addresses.map(address => findAllowedRoute(host, address)!.prefix))
}
