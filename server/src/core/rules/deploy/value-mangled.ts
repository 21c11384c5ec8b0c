/** A value that an image's entry point breaks when it writes it into a file. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/value-mangled',
  scope: 'node',
  effects: ['never-works', 'refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'variable whose value does not arrive in the file',
  why: sentences(
    'The entry point of the official image writes the values of its variables with sed, without quotes.',
    'What YAML or sed reads as a sign of its own (` #`, `: `, `&`, `/`) ends up as another value, or stops the container.',
  ),
  remedy: 'Choose a value of letters, digits, blanks, dots, hyphens and underscores, or put quotes inside the value.',
  sources: [
    "Measured: docker-entrypoint.sh with CASSANDRA_CLUSTER_NAME='Prod #1' writes `cluster_name: Prod #1`, which is Prod",
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  bad: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: "Prod #1"
      #                        ^^^^^^^ error[deploy/value-mangled]: Prod
`,
  alsoBad: [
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
  good: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: Prod East
`,
  *check(node) {
    for (const { at, variable, arrives } of faultsOf(node, 'value-mangled'))
      yield arrives === undefined
        ? {
            at,
            effect: 'refuses',
            message: sentences(
              say`The entry point writes ${variable} without quotes, and the file cannot be read after that.`,
              say`${node} does not start.`,
              'Leave out `#`, `: `, `&` and `/`.',
            ),
          }
        : {
            at,
            effect: 'never-works',
            message: sentences(
              say`The entry point writes ${variable} without quotes: Cassandra reads ${arrives}.`,
              'Put quotes inside the value, or leave out what YAML reads as a sign of its own.',
            ),
          }
  },
})
