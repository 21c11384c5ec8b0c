/**
 * Promises about who reaches whom. Routes never change after a loss, so a pair is cut by each single thing that its way
 * runs over.
 */

import { nodesTalk } from '../analysis/network/reach-after-loss.ts'
import {
  type Chain,
  type Loss,
  lossOf,
  type Network,
  nothingLost,
  route,
  tunnelKey,
  tunnelName,
  tunnelsOfChain,
} from '../analysis/network/reachability.ts'
import { wayBetween } from '../analysis/network/routes.ts'
import type { ClusterShape } from '../analysis/ring/cluster-shape.ts'
import { type Cluster, isComplete } from '../model/cluster/cluster.ts'
import type { AssertedEnd, AssertedUnit, Reach } from '../model/project-config/assertion.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { type AssertionVerdict, holds, lossUnit, missingOf, undecidable } from './things-of-a-promise.ts'

interface Mesh {
  readonly shape: ClusterShape
  readonly network: Network
}

/** Two nodes by index. */
type Pair = readonly [number, number]

export function judgeReach(cluster: Cluster, promise: Reach): AssertionVerdict {
  const projection = projectCluster(cluster)
  const { shape, network } = projection
  const { any, named } = promise.loss
  const units = any.map(({ unit }) => unit)
  if (!network) {
    const overTheMesh = units.length === 0 || units.some(unit => unit === 'tunnel' || unit === 'gateway')
    return overTheMesh ? undecidable('no WireGuard file of the cluster is here') : holds
  }
  const things = named.map(({ unit, name }) => lossUnit(unit, name.value))
  const { loss } = lossOf(shape, network, things)
  for (const pair of pairsOf(shape, promise)) {
    if (pair.some(node => loss.hosts.has(node))) continue
    const broken = brokenPair({ shape, network }, pair, loss, units)
    if (broken) return broken
  }
  if (!isComplete(cluster)) return undecidable(missingOf(cluster, projection, 'node'))
  return projection.networkIsKnown ? holds : undecidable(network.assuming[0]!)
}

function* pairsOf(shape: ClusterShape, { from, to }: Reach): Generator<Pair> {
  // "every datacenter reaches every other": pairs within one datacenter are not asked for.
  const apart = isDatacenter(shape, from) && isDatacenter(shape, to)
  const ends = nodesOf(shape, to)
  for (const a of nodesOf(shape, from))
    for (const b of ends) if (a !== b && !(apart && shape.datacenterOf[a] === shape.datacenterOf[b])) yield [a, b]
}

function isDatacenter(shape: ClusterShape, end: AssertedEnd): boolean {
  if (end.kind === 'every' || end.unit !== undefined) return end.unit === 'datacenter'
  return shape.datacenters.includes(end.name.value)
}

function nodesOf(shape: ClusterShape, end: AssertedEnd): readonly number[] {
  const all = shape.nodes.map((_, i) => i)
  if (end.kind === 'every') return all
  const datacenter = shape.datacenters.indexOf(end.name.value)
  if (end.unit !== 'node' && datacenter >= 0) return all.filter(i => shape.datacenterOf[i] === datacenter)
  return all.filter(i => shape.nodes[i]!.name === end.name.value)
}

/** Why a pair does not talk after a loss, or after that and one more thing of these kinds. */
function brokenPair(
  mesh: Mesh,
  [a, b]: Pair,
  loss: Loss,
  units: readonly AssertedUnit[],
): AssertionVerdict | undefined {
  const { shape } = mesh
  const [from, to] = [shape.nodes[a]!, shape.nodes[b]!]
  const pair = `${from.name} in ${from.datacenter} does not reach ${to.name} in ${to.datacenter}`
  const datacenters = [from.datacenter, to.datacenter]
  if (!nodesTalk(mesh, loss, a, b)) {
    const atRest = !nodesTalk(mesh, nothingLost, a, b)
    const because = `${pair}${atRest ? ', with nothing lost' : ''}`
    return { kind: 'failed', size: atRest ? 0 : 1, because, datacenters }
  }
  for (const unit of units) {
    const cutter = cutterOf(mesh, unit, [a, b]) ?? cutterOf(mesh, unit, [b, a])
    if (cutter === undefined) continue
    const kind = unit === 'gateway' || unit === 'node' ? '' : `${unit} `
    return { kind: 'failed', size: 1, because: `${pair} without ${kind}${cutter}`, datacenters }
  }
  return undefined
}

/** One thing of a kind, not holding either node, whose loss cuts the way; undefined when there is none. */
function cutterOf({ shape, network }: Mesh, unit: AssertedUnit, [from, to]: Pair): string | undefined {
  const way = wayBetween(network.routes, from, to)
  const nameOfTunnel = (key: number) => tunnelName(network.hosts, key)
  if (way === route.tunnel && unit === 'tunnel') return nameOfTunnel(tunnelKey(network.hosts.length, from, to))
  const chain = way < 0 ? undefined : network.chains[way]
  if (!chain) return undefined
  if (unit === 'tunnel') return tunnelsOfChain(network, chain, from, to).map(nameOfTunnel)[0]
  if (unit === 'gateway') return chain.via.map(host => network.hosts[host]!)[0]
  return onTheWay(shape, unit, chain, [from, to])
}

/** A node between two others, or its rack or datacenter where neither end is in it. */
function onTheWay(shape: ClusterShape, unit: AssertedUnit, { via }: Chain, pair: Pair): string | undefined {
  const ends = pair.map(node => shape.nodes[node]!)
  for (const host of via) {
    const node = shape.nodes[host]
    if (!node) continue
    const { name, datacenter, rack } = node
    if (unit === 'node') return name
    if (unit === 'datacenter' && ends.every(end => end.datacenter !== datacenter)) return datacenter
    if (unit === 'rack' && ends.every(end => end.datacenter !== datacenter || end.rack !== rack))
      return `${datacenter}/${rack}`
  }
  return undefined
}
