/** How much data each node holds, and how large its data volume is. */

import { sum } from '../collections/lists.ts'
import type { Cluster, Datacenter } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { getRunningCluster } from '../model/observed/running-cluster.ts'
import { listStorageLocations } from './deployment/storage-changes.ts'

/** Bytes by node name. A node is missing if its load is unknown. */
export type NodeLoads = ReadonlyMap<string, number>

export const findObservedLoad = ({ observed }: Node): number | undefined =>
  observed?.views.find(({ record }) => record.loadBytes !== undefined)?.record.loadBytes

/** Takes a node's own load in saved output, or the mean of its datacenter there, or `load` of foretell.yaml. */
export function collectNodeLoads(cluster: Cluster): NodeLoads {
  const loads = new Map<string, number>()
  for (const { name, nodes, config } of cluster.datacenters) {
    const running = getRunningCluster(cluster).datacenters.find(other => other.name === name)
    const observed = running?.nodes.flatMap(node => findObservedLoad(node) ?? []) ?? []
    const typical = observed.length > 0 ? sum(observed) / observed.length : config?.loadBytes
    for (const node of nodes) {
      const load = findObservedLoad(node) ?? typical
      if (load !== undefined) loads.set(node.name, load)
    }
  }
  return loads
}

/** A claim that is smaller than the load is not the size of the volume, which was expanded or has no limit. */
export function findDiskBytes(node: Node, datacenter: Datacenter, load: number): number | undefined {
  const declared = node.config.diskBytes ?? datacenter.config?.diskBytes
  if (declared !== undefined) return declared
  const claimed = findClaimedBytes(node)
  return claimed !== undefined && claimed >= load ? claimed : undefined
}

function findClaimedBytes(node: Node): number | undefined {
  const operator = node.deployed?.operator
  if (operator) return operator.dataClaim.get('resources.requests.storage')?.bytes
  const locations = listStorageLocations(node, 'data_file_directories')
  const sizes = [...new Map(locations.map(({ volume }) => [volume?.name, volume?.claimedBytes])).values()]
  return sizes.length > 0 && sizes.every(size => size !== undefined) ? sum(sizes) : undefined
}
