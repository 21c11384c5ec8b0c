/** The [Peer] section in which a copy lists itself, where it should list its original. */

import { keepBest, unique } from '../../../collections/lists.ts'
import { classifyIpAddress, formatIpPrefix, parseIpAddress } from '../../../ip/ip-network.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { isHostPrefix, toHostPrefix } from '../../../model/mesh/mesh-queries.ts'
import { formatDraftPlaceholder } from '../../../model/mesh/placeholders.ts'
import { findFilePublicKey } from '../../../model/mesh/wireguard-keys.ts'
import type { Node } from '../../../model/node/node.ts'
import { knownValue } from '../../../source/fact.ts'
import { isRendered } from '../../../source/rendered-file.ts'
import { createSpan, getSpanText } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../../syntax/wireguard/syntax-tree.ts'
import { type HostLine, readHostLines } from './host-lines.ts'
import { getPeerRoster, listPeerAddresses, listsItself } from './peer-roster.ts'
import { getShortName } from './place-names.ts'

export interface StalePeer {
  readonly section: WireGuardPeer
  readonly original: Node
  /** They turn the section into that of the original. */
  readonly edits: readonly TextEdit[]
  /** The keys whose values no file shows, so that the edits leave a placeholder. */
  readonly unknownKeys: readonly string[]
  /** The same edits with made-up values, because a placeholder would silence the rules about this file. */
  readonly trialEdits: readonly TextEdit[]
}

interface KnownCopy {
  readonly original: Node | undefined
  readonly isCopy: (other: Node) => boolean
  readonly stale: readonly (HostLine & { readonly expected: string | undefined })[]
}

export function findStalePeer(cluster: Cluster, node: Node, known: KnownCopy): StalePeer | undefined {
  const tunnel = findOnlyTunnel(node)
  if (!tunnel) return undefined

  const addresses = listTunnelAddresses(node).flatMap(address => {
    const line = known.stale.find(({ key, value }) => key === 'Address' && value === address)
    return line ? (line.expected ?? []) : address
  })
  const section = tunnel.peers.find(peer => listPeerAddresses(peer).some(address => addresses.includes(address)))
  if (!section?.allowedIps.every(isHostPrefix) || !describesHost(cluster, node, section)) return undefined

  const listed = new Set(tunnel.peers.flatMap(listPeerAddresses))
  const isUnlisted = (other: Node): boolean => {
    const own = findOnlyTunnel(other) ? listTunnelAddresses(other) : []
    return own.length > 0 && !own.some(address => listed.has(address))
  }

  // Without a shared address or key, the original is the missing peer that has the same peers.
  const [original, rival] = keepBest(
    (known.original ? [known.original] : cluster.nodes).filter(isUnlisted),
    other => !known.isCopy(other),
    other => !listsItself(other.wireguard[0]!),
    other => other.wireguard[0]!.peers.flatMap(listPeerAddresses).every(address => listed.has(address)),
  )
  if (!original || rival) return undefined
  return original.wireguard[0]!.peers.some(peer => hasSameKey(peer, section))
    ? rewriteSection(cluster, node, section, original)
    : undefined
}

/** The peers of a template come from a loop, and netplan has another syntax. */
function findOnlyTunnel({ wireguard: [tunnel, second] }: Node): ParsedWireGuard | undefined {
  return tunnel && !second && !isRendered(tunnel.file) && tunnel.managed?.tool !== 'netplan' ? tunnel : undefined
}

const listTunnelAddresses = (node: Node): readonly string[] =>
  readHostLines(node).flatMap(({ key, value }) => (key === 'Address' ? value : []))

const readKey = ({ publicKeySpan }: WireGuardPeer) => publicKeySpan && getSpanText(publicKeySpan)
const hasSameKey = (a: WireGuardPeer, b: WireGuardPeer): boolean => readKey(a) === readKey(b)

