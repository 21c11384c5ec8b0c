/** Ec2MultiRegionSnitch announces the public address, whatever cassandra.yaml says. */

import { say, sentences } from '../../format/say.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'snitch/address-overridden',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'broadcast address that the snitch replaces',
  why: sentences(
    'Ec2MultiRegionSnitch asks EC2 for the public address and announces that to all nodes.',
    'A broadcast_address in the file is overwritten, and traffic does not go through a WireGuard tunnel.',
  ),
  remedy: 'On a mesh use GossipingPropertyFileSnitch and announce the address in the mesh.',
  sources: ['Cassandra: Ec2MultiRegionSnitch'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: Ec2MultiRegionSnitch
broadcast_address: 10.20.1.11
#                  ^^^^^^^^^^ warning[snitch/address-overridden]: public
`,
  good: '#- cluster: 1x3',
  *check(node) {
    if (knownValue(node.snitch) !== 'Ec2MultiRegionSnitch') return
    const { broadcast } = node.addresses
    const tunnel = node.wireguard[0]
    if (broadcast.kind !== 'known' && !tunnel) return
    yield {
      at: (broadcast.kind === 'known' && broadcast.span) || placeOf(node.snitch) || node.span,
      message: sentences(
        say`Ec2MultiRegionSnitch announces the public address of ${node},`,
        broadcast.kind === 'known' ? say`not ${broadcast.value}.` : 'not its address in the mesh.',
        tunnel && 'Traffic to it does not go through its tunnel.',
        'Use GossipingPropertyFileSnitch.',
      ),
      see: tunnel ? [{ at: { file: tunnel.file, start: 0, end: 0 }, message: 'its tunnel' }] : [],
      about: [settingOf(node, 'broadcast_address')],
      concerns: [node],
    }
  },
})
