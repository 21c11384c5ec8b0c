/**
 * How each node sends to each other one. Behind a gateway all hosts are treated alike: ways are kept between groups of
 * such nodes, so that a cluster of thousands costs as much as its datacenters.
 */
import { memo } from '../../cache/memo.ts'

export interface Routes {
  /** By node. */
  readonly groupOf: Int32Array
  /** The nodes of each group, ascending. */
  readonly groups: readonly (readonly number[])[]
  /**
   * `groups × groups`, row by row: how a node of the row's group sends to a node of the column's. Between a group and
   * itself: to another one of it.
   */
  readonly ways: Int32Array
}

/** How a node sends to another; of a node to itself it means nothing. */
export function wayBetween({ groupOf, groups, ways }: Routes, from: number, to: number): number {
  return ways[groupOf[from]! * groups.length + groupOf[to]!]!
}

/** Every node a group of its own: `ways` are `nodes × nodes`. */
export function routesOfPairs(ways: Int32Array): Routes {
  const size = Math.round(Math.sqrt(ways.length))
  return { groupOf: Int32Array.from({ length: size }, (_, node) => node), groups: singles(size), ways }
}

const singles = (size: number) => Array.from({ length: size }, (_, node) => [node])

export interface WayOfGroups {
  readonly from: readonly number[]
  readonly to: readonly number[]
  readonly way: number
}

/** The ways between two groups, or inside of one, that some node takes: of millions only those that are asked for. */
export function* usedWays({ groups, ways }: Routes, isAsked: (way: number) => boolean): Generator<WayOfGroups> {
  const size = groups.length
  for (let a = 0; a < size; a++)
    for (let b = 0; b < size; b++) {
      const way = ways[a * size + b]!
      if ((a !== b || groups[a]!.length > 1) && isAsked(way)) yield { from: groups[a]!, to: groups[b]!, way }
    }
}

/** Every way that some node takes to another one. */
export const waysTaken = memo((routes: Routes): ReadonlySet<number> => {
  const { groups, ways } = routes
  const taken = new Set<number>()
  for (let from = 0, at = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++, at++) if (from !== to || groups[from]!.length > 1) taken.add(ways[at]!)
  return taken
})

/** The same with some nodes that nobody sends to, and that send to nobody. */
export function withoutNodes({ groupOf, groups, ways }: Routes, cutOff: readonly number[], none: number): Routes {
  if (cutOff.length === 0) return { groupOf, groups, ways }
  const off = new Set(cutOff)
  const left = groups.flatMap((nodes, before) => {
    const others = nodes.filter(node => !off.has(node))
    return others.length > 0 ? [{ nodes: others, before }] : []
  })
  const parts = [...left, ...[...off].map(node => ({ nodes: [node], before: undefined }))]
  const wayOf = (from: number | undefined, to: number | undefined) =>
    from === undefined || to === undefined ? none : ways[from * groups.length + to]!
  return routesOfGroups(
    parts.map(({ nodes }) => nodes),
    (from, to) => wayOf(parts[from]!.before, parts[to]!.before),
  )
}

export function routesOfGroups(
  groups: readonly (readonly number[])[],
  wayOf: (from: number, to: number) => number,
): Routes {
  const groupOf = new Int32Array(groups.reduce((sum, { length }) => sum + length, 0))
  for (const [group, nodes] of groups.entries()) for (const node of nodes) groupOf[node] = group
  const ways = new Int32Array(groups.length ** 2)
  for (let from = 0, at = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++) ways[at++] = wayOf(from, to)
  return { groupOf, groups, ways }
}
