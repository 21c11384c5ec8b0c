/** The fix for SimpleSnitch on nodes whose cassandra-rackdc.properties already says where they belong. */

import type { Cluster } from '../../model/cluster/cluster.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { getSpanKey, getSpanText } from '../../source/span.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import type { Fix } from '../rule.ts'

const snitch = 'GossipingPropertyFileSnitch'

/** Lists the datacenters that replication maps, clients and workloads name. */
export const listUsedDatacenters = ({ keyspaces, clients, config }: Cluster): readonly string[] => [
  ...keyspaces.flatMap(listMapDatacenters),
  ...clients.flatMap(({ profiles }) =>
    profiles.flatMap(({ loadBalancing }) => knownValue(loadBalancing.localDatacenter) ?? []),
  ),
  ...config.workloads.flatMap(workload => workload.clients),
]

export function offerGossipingSnitch(cluster: Cluster, nodes: readonly Node[]): readonly Fix[] {
  const intended = nodes.map(findIntendedDatacenter)
  const spans = nodes.flatMap(node => findFactSpan(node.snitch) ?? [])
  const isWritten = spans.length === nodes.length && spans.every(span => getSpanText(span).includes('SimpleSnitch'))
  if (nodes.length === 0 || !isWritten || intended.includes(undefined)) return []

  // If the other files use datacenter1, or none of these names, the rack files may be what is wrong.
  const used = listUsedDatacenters(cluster)
  const names = new Set(intended)
  if (used.includes('datacenter1') && !names.has('datacenter1')) return []
  if (used.length > 0 && !used.some(name => names.has(name))) return []

  const distinct = new Map(spans.map(span => [getSpanKey(span), span]))
  const edits = [...distinct.values()].map(span => ({
    span,
    newText: getSpanText(span).replace('SimpleSnitch', snitch),
  }))
  return [{ title: `Set endpoint_snitch to ${snitch}`, safe: false, edits }]
}

/** Returns undefined if the node could not start with the file, or if only an image has chosen the name. */
function findIntendedDatacenter({ rackdc }: Node): string | undefined {
  const [dc, rack] = ['dc', 'rack'].map(key => findPropertyEntry(rackdc, key))
  return dc && rack && !dc.placeholder && !isDeploymentDefault(dc.valueSpan) ? dc.value.trim() : undefined
}
