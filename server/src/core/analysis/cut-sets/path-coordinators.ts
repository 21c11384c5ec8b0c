/** What each coordinator of a datacenter must reach for a request, and which units cut it off from that. */

import { route, tunnelEnds, tunnelKey, tunnelsOfChain } from '../network/reachability.ts'
import type { RouteClasses } from '../network/route-classes.ts'
import { wayBetween } from '../network/routes.ts'
import type { Operation } from '../requests/consistency-level.ts'
import { neededOf } from '../requests/request-answer.ts'
import type { Check } from '../requests/request-checks.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import type { PathCoordinator, PathNeed } from './fatal-path-search.ts'
import { countsIn, needsOf, type UnitKind } from './unit-rows.ts'

export interface Member {
  readonly node: number
  readonly full: boolean
}

/** One request from one datacenter, and the kind of units that are lost. */
export interface PathQuestion {
  readonly shape: ClusterShape
  readonly classes: RouteClasses
  readonly client: string
  readonly checks: readonly Check[]
  readonly operation: Operation
  readonly kind: UnitKind
  /** Units that cut one node off from another; undefined where the two do not talk as it is. Kept between patterns. */
  readonly cutters: Map<number, readonly number[] | undefined>
}

/**
 * Who decides whether a range is served: the nodes of the client's datacenter; of a counter those that hold it, where
 * some do.
 */
export function decidingNodes(
  { shape, client, operation }: PathQuestion,
  replicas: ReadonlySet<number>,
): readonly number[] {
  const nodes = shape.nodesOfDatacenter[shape.datacenters.indexOf(client)]!
  const holders = operation === 'counter' ? nodes.filter(node => replicas.has(node)) : []
  return holders.length > 0 ? holders : nodes
}

/**
 * The coordinators of the client's datacenter with what they need to serve all of `ranges`. Of a class of more than
 * `limit` nodes that are no replicas some node keeps all that is its own, whatever is lost: one such node stands for
 * the class. Each is there once for every choice of who passes its writes on.
 */
export function pathCoordinators(
  question: PathQuestion,
  ranges: readonly (readonly Member[])[],
  { limit, choices }: { readonly limit: number; readonly choices: readonly PassingReplicas[] },
): readonly PathCoordinator[] {
  const { shape, classes } = question
  const replicas = new Set(ranges.flatMap(members => members.map(({ node }) => node)))
  const deciding = new Set(decidingNodes(question, replicas))
  // Tunnels take no node, so that those that decide stay.
  const nodes =
    question.kind === 'tunnels' ? [...deciding] : shape.nodesOfDatacenter[shape.datacenters.indexOf(question.client)]!
  const coordinators = new Set(nodes)
  const single = nodes.filter(node => replicas.has(node))
  const untouched: number[] = []
  // The batchlog is lost with all nodes but one.
  const losable = question.checks.some(({ kind }) => kind === 'batchlog') ? limit + 1 : limit
  for (const number of new Set(nodes.map(node => classes.classOf[node]!))) {
    // A class is of those that talk alike: new nodes are among them, and coordinate nothing yet.
    const rest = classes.members[number]!.filter(node => coordinators.has(node) && !replicas.has(node))
    if (rest.length > losable) untouched.push(rest[0]!)
    else single.push(...rest)
  }
  const others = { untouched: new Set(untouched), limit }
  const needs = ranges.flatMap(members => replicaNeeds(question, members))
  return [...single, ...untouched].flatMap(node =>
    choices.map(passing => {
      const coordinator = coordinatorOf(question, node, needs, { ...others, passing })
      return deciding.has(node) ? coordinator : { ...coordinator, standsIn: true }
    }),
  )
}

interface Others {
  /** Nodes that stand for a class. */
  readonly untouched: ReadonlySet<number>
  readonly limit: number
  readonly passing?: PassingReplicas
}

/** One coordinator, whatever else is alive: `own` is never lost. */
export function loneCoordinator(
  question: PathQuestion,
  node: number,
  ranges: readonly (readonly Member[])[],
): PathCoordinator {
  const needs = ranges.flatMap(members => replicaNeeds(question, members))
  return { ...coordinatorOf(question, node, needs, { untouched: new Set(), limit: 0 }), own: -1 }
}

