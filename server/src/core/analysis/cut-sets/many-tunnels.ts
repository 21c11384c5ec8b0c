/**
 * Fatal sets of tunnels where every coordinator has tunnels of its own: too many to search for, but they add up. Each
 * coordinator that is no replica must lose its own; the replicas of the datacenter share those among themselves.
 */

import { getTunnelEnds, routeKind } from '../network/reachability.ts'
import { getRoute } from '../network/routes.ts'
import { type SearchBudget, searchCutSets } from './fatal-path-search.ts'
import {
  buildIsolatedCoordinator,
  listDecidingNodes,
  type PathQuery,
  type PatternReplica,
  resolveReplicaThresholds,
} from './path-coordinators.ts'
import { listReplicaThresholds } from './unit-rows.ts'

/** So many are the fewest; or it takes at least so many; or no loss of tunnels is enough. */
export type TunnelCutSize = { readonly size: number } | { readonly atLeast: number } | 'never'

/** Tunnels that are searched for one coordinator, or for the replicas among themselves. */
const maxSearchDepth = 12

/** How many tunnels must be lost until no coordinator of the client's datacenter serves one replica set. */
export function computeTunnelCutSize(
  query: PathQuery,
  replicas: readonly PatternReplica[],
  budget: SearchBudget,
): TunnelCutSize {
  const { topology, clientDatacenter, requirements } = query
  const cutSize = sumOverCoordinators(query, replicas, budget)
  if (!requirements.some(({ kind }) => kind === 'batchlog')) return cutSize
  const failsWhenIsolated = listReplicaThresholds(requirements).some(
    ({ datacenter, needed }) => datacenter === clientDatacenter && typeof needed === 'number' && needed > 1,
  )
  // A node that no other of its datacenter reaches has no place for the batchlog. That takes a tunnel to each of them.
  const isolationCost = topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!.length - 1
  if (cutSize === 'never') return { atLeast: isolationCost }
  if ('atLeast' in cutSize) return { atLeast: Math.min(cutSize.atLeast, isolationCost) }
  return failsWhenIsolated || cutSize.size <= isolationCost ? cutSize : { atLeast: isolationCost }
}

function sumOverCoordinators(
  query: PathQuery,
  replicas: readonly PatternReplica[],
  budget: SearchBudget,
): TunnelCutSize {
  const { classes } = query
  const replicaNodes = new Set(replicas.map(({ node }) => node))
  const nodes = listDecidingNodes(query, replicaNodes)
  const deciding = new Set(nodes)
  const groups = [{ nodes: nodes.filter(node => replicaNodes.has(node)), multiplicity: 1 }]
  for (const classId of new Set(nodes.map(node => classes.classByNode[node]!))) {
    const nonReplicas = classes.members[classId]!.filter(node => !replicaNodes.has(node) && deciding.has(node))
    if (nonReplicas.length > 0) groups.push({ nodes: [nonReplicas[0]!], multiplicity: nonReplicas.length })
  }
  let size = 0
  for (const group of groups) {
    if (group.nodes.length === 0) continue
    const cost =
      computeDirectCutSize(query, replicas, group.nodes) ?? searchGroupCutSize(query, replicas, group.nodes, budget)
    if (cost === 'never' || 'atLeast' in cost) return cost
    size += cost.size * group.multiplicity
  }
  return { size }
}

/** By searching, where no tunnel on the way serves a coordinator outside of the group. */
function searchGroupCutSize(
  query: PathQuery,
  replicas: readonly PatternReplica[],
  group: readonly number[],
  budget: SearchBudget,
): TunnelCutSize {
  const hostCount = query.classes.network.hosts.length
  const coordinators = group.map(node => buildIsolatedCoordinator(query, node, [replicas]))
  const isPrivate = (tunnel: number) => getTunnelEnds(hostCount, tunnel).some(end => group.includes(end))
  if (!coordinators.every(({ thresholds }) => thresholds.every(threshold => threshold.paths.flat().every(isPrivate))))
    return { atLeast: 1 }
  const result = searchCutSets(coordinators, maxSearchDepth, budget)
  if (result.kind === 'never') return 'never'
  return result.kind === 'found' ? { size: result.size } : { atLeast: result.atLeast }
}

/**
 * Where every way to a replica is one tunnel: a coordinator outside of a scope loses a tunnel for each copy too many;
 * those within share the tunnels between them. Undefined where some way is another.
 */
function computeDirectCutSize(
  query: PathQuery,
  replicas: readonly PatternReplica[],
  group: readonly number[],
): TunnelCutSize | undefined {
  const { classes } = query
  const { routes } = classes.network
  const isTunnel = (a: number, b: number) =>
    a === b || (getRoute(routes, a, b) === routeKind.tunnel && getRoute(routes, b, a) === routeKind.tunnel)
  if (!group.every(a => replicas.every(({ node }) => isTunnel(a, node)))) return undefined
  let outsideCut = Number.POSITIVE_INFINITY
  let insideCut = Number.POSITIVE_INFINITY
  for (const threshold of resolveReplicaThresholds(query, replicas)) {
    const cut = threshold.nodes.length - threshold.needed + 1
    if (cut <= 0) return { size: 0 }
    const insideCount = group.filter(node => threshold.nodes.includes(node)).length
    if (insideCount === 0) outsideCut = Math.min(outsideCut, cut)
    else if (insideCount < group.length) return undefined
    // Its own copy is never cut off.
    else if (threshold.needed > 1) insideCut = Math.min(insideCut, cut)
  }
  return findCheapestSplit(group.length, insideCut, outsideCut)
}

/** Some of the nodes come short of copies that they are among, and share tunnels; the others of copies elsewhere. */
function findCheapestSplit(nodeCount: number, insideCut: number, outsideCut: number): TunnelCutSize {
  let minSize = Number.POSITIVE_INFINITY
  for (let sharing = 0; sharing <= nodeCount; sharing++) {
    const sharedCost = sharing === 0 ? 0 : countSharedTunnels(sharing, insideCut)
    const separateCost = sharing === nodeCount ? 0 : (nodeCount - sharing) * outsideCut
    minSize = Math.min(minSize, sharedCost + separateCost)
  }
  return minSize === Number.POSITIVE_INFINITY ? 'never' : { size: minSize }
}

/** The fewest tunnels such that each of `nodes` loses `cut`, when those between them count for both ends. */
function countSharedTunnels(nodeCount: number, cut: number): number {
  const pairCount = (nodeCount * (nodeCount - 1)) / 2
  return cut >= nodeCount - 1 ? pairCount + nodeCount * (cut - nodeCount + 1) : Math.ceil((nodeCount * cut) / 2)
}
