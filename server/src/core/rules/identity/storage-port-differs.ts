import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'identity/storage-port-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: listSeriesBefore('4.0'),
  traits: ['only-compares'],
  title: 'different storage ports in a 3.x cluster',
  description: joinSentences(
    'Reports a Cassandra 3.x node whose storage_port differs from that of most other nodes.',
    'With internode encryption, the rule also compares ssl_storage_port.',
  ),
  rationale: joinSentences(
    'Nodes with different ports cannot connect to each other.',
    'Before Cassandra 4.0, each node assumes that all nodes use its own storage_port (or ssl_storage_port, with',
    'TLS).',
  ),
  remedy: 'Use the same port on all nodes. Different ports are allowed only in Cassandra 4.0 and later.',
  errorMessages: ['Unable to gossip with any peers'],
  sources: ['Cassandra: OutboundTcpConnectionPool', 'NEWS 4.0: nodes may use different ports'],
  supersededBy: [{ rule: 'seeds/port-mismatch', sharing: 'node' }],
  invalid: `
#- cluster: 1x3
#- cassandra: 3.11
#- dc1/*/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- dc1/db3/cassandra.yaml (patch)
storage_port: 7010
#             ^^^^ error[identity/storage-port-differs]: 7000
`,
  valid: `
#- cluster: 1x3
#- cassandra: 3.11
`,
  *check(cluster) {
    const encrypted = cluster.nodes.some(node => (knownValue(getInternodeEncryption(node)) ?? 'none') !== 'none')
    for (const name of ['storage_port', ...(encrypted ? ['ssl_storage_port'] : [])]) {
      const [right, ...otherGroups] = rankValues(cluster, name, node => getNumberSetting(node, name)).sides
      if (!right) continue
      for (const group of otherGroups)
        for (const { node, span } of group.nodes)
          yield {
            span: span ?? node.span,
            headline: text`Node ${node} has ${name} ${group.value}, but the other nodes have ${right.value}`,
            detail:
              'Cassandra 3.x assumes that all nodes use the same port, so nodes with different ports will not connect.',
            help: 'Use the same port on all nodes',
            entities: [nodeSettingEntity(node, name)],
            relatedEntities: [node],
          }
    }
  },
})
