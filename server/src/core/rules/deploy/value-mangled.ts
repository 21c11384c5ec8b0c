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
  title: 'variable whose value does not arrive in the file',
  rationale: joinSentences(
    'The entry point of the official image writes the values of its variables with sed, without quotes.',
    'What YAML or sed reads as a sign of its own (` #`, `: `, `&`, `/`) ends up as another value, or stops the container.',
  ),
  remedy: 'Choose a value of letters, digits, blanks, dots, hyphens and underscores, or put quotes inside the value.',
  sources: [
    "Measured: docker-entrypoint.sh with CASSANDRA_CLUSTER_NAME='Prod #1' writes `cluster_name: Prod #1`, which is Prod",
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
      #                        ^^^^^^^^^^ error[deploy/value-mangled]: cannot be read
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
              msg`The entry point writes ${variable} without quotes, and the file cannot be read after that.`,
              msg`${node} does not start.`,
              'Leave out `#`, `: `, `&` and `/`.',
            ),
          }
        : {
            span,
            effect: 'never-works',
            message: joinSentences(
              msg`The entry point writes ${variable} without quotes: Cassandra reads ${actualValue}.`,
              'Put quotes inside the value, or leave out what YAML reads as a sign of its own.',
            ),
          }
  },
})
