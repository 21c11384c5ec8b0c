import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/setting-overwritten',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'simulated',
  title: 'setting that the Kubernetes operator overwrites',
  description: joinSentences(
    'Reports a Cassandra setting, such as listen_address, that the Kubernetes operator overwrites.',
    'The rule checks the `config` section of a CassandraDatacenter or K8ssandraCluster.',
  ),
  rationale: joinSentences(
    'Your value has no effect.',
    'The Kubernetes operator sets the node addresses, the seeds, the snitch and the cluster name itself.',
  ),
  remedy: joinParagraphs(
    'Remove the setting from your CassandraDatacenter or K8ssandraCluster.',
    joinSentences(
      'Instead of seed_provider, use the resource field `additionalSeeds`.',
      'Instead of cluster_name, use the resource field `clusterName` (new clusters only).',
    ),
  ),
  sources: [
    'Measured: the configuration builder of k8ssandra-client writes listen_address, seed_provider and endpoint_snitch',
    'k8ssandra/k8ssandra-client: pkg/config/builder.go',
  ],
  invalid: `
#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.8
  size: 3
  config:
    cassandra-yaml:
      listen_address: 10.0.0.1
#     ^^^^^^^^^^^^^^ error[deploy/setting-overwritten]: listen_address
`,
  valid: { replace: 'listen_address: 10.0.0.1', with: 'num_tokens: 16' },
  *check(node) {
    for (const { span, setting } of listDeploymentFaults(node, 'setting-overwritten'))
      yield {
        span,
        headline: `The Kubernetes operator overwrites ${setting}, so this value will have no effect`,
        help: 'Remove the setting',
        cause: setting,
      }
  },
})
