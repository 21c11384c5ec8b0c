/**
 * Reports a change of `storage_port`. During a rolling restart, nodes that have not restarted still connect to the old
 * port.
 */
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

export default defineRule({
  id: 'change/storage-port-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'changed internode port',
  description: 'Reports a node in a multi-node cluster whose storage_port changes.',
  rationale:
    'During a rolling restart, restarted nodes listen on the new port while the others still connect to the old ' +
    'one. In 3.x, a node uses its own storage_port to connect to every peer. In 4.0 and later, a node learns the ' +
    'port of each peer through gossip. Until that gossip arrives, the node still connects to the old port.',
  remedy: joinSentences(
    'Plan an outage, because you must stop all nodes, change storage_port on every node, and start them again.',
    'In Cassandra 4.0 and later, also write every seed as `address:port`, with the new port.',
    'If you cannot accept an outage, migrate to a new datacenter that uses the new port (4.0 and later only).',
    'Write the seeds of the new datacenter as `address:port`.',
  ),
  sources: ['Cassandra: InetAddressAndPort', 'cassandra.yaml: storage_port'],
  supersededBy: [{ rule: 'identity/storage-port-differs', sharing: 'node' }],
  invalid: `
#- cluster: 1x2
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_port: 7100
#             ^^^^ warning[change/storage-port-moved]: 7000
#- dc1/db2/cassandra.yaml (patch)
storage_port: 7100
#             ^^^^ warning[change/storage-port-moved]: 7000
`,
  valid: `
#- cluster: 1x2
#- edit
#- dc1/*/cassandra.yaml (patch)
storage_port: 7000
`,
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      const [oldPort, newPort] = [knownValue(before.storagePort), knownValue(after.storagePort)]
      if (oldPort === undefined || newPort === undefined || oldPort === newPort) continue
      yield {
        span: getSettingSpan(after, 'storage_port'),
        message: joinSentences(
          `${describeNodeCapitalized(after)} will listen on port ${newPort} after its restart,`,
          `but nodes that have not restarted yet will still connect to port ${oldPort}.`,
          isCertainlyBefore(after.version, '4.0')
            ? 'The cluster will be split in two until the last node restarts. Stop all nodes for this change.'
            : joinSentences(
                'They may not reach the node until they restart too.',
                'Stop all nodes for this change, and add the new port to the seed lists.',
              ),
        ),
        entities: [nodeSettingEntity(after, 'storage_port')],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, 'storage_port'),
      }
    }
  },
})
