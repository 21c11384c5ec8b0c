/**
 * What keeps a Cassandra node out of its mesh however good its tunnels are: facts that rules report and that every
 * forecast respects.
 */

import { type IpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { WireGuardHook } from '../../syntax/wireguard/file.ts'
import { findWgQuickUpErrors } from '../../validation/wireguard/refused-at-up.ts'
import { validateWgSetconf } from '../../validation/wireguard/wg-setconf.ts'
import type { Node } from '../node/node.ts'
import { getBooleanSetting } from '../node/setting.ts'
import { findInternodePort } from '../node/storage-port.ts'
import { evaluateFirewall } from './iptables-in-hooks.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { getNodeInterfaces, isInTunnelNetwork, isSameAddress } from './mesh-facts.ts'

/** Whether the tools, of whatever version they may be, refuse the file: then there is no such interface. */
export function isInterfaceRejected(mesh: Mesh, { file, node }: MeshInterface): boolean {
  const toolsVersion = node?.config.wireguardTools ?? mesh.config.wireguardTools
  return (
    findWgQuickUpErrors(file).length > 0 ||
    validateWgSetconf(file, toolsVersion).errors.some(
      ({ acceptedFrom }) => acceptedFrom === undefined || toolsVersion !== undefined,
    )
  )
}

export interface BlockedPort {
  readonly port: number
  readonly hook: WireGuardHook
}

/** The hook that drops what other nodes send to this node through the interface. */
export function findBlockedStoragePort(mesh: Mesh, { file, node }: MeshInterface): BlockedPort | undefined {
  if (!node || !file.interface.hooks.some(({ command }) => command.includes('tables'))) return undefined
  const port = findInternodePort(node)
  const otherAddresses = mesh.interfaces
    .filter(other => other.node && other.node !== node)
    .flatMap(other => other.addresses.map(({ address }) => address))
  if (port === undefined || otherAddresses.length === 0) return undefined
  const sources = otherAddresses.filter(({ family }) => family === otherAddresses[0]!.family)
  const verdict = evaluateFirewall(file, port, sources)
  return verdict.kind === 'blocked' ? { port, hook: verdict.hook } : undefined
}

export interface UnbindableAddress {
  readonly setting: 'listen_address' | 'rpc_address'
  readonly address: IpAddress
  readonly span: Span | undefined
}

/** Addresses of the tunnel network that a node is told to listen on and that its own interfaces do not carry. */
export function findUnbindableAddresses(mesh: Mesh, node: Node): readonly UnbindableAddress[] {
  const interfaces = getNodeInterfaces(mesh, node)
  if (interfaces.length === 0 || interfaces.some(mayHaveOtherAddresses)) return []
  const settings = [
    ['listen_address', node.addresses.listen],
    ['rpc_address', node.addresses.rpc],
  ] as const
  return settings.flatMap(([setting, fact]) => {
    const address = fact.kind === 'known' ? parseIpAddress(fact.value) : undefined
    if (!address || fact.kind !== 'known' || address.bits === 0n || !isInTunnelNetwork(mesh, address)) return []
    const isOwn = interfaces.some(iface => iface.addresses.some(assigned => isSameAddress(assigned.address, address)))
    return isOwn ? [] : [{ setting, address, span: fact.span }]
  })
}

function mayHaveOtherAddresses({ file }: MeshInterface): boolean {
  return (
    file.interface.addressesUnknown || file.interface.hooks.some(({ fullCommand }) => scriptPattern.test(fullCommand))
  )
}

const scriptPattern = /\.sh\b|\bsource\b/
const portForwardingPattern = /\bDNAT\b|\bdnat\b|\bREDIRECT\b|\bredirect\b|\bsocat\b/

/**
 * The node's own tunnel address that it announces and does not listen on: Cassandra binds listen_address alone unless
 * listen_on_broadcast_address is set, and no hook hands the packets on.
 */
export function findUnboundBroadcastAddress(
  node: Node,
): { readonly address: string; readonly span: Span | undefined } | undefined {
  const { broadcast, listen } = node.addresses
  const listenAddress = knownValue(listen)
  if (broadcast.kind !== 'known' || listenAddress === undefined || listenAddress === broadcast.value) return undefined
  const broadcastAddress = parseIpAddress(broadcast.value)
  const filesWithAddress = node.wireguard.filter(({ interface: { addresses } }) =>
    addresses.some(assigned => broadcastAddress && isSameAddress(assigned, broadcastAddress)),
  )
  const listensOnBoth = getBooleanSetting(node, 'listen_on_broadcast_address', false)
  if (filesWithAddress.length === 0 || listensOnBoth.kind !== 'known' || listensOnBoth.value) return undefined
  const mayForward = node.wireguard.some(file =>
    file.interface.hooks.some(
      ({ fullCommand }) => portForwardingPattern.test(fullCommand) || scriptPattern.test(fullCommand),
    ),
  )
  return mayForward ? undefined : { address: broadcast.value, span: broadcast.span }
}
