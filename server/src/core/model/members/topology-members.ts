/** The members that cassandra-topology.properties lists for PropertyFileSnitch. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { located } from '../../source/span.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { mayHaveExternalNodes } from '../cluster/further-nodes.ts'
import { indexNodesByAddress } from '../cluster/seed-targets.ts'
import { listSettingsNodes } from '../cluster/shared-settings.ts'
import { indexTopologyFile, locationSourceBySnitch, parseTopologyLocation } from '../node/location.ts'
import type { Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'

/** The example that comes with Cassandra has these addresses. People often add their own below it. */
const examplePattern =
  /^(?:192\.168\.(?:1\.100|2\.200)|10\.0\.0\.1[0-3]|10\.20\.114\.1[015]|10\.21\.119\.1[034]|fe80:.*)$/

const listEntries = memoize((topology: ParsedSnitchProperties): readonly ListedMember[] => {
  const { byAddress, isComplete } = indexTopologyFile(topology)
  const entries = [...byAddress]
  if (!isComplete || entries.some(([, entry]) => entry.placeholder || !parseTopologyLocation(entry).isWellFormed))
    return []
  const hasExample = byAddress.has('10.21.119.13') || byAddress.has('192.168.2.200')
  return entries
    .filter(([address]) => !hasExample || !examplePattern.test(address))
    .map(([address, entry]) => {
      const { datacenter, rack } = parseTopologyLocation(entry)
      return {
        source: 'topology',
        name: address,
        address,
        datacenter: located(datacenter, entry.valueSpan),
        rack: located(rack, entry.valueSpan),
        span: entry.span,
      }
    })
})

/** Lists the entries that are none of the nodes, unless a deployment or the hosts' files show all members. */
export function listTopologyMembers(nodes: readonly Node[]): readonly ListedMember[] {
  const readsFile = ({ snitch, topology, deployed }: Node): boolean =>
    !deployed && !!topology && locationSourceBySnitch[knownValue(snitch) ?? ''] === 'topology'
  if (nodes.length === 0 || !nodes.every(readsFile) || (nodes.length > 1 && !mayHaveExternalNodes(nodes))) return []
  const lists = unique(nodes.map(({ topology }) => topology!)).map(listEntries)
  const describe = (entries: readonly ListedMember[]): string =>
    entries
      .map(({ name, datacenter, rack }) => `${name} ${datacenter!.value} ${rack!.value}`)
      .sort()
      .join()
  if (unique(lists.map(describe)).length > 1) return []
  const settings = listSettingsNodes(nodes)
  const hosts = nodes.filter(node => !settings.includes(node))
  // A host that the file does not list may be any of its entries, under another address.
  const listed = new Set(lists[0]!.map(({ address }) => address))
  if (!hosts.every(({ addresses }) => listed.has(knownValue(addresses.effectiveBroadcast)))) return []
  const byAddress = indexNodesByAddress(hosts)
  return lists[0]!.filter(({ address }) => !byAddress.has(address!))
}
