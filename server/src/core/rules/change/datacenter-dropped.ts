/** A keyspace that leaves a datacenter while its nodes and clients are still there. */
import { isLocal } from '../../analysis/requests/consistency-level.ts'
import { changedFactors } from '../../changes/changed-factors.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/keyspace/keyspace.ts'
import { workloadsOf } from '../../model/keyspace/workload.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { restored } from './change-words.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const workload = (clients: string, mark = '') =>
  [
    '#- foretell.yaml',
    `workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [${clients}] }]`,
    mark,
  ].join('\n')
const before = (clients: string, mark = '') =>
  `#- cluster: 2x3\n${workload(clients, mark)}${schema("'dc1': 3, 'dc2': 3")}`
const neverMet = `#${' '.repeat(35)}${'^'.repeat(12)} error[consistency/level-never-met]\n`
const statement = '--                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡'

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
  bad: () => `${before('dc1')}#- edit\n${schema("'dc1': 3")}${statement} warning[change/datacenter-dropped]: dc2\n`,
  alsoBad: () => [
    `${before('dc1, dc2', neverMet)}#- edit\n${schema("'dc1': 3")}${statement} error[change/datacenter-dropped]: LOCAL_QUORUM\n`,
  ],
  good: () => `#- cluster: 1x3\n${schema("'dc1': 3")}#- edit\n${schema("'dc1': 3")}`,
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