/** A section for another host, with a mistake in AllowedIPs, has a key that no other section has for that address. */
function describesHost(cluster: Cluster, node: Node, section: WireGuardPeer): boolean {
  const others = listPeerAddresses(section).flatMap(getPeerRoster(cluster).listAt)
  return others.some(other => !node.wireguard[0]!.peers.includes(other) && hasSameKey(other, section))
}

function rewriteSection(cluster: Cluster, node: Node, section: WireGuardPeer, original: Node): StalePeer {
  const tunnel = original.wireguard[0]!
  const addresses = listTunnelAddresses(original)
  const models = addresses.flatMap(getPeerRoster(cluster).listAt)
  const port = knownValue(tunnel.interface.listenPort) ?? 51820

  const known = new Map([
    ['PublicKey', findFilePublicKey(tunnel) ?? findAgreed(models.map(({ publicKey }) => knownValue(publicKey)))],
    ['AllowedIPs', addresses.map(address => formatIpPrefix(toHostPrefix(parseIpAddress(address)!))).join(', ')],
    ['Endpoint', findEndpoint(section, models)],
  ])
  const settings = section.settings.filter(({ key }) => known.has(key))

  // A key may be printed only after its name, so each edit has the whole line.
  const write = (standIns: { readonly PublicKey: string; readonly Endpoint: string }): readonly TextEdit[] =>
    settings.map(({ key, lineSpan, valueSpan }) => {
      const head = getSpanText({ ...lineSpan, end: valueSpan.start })
      return { span: lineSpan, newText: head + (known.get(key) ?? standIns[key as keyof typeof standIns]) }
    })

  const placeholders = {
    PublicKey: formatDraftPlaceholder('public-key', original.name),
    Endpoint: `${formatDraftPlaceholder('address', original.name)}:${port}`,
  }
  return {
    section,
    original,
    edits: [...renameComment(cluster, section, node, original), ...write(placeholders)],
    unknownKeys: settings.flatMap(({ key }) => (known.get(key) === undefined ? key : [])),
    trialEdits: write({ PublicKey: `${'A'.repeat(41)}QE=`, Endpoint: `198.18.0.1:${port}` }),
  }
}

function findAgreed(values: readonly (string | undefined)[]): string | undefined {
  const [only, rival] = unique(values.filter(value => value !== undefined))
  return rival === undefined ? only : undefined
}

/** If the original reaches the copy by a public address, the private one that its neighbors use would be a guess. */
function findEndpoint(section: WireGuardPeer, models: readonly WireGuardPeer[]): string | undefined {
  const isPrivate = ({ endpoint }: WireGuardPeer): boolean => {
    const address = knownValue(endpoint)?.address
    return address !== undefined && classifyIpAddress(address) === 'private'
  }
  const alike = models.filter(model => isPrivate(model) === isPrivate(section))
  return findAgreed(
    alike.map(({ endpoint }) => (endpoint.kind === 'known' ? getSpanText(endpoint.value.span) : undefined)),
  )
}

/** Replaces the name of the copy in the comments between the previous setting and the first one of the section. */
function renameComment(cluster: Cluster, section: WireGuardPeer, node: Node, original: Node): readonly TextEdit[] {
  const { peers, interface: iface } = node.wireguard[0]!
  const { file, start } = section.header
  const settings = [iface, ...peers].flatMap(each => each.settings).filter(({ lineSpan }) => lineSpan.file === file)
  const from = Math.max(0, ...settings.map(({ lineSpan }) => (lineSpan.end <= start ? lineSpan.end : 0)))
  const comments = file.text.slice(from, section.settings[0]!.lineSpan.start)

  const name = comments.includes(getShortName(node)) ? getShortName(node) : section.name
  const named = listTunnelAddresses(original)
    .flatMap(getPeerRoster(cluster).listAt)
    .find(peer => peer.name)?.name
  if (name === undefined || !comments.includes(name)) return []

  const offset = from + comments.lastIndexOf(name)
  const newText = (name === section.name && named) || getShortName(original)
  return [{ span: createSpan(file, offset, offset + name.length), newText }]
}
