/** Consistency levels that fail while a single node is down. */

import type { Shortage } from '../../analysis/failure/single-loss.ts'
import { say, sentences } from '../../format/say.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { shortageText } from '../../simulation/shortage-words.ts'
import { usesOf } from '../../simulation/workload-losses.ts'
import { adviseOnNodeFailure, findWeakerLevel, type ReplicatedRequest } from '../replica-advice.ts'
import { rule } from '../rule.ts'
import { aboutLosses, assumedNote, bySmallest, placeOfUse, sayFrom, sayUse } from '../workload-words.ts'
import { unlessPromised, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'failure/lost-with-one-node',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'consistency level that fails with one node down',
  why: sentences(
    'A request fails if its consistency level needs every replica. That is the case for ALL with any replication factor,',
    'for a quorum with RF 1 or 2, for TWO with RF 2 and for THREE with RF 3. Even a restart of one node then causes errors.',
  ),
  remedy: sentences(
    'Use RF 3 for a quorum or TWO and RF 4 for THREE, with at least that many nodes, or use a weaker consistency level.',
    'No replication factor helps ALL.',
  ),
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Apache Cassandra documentation: Dynamo, tunable consistency'],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/single-copy', sharing: 'keyspace' },
    { rule: 'replication/factor-exceeds-nodes', sharing: ['keyspace', 'datacenter'] },
    unlessPromised,
  ],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: ONE, clients: [dc1] }
#                           ^^^^^^^^^^^^ warning[failure/lost-with-one-node]: any one node of dc1
`,
  alsoBad: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop
--^^^^^^^^^^^^^^^^^^ info[failure/lost-with-one-node]: LOCAL_QUORUM is assumed
WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
`,
  ],
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    for (const uses of bySmallest(usesOf(keyspace), 'node')) {
      const { workload, use } = uses[0]!
      const losses = uses.flatMap(each => each.losses[0]!.fatal)
      const worst = losses.find(loss => loss.certainty !== 'possible') ?? losses[0]!
      const places = [...new Set(losses.map(loss => loss.datacenter))]
      const request = { cluster: keyspace.cluster!, replication: placedReplication(keyspace)!, level: use.level }
      const shortages = losses.map(({ short }) => short)
      const possible = worst.certainty === 'possible'
      const where = places.some(name => name !== '') && ` of ${places.join(' or ')}`
      yield {
        ...placeOfUse(uses[0]!),
        effect: possible || workload.levelsAssumed ? 'informs' : 'breaks-later',
        message: sentences(
          say`While any one node${where} is down, ${sayUse(keyspace, use)}${sayFrom(uses)}`,
          say`${possible ? 'may fail' : 'fail'} for part of the data: ${shortageText(worst.short)}.`,
          workload.levelsAssumed ? assumedNote : advise(request, shortages),
        ),
        ...aboutLosses(keyspace, uses, losses),
      }
    }
  },
})

function advise(request: ReplicatedRequest, shortages: readonly Shortage[]): string {
  const weaker = request.level === 'ALL' ? undefined : findWeakerLevel(request, shortages)
  const caveat = weaker !== 'QUORUM' && ' if stale reads are acceptable'
  return sentences(adviseOnNodeFailure(request, shortages), weaker && say`Alternatively, use ${weaker}${caveat}.`)
}
