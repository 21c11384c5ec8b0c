/** One address, one node. */

import { say, sentences } from '../../format/say.ts'
import { sharedEndpoints } from '../../model/cluster/shared-endpoints.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'identity/duplicate-address',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'two nodes of a cluster with one address',
  why: sentences(
    'A node is known to the others by its broadcast address.',
    'The second node that comes with the same one is refused because such a node already exists.',
  ),
  remedy: sentences(
    'Give each node its own listen_address (and broadcast_address, where it is set).',
    'Usually a file was copied and this line forgotten.',
  ),
  sources: ['Cassandra: StorageService.checkForEndpointCollision (A node with address … already exists)'],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.12
#               ^^^^^^^^^^ error[identity/duplicate-address]: db2
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    for (const { address, span, node, first } of sharedEndpoints(cluster)) {
      const there = first.addresses.effectiveBroadcast
      yield {
        at: span ?? node.span,
        message: sentences(
          say`${node} has the address ${address} of ${first}: whichever of the two starts second is refused.`,
          say`Give ${node} an address of its own.`,
        ),
        see: there.kind === 'known' && there.span ? [{ at: there.span, message: `${first.name} has it too` }] : [],
        about: [node, first],
        concerns: [settingOf(node, 'listen_address')],
      }
    }
  },
})
