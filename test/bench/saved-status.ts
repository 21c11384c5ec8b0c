/** The most common real input: a pasted `nodetool status` and `describecluster`, which show no tokens. */
import { formatDescribeCluster, formatStatus, type RunningNode } from '../support/saved-outputs.ts'

/**
 * Two datacenters with 16 tokens per node. There are more racks than replicas by default, so that the tokens decide
 * what the failure of a rack does.
 */
export function generateSavedStatus(nodeCount: number, rackCount = 5): string {
  const half = nodeCount / 2
  const nodes = Array.from({ length: nodeCount }, (_, i): RunningNode => {
    const [datacenter, index] = [Math.floor(i / half) + 1, i % half]
    return {
      address: `10.${datacenter}.${index >> 7}.${(index & 127) + 1}`,
      datacenter: `dc${datacenter}`,
      rack: `r${(index % rackCount) + 1}`,
      state: 'UN',
      tokens: new Array<bigint>(16).fill(0n),
      hostId: `00000000-0000-4000-8000-${String(i).padStart(12, '0')}`,
    }
  })
  const keyspaces = { system_auth: 'dc1=3, dc2=3', shop: 'dc1=3, dc2=3', carts: 'dc1=2, dc2=2', logs: 'dc1=3, dc2=1' }
  return formatStatus(nodes) + formatDescribeCluster(nodes, keyspaces)
}
