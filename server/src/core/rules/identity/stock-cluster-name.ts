import { joinSentences } from '../../format/message-template.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByEntrypointBypassed } from '../shared/supersessions.ts'

export default defineRule({
  id: 'identity/stock-cluster-name',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  supersededBy: [supersededByEntrypointBypassed],
  title: 'default cluster name "Test Cluster"',
  description: 'Reports a cluster in which two or more nodes use the default cluster_name, "Test Cluster".',
  rationale: joinSentences(
    'Two clusters with the same name merge if one lists a node of the other as a seed by mistake.',
    'Different names prevent this.',
  ),
  remedy: joinSentences(
    'Set a unique cluster_name before the first start.',
    'Do not rename a running cluster, because nodes with data cannot change the name.',
  ),
  sources: [
    'Cassandra: SystemKeyspace (Saved cluster name … != configured name)',
    'Apache Cassandra documentation: cassandra.yaml, cluster_name',
  ],
  invalid: `
#- db1/cassandra.yaml
cluster_name: 'Test Cluster'
#             ^^^^^^^^^^^^^^ info[identity/stock-cluster-name]
listen_address: 10.0.0.1
endpoint_snitch: SimpleSnitch
partitioner: Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
#- db2/cassandra.yaml
cluster_name: 'Test Cluster'
listen_address: 10.0.0.2
endpoint_snitch: SimpleSnitch
partitioner: Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    if (cluster.nodes.length < 2) return
    const defaultNamed = cluster.nodes.filter(node => knownValue(node.clusterName) === 'Test Cluster')
    const first = defaultNamed[0]
    if (!first || defaultNamed.length < 2) return
    const span = first.clusterName.kind === 'known' ? first.clusterName.span : undefined
    yield {
      span: span ?? first.span,
      headline: `${defaultNamed.length} nodes use the default cluster_name "Test Cluster"`,
      detail: 'If one of your seeds belongs to another cluster with this name, the clusters will merge.',
      help: 'Choose a unique name before the first start, because it cannot be changed later',
      entities: [cluster],
      relatedEntities: defaultNamed,
    }
  },
})
