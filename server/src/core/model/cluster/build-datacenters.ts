/** Groups the nodes of a cluster into datacenters and racks. */

import { addToGroup } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import type { DatacenterName, RackName } from '../names.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { Cluster, Datacenter, Rack } from './cluster.ts'

export function buildDatacenters(
  cluster: Cluster,
  locate = (node: Node): DatacenterName | undefined => getNodeDatacenter(node),
): Datacenter[] {
  const byName = new Map<DatacenterName, Node[]>()
  for (const node of cluster.nodes) {
    const name = locate(node)
    if (name === undefined) continue
    addToGroup(byName, name, node)
  }
  return [...byName].map(([name, nodes]) => {
    const firstFact = nodes[0]!.location.datacenter
    const racks: Rack[] = []
    const datacenter: Datacenter = {
      kind: 'datacenter',
      name,
      cluster,
      nodes,
      racks,
      config: cluster.config.datacenters.get(name),
      span: (firstFact.kind === 'known' && firstFact.span) || nodes[0]!.span,
    }
    for (const rack of buildRacks(datacenter)) racks.push(rack)
    return datacenter
  })
}

function buildRacks(datacenter: Datacenter): Rack[] {
  const racks = new Map<RackName, Node[]>()
  for (const node of datacenter.nodes) {
    const rack = knownValue(node.location.rack)
    if (rack === undefined) continue
    addToGroup(racks, rack, node)
  }
  return [...racks].map(([name, members]) => ({ kind: 'rack', datacenter, name, nodes: members }))
}
