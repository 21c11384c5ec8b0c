/**
 * Builds the input of the cut set search: the ways in which a request for one replica set can fail for good, on any
 * live coordinator and with any replica that Cassandra may pick to forward a write or lead a counter write.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { isForwardedWrite } from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import { listMembers } from '../ring/cluster-topology.ts'
import type { CutSetSearchBudget, PathThreshold } from './cut-set-search.ts'
import { isDatacenterCounted, listReplicaThresholds } from './failure-units.ts'
import type { PatternReplica } from './replica-patterns.ts'
import { getFailureUnitsOnRoute, getFailureUnitsThrough, getHostUnit, type NetworkCutSetQuery } from './route-units.ts'

export interface CoordinatorThreshold extends PathThreshold {
  /** Interchangeable coordinators. The threshold is that of the first. */
  readonly coordinators: readonly number[]
  /** The request may still succeed when the threshold is missed. */
  readonly isBound?: boolean
}

interface NodeThreshold {
  readonly nodes: readonly number[]
  readonly needed: number
}

interface RangeQuery extends NetworkCutSetQuery {
  readonly replicas: readonly PatternReplica[]
  readonly budget: CutSetSearchBudget
}

export function* listPathThresholds(query: RangeQuery): Generator<CoordinatorThreshold> {
  const { topology, clientDatacenter, classes, requirements, replicas, operation } = query
  const datacenter = topology.datacenters.indexOf(clientDatacenter)
  const isReplica = (node: number): boolean => replicas.some(replica => replica.node === node)
  const local = topology.nodesByDatacenter[datacenter]!
  const owners = topology.ownersByDatacenter[datacenter]!
  const hasBatchlog = requirements.some(({ kind }) => kind === 'batchlog') && owners.length > 1
  const thresholds: readonly NodeThreshold[] = [
    ...resolveReplicaThresholds(query),
    ...(hasBatchlog ? [{ nodes: owners, needed: 2 }] : []),
    ...(operation === 'truncate' ? [{ nodes: [...topology.nodes.keys()], needed: topology.nodes.length }] : []),
  ]
  // If no coordinator is left, only the replicas count.
  for (const { nodes, needed } of thresholds)
    yield { coordinators: [], needed, paths: nodes.map(node => getFailureUnitsOnRoute(query, node, node)!) }
  const leaders = operation === 'counter' ? local.filter(isReplica) : []
  // A silent node may be picked as the leader, or to store the batchlog.
  const neighbors = hasBatchlog ? selectRelays(query, owners, 2) : leaders
  const groups = groupBy(local, node => (isReplica(node) ? -1 - node : classes.classByNode[node]!))
  for (const coordinators of groups.values()) {
    const from = coordinators[0]!
    for (const threshold of listCoordinatorThresholds(query, from, thresholds, isReplica(from) ? [] : leaders))
      yield { coordinators, ...threshold }
    for (const peer of neighbors.filter(node => node !== from)) {
      const threshold = toPathThreshold(query, from, { nodes: [peer], needed: 1 }, [])
      yield { coordinators, isBound: hasBatchlog, ...threshold, isPossible: createUpTest(query, from, [peer]) }
    }
  }
}

/** `leaders` are the nodes that the coordinator hands a counter write to. It acts itself only once they are down. */
function* listCoordinatorThresholds(
  query: RangeQuery,
  from: number,
  thresholds: readonly NodeThreshold[],
  leaders: readonly number[],
): Generator<Omit<CoordinatorThreshold, 'coordinators'>> {
  const isBound = leaders.length > 0
  // A remote replica can lead instead, unless the level needs one of these nodes anyway.
  const needsLeaders = thresholds.some(({ nodes }) => nodes.every(node => leaders.includes(node)))
  if (isBound) yield { isBound: !needsLeaders, ...toPathThreshold(query, from, { nodes: leaders, needed: 1 }, []) }
  if (leaders.some(leader => getHostUnit(query, leader) < 0)) return
  for (const threshold of thresholds) {
    yield { isBound, ...toPathThreshold(query, from, threshold, []) }
    if (isForwardedWrite(query.requirements))
      for (const forwarders of listForwarderChoices(query, from, threshold))
        yield { isBound, ...toPathThreshold(query, from, threshold, forwarders) }
  }
}

