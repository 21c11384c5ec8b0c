/** All copies of some data in one rack, though there are others. */

import { allCopiesInOneRack } from '../../analysis/failure/copies-in-units.ts'
import { totalFactor } from '../../analysis/ring/cluster-shape.ts'
import { say, sentences } from '../../format/say.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { projectCluster } from '../../simulation/cluster-projection.ts'
import { type Report, rule } from '../rule.ts'
import { sayShare } from '../workload-words.ts'
import { unlessPromised, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'failure/data-in-one-rack',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'data whose copies are all in one rack',
  why: 'Copies help only when not all of them are lost at once. SimpleStrategy puts copies on the next nodes of the ring, whichever racks they are in; and a keyspace that is kept in one datacenter of a single rack has nowhere else to be.',
  remedy:
    'Use NetworkTopologyStrategy over racks: it spreads the copies of each range over as many racks as there are; or keep copies in a second datacenter.',
  sources: ['Cassandra: SimpleStrategy', 'Cassandra: NetworkTopologyStrategy'],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/single-copy', sharing: 'keyspace' },
    unlessPromised,
  ],
  bad: `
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
  alsoBad: [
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
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = placedReplication(keyspace)
    if (!cluster || !replication || keyspace.isSystem || !isComplete(cluster) || totalFactor(replication) < 2) return
    if (cluster.datacenters.some(({ racksUnknown }) => racksUnknown)) return
    const racks = cluster.datacenters.flatMap(({ racks, name }) =>
      racks.map(rack => ({ rack, datacenter: name as string })),
    )
    if (racks.length < 2) return
    const report = (message: string, effect: Report['effect'], datacenters: readonly string[]): Report => ({
      at: keyspace.replication.span,
      effect: effect!,
      message,
      about: [keyspace],
      concerns: datacenters.map(name => datacenterNamed(cluster, name)),
    })
    if (replication.kind === 'networkTopology') {
      const holders = cluster.datacenters.filter(({ name }) => (replication.factors.get(name)?.all ?? 0) > 0)
      const [only] = holders
      if (!only || holders.length > 1 || only.racks.length !== 1 || only.nodes.length < 2) return
      yield report(
        sentences(
          say`All copies of ${keyspace.name} are in rack ${only.racks[0]!.name} of ${only.name}, the only rack there.`,
          'If the rack is lost, the data is lost. Keep copies in another datacenter, too.',
        ),
        'breaks-later',
        [only.name],
      )
      return
    }
    const { ring, shape } = projectCluster(cluster).view
    if (ring) {
      const found = allCopiesInOneRack(ring, replication)
      const [first] = found.racks
      if (first === undefined) return
      const rack = shape.racks[first]!
      const part = found.share === undefined ? 'Part' : sayShare(found.share)
      const where = say`rack ${rack.name} of ${shape.datacenters[rack.datacenter]}`
      yield report(
        sentences(
          say`${part} of ${keyspace.name} has all its copies in one rack, such as ${where}.`,
          'If the rack is lost, that data is lost. NetworkTopologyStrategy spreads copies over racks.',
        ),
        'breaks-later',
        [shape.datacenters[rack.datacenter]!],
      )
      return
    }
    const copies = Math.min(replication.factor.all, cluster.nodes.length)
    const large = racks.find(({ rack }) => rack.nodes.length >= copies)
    if (!large || copies < 2) return
    yield report(
      sentences(
        say`SimpleStrategy does not look at racks: all ${copies} copies of some data of ${keyspace.name}`,
        say`may be in one rack, such as ${large.rack.name} of ${large.datacenter}. NetworkTopologyStrategy spreads them.`,
      ),
      'informs',
      [large.datacenter],
    )
  },
})
