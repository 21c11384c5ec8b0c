/** Tying WireGuard files to nodes by the addresses they carry: the last resort after folders and names. */

import { memo } from '../../cache/memo.ts'
import { newestStableLine } from '../../catalog/releases/release-lines.ts'
import { normaliseAddress, showAddress } from '../../ip/ip-network.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import { settingAsWritten } from '../../validation/cassandra-yaml/setting/as-written.ts'
import type { Node } from '../node/node.ts'
import type { NodeDraft, SideFile } from '../node/node-draft.ts'
import { interfaceNameOf, ownAddressesOf } from './mesh-ends.ts'

/** Addresses of the interface, in the one spelling. */
export function wireguardAddresses(file: ParsedWireGuard): readonly string[] {
  return file.interface.addresses.map(showAddress)
}

/**
 * Whether a WireGuard interface of the node itself carries an address: whoever comes there from another host came
 * through a tunnel.
 */
export function isTunnelAddress(node: Pick<Node, 'wireguard'>, address: string): boolean {
  return node.wireguard.some(file => wireguardAddresses(file).includes(address))
}

/**
 * The address that Cassandra takes from an interface, told by the WireGuard file of that name: the first of the
 * preferred family, else any. Of several of one family it depends on the system's order.
 */
export function addressOfInterface(
  files: readonly ParsedWireGuard[],
  name: string,
  prefersIpv6: boolean,
): Fact<string> {
  const file = files.find(({ file: { path }, template }) => !template && interfaceNameOf(path) === name)
  if (!file || file.interface.addressesUnknown || file.linesMayBeElsewhere)
    return unknown(`no file here tells the address of ${name}`)
  const own = ownAddressesOf(file).map(({ address }) => address)
  const preferred = own.filter(({ family }) => family === (prefersIpv6 ? 6 : 4))
  const [first, second] = preferred.length > 0 ? preferred : own
  if (!first) return unknown(`${name} has no address in its file`)
  return second ? unknown(`${name} has several addresses`) : known(showAddress(first))
}

export const addressesIn = memo((yaml: ParsedCassandraYaml): readonly string[] =>
  ['listen_address', 'broadcast_address', 'rpc_address'].flatMap(
    key => normaliseAddress(knownValue(settingAsWritten(yaml, newestStableLine, key)) ?? '') ?? [],
  ),
)

/** Gives each unowned WireGuard file to the one node whose listen, broadcast or rpc address it carries. */
export function tieWireGuardByAddress(drafts: readonly NodeDraft[], unowned: readonly SideFile[]): void {
  const ends = unowned.filter((file): file is ParsedWireGuard => file.kind === 'wireguard' && !file.template)
  if (ends.length === 0) return
  const carriers = new Map<string, NodeDraft[]>()
  for (const draft of drafts)
    for (const address of draft.yaml ? addressesIn(draft.yaml) : []) {
      const there = carriers.get(address) ?? []
      if (!there.includes(draft)) carriers.set(address, [...there, draft])
    }
  for (const end of ends) {
    const owners = new Set(wireguardAddresses(end).flatMap(address => carriers.get(address) ?? []))
    const [owner] = owners
    if (owners.size === 1 && owner) owner.wireguard.push(end)
  }
}