function resolveReplicaThresholds({ topology, requirements, replicas }: RangeQuery): readonly NodeThreshold[] {
  return listReplicaThresholds(requirements).flatMap(threshold => {
    const counted = replicas.filter(
      ({ node, isFull }) =>
        isDatacenterCounted(threshold, topology.nodes[node]!.datacenter) && (isFull || !threshold.fullOnly),
    )
    const needed = countNeededReplicas(threshold.needed, counted.length)
    return needed > 0 ? [{ nodes: counted.map(({ node }) => node), needed }] : []
  })
}

/** Lists the choices of at most one forwarder per remote datacenter. Elsewhere the write goes directly. */
function* listForwarderChoices(
  query: RangeQuery,
  from: number,
  { nodes }: NodeThreshold,
): Generator<readonly number[]> {
  const { datacenterByNode } = query.topology
  const remote = nodes.filter(node => datacenterByNode[node] !== datacenterByNode[from])
  const pools = [...groupBy(remote, node => datacenterByNode[node]!).values()].filter(
    pool => pool.length > 1 && pool.some(a => [from, ...pool].some(b => canBeCut(query, a, b))),
  )
  function* choose(start: number, chosen: readonly number[]): Generator<readonly number[]> {
    for (let index = start; index < pools.length; index++)
      for (const forwarder of pools[index]!) {
        yield [...chosen, forwarder]
        yield* choose(index + 1, [...chosen, forwarder])
      }
  }
  yield* choose(0, [])
}

/** Checks whether two nodes can be up and without contact. */
function canBeCut(query: RangeQuery, a: number, b: number): boolean {
  const path = getFailureUnitsOnRoute(query, a, b)
  return !path || path.some(unit => unit !== getHostUnit(query, a) && unit !== getHostUnit(query, b))
}

/** The coordinator and the forwarders are up, so their own units are on no path. */
function toPathThreshold(
  query: RangeQuery,
  from: number,
  { nodes, needed }: NodeThreshold,
  forwarders: readonly number[],
): PathThreshold {
  const { datacenters, datacenterByNode } = query.topology
  const liveUnits = [from, ...forwarders].map(node => getHostUnit(query, node)).filter(unit => unit >= 0)
  const forwarderByDatacenter = new Array<number | undefined>(datacenters.length)
  for (const node of forwarders) forwarderByDatacenter[datacenterByNode[node]!] = node
  const paths: (readonly number[])[] = []
  for (const to of nodes) {
    const path = getFailureUnitsThrough(query, from, forwarderByDatacenter[datacenterByNode[to]!] ?? to, to)
    if (path) paths.push(liveUnits.length > 0 ? path.filter(unit => !liveUnits.includes(unit)) : path)
  }
  query.budget.remaining -= 3 * nodes.length
  return { paths, needed, ...(forwarders.length > 0 && { isPossible: createUpTest(query, from, forwarders) }) }
}

/** Returns a test for whether a coordinator still sees the peers as up: see failure/gossip-views.ts. */
function createUpTest(
  query: RangeQuery,
  from: number,
  peers: readonly number[],
): (failed: ReadonlySet<number>) => boolean {
  return failed => {
    if (peers.some(peer => !getFailureUnitsOnRoute(query, from, peer))) return false
    // Each failed tunnel affects two nodes of a class at most.
    const relays = listRelays(query, 2 * failed.size + 1)
    const unvisited = new Set([...peers, ...relays])
    const connected = [from]
    for (const node of connected) {
      query.budget.remaining -= unvisited.size
      for (const next of unvisited)
        if (getFailureUnitsOnRoute(query, node, next)?.every(unit => !failed.has(unit)) && unvisited.delete(next))
          connected.push(next)
      if (peers.every(peer => !unvisited.has(peer))) return true
    }
    return false
  }
}

const listRelays = memoizeWithKey(
  (query: RangeQuery, perClass: number) =>
    selectRelays(
      query,
      query.topology.datacenters.flatMap((_, index) => listMembers(query.topology, index)),
      perClass,
    ),
  ({ topology, classes }, perClass) => [topology, classes, perClass],
)

/** Selects the first few of the nodes from each route class. */
function selectRelays({ classes }: RangeQuery, nodes: readonly number[], perClass: number): readonly number[] {
  const groups = groupBy(nodes, node => classes.classByNode[node]!)
  return [...groups.values()].flatMap(members => members.slice(0, perClass))
}
