/** A level that asks for more copies than there are. */

import type { Shortage } from '../../analysis/failure/single-loss.ts'
import { say, sentences } from '../../format/say.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { datacenterNamed, useOf } from '../../model/thing.ts'
import { isMissing, shortAtRest, type UseFromDatacenter, usesOf } from '../../simulation/workload-losses.ts'
import { adviseOnUnmetLevel } from '../replica-advice.ts'
import { rule } from '../rule.ts'
import { assumedNote, capital, placeOfUse, sayFrom, sayUse } from '../workload-words.ts'
import { untilNamesAreRight } from '../yields.ts'

/** `2 copies in dc1 must answer, and there is only 1. Lower the factor …`. */
function sayMissing({ datacenter, needed, left }: Shortage): string {
  const where = datacenter !== null && ` in ${datacenter}`
  const exist = left === 0 ? 'there are none' : say`there [is|are] only ${left}`
  return say`${needed} [replica|replicas]${where} must respond, and ${exist}`
}

export default rule({
  id: 'consistency/level-never-met',
  scope: 'keyspace',
  effects: ['never-works', 'informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'consistency level that can never be met',
  why: 'The number of replicas that a consistency level waits for depends on the configured replication factor, not on the nodes that exist. LOCAL_* levels count only replicas in the datacenter of the coordinator. If too few replicas exist, every request fails as unavailable although all nodes are up.',
  remedy:
    'Add replicas where the clients are, match the replication factor to the number of nodes, or use another consistency level.',
  sources: [
    'Cassandra: ConsistencyLevel.blockFor',
    'Measured on 3.11 to 6.0: a local datacenter outside the replication map answers required 1, alive 0',
  ],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/factor-exceeds-nodes', sharing: ['keyspace', 'datacenter'], upTo: 'info' },
  ],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc2] }
#                           ^^^^^^^^^^^^ error[consistency/level-never-met]: dc2
`,
  alsoBad: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc2] }
#               ^^^^ info[consistency/level-never-met]: LOCAL_QUORUM is assumed
`,
  ],
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = placedReplication(keyspace)
    if (!cluster || !replication) return
    const groups = new Map<unknown, (UseFromDatacenter & { readonly atRest: Shortage })[]>()
    const add = (each: UseFromDatacenter) => {
      const { atRest } = each
      if (!atRest) return
      const group = groups.get(each.use) ?? []
      groups.set(each.use, group)
      if (!group.some(({ client }) => client === each.client)) group.push({ ...each, atRest })
    }
    const uses = usesOf(keyspace)
    for (const each of uses) {
      add(each)
      for (const client of each.workload.failover)
        if (!isMissing(cluster, client))
          add({ ...each, client, atRest: shortAtRest(cluster, replication, each.use, client), losses: [] })
    }
    for (const group of groups.values()) {
      const first = group[0]!
      const { atRest, workload, use } = first
      yield {
        ...placeOfUse(first),
        effect: workload.levelsAssumed ? 'informs' : 'never-works',
        message: sentences(
          say`${capital(sayUse(keyspace, use))}${sayFrom(group)} always fail, even with every node up: ${sayMissing(atRest)}.`,
          adviseOnUnmetLevel({ cluster, replication, level: use.level }, atRest),
          workload.levelsAssumed ? assumedNote : 'Alternatively, use another consistency level.',
        ),
        about: [keyspace],
        concerns: [
          useOf(keyspace),
          ...group.flatMap(({ client }) => (client === undefined ? [] : [datacenterNamed(cluster, client)])),
          ...(atRest.datacenter === null ? [] : [datacenterNamed(cluster, atRest.datacenter)]),
        ],
      }
    }
  },
})
