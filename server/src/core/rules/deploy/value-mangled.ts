/** Reports an environment variable whose value the image's entrypoint corrupts when it writes the value into a file. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/value-mangled',
  scope: 'node',
  effects: ['never-works', 'refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'environment variable that the entrypoint corrupts',
  description: joinSentences(
    'Reports an environment variable whose value changes, or breaks the file,',
    'when the entrypoint of the image writes it into a configuration file.',
  ),
  rationale: joinSentences(
    'The entrypoint of the official image writes the values of its variables with sed and without quotes.',
    'Characters that are special in YAML or sed (` #`, `: `, `&`, `/`) change the value or make the container exit.',
  ),
  remedy: 'Use only letters, digits, spaces, dots, hyphens and underscores, or include quotes in the value.',
  sources: [
    "Measured: for CASSANDRA_CLUSTER_NAME='Prod #1', the entrypoint writes `cluster_name: Prod #1`, read as Prod",
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: "Prod #1"
      #                        ^^^^^^^ error[deploy/value-mangled]: Prod
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: "Prod: East"
      #                        ^^^^^^^^^^ error[deploy/value-mangled]: will not start
`,
  ],
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: Prod East
`,
  *check(node) {
    for (const { span, variable, actualValue } of listDeploymentFaults(node, 'value-mangled'))
      yield actualValue === undefined
        ? {
            span,
            effect: 'refuses',
            message: joinSentences(
              msg`Node ${node} will not start.`,
              msg`The entrypoint writes ${variable} without quotes, which makes the configuration file invalid.`,
              'Remove `#`, `: `, `&` and `/` from the value.',
            ),
          }
        : {
            span,
            effect: 'never-works',
            message: joinSentences(
              msg`The entrypoint writes ${variable} without quotes, so Cassandra will read it as "${actualValue}".`,
              'Include quotes in the value, or remove the characters that are special in YAML.',
            ),
          }
  },
})
