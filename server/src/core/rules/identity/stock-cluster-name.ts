/** Reports a multi-node cluster that keeps the default name, "Test Cluster". */

import { joinSentences, msg } from '../../format/message-template.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { entrypointBypassedRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'identity/stock-cluster-name',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  supersededBy: [entrypointBypassedRule],
  title: 'several nodes under the stock name "Test Cluster"',
  rationale: joinSentences(
    'The name is the only thing that keeps two clusters apart when a node of one is given a seed of the other.',
    'The shipped name protects from nothing, and it cannot be changed once nodes hold data.',
  ),
  remedy: 'Choose a name of your own before the first start. A running cluster keeps its name.',
  sources: [
    'Cassandra: SystemKeyspace (Saved cluster name … != configured name)',
    'Apache Cassandra documentation: cassandra.yaml, cluster_name',
  ],
  invalid: `
#- a/cassandra.yaml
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
#- b/cassandra.yaml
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
      message: joinSentences(
        msg`${defaultNamed.length} nodes call their cluster "Test Cluster", as every fresh installation does.`,
        'Two such clusters merge when a node of one gets a seed of the other.',
        'Choose your own name before the first start: it cannot be changed later.',
      ),
      entities: [cluster],
      relatedEntities: defaultNamed,
    }
  },
})
