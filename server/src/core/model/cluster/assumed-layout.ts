/**
 * Completes a cluster for an answer, even if no script says how many nodes it needs. Rules never see these nodes,
 * because nothing in the files asks for them.
 */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { MapReplicas } from '../keyspace/map-replicas.ts'
import type { Node } from '../node/node.ts'
import { findTokenAllocationRf } from '../node/token-allocation-rf.ts'
import { type Cluster, hasKnownNodes, unnamedDatacenter } from './cluster.ts'
import { canSimulate, completeCluster, growCluster, nameAssumedNodes, needsAssumedNodes } from './complete-cluster.ts'
import { listMistakenSeeds, listSeedsWithoutFiles } from './unknown-seeds.ts'

/** The RF that is usually assumed without a schema. */
export const assumedFactor = 3

/** A lower RF that the nodes allocate their tokens for is a sign of the real one. */
export const getAssumedFactor = (nodes: readonly Node[]): number =>
  Math.min(assumedFactor, ...nodes.flatMap(node => findTokenAllocationRf(node) || []))

/** Checks whether nodes are missing for the assumed RF, and no keyspace says how many. */
export const lacksLayout = (cluster: Cluster): boolean =>
  hasKnownNodes(cluster) &&
  cluster.keyspaces.every(({ isSystem }) => isSystem) &&
  (cluster.nodes.length < assumedFactor || cluster.datacenters.some(({ nodes }) => nodes.length < assumedFactor)) &&
  needsAssumedNodes(cluster)

/** Without a schema, each datacenter gets the nodes for the assumed RF. */
export const completeLayout: (cluster: Cluster) => Cluster = memoize(cluster => {
  if (!lacksLayout(cluster)) return nameSeeds(cluster, completeCluster(cluster))

  const places = cluster.datacenters.length > 0 ? cluster.datacenters : [{ ...cluster, name: unnamedDatacenter }]
  return growLayout(cluster, new Map(places.map(({ name, nodes }) => [name, getAssumedFactor(nodes)])))
})

/** `sizes` are those of a replication that is being tried. */
export const growLayout = (cluster: Cluster, sizes: MapReplicas): Cluster =>
  nameSeeds(cluster, growCluster(completeCluster(cluster), sizes))

export const listAnsweredClusters = ({ clusters }: { readonly clusters: readonly Cluster[] }): readonly Cluster[] =>
  clusters.filter(canSimulate).map(completeLayout)

const getNetwork = (address: string): string => address.replace(/[.:][^.:]*$/, '')

/**
 * The seeds are all that the files of one host show of the others, so the assumed nodes get their addresses. In a
 * mesh, they are hosts with routes instead.
 */
function nameSeeds(given: Cluster, completed: Cluster): Cluster {
  const [node, second] = given.nodes
  const isAlone = node && !second && !given.mesh && !given.stated?.sizes.size
  if (!isAlone || completed === given || given.keyspaces.some(({ isSystem, stated }) => !isSystem && !stated))
    return completed

  const seeds = listSeedsWithoutFiles(given).filter(seed => !listMistakenSeeds(given).has(seed))
  if (seeds.length === 0) return completed

  // Only the drawing rests on this guess: the datacenter of such a node stays unknown.
  const home = completed.datacenters.find(({ nodes }) => nodes.includes(node))?.name
  const places = unique([home, ...completed.datacenters.map(({ name }) => name)])
  const networks = unique([node.knownAddresses[0] ?? seeds[0]!, ...seeds].map(getNetwork))
  return nameAssumedNodes(completed, seeds, [], seed => places[networks.indexOf(getNetwork(seed)) % places.length])
}
