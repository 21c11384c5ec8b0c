/** Faults of an interface that `wg` accepts, and with which its tunnels may carry nothing. Each has a rule. */

import { minIpv6Mtu } from '../../analysis/network/tunnel-mtu.ts'
import { memoize } from '../../cache/memoize.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardError } from '../../syntax/wireguard/syntax-tree.ts'
import { isCleanedCopy } from '../../validation/wireguard/unfilled-values.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { listRouteConflicts } from './route-conflicts.ts'

/** None is certain to fail: a deployment may add the key, and of two equal keys, ports or routes, either may win. */
export const listDoubtfulInterfaces = memoize((mesh: Mesh): ReadonlySet<MeshInterface> => {
  const { interfaces, interfacesByKey, hosts, portConflicts } = mesh
  return new Set([
    ...portConflicts.keys(),
    ...interfaces.filter(({ file }) => !file.managed && lacksPrivateKey(file) && !areKeysKeptElsewhere(mesh)),
    ...interfaces.filter(
      ({ file, peers }) =>
        losesIpv6(file) && peers.some(({ prefixes }) => prefixes.some(({ prefix }) => prefix.family === 6)),
    ),
    ...[...interfacesByKey.values()].flatMap(twins =>
      twins.some(twin => areDifferentHosts(twins[0]!, twin)) ? twins : [],
    ),
    ...hosts.flatMap(host =>
      [...listRouteConflicts(host)].flatMap(({ offender, other }) => [offender.iface, other.iface]),
    ),
  ])
})

const keyHookPattern = /private-key|\b(?:set|add|sync)conf\b|\.sh\b|\bsource\b|\beval\b|^\s*\.\s/

/**
 * Checks that several hosts have files, and that none has a private key or a hook that may set one. The keys were then
 * left out on purpose, whether their lines are missing, empty or filled with a placeholder.
 */
export const areKeysKeptElsewhere = memoize(
  ({ interfaces }: Mesh): boolean =>
    interfaces.some(({ host }) => host !== interfaces[0]!.host) &&
    !interfaces.some(({ file }) => file.errors.some(isDamagedKey)) &&
    interfaces.every(
      ({ file }) => isCleanedCopy(file) || (file.interface.privateKey.kind === 'absent' && !mayGetKeyFromHook(file)),
    ),
)

/** The start of a real key is no stand-in. */
const isDamagedKey = ({ kind, span }: WireGuardError): boolean =>
  kind === 'key-format' && /^[A-Za-z0-9+/]{16,50}=?$/.test(getSpanText(span).trim())

export const mayGetKeyFromHook = ({ interface: { hooks } }: ParsedWireGuard): boolean =>
  hooks.some(({ fullCommand }) => keyHookPattern.test(fullCommand))

/** Checks that a file is whole, and that neither a setting nor a hook gives it a key. */
export function lacksPrivateKey(parsed: ParsedWireGuard): boolean {
  const { settings, problems, errors } = parsed
  const { headers, privateKey } = parsed.interface
  if (privateKey.kind !== 'absent' || parsed.linesMayBeElsewhere || parsed.template) return false
  if (settings.length === 0 || settings.some(({ key, placeholder }) => key === 'PrivateKey' || placeholder))
    return false
  if (problems.length > 0 || errors.some(({ kind }) => kind === 'unknown-section' || kind === 'no-section'))
    return false
  // A file with only peers and an unconventional name is a fragment that another tool assembles.
  const isFragment = headers.length === 0 && !/^wg\d+\.conf$/i.test(baseName(parsed.file.path))
  return !isFragment && !mayGetKeyFromHook(parsed)
}

/** Checks for an MTU that turns IPv6 off. For netplan, systemd-networkd raises the MTU instead. */
export function losesIpv6(
  { interface: { mtu, addresses }, managed }: ParsedWireGuard,
  value = knownValue(mtu) ?? minIpv6Mtu,
): boolean {
  return (
    value >= 68 && value < minIpv6Mtu && managed?.tool !== 'netplan' && addresses.some(({ family }) => family === 6)
  )
}

/**
 * Checks whether two interfaces with the same key belong to different hosts. Files that also share an address are
 * copies of one host's file.
 */
export function areDifferentHosts(a: MeshInterface, b: MeshInterface): boolean {
  if (a.host === b.host) return false
  if (a.node && b.node) return a.node !== b.node
  const listAddresses = (iface: MeshInterface) => iface.addresses.map(({ address }) => formatIpAddress(address)).sort()
  const [addressesA, addressesB] = [listAddresses(a), listAddresses(b)]
  return addressesA.length > 0 && addressesB.length > 0 && !addressesA.some(address => addressesB.includes(address))
}
