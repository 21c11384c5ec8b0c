import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { classifyIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'snitch/address-overridden',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'broadcast address that the snitch overrides',
  description:
    'Reports Ec2MultiRegionSnitch on a node that sets a private broadcast_address or has a WireGuard interface.',
  rationale: joinSentences(
    'Traffic to the node bypasses any WireGuard tunnel.',
    'Ec2MultiRegionSnitch always broadcasts the public EC2 address, and ignores broadcast_address.',
  ),
  remedy: joinParagraphs(
    'In a WireGuard mesh, use GossipingPropertyFileSnitch instead:',
    numberedList(
      joinSentences(
        'Put the current datacenter and rack of the node in cassandra-rackdc.properties.',
        'A node with data will not start if they change.',
      ),
      'Set endpoint_snitch to GossipingPropertyFileSnitch.',
      'Set broadcast_address to the WireGuard address of the node.',
    ),
  ),
  errorMessages: ['EC2Snitch using publicIP as identifier: …'],
  sources: ['Cassandra: Ec2MultiRegionSnitch'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: Ec2MultiRegionSnitch
broadcast_address: 10.20.1.11
#                  ^^^^^^^^^^ warning[snitch/address-overridden]: public
`,
  valid: '#- cluster: 1x3',
  *check(node) {
    if (knownValue(node.snitch) !== 'Ec2MultiRegionSnitch') return

    // The documented setup has the public address in broadcast_address, and the snitch broadcasts that same one.
    const { broadcast } = node.addresses
    const address = parseIpAddress(knownValue(broadcast) ?? '')
    const isOverridden = broadcast.kind === 'known' && address && classifyIpAddress(address) !== 'public'
    const tunnel = node.wireguard[0]
    if (!isOverridden && !tunnel) return

    yield {
      span: (isOverridden && broadcast.span) || findFactSpan(node.snitch) || node.span,
      headline: text`Ec2MultiRegionSnitch will broadcast the public address of node ${node} instead of its ${
        isOverridden ? text`broadcast_address ${broadcast.value}` : 'WireGuard address'
      }`,
      detail: joinSentences(
        tunnel && 'Traffic to the node will bypass its WireGuard tunnel.',
        'If the node has data, a new snitch must give it its current datacenter and rack.',
      ),
      // No plan is possible, because the files do not show what this snitch gets from AWS.
      help: 'Switch to GossipingPropertyFileSnitch, with the datacenter and rack that `nodetool status` shows',
      related: tunnel
        ? [{ span: { file: tunnel.file, start: 0, end: 0 }, message: 'WireGuard interface of the node' }]
        : [],
      entities: [nodeSettingEntity(node, 'broadcast_address')],
      relatedEntities: [node],
    }
  },
})
