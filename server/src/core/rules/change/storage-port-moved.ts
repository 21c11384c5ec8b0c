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
  title: 'another port between nodes',
  rationale:
    'During a rolling restart old nodes dial the old port and new ones listen on the new one. 3.x dials its own number at every peer; from 4.0 on the port of a peer travels by gossip, which has to reach it first.',
  remedy:
    'Stop all nodes for it, or move to a new datacenter. From 4.0 on the seed lists need the port, too: `address:port`.',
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
          `${describeNodeCapitalized(after)} listens on ${newPort} from its restart on,`,
          `and the nodes that were not restarted yet dial ${oldPort}:`,
          isCertainlyBefore(after.version, '4.0')
            ? 'the cluster is in two parts until the last restart. Stop all nodes for it.'
            : 'they lose it until they are restarted, too. Stop all nodes for it, and name the port in the seed lists.',
        ),
        entities: [nodeSettingEntity(after, 'storage_port')],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, 'storage_port'),
      }
    }
  },
})
