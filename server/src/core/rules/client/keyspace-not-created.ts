import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { defineRule, type Violation } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'

export default defineRule({
  id: 'client/keyspace-not-created',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'client keyspace that nothing creates',
  description: joinParagraphs(
    'Reports a client of a local Compose cluster whose keyspace no script, program or README creates. A program cannot create the keyspace that its only session opens.',
    joinSentences(
      'For any cluster, it reports a name that differs only in case from the one that a script creates.',
      'Otherwise the rule is silent if anything that Foretell cannot read may create the keyspace.',
      'Examples are an unknown image, a missing script, a migration library and an external volume.',
    ),
  ),
  rationale: joinSentences(
    'A new node has only the system keyspaces, and a driver cannot open a session for a keyspace that does not exist.',
    'The `schema-action` of Spring Data creates tables, but not the keyspace.',
  ),
  remedy: joinSentences(
    'Correct the name, or create the keyspace before the client starts.',
    'In Compose, run `cqlsh HOST -f FILE` in a service that the client waits for with `condition: service_completed_successfully`.',
  ),
  sources: ['Java driver: InvalidKeyspaceException'],
  invalid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
  shop:
    build: .
#- src/main/resources/application.properties
spring.cassandra.contact-points=db
spring.cassandra.local-datacenter=datacenter1
spring.cassandra.keyspace-name=cart
#                              ^^^^ warning[client/keyspace-not-created]: keyspace cart
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- schema.cql
CREATE KEYSPACE Cart WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
#- app.py
from cassandra.cluster import Cluster
session = Cluster(["10.20.1.11"]).connect("Cart")
#                                          ^^^^ 💡 warning[client/keyspace-not-created]: cart
`,
  ],
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
  schema:
    image: cassandra:5.0
    restart: on-failure
    volumes:
      - ./schema.cql:/schema.cql
    command: cqlsh db -f /schema.cql
  shop:
    build: .
    depends_on:
      schema: { condition: service_completed_successfully }
#- schema.cql
CREATE KEYSPACE IF NOT EXISTS cart WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
#- src/main/resources/application.properties
spring.cassandra.contact-points=db
spring.cassandra.local-datacenter=datacenter1
spring.cassandra.keyspace-name=cart
`,
  fixed: { replace: '"Cart', with: '"cart' },
  *check({ setupProblems = [] }) {
    for (const { span, keyspace, created } of setupProblems.filter(
      problem => problem.kind === 'keyspace-in-other-case',
    ))
      yield reportOtherCase(span, keyspace, created)

    for (const { span, keyspace, others, isCreatedLate } of setupProblems.filter(
      problem => problem.kind === 'keyspace-not-created',
    )) {
      if (isCreatedLate) {
        yield {
          span,
          atFirstStart: 'stops',
          headline: `This client will fail to connect before it can create keyspace ${keyspace}`,
          detail: 'Its only session opens that keyspace, which a new volume does not have.',
          help: 'Create the keyspace through a session without a keyspace, before this one connects',
        }
        continue
      }
      const similar = findClosestName(keyspace, others)
      yield {
        span,
        atFirstStart: 'stops',
        headline: `Nothing creates keyspace ${keyspace}, so this client will fail to connect`,
        detail: joinSentences(
          'On a new volume, Cassandra has only the system keyspaces.',
          others.length > 0 && msg`The files create only ${others}.`,
        ),
        help: similar
          ? `Use keyspace \`${similar}\`, or create \`${keyspace}\` before the client starts`
          : `Run \`CREATE KEYSPACE\` with cqlsh in a service that the client waits for`,
      }
    }
  },
})

function reportOtherCase(span: Span, keyspace: string, created: string): Violation {
  const violation = {
    span,
    atFirstStart: 'stops' as const,
    headline: `This client will fail to connect, because keyspace ${keyspace} is named ${created}`,
  }
  if (created !== created.toLowerCase())
    return {
      ...violation,
      detail: 'The script keeps the capital letters with double quotes.',
      help: `Use ${code(created)}. For the Java drivers, the name must include the double quotes`,
    }

  const offset = getSpanText(span).lastIndexOf(keyspace)
  const nameSpan = { ...span, start: span.start + offset, end: span.start + offset + keyspace.length }
  return {
    ...violation,
    detail: 'CQL stores a name without double quotes in lowercase, but this client keeps its capital letters.',
    help: `Replace it with ${code(created)}`,
    fixes: () => (offset < 0 ? [] : offerReplacement(nameSpan, created)),
  }
}
