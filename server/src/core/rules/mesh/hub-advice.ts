/** The advice for two hosts that cannot call each other, but have a hub in common. */

import { unique } from '../../collections/lists.ts'
import { joinTexts, renderText, text } from '../../format/text.ts'
import { formatIpPrefix } from '../../ip/ip-network.ts'
import { peerEntity } from '../../model/entity.ts'
import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import { findListenPort } from '../../model/mesh/endpoint-ports.ts'
import { assessCall } from '../../model/mesh/handshakes.ts'
import { findHubDetour, type HubDetour } from '../../model/mesh/hub-detours.ts'
import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import type { Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { deletePeerSection } from '../shared/peer-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

/** Finds the hub for a tunnel in which neither end can start the handshake. */
export function findUsableHub(mesh: Mesh, peer: MeshPeer): HubDetour | undefined {
  const ends = peer.reverse ? [peer, peer.reverse] : [peer]
  return ends.every(end => assessCall(mesh, end) === 'fails') ? findHubDetour(mesh, peer) : undefined
}

/**
 * Offers that hub in a violation about the tunnel of `peer`. It comes first, unless the files show an address at which
 * one of the two hosts can be called.
 */
export function offerHub(violation: Violation, mesh: Mesh, peer: MeshPeer): Violation {
  const detour = findUsableHub(mesh, peer)
  if (!detour) return violation

  const { iface } = peer
  const remote = peer.remote!
  const terms = getWireGuardTerms(iface.file)
  const hub = detour.hub.remote ? nameInterface(detour.hub.remote) : (detour.hub.section.name ?? 'their hub')
  const sections = peer.reverse
    ? text`the ${terms.peerSections} that ${nameInterface(iface)} and ${nameInterface(remote)} have for each other`
    : text`the ${terms.peerSection} that ${nameInterface(iface)} has for ${nameInterface(remote)}`
  const unrouted = unique(detour.unrouted.map(formatIpPrefix))
  const action = unrouted.length > 0 ? text`${sections}, and route ${unrouted} through ${hub}` : sections
  const cost = text`Their traffic then depends on ${hub}, which must forward it`

  // Without the missing routes, an edit would be half of the change.
  const fixes = () =>
    unrouted.length > 0
      ? []
      : [{ title: renderText(text`Delete ${sections}`), safe: false, edits: detour.sections.map(deletePeerSection) }]

  const isCallable = [chooseEndpoint(mesh, iface, remote), chooseEndpoint(mesh, remote, iface)].some(Boolean)
  const hasPort = [iface, remote].some(end => findListenPort(end) !== 0)
  const direct = hasPort ? 'one of them needs' : text`one of them needs a ${terms.key('ListenPort')} and`
  return {
    ...violation,
    ...(carriesTrafficAlready(detour) && { effect: 'breaks-later' }),
    detail: joinTexts(
      violation.detail,
      carriesTrafficAlready(detour) && text`Their traffic already goes through ${hub}.`,
      !isCallable && text`For a direct tunnel, ${direct} an address that the other can reach without WireGuard.`,
    ),
    help: isCallable ? text`${violation.help}. Or delete ${action}. ${cost}` : text`Delete ${action}. ${cost}`,
    relatedEntities: [
      ...(violation.relatedEntities ?? []),
      ...detour.sections.map(end => peerEntity(end.iface.file, end.section)),
    ],
    fixes: context => {
      const own = violation.fixes?.(context) ?? []
      return isCallable ? [...own, ...fixes()] : [...fixes(), ...own]
    },
  }
}

/** Sections without AllowedIPs take no packets away from the hub. */
const carriesTrafficAlready = ({ sections }: HubDetour): boolean =>
  sections.every(({ prefixes }) => prefixes.length === 0)
