/**
 * Reports a datacenter that is removed from a keyspace's replication while its nodes, and possibly its clients, remain.
 */
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { listChangedFactors } from '../../changes/changed-factors.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { getWorkloads } from '../../model/keyspace/workload.ts'
import { defineRule } from '../rule.ts'
import { createRevertFixes } from './change-messages.ts'

export default defineRule({
  id: 'change/datacenter-dropped',
  scope: 'change',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'datacenter without copies while its nodes remain',
  rationale:
    'From the statement on no node there is a replica: LOCAL_ONE and LOCAL_QUORUM of its clients fail at once, and the other levels go over the links between datacenters.',
  remedy:
    'In this order: clients away, `nodetool repair --full` for what they wrote last, this statement, `nodetool decommission` on each node.',
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: decommissioning a datacenter'],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/datacenter-dropped]: dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }]
#                                   ^^^^^^^^^^^^ error[consistency/level-never-met]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/datacenter-dropped]: LOCAL_QUORUM
`,
  ],
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check({ after: cluster, keyspaces }) {
    for (const pair of keyspaces.pairs)
      for (const { datacenter, after: newRf } of listChangedFactors(pair) ?? []) {
        const remainingDatacenter = cluster.datacenters.find(({ name }) => name === datacenter)
        if (newRf > 0 || !remainingDatacenter) continue
        const level = findLocalClientLevel(pair.after, datacenter) ?? findLocalClientLevel(pair.before, datacenter)
        yield {
          span: pair.after.replication.span,
          effect: level === undefined ? 'breaks-later' : 'never-works',
          message:
            level === undefined
              ? joinSentences(
                  msg`${pair.after} has no copy in ${datacenter} any more, and its nodes run on.`,
                  'Move clients away before, and decommission the nodes after it, one by one.',
                )
              : joinSentences(
                  `Clients of ${pair.after.name} in ${datacenter} ask at ${level}, and no copy is left there:`,
                  'each of their requests fails. Move them to another datacenter first.',
                ),
          entities: [pair.after, datacenterEntity(cluster, datacenter)],
          fixes: () => createRevertFixes(pair.after.replication.span, pair.before.replication.span),
        }
      }
  },
})

/** Finds a local consistency level that clients in the datacenter use. Only workloads from foretell.yaml count. */
function findLocalClientLevel(keyspace: Keyspace, datacenter: string): string | undefined {
  return getWorkloads(keyspace)
    .filter(({ config, clients }) => config && clients.includes(datacenter))
    .flatMap(({ uses }) => uses)
    .find(({ level }) => isLocalLevel(level))?.level
}
