/**
 * Hovers for WireGuard files: the purpose of a key, and for a peer its node, location, MTU and whether the tunnel comes
 * up. Never shows a secret.
 */

import { getTunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import { wireguardKeyDocs } from '../../catalog/wireguard-keys-prose.ts'
import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { formatTruncatedList, pluralize } from '../../format/text-format.ts'
import { formatIpAddress, formatIpPrefix } from '../../ip/ip-network.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  defaultUnderlayMtu,
  findConfiguredUnderlayMtu,
  findExplicitMtu,
  getEffectiveMtu,
  usesSmallestLinkMtu,
} from '../../model/mesh/mesh-mtu.ts'
import { findUncoveredAddresses, formatInterfaceName, getOuterFamily } from '../../model/mesh/mesh-queries.ts'
import { canTunnelComeUp } from '../../model/mesh/mesh-routes.ts'
import { doPresharedKeysMatch, formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { describeNodeLocation } from '../../reports/failure-target-list.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findWireGuardContext } from './cursor-context.ts'

export function getWireGuardHover(snapshot: Snapshot, path: string, offset: number): Hover | undefined {
  const context = findWireGuardContext(snapshot, path, offset)
  if (!context) return undefined
  const { parsed, mesh, iface, peer, setting } = context
  const header = parsed.headers.find(({ span }) => span.start <= offset && offset <= span.end)
  if (header) {
    if (header.section === 'peer' && mesh && peer) return { span: header.span, markdown: renderPeerHover(mesh, peer) }
    if (header.section === 'interface' && mesh && iface)
      return { span: header.span, markdown: renderInterfaceHover(mesh, iface) }
    return undefined
  }
  if (!setting) return undefined
  const onKey = offset <= setting.keySpan.end
  const prose = wireguardKeyDocs.find(({ key }) => key === setting.key)!
  const description = `**${prose.key}** (${prose.tool}) ${prose.description}`
  if (!onKey && mesh && peer && ['PublicKey', 'Endpoint', 'AllowedIPs'].includes(setting.key))
    return { span: setting.valueSpan, markdown: renderPeerHover(mesh, peer) }
  const details = mesh && iface && describeEffectiveValue(setting.key, mesh, iface)
  return {
    span: onKey ? setting.keySpan : setting.lineSpan,
    markdown: details ? `${description}\n\n${details}` : description,
  }
}

/** Describes the effective value of an [Interface] key on this host, for the keys where it is known. */
function describeEffectiveValue(key: string, mesh: Mesh, iface: MeshInterface): string | undefined {
  if (key === 'MTU') return describeMtu(mesh, iface)
  return key === 'PrivateKey' ? describePublicKey(mesh, iface) : undefined
}

function renderPeerHover(mesh: Mesh, peer: MeshPeer): string {
  const { remote, matchedBy, reverse } = peer
  const key = knownValue(peer.section.publicKey)
  const lines: string[] = []
  if (!remote) {
    const name = peer.section.name ?? (key === undefined ? 'Peer' : formatPublicKey(key))
    lines.push(`${formatBold(name)}: no file of this workspace has the private half of this key.`)
  } else {
    lines.push(
      `${formatBold(formatInterfaceName(remote))}${matchedBy === 'likely' ? ' (likely, by its address)' : ''}${formatNodeLocation(remote)}`,
    )
    const addresses = remote.addresses.map(({ address }) => formatIpAddress(address)).join(', ')
    if (addresses) lines.push(`in the tunnel: ${addresses}`)
  }
  const routes = peer.prefixes.map(({ prefix, isOverridden }) =>
    isOverridden ? `~~${formatIpPrefix(prefix)}~~` : formatIpPrefix(prefix),
  )
  if (routes.length > 0) lines.push(`carries: ${formatTruncatedList(routes, 12)}`)
  if (remote) {
    lines.push(describeTunnelStatus(peer, reverse), describeTunnelMtu(mesh, peer, remote))
  }
  return lines.join('  \n')
}

/** Describes the MTU of both interfaces, and the MTU that the underlay allows. */
function describeTunnelMtu(mesh: Mesh, peer: MeshPeer, remote: MeshInterface): string {
  const overhead = getTunnelOverhead(getOuterFamily(peer))
  const configured = findConfiguredUnderlayMtu(mesh.config, peer)
  const underlay = configured ?? defaultUnderlayMtu
  const [localMtu, remoteMtu] = [getEffectiveMtu(mesh, peer.iface), getEffectiveMtu(mesh, remote)]
  const mtuText = localMtu === remoteMtu ? localMtu : `${localMtu} here, ${remoteMtu} there`
  const underlayText = `${configured === undefined ? 'the internet’s' : 'the declared'} ${underlay}`
  return `MTU ${mtuText}; ${underlayText} less ${overhead} leaves ${underlay - overhead}`
}

function describeTunnelStatus(peer: MeshPeer, reversePeer: MeshPeer | undefined): string {
  const remoteName = escapeMarkdownText(formatInterfaceName(peer.remote!))
  if (!reversePeer)
    return peer.matchedBy === 'key' && peer.iface.publicKey !== undefined
      ? `no tunnel: ${remoteName} does not list this host`
      : `whether ${remoteName} lists this host is not known`
  if (doPresharedKeysMatch(peer.section, reversePeer.section) === false) return 'no tunnel: the preshared keys differ'
  if (!canTunnelComeUp(peer)) return 'no tunnel: neither side has an Endpoint'
  const missing = [...findUncoveredAddresses(peer), ...findUncoveredAddresses(reversePeer)].map(({ address }) =>
    formatIpAddress(address),
  )
  if (missing.length > 0) return `handshakes, but drops the traffic of ${missing.join(' and ')}`
  const initiators = [peer.endpoint && 'this side', reversePeer.endpoint && remoteName].filter(Boolean).join(' and ')
  return `tunnel comes up; ${initiators || 'somebody'} can call`
}

const formatNodeLocation = ({ node }: MeshInterface) =>
  node ? ` · ${escapeMarkdownText(describeNodeLocation(node))}` : ''

function renderInterfaceHover(mesh: Mesh, iface: MeshInterface): string {
  const peers = iface.peers.length
  const resolved = iface.peers.filter(({ remote }) => remote).length
  const mutual = iface.peers.filter(({ reverse }) => reverse).length
  return [
    `${formatBold(formatInterfaceName(iface))} ${escapeMarkdownText(iface.interfaceName)}${formatNodeLocation(iface)}`,
    `${pluralize(peers, 'peer')}: ${resolved} with a file here, ${mutual} that list this host, too`,
    describeMtu(mesh, iface),
  ].join('  \n')
}

function describeMtu(mesh: Mesh, iface: MeshInterface): string {
  const configured = findExplicitMtu(iface)
  if (configured !== undefined)
    return `MTU ${configured}: packets of up to ${configured + 60} bytes outside over IPv4, ${configured + 80} over IPv6`
  return `MTU by wg-quick: ${getEffectiveMtu(mesh, iface)}, the ${usesSmallestLinkMtu(mesh, iface) ? 'smallest' : 'largest'} local link less 80`
}

function describePublicKey(mesh: Mesh, iface: MeshInterface): string | undefined {
  if (iface.publicKey === undefined) return undefined
  const listingCount = mesh.interfaces.filter(other =>
    other.peers.some(({ remote, matchedBy }) => remote === iface && matchedBy === 'key'),
  ).length
  return `Its public half is \`${formatPublicKey(iface.publicKey)}\`, listed by ${pluralize(listingCount, 'other file')} here.`
}
