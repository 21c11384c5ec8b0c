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
  title: 'variable that the image does not read',
  rationale: joinSentences(
    "The official image and Bitnami's call the same things by different names:",
    'CASSANDRA_DC and CASSANDRA_DATACENTER, for one. A name that the image does not know changes nothing.',
  ),
  remedy: 'Write the name that this image reads, or take the image that the names are for.',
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
          msg`This image does not read ${variable}, so it changes nothing.`,
          alternative === undefined ? 'Delete it.' : msg`Write ${alternative}.`,
        ),
        cause: variable,
      }
  },
})
