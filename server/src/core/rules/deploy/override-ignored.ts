/** Reports a datacenter's override that k8ssandra-operator treats as unset. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/override-ignored',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'value of a datacenter that the operator ignores',
  rationale: joinSentences(
    'k8ssandra-operator merges the settings of the cluster and of each datacenter.',
    'It takes false, 0 and an empty text of a datacenter for nothing said, and keeps the value of the cluster.',
  ),
  remedy: 'Delete the setting for the whole cluster, and set it in each datacenter.',
  sources: [
    'Measured: k8ssandra-operator keeps `true` of the cluster where a datacenter says `false`',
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
#                                   ^^^^^ error[deploy/override-ignored]: stays true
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
        message: joinSentences(
          msg`${setting} stays ${clusterValue.value}, as for the whole cluster:`,
          'the operator takes this value for nothing said.',
          'Delete the setting there, and set it in each datacenter.',
        ),
        related: [{ span: clusterValue.span, message: 'for the whole cluster' }],
        cause: setting,
      }
  },
})
