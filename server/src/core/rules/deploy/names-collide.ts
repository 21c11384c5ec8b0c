/** Reports two clusters whose names map to the same Kubernetes object name. */
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/names-collide',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'two clusters that share a seed service',
  description: joinSentences(
    'Reports two clusters in one Kubernetes namespace whose seed services get the same name.',
    'For example, the clusters "Ring 8" and "Ring 9" both get `ring-seed-service`.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A node will not start if it finds only seeds of the other cluster.',
      'This can happen because one Kubernetes Service lists the seeds of both clusters.',
    ),
    joinSentences(
      'The Kubernetes operator builds the Service name from the cluster name, in lowercase and without spaces.',
      'It also drops digits at the start of a word, so "Ring 8" becomes `ring`.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Put the clusters in separate namespaces.',
      'Alternatively, use cluster names with only lowercase letters and digits, such as `ring8` and `ring9`.',
      'The first character must be a letter.',
    ),
    'You cannot rename a cluster that already exists, because the Kubernetes operator rejects the change.',
  ),
  errorMessages: ['ClusterName mismatch from …', 'Unable to gossip with any peers'],
  sources: [
    'Measured: cass-operator converts both `Ring 8` and `Ring 9` to `ring`',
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
          msg`The Kubernetes operator simplifies both this cluster name and "${otherName.value}" to "${sharedName}".`,
          'The two clusters will therefore look up their seeds in the same Kubernetes Service.',
          'A node that finds only seeds of the other cluster will not start.',
          'Use another namespace, or a cluster name with only lowercase letters.',
        ),
        related: [{ span: otherName.span, message: 'name of the other cluster' }],
      }
  },
})
