/**
 * Decides which nodes are right where the nodes of a cluster disagree, on a value or on the ring that they form. The
 * others may be told to delete their data, so only evidence counts, and the order of paths does not.
 *
 * Among valid values, the evidence is, strongest first: the value in saved output, a majority of three to one,
 * membership of the saved ring, being the only seed of the others, a smaller majority, and an edited value. A
 * placeholder such as `Test Cluster` is no majority, unless saved output shows its nodes in the ring.
 *
 * A tie gets no advice to delete data. That advice comes from `simulation/recovery/fresh-start-advice.ts`.
 */

import { memoize } from '../../cache/memoize.ts'
import { keepBest } from '../../collections/lists.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { Node } from '../node/node.ts'
import { isOnlyObserved, listSavedRings } from '../observed/cluster-membership.ts'
import type { Cluster } from './cluster.ts'
import { getResolvedSeedMap, isOwnSeed } from './seed-map.ts'

/** Nodes that agree with each other. The flags describe their value, if the disagreement is about one. */
export interface Side {
  readonly members: readonly Node[]
  readonly hasError?: boolean
  /** Saved output shows it for the main ring. */
  readonly isRunning?: boolean
  /** Cassandra comes with it. */
  readonly isShipped?: boolean
  /** Cassandra comes with it for the user to replace. */
  readonly isPlaceholder?: boolean
}

export interface Ranking<S extends Side> {
  /** The right side comes first. On a tie, that is the one with the lowest address. */
  readonly sides: readonly S[]
  readonly isTie: boolean
}

const clearMajority = 3

export function rankSides<S extends Side>(cluster: Cluster, sides: readonly S[]): Ranking<S> {
  if (sides.length < 2) return { sides, isTie: false }
  const ring = getMainRing(cluster)
  const count = createCounter(cluster, sides)
  const sound = keepBest(
    sides,
    ({ hasError }) => !hasError,
    ({ isRunning = false }) => isRunning,
    ({ isPlaceholder, members }) => !isPlaceholder || members.some(node => ring.has(node)),
  )
  const largest = Math.max(...sound.map(count))
  const best = keepBest(
    sound,
    side => count(side) * clearMajority > largest,
    ({ members }) => members.some(node => ring.has(node)),
    side => hasAllSeeds(cluster, side, sides),
    count,
    ({ isShipped }) => !isShipped,
  )
  const [lowest] = sortByAddress(best.flatMap(({ members }) => members))
  const first = best.find(({ members }) => members.includes(lowest!))!
  return { sides: [first, ...sides.filter(side => side !== first)], isTie: best.length > 1 }
}

/**
 * Returns a node of the right side, on which an operator can check the ring before a node of `wrong` is emptied.
 * Returns undefined if the evidence is too weak for that: on a tie, or if `wrong` may well be the real cluster.
 */
export function findWitness(cluster: Cluster, { sides, isTie }: Ranking<Side>, wrong: Side): Node | undefined {
  const right = sides[0]!
  const ring = getMainRing(cluster)
  const count = createCounter(cluster, sides)
  const isInRing = ({ members }: Side) => members.some(node => ring.has(node))
  const mayBeLargerRing = count(wrong) > count(right) && wrong.members.some(node => isOwnSeed(cluster, node))
  if (isTie || wrong === right || mayBeLargerRing || (isInRing(wrong) && !isInRing(right))) return undefined

  // A chosen value shows what the user wants, and not what the cluster runs with.
  return leadsByEvidence(cluster, sides, right) ? chooseRunningNode(cluster, right.members) : undefined
}

/** Checks whether a side comes first if a placeholder counts like any other shipped value. */
export function leadsByEvidence(cluster: Cluster, sides: readonly Side[], { members }: Side): boolean {
  const plain = sides.map(side => ({ ...side, isPlaceholder: false }))
  return rankSides(cluster, plain).sides[0]!.members === members
}

/** Chooses the node that most probably runs. */
export function chooseRunningNode(cluster: Cluster, nodes: readonly Node[]): Node | undefined {
  const best = keepBest(
    nodes,
    ({ observed }) => observed?.state === 'up',
    node => !isOnlyObserved(node),
    node => isOwnSeed(cluster, node),
  )
  return sortByAddress(best)[0]
}

const getAddress = (node: Node): string => node.knownAddresses[0] ?? node.broadcastHostName ?? ''

const sortByAddress = (nodes: readonly Node[]): readonly Node[] =>
  nodes.toSorted((a, b) => compareNaturally(getAddress(a), getAddress(b)))

/** A side also counts the members of its saved ring that have no files. */
function createCounter(cluster: Cluster, sides: readonly Side[]): (side: Side) => number {
  const ring = getMainRing(cluster)
  const hasUnlisted = !sides.some(({ members }) => members.some(isOnlyObserved))
  const unlisted = hasUnlisted ? [...ring].filter(isOnlyObserved).length : 0
  return ({ members }) => members.length + (members.some(node => ring.has(node)) ? unlisted : 0)
}

/** Checks whether the nodes of all other sides can find the cluster only through this one. */
function hasAllSeeds(cluster: Cluster, side: Side, sides: readonly Side[]): boolean {
  const own = new Set<Node | string>(side.members)
  const dependsOnSide = (node: Node) => {
    const seeds = listSeeds(cluster, node)
    return seeds.length > 0 && seeds.every(seed => own.has(seed))
  }
  return sides.every(other => other === side || other.members.every(dependsOnSide))
}

const listSeeds = (cluster: Cluster, node: Node): readonly (Node | string)[] =>
  (getResolvedSeedMap(cluster).allLists.get(node) ?? []).flatMap(({ target }) => (target === 'empty' ? [] : target))

/**
 * Returns the nodes of the largest ring in saved output. It is empty if two are equally large, or if the output is from
 * a stray, such as one node that is its own seed beside three that do not list it.
 */
export const getMainRing = memoize((cluster: Cluster): ReadonlySet<Node> => {
  const [largest, second] = keepBest(listSavedRings(cluster), ({ length }) => length)
  const ring = new Set(second ? [] : largest)
  const outside = cluster.nodes.filter(node => !ring.has(node))
  const isStray =
    outside.length >= clearMajority * ring.size &&
    outside.some(node => isOwnSeed(cluster, node)) &&
    !outside.some(node => listSeeds(cluster, node).some(seed => typeof seed !== 'string' && ring.has(seed)))
  return isStray ? new Set() : ring
})
