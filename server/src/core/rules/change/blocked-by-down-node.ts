import { isSince } from '../../catalog/cassandra-version.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { getRingReplication, listReplicaDatacenters } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { adviseOnSavedState } from '../../simulation/recovery/down-node-advice.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { defineRule } from '../rule.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

const createExample = (state: string): string => `
#- cluster: 1x3
#- status.txt
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address     Load    Tokens  Owns (effective)  Host ID                               Rack
UN  10.20.1.11  41 GiB  16      100.0%            00000000-0000-4000-8000-000000000001  r1
UN  10.20.1.12  41 GiB  16      100.0%            00000000-0000-4000-8000-000000000002  r2
${state}  10.20.1.13  41 GiB  16      100.0%            00000000-0000-4000-8000-000000000003  r3
#- migrations/1_shop.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
#- edit
#- migrations/2_replication.cql`

export default defineRule({
  id: 'change/blocked-by-down-node',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'statement that fails while a node is down',
  description:
    'Reports a new change of replication or a new TRUNCATE while saved nodetool output shows a node as down.',
  rationale: joinSentences(
    'TRUNCATE needs every node. Cassandra 4.0 to 5.0 rejects a change of replication while a node is shut down.',
    'After a crash it accepts the change, but the repair that fills the new replicas cannot finish.',
  ),
  remedy: 'Bring the node back before you run the statement.',
  errorMessages: ['Cannot alter RF while some endpoints are not in normal state …'],
  sources: ['Measured with Cassandra 5.0.9'],
  invalid: `${createExample('DN')}
ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/blocked-by-down-node]: db3
`,
  valid: `${createExample('UN')}
ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(edit) {
    const { after: cluster, schemaChanges } = edit
    const changes = cluster.observed ? schemaChanges.filter(needsEveryNode) : []
    if (changes.length === 0) return
    const scenario = buildScenario(cluster, { strict: 'other' })
    const down = scenario.savedState?.down.filter(({ observed }) => observed!.mode !== 'joining') ?? []
    if (down.length === 0) return
    const start = adviseOnSavedState(scenario, { omitsNames: true })?.start
    const help = start ? `${start}. Run the statement after that` : 'Run the statement once every node is up'
    for (const change of changes) {
      const keyspace = cluster.keyspaces.find(({ name }) => name === (change.operation.keyspace ?? change.name))
      if (!keyspace && !cluster.isOnlyCluster) continue
      const problem =
        change.action === 'truncated'
          ? { headline: text`This TRUNCATE will fail while [node|nodes] ${down} [is|are] down` }
          : describeReplicationChange(cluster, keyspace, down)
      if (problem) yield { ...locateSchemaChange(edit, change), help, ...problem }
    }
  },
})

function describeReplicationChange(cluster: Cluster, keyspace: Keyspace | undefined, down: readonly Node[]) {
  const replication = keyspace && getRingReplication(keyspace)
  const kept = replication && listReplicaDatacenters(cluster, replication)
  // This is how a lost datacenter is given up, so its nodes may not come back.
  const givesUpNodes = kept && down.every(node => !kept.includes(getNodeDatacenter(node) ?? kept[0]!))
  const rejects = cluster.version.candidates.some(series => isSince(series, '4.0') && !isSince(series, '6.0'))
  if (givesUpNodes && !rejects) return undefined
  return {
    headline: text`This change of replication ${givesUpNodes ? 'may' : 'will'} fail while [node|nodes] ${down} [is|are] down`,
    detail: joinSentences(
      rejects && 'Cassandra rejects it if a node was shut down cleanly.',
      !givesUpNodes && 'If it is accepted, the repair that must follow cannot finish.',
    ),
    ...(givesUpNodes && {
      help: 'If it fails, start the nodes again, or follow the plan that removes a lost datacenter',
    }),
  }
}

function needsEveryNode(change: SchemaChange): boolean {
  const { action, skippedBecause, operation } = change
  if (skippedBecause || operation.role !== 'forward') return false
  return (
    action === 'truncated' ||
    (action === 'changed' &&
      operation.verb === 'alter' &&
      change.attribute.name === 'replication' &&
      operation.objectKind === 'keyspace')
  )
}
