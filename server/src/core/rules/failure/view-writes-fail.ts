import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findKeyspaceViews } from '../../model/keyspace/views.ts'
import { listKeyspaceRequests } from '../../simulation/requests/workload-requests.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../../simulation/tolerance/compute-tolerance.ts'
import { adviseOnDependency, isReadRepair, nameViews } from '../../simulation/wording/dependency-messages.ts'
import { defineRule } from '../rule.ts'
import { describeAssumedLevel } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'failure/view-writes-fail',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  versions: listSeriesSince('4.0'),
  appliesTo: 'multi-node',
  title: 'materialized view that makes writes fail during an outage',
  description: joinSentences(
    'Reports a materialized view if writes to its table can fail when one node, rack or zone is down,',
    'although they would succeed without the view.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Each replica of a row updates one replica of the view, and these pairs ignore racks.',
      'From Cassandra 4.0, a replica rejects the write if its partner is down, and a retry does not help.',
    ),
    'A replica is its own partner if every node holds all data, or if the view has the partition key of its table.',
  ),
  remedy: joinParagraphs(
    'Replace the view with a table that the application writes. Fill that table before you drop the view.',
    'Until then, restart one node at a time, and never a whole rack.',
  ),
  errorMessages: ['Unknown exception caught while attempting to update MaterializedView! …'],
  sources: ['Measured: writes to tables with views on six nodes of 3.11 to 5.0, with a node or a rack stopped'],
  supersededBy: [{ rule: 'cql/feature-switched-off', sharing: 'setting' }],
  invalid: `
#- cluster: 1x6
#- dc1/*/cassandra.yaml (patch)
materialized_views_enabled: true
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer text);
CREATE MATERIALIZED VIEW shop.by_customer AS SELECT * FROM shop.orders
--                            ^^^^^^^^^^^ warning[failure/view-writes-fail]: when one node is down
WHERE customer IS NOT NULL AND id IS NOT NULL PRIMARY KEY (customer, id);
`,
  valid: `
#- cluster: 1x6
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer text);
CREATE TABLE shop.by_customer (customer text, id uuid, PRIMARY KEY (customer, id));
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const views = findKeyspaceViews(keyspace)
    if (!cluster || !views) return

    const [first] = (['node', 'rack', 'zone'] as const).flatMap(kind =>
      listKeyspaceRequests(keyspace).flatMap(request => {
        const options = { upTo: 1, units: 'avoidable', dependencies: 'views' } as const
        const { size, assessment } = computeTolerance(asGiven(cluster), request, kind, options).mayFail
        return size === 1 && assessment?.unmet && !isReadRepair(assessment.unmet.dependency)
          ? { kind, request, dependency: assessment.unmet.dependency }
          : []
      }),
    )
    if (!first) return

    const {
      kind,
      request: { level, commitLevel = level, workload },
      dependency,
    } = first
    yield {
      span: views.names[0]!.span,
      headline: `${commitLevel} writes that update ${nameViews(views)} can fail when one ${kind} is down`,
      detail: joinSentences(
        'A replica rejects a write if the node that it updates the view on is down, and those pairs ignore racks.',
        'Restart one node at a time.',
        workload.levelsAssumed && describeAssumedLevel(workload),
      ),
      help: adviseOnDependency(dependency),
      relatedEntities: cluster.nodes.map(node => nodeSettingEntity(node, 'materialized_views_enabled')),
    }
  },
})
