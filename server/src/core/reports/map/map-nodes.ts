/** Lists and names the nodes of a map. The panel and its hosts share this file, so it imports nothing of the model. */
import { shortenHostNames } from '../../format/node-labels.ts'
import type { ClusterMap, ClusterMapDatacenter, ClusterMapNode } from './cluster-map.ts'

export const listMapDatacenterNodes = ({ racks }: ClusterMapDatacenter): readonly ClusterMapNode[] =>
  racks.flatMap(({ nodes }) => nodes)

export const listMapNodes = ({ sites: datacenters }: ClusterMap): readonly ClusterMapNode[] =>
  datacenters.flatMap(listMapDatacenterNodes)

/** Returns a function that gives a node or gateway of the map the name that it has in a headline. */
export function createHostNamer(map: ClusterMap): (host: string) => string {
  const nodes = listMapNodes(map).map(({ name }) => name)
  const gateways = map.sites.flatMap(datacenter => datacenter.gateways)
  const short = new Map([...shortenHostNames(gateways), ...shortenHostNames(nodes)])
  return host => short.get(host) ?? host
}
