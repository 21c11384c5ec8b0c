/**
 * Completion for WireGuard files: the keys of the current section, values, and a complete [Peer] section for every host
 * of the workspace that is not listed yet.
 */

import { wireguardKeyDocs } from '../../catalog/wireguard-keys-prose.ts'
import { formatIpAddress, getAddressWidth } from '../../ip/ip-network.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import {
  findLikelyEndpoint,
  findLikelyPublicKey,
  formatInterfaceName,
  isLinkLocal,
  suggestPeerSection,
} from '../../model/mesh/mesh-queries.ts'
import { draftPeerSection } from '../../model/mesh/peer-draft.ts'
import { formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { knownValue } from '../../source/fact.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan } from '../../source/span.ts'
import type { WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { findWireGuardCursorContext, type WireGuardCursorContext } from './cursor-context.ts'

/** More hosts would make the list too long to read. */
const maxSuggestedHosts = 500

/** In an interim snapshot, the mesh has an earlier text of the file, so no place is taken from it. */
interface CompletionContext extends Pick<WireGuardCursorContext, 'parsed' | 'mesh' | 'iface'> {
  /** The [Peer] section at the cursor. */
  readonly section: WireGuardPeer | undefined
}

export function getWireGuardCompletions(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  const found = findWireGuardCursorContext(snapshot, path, offset)
  if (!found) return []
  const context: CompletionContext = { ...found, section: findPeerSection(found, offset) }

  const { file } = context.parsed
  const lineStart = file.text.lastIndexOf('\n', offset - 1) + 1
  const before = file.text.slice(lineStart, offset)
  if (before.includes('#')) return []
  const valueMatch = /^\s*([A-Za-z]+)\s*=\s*(?:[^,]*,\s*)*([^,]*)$/.exec(before)
  if (valueMatch) {
    const replace = createSpan(file, offset - valueMatch[2]!.length, offset)
    return suggestValues(valueMatch[1]!, snapshot, context).map(item => ({ ...item, replace }))
  }
  const word = /^\s*(\[?[A-Za-z]*)$/.exec(before)?.[1]
  if (word === undefined) return []
  // Editors close the bracket as soon as it is typed.
  const rest = word.startsWith('[') ? /^[A-Za-z]*\]/.exec(file.text.slice(offset, offset + 20))?.[0] : undefined
  const replace = createSpan(file, offset - word.length, offset + (rest?.length ?? 0))
  const suggestions = [
    ...suggestKeys(context, offset),
    ...suggestHeaders(context),
    ...suggestPeerSections(snapshot, context),
  ]
  return suggestions.map(item => ({ ...item, replace }))
}

/**
 * Finds the [Peer] section that contains an offset, or that a line without a value continues. The parser does not count
 * such a line as part of the section yet.
 */
function findPeerSection({ parsed, iface }: WireGuardCursorContext, offset: number): WireGuardPeer | undefined {
  const last = iface && parsed.peers.findLast(({ block }) => block.start <= offset)
  return last && parsed.file.text.slice(last.block.end, offset).includes('[') ? undefined : last
}

/** A completion item without the span that it replaces. */
type Suggestion = Omit<CompletionItem, 'replace'>

/** Suggests the keys of the section that are not set yet or may be repeated. */
function suggestKeys({ parsed, section: peer }: CompletionContext, offset: number): readonly Suggestion[] {
  const header = parsed.headers.findLast(({ span }) => span.end <= offset)
  if (header?.section !== 'interface' && header?.section !== 'peer') return []
  const section = header.section === 'interface' ? 'Interface' : 'Peer'
  const settings = header.section === 'peer' ? peer?.settings : parsed.interface.settings
  return wireguardKeyDocs
    .filter(
      ({ key, section: keySection, repeatable }) =>
        keySection === section && (repeatable || !settings?.some(setting => setting.key === key)),
    )
    .map(({ key, description, example, tool }) => ({
      label: key,
      kind: 'key',
      detail: `read by ${tool}`,
      documentation: `${description}\n\nFor example: ${example}`,
      insertText: `${key} = `,
      rank: 1,
    }))
}

function suggestHeaders({ parsed }: CompletionContext): readonly Suggestion[] {
  const labels = parsed.interface.headers.length === 0 ? ['[Interface]', '[Peer]'] : ['[Peer]']
  return labels.map(label => ({ label, kind: 'keyword', insertText: `${label}\n`, rank: 2 }))
}

/** Suggests a complete [Peer] section for each host that is not listed yet. */
function suggestPeerSections(snapshot: Snapshot, { iface }: CompletionContext): readonly Suggestion[] {
  return listUnlistedInterfaces(snapshot, iface).flatMap(({ mesh, iface: other }): readonly Suggestion[] => {
    const block = iface ? draftPeerSection(mesh, iface, other) : suggestPeerSection(mesh, other)
    if (!block) return []
    const name = formatInterfaceName(other)
    const source = `Inserts a complete [Peer] section for host ${name}, based on ${getOriginPath(other.span)}.`
    return [
      {
        label: `[Peer] ${name}`,
        kind: 'snippet',
        detail: other.addresses.map(({ address }) => formatIpAddress(address)).join(', '),
        documentation: `${source} Also add this host as a peer in that file.`,
        insertText: `${block.slice(1).join('\n')}\n`,
        rank: 3,
      },
    ]
  })
}

interface InterfaceInMesh {
  readonly mesh: Mesh
  readonly iface: MeshInterface
}

/** Lists the interfaces of other hosts, in all meshes, that this file does not list as peers. */
function listUnlistedInterfaces(snapshot: Snapshot, iface: MeshInterface | undefined): readonly InterfaceInMesh[] {
  const listed = new Set(iface?.peers.flatMap(({ remote }) => remote ?? []))
  return snapshot.meshes
    .flatMap(mesh => mesh.interfaces.map(other => ({ mesh, iface: other })))
    .filter(({ iface: other }) => other !== iface && other.host !== iface?.host && !listed.has(other))
    .slice(0, maxSuggestedHosts)
}

function suggestValues(key: string, snapshot: Snapshot, context: CompletionContext): readonly Suggestion[] {
  const suggestLiterals = (...labels: string[]) =>
    labels.map((label): Suggestion => ({ label, kind: 'value', insertText: label }))
  const { iface } = context
  const { mesh, iface: remote } = findPeerInterface(snapshot, context) ?? {}

  // `remote` is the interface that the [Peer] section at the cursor stands for. While that is unknown, the allowed
  // addresses come from all interfaces that this file does not list yet.
  switch (key.toLowerCase()) {
    case 'publickey':
      return listUnlistedInterfaces(snapshot, iface).flatMap(suggestPublicKey)
    case 'allowedips':
      return suggestTunnelAddresses(
        remote ? [remote] : listUnlistedInterfaces(snapshot, iface).map(entry => entry.iface),
      )
    case 'endpoint': {
      const endpoint = mesh && remote && findLikelyEndpoint(mesh, remote)
      return endpoint ? suggestLiterals(endpoint) : []
    }
    case 'persistentkeepalive':
      return suggestLiterals('25', 'off')
    case 'mtu':
      return suggestLiterals('1420', '1380', '1280')
    case 'table':
      return suggestLiterals('auto', 'off')
    case 'saveconfig':
      return suggestLiterals('false', 'true')
    case 'listenport':
      return suggestLiterals('51820')
    case 'fwmark':
      return suggestLiterals('off')
    default:
      return []
  }
}

/**
 * Finds the interface that a [Peer] section refers to. If the section has only a key so far, finds the interface that
 * other files list under that key.
 */
function findPeerInterface(
  snapshot: Snapshot,
  { mesh, iface, section }: CompletionContext,
): InterfaceInMesh | undefined {
  const key = section && knownValue(section.publicKey)
  const peer =
    iface?.peers.find(other => other.section === section) ??
    iface?.peers.find(other => key !== undefined && knownValue(other.section.publicKey) === key)
  if (mesh && peer?.remote) return { mesh, iface: peer.remote }

  return key === undefined
    ? undefined
    : listUnlistedInterfaces(snapshot, iface).find(entry => findLikelyPublicKey(entry.mesh, entry.iface) === key)
}

function suggestPublicKey({ mesh, iface }: InterfaceInMesh): readonly Suggestion[] {
  const key = findLikelyPublicKey(mesh, iface)
  return key === undefined
    ? []
    : [{ label: formatInterfaceName(iface), kind: 'name', detail: formatPublicKey(key), insertText: key }]
}

/** Suggests the tunnel addresses of the interfaces, each as a single-address prefix. */
function suggestTunnelAddresses(interfaces: readonly MeshInterface[]): readonly Suggestion[] {
  return interfaces.flatMap(iface =>
    iface.addresses
      .filter(({ address }) => !isLinkLocal(address))
      .map(({ address }): Suggestion => {
        const prefix = `${formatIpAddress(address)}/${getAddressWidth(address.family)}`
        return { label: prefix, kind: 'value', detail: formatInterfaceName(iface), insertText: prefix }
      }),
  )
}
