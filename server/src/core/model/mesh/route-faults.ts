/**
 * Route faults: the causes of the broken routes that the route finder reports.
 *
 * The host that drops a packet is often not the one whose file is wrong. For each broken pair, the intended path is
 * therefore the one that needs the fewest edits, and those edits are the faults.
 */

import { lazy, memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { type IpAddress, prefixContains } from '../../ip/ip-network.ts'
import { getBasis, isGuessed } from '../../source/basis.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import {
  findAllowedRoute,
  getPeerHost,
  getPeersByHost,
  isExternalHost,
  listClaimants,
  listHostPeers,
  mayBeGateway,
} from './host-graph.ts'
import type { Mesh, MeshHost, MeshPeer } from './mesh.ts'
import { hasUnknownAllowedIps, isSameAddress } from './mesh-queries.ts'
import { findLongestRouteLength, findPeerForAddress, isRoutedDynamically, isRoutedElsewhere } from './mesh-routes.ts'
import { overridesLan, type SitePlacement } from './site-gateways.ts'
import { areGatewaysLinked, listHubsBetween } from './site-links.ts'

/** Nodes that every host treats alike. */
export interface RouteEnd {
  readonly nodes: readonly Node[]
  /** The address of the first node. */
  readonly address: IpAddress
  /** Where their traffic enters the mesh: the node itself, or the gateway of its site. */
  readonly host: MeshHost
  /** Undefined for a node with its own tunnels. */
  readonly site: SitePlacement | undefined
}

export interface RouteFault {
  /**
   * - `route`: the section of `host` for `next` lacks the targets.
   * - `table`: that section has them, but no route of `host` sends them into the tunnel.
   * - `peer`: `host` has no section for `next`.
   * - `tunnel`: `host` and `next` do not list each other.
   * - `own-lan`: `host` sends the traffic for the targets, which are behind it, to `next`.
   * - `loop`: the same, but the targets may be behind either host.
   */
  readonly kind: 'route' | 'table' | 'peer' | 'tunnel' | 'own-lan' | 'loop'
  /** The host whose file must change. */
  readonly host: MeshHost
  readonly next: MeshHost
  /** The nodes that cannot reach the targets. */
  readonly sources: ReadonlySet<RouteEnd>
  readonly targets: ReadonlySet<RouteEnd>
  /** False if the nodes may have another link, or be somewhere else. */
  readonly isProven: boolean
  /** The place of some of the nodes, if that is only likely. */
  readonly restsOn?: SitePlacement | undefined
  /** No gateway is involved: `host` and `next` are the two nodes. */
  readonly isDirect: boolean
  /** The user says that the route works. */
  readonly isOverruled?: true
}

export interface BrokenPair {
  readonly a: RouteEnd
  readonly b: RouteEnd
  readonly isProven: boolean
}

/** One edit that a path needs. */
interface Gap extends Pick<RouteFault, 'kind' | 'host' | 'next'> {
  readonly source: RouteEnd
  readonly target: RouteEnd
}

export function findRouteFaults(
  { mesh, formerGateways }: Pick<Cluster, 'formerGateways'> & { readonly mesh: Mesh },
  ends: readonly RouteEnd[],
  pairs: Iterable<BrokenPair>,
): readonly RouteFault[] {
  const faults: RouteFault[] = []
  const getFault = memoizeWithKey(
    ({ kind, host, next }: Gap) => {
      const fault = {
        kind,
        host,
        next,
        sources: new Set<RouteEnd>(),
        targets: new Set<RouteEnd>(),
        isProven: false,
        isDirect: true,
        restsOn: undefined as SitePlacement | undefined,
      }
      faults.push(fault)
      return fault
    },
    ({ kind, host, next }) => [host, next, kind],
  )

  const findGaps = createGapFinder(
    mesh,
    ends,
    (a, b) => Boolean(formerGateways?.has(a) && formerGateways.has(b)) || areGatewaysLinked(mesh, a, b),
  )

  for (const pair of pairs) {
    // wireguard/stolen-prefix has the cause. Without knowing whose each section is, any edit would be a guess.
    if (isRoutedByGuess(pair.a, pair.b) || isRoutedByGuess(pair.b, pair.a)) continue

    for (const gap of findGaps(pair)) {
      const fault = getFault(gap)
      fault.sources.add(gap.source)
      fault.targets.add(gap.target)
      fault.isProven ||= (pair.isProven && gap.kind !== 'table') || isWrongAnywhere(gap)
      fault.restsOn ??= [gap.target.site, gap.source.site].find(site => getBasis(site).kind === 'likely')
      fault.isDirect &&= gap.host.node === gap.source.nodes[0] && gap.next.node === gap.target.nodes[0]
    }
  }
  return faults
}

