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
    'The entrypoint script copies its variables into configuration files with sed, without escaping them.',
    'Some characters then change the value or make the container exit.',
    'For sed, these are `&` and `\\`, and also `/` in the official image.',
    'For YAML, they are ` #`, `: ` and quotes.',
  ),
  remedy: joinSentences(
    'Remove the special characters.',
    'In a name, use only letters, digits, spaces, dots, hyphens and underscores.',
    'With the official image, you can keep ` #` or `: ` in the cluster name by adding single quotes inside the value.',
    'For example, in a Compose file, write `"\'Shop #2\'"`.',
    'These inner quotes do not protect `&`, `/` or `\\`.',
    'Do not add inner quotes to CASSANDRA_SEEDS, CASSANDRA_DC or CASSANDRA_RACK.',
    'In these three variables, the quotes would become part of the value.',
  ),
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
    for (const { span, variable, actualValue } of listDeploymentFaults(node, 'value-mangled')) {
      const cause = msg`The entrypoint script copies ${variable} into a configuration file without escaping it`
      yield actualValue === undefined
        ? {
            span,
            effect: 'refuses',
            message: joinSentences(
              msg`Node ${node} will not start.`,
              `${cause}, so the script will fail or the file will be invalid.`,
              describeFix(variable),
            ),
          }
        : {
            span,
            effect: 'never-works',
            message: joinSentences(
              msg`${cause}, so Cassandra will read it as "${actualValue}".`,
              describeFix(variable),
            ),
          }
    }
  },
})

/**
 * Inner quotes protect a value only from YAML, not from sed, and only if the script adds no quotes itself. In a
 * properties file, they become part of the value.
 */
function describeFix(variable: string): string {
  return joinSentences(
    'Remove special characters such as `#`, `: `, `&`, `/`, `\\` and apostrophes from the value.',
    variable === 'CASSANDRA_CLUSTER_NAME' &&
      'With the official image, you can keep `#` and `: ` if you add inner quotes, for example `"\'Shop #2\'"`.',
  )
}