function coordinatorOf(
  question: PathQuestion,
  node: number,
  wanted: readonly NodesNeeded[],
  others: Others,
): PathCoordinator {
  const { kind, classes } = question
  const isUntouched = others.untouched.has(node)
  const losesAlone = kind === 'racks' || kind === 'datacenters'
  const ways = (to: number): readonly number[] | undefined => {
    const cutters = cuttersOf(question, node, to)
    if (!isUntouched || losesAlone) return cutters
    if (to === node) return []
    return kind === 'tunnels' ? cutters?.filter(key => !touches(classes, key, node)) : cutters
  }
  const waysPassedOn = (to: number): readonly number[] | undefined => {
    const first = others.passing?.get(question.shape.datacenterOf[to]!)
    if (first === undefined || first === to) return ways(to)
    const [there, onwards, direct] = [ways(first), cuttersOf(question, first, to), ways(to)]
    return there && onwards && direct && [...new Set([...there, ...onwards, ...direct])]
  }
  const needOf = ({ members, needed }: NodesNeeded, cuttersTo: typeof ways): PathNeed => ({
    members: members.flatMap(member => {
      const cutters = cuttersTo(member)
      return cutters ? [cutters] : []
    }),
    needed,
  })
  const needs = [
    ...wanted.map(need => needOf(need, waysPassedOn)),
    ...nodeNeeds(question, node, others).map(need => needOf(need, ways)),
  ]
  return { own: isUntouched && !losesAlone ? -1 : unitOf(question, node), needs }
}

interface NodesNeeded {
  readonly members: readonly number[]
  readonly needed: number
}

export function replicaNeeds({ shape, checks }: PathQuestion, members: readonly Member[]): readonly NodesNeeded[] {
  return needsOf(checks).flatMap(need => {
    const scope = members.filter(
      ({ node, full }) => countsIn(need, shape.nodes[node]!.datacenter) && (full || !need.fullOnly),
    )
    const count = neededOf(need.needed, scope.length)
    return count > 0 ? [{ members: scope.map(({ node }) => node), needed: count }] : []
  })
}

/**
 * What is needed besides replicas: a second node of the datacenter for the batchlog, every node for TRUNCATE. Of many
 * alike nodes a few more than can be lost one by one tell as much as all.
 */
function nodeNeeds({ shape, classes, checks, client }: PathQuestion, node: number, others: Others): NodesNeeded[] {
  const needs: NodesNeeded[] = []
  if (checks.some(check => check.kind === 'every node'))
    needs.push({ members: [...shape.nodes.keys()], needed: shape.nodes.length })
  const owners = shape.ownersOfDatacenter[shape.datacenters.indexOf(client)]!
  if (checks.some(check => check.kind === 'batchlog') && owners.length > 1) {
    const taken = new Map<number, number>()
    const members = owners.filter(owner => {
      if (owner === node) return true
      const alike = taken.get(classes.classOf[owner]!) ?? 0
      if (others.untouched.has(owner) || (others.limit > 0 && alike > others.limit + 1)) return false
      taken.set(classes.classOf[owner]!, alike + 1)
      return true
    })
    needs.push({ members, needed: 2 })
  }
  return needs
}

function touches(classes: RouteClasses, tunnel: number, host: number): boolean {
  const [a, b] = tunnelEnds(classes.network.hosts.length, tunnel)
  return a === host || b === host
}

/** The number of the unit that a host is lost with, or -1. Tunnels: none is lost with a host. */
export function unitOf({ shape, classes, kind, client }: PathQuestion, host: number): number {
  if (kind === 'tunnels') return -1
  if (kind === 'gateways') return classes.gateways.includes(host) ? host : -1
  if (host >= shape.nodes.length) return -1
  if (kind === 'nodes') return host
  if (kind === 'racks') return shape.rackOf[host]!
  return shape.nodes[host]!.datacenter === client ? -1 : shape.datacenterOf[host]!
}

/** Units that cut one node off from another, `to` itself among them; undefined where they do not talk as it is. */
export function cuttersOf(question: PathQuestion, from: number, to: number): readonly number[] | undefined {
  const { cutters, shape } = question
  const key = from * shape.nodes.length + to
  if (cutters.has(key)) return cutters.get(key)
  const made = cuttersBetween(question, from, to)
  cutters.set(key, made)
  return made
}

function cuttersBetween(question: PathQuestion, from: number, to: number): readonly number[] | undefined {
  const { classes, kind } = question
  const found = new Set<number>()
  const add = (unit: number) => {
    if (unit >= 0) found.add(unit)
  }
  add(unitOf(question, to))
  if (from === to) return [...found]
  const { network } = classes
  for (const [a, b] of [
    [from, to],
    [to, from],
  ] as const) {
    const way = wayBetween(network.routes, a, b)
    if (way === route.none) return undefined
    if (way === route.tunnel && kind === 'tunnels') add(tunnelKey(network.hosts.length, a, b))
    if (way < 0) continue
    const chain = network.chains[way]!
    for (const host of chain.via) add(unitOf(question, host))
    if (kind === 'tunnels') for (const tunnel of tunnelsOfChain(network, chain, a, b)) add(tunnel)
  }
  return [...found]
}

/** By datacenter: the replica that passes writes on there. None where that makes no difference. */
export type PassingReplicas = ReadonlyMap<number, number>
