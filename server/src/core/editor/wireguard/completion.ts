/**
 * Completion in WireGuard files: keys of the section, values, and a whole [Peer] block for every host of the workspace
 * that is not listed yet.
 */

import { wireguardKeys } from '../../catalog/wireguard-keys-prose.ts'
import { showAddress, widthOf } from '../../ip/ip-network.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { isLinkLocal, likelyEndpointOf, likelyKeyOf, nameOfEnd, peerBlockFor } from '../../model/mesh/mesh-facts.ts'
import { showPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { knownValue } from '../../source/fact.ts'
import { spanOf } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { type WireGuardPlace, wireGuardPlaceAt } from './place.ts'

/** Enough for a list that a person reads. */
const manyHosts = 500

export function wireguardCompletionsAt(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  const found = wireGuardPlaceAt(snapshot, path, offset)
  if (!found) return []
  const place = { ...found, peer: found.peer ?? peerBefore(found, offset) }
  const { file } = place.parsed
  const lineStart = file.text.lastIndexOf('\n', offset - 1) + 1
  const before = file.text.slice(lineStart, offset)
  if (before.includes('#')) return []
  const value = /^\s*([A-Za-z]+)\s*=\s*(?:[^,]*,\s*)*([^,]*)$/.exec(before)
  if (value) {
    const replace = spanOf(file, offset - value[2]!.length, offset)
    return valuesOf(value[1]!, snapshot, place).map(item => ({ ...item, replace }))
  }
  const word = /^\s*(\[?[A-Za-z]*)$/.exec(before)?.[1]
  if (word === undefined) return []
  const replace = spanOf(file, offset - word.length, offset)
  const offers = [...keysAt(place, offset), ...headersFor(place), ...wholePeers(snapshot, place)]
  return offers.map(item => ({ ...item, replace }))
}

/** The block that a line without a value goes on with: the line itself is no part of it yet. */
function peerBefore({ parsed: { file }, end }: WireGuardPlace, offset: number): MeshPeer | undefined {
  const last = end?.peers.findLast(({ peer }) => peer.block.end <= offset)
  return last && file.text.slice(last.peer.block.end, offset).includes('[') ? undefined : last
}

/** An item without the place that it replaces. */
type Offer = Omit<CompletionItem, 'replace'>

/** Keys of the section that are not there yet, or may stand there several times. */
function keysAt({ parsed, peer }: WireGuardPlace, offset: number): readonly Offer[] {
  const header = parsed.headers.findLast(({ span }) => span.end <= offset)
  if (header?.section !== 'interface' && header?.section !== 'peer') return []
  const section = header.section === 'interface' ? 'Interface' : 'Peer'
  const here = header.section === 'peer' ? peer?.peer.settings : parsed.interface.settings
  return wireguardKeys
    .filter(({ key, section: home, many }) => home === section && (many || !here?.some(setting => setting.key === key)))
    .map(({ key, meaning, example, tool }) => ({
      label: key,
      kind: 'key',
      detail: tool,
      documentation: `${meaning}\n\nFor example: ${example}`,
      insertText: `${key} = `,
      rank: 1,
    }))
}

function headersFor({ parsed }: WireGuardPlace): readonly Offer[] {
  const labels = parsed.interface.headers.length === 0 ? ['[Interface]', '[Peer]'] : ['[Peer]']
  return labels.map(label => ({ label, kind: 'keyword', insertText: `${label}\n`, rank: 2 }))
}

/** A whole block for each host that is not listed yet. */
function wholePeers(snapshot: Snapshot, { end }: WireGuardPlace): readonly Offer[] {
  return unlisted(snapshot, end).flatMap(({ mesh, end: other }): readonly Offer[] => {
    const block = peerBlockFor(mesh, other)
    if (!block) return []
    const name = nameOfEnd(other)
    const source = `The whole block for ${name}, from ${other.file.file.path}.`
    return [
      {
        label: `[Peer] ${name}`,
        kind: 'snippet',
        detail: other.addresses.map(({ address }) => showAddress(address)).join(', '),
        documentation: `${source} Add this host to its file as well.`,
        insertText: `${block.slice(1).join('\n')}\n`,
        rank: 3,
      },
    ]
  })
}

interface HostInMesh {
  readonly mesh: Mesh
  readonly end: MeshEnd
}

/** Hosts of this mesh first, then those of others; without those that this file lists. */
function unlisted(snapshot: Snapshot, end: MeshEnd | undefined): readonly HostInMesh[] {
  const listed = new Set(end?.peers.flatMap(({ to }) => to ?? []))
  return snapshot.meshes
    .flatMap(mesh => mesh.ends.map(other => ({ mesh, end: other })))
    .filter(({ end: other }) => other !== end && other.host !== end?.host && !listed.has(other))
    .slice(0, manyHosts)
}

function valuesOf(key: string, snapshot: Snapshot, place: WireGuardPlace): readonly Offer[] {
  const words = (...labels: string[]) => labels.map((label): Offer => ({ label, kind: 'value', insertText: label }))
  const { end } = place
  const { mesh, end: to } = hostOfPeer(snapshot, place) ?? {}
  switch (key.toLowerCase()) {
    case 'publickey':
      return unlisted(snapshot, end).flatMap(publicKeyOf)
    case 'allowedips':
      return tunnelAddresses(to ? [to] : unlisted(snapshot, end).map(each => each.end))
    case 'endpoint': {
      const endpoint = mesh && to && likelyEndpointOf(mesh, to)
      return endpoint ? words(endpoint) : []
    }
    case 'persistentkeepalive':
      return words('25', 'off')
    case 'mtu':
      return words('1420', '1380', '1280')
    case 'table':
      return words('auto', 'off')
    case 'saveconfig':
      return words('false', 'true')
    case 'listenport':
      return words('51820')
    case 'fwmark':
      return words('off')
    default:
      return []
  }
}

/** The host that a block is for; of one that has only its key yet, the host that others know by that key. */
function hostOfPeer(snapshot: Snapshot, { mesh, end, peer }: WireGuardPlace): HostInMesh | undefined {
  if (mesh && peer?.to) return { mesh, end: peer.to }
  const key = peer && knownValue(peer.peer.publicKey)
  return key === undefined ? undefined : unlisted(snapshot, end).find(one => likelyKeyOf(one.mesh, one.end) === key)
}

function publicKeyOf({ mesh, end }: HostInMesh): readonly Offer[] {
  const key = likelyKeyOf(mesh, end)
  return key === undefined ? [] : [{ label: nameOfEnd(end), kind: 'name', detail: showPublicKey(key), insertText: key }]
}

/** The addresses of hosts in the tunnel, as prefixes of one address each. */
function tunnelAddresses(ends: readonly MeshEnd[]): readonly Offer[] {
  return ends.flatMap(end =>
    end.addresses
      .filter(({ address }) => !isLinkLocal(address))
      .map(({ address }): Offer => {
        const prefix = `${showAddress(address)}/${widthOf(address.family)}`
        return { label: prefix, kind: 'value', detail: nameOfEnd(end), insertText: prefix }
      }),
  )
}
