/** The lines of a host that no other host may share: its addresses and its WireGuard keys. */

import { memoize } from '../../../cache/memoize.ts'
import { classifyIpAddress, formatIpAddress, parseIpAddress } from '../../../ip/ip-network.ts'
import { findFilePublicKey } from '../../../model/mesh/wireguard-keys.ts'
import type { Node } from '../../../model/node/node.ts'
import { findFactSpan } from '../../../model/node/value-groups.ts'
import { type Fact, knownValue } from '../../../source/fact.ts'
import { isDeploymentDefault, resolveOrigin } from '../../../source/rendered-file.ts'
import { getLinkTarget } from '../../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../../source/span.ts'
import type { ParsedWireGuard } from '../../../syntax/wireguard/syntax-tree.ts'

export interface HostLine {
  readonly key: string
  /** An address or a host name. For a private key, it is the public key. */
  readonly value: string
  /** The value alone, without quotes or a prefix length. */
  readonly span: Span
  readonly tunnel?: ParsedWireGuard
}

export const readHostLines = memoize((node: Node): readonly HostLine[] => {
  const { listen, broadcast, rpc, broadcastRpc } = node.addresses
  return [
    ...readAddress(node, 'listen_address', listen),
    ...readAddress(node, 'broadcast_address', broadcast),
    ...readAddress(node, 'rpc_address', rpc),
    ...readAddress(node, 'broadcast_rpc_address', broadcastRpc),
    ...node.wireguard.flatMap(readTunnel),
  ]
})

/** Finds the line with the address that the node gives to the others. */
export function findAnnouncedLine(node: Node): HostLine | undefined {
  const key = node.addresses.broadcast.kind === 'absent' ? 'listen_address' : 'broadcast_address'
  const address = knownValue(node.addresses.effectiveBroadcast)
  // With `listen_interface`, the tunnel has the address.
  return readHostLines(node).find(line => line.key === key || (line.tunnel && line.value === address))
}

/** Is equal for spans that the user edits in one place, such as a variable that fills several settings. */
export function identifyOrigin(span: Span): string {
  const { file, start } = resolveOrigin(span)
  return `${start} ${getLinkTarget(file)}`
}

function readAddress(node: Node, key: string, fact: Fact<string>): readonly HostLine[] {
  const written = findFactSpan(fact)
  const address = knownValue(fact)
  if (!written || (address !== undefined && !isOfOneHost(address)) || isDeploymentDefault(written)) return []

  const quotes = Number(`'"`.includes(getSpanText(written).charAt(0)))
  const span = createSpan(written.file, written.start + quotes, written.end - quotes)
  const text = getSpanText(span).toLowerCase()
  if (address !== undefined) return parseIpAddress(text) ? [{ key, value: address, span }] : []

  // Each host may resolve an alias such as `cassandra` to itself. In Compose, the services show whose name it is.
  const { container } = node.deployed ?? {}
  const mayBeUnique = container ? container.composeService !== undefined : /[.\d]/.test(text)
  const isHostName = /^[a-z][\w.-]*$/.test(text) && !text.startsWith('localhost')
  return isHostName && mayBeUnique ? [{ key, value: text, span }] : []
}

function readTunnel(tunnel: ParsedWireGuard): readonly HostLine[] {
  const addresses = tunnel.interface.addresses.flatMap(entry => {
    const [value, { file, start }] = [formatIpAddress(entry), entry.span]
    const span = createSpan(file, start, start + getSpanText(entry.span).split('/')[0]!.length)
    return isOfOneHost(value) ? { key: 'Address', value, span, tunnel } : []
  })

  const [value, span] = [findFilePublicKey(tunnel), findFactSpan(tunnel.interface.privateKey)]
  return value && span ? [...addresses, { key: 'PrivateKey', value, span, tunnel }] : addresses
}

function isOfOneHost(text: string): boolean {
  const address = parseIpAddress(text)
  return address !== undefined && ['private', 'public'].includes(classifyIpAddress(address))
}
