/** Tying WireGuard files to nodes by the addresses they carry: the last resort after folders and names. */

import { memoize } from '../../cache/memo.ts'
import { latestStableSeries } from '../../catalog/releases/release-lines.ts'
import { formatIpAddress, normalizeIpAddress } from '../../ip/ip-network.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import { getRawSetting } from '../../validation/cassandra-yaml/setting/as-written.ts'
import type { Node } from '../node/node.ts'
import type { CompanionFile, NodeDraft } from '../node/node-draft.ts'
import { getInterfaceAddresses, getInterfaceName } from './mesh-ends.ts'

/** Addresses of the interface, in the one spelling. */
export function listWireGuardAddresses(file: ParsedWireGuard): readonly string[] {
  return file.interface.addresses.map(formatIpAddress)
}

/**
 * Whether a WireGuard interface of the node itself carries an address: whoever comes there from another host came
 * through a tunnel.
 */
export function isTunnelAddress(node: Pick<Node, 'wireguard'>, address: string): boolean {
  return node.wireguard.some(file => listWireGuardAddresses(file).includes(address))
}

/**
 * The address that Cassandra takes from an interface, told by the WireGuard file of that name: the first of the
 * preferred family, else any. Of several of one family it depends on the system's order.
 */
export function resolveInterfaceAddress(
  files: readonly ParsedWireGuard[],
  name: string,
  prefersIpv6: boolean,
): Fact<string> {
  const file = files.find(({ file: { path }, template }) => !template && getInterfaceName(path) === name)
  if (!file || file.interface.addressesUnknown || file.linesMayBeElsewhere)
    return unknown(`no file here tells the address of ${name}`)
  const addresses = getInterfaceAddresses(file).map(({ address }) => address)
  const preferred = addresses.filter(({ family }) => family === (prefersIpv6 ? 6 : 4))
  const [first, second] = preferred.length > 0 ? preferred : addresses
  if (!first) return unknown(`${name} has no address in its file`)
  return second ? unknown(`${name} has several addresses`) : known(formatIpAddress(first))
}

export const listYamlAddresses = memoize((yaml: ParsedCassandraYaml): readonly string[] =>
  ['listen_address', 'broadcast_address', 'rpc_address'].flatMap(
    key => normalizeIpAddress(knownValue(getRawSetting(yaml, latestStableSeries, key)) ?? '') ?? [],
  ),
)

/** Gives each unowned WireGuard file to the one node whose listen, broadcast or rpc address it carries. */
export function assignWireGuardByAddress(drafts: readonly NodeDraft[], unowned: readonly CompanionFile[]): void {
  const wireguardFiles = unowned.filter((file): file is ParsedWireGuard => file.kind === 'wireguard' && !file.template)
  if (wireguardFiles.length === 0) return
  const draftsByAddress = new Map<string, NodeDraft[]>()
  for (const draft of drafts)
    for (const address of draft.yaml ? listYamlAddresses(draft.yaml) : []) {
      const existing = draftsByAddress.get(address) ?? []
      if (!existing.includes(draft)) draftsByAddress.set(address, [...existing, draft])
    }
  for (const file of wireguardFiles) {
    const owners = new Set(listWireGuardAddresses(file).flatMap(address => draftsByAddress.get(address) ?? []))
    const [owner] = owners
    if (owners.size === 1 && owner) owner.wireguard.push(file)
  }
}
