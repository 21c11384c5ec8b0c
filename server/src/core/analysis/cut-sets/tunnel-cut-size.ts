/**
 * Size of the minimal tunnel cut sets when every coordinator has its own tunnels.
 *
 * These sets are too large to search for, but their size is a sum. Each coordinator that is not a replica must lose its
 * own tunnels. The replicas in the client's datacenter share the tunnels between them, so they are counted as one
 * group.
 */

import { getTunnelEnds, routeCodes } from '../network/reachability.ts'
import { getRouteBetweenNodes } from '../network/route-table.ts'
import { type CutSetSearchBudget, searchCutSets } from './cut-set-search.ts'
import { listReplicaThresholds } from './failure-units.ts'
import {
  buildIsolatedCutSetCoordinator,
  type CutSetPatternReplica,
  listDecidingCoordinators,
  type NetworkCutSetQuery,
  resolveReplicaThresholds,
} from './path-coordinators.ts'

/** The exact minimum number of tunnels, a lower bound, or `never` if no tunnel failure breaks the request. */
export type TunnelCutSize = { readonly size: number } | { readonly atLeast: number } | 'never'

/** The largest cut set that is searched for one coordinator, or for the group of replicas. */
const maxSearchDepth = 12

/** Counts the tunnels that must fail until no coordinator in the client's datacenter can serve one replica set. */
export function computeTunnelCutSize(
  query: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
  budget: CutSetSearchBudget,
): TunnelCutSize {
  const { topology, clientDatacenter, requirements } = query
  const cutSize = sumOverCoordinators(query, replicas, budget)
  if (!requirements.some(({ kind }) => kind === 'batchlog')) return cutSize
  const failsWhenIsolated = listReplicaThresholds(requirements).some(
    ({ datacenter, needed }) => datacenter === clientDatacenter && typeof needed === 'number' && needed > 1,
  )
  // A node that reaches no other node in its datacenter cannot store the batchlog. That takes one tunnel per other
  // node.
  const isolationCost = topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!.length - 1
  if (cutSize === 'never') return { atLeast: isolationCost }
  if ('atLeast' in cutSize) return { atLeast: Math.min(cutSize.atLeast, isolationCost) }
  return failsWhenIsolated || cutSize.size <= isolationCost ? cutSize : { atLeast: isolationCost }
}

function sumOverCoordinators(
  query: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
  budget: CutSetSearchBudget,
): TunnelCutSize {
  const { classes } = query
  const replicaNodes = new Set(replicas.map(({ node }) => node))
  const nodes = listDecidingCoordinators(query, replicaNodes)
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

/**
 * Searches for the group's cut size. Only applies if no tunnel on its paths is shared with a coordinator outside the
 * group.
 */
function searchGroupCutSize(
  query: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
  group: readonly number[],
  budget: CutSetSearchBudget,
): TunnelCutSize {
  const hostCount = query.classes.network.hosts.length
  const coordinators = group.map(node => buildIsolatedCutSetCoordinator(query, node, [replicas]))
  const isPrivate = (tunnel: number) => getTunnelEnds(hostCount, tunnel).some(end => group.includes(end))
  if (!coordinators.every(({ thresholds }) => thresholds.every(threshold => threshold.paths.flat().every(isPrivate))))
    return { atLeast: 1 }
  const result = searchCutSets(coordinators, maxSearchDepth, budget)
  if (result.kind === 'never') return 'never'
  return result.kind === 'found' ? { size: result.size } : { atLeast: result.atLeast }
}

/**
 * Computes the group's cut size if every route to a replica is a single tunnel, and returns undefined otherwise. A
 * coordinator that is not among a threshold's replicas loses one tunnel per replica that must be cut off. Coordinators
 * that are among them share the tunnels between them.
 */
function computeDirectCutSize(
  query: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
  group: readonly number[],
): TunnelCutSize | undefined {
  const { classes } = query
  const { routes } = classes.network
  const isTunnel = (a: number, b: number) =>
    a === b ||
    (getRouteBetweenNodes(routes, a, b) === routeCodes.tunnel &&
      getRouteBetweenNodes(routes, b, a) === routeCodes.tunnel)
  if (!group.every(a => replicas.every(({ node }) => isTunnel(a, node)))) return undefined
  let outsideCut = Number.POSITIVE_INFINITY
  let insideCut = Number.POSITIVE_INFINITY
  for (const threshold of resolveReplicaThresholds(query, replicas)) {
    const cut = threshold.nodes.length - threshold.needed + 1
    if (cut <= 0) return { size: 0 }
    const insideCount = group.filter(node => threshold.nodes.includes(node)).length
    if (insideCount === 0) outsideCut = Math.min(outsideCut, cut)
    else if (insideCount < group.length) return undefined
    // A coordinator is never cut off from its own replica.
    else if (threshold.needed > 1) insideCut = Math.min(insideCut, cut)
  }
  return findCheapestSplit(group.length, insideCut, outsideCut)
}

/**
 * Finds the cheapest way to split the nodes in two. Some miss a threshold whose replicas they are among, and share
 * tunnels. The rest miss a threshold on other replicas.
 */
function findCheapestSplit(nodeCount: number, insideCut: number, outsideCut: number): TunnelCutSize {
  let minSize = Number.POSITIVE_INFINITY
  for (let sharing = 0; sharing <= nodeCount; sharing++) {
    const sharedCost = sharing === 0 ? 0 : countSharedTunnels(sharing, insideCut)
    const separateCost = sharing === nodeCount ? 0 : (nodeCount - sharing) * outsideCut
    minSize = Math.min(minSize, sharedCost + separateCost)
  }
  return minSize === Number.POSITIVE_INFINITY ? 'never' : { size: minSize }
}

/**
 * Returns the minimum number of tunnels that cuts `cut` tunnels of every node. A tunnel between two of the nodes counts
 * for both.
 */
function countSharedTunnels(nodeCount: number, cut: number): number {
  const pairCount = (nodeCount * (nodeCount - 1)) / 2
  return cut >= nodeCount - 1 ? pairCount + nodeCount * (cut - nodeCount + 1) : Math.ceil((nodeCount * cut) / 2)
}
