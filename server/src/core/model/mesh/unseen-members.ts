/** The members that a node reaches through its tunnel, where the workspace lacks their WireGuard files. */

import { groupBy } from '../../collections/group-by.ts'
import { formatIpAddress, getIpPrefixMapKey, type IpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { getMeshAddressKeys, isHostPrefix, isSameAddress, toHostPrefix } from './mesh-queries.ts'
import { findPeerForAddress } from './mesh-routes.ts'

/** A node that does not listen on the interface has none, because that tunnel may be for administrators. */
export function listUnseenMembers(mesh: Mesh, iface: MeshInterface): readonly IpAddress[] {
  const { node } = iface
  const own = parseIpAddress((node && knownValue(node.addresses.effectiveBroadcast)) ?? '')
  if (!node || !own || !iface.addresses.some(({ address }) => isSameAddress(address, own))) return []

  const isUnseen = (address: IpAddress): boolean =>
    findPeerForAddress(iface, address) !== undefined &&
    !getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address)))
  const seeds = (knownValue(node.seeds) ?? []).flatMap(({ value }) => parseIpAddress(value.address ?? '') ?? [])
  const named = [...mesh.lanAddresses, ...seeds].filter(isUnseen)

  // Beside the only host with files, a seed or a count shows further members, which must be among its peers.
  const others = mesh.nodes.filter(other => other !== node)
  const hasMore =
    others.every(({ draft }) => isOnlyListed(draft)) &&
    (others.length === 0 ? named.length > 0 : others.some(({ knownAddresses }) => knownAddresses.length === 0))

  const all = hasMore ? [...named, ...listServerAddresses(iface).filter(isUnseen)] : named
  return [...groupBy(all, formatIpAddress).values()].map(([first]) => first!)
}

/** A laptop has no `Endpoint`. */
const listServerAddresses = ({ peers }: MeshInterface): readonly IpAddress[] =>
  peers
    .filter(({ section }) => section.endpoint.kind !== 'absent')
    .flatMap(({ prefixes }) => prefixes.map(({ prefix }) => prefix).filter(isHostPrefix))
