import { initFolderPath } from '../../deployments/image/init-folder.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'deploy/init-scripts-ignored',
  scope: 'file',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'init script that the image never runs',
  description: joinParagraphs(
    'Reports CQL that is mounted or copied into /docker-entrypoint-initdb.d of the official Cassandra image.',
    joinSentences(
      'The rule is silent if a container, script, program or README may apply the file.',
      'It is an info if something else creates the same keyspaces.',
    ),
  ),
  rationale: joinSentences(
    'The images of PostgreSQL and MySQL run the scripts in this folder, and so does the Cassandra image of Bitnami.',
    'The official Cassandra image does not, so the node starts without your keyspaces and tables.',
  ),
  remedy: joinSentences(
    'Run the script with `cqlsh HOST -f FILE` in a second container.',
    'In Compose, give the node a health check, and let that container wait for it with `condition: service_healthy`.',
    'In Kubernetes, use a Job.',
  ),
  sources: [
    'bitnami/containers: bitnami/cassandra, libcassandra.sh (/docker-entrypoint-initdb.d)',
    'docker-library/cassandra: docker-entrypoint.sh',
  ],
  invalid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    volumes:
      - ./schema.cql:/docker-entrypoint-initdb.d/schema.cql
#       ^^^... warning[deploy/init-scripts-ignored]: never run schema.cql
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    volumes:
      - ./schema.cql:/docker-entrypoint-initdb.d/schema.cql
#       ^^^... info[deploy/init-scripts-ignored]: never run schema.cql
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
#- app.py
session.execute("CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}")
`,
  ],
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    healthcheck:
      test: cqlsh -e "DESCRIBE KEYSPACES"
      retries: 10
  schema:
    image: cassandra:5.0
    depends_on:
      db: { condition: service_healthy }
    volumes:
      - ./schema.cql:/schema.cql
    command: cqlsh db -f /schema.cql
#- schema.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
`,
  *check({ setupProblems = [] }) {
    for (const { span, node, scripts, isRedundant } of setupProblems.filter(
      problem => problem.kind === 'init-scripts-ignored',
    ))
      yield {
        span,
        effect: isRedundant ? 'informs' : 'breaks-later',
        headline: msg`The official Cassandra image will never run ${scripts}`,
        detail: joinSentences(
          `Unlike the images of PostgreSQL and MySQL, it ignores ${initFolderPath}.`,
          isRedundant && 'Another file creates the keyspace, but the other statements may never run.',
        ),
        help: `Apply the CQL with \`cqlsh -f\` from ${node.deployed?.pod ? 'a Job' : 'a second service'}, once Cassandra is ready`,
      }
  },
})
