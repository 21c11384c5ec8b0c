/** Inlay hints, code lenses, document symbols and semantic tokens for WireGuard files. */

import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { knownValue } from '../../source/fact.ts'
import { isSecretValue } from '../../source/redact-secrets.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardPeer, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { getInterfacesByPath, type Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens, DocumentSymbol, InlayHint, SemanticToken } from '../editor-types.ts'
import { createTunnelLenses } from './tunnel-lenses.ts'

/** Returns a hint with the host name after each `[Peer]`, unless a comment on that line already gives the name. */
export function getWireGuardInlayHints(snapshot: Snapshot, path: string): readonly InlayHint[] {
  const entry = getInterfacesByPath(snapshot).get(path)
  if (!entry) return []
  return entry.iface.peers.flatMap(({ remote, matchedBy, section }): InlayHint[] => {
    if (!remote || remote.host.name === section.name) return []
    const { file, end } = section.header
    return [
      {
        span: createSpan(file, end, end),
        side: 'after',
        text: `${formatInterfaceName(remote)}${matchedBy === 'likely' ? '?' : ''}`,
        tooltip:
          matchedBy === 'likely'
            ? 'Probable match. The peer was identified by address, endpoint or comment, not by key.'
            : `The PublicKey matches the PrivateKey in ${getOriginPath(remote.span)}.`,
      },
    ]
  })
}

/**
 * Returns a lens for the outage of the file's node, or of its gateway if the host does not run Cassandra, and the
 * lenses of its tunnels.
 */
export function getWireGuardCodeLenses(snapshot: Snapshot, path: string): readonly CodeLens[] {
  const entry = getInterfacesByPath(snapshot).get(path)
  if (!entry) return []
  const { iface, mesh } = entry
  const cluster = snapshot.clusters.find(candidate => candidate.mesh === mesh)
  if (!cluster || cluster.nodes.length < 2) return []
  const createSimulateCommand = (id: string) => ({
    name: 'foretell.simulate' as const,
    arguments: [{ lose: [id], cluster: cluster.name }],
  })
  const lenses: CodeLens[] = []
  if (iface.node)
    lenses.push({
      span: iface.span,
      title: `Simulate outage of node ${iface.node.name}…`,
      command: createSimulateCommand(`node:${iface.node.name}`),
    })
  else
    lenses.push({
      span: iface.span,
      title: `Simulate outage of gateway ${iface.host.name}…`,
      command: createSimulateCommand(`gateway:${iface.host.name}`),
    })
  return [...lenses, ...createTunnelLenses(snapshot, cluster, iface)]
}

export function getWireGuardSymbols(
  parsed: ParsedWireGuard,
  snapshot: Snapshot | undefined,
): readonly DocumentSymbol[] {
  const iface = snapshot && getInterfacesByPath(snapshot).get(parsed.file.path)?.iface
  const symbols: DocumentSymbol[] = []

  const header = parsed.interface.headers[0]
  if (header) {
    const sectionEnd = parsed.interface.insertAt.end
    const span = createSpan(parsed.file, header.start, Math.max(header.end, sectionEnd))
    const settings = parsed.interface.settings.filter(
      ({ lineSpan }) => lineSpan.start >= span.start && lineSpan.end <= span.end,
    )
    symbols.push({
      name: iface ? `Interface of host ${iface.host.name}` : 'Interface',
      kind: 'interface',
      span,
      nameSpan: header,
      children: settings.map(createSettingSymbol),
    })
  }

  parsed.peers.forEach((peer, index) => {
    const remote = iface?.peers[index]?.remote
    symbols.push({
      name: remote ? formatInterfaceName(remote) : formatPeerName(peer, index),
      kind: 'peer',
      span: peer.block,
      nameSpan: peer.header,
      detail: peer.allowedIps
        .slice(0, 4)
        .map(({ text }) => text)
        .join(', '),
      children: peer.settings.filter(({ lineSpan }) => lineSpan.end <= peer.block.end).map(createSettingSymbol),
    })
  })

  return symbols
}

function createSettingSymbol({ key, lineSpan, keySpan, value }: WireGuardSetting): DocumentSymbol {
  return {
    name: key,
    kind: 'setting',
    span: lineSpan,
    nameSpan: keySpan,
    children: [],
    ...(value === '' || isSecretValue(key, value) ? {} : { detail: value }),
  }
}

function formatPeerName(peer: WireGuardPeer, index: number): string {
  const key = knownValue(peer.publicKey)
  return peer.name ?? (key === undefined ? `Peer ${index + 1}` : formatPublicKey(key))
}

/** Returns the semantic tokens in source order. */
export function getWireGuardSemanticTokens(parsed: ParsedWireGuard): readonly SemanticToken[] {
  const tokens: SemanticToken[] = parsed.headers.map(({ span }) => ({ span, kind: 'namespace' }))
  const add = (span: Span, kind: SemanticToken['kind']) => {
    if (span.end > span.start) tokens.push({ span, kind })
  }
  for (const setting of parsed.settings) {
    add(setting.keySpan, 'property')
    const kind = classifyValue(setting)
    if (kind) add(setting.valueSpan, kind)
  }
  for (const { allowedIps, endpoint } of parsed.peers) {
    for (const { span } of allowedIps) add(span, 'number')
    if (endpoint.kind === 'known') {
      add(endpoint.value.hostSpan, endpoint.value.form === 'name' ? 'variable' : 'number')
      add(endpoint.value.portSpan, 'number')
    }
  }
  for (const { span } of parsed.interface.addresses) add(span, 'number')
  return tokens.sort((a, b) => a.span.start - b.span.start)
}

/** Classifies the value of a setting. Addresses get their own tokens, and other values are not classified. */
function classifyValue({ key, value, empty, placeholder }: WireGuardSetting): SemanticToken['kind'] | undefined {
  if (empty || placeholder) return undefined
  switch (key) {
    case 'MTU':
    case 'ListenPort':
    case 'PersistentKeepalive':
    case 'FwMark':
      return /^[0-9]/.test(value) ? 'number' : 'enumMember'
    case 'Table':
    case 'SaveConfig':
      return 'enumMember'
    case 'PrivateKey':
    case 'PublicKey':
    case 'PresharedKey':
      return 'string'
    default:
      return undefined
  }
}
