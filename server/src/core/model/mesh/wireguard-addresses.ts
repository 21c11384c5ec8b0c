/** Assigns WireGuard files to nodes by their addresses. This is the last resort, after folders and names. */

import { memoize } from '../../cache/memoize.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { formatIpAddress, normalizeIpAddress } from '../../ip/ip-network.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { getRawSetting } from '../../validation/cassandra-yaml/settings/raw-setting.ts'
import type { Node } from '../node/node.ts'
import type { CompanionFile, NodeDraft } from '../node/node-draft.ts'
import { getInterfaceAddresses, getInterfaceName } from './mesh-interfaces.ts'

/** Lists the addresses of the interface in normalized form. */
export function listWireGuardAddresses(file: ParsedWireGuard): readonly string[] {
  return file.interface.addresses.map(formatIpAddress)
}

/**
 * Checks whether one of the node's own WireGuard interfaces has an address. Traffic from another host to that address
 * has come through a tunnel.
 */
export function isTunnelAddress(node: Pick<Node, 'wireguard'>, address: string): boolean {
  return node.wireguard.some(file => listWireGuardAddresses(file).includes(address))
}

/**
 * Resolves the address that Cassandra takes from an interface, using the WireGuard file of that name: the first address
 * of the preferred family, or else of any family. With several addresses in one family, the result depends on the
 * operating system's order and is unknown.
 */
export function resolveInterfaceAddress(
  files: readonly ParsedWireGuard[],
  name: string,
  prefersIpv6: boolean,
): Fact<string> {
  const file = findInterfaceFile(
    files.filter(({ template }) => !template),
    name,
  )
  if (!file || file.interface.addressesUnknown || file.linesMayBeElsewhere)
    return unknown(`no file in the workspace gives the address of interface ${name}`)
  const addresses = getInterfaceAddresses(file).map(({ address }) => address)
  const preferred = addresses.filter(({ family }) => family === (prefersIpv6 ? 6 : 4))
  const [first, second] = preferred.length > 0 ? preferred : addresses
  if (!first) return unknown(`interface ${name} has no address in its configuration file`)
  return second ? unknown(`interface ${name} has several addresses`) : known(formatIpAddress(first))
}

/** A repository may keep wg0.conf as `db1.wg0.conf`, or a host's only tunnel as `db1.conf`. */
function findInterfaceFile(files: readonly ParsedWireGuard[], name: string): ParsedWireGuard | undefined {
  const exact = files.find(file => getInterfaceName(file) === name)
  if (exact || !/^wg\d+$/.test(name)) return exact
  const renamed = files.filter(file => !file.managed && (/wg\d+/.exec(getInterfaceName(file))?.[0] ?? name) === name)
  return renamed.length === 1 ? renamed[0] : undefined
}

/** Lists the normalized listen, broadcast and RPC addresses that a cassandra.yaml sets. */
export const listCassandraYamlAddresses = memoize((yaml: ParsedCassandraYaml): readonly string[] =>
  ['listen_address', 'broadcast_address', 'rpc_address'].flatMap(
    key => normalizeIpAddress(knownValue(getRawSetting(yaml, latestStableSeries, key)) ?? '') ?? [],
  ),
)

/** Assigns each unowned WireGuard file to the only node whose listen, broadcast or RPC address it has. */
export function assignWireGuardByAddress(drafts: readonly NodeDraft[], unowned: readonly CompanionFile[]): void {
  const wireguardFiles = unowned.filter((file): file is ParsedWireGuard => file.kind === 'wireguard' && !file.template)
  if (wireguardFiles.length === 0) return
  const draftsByAddress = new Map<string, NodeDraft[]>()
  const listAddresses = ({ yaml, fragment = yaml, listed }: NodeDraft): readonly string[] => [
    ...(fragment ? listCassandraYamlAddresses(fragment) : []),
    ...(listed?.address ? [listed.address] : []),
  ]
  for (const draft of drafts.filter(({ role }) => role !== 'fragment'))
    for (const address of listAddresses(draft)) {
      const existing = draftsByAddress.get(address) ?? []
      if (!existing.includes(draft)) draftsByAddress.set(address, [...existing, draft])
    }
  for (const file of wireguardFiles) {
    const owners = new Set(listWireGuardAddresses(file).flatMap(address => draftsByAddress.get(address) ?? []))
    const [owner] = owners
    if (owners.size === 1 && owner) owner.wireguard.push(file)
  }
}
