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
    'Reports an environment variable that the entrypoint script of the image cannot copy correctly into a',
    'configuration file.',
    'Either the value changes, or the file becomes invalid.',
  ),
  rationale: joinSentences(
    'The entrypoint of the official image writes the values of its variables with sed and without quotes.',
    'Characters that are special in YAML or sed (` #`, `: `, `&`, `/`) change the value or make the container exit.',
  ),
  remedy:
    'Use only letters, digits, spaces, dots, hyphens and underscores. Alternatively, make quotes part of the value ' +
    'itself, as in `"\'Shop #2\'"`.',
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
              msg`The entrypoint script writes ${variable} into a configuration file without quotes.`,
              'This makes the file invalid.',
              'Remove `#`, `: `, `&` and `/` from the value.',
            ),
          }
        : {
            span,
            effect: 'never-works',
            message: joinSentences(
              msg`The entrypoint script writes ${variable} into a configuration file without quotes,`,
              msg`so Cassandra will read it as "${actualValue}".`,
              'Make quotes part of the value itself, as in `"\'Shop #2\'"`,',
              'or remove the characters that are special in YAML.',
            ),
          }
  },
})
