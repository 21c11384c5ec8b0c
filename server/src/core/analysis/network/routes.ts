/**
 * How each node sends to each other one. Behind a gateway all hosts are treated alike: ways are kept between groups of
 * such nodes, so that a cluster of thousands costs as much as its datacenters.
 */
import { memoize } from '../../cache/memo.ts'

export interface RouteTable {
  /** By node. */
  readonly groupByNode: Int32Array
  /** The nodes of each group, ascending. */
  readonly groups: readonly (readonly number[])[]
  /**
   * `groups × groups`, row by row: how a node of the row's group sends to a node of the column's. Between a group and
   * itself: to another one of it.
   */
  readonly matrix: Int32Array
}

/** How a node sends to another; of a node to itself it means nothing. */
export function getRoute({ groupByNode, groups, matrix }: RouteTable, from: number, to: number): number {
  return matrix[groupByNode[from]! * groups.length + groupByNode[to]!]!
}

/** Every node a group of its own: `ways` are `nodes × nodes`. */
export function createPairwiseRoutes(matrix: Int32Array): RouteTable {
  const size = Math.round(Math.sqrt(matrix.length))
  return {
    groupByNode: Int32Array.from({ length: size }, (_, node) => node),
    groups: createSingletonGroups(size),
    matrix,
  }
}

const createSingletonGroups = (size: number) => Array.from({ length: size }, (_, node) => [node])

export interface GroupRoute {
  readonly from: readonly number[]
  readonly to: readonly number[]
  readonly route: number
}

/** The ways between two groups, or inside of one, that some node takes: of millions only those that are asked for. */
export function* filterUsedRoutes(
  { groups, matrix }: RouteTable,
  filter: (route: number) => boolean,
): Generator<GroupRoute> {
  const size = groups.length
  for (let a = 0; a < size; a++)
    for (let b = 0; b < size; b++) {
      const route = matrix[a * size + b]!
      if ((a !== b || groups[a]!.length > 1) && filter(route)) yield { from: groups[a]!, to: groups[b]!, route }
    }
}

/** Every way that some node takes to another one. */
export const getDistinctRoutes = memoize((routes: RouteTable): ReadonlySet<number> => {
  const { groups, matrix } = routes
  const distinct = new Set<number>()
  for (let from = 0, index = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++, index++)
      if (from !== to || groups[from]!.length > 1) distinct.add(matrix[index]!)
  return distinct
})

/** The same with some nodes that nobody sends to, and that send to nobody. */
export function isolateNodes(
  { groupByNode, groups, matrix }: RouteTable,
  cutOff: readonly number[],
  none: number,
): RouteTable {
  if (cutOff.length === 0) return { groupByNode, groups, matrix }
  const isolated = new Set(cutOff)
  const remaining = groups.flatMap((nodes, oldGroup) => {
    const connected = nodes.filter(node => !isolated.has(node))
    return connected.length > 0 ? [{ nodes: connected, oldGroup }] : []
  })
  const newGroups = [...remaining, ...[...isolated].map(node => ({ nodes: [node], oldGroup: undefined }))]
  const getOldRoute = (from: number | undefined, to: number | undefined) =>
    from === undefined || to === undefined ? none : matrix[from * groups.length + to]!
  return createGroupRoutes(
    newGroups.map(({ nodes }) => nodes),
    (from, to) => getOldRoute(newGroups[from]!.oldGroup, newGroups[to]!.oldGroup),
  )
}

export function createGroupRoutes(
  groups: readonly (readonly number[])[],
  getGroupRoute: (from: number, to: number) => number,
): RouteTable {
  const groupByNode = new Int32Array(groups.reduce((sum, { length }) => sum + length, 0))
  for (const [group, nodes] of groups.entries()) for (const node of nodes) groupByNode[node] = group
  const matrix = new Int32Array(groups.length ** 2)
  for (let from = 0, index = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++) matrix[index++] = getGroupRoute(from, to)
  return { groupByNode, groups, matrix }
}
