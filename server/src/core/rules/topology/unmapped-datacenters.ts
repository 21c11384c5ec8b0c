/**
 * Compares the datacenters of the known nodes with the replication maps, where the files have only some of the nodes.
 * Either name may be the wrong one, and renaming the wrong side loses replicas, so there is no fix.
 */

import { groupBy } from '../../collections/group-by.ts'
import { ifDeployed, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { listUnmatchedDatacenters } from '../../model/cluster/map-datacenters.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { Violation } from '../rule.ts'

/** The value in the shipped cassandra-rackdc.properties. */
const shippedName = 'dc1'

export function* checkUnmappedDatacenters(cluster: Cluster): Generator<Violation> {
  if (!needsAssumedNodes(cluster)) return
  const unmatched = listUnmatchedDatacenters(cluster).filter(({ kind }) => kind !== 'map-typo')
  for (const [own, entries] of groupBy(unmatched, ({ other }) => other)) {
    const { kind, name } = entries[0]!
    const datacenter = cluster.datacenters.find(candidate => candidate.name === own)
    const inMaps = listMapSpans(cluster, name)
    // Beside a map of dc2, the name dc1 was chosen.
    const isShipped = kind === 'alias' && own === shippedName && !/^dc\d/.test(name)
    if (!datacenter || !inMaps[0] || (kind === 'alias' && !isShipped)) continue
    const { nodes } = datacenter
    const inNode = findFactSpan(nodes[0]!.location.datacenter) ?? datacenter.span
    const isOutvoted = inMaps.length + countClients(cluster, name) > nodes.length + countClients(cluster, own)
    const blamesNode = nodes[0]!.location.source !== 'simple-snitch' && (isShipped || isOutvoted)
    yield {
      span: blamesNode ? inNode : inMaps[0],
      headline: isShipped
        ? text`[Node|Nodes] ${nodes} [has|have] the shipped datacenter name ${own}, which no replication map uses`
        : text`The replication map has datacenter "${name}", but [node|nodes] ${nodes} [is|are] in "${own}"`,
      detail: text`Cassandra compares names exactly, and the maps put replicas in ${entries.map(entry => entry.name)} but none in ${own}.`,
      help: ifDeployed(
        'Use the name that `nodetool status` shows for that datacenter in both files',
        'Use one name for that datacenter in both files',
      ),
      related: [{ span: blamesNode ? inMaps[0] : inNode, message: 'the other name' }],
      entities: [datacenter],
      relatedEntities: nodes,
    }
  }
}

const listMapSpans = ({ keyspaces }: Cluster, name: string): readonly Span[] =>
  keyspaces
    .flatMap(({ replication }) => (replication.kind === 'network-topology' ? replication.factors : []))
    .flatMap(({ datacenter }) => (datacenter.value === name ? datacenter.span : []))

const countClients = ({ clients }: Cluster, name: string): number =>
  clients.filter(({ profiles }) => knownValue(profiles[0].loadBalancing.localDatacenter) === name).length
