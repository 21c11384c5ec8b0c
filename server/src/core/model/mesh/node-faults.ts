/**
 * Faults that cut a Cassandra node off from its mesh even if its tunnels are correct. Rules report them, and every
 * simulation takes them into account.
 */

import { type IpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { WireGuardHook } from '../../syntax/wireguard/syntax-tree.ts'
import { isCleanedCopy, isUnfilledWireGuardValue } from '../../validation/wireguard/unfilled-values.ts'
import { findWgQuickUpErrors } from '../../validation/wireguard/wg-quick-up.ts'
import { validateWgSetconf } from '../../validation/wireguard/wg-setconf.ts'
import type { Node } from '../node/node.ts'
import { getBooleanSetting } from '../node/setting.ts'
import { findInternodePort } from '../node/storage-port.ts'
import { listForgottenKeys } from './forgotten-keys.ts'
import { areKeysKeptElsewhere, lacksPrivateKey } from './interface-doubts.ts'
import { evaluateFirewall } from './iptables-in-hooks.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { getNodeInterfaces, isInTunnelNetwork, isSameAddress } from './mesh-queries.ts'
import { listUnseenMembers } from './unseen-members.ts'

/**
 * Checks whether every possible version of wireguard-tools rejects the file, or its network manager does, in which
 * case the interface does not exist.
 */
export function isInterfaceRejected(mesh: Mesh, iface: MeshInterface): boolean {
  const { file, node } = iface
  // Nobody deploys a merge conflict. What the file will say is unknown.
  if (file.problems.some(({ kind }) => kind === 'merge-conflict')) return false
  if (areKeysKeptElsewhere(mesh) && hasOnlyBlankedKeys(mesh, iface)) return false
  // systemd-networkd skips a peer with an invalid key, and keeps the interface.
  if (
    listForgottenKeys(mesh, iface).some(
      ({ section }) => section === 'interface' || file.managed?.tool !== 'systemd-networkd',
    )
  )
    return true
  if (file.managed)
    return file.managed.issues.some(({ ignores }) => ignores === 'interface' || ignores === 'configuration')
  const toolsVersion = node?.config.wireguardTools ?? mesh.config.wireguardTools
  return (
    file.file.encoding !== undefined ||
    findWgQuickUpErrors(file).length > 0 ||
    validateWgSetconf(file, toolsVersion).errors.some(
      ({ acceptedFrom }) => acceptedFrom === undefined || toolsVersion !== undefined,
    )
  )
}

/** Checks whether the only errors of a file are keys that were left out to keep them out of the repository. */
export function hasOnlyBlankedKeys(mesh: Mesh, iface: MeshInterface): boolean {
  const { file } = iface
  const names = [...file.errors.map(({ word }) => word), ...listForgottenKeys(mesh, iface).map(({ key }) => key)]
  return (
    !file.file.encoding &&
    !file.managed &&
    !file.isMounted &&
    isCleanedCopy(file) &&
    names.length > 0 &&
    names.every(name => name === 'PrivateKey' || name === 'PresharedKey' || name === 'PublicKey') &&
    file.errors.every(isUnfilledWireGuardValue) &&
    findWgQuickUpErrors(file).length === 0
  )
}

/**
 * Checks whether an interface works only with keys that no host's file has. Answers assume them, and nothing that a
 * program acts on does.
 */
export const hasAssumedKeys = (mesh: Mesh, iface: MeshInterface): boolean =>
  areKeysKeptElsewhere(mesh) &&
  (hasOnlyBlankedKeys(mesh, iface) || (!iface.file.managed && lacksPrivateKey(iface.file)))

/** The file of a gateway is often committed without its key, so that leaves undecided whether the interface is up. */
export const isInterfaceDown = (mesh: Mesh, iface: MeshInterface): boolean =>
  isInterfaceRejected(mesh, iface) && (iface.node !== undefined || !hasOnlyBlankedKeys(mesh, iface))

export interface BlockedPort {
  readonly port: number
  readonly hook: WireGuardHook
}

/** Finds the hook that drops internode traffic arriving through the interface. */
export function findBlockedStoragePort(mesh: Mesh, iface: MeshInterface): BlockedPort | undefined {
  const { file, node } = iface
  if (!node || !file.interface.hooks.some(({ command }) => command.includes('tables'))) return undefined

  const port = findInternodePort(node)
  const inFiles = mesh.interfaces
    .filter(other => other.node && other.node !== node)
    .flatMap(other => other.addresses.map(({ address }) => address))
  const otherAddresses = inFiles.length > 0 ? inFiles : listUnseenMembers(mesh, iface)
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

/** Finds the tunnel network addresses that a node is configured to listen on but that none of its interfaces has. */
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

export function mayHaveOtherAddresses({ file }: MeshInterface): boolean {
  return (
    file.interface.addressesUnknown || file.interface.hooks.some(({ fullCommand }) => scriptPattern.test(fullCommand))
  )
}

const scriptPattern = /\.sh\b|\bsource\b/
const portForwardingPattern = /\bDNAT\b|\bdnat\b|\bREDIRECT\b|\bredirect\b|\bsocat\b/

/** Checks for a hook that may pass connections on to an address at which the node listens. */
export const mayForwardPorts = (node: Node): boolean =>
  node.wireguard.some(file =>
    file.interface.hooks.some(
      ({ fullCommand }) => portForwardingPattern.test(fullCommand) || scriptPattern.test(fullCommand),
    ),
  )

/**
 * Finds a tunnel address that the node has and broadcasts but does not listen on. Cassandra binds only `listen_address`
 * unless `listen_on_broadcast_address` is set. Returns undefined if a hook may forward the packets.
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
  return mayForwardPorts(node) ? undefined : { address: broadcast.value, span: broadcast.span }
}
