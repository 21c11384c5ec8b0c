/** Reports a broadcast or tunnel address that Ec2MultiRegionSnitch overrides with the node's public address. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'snitch/address-overridden',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'broadcast address that the snitch replaces',
  rationale: joinSentences(
    'Ec2MultiRegionSnitch asks EC2 for the public address and announces that to all nodes.',
    'A broadcast_address in the file is overwritten, and traffic does not go through a WireGuard tunnel.',
  ),
  remedy: 'On a mesh use GossipingPropertyFileSnitch and announce the address in the mesh.',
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
    const { broadcast } = node.addresses
    const tunnel = node.wireguard[0]
    if (broadcast.kind !== 'known' && !tunnel) return
    yield {
      span: (broadcast.kind === 'known' && broadcast.span) || findFactSpan(node.snitch) || node.span,
      message: joinSentences(
        msg`Ec2MultiRegionSnitch announces the public address of ${node},`,
        broadcast.kind === 'known' ? msg`not ${broadcast.value}.` : 'not its address in the mesh.',
        tunnel && 'Traffic to it does not go through its tunnel.',
        'Use GossipingPropertyFileSnitch.',
      ),
      related: tunnel ? [{ span: { file: tunnel.file, start: 0, end: 0 }, message: 'its tunnel' }] : [],
      entities: [nodeSettingEntity(node, 'broadcast_address')],
      relatedEntities: [node],
    }
  },
})
