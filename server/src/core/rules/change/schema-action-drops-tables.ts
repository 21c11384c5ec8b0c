import { matchClients } from '../../changes/client-changes.ts'
import type { ModelRevision } from '../../changes/model-revision.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { type Client, describeOverride } from '../../model/client/client.ts'
import { isDevelopmentClient } from '../../model/client/client-gaps.ts'
import { listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { fileEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/schema-action-drops-tables',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  title: 'Spring schema action that drops tables',
  description: joinParagraphs(
    'Reports a Spring application whose `schema-action` becomes `recreate` or `recreate_drop_unused`.',
    joinSentences(
      'The finding is an error if the client connects to a cluster in your files, and otherwise a warning.',
      'A client that connects only to its own machine or to one development node is skipped.',
    ),
  ),
  rationale: joinParagraphs(
    'Spring Data drops tables and their data whenever an instance of the application starts:',
    bulletList(
      '`recreate` drops the tables of its entities.',
      '`recreate_drop_unused` drops every table of the keyspace.',
    ),
  ),
  remedy: 'Use `none` or `create_if_not_exists`. Keep the other actions in a profile that only tests activate.',
  sources: ['Spring Boot: CassandraDataAutoConfiguration', 'Spring Data Cassandra: SchemaAction'],
  invalid: `
#- cluster: 1x3
#- app/application.properties
spring.cassandra.contact-points=10.20.1.11,10.20.1.12
spring.cassandra.local-datacenter=dc1
#- edit
#- app/application.properties
spring.cassandra.contact-points=10.20.1.11,10.20.1.12
spring.cassandra.local-datacenter=dc1
spring.cassandra.schema-action=recreate
#                              ^^^^^^^^ error[change/schema-action-drops-tables]: at every start
`,
  moreInvalid: [
    `
#- app/application.properties
spring.cassandra.contact-points=db.example.org
#- edit
#- app/application.properties
spring.cassandra.contact-points=db.example.org
spring.cassandra.schema-action=recreate_drop_unused
#                              ^^^^^^^^^^^^^^^^^^^^ warning[change/schema-action-drops-tables]: every table
`,
  ],
  valid: `
#- app/application.properties
spring.cassandra.contact-points=localhost
#- edit
#- app/application.properties
spring.cassandra.contact-points=localhost
spring.cassandra.schema-action=recreate
`,
  check: () => [],
  *checkRevisions({ before, after }) {
    const oldClients = new Map(matchClients(before.clients, after.clients).pairs.map(pair => [pair.after, pair.before]))
    for (const client of after.clients) {
      const { schemaAction: action, keyspace, name, variant } = client
      if (action?.kind !== 'known' || rateLoss(client, after) <= rateLoss(oldClients.get(client), before)) continue
      const span = action.span ?? client.span
      const isCertain =
        listClustersWithNodes(after).some(({ clients }) => clients.includes(client)) && !action.unlessVariable
      const tables = action.value === 'RECREATE' ? 'its tables in' : 'every table of'
      yield {
        span,
        effect: isCertain ? 'loses-data' : 'breaks-later',
        headline: `Client ${name}${variant ? ` (${variant})` : ''} will drop ${tables} ${keyspace.kind === 'known' ? `keyspace ${keyspace.value}` : 'its keyspace'} at every start`,
        detail: joinSentences(
          'Spring Data deletes the tables with their data, and creates empty ones for its entities.',
          action.unlessVariable &&
            `This applies unless ${describeOverride(action.unlessVariable)} sets another action.`,
        ),
        help: 'Set `schema-action` to `none` or `create_if_not_exists`',
        entities: [fileEntity(resolveOrigin(span).file)],
        cause: `${span.file.path} ${span.start}`,
      }
    }
  },
})

/** Returns 0 if a client drops nothing that matters, and more the more it drops. */
function rateLoss(client: Client | undefined, { clusters }: ModelRevision): number {
  if (!client?.schemaAction || isDevelopmentClient(client)) return 0
  const cluster = clusters.find(({ clients }) => clients.includes(client))
  if (cluster && isDevelopmentCluster(cluster)) return 0
  return ['RECREATE', 'RECREATE_DROP_UNUSED'].indexOf(knownValue(client.schemaAction) ?? '') + 1
}
