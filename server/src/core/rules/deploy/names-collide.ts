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
      'A node will not start if it finds only the seeds of another cluster.',
      'This can happen when two clusters share one seed Service.',
    ),
    joinSentences(
      'The Kubernetes operator names that Service after the cluster, in lowercase and without spaces.',
      'It also drops digits at the start of a word, so "Ring 8" and "Ring 9" both become `ring`.',
    ),
  ),
  remedy: joinParagraphs(
    'Put the clusters in separate namespaces.',
    joinSentences(
      'For a new cluster, you can instead choose a name that the Kubernetes operator keeps unchanged, such as `ring8`.',
      'Use only lowercase letters and digits, and start with a letter.',
      'An existing cluster cannot be renamed.',
    ),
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
          msg`Another cluster in this namespace is named "${otherName.value}".`,
          msg`The Kubernetes operator converts both cluster names to "${sharedName}",`,
          'so the clusters will share one seed Service.',
          'A node that finds only seeds of the other cluster will not start.',
          'Use another namespace, or a cluster name with only lowercase letters.',
        ),
        related: [{ span: otherName.span, message: 'name of the other cluster' }],
      }
  },
})
