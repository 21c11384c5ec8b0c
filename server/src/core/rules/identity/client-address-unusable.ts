import { groupBy } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { spansHosts } from '../../model/cluster/loopback-nodes.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

/** The value of the commented line in the shipped cassandra.yaml. */
const exampleAddress = '1.2.3.4'

export default defineRule({
  id: 'identity/client-address-unusable',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: true,
  title: 'broadcast_rpc_address that does not lead to its node',
  description: joinSentences(
    'Reports nodes that have the same broadcast_rpc_address and client port.',
    'Also reports 1.2.3.4, the example in the shipped cassandra.yaml, if the cluster has several hosts.',
  ),
  rationale: joinSentences(
    'A driver asks its contact point for the other nodes, and connects to the broadcast_rpc_address of each.',
    'If that leads elsewhere, the driver cannot use the node, and may have none left when its contact point is down.',
  ),
  remedy: joinSentences(
    'Give each node an address of its own that the clients can reach.',
    'Nodes that share an address need different values of native_transport_port, and Cassandra 4.0 or later.',
  ),
  sources: ['cassandra.yaml: broadcast_rpc_address'],
  supersededBy: [
    { rule: 'identity/loopback-in-cluster', sharing: 'setting', minSeverity: 'warning' },
    { rule: 'identity/duplicate-address', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
broadcast_rpc_address: 10.20.1.10
#                      ^^^^^^^^^^ warning[identity/client-address-unusable]: same address
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    for (const [endpoint, nodes] of groupBy(cluster.nodes, findClientEndpoint)) {
      const address = knownValue(nodes[0]!.addresses.broadcastRpc)
      const isExample = address === exampleAddress && spansHosts(cluster)
      if (endpoint === undefined || (nodes.length < 2 && !isExample)) continue
      // In a copied file, the address is still that of the original's node.
      const wrong = nodes.filter(({ addresses }) => knownValue(addresses.effectiveBroadcast) !== address)
      const [first, ...rest] = listSpansByFile(wrong, node => findFactSpan(node.addresses.broadcastRpc))
      if (!first) continue
      yield {
        span: first.span,
        appliesTo: 'production',
        headline: isExample
          ? `Drivers will be sent to ${address}, the example value of broadcast_rpc_address`
          : text`Nodes ${nodes} send drivers to the same address, ${address}`,
        detail: text`A driver cannot discover [node|nodes] ${wrong}, so it depends on its contact points.`,
        help: 'Set broadcast_rpc_address on each node to its own address, which clients can reach',
        related: rest.map(({ span }) => ({ span, message: 'the same address' })),
        entities: [nodeSettingEntity(wrong[0]!, 'broadcast_rpc_address')],
        relatedEntities: nodes,
      }
    }
  },
})

function findClientEndpoint(node: Node): string | undefined {
  const address = knownValue(node.addresses.broadcastRpc)
  if (address === undefined || address === '0.0.0.0') return undefined
  const port = getNumberSetting(node, 'native_transport_port')
  return port.kind === 'unknown' ? undefined : `${address} ${knownValue(port)}`
}
