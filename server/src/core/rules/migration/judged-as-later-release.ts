import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/judged-as-later-release',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesBefore('4.0'),
  title: 'Cassandra 3.0 checked with the rules for 3.11',
  description: joinParagraphs(
    'Reports a cluster that runs Cassandra 3.0, or a container image of another version before 3.11, such as 2.2.',
    'Foretell checks these versions with the rules for 3.11, so some findings about settings may be wrong.',
  ),
  rationale:
    'Foretell may accept a setting that Cassandra 3.0 rejects. The rules are based on 3.11, which added some settings.',
  remedy: joinSentences(
    'Before you act on a finding about a setting, check the Cassandra 3.0 documentation.',
    'This is no longer needed after you upgrade from 3.0 to 3.11.',
  ),
  sources: ['Cassandra: Config of 3.0 and 3.11', 'Apache Cassandra: NEWS.txt, 3.11'],
  invalid: `
#- cassandra: 3.0
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/judged-as-later-release]: 3.11
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
disk_failure_policy: stop
listen_address: 10.0.0.1
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: { replace: '#- cassandra: 3.0', with: '#- cassandra: 3.11' },
  *check(cluster) {
    const node = cluster.nodes.find(({ version }) => version.isVersion30 || version.olderVersion)
    if (!node) return
    const name = node.version.olderVersion ?? '3.0'
    yield {
      span: node.span,
      headline: `Foretell checks Cassandra ${name} as if it were 3.11`,
      detail: `Settings that were added in 3.11 will pass the check, although ${name} rejects them.`,
      help: `Check the Cassandra ${name} documentation before you act on a finding about a setting`,
      entities: [node],
    }
  },
})
