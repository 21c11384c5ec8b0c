import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/entry-point-bypassed',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'container command that bypasses the entrypoint',
  description: joinSentences(
    'Reports a container command that starts Cassandra without the entrypoint script of the image.',
    'Also reports a command that calls the script at a path that does not exist.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The node keeps its defaults, such as localhost and "Test Cluster".',
      'Only the entrypoint script copies the CASSANDRA_* variables into the configuration files.',
    ),
    joinSentences(
      'If the command uses the old path `/docker-entrypoint.sh`, the container exits immediately.',
      'That path exists only in images before Cassandra 4.0.',
    ),
  ),
  remedy: "End the container's command with `docker-entrypoint.sh cassandra -f`.",
  sources: [
    "Measured: with `bash -c 'cassandra -f'`, the official image writes no variables to cassandra.yaml",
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
  valid: { replace: '/docker-entrypoint.sh', with: 'docker-entrypoint.sh' },
  *check(node) {
    for (const { span, missingPath, variables } of listDeploymentFaults(node, 'entry-point-bypassed'))
      yield missingPath === undefined
        ? {
            span,
            headline: msg`This command bypasses the entrypoint of the image, so ${variables} will have no effect`,
            help: 'End the command with `docker-entrypoint.sh cassandra -f`',
          }
        : {
            span,
            preventsStart: true,
            headline: text`The container will exit immediately, because this image has no ${missingPath}`,
            detail: text`Node ${node} will not start.`,
            help: 'Use `docker-entrypoint.sh` without a path',
          }
  },
})
