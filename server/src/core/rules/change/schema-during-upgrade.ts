import { compareSeries } from '../../catalog/cassandra-version.ts'
import { type ChangedCluster, type ClusterEdit, isChangedCluster } from '../../changes/comparison.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { statementEntity } from '../../model/entity.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/schema-during-upgrade',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'schema change while the nodes have different major versions',
  description: joinSentences(
    'Reports a new schema statement for a cluster whose nodes have different major versions, such as 4.1 and 5.0.',
    'It also reports one in the same edit as such an upgrade.',
  ),
  rationale: joinSentences(
    'Cassandra does not support schema changes during an upgrade.',
    'A node does not fetch the schema from a node with another major version, so the nodes can disagree about it,',
    'and requests that use the change then fail on some of them.',
  ),
  remedy: joinSentences(
    'Run the migration before the upgrade starts, or after every node has the new version.',
    'One that removes what the new version lacks must run first.',
  ),
  sources: ['Cassandra: MigrationCoordinator.shouldPullFromEndpoint'],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
nodes:
  db1: { cassandra: "5.0" }
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- edit
#- migrations/V2__note.cql
ALTER TABLE orders ADD note text;
--                     ^^^^ warning[change/schema-during-upgrade]: 4.1 and 5.0
`,
  valid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "5.0"
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- edit
#- migrations/V2__note.cql
ALTER TABLE orders ADD note text;
`,
  *check(edit) {
    const [other] = isChangedCluster(edit) ? checkMixedVersions(edit) : []
    yield* checkPreparations(edit, other !== undefined)
    if (other) yield other
  },
})

/** Reports the statements that remove what the new version cannot use. They are the only ones that cannot wait. */
function* checkPreparations(edit: ClusterEdit, hasOtherChanges: boolean): Iterable<Violation> {
  for (const { to, blockers } of edit.upgrades)
    for (const blocker of blockers) {
      const { removal } = blocker
      if (!removal) continue
      const harm =
        blocker.kind === 'class'
          ? `Cassandra ${to} does not start with ${blocker.option.className}`
          : `Cassandra ${to} cannot call a ${blocker.definition.language} function`
      yield {
        ...('operation' in removal
          ? locateSchemaChange(edit, removal)
          : { span: removal.span, entities: [statementEntity(removal.script, `function ${removal.name}`)] }),
        headline: `This statement must run before the upgrade, because ${harm}`,
        detail: 'Wait until `nodetool describecluster` shows one schema version.',
        help: msg`Run it before the first node is upgraded${hasOtherChanges && ', apart from the other schema changes'}`,
      }
    }
}

function* checkMixedVersions(edit: ChangedCluster): Iterable<Violation> {
  const { before, after, schemaChanges, upgrades } = edit
  const preparations = new Set(
    upgrades.flatMap(({ blockers }) =>
      blockers.flatMap(({ removal }) => (removal && 'operation' in removal ? removal.operation : [])),
    ),
  )
  // A keyspace that this cluster lacks may be in another.
  const isForCluster = ({ operation: { keyspace } }: SchemaChange) =>
    after.isOnlyCluster || keyspace === undefined || after.keyspaces.some(({ name }) => name === keyspace)
  const change = schemaChanges.find(
    candidate => altersSchema(candidate) && isForCluster(candidate) && !preparations.has(candidate.operation),
  )
  if (!change) return

  const nodes = unique([before, after, getRunningCluster(after)]).flatMap(cluster => cluster.nodes)
  const series = unique(nodes.flatMap(({ version }) => (version.stated ? version.series : []))).sort(compareSeries)
  if (new Set(series.map(text => Number.parseInt(text, 10))).size < 2) return
  yield {
    ...locateSchemaChange(edit, change),
    headline: `This edit changes the schema while the nodes have Cassandra ${formatList(series)}`,
    detail: 'Nodes with different major versions may not agree on the new schema.',
    help: 'Finish the upgrade on every node before you run the migration',
  }
}

function altersSchema({ action, skippedBecause, operation }: SchemaChange): boolean {
  return (
    !skippedBecause &&
    operation.role === 'forward' &&
    ['create', 'alter', 'drop'].includes(operation.verb) &&
    action !== 'deleted' &&
    action !== 'none'
  )
}
