/**
 * Reports a change of `storage_port`. During a rolling restart, nodes that have not restarted still connect to the old
 * port.
 */
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { nameRulePage } from '../../format/commands.ts'
import { bulletList, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

export default defineRule({
  id: 'change/storage-port-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'changed internode port (storage_port)',
  description: 'Reports a node in a multi-node cluster whose storage_port changes.',
  rationale: joinParagraphs(
    'During a rolling restart, nodes may not reach each other. Restarted nodes listen on the new port, but the ' +
      'others still connect to the old port:',
    bulletList(
      'Cassandra 3.x: a node assumes that all other nodes use the same storage_port as it does.',
      'Cassandra 4.0 and later: a node uses the old port until it learns the new port through gossip.',
    ),
  ),
  remedy: joinParagraphs(
    'Plan an outage:',
    numberedList(
      'Stop all nodes.',
      'Change storage_port on every node.',
      'From Cassandra 4.0, also write every seed as `address:port`, with the new port.',
      'Start the nodes.',
    ),
    'From Cassandra 4.0, you can avoid the outage by migrating to a new datacenter that uses the new port. Write its ' +
      'seeds as `address:port`.',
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
        headline: text`${describeNodeCapitalized(after)} will listen on port ${newPort} after its restart, but other nodes will still use ${oldPort}`,
        detail: joinSentences(
          isCertainlyBefore(after.version, '4.0')
            ? 'The cluster will be split until the last node restarts.'
            : 'They may not reach this node. Add the new port to the seed lists.',
          'Stop all nodes, then start them.',
        ),
        help: text`Do not use a rolling restart: plan an outage, and follow ${nameRulePage('change/storage-port-moved')}`,
        entities: [nodeSettingEntity(after, 'storage_port')],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, 'storage_port'),
      }
    }
  },
})
