import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/override-ignored',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'simulated',
  title: 'datacenter-level setting that the Kubernetes operator ignores',
  description: joinSentences(
    'Reports a datacenter in a K8ssandraCluster that tries to override a cluster-level setting with `false`,',
    '`0` or an empty string.',
    'For example, if the cluster sets `true` and a datacenter sets `false`, the datacenter still gets `true`.',
  ),
  rationale: joinSentences(
    'The datacenter keeps the cluster-level value.',
    'When k8ssandra-operator merges the cluster and datacenter settings, it treats `false`,',
    '`0` and an empty string as not set.',
  ),
  remedy: 'Remove the cluster-level setting from the K8ssandraCluster, and set it in each datacenter.',
  sources: [
    'Measured: k8ssandra-operator keeps the cluster-level `true` when a datacenter sets `false`',
    'k8ssandra/k8ssandra-operator: pkg/cassandra/datacenter.go, Coalesce',
  ],
  invalid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
        hinted_handoff_enabled: true
    datacenters:
      - metadata: { name: dc1 }
        size: 3
        config:
          cassandraYaml:
            hinted_handoff_enabled: false
#                                   ^^^^^ error[deploy/override-ignored]: in this datacenter
`,
  valid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters:
      - metadata: { name: dc1 }
        size: 3
        config:
          cassandraYaml:
            hinted_handoff_enabled: false
`,
  *check(node) {
    for (const { span, setting, clusterValue } of listDeploymentFaults(node, 'override-ignored'))
      yield {
        span,
        headline: `${setting} will stay ${clusterValue.value} in this datacenter, because the operator ignores this override`,
        detail: 'The Kubernetes operator ignores a datacenter value of `false`, `0` or an empty string.',
        help: 'Remove the setting at cluster level, and set it in each datacenter',
        related: [{ span: clusterValue.span, message: 'cluster-level value' }],
        cause: setting,
      }
  },
})
