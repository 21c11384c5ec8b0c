import { keepsStorage } from '../../changes/deployment/storage-changes.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/service-renamed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'renamed Compose service',
  description: 'Reports a node whose Compose service gets a new name and keeps its data volume.',
  rationale: joinSentences(
    '`docker compose up` starts the new service and leaves the old container running as an orphan.',
    "Two nodes then use one data directory, and corrupt each other's files.",
  ),
  remedy: joinSentences(
    'Drain and remove the old container before you apply the edit.',
    'Update the seed lists and clients that use the old name.',
  ),
  sources: ['cassandra.yaml: data_file_directories', 'Docker documentation: docker compose up, --remove-orphans'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    volumes: [data1:/var/lib/cassandra]
  db2:
    image: cassandra:5.0
    environment: [CASSANDRA_SEEDS=db1]
    volumes: [data2:/var/lib/cassandra]
#- edit
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    volumes: [data1:/var/lib/cassandra]
  east2:
# ^^^^^ warning[change/service-renamed]: db2
    image: cassandra:5.0
    environment: [CASSANDRA_SEEDS=db1]
    volumes: [data2:/var/lib/cassandra]
`,
  valid: { replace: 'east2:', with: 'db2:\n    hostname: east2' },
  *check({ nodes }) {
    for (const pair of nodes) {
      const [oldName, newName] = [pair.before, pair.after].map(
        ({ deployed }) => deployed?.container?.composeService?.name,
      )
      if (!oldName || !newName || oldName === newName || !keepsStorage(pair, 'data_file_directories')) continue
      yield {
        span: pair.after.deployed!.span,
        headline: `Renaming service ${oldName} to ${newName} leaves its old container running on the same data`,
        detail: "Compose treats the old container as an orphan. If both run, they corrupt each other's files.",
        help: `Before you apply this edit, drain the node and run ${code(`docker compose rm --stop ${oldName}`)}`,
        entities: [pair.after],
        cause: oldName,
      }
    }
  },
})
