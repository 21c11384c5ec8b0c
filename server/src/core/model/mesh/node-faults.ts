/**
 * What keeps a Cassandra node out of its mesh however good its tunnels are: facts that rules report and that every
 * forecast respects.
 */

import { type IpAddress, readAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { WireGuardHook } from '../../syntax/wireguard/file.ts'
import { refusedAtUp } from '../../validation/wireguard/refused-at-up.ts'
import { judgeWireGuard } from '../../validation/wireguard/wg-setconf.ts'
import type { Node } from '../node/node.ts'
import { booleanSetting } from '../node/setting.ts'
import { dialledPort } from '../node/storage-port.ts'
import { verdictOnPort } from './iptables-in-hooks.ts'
import type { Mesh, MeshEnd } from './mesh.ts'
import { endsOfNode, inTunnelNetwork, sameAddress } from './mesh-facts.ts'

/** Whether the tools, of whatever version they may be, refuse the file: then there is no such interface. */
export function isRefusedAtUp(mesh: Mesh, { file, node }: MeshEnd): boolean {
  const tools = node?.declared.wireguardTools ?? mesh.declared.wireguardTools
  return (
    refusedAtUp(file).length > 0 ||
    judgeWireGuard(file, tools).refusals.some(({ acceptedFrom }) => acceptedFrom === undefined || tools !== undefined)
  )
}

export interface BlockedPort {
  readonly port: number
  readonly by: WireGuardHook
}

/** The hook that drops what other nodes send to this node through the interface. */
export function blockedStoragePort(mesh: Mesh, { file, node }: MeshEnd): BlockedPort | undefined {
  if (!node || !file.interface.hooks.some(({ command }) => command.includes('tables'))) return undefined
  const port = dialledPort(node)
  const others = mesh.ends
    .filter(other => other.node && other.node !== node)
    .flatMap(other => other.addresses.map(({ address }) => address))
  if (port === undefined || others.length === 0) return undefined
  const sources = others.filter(({ family }) => family === others[0]!.family)
  const verdict = verdictOnPort(file, port, sources)
  return verdict.kind === 'blocked' ? { port, by: verdict.by } : undefined
}

export interface UnboundAddress {
  readonly setting: 'listen_address' | 'rpc_address'
  readonly address: IpAddress
  readonly span: Span | undefined
}

/** Addresses of the tunnel network that a node is told to listen on and that its own interfaces do not carry. */
export function unboundAddresses(mesh: Mesh, node: Node): readonly UnboundAddress[] {
  const ends = endsOfNode(mesh, node)
  if (ends.length === 0 || ends.some(mayHaveOtherAddresses)) return []
  const settings = [
    ['listen_address', node.addresses.listen],
    ['rpc_address', node.addresses.rpc],
  ] as const
  return settings.flatMap(([setting, fact]) => {
    const address = fact.kind === 'known' ? readAddress(fact.value) : undefined
    if (!address || fact.kind !== 'known' || address.bits === 0n || !inTunnelNetwork(mesh, address)) return []
    const isOwn = ends.some(end => end.addresses.some(own => sameAddress(own.address, address)))
    return isOwn ? [] : [{ setting, address, span: fact.span }]
  })
}

function mayHaveOtherAddresses({ file }: MeshEnd): boolean {
  return file.interface.addressesUnknown || file.interface.hooks.some(({ wholeCommand }) => isScript.test(wholeCommand))
}

const isScript = /\.sh\b|\bsource\b/
const forwardsPorts = /\bDNAT\b|\bdnat\b|\bREDIRECT\b|\bredirect\b|\bsocat\b/

/**
 * The node's own tunnel address that it announces and does not listen on: Cassandra binds listen_address alone unless
 * listen_on_broadcast_address is set, and no hook hands the packets on.
 */
export function unheardAddress(node: Node): { readonly address: string; readonly span: Span | undefined } | undefined {
  const { broadcast, listen } = node.addresses
  const heard = knownValue(listen)
  if (broadcast.kind !== 'known' || heard === undefined || heard === broadcast.value) return undefined
  const announced = readAddress(broadcast.value)
  const carriers = node.wireguard.filter(({ interface: { addresses } }) =>
    addresses.some(own => announced && sameAddress(own, announced)),
  )
  const listensOnBoth = booleanSetting(node, 'listen_on_broadcast_address', false)
  if (carriers.length === 0 || listensOnBoth.kind !== 'known' || listensOnBoth.value) return undefined
  const handsOn = node.wireguard.some(file =>
    file.interface.hooks.some(({ wholeCommand }) => forwardsPorts.test(wholeCommand) || isScript.test(wholeCommand)),
  )
  return handsOn ? undefined : { address: broadcast.value, span: broadcast.span }
}
