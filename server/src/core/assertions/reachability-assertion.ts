/**
 * Evaluates assertions that nodes or datacenters can reach each other. Routes are static and do not change after a
 * failure, so any single unit on the route between two nodes disconnects them.
 */

import { listDoubtedClusters } from '../analysis/failure/simulated-cluster.ts'
import { canNodesCommunicate } from '../analysis/network/coordinator-groups.ts'
import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import type { RouteDoubt } from '../analysis/network/reachability.ts'
import {
  type Failure,
  formatTunnelName,
  type GatewayChain,
  getTunnelId,
  listGatewayChainTunnels,
  type NetworkModel,
  noFailure,
  resolveFailureUnits,
  routeCodes,
} from '../analysis/network/reachability.ts'
import { getRouteBetweenNodes } from '../analysis/network/route-table.ts'
import type { ClusterTopology } from '../analysis/ring/cluster-topology.ts'
import { joinSentences } from '../format/message-template.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import type { AssertedReachabilitySide, ReachabilityAssertion } from '../project-config/assertion.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { fixRouteDoubt, routeDoubtCauses } from '../simulation/wording/network-messages.ts'
import { toFailureUnit } from '../simulation/wording/unit-names.ts'
import {
  type AssertionResult,
  createUndecidedResult,
  describeMissingTopology,
  passedAssertionResult,
} from './assertion-result.ts'

interface ClusterNetwork {
  readonly topology: ClusterTopology
  readonly network: NetworkModel
}

/** Two node indexes. */
type NodePair = readonly [number, number]

export function evaluateReachabilityAssertion(cluster: Cluster, assertion: ReachabilityAssertion): AssertionResult {
  const projection = getClusterAnalysisInput(cluster)
  const { topology, network } = projection
  const { any, named } = assertion.failure
  const units = any.map(({ unit }) => unit)
  if ([...any, ...named].some(({ unit }) => unit === 'link' || unit === 'zone'))
    return createUndecidedResult('links and zones are checked only by `survives`')
  if (!network) {
    const dependsOnMesh = units.length === 0 || units.some(isMeshKind)
    return dependsOnMesh
      ? createUndecidedResult('no WireGuard files were found for the cluster')
      : passedAssertionResult
  }

  const namedUnits = named.map(({ unit, name }) => toFailureUnit(unit, name.value))
  const { failure } = resolveFailureUnits(topology, network, namedUnits)

  let doubt: RouteDoubt['kind'] | undefined
  for (const pair of listNodePairs(topology, assertion)) {
    if (pair.some(node => failure.hosts.has(node))) continue
    doubt ??= listDoubtedClusters(projection.simulated).find(
      ({ cluster }) => !canNodesCommunicate(cluster, failure, ...pair),
    )?.kind
    const result = evaluatePair({ topology, network }, pair, failure, units)
    if (result) return result
  }

  if (doubt) return createUndecidedResult(`packets ${routeDoubtCauses[doubt]}`, fixRouteDoubt[doubt])
  if (!isClusterComplete(cluster)) return createUndecidedResult(describeMissingTopology(cluster, projection, 'node'))
  if (projection.isNetworkKnown) return passedAssertionResult
  // The assumption is a whole sentence, and the caller adds the final period.
  return createUndecidedResult(
    joinSentences('the network is only partly known.', network.assumptions[0]).replace(/\.$/, ''),
  )
}

function* listNodePairs(
  topology: ClusterTopology,
  { clientDatacenters, to }: ReachabilityAssertion,
): Generator<NodePair> {
  // For "every datacenter reaches every other", pairs within one datacenter are not checked.
  const isCrossDatacenter = isDatacenter(topology, clientDatacenters) && isDatacenter(topology, to)
  const targets = resolveNodes(topology, to)
  for (const a of resolveNodes(topology, clientDatacenters))
    for (const b of targets)
      if (a !== b && !(isCrossDatacenter && topology.datacenterByNode[a] === topology.datacenterByNode[b])) yield [a, b]
}

