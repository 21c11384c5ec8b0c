/** A keyspace that leaves a datacenter while its nodes and clients are still there. */
import { isLocal } from '../../analysis/requests/consistency-level.ts'
import { changedFactors } from '../../changes/changed-factors.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { workloadsOf } from '../../model/keyspace/workload.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { restored } from './change-words.ts'

export default rule({
  id: 'change/datacenter-dropped',
  scope: 'change',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'datacenter without copies while its nodes remain',
  why: 'From the statement on no node there is a replica: LOCAL_ONE and LOCAL_QUORUM of its clients fail at once, and the other levels go over the links between datacenters.',
  remedy:
    'In this order: clients away, `nodetool repair --full` for what they wrote last, this statement, `nodetool decommission` on each node.',
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: decommissioning a datacenter'],
  bad: `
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
  alsoBad: [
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
  good: `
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
      for (const { datacenter, after } of changedFactors(pair) ?? []) {
        const there = cluster.datacenters.find(({ name }) => name === datacenter)
        if (after > 0 || !there) continue
        const level = localLevelThere(pair.after, datacenter) ?? localLevelThere(pair.before, datacenter)
        yield {
          at: pair.after.replication.span,
          effect: level === undefined ? 'breaks-later' : 'never-works',
          message:
            level === undefined
              ? sentences(
                  say`${pair.after} has no copy in ${datacenter} any more, and its nodes run on.`,
                  'Move clients away before, and decommission the nodes after it, one by one.',
                )
              : sentences(
                  `Clients of ${pair.after.name} in ${datacenter} ask at ${level}, and no copy is left there:`,
                  'each of their requests fails. Move them to another datacenter first.',
                ),
          about: [pair.after, datacenterNamed(cluster, datacenter)],
          fixes: () => restored(pair.after.replication.span, pair.before.replication.span),
        }
      }
  },
})

/** Of declared clients only. */
function localLevelThere(keyspace: Keyspace, datacenter: string): string | undefined {
  return workloadsOf(keyspace)
    .filter(({ declared, clients }) => declared && clients.includes(datacenter))
    .flatMap(({ uses }) => uses)
    .find(({ level }) => isLocal(level))?.level
}
