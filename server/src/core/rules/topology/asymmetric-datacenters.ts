/** Datacenters that hold the same copies should have the same shape. */

import { say, sentences } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'topology/asymmetric-datacenters',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'datacenters with the same copies and different shapes',
  why: sentences(
    'When one datacenter has to carry the other’s clients, it should bear the same failures.',
    'With another number of racks, or less than half the nodes, it does not.',
  ),
  remedy: sentences(
    'Give operational datacenters the same racks and about the same number of nodes;',
    'declare analytics datacenters with their role in foretell.yaml.',
  ),
  sources: ['Cassandra: NetworkTopologyStrategy'],
  yieldsTo: untilNamesAreRight,
  bad: `
#- cluster: 2x3
#- dc2/*/cassandra-rackdc.properties
dc=dc2
#  ^^^ info[topology/asymmetric-datacenters]: 1 rack
rack=r1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  good: '#- cluster: 2x3',
  *check(cluster) {
    if (!isComplete(cluster)) return
    const operational = cluster.datacenters.filter(
      datacenter =>
        !datacenter.racksUnknown &&
        datacenter.declared?.state === undefined &&
        (datacenter.declared?.role ?? 'operational') === 'operational',
    )
    const [first, ...others] = operational
    if (!first) return
    const keyspaces = cluster.keyspaces.flatMap(keyspace => factorsOf(keyspace) ?? [])
    for (const other of others) {
      const shared = keyspaces.some(factors => {
        const factor = factors.get(first.name)?.total ?? 0
        return factor > 0 && factors.get(other.name)?.total === factor
      })
      const ratio = Math.max(first.nodes.length, other.nodes.length) / Math.min(first.nodes.length, other.nodes.length)
      if (!shared || (first.racks.length === other.racks.length && ratio <= 2)) continue
      yield {
        at: other.span,
        message: sentences(
          say`${first} has ${shape(first)}, ${other} ${shape(other)}, and both keep the same copies.`,
          'A failed rack or a failover then hits them differently. Give them the same shape.',
        ),
        see: [{ at: first.span, message: shape(first) }],
        about: [first, other],
      }
    }
  },
})

function shape(datacenter: Datacenter): string {
  return `${count(datacenter.nodes.length, 'node')} in ${count(datacenter.racks.length, 'rack')}`
}
