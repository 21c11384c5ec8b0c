/** SimpleSnitch knows one datacenter; whoever names others gets no replicas there. */

import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { placeOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { datacenterNamed } from '../../model/thing.ts'
import type { Located } from '../../source/span.ts'
import { entryFor } from '../../syntax/properties/properties.ts'
import { rule } from '../rule.ts'
import { isVariable } from './variable-words.ts'

export default rule({
  id: 'snitch/simple-in-multi-datacenter',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'SimpleSnitch in a cluster that names several datacenters',
  why: sentences(
    'SimpleSnitch puts every node in datacenter1, rack1, whatever other files say.',
    'A keyspace that names another datacenter has no node there:',
    'its statement is refused from 4.0 on, and LOCAL_QUORUM never succeeds.',
  ),
  remedy: sentences(
    'Nodes without data: use GossipingPropertyFileSnitch and a cassandra-rackdc.properties for each node.',
    'Nodes with data refuse to start in another datacenter or rack:',
    'change the snitch with dc=datacenter1 and rack=rack1, and build the other datacenters from new nodes.',
  ),
  sources: [
    'Cassandra: SimpleSnitch',
    'Cassandra: StartupChecks.checkDatacenter',
    'Apache Cassandra documentation, Snitch: "Only appropriate for single-datacenter deployments."',
  ],
  bad: `
#- cluster: 2x2
#- */*/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
#                ^^^^^^^^^^^^ error[snitch/simple-in-multi-datacenter]: dc1 and dc2
`,
  good: '#- cluster: 2x2',
  *check(cluster) {
    const nodes = cluster.nodes.filter(node => node.location.from === 'simple-snitch')
    const first = nodes[0]
    if (!first) return
    const named = datacentersNamed(cluster, nodes)
    if (named.size === 0) return
    const names = [...named.keys()]
    const given = entryFor(first.rackdc, 'dc')?.valueSpan
    const isGiven = given !== undefined && isVariable(given)
    yield {
      at: isGiven ? given : (placeOf(first.snitch) ?? first.span),
      message: sentences(
        'SimpleSnitch puts every node in datacenter1, rack1.',
        say`${names} [has|have] no node, so no copies are kept there.`,
        isGiven
          ? 'New nodes: add CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch.'
          : 'New nodes: use GossipingPropertyFileSnitch and a cassandra-rackdc.properties each.',
        'Nodes that hold data must keep datacenter1 and rack1.',
      ),
      see: [
        ...[...named.values()]
          .slice(0, 10)
          .map(({ span, value }) => ({ at: span, message: say`${value} is named here` })),
        ...nodes.slice(1, 11).flatMap(node => {
          const place = placeOf(node.snitch)
          return place && node.yaml !== first.yaml ? [{ at: place, message: say`${node} too` }] : []
        }),
      ],
      about: [cluster],
      concerns: [...nodes, ...[...names, 'datacenter1'].map(name => datacenterNamed(cluster, name))],
    }
  },
})

/** Other datacenters than datacenter1 that files, foretell.yaml or keyspaces name. */
function datacentersNamed(cluster: Cluster, nodes: readonly Node[]): ReadonlyMap<string, Located<string>> {
  const inFiles = new Map<string, Located<string>>()
  for (const node of nodes) {
    const entry = entryFor(node.rackdc, 'dc')
    const name = entry?.value.trim()
    if (entry && name !== undefined && !entry.placeholder && !inFiles.has(name))
      inFiles.set(name, { value: name, span: entry.valueSpan })
  }
  for (const [name, datacenter] of cluster.isOnlyOne ? cluster.declared.datacenters : [])
    if (!inFiles.has(name)) inFiles.set(name, { value: name, span: datacenter.span })
  const inKeyspaces = namedByKeyspaces(cluster)
  // The shipped rackdc file says dc1 and is not read: one name alone is snitch/file-ignored's matter.
  const named = inFiles.size >= 2 ? new Map([...inFiles, ...inKeyspaces]) : inKeyspaces
  named.delete('datacenter1')
  return named
}

function namedByKeyspaces(cluster: Cluster): Map<string, Located<string>> {
  const named = new Map<string, Located<string>>()
  for (const keyspace of cluster.keyspaces) {
    if (keyspace.replication.kind !== 'network-topology') continue
    const factors = factorsOf(keyspace)
    for (const { datacenter } of keyspace.replication.factors) {
      const factor = factors?.get(datacenter.value)
      if (factor && factor.total > 0 && !named.has(datacenter.value)) named.set(datacenter.value, datacenter)
    }
  }
  return named
}
