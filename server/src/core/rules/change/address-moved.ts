import type { ChangedCluster } from '../../changes/comparison.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { findMissingOption } from '../../changes/replacements.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isLoopback, normalizeIpAddress } from '../../ip/ip-network.ts'
import { formatSeedEntry } from '../../model/cluster/seed-map.ts'
import { addressEntity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'change/address-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'old node address still used in the configuration',
  description:
    'Reports a node whose address changes, if a configuration file still has the old address. The rule checks seed ' +
    'lists, cassandra-topology.properties and WireGuard AllowedIPs. It also reports a new address that looks ' +
    'like the replacement of a dead node, but lacks the replace option.',
  rationale:
    'A seed, route or topology entry with the old address no longer leads to the node. Running nodes learn the new ' +
    'address through gossip, but gossip does not update configuration files.',
  remedy: "Replace the node's old address with its new address in every file, in the same edit.",
  sources: [
    'Cassandra: SimpleSeedProvider, PropertyFileSnitch',
    'Measured: restarts of nodes, 4.0.19, 4.1.10 and 5.0.9',
  ],
  supersededBy: [
    { rule: 'seeds/seed-is-no-node', sharing: 'node', minSeverity: 'warning' },
    { rule: 'seeds/not-the-broadcast-address', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra-topology.properties
10.20.1.13=dc1:r3
#- edit
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.31
rpc_address: 10.20.1.31
#- dc1/db1/cassandra-topology.properties
10.20.1.13=dc1:r3
#^^^^^^^^^ 💡 warning[change/address-moved]: 10.20.1.31
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.31
rpc_address: 10.20.1.31
`,
  fixed: { replace: '10.20.1.13=dc1', with: '10.20.1.31=dc1' },
  *check(change) {
    yield* change.nodes.flatMap(pair => describeMissingOption(change, pair))

    for (const { before, after } of change.nodes) {
      const [oldAddress, newAddress] = [before, after].map(node => knownValue(node.addresses.effectiveBroadcast))
      if (oldAddress === undefined || newAddress === undefined || oldAddress === newAddress || isLoopback(oldAddress))
        continue
      if (change.after.nodes.some(node => node !== after && node.knownAddresses.includes(oldAddress))) continue
      const references = listAddressReferences(oldAddress, change, after.knownAddresses.includes(oldAddress))
      const [first, ...rest] = references.map(({ span }) => span)
      if (!first) continue
      yield {
        span: first,
        headline: text`Node ${after} moves to ${newAddress}, but its old address is still used in ${references.length} [location|locations]`,
        help: text`Replace ${oldAddress} with ${newAddress} in the same edit`,
        related: [
          { span: findFactSpan(after.addresses.effectiveBroadcast) ?? after.span, message: 'The new address' },
          ...rest.map(span => ({ span, message: 'The old address is also used here' })),
        ],
        entities: [addressEntity(change.after, oldAddress)],
        relatedEntities: [after],
        fixes: () => [
          {
            title: `Replace the old address with ${newAddress}`,
            safe: false,
            edits: references.map(({ span, port }) => ({ span, newText: formatSeedEntry(newAddress, port) })),
          },
        ],
      }
    }
  },
})

/** An empty node at a new address joins beside the dead one, which keeps its ranges and stays down. */
function describeMissingOption(change: ChangedCluster, pair: BeforeAfter<Node>): Violation | [] {
  const sign = findMissingOption(change, pair)
  if (!sign) return []

  const { before, after } = pair
  const option = code(`-Dcassandra.replace_address_first_boot=${knownValue(before.addresses.effectiveBroadcast)}`)
  return {
    span: findFactSpan(after.addresses.effectiveBroadcast) ?? after.span,
    headline: text`Node ${after} ${sign === 'down' ? 'is down and gets a new address' : 'gets a new address and a new WireGuard key'}, but no replace option`,
    detail: 'An empty node would join as a further member, and the dead one would keep its share of the data.',
    help: text`If it is a new machine, add ${option} to its JVM options. If it keeps its disk, follow ${mentionPlan('change-address')}`,
    entities: [nodeSettingEntity(after, 'listen_address')],
  }
}

interface AddressReference {
  readonly span: Span
  /** The port of a seed, which is part of the span. */
  readonly port?: number | undefined
}

/**
 * Lists the distinct spans in seed lists, topology files and AllowedIPs that name exactly this address. AllowedIPs are
 * skipped if the node still has the address, because routes to it remain correct.
 */
function listAddressReferences(
  address: string,
  { after: { nodes } }: ChangedCluster,
  isStillAssigned: boolean,
): readonly AddressReference[] {
  const references = new Map<string, AddressReference>()
  for (const node of nodes)
    for (const reference of listReferencesInNode(isStillAssigned ? { ...node, wireguard: [] } : node, address))
      references.set(`${reference.span.file.path} ${reference.span.start}`, reference)
  return [...references.values()]
}

function* listReferencesInNode({ seeds, topology, wireguard }: Node, address: string): Generator<AddressReference> {
  for (const { value, span } of knownValue(seeds) ?? []) if (value.address === address) yield { span, port: value.port }
  for (const { key, keySpan } of topology?.entries ?? [])
    if (normalizeIpAddress(key) === address) yield { span: keySpan }
  for (const { peers } of wireguard)
    for (const { allowedIps } of peers)
      for (const { text, span } of allowedIps)
        if (normalizeIpAddress(text.replace(/\/(?:32|128)$/, '')) === address)
          yield { span: { ...span, end: span.start + text.replace(/\/\d+$/, '').length } }
}
