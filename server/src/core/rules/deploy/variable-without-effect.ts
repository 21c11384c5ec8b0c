/** Reports an environment variable that belongs to another image and that this image does not read. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/variable-without-effect',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'environment variable that the image does not read',
  description: 'Reports an environment variable that belongs to another Cassandra image and has no effect in this one.',
  rationale: joinSentences(
    'The official image and the Bitnami image use different variable names,',
    'such as CASSANDRA_DC and CASSANDRA_DATACENTER.',
    'An image ignores variables that it does not know.',
  ),
  remedy: 'Use the variable name that this image reads, or switch to the image that the variables are meant for.',
  sources: [
    'Measured: docker-entrypoint.sh with CASSANDRA_DATACENTER=ams leaves dc=dc1',
    'docker-library/cassandra: docker-entrypoint.sh',
    'bitnami/containers: bitnami/cassandra, libcassandra.sh',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DATACENTER: ams
#     ^^^^^^^^^^^^^^^^^^^^ error[deploy/variable-without-effect]: CASSANDRA_DC
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DC: ams
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  *check(node) {
    for (const { span, variable, alternative } of listDeploymentFaults(node, 'variable-without-effect'))
      yield {
        span,
        message: joinSentences(
          msg`This image does not read ${variable}, so the variable has no effect.`,
          alternative === undefined ? 'Remove it.' : msg`Use ${alternative} instead.`,
        ),
        cause: variable,
      }
  },
})
