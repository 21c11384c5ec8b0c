/** Reports a container command that bypasses the image's entrypoint, so that no environment variable has an effect. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/entry-point-bypassed',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'command that goes past the entry point',
  rationale: joinSentences(
    'Only the entry point of the image writes CASSANDRA_* variables into the files.',
    'A command that starts Cassandra by itself leaves the shipped files: localhost, Test Cluster.',
    'Images of 4.0 and later have the script on the PATH, not at the root.',
  ),
  remedy: 'Let the command end in `docker-entrypoint.sh cassandra -f`.',
  sources: [
    "Measured: the official image with `bash -c 'cassandra -f'` keeps the shipped cassandra.yaml whatever the variables",
    'docker-library/cassandra: Dockerfile.template (backwards compat link for 3.x only)',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    command: bash -c "sleep 30 && /docker-entrypoint.sh cassandra -f"
#                                 ^^^^^^^^^^^^^^^^^^^^^ error[deploy/entry-point-bypassed]: no /docker-entrypoint.sh
    environment:
      CASSANDRA_CLUSTER_NAME: shop
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    command: bash -c "sleep 30 && docker-entrypoint.sh cassandra -f"
    environment:
      CASSANDRA_CLUSTER_NAME: shop
`,
  *check(node) {
    for (const { span, missingPath, variables } of listDeploymentFaults(node, 'entry-point-bypassed'))
      yield missingPath === undefined
        ? {
            span,
            message: joinSentences(
              msg`The command goes past the image's entry point: ${variables} [has|have] no effect.`,
              'Let it end in `docker-entrypoint.sh cassandra -f`.',
            ),
          }
        : {
            span,
            message: joinSentences(
              msg`This image has no ${missingPath}: the container of ${node} ends at once.`,
              'Write docker-entrypoint.sh without a path.',
            ),
          }
  },
})
