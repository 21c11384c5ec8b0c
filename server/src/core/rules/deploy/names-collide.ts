/** Reports two clusters whose names map to the same Kubernetes object name. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/names-collide',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'two clusters that share a seed service',
  rationale: joinSentences(
    'The operator names the service of the seeds after the cluster, in lower case and without what Kubernetes refuses.',
    'Two clusters of one namespace with the same result have one such service, which names the seeds of either.',
    'A node ignores those of a cluster with another name, and does not start without seeds of its own.',
  ),
  remedy: 'Give the clusters names that differ in letters or digits at their beginning, or namespaces of their own.',
  sources: [
    'Measured: cass-operator makes `ring` of both `Ring 8` and `Ring 9`',
    'k8ssandra/cass-operator: CleanupForKubernetes, newSeedServiceForCassandraDatacenter',
  ],
  invalid: `
#- a.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: a }
spec: { clusterName: Ring 8, serverType: cassandra, serverVersion: 4.1.8, size: 1 }
#- b.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: b }
spec: { clusterName: Ring 9, serverType: cassandra, serverVersion: 4.1.8, size: 1 }
#                    ^^^^^^ error[deploy/names-collide]: ring
`,
  valid: `
#- a.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: a }
spec: { clusterName: shop, serverType: cassandra, serverVersion: 4.1.8, size: 1 }
#- b.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: b }
spec: { clusterName: bank, serverType: cassandra, serverVersion: 4.1.8, size: 1 }
`,
  *check(node) {
    for (const { span, otherName, sharedName } of listDeploymentFaults(node, 'names-collide'))
      yield {
        span,
        message: joinSentences(
          msg`The operator makes ${sharedName} of this name and of ${otherName.value}:`,
          'the two clusters share a seed service, and nodes of one that find only seeds of the other do not start.',
          'Choose another name, or another namespace.',
        ),
        related: [{ span: otherName.span, message: 'the other name' }],
      }
  },
})