/** Checks whether a gap breaks a tunnel that routes nodes, even if the place of some nodes is only inferred. */
function isWrongAnywhere({ kind, host, next, source, target: { site } }: Gap): boolean {
  if (kind === 'peer') return findAllowedRoute(next, source.address)?.peer.remote?.host === host
  return kind === 'own-lan' && !isGuessed(site) && overridesLan(site!.ownRoute!)
}

function createGapFinder(
  mesh: Mesh,
  ends: readonly RouteEnd[],
  isLinked: (a: MeshHost, b: MeshHost) => boolean,
): (pair: BrokenPair) => readonly Gap[] {
  const getRelays = lazy(() => listRelays(mesh, ends))
  const getHubs = lazy(() =>
    unique([...getRelays(), ...listHubs(mesh, ends)]).filter(host => !ends.some(end => end.host === host)),
  )
  const carriesNodes = memoize((host: MeshHost) => ends.some(({ address }) => findAllowedRoute(host, address)))
  const isReadable = memoize(({ interfaces }: MeshHost) => interfaces.length > 0 && !hasUnknownAllowedIps(interfaces))

  return ({ a, b }) => {
    const ownLans = [...findOwnLanGap(mesh, a, b), ...findOwnLanGap(mesh, b, a)]

    const isRouted = findAllowedRoute(a.host, b.address) ?? findAllowedRoute(b.host, a.address)
    const isRedundant = [a, b].some(({ site }) => site && site.gateways.length > 1)
    // A pair without any route, or with redundant gateways, can be meant to connect only through a hub.
    const relays = isRouted && !isRedundant ? unique([...getRelays(), ...getHubs()]) : getHubs()
    const hasSite = a.site ?? b.site

    // Two nodes that simply do not list each other are the subject of missing-peers.ts.
    if (!hasSite && !isRouted && relays.length === 0) return []
    if (!isRouted && hasOtherLink(a, b) && hasOtherLink(b, a)) return ownLans
    // Bastions let clients into their sites, and are not meant to connect them.
    if (a.site && b.site && !carriesNodes(a.host) && !carriesNodes(b.host) && !isLinked(a.host, b.host)) return []

    // If no path over existing tunnels is found, the fault is the missing tunnel between the two ends.
    const tunnel: Gap[] =
      (hasSite || isRouted) && !isRedundant && isReadable(b.host)
        ? [{ kind: 'tunnel', host: a.host, next: b.host, source: a, target: b }]
        : []
    return [...ownLans, ...(findFewestGaps(mesh, a, b, relays) ?? tunnel).filter(({ host }) => isReadable(host))]
  }
}

/** Checks whether several sections claim the address of a node, and it is unknown which host one of them is for. */
function isRoutedByGuess({ host }: RouteEnd, { address }: RouteEnd): boolean {
  const route = findAllowedRoute(host, address)
  const claimants = route ? listClaimants(route) : []
  return claimants.length > 1 && claimants.some(({ remote, section }) => !remote && section.publicKey.kind !== 'known')
}

