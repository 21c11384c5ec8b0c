/** Before 4.0 all nodes must listen on one port. */

import { linesBefore } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { groupByValue } from '../../model/node/agreement.ts'
import { internodeEncryption } from '../../model/node/encryption.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'identity/storage-port-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: linesBefore('4.0'),
  title: 'nodes of a 3.x cluster with different storage ports',
  why: sentences(
    'Before 4.0 a node dials every other on its own storage_port (with TLS on its ssl_storage_port).',
    'Nodes with another one are never reached.',
  ),
  remedy: 'Use one port on all nodes. From 4.0 ports may differ.',
  sources: ['Cassandra: OutboundTcpConnectionPool', 'NEWS 4.0: nodes may use different ports'],
  yieldsTo: [{ rule: 'seeds/port-mismatch', sharing: 'node' }],
  bad: `
#- cluster: 1x3
#- cassandra: 3.11
#- dc1/*/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- dc1/db3/cassandra.yaml (patch)
storage_port: 7010
#             ^^^^ error[identity/storage-port-differs]: 7000
`,
  good: `
#- cluster: 1x3
#- cassandra: 3.11
`,
  *check(cluster) {
    const encrypted = cluster.nodes.some(node => (knownValue(internodeEncryption(node)) ?? 'none') !== 'none')
    for (const name of ['storage_port', ...(encrypted ? ['ssl_storage_port'] : [])]) {
      const [most, ...others] = groupByValue(cluster.nodes, node => numberSetting(node, name))
      if (!most) continue
      for (const other of others)
        for (const { node, span } of other.nodes)
          yield {
            at: span ?? node.span,
            message: sentences(
              say`${node} has ${name} ${String(other.value)}, the other nodes ${String(most.value)}.`,
              'In 3.x a node dials the others on its own port, so they never meet. Use one port.',
            ),
            about: [settingOf(node, name)],
            concerns: [node],
          }
    }
  },
})
