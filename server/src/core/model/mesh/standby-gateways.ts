/**
 * Standby gateways: hosts with the address, the key and the peers of another gateway. A program such as keepalived
 * starts the tunnel on one of them at a time.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { IpPrefix } from '../../ip/ip-network.ts'
import { formatIpPrefix, getAddressWidth, prefixContains } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import { findNamedDatacenter, findNamedRole, type NamingContext } from './host-labels.ts'
import type { MeshInterface } from './mesh.ts'
import { getInterfaceHostAlias } from './mesh-interfaces.ts'
import { enablesForwarding, listInterfaceRoutes } from './mesh-routes.ts'
import { toAddressKey } from './plausible-peers.ts'

/** Maps each standby to the first interface like it, which represents both. The peers need not be resolved yet. */
export function findStandbys<T extends MeshInterface>(
  interfaces: readonly T[],
  naming: NamingContext,
): ReadonlyMap<T, T> {
  const candidates = interfaces.filter(
    ({ node, addresses, file }) => !node && addresses.length > 0 && file.peers.length > 0,
  )
  const copies = [...groupBy(candidates, identify).values()].filter(group => {
    // Hosts of one name are the same host in several setups.
    if (group.length < 2 || new Set(group.map(getInterfaceHostAlias)).size < group.length) return false
    const sections = interfaces.flatMap(iface => (group.includes(iface) ? [] : iface.file.peers))
    const [site, otherSite] = new Set(group.map(iface => findNamedDatacenter(iface, interfaces, naming) ?? ''))
    if (otherSite !== undefined) return false
    if (site !== '' && findNamedRole(group[0]!, site) === 'gateway') return true
    return isGateway(group[0]!, sections) && !isHostMissing(group[0]!, sections, interfaces)
  })
  return new Map(
    copies.flatMap(group => {
      const [active, ...others] = group.toSorted((a, b) =>
        compareNaturally(getInterfaceHostAlias(a), getInterfaceHostAlias(b)),
      )
      return others.map(standby => [standby, active!] as const)
    }),
  )
}

const identify = ({ addresses, publicKey, file }: MeshInterface): string =>
  JSON.stringify([
    addresses.map(({ address }) => toAddressKey(address)),
    publicKey,
    knownValue(file.interface.listenPort),
    // Two placeholders need not stand for one key, so such peers must be written alike.
    file.peers
      .map(({ publicKey, allowedIps }) => knownValue(publicKey) ?? allowedIps.map(formatIpPrefix).join())
      .sort(),
  ])

const listSubnets = ({ allowedIps }: WireGuardPeer) =>
  allowedIps.filter(({ length, family }) => length < getAddressWidth(family))

function isGateway(iface: MeshInterface, otherSections: readonly WireGuardPeer[]): boolean {
  const own = new Set(iface.addresses.map(({ address }) => toAddressKey(address)))
  const isForHost = ({ allowedIps }: WireGuardPeer) => allowedIps.some(entry => own.has(toAddressKey(entry)))
  return (
    enablesForwarding(iface) ||
    findNamedRole(iface) === 'hub' ||
    iface.file.peers.filter(peer => listSubnets(peer).length > 0).length > 1 ||
    otherSections.some(section => isForHost(section) && listSubnets(section).length > 0)
  )
}

/** Checks whether the others expect a server at an address that no file has, so that a copy may be meant for it. */
function isHostMissing(
  { addresses }: MeshInterface,
  sections: readonly WireGuardPeer[],
  interfaces: readonly MeshInterface[],
): boolean {
  const taken = new Set(interfaces.flatMap(iface => iface.addresses.map(({ address }) => toAddressKey(address))))
  const isFree = (entry: IpPrefix): boolean =>
    entry.length === getAddressWidth(entry.family) &&
    !taken.has(toAddressKey(entry)) &&
    addresses.some(({ network }) => prefixContains(network, entry))
  return sections.some(
    section =>
      (section.endpoint.kind !== 'absent' || listSubnets(section).length > 0) && section.allowedIps.some(isFree),
  )
}

/** Checks whether a standby would route the same traffic as its active gateway. */
export function hasSameRoutes(a: MeshInterface, b: MeshInterface): boolean {
  const format = (iface: MeshInterface): string =>
    [
      ...iface.peers.flatMap(({ section, prefixes }) =>
        prefixes.map(({ prefix }) => `${knownValue(section.publicKey)} ${formatIpPrefix(prefix)}`),
      ),
      ...listInterfaceRoutes(iface).map(formatIpPrefix),
    ]
      .sort()
      .join()
  return format(a) === format(b)
}
