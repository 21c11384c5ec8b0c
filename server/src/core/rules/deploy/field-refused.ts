import { bulletList, joinParagraphs } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/field-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'field that the Kubernetes operator rejects',
  description: joinParagraphs(
    'Reports these fields of a CassandraDatacenter or K8ssandraCluster:',
    bulletList(
      'a `serverVersion` without a patch number',
      '`allowMultipleNodesPerWorker` or `softPodAntiAffinity` without requests and limits for both CPU and memory',
    ),
  ),
  rationale: "The operator's schema or webhook rejects the resource, so no pod is created or updated.",
  remedy: 'Use three numbers in `serverVersion`. Set `resources` next to the field that lets pods share a worker.',
  errorMessages: [
    'use multiple nodes per worker without cpu and memory requests and limits',
    'softPodAntiAffinity requires Resources to be set',
  ],
  sources: [
    'cass-operator: CassandraDatacenterSpec, ValidateSingleDatacenter',
    'k8ssandra-operator: validateK8ssandraCluster',
  ],
  invalid: `
#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: "5.0"
#                ^^^^^ error[deploy/field-refused]: three numbers
  size: 3
`,
  valid: { replace: 'serverVersion: "5.0"', with: 'serverVersion: 5.0.4' },
  *check(node) {
    for (const { span, field, value } of listDeploymentFaults(node, 'field-refused'))
      yield field === 'serverVersion'
        ? {
            span,
            headline: `Kubernetes will reject serverVersion ${value}, because it needs three numbers`,
            help: 'Use the full version of the release, with its patch number',
          }
        : {
            span,
            headline: `The Kubernetes operator will reject ${field} without full resources`,
            help: 'Set requests and limits for both cpu and memory under `resources`, next to this field',
          }
  },
})
