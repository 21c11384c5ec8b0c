/**
 * Hovers of WireGuard files: what a key is for; which node a peer is, where, over which MTU, and whether the tunnel
 * comes up. Never a secret.
 */

import { tunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import { wireguardKeys } from '../../catalog/wireguard-keys-prose.ts'
import { boldName, markdownWords } from '../../format/names-as-data.ts'
import { count, listFirst } from '../../format/words.ts'
import { showAddress, showPrefix } from '../../ip/ip-network.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd, outerFamilyOf, uncoveredAddresses } from '../../model/mesh/mesh-facts.ts'
import {
  declaredUnderlay,
  effectiveMtu,
  smallestLinkWins,
  usualUnderlay,
  writtenMtu,
} from '../../model/mesh/mesh-mtu.ts'
import { tunnelComesUp } from '../../model/mesh/mesh-routes.ts'
import { presharedKeysAgree, showPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { whereabouts } from '../../reports/losable-things.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { wireGuardPlaceAt } from './place.ts'

export function wireguardHoverAt(snapshot: Snapshot, path: string, offset: number): Hover | undefined {
  const place = wireGuardPlaceAt(snapshot, path, offset)
  if (!place) return undefined
  const { parsed, mesh, end, peer, setting } = place
  const header = parsed.headers.find(({ span }) => span.start <= offset && offset <= span.end)
  if (header) {
    if (header.section === 'peer' && mesh && peer) return { span: header.span, markdown: peerMarkdown(mesh, peer) }
    if (header.section === 'interface' && mesh && end) return { span: header.span, markdown: endMarkdown(mesh, end) }
    return undefined
  }
  if (!setting) return undefined
  const onKey = offset <= setting.keySpan.end
  const prose = wireguardKeys.find(({ key }) => key === setting.key)!
  const meaning = `**${prose.key}** (${prose.tool}) ${prose.meaning}`
  if (!onKey && mesh && peer && ['PublicKey', 'Endpoint', 'AllowedIPs'].includes(setting.key))
    return { span: setting.valueSpan, markdown: peerMarkdown(mesh, peer) }
  const more = mesh && end && whatItIsHere(setting.key, mesh, end)
  return { span: onKey ? setting.keySpan : setting.lineSpan, markdown: more ? `${meaning}\n\n${more}` : meaning }
}

/** What a key of [Interface] comes to on this host, for those of which that is known. */
function whatItIsHere(key: string, mesh: Mesh, end: MeshEnd): string | undefined {
  if (key === 'MTU') return mtuMarkdown(mesh, end)
  return key === 'PrivateKey' ? ownKeyMarkdown(mesh, end) : undefined
}

function peerMarkdown(mesh: Mesh, peer: MeshPeer): string {
  const { to, by, back } = peer
  const key = knownValue(peer.peer.publicKey)
  const lines: string[] = []
  if (!to) {
    const name = peer.peer.name ?? (key === undefined ? 'Peer' : showPublicKey(key))
    lines.push(`${boldName(name)}: no file of this workspace has the private half of this key.`)
  } else {
    lines.push(`${boldName(nameOfEnd(to))}${by === 'likely' ? ' (likely, by its address)' : ''}${placeOfEnd(to)}`)
    const addresses = to.addresses.map(({ address }) => showAddress(address)).join(', ')
    if (addresses) lines.push(`in the tunnel: ${addresses}`)
  }
  const routes = peer.prefixes.map(({ prefix, lost }) => (lost ? `~~${showPrefix(prefix)}~~` : showPrefix(prefix)))
  if (routes.length > 0) lines.push(`carries: ${listFirst(routes, 12)}`)
  if (to) {
    lines.push(healthOf(peer, back), tunnelMtuWords(mesh, peer, to))
  }
  return lines.join('  \n')
}

/** What both ends have, and what the network below leaves. */
function tunnelMtuWords(mesh: Mesh, peer: MeshPeer, to: MeshEnd): string {
  const overhead = tunnelOverhead(outerFamilyOf(peer))
  const declared = declaredUnderlay(mesh.declared, peer)
  const underlay = declared ?? usualUnderlay
  const [mine, theirs] = [effectiveMtu(mesh, peer.end), effectiveMtu(mesh, to)]
  const both = mine === theirs ? mine : `${mine} here, ${theirs} there`
  const below = `${declared === undefined ? 'the internet’s' : 'the declared'} ${underlay}`
  return `MTU ${both}; ${below} less ${overhead} leaves ${underlay - overhead}`
}

function healthOf(peer: MeshPeer, back: MeshPeer | undefined): string {
  const there = markdownWords(nameOfEnd(peer.to!))
  if (!back)
    return peer.by === 'key' && peer.end.publicKey !== undefined
      ? `no tunnel: ${there} does not list this host`
      : `whether ${there} lists this host is not known`
  if (presharedKeysAgree(peer.peer, back.peer) === false) return 'no tunnel: the preshared keys differ'
  if (!tunnelComesUp(peer)) return 'no tunnel: neither side has an Endpoint'
  const missing = [...uncoveredAddresses(peer), ...uncoveredAddresses(back)].map(({ address }) => showAddress(address))
  if (missing.length > 0) return `handshakes, but drops the traffic of ${missing.join(' and ')}`
  const calls = [peer.endpoint && 'this side', back.endpoint && there].filter(Boolean).join(' and ')
  return `tunnel comes up; ${calls || 'somebody'} can call`
}

const placeOfEnd = ({ node }: MeshEnd) => (node ? ` · ${markdownWords(whereabouts(node))}` : '')

function endMarkdown(mesh: Mesh, end: MeshEnd): string {
  const peers = end.peers.length
  const known = end.peers.filter(({ to }) => to).length
  const mutual = end.peers.filter(({ back }) => back).length
  return [
    `${boldName(nameOfEnd(end))} ${markdownWords(end.interfaceName)}${placeOfEnd(end)}`,
    `${count(peers, 'peer')}: ${known} with a file here, ${mutual} that list this host, too`,
    mtuMarkdown(mesh, end),
  ].join('  \n')
}

function mtuMarkdown(mesh: Mesh, end: MeshEnd): string {
  const written = writtenMtu(end)
  if (written !== undefined)
    return `MTU ${written}: packets of up to ${written + 60} bytes outside over IPv4, ${written + 80} over IPv6`
  return `MTU by wg-quick: ${effectiveMtu(mesh, end)}, the ${smallestLinkWins(mesh, end) ? 'smallest' : 'largest'} local link less 80`
}

function ownKeyMarkdown(mesh: Mesh, end: MeshEnd): string | undefined {
  if (end.publicKey === undefined) return undefined
  const users = mesh.ends.filter(other => other.peers.some(({ to, by }) => to === end && by === 'key')).length
  return `Its public half is \`${showPublicKey(end.publicKey)}\`, listed by ${count(users, 'other file')} here.`
}
