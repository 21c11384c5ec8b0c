/**
 * Routing on a WireGuard host: the interface that routes a packet, and the peer whose AllowedIPs match it.
 */

import { memoize } from '../../cache/memoize.ts'
import {
  type IpAddress,
  type IpPrefix,
  PrefixTable,
  parseIpAddress,
  parseIpPrefix,
  prefixContains,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'
import { createSpan } from '../../source/span.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'
import { listHookAddresses } from './mesh-interfaces.ts'

/**
 * Returns the cryptokey routing table of an interface: peers by AllowedIPs. The longest prefix wins; among equal
 * prefixes, the last.
 */
export const getCryptokeyTable: (iface: MeshInterface) => PrefixTable<MeshPeer> = memoize(iface => {
  const table = new PrefixTable<MeshPeer>()
  for (const peer of iface.peers) for (const { prefix } of peer.prefixes) table.add(prefix, peer)
  return table
})

/**
 * Finds the peer to which an interface sends packets for an address. It is also the only peer from which packets with
 * that source are accepted.
 */
export function findPeerForAddress(iface: MeshInterface, address: IpAddress): MeshPeer | undefined {
  return getCryptokeyTable(iface).find(address)
}

const routingDaemonPattern = /\b(?:bird[6c]?|frr|vtysh|bgpd|ospfd|babeld|quagga|zebra|olsrd|batctl|nebula)\b/i

/** Checks whether wg-quick adds routes for AllowedIPs to the main routing table. */
export function routesAllowedIps({ file }: Pick<MeshInterface, 'file'>): boolean {
  const table = knownValue(file.interface.table)
  return table === undefined || table === 'auto' || table === 'main' || table === '254'
}

/**
 * Checks whether something other than wg-quick may add routes: a routing daemon, `ip rule`, or a script that Foretell
 * cannot read.
 */
export function mayHaveCustomRouting(iface: MeshInterface): boolean {
  if (iface.file.managed) return iface.file.managed.hasUnknownRoutes
  return iface.file.interface.hooks.some(
    ({ key, fullCommand }) =>
      (key === 'PostUp' || key === 'PreUp') &&
      (routingDaemonPattern.test(fullCommand) ||
        /\bip\s+(?:-[46]\s+)?rule\b|\.sh\b|\bsource\b|\bsystemctl\b|\bservice\b/.test(fullCommand)),
  )
}

/**
 * Checks whether an AllowedIPs entry is so wide that it is probably only a filter. On an interface that adds no routes
 * for it, a routing daemon then decides what enters the tunnel.
 */
export function mayBeRoutedByDaemon({ family, length }: IpPrefix): boolean {
  return length <= (family === 4 ? 16 : 48)
}

/** A route that a file adds. */
export interface StatedRoute extends Located<IpPrefix> {
  /** The `via` address. */
  readonly router?: IpAddress | undefined
  /** The `add` of `ip route add`, which fails if the route exists. */
  readonly addWord?: Span | undefined
}

/** Returns the prefixes that hooks route to the interface, or may. */
export const getHookRoutes = (iface: MeshInterface): readonly IpPrefix[] =>
  parseHookRoutes(iface).flatMap(({ value, leads }) => (leads === 'outside' ? [] : value))

/** Lists the routes that are certain to lead into the interface, apart from those of Address and AllowedIPs. */
export const listTunnelRoutes = (iface: MeshInterface): readonly StatedRoute[] => [
  ...parseHookRoutes(iface).filter(({ leads }) => leads === 'inside'),
  ...(iface.file.managed?.routes ?? []),
]

/** Checks whether a hook routes an address over another link. */
export const isRoutedElsewhere = (iface: MeshInterface, address: IpAddress): boolean =>
  parseHookRoutes(iface).some(
    ({ value, leads }) => leads === 'outside' && value.length > 0 && prefixContains(value, address),
  )

/**
 * Lists the networks of a host outside its tunnels: those in which a hook gives it an address, or to which it forwards.
 */
export const listLocalNetworks = (iface: MeshInterface): readonly Located<IpPrefix>[] => [
  ...listHookAddresses(iface.file).flatMap(({ network, span, device }) =>
    iface.host.interfaces.some(({ interfaceName }) => interfaceName === device) ? [] : { value: network, span },
  ),
  ...(enablesForwarding(iface)
    ? parseHookRoutes(iface).filter(({ leads, router }) => leads === 'outside' && !router)
    : []),
]

interface HookRoute extends StatedRoute {
  readonly leads: 'inside' | 'outside' | 'unknown'
}

const routeCommandPattern =
  /\b(?:ip\s+(?:-[46]\s+)?r(?:oute)?\s+(?:add|replace|append|change)|route\s+add(?:\s+-net|\s+-host)?)\s+(?:to\s+)?(\S{1,64})([^;&|]{0,200})/g

const parseHookRoutes = memoize((iface: MeshInterface): readonly HookRoute[] =>
  iface.file.interface.hooks
    .filter(({ key }) => key === 'PostUp' || key === 'PreUp')
    .flatMap(hook =>
      [...hook.command.matchAll(routeCommandPattern)].flatMap(({ 0: command, 1: destination, 2: options, index }) => {
        const value = parseIpPrefix(destination === 'default' ? '0.0.0.0/0' : destination!)
        const router = parseIpAddress(/\bvia\s+(\S+)/.exec(options!)?.[1] ?? '')
        const leads = findDirection(iface, /\bdev\s+(\S+)/.exec(options!)?.[1], router)
        const span = hook.setting.valueSpan
        const start = span.start + index + command.indexOf('add')
        const addWord =
          command.startsWith('ip') && span.file.text.startsWith('add', start)
            ? createSpan(span.file, start, start + 3)
            : undefined
        return value ? { value, span, addWord, router, leads } : []
      }),
    ),
)

function findDirection(
  iface: MeshInterface,
  device: string | undefined,
  router: IpAddress | undefined,
): HookRoute['leads'] {
  if (device !== undefined) return device === '%i' || device === iface.interfaceName ? 'inside' : 'outside'
  if (!router) return 'unknown'
  if (iface.addresses.some(({ network }) => prefixContains(network, router))) return 'inside'
  return findPeerForAddress(iface, router) ? 'unknown' : 'outside'
}

/** Lists the prefixes that are routed to the interface: its own networks, and the routes that its files add. */
export function listInterfaceRoutes(iface: MeshInterface): readonly IpPrefix[] {
  const routesPeers = routesAllowedIps(iface) || mayHaveCustomRouting(iface)
  return [
    ...iface.addresses.map(({ network }) => network),
    ...getHookRoutes(iface),
    ...(iface.file.managed?.routes.map(({ value }) => value) ?? []),
    ...(routesPeers ? iface.peers.flatMap(peer => peer.prefixes.map(({ prefix }) => prefix)) : []),
  ]
}

const getRouteTable: (iface: MeshInterface) => PrefixTable<number> = memoize(iface => {
  const table = new PrefixTable<number>()
  for (const prefix of listInterfaceRoutes(iface)) table.add(prefix, prefix.length)
  return table
})

/**
 * Returns the prefix length of the interface's longest route that matches the address, or undefined if none matches.
 */
export function findLongestRouteLength(iface: MeshInterface, address: IpAddress): number | undefined {
  return getRouteTable(iface).find(address)
}

export const enablesForwarding = ({ file }: MeshInterface): boolean =>
  file.interface.hooks.some(({ command }) => command.toLowerCase().includes('forward'))

/**
 * Checks whether an interface leaves all routing to another program. Its peer then allows every address, and BGP or
 * the like decides what enters the tunnel.
 */
export const isRoutedDynamically = (iface: MeshInterface): boolean =>
  !routesAllowedIps(iface) &&
  getHookRoutes(iface).length === 0 &&
  !iface.file.managed?.routes.length &&
  iface.peers.some(({ prefixes }) => prefixes.some(({ prefix }) => prefix.length <= 1))
