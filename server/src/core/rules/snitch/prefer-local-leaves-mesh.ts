import { joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { locationSourceBySnitch } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

export default defineRule({
  id: 'snitch/prefer-local-leaves-mesh',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'traffic outside the WireGuard tunnel because of prefer_local',
  description: joinSentences(
    'Reports `prefer_local=true` in cassandra-rackdc.properties if it makes traffic bypass the WireGuard tunnel.',
    'This happens when the broadcast address of a node is a WireGuard address, but its listen_address is not.',
  ),
  rationale: joinSentences(
    'With `prefer_local=true`, nodes of one datacenter connect to each other at their listen_address.',
    'If that address is outside the WireGuard tunnel, the traffic is unencrypted.',
    'If the hosts have no local network between them, the connections fail.',
  ),
  remedy: joinSentences(
    'Set `prefer_local=false` in cassandra-rackdc.properties.',
    'If you want the traffic to bypass the tunnel, keep `prefer_local=true` and enable internode encryption.',
  ),
  sources: ['Cassandra: ReconnectableSnitchHelper.reconnect', 'Cassandra: GossipingPropertyFileSnitch'],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
listen_address: 172.16.1.11
broadcast_address: 10.20.1.11
listen_on_broadcast_address: true
#- dc1/db2/cassandra.yaml (patch)
listen_address: 172.16.1.12
broadcast_address: 10.20.1.12
listen_on_broadcast_address: true
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
prefer_local=true
#            ^^^^ 💡 warning[snitch/prefer-local-leaves-mesh]: tunnel
`,
  valid: { replace: 'prefer_local=true', with: 'prefer_local=false' },
  *check(datacenter) {
    const nodesOutsideTunnel = datacenter.nodes.filter(listensOutsideTunnel)
    const locations = datacenter.nodes.flatMap(node => {
      const entry = findPreferLocalEntry(node)
      return entry && nodesOutsideTunnel.some(other => other !== node) ? [{ node, span: entry.valueSpan }] : []
    })
    const [first, ...rest] = locations
    if (!first) return
    yield {
      span: first.span,
      headline: text`Traffic from [node|nodes] ${locations.map(({ node }) => node)} will bypass the WireGuard tunnel`,
      detail: joinTexts(
        "With `prefer_local=true`, nodes of one datacenter connect to each other's listen_address.",
        text`That address is outside the tunnel on [node|nodes] ${nodesOutsideTunnel}.`,
      ),
      help: 'Set `prefer_local=false`',
      related: rest.map(({ node, span }) => ({ span, message: msg`same setting on node ${node}` })),
      entities: [datacenter],
      relatedEntities: locations.map(({ node }) => node),
      fixes: () => [
        {
          title: 'Set prefer_local to false',
          safe: false,
          edits: locations.map(({ span }) => replaceSpan(span, 'false')),
        },
      ],
    }
  },
})

function findPreferLocalEntry(node: Node) {
  const snitch = knownValue(node.snitch)
  if (snitch === undefined || locationSourceBySnitch[snitch] !== 'rackdc') return undefined
  const entry = findPropertyEntry(node.rackdc, 'prefer_local')
  return entry && !entry.placeholder && /^true$/i.test(entry.value) ? entry : undefined
}

function listensOutsideTunnel(node: Node): boolean {
  const [listen, broadcast] = [knownValue(node.addresses.listen), knownValue(node.addresses.effectiveBroadcast)]
  if (listen === undefined || broadcast === undefined || listen === broadcast) return false
  return isTunnelAddress(node, broadcast) && !isTunnelAddress(node, listen)
}