function isDatacenter(topology: ClusterTopology, end: AssertedReachabilitySide): boolean {
  if (end.kind === 'every' || end.unit !== undefined) return end.unit === 'datacenter'
  return topology.datacenters.includes(end.name.value)
}

function resolveNodes(topology: ClusterTopology, end: AssertedReachabilitySide): readonly number[] {
  const indexes = topology.nodes.map((_, i) => i)
  if (end.kind === 'every') return indexes
  const datacenter = topology.datacenters.indexOf(end.name.value)
  if (end.unit !== 'node' && datacenter >= 0) return indexes.filter(i => topology.datacenterByNode[i] === datacenter)
  return indexes.filter(i => topology.nodes[i]!.name === end.name.value)
}

/**
 * Returns a failed result if two nodes cannot communicate during `failure`, or during `failure` plus one more unit of
 * the given kinds.
 */
function evaluatePair(
  mesh: ClusterNetwork,
  [a, b]: NodePair,
  failure: Failure,
  units: readonly FailureKind[],
): AssertionResult | undefined {
  const { topology } = mesh
  const [from, to] = [topology.nodes[a]!, topology.nodes[b]!]
  const problem = `node ${from.name} in ${from.datacenter} cannot reach node ${to.name} in ${to.datacenter}`
  const datacenters = [from.datacenter, to.datacenter]
  if (!canNodesCommunicate(mesh, failure, a, b)) {
    const alreadyFails = !canNodesCommunicate(mesh, noFailure, a, b)
    const reason = `${problem}${alreadyFails ? ', even with all nodes and tunnels up' : ''}`
    return { kind: 'failed', size: alreadyFails ? 0 : 1, reason, datacenters }
  }
  for (const unit of units) {
    const unitName = findDisconnectingUnit(mesh, unit, [a, b]) ?? findDisconnectingUnit(mesh, unit, [b, a])
    if (unitName === undefined) continue
    return { kind: 'failed', size: 1, reason: `${problem} while ${unit} ${unitName} is down`, datacenters }
  }
  return undefined
}

/**
 * Finds a unit of the given kind whose failure cuts the route between two nodes. The unit contains neither of the two
 * nodes.
 */
function findDisconnectingUnit(
  { topology, network }: ClusterNetwork,
  unit: FailureKind,
  [from, to]: NodePair,
): string | undefined {
  const routeId = getRouteBetweenNodes(network.routes, from, to)
  const formatTunnel = (key: number) => formatTunnelName(network.hosts, key)
  if (routeId === routeCodes.tunnel && unit === 'tunnel')
    return formatTunnel(getTunnelId(network.hosts.length, from, to))
  const chain = routeId < 0 ? undefined : network.chains[routeId]
  if (!chain) return undefined
  if (unit === 'tunnel') return listGatewayChainTunnels(network, chain, from, to).map(formatTunnel)[0]
  if (unit === 'gateway') return chain.via.map(host => network.hosts[host]!)[0]
  return findTransitUnit(topology, unit, chain, [from, to])
}

/**
 * Finds a node that forwards traffic between two nodes, or its rack or datacenter if that contains neither of the two.
 */
function findTransitUnit(
  topology: ClusterTopology,
  unit: FailureKind,
  { via }: GatewayChain,
  pair: NodePair,
): string | undefined {
  const ends = pair.map(node => topology.nodes[node]!)
  for (const host of via) {
    const node = topology.nodes[host]
    if (!node) continue
    const { name, datacenter, rack } = node
    if (unit === 'node') return name
    if (unit === 'datacenter' && ends.every(end => end.datacenter !== datacenter)) return datacenter
    if (unit === 'rack' && ends.every(end => end.datacenter !== datacenter || end.rack !== rack))
      return `${datacenter}/${rack}`
  }
  return undefined
}
