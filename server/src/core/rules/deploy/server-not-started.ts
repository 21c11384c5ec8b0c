import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'deploy/server-not-started',
  scope: 'file',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'container command that replaces the Cassandra server',
  description: joinParagraphs(
    joinSentences(
      'Reports a container of a Cassandra image that opens port 9042, is a seed or is named like a node, but runs another program.',
      'Beside other nodes, only a seed or a service with a fixed host port for 9042 is reported.',
    ),
    'It is a warning if the command only runs cqlsh or nodetool, and an info if someone may start the server in another way.',
  ),
  rationale: joinSentences(
    'A `command` or `entrypoint` replaces the `cassandra -f` of the image. It does not run after it.',
    'Nothing listens on port 9042, so cqlsh and every client fail to connect.',
  ),
  remedy: 'Remove the command, and run cqlsh in a second container that waits until Cassandra is ready.',
  sources: [
    'docker-library/cassandra: Dockerfile.template (CMD), docker-entrypoint.sh (exec "$@")',
    'cassandra.yaml: native_transport_port',
  ],
  invalid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    ports: ["9042:9042"]
    command: cqlsh -f /schema.cql
#            ^^^^^ warning[deploy/server-not-started]: runs cqlsh instead
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    ports: ["9042:9042"]
    command: sleep infinity
#            ^^^^^ info[deploy/server-not-started]: does not seem to start
`,
  ],
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    ports: ["9042:9042"]
  schema:
    image: cassandra:5.0
    command: cqlsh db -f /schema.cql
`,
  *check({ setupProblems = [] }) {
    for (const { span, name, tool } of setupProblems.filter(problem => problem.kind === 'server-replaced'))
      yield tool
        ? {
            span,
            effect: 'breaks-later',
            atFirstStart: 'stops',
            headline: `Cassandra will not start in ${name}, because this command runs ${tool} instead`,
            detail: 'The command replaces the `cassandra -f` of the image.',
            help: `Remove the command, and run ${tool} in a second container once Cassandra is ready`,
          }
        : {
            span,
            effect: 'informs',
            headline: `The command of ${name} does not seem to start Cassandra, so it is not checked as a node`,
            help: 'To run the server, end the command with `docker-entrypoint.sh cassandra -f`, or remove it',
          }
  },
})
