/** A rack that holds too many copies of some data. */

import type { SingleLoss } from '../../analysis/failure/single-loss.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import { shortageText } from '../../simulation/shortage-words.ts'
import { usesOf } from '../../simulation/workload-losses.ts'
import { rule } from '../rule.ts'
import {
  aboutLosses,
  assumedNote,
  bySmallest,
  capital,
  placeOfUse,
  sayFrom,
  sayShare,
  sayUse,
} from '../workload-words.ts'
import { unlessPromised, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'failure/lost-with-one-rack',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'workload that stops with one rack',
  why: 'Racks fail as a whole: a switch, a power feed, a maintenance window. Where one rack holds so many copies of some data that too few are left for the consistency level, requests for that data fail until the rack is back.',
  remedy: 'Use as many racks as copies, each with the same number of nodes, or a level that needs fewer copies.',
  sources: ['Cassandra: NetworkTopologyStrategy', 'Cassandra: ConsistencyLevel.blockFor'],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'topology/racks-fewer-than-factor', sharing: ['keyspace', 'datacenter'], upTo: 'info' },
    unlessPromised,
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
#                           ^^^^^^^^^^^^ warning[failure/lost-with-one-rack]: 2 of 3 copies
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc1/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 100
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 1
initial_token: 200
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop
--^^^^^^^^^^^^^^^^^^ info[failure/lost-with-one-rack]: It holds 2 of 3 copies
WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
`,
  ],
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    for (const uses of bySmallest(usesOf(keyspace), 'rack')) {
      const { workload, use } = uses[0]!
      const { levelsAssumed } = workload
      // Assumed levels add nothing to the racks that are too few for the factor: topology/racks-fewer-than-factor says
      // it.
      if (!workload.declared && keyspace.replication.kind === 'network-topology') continue
      const losses = distinct(uses.flatMap(each => each.losses[0]!.fatal))
      const worst = losses.find(loss => loss.certainty !== 'possible') ?? losses[0]!
      yield {
        ...placeOfUse(uses[0]!),
        effect: worst.certainty === 'possible' || levelsAssumed ? 'informs' : 'breaks-later',
        message: sentences(
          say`${capital(sayUse(keyspace, use))}${sayFrom(uses)} ${worst.certainty === 'possible' ? 'may fail' : 'fail'}`,
          say`for part of the data while ${losses.map(sayRack).join('; or ')}.`,
          levelsAssumed ? assumedNote : 'Use as many racks as copies.',
        ),
        ...aboutLosses(keyspace, uses, losses),
      }
    }
  },
})

function sayRack({ datacenter, units, certainty, lost, placed, short, share }: SingleLoss): string {
  const left = shortageText(short)
  const part = share !== undefined && share < 0.9995 && ` of ${sayShare(share)} of the data`
  if (certainty === 'exact')
    return say`rack ${units[0]} of ${datacenter} is down. It holds ${lost} of ${placed} copies${part}: ${left}`
  const which = units.length === 1 ? `rack ${units[0]}` : `one of the racks ${list(units, 4)}`
  return certainty === 'certain'
    ? say`${which} of ${datacenter} is down. At least ${lost} of ${placed} copies are in one rack: ${left}`
    : say`${which} of ${datacenter} is down. It may hold ${lost} of ${placed} copies, the tokens decide: ${left}`
}

function distinct(losses: readonly SingleLoss[]): readonly SingleLoss[] {
  return losses.filter((loss, i) => losses.findIndex(other => other.datacenter === loss.datacenter) === i)
}
