/** Reports two nodes of a cluster that have the same address. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { findDuplicateEndpoints } from '../../model/cluster/duplicate-endpoints.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'identity/duplicate-address',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'two nodes of a cluster with one address',
  rationale: joinSentences(
    'A node is known to the others by its broadcast address.',
    'The second node that comes with the same one is refused because such a node already exists.',
  ),
  remedy: joinSentences(
    'Give each node its own listen_address (and broadcast_address, where it is set).',
    'Usually a file was copied and this line forgotten.',
  ),
  sources: ['Cassandra: StorageService.checkForEndpointCollision (A node with address … already exists)'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.12
#               ^^^^^^^^^^ error[identity/duplicate-address]: db2
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    for (const { address, span, node, first } of findDuplicateEndpoints(cluster)) {
      const firstAddress = first.addresses.effectiveBroadcast
      yield {
        span: span ?? node.span,
        message: joinSentences(
          msg`${node} has the address ${address} of ${first}: whichever of the two starts second is refused.`,
          msg`Give ${node} an address of its own.`,
        ),
        related:
          firstAddress.kind === 'known' && firstAddress.span
            ? [{ span: firstAddress.span, message: `${first.name} has it too` }]
            : [],
        entities: [node, first],
        relatedEntities: [nodeSettingEntity(node, 'listen_address')],
      }
    }
  },
})
