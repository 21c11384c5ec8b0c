/** Lists the nodes of a map. The panel and its hosts share this file, so it imports only types. */
import type { ClusterMap, ClusterMapDatacenter, ClusterMapNode } from './cluster-map.ts'

export const listMapDatacenterNodes = ({ racks }: ClusterMapDatacenter): readonly ClusterMapNode[] =>
  racks.flatMap(({ nodes }) => nodes)

export const listMapNodes = ({ sites: datacenters }: ClusterMap): readonly ClusterMapNode[] =>
  datacenters.flatMap(listMapDatacenterNodes)
