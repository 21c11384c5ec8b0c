/** Reports a keyspace that keeps all replicas of some data in one rack, although the cluster has other racks. */

import { findRacksWithAllReplicas } from '../../analysis/failure/replica-concentration.ts'
import { getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { isClusterComplete } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { getRingReplication } from '../../model/keyspace/workload.ts'
import { projectCluster } from '../../simulation/cluster-projection.ts'
import { defineRule, type Violation } from '../rule.ts'
import { failedAssertionRule, locationNameRules } from '../shared-supersessions.ts'
import { formatShare } from '../workload-messages.ts'

export default defineRule({
  id: 'failure/data-in-one-rack',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'multi-node',
  title: 'data whose copies are all in one rack',
  rationale:
    'Copies help only when not all of them are lost at once. SimpleStrategy puts copies on the next nodes of the ring, whichever racks they are in; and a keyspace that is kept in one datacenter of a single rack has nowhere else to be.',
  remedy:
    'Use NetworkTopologyStrategy over racks: it spreads the copies of each range over as many racks as there are; or keep copies in a second datacenter.',
  sources: ['Cassandra: SimpleStrategy', 'Cassandra: NetworkTopologyStrategy'],
  supersededBy: [
    ...locationNameRules,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/single-copy', sharing: 'keyspace' },
    failedAssertionRule,
  ],
  invalid: `
#- cluster: 1x4
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 2
initial_token: 0, 1
#- dc1/db2/cassandra.yaml (patch)
num_tokens: 2
initial_token: 100, 101
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 2
initial_token: 200, 201
#- dc1/db4/cassandra.yaml (patch)
num_tokens: 2
initial_token: 300, 301
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 2};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[failure/data-in-one-rack]: r1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'SimpleStrategy', 'replication_factor': 2};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[failure/data-in-one-rack]: may be in one rack
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication || keyspace.isSystem || !isClusterComplete(cluster) || getTotalRf(replication) < 2)
      return
    if (cluster.datacenters.some(({ racksUnknown }) => racksUnknown)) return
    const racks = cluster.datacenters.flatMap(({ racks, name }) =>
      racks.map(rack => ({ rack, datacenter: name as string })),
    )
    if (racks.length < 2) return
    const createViolation = (message: string, effect: NonNullable<Violation['effect']>, name: string): Violation => ({
      span: keyspace.replication.span,
      effect,
      message,
      entities: [keyspace],
      relatedEntities: [datacenterEntity(cluster, name)],
    })
    if (replication.kind === 'networkTopology') {
      const replicaDatacenters = cluster.datacenters.filter(
        ({ name }) => (replication.rfByDatacenter.get(name)?.total ?? 0) > 0,
      )
      const [datacenter] = replicaDatacenters
      if (!datacenter || replicaDatacenters.length > 1 || datacenter.racks.length !== 1 || datacenter.nodes.length < 2)
        return
      yield createViolation(
        joinSentences(
          msg`All copies of ${keyspace.name} are in rack ${datacenter.racks[0]!.name} of ${datacenter.name}, the only rack there.`,
          'If the rack is lost, the data is lost. Keep copies in another datacenter, too.',
        ),
        'breaks-later',
        datacenter.name,
      )
      return
    }
    const { ring, topology } = projectCluster(cluster).simulated
    if (ring) {
      const colocated = findRacksWithAllReplicas(ring, replication)
      const [rackIndex] = colocated.racks
      if (rackIndex === undefined) return
      const rack = topology.racks[rackIndex]!
      const portion = colocated.share === undefined ? 'Part' : formatShare(colocated.share)
      const rackLabel = msg`rack ${rack.name} of ${topology.datacenters[rack.datacenter]}`
      yield createViolation(
        joinSentences(
          msg`${portion} of ${keyspace.name} has all its copies in one rack, such as ${rackLabel}.`,
          'If the rack is lost, that data is lost. NetworkTopologyStrategy spreads copies over racks.',
        ),
        'breaks-later',
        topology.datacenters[rack.datacenter]!,
      )
      return
    }
    const replicas = Math.min(replication.rf.total, cluster.nodes.length)
    const largeRack = racks.find(({ rack }) => rack.nodes.length >= replicas)
    if (!largeRack || replicas < 2) return
    yield createViolation(
      joinSentences(
        msg`SimpleStrategy does not look at racks: all ${replicas} copies of some data of ${keyspace.name}`,
        msg`may be in one rack, such as ${largeRack.rack.name} of ${largeRack.datacenter}. NetworkTopologyStrategy spreads them.`,
      ),
      'informs',
      largeRack.datacenter,
    )
  },
})
