/** The advice for an Endpoint that leads into the tunnel only because AllowedIPs contains it. */

import { joinTexts, text } from '../../format/text.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  formatIpPrefix,
  getAddressWidth,
  type IpAddress,
  type IpPrefix,
  prefixContains,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import { indexPeersByEndpointHost, isInTunnelNetwork, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { findPeerForAddress } from '../../model/mesh/mesh-routes.ts'
import { createSpan } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Violation } from '../rule.ts'
import { deleteLines, replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

/** More prefixes than a /16 needs are harder to read than a route outside the tunnel. */
const maxSplitPrefixes = 16

/** Returns undefined if the Endpoint is the mistake. */
export function adviseOnAllowedIps(mesh: Mesh, peer: MeshPeer): Partial<Violation> | undefined {
  const { iface } = peer
  const address = peer.endpoint!.address!
  const culprit = findCulprit(mesh, peer, address)
  const owner = findPeerForAddress(iface, address)
  if (culprit === 'endpoint' || !owner) return undefined

  const terms = getWireGuardTerms(iface.file)
  const [key, host] = [terms.key('AllowedIPs'), formatIpAddress(address)]
  const allowed = owner.prefixes.find(({ prefix }) => prefix.length > 1 && prefixContains(prefix, address))!
  const rest = excludeAddress(allowed.prefix, address)
  const isOnlyEntry = rest.length === 0 && owner.prefixes.length === 1
  const action = isOnlyEntry
    ? text`out of ${key}, and list the address that the peer has inside the tunnel`
    : joinTexts(
        text`out of ${key}${rest.length > 0 && ` by splitting ${formatIpPrefix(allowed.prefix)}`}`,
        iface.file.managed && 'and out of the routes into the tunnel',
      )
  const cost = 'Other traffic to it then bypasses the tunnel'

  const isFixable = culprit === 'allowed-ips' && !isOnlyEntry && !iface.file.managed && rest.length <= maxSplitPrefixes
  return {
    headline: text`${key} contains the ${terms.key('Endpoint')} ${host}, so encrypted packets will loop back into the tunnel`,
    help:
      culprit === 'allowed-ips'
        ? text`Take that address ${action}. ${cost}`
        : text`If the peer has this address outside the tunnel, take it ${action}. ${cost}. Otherwise correct the ${terms.key('Endpoint')}`,
    related: [{ span: allowed.entry.span, message: `the entry of ${key} that contains it` }],
    fixes: () =>
      isFixable
        ? [{ title: `Take ${host} out of ${key}`, safe: false, edits: [replaceEntry(owner, allowed, rest)] }]
        : [],
  }
}

function findCulprit(
  mesh: Mesh,
  { iface, remote }: MeshPeer,
  address: IpAddress,
): 'endpoint' | 'allowed-ips' | 'either' {
  // Beside `Address = 10.8.0.2/32`, 10.8.0.1 is a tunnel address, although no file states the network.
  const isNeighbor = iface.addresses.some(own =>
    prefixContains(toIpPrefix(own.address, own.address.family === 4 ? 24 : 64), address),
  )
  const isPublic = classifyIpAddress(address) === 'public'
  if (isInTunnelNetwork(mesh, address) || (isNeighbor && !isPublic)) return 'endpoint'

  // The traffic of a node must not leave the tunnel on a guess.
  const internodeAddresses = mesh.nodes.flatMap(node => findInternodeAddress(node) ?? [])
  if (internodeAddresses.some(other => isSameAddress(other, address))) return 'either'
  if (isPublic) return 'allowed-ips'

  // A private address may be that of the peer in the LAN behind it. The other hosts show where they call it.
  const callers = remote && indexPeersByEndpointHost(mesh).get(remote)
  const isUsedOutside = callers?.get(formatIpAddress(address))?.some(other => !findPeerForAddress(other.iface, address))
  if (isUsedOutside) return 'allowed-ips'
  return callers && callers.size > 1 ? 'endpoint' : 'either'
}

/** Lists the prefixes that cover all of a prefix but one address: at each length, the half that it is not in. */
function excludeAddress({ length }: IpPrefix, address: IpAddress): readonly IpPrefix[] {
  const width = getAddressWidth(address.family)
  return Array.from({ length: width - length }, (_, hostBits) =>
    toIpPrefix({ ...address, bits: address.bits ^ (1n << BigInt(hostBits)) }, width - hostBits),
  ).sort((a, b) => (a.bits < b.bits ? -1 : 1))
}

function replaceEntry(owner: MeshPeer, { entry }: MeshPeer['prefixes'][number], rest: readonly IpPrefix[]): TextEdit {
  const { file, start, end } = entry.span
  if (rest.length > 0) return replaceSpan(entry.span, rest.map(formatIpPrefix).join(', '))

  // One comma goes with the entry, or else the whole line.
  const { valueSpan } = owner.section.settings.findLast(setting => setting.valueSpan.start <= start)!
  const spans = owner.prefixes.map(other => other.entry.span)
  const previous = spans.findLast(other => other.start >= valueSpan.start && other.end <= start)
  const next = spans.find(other => other.start >= end && other.end <= valueSpan.end)
  if (!previous && !next) return deleteLines(entry.span)
  return replaceSpan(previous ? createSpan(file, previous.end, end) : createSpan(file, start, next!.start), '')
}
