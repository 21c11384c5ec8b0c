/** A keyspace with replication factor 1. */

import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { knownDatacenters, stands } from '../../model/keyspace/keyspace-situation.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { knownValue } from '../../source/fact.ts'
import { effectiveFactors } from '../../validation/cql/replication-map.ts'
import { adviseOnFactor, recommendedFactor } from '../replica-advice.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'replication/single-copy',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'keyspace with a single replica',
  why: 'With RF 1, a disk failure loses data permanently, and part of the data is unavailable whenever a node is down.',
  remedy: 'Use RF 3 in each datacenter, with at least three nodes in different racks, then run a full repair.',
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Apache Cassandra documentation: Dynamo, replication factor'],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 1};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[replication/single-copy]: RF 1
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const { replication, isSystem, name, release } = keyspace
    if (isSystem || !stands(keyspace)) return
    let copies: number | undefined
    if (replication.kind === 'simple') copies = knownValue(replication.factor)?.total
    if (replication.kind === 'network-topology') {
      const known = knownDatacenters(keyspace.cluster)
      if (replication.otherDatacenters.kind !== 'absent' && !known) return
      const factors = effectiveFactors(replication, known?.keys() ?? [], release.line)
      copies = factors && [...factors.values()].reduce((sum, { total }) => sum + total, 0)
    }
    if (copies !== 1) return
    yield {
      at: replication.span,
      message: sentences(
        say`Keyspace ${name} has RF 1, so a disk failure will lose data,`,
        'and part of the data is unavailable while any node is down.',
        advise(keyspace),
      ),
      about: [keyspace],
    }
  },
})

function advise(keyspace: Keyspace): string {
  const { cluster } = keyspace
  const replication = placedReplication(keyspace)
  if (!cluster || !replication) return 'Raise the replication factor to 3, then run a full repair.'
  const datacenter = replication.kind === 'simple' ? undefined : [...replication.factors].find(([, { all }]) => all > 0)
  return adviseOnFactor({ cluster, replication }, [datacenter?.[0] ?? null], recommendedFactor)
}
