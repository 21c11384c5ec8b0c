/**
 * Fatal sets of tunnels where every coordinator has tunnels of its own: too many to search for, but they add up. Each
 * coordinator that is no replica must lose its own; the replicas of the datacenter share those among themselves.
 */

import { route, tunnelEnds } from '../network/reachability.ts'
import { wayBetween } from '../network/routes.ts'
import { type SearchBudget, searchFatalSets } from './fatal-path-search.ts'
import { decidingNodes, loneCoordinator, type Member, type PathQuestion, replicaNeeds } from './path-coordinators.ts'
import { needsOf } from './unit-rows.ts'

/** So many are the fewest; or it takes at least so many; or no loss of tunnels is enough. */
export type TunnelCount = { readonly size: number } | { readonly atLeast: number } | 'never'

/** Tunnels that are searched for one coordinator, or for the replicas among themselves. */
const mostSearched = 12

/** How many tunnels must be lost until no coordinator of the client's datacenter serves one replica set. */
export function tunnelCount(question: PathQuestion, members: readonly Member[], budget: SearchBudget): TunnelCount {
  const { shape, client, checks } = question
  const count = sumOverCoordinators(question, members, budget)
  if (!checks.some(({ kind }) => kind === 'batchlog')) return count
  const isShortAlone = needsOf(checks).some(
    ({ datacenter, needed }) => datacenter === client && typeof needed === 'number' && needed > 1,
  )
  // A node that no other of its datacenter reaches has no place for the batchlog. That takes a tunnel to each of them.
  const isolated = shape.ownersOfDatacenter[shape.datacenters.indexOf(client)]!.length - 1
  if (count === 'never') return { atLeast: isolated }
  if ('atLeast' in count) return { atLeast: Math.min(count.atLeast, isolated) }
  return isShortAlone || count.size <= isolated ? count : { atLeast: isolated }
}

function sumOverCoordinators(question: PathQuestion, members: readonly Member[], budget: SearchBudget): TunnelCount {
  const { classes } = question
  const replicas = new Set(members.map(({ node }) => node))
  const nodes = decidingNodes(question, replicas)
  const deciding = new Set(nodes)
  const groups = [{ nodes: nodes.filter(node => replicas.has(node)), times: 1 }]
  for (const number of new Set(nodes.map(node => classes.classOf[node]!))) {
    const rest = classes.members[number]!.filter(node => !replicas.has(node) && deciding.has(node))
    if (rest.length > 0) groups.push({ nodes: [rest[0]!], times: rest.length })
  }
  let size = 0
  for (const group of groups) {
    if (group.nodes.length === 0) continue
    const cost = directCost(question, members, group.nodes) ?? searchedCost(question, members, group.nodes, budget)
    if (cost === 'never' || 'atLeast' in cost) return cost
    size += cost.size * group.times
  }
  return { size }
}

/** By searching, where no tunnel on the way serves a coordinator outside of the group. */
function searchedCost(
  question: PathQuestion,
  members: readonly Member[],
  group: readonly number[],
  budget: SearchBudget,
): TunnelCount {
  const hosts = question.classes.network.hosts.length
  const coordinators = group.map(node => loneCoordinator(question, node, [members]))
  const isPrivate = (tunnel: number) => tunnelEnds(hosts, tunnel).some(end => group.includes(end))
  if (!coordinators.every(({ needs }) => needs.every(need => need.members.flat().every(isPrivate))))
    return { atLeast: 1 }
  const result = searchFatalSets(coordinators, mostSearched, budget)
  if (result.kind === 'never') return 'never'
  return result.kind === 'found' ? { size: result.size } : { atLeast: result.atLeast }
}

/**
 * Where every way to a replica is one tunnel: a coordinator outside of a scope loses a tunnel for each copy too many;
 * those within share the tunnels between them. Undefined where some way is another.
 */
function directCost(
  question: PathQuestion,
  members: readonly Member[],
  group: readonly number[],
): TunnelCount | undefined {
  const { classes } = question
  const { routes } = classes.network
  const isTunnel = (a: number, b: number) =>
    a === b || (wayBetween(routes, a, b) === route.tunnel && wayBetween(routes, b, a) === route.tunnel)
  if (!group.every(a => members.every(({ node }) => isTunnel(a, node)))) return undefined
  let outside = Number.POSITIVE_INFINITY
  let inside = Number.POSITIVE_INFINITY
  for (const need of replicaNeeds(question, members)) {
    const cut = need.members.length - need.needed + 1
    if (cut <= 0) return { size: 0 }
    const within = group.filter(node => need.members.includes(node)).length
    if (within === 0) outside = Math.min(outside, cut)
    else if (within < group.length) return undefined
    // Its own copy is never cut off.
    else if (need.needed > 1) inside = Math.min(inside, cut)
  }
  return cheapestSplit(group.length, inside, outside)
}

/** Some of the nodes come short of copies that they are among, and share tunnels; the others of copies elsewhere. */
function cheapestSplit(nodes: number, inside: number, outside: number): TunnelCount {
  let best = Number.POSITIVE_INFINITY
  for (let sharing = 0; sharing <= nodes; sharing++) {
    const shared = sharing === 0 ? 0 : tunnelsAmong(sharing, inside)
    const alone = sharing === nodes ? 0 : (nodes - sharing) * outside
    best = Math.min(best, shared + alone)
  }
  return best === Number.POSITIVE_INFINITY ? 'never' : { size: best }
}

/** The fewest tunnels such that each of `nodes` loses `cut`, when those between them count for both ends. */
function tunnelsAmong(nodes: number, cut: number): number {
  const between = (nodes * (nodes - 1)) / 2
  return cut >= nodes - 1 ? between + nodes * (cut - nodes + 1) : Math.ceil((nodes * cut) / 2)
}
