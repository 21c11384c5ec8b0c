import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/section-refused',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'CassandraDatacenter config section that is invalid for the Cassandra version',
  description: joinSentences(
    'Reports a `config` section in a CassandraDatacenter that is invalid for its Cassandra version or `serverType`.',
    'For example, `jvm-options` is invalid for Cassandra 4.1.',
  ),
  rationale: joinSentences(
    'The Kubernetes operator rejects a resource that uses the wrong `config` section.',
    'JVM options belong in `jvm-options` up to Cassandra 3.11, and in `jvm-server-options` from 4.0.',
  ),
  remedy: joinSentences(
    'In the CassandraDatacenter, move the options to a supported `config` section,',
    'such as `jvm-server-options` in Cassandra 4.0 and later.',
    'If there is none, remove the options.',
  ),
  sources: [
    'Measured: the cass-operator webhook (ValidateSingleDatacenter) rejects jvm-options with serverVersion 4.0.0',
    'k8ssandra/cass-operator: CassandraDatacenter',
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
    jvm-options:
#   ^^^^^^^^^^^ error[deploy/section-refused]: jvm-server-options
      max_heap_size: 8G
`,
  moreInvalid: [
    `
#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 5.0.3
  size: 3
  config:
    jvm-options:
#   ^^^^^^^^^^^ warning[deploy/section-refused]: jvm-server-options
      max_heap_size: 8G
`,
  ],
  valid: { replace: 'jvm-options:', with: 'jvm-server-options:' },
  *check(node) {
    for (const { span, section, version, alternative } of listDeploymentFaults(node, 'section-refused')) {
      // Older operators check only for 3 and 4, and the files do not say which one runs.
      const isAcceptedByOlder = isSince(parseCassandraVersion(version.value)?.series ?? '4.0', '5.0')
      const operator = isAcceptedByOlder ? 'Recent versions of the Kubernetes operator' : 'The Kubernetes operator'
      yield {
        span,
        effect: isAcceptedByOlder ? 'breaks-later' : 'refuses',
        headline: `${operator} will reject the section ${section} for Cassandra ${version.value}`,
        help: alternative === undefined ? 'Remove the section' : `Use ${alternative} instead`,
        related: [{ span: version.span, message: 'Cassandra version' }],
      }
    }
  },
})
