/** Which coordinators see a node otherwise than most do, and which ranges that makes alike. */
import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import type { CoordinatorClass } from './verdict-of-ranges.ts'

export interface Deviations {
  /** 1 for a node that most groups reach. */
  readonly usual: Uint8Array
  /** The groups that see a node otherwise than most: from `from[node]` to `from[node + 1]`. */
  readonly others: Int32Array
  readonly from: Int32Array
  /** Of one node. */
  readonly mostOthers: number
  /** 1 for a group that finds two nodes for a batchlog. */
  readonly trait: Uint8Array
}

export const deviations = memoizeWithKey(
  (nodes: number, groups: readonly CoordinatorClass[]): Deviations => {
    const usual = new Uint8Array(nodes)
    const from = new Int32Array(nodes + 1)
    const others: number[] = []
    let mostOthers = 0
    for (let node = 0; node < nodes; node++) {
      let reached = 0
      for (const { reaches } of groups) reached += reaches[node]!
      const most = reached * 2 > groups.length ? 1 : 0
      usual[node] = most
      if (reached !== most * groups.length)
        for (let group = 0; group < groups.length; group++)
          if (groups[group]!.reaches[node] !== most) others.push(group)
      from[node + 1] = others.length
      mostOthers = Math.max(mostOthers, others.length - from[node]!)
    }
    const trait = Uint8Array.from(groups, each => Number(each.localAlive >= Math.min(2, each.localNodes)))
    return { usual, others: Int32Array.from(others), from, mostOthers, trait }
  },
  (_nodes, groups) => [groups],
)

interface NodeKinds {
  /** Equal for nodes of one datacenter that as many groups, with the trait and without, see in the same way. */
  readonly kindOf: Int32Array
  readonly kinds: number
  /** `nodes × nodes`, 1 where some group deviates on both. */
  readonly together: Uint8Array
}

/** Entries of `together`, and steps to fill it. Beyond that a mesh is not sparse, and few ranges would gain. */
const mostPairs = 1 << 22

const nodeKinds = memoizeWithKey(
  ({ datacenterOf }: ClusterShape, { usual, others, from, trait }: Deviations): NodeKinds | undefined => {
    const nodes = usual.length
    const nodesOfGroup = Array.from(trait, (): number[] => [])
    const numbers = new Map<string, number>()
    const kindOf = Int32Array.from(usual, (isReached, node) => {
      const groups = others.subarray(from[node], from[node + 1])
      for (const group of groups) nodesOfGroup[group]!.push(node)
      const key = [
        datacenterOf[node],
        isReached,
        groups.length,
        groups.reduce((sum, group) => sum + trait[group]!, 0),
      ].join()
      if (!numbers.has(key)) numbers.set(key, numbers.size)
      return numbers.get(key)!
    })
    if (nodes ** 2 > mostPairs || nodesOfGroup.reduce((sum, { length }) => sum + length ** 2, 0) > mostPairs)
      return undefined
    const together = new Uint8Array(nodes * nodes)
    for (const seen of nodesOfGroup) for (const a of seen) for (const b of seen) together[a * nodes + b] = 1
    return { kindOf, kinds: numbers.size, together }
  },
  (_shape, views) => [views],
)

/**
 * Where no group deviates on two replicas of a range, the kinds of its replicas tell all that is seen of it. Answers
 * with one number for equal kinds, and with -1 for a range that has to be looked at. Of writes that are passed on
 * that holds only while no coordinator reaches two replicas.
 */
export function kindsOfRanges(
  shape: ClusterShape,
  views: Deviations,
  isPassedOn: boolean,
): (members: Int32Array) => number {
  const known = nodeKinds(shape, views)
  if (!known) return () => -1
  const { kindOf, kinds, together } = known
  const { usual } = views
  return members => {
    let code = 0
    for (let place = 0; place < members.length; place++) {
      const node = members[place]!
      if (isPassedOn && usual[node]) return -1
      for (let other = 0; other < place; other++) if (together[node * usual.length + members[other]!]) return -1
      code = code * kinds + kindOf[node]!
    }
    return code <= Number.MAX_SAFE_INTEGER ? code : -1
  }
}
