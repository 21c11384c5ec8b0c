/**
 * Hovers for WireGuard files: the purpose of a key, and for a peer its node, location, MTU and whether the tunnel comes
 * up. Never shows a secret.
 */

import { getTunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import { wireguardKeyDocs } from '../../catalog/wireguard-keys-prose.ts'
import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatTruncatedList, pluralize } from '../../format/text-format.ts'
import { formatIpAddress, formatIpPrefix } from '../../ip/ip-network.ts'
import { assessEndpoints, assessTunnel } from '../../model/mesh/handshakes.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  defaultUnderlayMtu,
  findConfiguredUnderlayMtu,
  findExplicitMtu,
  getEffectiveMtu,
  usesSmallestLinkMtu,
} from '../../model/mesh/mesh-mtu.ts'
import { findUncoveredAddresses, formatInterfaceName, getTunnelOuterIpVersion } from '../../model/mesh/mesh-queries.ts'
import { listPossiblePlaceholders } from '../../model/mesh/placeholders.ts'
import { doPresharedKeysMatch, formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import { knownValue } from '../../source/fact.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover, LayeredHover } from '../editor-types.ts'
import { findWireGuardCursorContext } from './cursor-context.ts'

export function getWireGuardHover(snapshot: Snapshot, path: string, offset: number): LayeredHover | undefined {
  const context = findWireGuardCursorContext(snapshot, path, offset)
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
  const description = describeKey(setting)

  // The values that identify a peer have the same hover as its [Peer] header.
  if (!onKey && mesh && peer && ['PublicKey', 'Endpoint', 'AllowedIPs'].includes(setting.key))
    return { span: setting.valueSpan, markdown: renderPeerHover(mesh, peer) }

  // Everything else describes the key, after its effective value in this mesh if that is known.
  const details = mesh && iface && describeEffectiveValue(setting.key, mesh, iface)
  return {
    span: onKey ? setting.keySpan : setting.lineSpan,
    markdown: details ? `${details}\n\n${description}` : description,
    ...(details && { summary: details }),
  }
}

/** Returns the part of the hover that needs no other file. */
export function getWireGuardKeyHover({ settings }: ParsedWireGuard, offset: number): Hover | undefined {
  const setting = settings.find(({ keySpan }) => keySpan.start <= offset && offset <= keySpan.end)
  return setting && { span: setting.keySpan, markdown: describeKey(setting) }
}

function describeKey(setting: WireGuardSetting): string {
  const { key, tool, description } = wireguardKeyDocs.find(({ key }) => key === setting.key)!
  return `**${key}** · read by ${tool}\n\n${description}`
}

/** Describes the effective value of an [Interface] key on this host, for the keys where it is known. */
function describeEffectiveValue(key: string, mesh: Mesh, iface: MeshInterface): string | undefined {
  if (key === 'MTU') return joinSentences(describeMtu(mesh, iface), describeNarrowestPath(mesh, iface.peers))
  return key === 'PrivateKey' ? describePublicKey(mesh, iface) : undefined
}

function renderPeerHover(mesh: Mesh, peer: MeshPeer): string {
  const { remote, matchedBy, reverse } = peer
  const key = knownValue(peer.section.publicKey)
  const lines: string[] = []
  if (!remote) {
    const name = peer.section.name ?? (key === undefined ? 'Peer' : formatPublicKey(key))
    lines.push(`${formatBold(name)}: no file in this workspace has the private key for this peer.`)
  } else {
    const caveat = matchedBy === 'likely' ? ' (probable match, not confirmed by key)' : ''
    lines.push(`Peer ${formatBold(formatInterfaceName(remote))}${caveat}${formatNodeLocation(remote)}`)
    const addresses = remote.addresses.map(({ address }) => formatIpAddress(address)).join(', ')
    if (addresses) lines.push(`Tunnel ${remote.addresses.length === 1 ? 'address' : 'addresses'}: ${addresses}`)
  }
  const routes = peer.prefixes.map(({ prefix, isOverridden }) =>
    isOverridden ? `~~${formatIpPrefix(prefix)}~~ (taken by a later peer)` : formatIpPrefix(prefix),
  )
  if (routes.length > 0) lines.push(`Routed to this peer: ${formatTruncatedList(routes, 12)}`)
  if (remote) {
    lines.push(describeTunnelStatus(mesh, peer, reverse), describeTunnelMtu(mesh, peer, remote))
  }
  return lines.join('  \n')
}

/** Describes the MTU of both interfaces, and the MTU that the underlay allows. */
function describeTunnelMtu(mesh: Mesh, peer: MeshPeer, remote: MeshInterface): string {
  const [localMtu, remoteMtu] = [getEffectiveMtu(mesh, peer.iface), getEffectiveMtu(mesh, remote)]
  const mtuText =
    localMtu === remoteMtu ? `${localMtu} on both sides` : `${localMtu} on this host and ${remoteMtu} on the peer`
  return joinSentences(`The MTU is ${mtuText}.`, describeNarrowestPath(mesh, [peer]))
}

function describeNarrowestPath(mesh: Mesh, peers: readonly MeshPeer[]): string | undefined {
  const paths = peers.map(peer => {
    const overhead = getTunnelOverhead(getTunnelOuterIpVersion(peer))
    const configured = findConfiguredUnderlayMtu(mesh, peer)
    const underlay = configured ?? defaultUnderlayMtu
    const pathMtu =
      configured === undefined ? `assumed path MTU ${underlay}` : `path MTU ${underlay} from foretell.yaml`
    return { allowed: underlay - overhead, reason: `${pathMtu}, minus ${overhead} bytes of overhead` }
  })
  const [narrowest] = paths.sort((a, b) => a.allowed - b.allowed)
  return narrowest && `The path allows up to ${narrowest.allowed} (${narrowest.reason}).`
}

function describeTunnelStatus(mesh: Mesh, peer: MeshPeer, reversePeer: MeshPeer | undefined): string {
  const remoteName = escapeMarkdownText(formatInterfaceName(peer.remote!))
  // One placeholder anywhere in a file keeps its interface down.
  const isOpen = ({ placeholder, withheld }: WireGuardSetting) => placeholder && !withheld
  const unfilled = [peer.iface, peer.remote!].find(
    ({ file }, index) =>
      listPossiblePlaceholders(file).length > 0 || [peer, reversePeer][index]?.section.settings.some(isOpen),
  )
  if (unfilled)
    return `The tunnel cannot come up until the placeholders in the file of host ${escapeMarkdownText(formatInterfaceName(unfilled))} are filled in.`

  if (!reversePeer)
    return peer.matchedBy === 'key' && peer.iface.publicKey !== undefined
      ? `The tunnel will not come up, because host ${remoteName} does not list this host as a peer.`
      : `It is unknown whether host ${remoteName} lists this host as a peer.`
  if (doPresharedKeysMatch(peer, reversePeer) === false)
    return 'The tunnel will not come up, because the preshared keys differ.'
  if (assessEndpoints(mesh, peer) === 'fails')
    return 'The tunnel will not come up, because neither side has a usable Endpoint.'
  const state = assessTunnel(mesh, peer)
  if (state === 'fails') return 'The tunnel will not come up, because one of its keys is unusable.'
  if (state === 'uncertain') return 'The files do not prove that the tunnel comes up.'
  const missing = [...findUncoveredAddresses(peer), ...findUncoveredAddresses(reversePeer)].map(({ address }) =>
    formatIpAddress(address),
  )
  if (missing.length > 0)
    return `The tunnel will come up, but will drop traffic for ${missing.join(' and ')} (not in AllowedIPs).`
  if (peer.endpoint && reversePeer.endpoint) return 'The tunnel will come up. Either side can start the handshake.'
  if (peer.endpoint) return 'The tunnel will come up. This host can start the handshake.'
  if (reversePeer.endpoint) return `The tunnel will come up. Host ${remoteName} can start the handshake.`
  return 'The tunnel will come up.'
}

const formatNodeLocation = ({ node }: MeshInterface) =>
  node ? ` · ${escapeMarkdownText(describeNodeLocation(node))}` : ''

function renderInterfaceHover(mesh: Mesh, iface: MeshInterface): string {
  const peers = iface.peers.length
  const resolved = iface.peers.filter(({ remote }) => remote).length
  const mutual = iface.peers.filter(({ reverse }) => reverse).length
  return [
    `Host ${formatBold(iface.host.name)}, interface ${escapeMarkdownText(iface.interfaceName)}` +
      formatNodeLocation(iface),
    `Peers: ${peers} (${resolved} with a file in this workspace, ${mutual} with this host as a peer)`,
    describeMtu(mesh, iface),
  ].join('  \n')
}

function describeMtu(mesh: Mesh, iface: MeshInterface): string {
  const configured = findExplicitMtu(iface)
  if (configured !== undefined)
    return joinSentences(
      `With MTU ${configured},`,
      `encrypted packets are up to ${configured + 60} bytes over IPv4 and ${configured + 80} bytes over IPv6.`,
    )
  const link = usesSmallestLinkMtu(mesh, iface) ? 'smallest' : 'largest'
  return `MTU is not set. wg-quick will probably use ${getEffectiveMtu(mesh, iface)} (${link} local link MTU minus 80).`
}

function describePublicKey(mesh: Mesh, iface: MeshInterface): string | undefined {
  if (iface.publicKey === undefined) return undefined
  const listingCount = mesh.interfaces.filter(other =>
    other.peers.some(({ remote, matchedBy }) => remote === iface && matchedBy === 'key'),
  ).length
  return joinSentences(
    `The public key is \`${formatPublicKey(iface.publicKey)}\`.`,
    `It appears in ${pluralize(listingCount, 'other file')} in this workspace.`,
  )
}
