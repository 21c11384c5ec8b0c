import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/names-collide',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'two clusters that share a seed service',
  description: joinSentences(
    'Reports two clusters in one Kubernetes namespace that get the same seed Service name.',
    'For example, "Ring 8" and "Ring 9" lose their numbers, so both get `ring-seed-service`.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A node will not start if it finds only the seeds of another cluster.',
      'This can happen when two clusters share one seed Service.',
    ),
    joinSentences(
      'cass-operator builds the Service name from the cluster name, in lowercase.',
      'It removes spaces, and any number that stands alone or begins a word, so "Ring 8" becomes `ring`.',
    ),
  ),
  remedy: joinParagraphs(
    'Put the clusters in separate namespaces.',
    joinSentences(
      'For a new cluster, you can instead choose a cluster name such as `ring8`.',
      'It must start with a letter and contain only lowercase letters and digits.',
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
        headline: `This cluster and cluster "${otherName.value}" will share one seed Service`,
        detail: joinSentences(
          `The reason is that cass-operator simplifies both names to "${sharedName}".`,
          'A node that finds only seeds of the other cluster will not start.',
        ),
        help: 'Use another namespace, or, for a new cluster, a name with only lowercase letters',
        related: [{ span: otherName.span, message: 'name of the other cluster' }],
      }
  },
})