const hasOtherLink = ({ host }: RouteEnd, { address }: RouteEnd): boolean =>
  host.interfaces.some(iface => isRoutedElsewhere(iface, address))

function findOwnLanGap(mesh: Mesh, source: RouteEnd, target: RouteEnd): readonly Gap[] {
  const { site, host } = target
  if (!site?.ownRoute) return []
  return [{ kind: 'own-lan', host, next: getPeerHost(mesh, site.ownRoute.peer), source, target }]
}

/** Lists the hosts that are meant to forward: some host sends them the traffic for a node other than themselves. */
function listRelays(mesh: Mesh, ends: readonly RouteEnd[]): readonly MeshHost[] {
  const forwarding = mesh.hosts
    .flatMap(listHostPeers)
    .filter(({ prefixes, remote }) =>
      prefixes.some(
        ({ prefix }) =>
          !remote?.addresses.some(({ address }) => isSameAddress(address, prefix)) &&
          ends.some(({ address, host }) => !(host.node && host === remote?.host) && prefixContains(prefix, address)),
      ),
    )
  return unique(forwarding.map(peer => getPeerHost(mesh, peer))).filter(
    host => isExternalHost(host) || mayBeGateway(host),
  )
}

/** Lists the hubs between the gateways of sites, even if no route leads through them. */
function listHubs(mesh: Mesh, ends: readonly RouteEnd[]): readonly MeshHost[] {
  const gateways = unique(ends.flatMap(({ site, host }) => (site ? host : [])))
  return gateways.flatMap((a, index) => gateways.slice(index + 1).flatMap(b => listHubsBetween(mesh, a, b)))
}

/** Searches the paths over existing tunnels with Dijkstra's algorithm. Among equally wrong ones, the shortest wins. */
function findFewestGaps(mesh: Mesh, a: RouteEnd, b: RouteEnd, relays: readonly MeshHost[]): readonly Gap[] | undefined {
  const unvisited = new Set([b.host, ...relays])
  const paths = new Map([[a.host, { gaps: [] as readonly Gap[], cost: 0 }]])
  while (paths.size > 0) {
    const [host, path] = keepBest([...paths], ([, { cost }]) => -cost)[0]!
    if (host === b.host) return path.gaps
    paths.delete(host)
    unvisited.delete(host)
    for (const next of unvisited) {
      if (!getPeersByHost(mesh, host).has(next) && !getPeersByHost(mesh, next).has(host)) continue
      const gaps = [
        ...findGap(mesh, { host, next, source: a, target: b }),
        ...findGap(mesh, { host: next, next: host, source: b, target: a }),
      ]
      const cost = path.cost + gaps.length * (relays.length + 1) + 1
      if (cost < (paths.get(next)?.cost ?? Infinity)) paths.set(next, { gaps: [...path.gaps, ...gaps], cost })
    }
  }
  return undefined
}

function findGap(mesh: Mesh, hop: Omit<Gap, 'kind'>): readonly Gap[] {
  const {
    host,
    next,
    target: { address },
  } = hop
  const peers = getPeersByHost(mesh, host).get(next)
  if (peers) {
    const allowing = peers.filter(peer => findPeerForAddress(peer.iface, address) === peer)
    if (allowing.length === 0) return [{ ...hop, kind: 'route' }]
    // The route between two nodes with their own tunnels has other rules.
    const isRouted = ({ iface }: MeshPeer) =>
      findLongestRouteLength(iface, address) !== undefined ||
      isRoutedDynamically(iface) ||
      isRoutedElsewhere(iface, address)
    return (host.node && !hop.target.site) || allowing.some(isRouted) ? [] : [{ ...hop, kind: 'table' }]
  }
  const route = findAllowedRoute(host, address)
  // A section that could not be matched may be the one for the next host.
  return isExternalHost(host) || (route && !route.peer.remote) ? [] : [{ ...hop, kind: 'peer' }]
}
