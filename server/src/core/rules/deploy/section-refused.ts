/** Reports a section of an operator resource that is meant for other Cassandra versions or for another server type. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/section-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'section that the operator refuses for this release',
  rationale: joinSentences(
    'Options of Java stand in jvm-options up to 3.11, and in jvm-server-options from 4.0 on.',
    "The operator's webhook refuses a resource that has the other one.",
  ),
  remedy: 'Move the options to the section that this release has.',
  sources: [
    'Measured: the webhook of cass-operator, ValidateSingleDatacenter, refuses jvm-options with serverVersion 4.0.0',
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
  valid: `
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
    jvm-server-options:
      max_heap_size: 8G
`,
  *check(node) {
    for (const { span, section, version, alternative } of listDeploymentFaults(node, 'section-refused'))
      yield {
        span,
        message: joinSentences(
          msg`The operator refuses ${section} for Cassandra ${version.value}.`,
          alternative === undefined ? 'Delete it.' : msg`Write ${alternative}.`,
        ),
        related: [{ span: version.span, message: 'the release' }],
      }
  },
})
