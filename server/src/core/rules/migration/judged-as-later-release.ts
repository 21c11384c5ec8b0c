/**
 * Reports that Cassandra 3.0 is validated as 3.11, once per cluster, so that the results are not mistaken for those of
 * 3.0.
 */
import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/judged-as-later-release',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesBefore('4.0'),
  title: 'release that is judged as the next one',
  rationale:
    'The facts behind the rules were taken from 3.11 and later. 3.0 reads nearly the same configuration, but not all of it: a key that came with 3.11 is refused there.',
  remedy: 'Read verdicts about single settings with that in mind, or move on to 3.11, which takes the data of 3.0.',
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
  valid: `
#- cassandra: 3.11
#- cassandra.yaml
cluster_name: prod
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
  *check(cluster) {
    const node = cluster.nodes.find(({ version }) => version.isVersion30)
    if (!node) return
    yield {
      span: node.span,
      message: 'Cassandra 3.0 is judged as 3.11 here: settings that came with 3.11 pass, though 3.0 refuses them.',
      entities: [node],
    }
  },
})
