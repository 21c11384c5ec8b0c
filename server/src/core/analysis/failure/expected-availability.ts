/**
 * The expected share of the ring that stays available when tokens are unknown, computed instead of sampled.
 *
 * With random tokens, the replica walk from any key meets the nodes in a random order weighted by their token counts.
 * That gives the exact distribution of live replicas per datacenter, and the datacenters are independent of each other.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sum, sumBy } from '../../collections/lists.ts'
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import { type CoordinatorView, evaluateRequirements } from '../requests/request-result.ts'
import {
  type ClusterTopology,
  getDatacenterRf,
  getReplicationKey,
  hasTransientReplicas,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import type { TokenFreeBoundsRequest } from './token-free-bounds.ts'

/** Beyond this many states of the walk, or combinations of datacenters, the caller's sampled mean is used. */
const maxStates = 20_000

/** Nodes that the walk cannot tell apart. */
interface NodeClass {
  readonly tokenCount: number
  readonly datacenter: number
  readonly isLive: boolean
}

/** The replicas of one range, as counts per node class, and how likely that placement is. */
interface Placement {
  readonly replicas: readonly number[]
  readonly probability: number
}

/** `group` must be the only class of coordinators. Undefined where the model above does not apply. */
export function computeExpectedAvailability(
  topology: ClusterTopology,
  group: CoordinatorClass,
  { operation, requirements, replication }: TokenFreeBoundsRequest,
): number | undefined {
  if (operation === 'scan' || hasTransientReplicas(replication)) return undefined
  const available = getViewDistribution(topology, group, replication)
    ?.filter(({ view }) => evaluateRequirements(requirements, view).kind === 'ok')
    .reduce((sum, { probability }) => sum + probability, 0)
  // Round, so that the order of the floating-point additions does not affect the result.
  return available && Number(available.toFixed(12))
}

/** Cached, because every consistency level needs the same distribution. */
const getViewDistribution = memoizeWithKey(computeViewDistribution, (_topology, group, replication) => [
  group,
  getReplicationKey(replication),
])

function computeViewDistribution(
  topology: ClusterTopology,
  group: CoordinatorClass,
  replication: RingReplication,
): readonly { readonly view: CoordinatorView; readonly probability: number }[] | undefined {
  const { classes, classByNode } = classifyNodes(topology, group)
  const countByClass = (nodes: readonly number[]) => {
    const counts = classes.map(() => 0)
    for (const node of nodes) counts[classByNode[node]!]!++
    return counts
  }

  const walks =
    replication.kind === 'simple'
      ? [{ rf: replication.rf.total, racks: [topology.ownersByDatacenter.flat()] }]
      : topology.datacenters.map((name, datacenter) => ({
          rf: getDatacenterRf(replication, name),
          racks: topology.racksByDatacenter[datacenter]!,
        }))

  let placements: readonly Placement[] = [{ replicas: classes.map(() => 0), probability: 1 }]
  for (const { rf, racks } of walks) {
    const added = walkRing(classes, racks.filter(rack => rack.length > 0).map(countByClass), rf)
    if (!added || added.length * placements.length > maxStates) return undefined
    placements = placements.flatMap(first =>
      added.map(second => ({
        replicas: addCounts(first.replicas, second.replicas),
        probability: first.probability * second.probability,
      })),
    )
  }

  return placements.map(({ replicas, probability }) => ({
    view: createCoordinatorView(topology, group, classes, replicas),
    probability,
  }))
}

function classifyNodes(
  topology: ClusterTopology,
  { reaches }: CoordinatorClass,
): { readonly classes: readonly NodeClass[]; readonly classByNode: readonly number[] } {
  const classes: NodeClass[] = []
  const indexes = new Map<string, number>()
  const classByNode = topology.nodes.map(({ tokenCount }, node) => {
    const key = `${tokenCount} ${topology.datacenterByNode[node]} ${reaches[node]}`
    if (!indexes.has(key))
      indexes.set(
        key,
        classes.push({ tokenCount, datacenter: topology.datacenterByNode[node]!, isLive: reaches[node] === 1 }) - 1,
      )
    return indexes.get(key)!
  })
  return { classes, classByNode }
}

const addCounts = (first: readonly number[], second: readonly number[]): readonly number[] =>
  first.map((count, index) => count + second[index]!)

const changeCount = (counts: readonly number[], index: number, delta: number): readonly number[] =>
  counts.with(index, counts[index]! + delta)

interface WalkState extends Placement {
  /** For each kind of rack, how many hold no replica yet. */
  readonly unusedRacks: readonly number[]
  /** By class, the nodes without a replica in racks that already hold one. */
  readonly spareNodes: readonly number[]
  /** How many more replicas may go to a rack that already holds one. */
  readonly repeats: number
}

/** NetworkTopologyStrategy in one datacenter. SimpleStrategy is the same walk over a single rack. */
function walkRing(
  classes: readonly NodeClass[],
  racks: readonly (readonly number[])[],
  rf: number,
): readonly Placement[] | undefined {
  const rackKinds = [...new Map(racks.map(rack => [rack.join(), rack])).values()]
  const zeros = classes.map(() => 0)
  const unusedRacks = rackKinds.map(kind => racks.filter(rack => rack.join() === kind.join()).length)
  const nodeCount = sum(racks.flat())
  let states: readonly WalkState[] = [
    { replicas: zeros, probability: 1, unusedRacks, spareNodes: zeros, repeats: rf - racks.length },
  ]
  for (let placed = 0; placed < Math.min(rf, nodeCount); placed++) {
    states = mergeEqual(
      states.flatMap(state => placeNextReplica(classes, rackKinds, state)),
      ({ replicas, unusedRacks }) => `${replicas} ${unusedRacks}`,
    )
    if (states.length > maxStates) return undefined
  }
  return mergeEqual(states, ({ replicas }) => replicas.join())
}

function placeNextReplica(
  classes: readonly NodeClass[],
  rackKinds: readonly (readonly number[])[],
  state: WalkState,
): readonly WalkState[] {
  const choices: { readonly weight: number; readonly state: WalkState }[] = []
  const choose = (nodeClass: number, nodes: number, next: WalkState) => {
    if (nodes === 0) return
    const replicas = changeCount(next.replicas, nodeClass, 1)
    const spareNodes = changeCount(next.spareNodes, nodeClass, -1)
    choices.push({ weight: nodes * classes[nodeClass]!.tokenCount, state: { ...next, replicas, spareNodes } })
  }
  for (const [kind, rack] of rackKinds.entries()) {
    const unusedRacks = changeCount(state.unusedRacks, kind, -1)
    const next = { ...state, unusedRacks, spareNodes: addCounts(state.spareNodes, rack) }
    for (const [nodeClass, nodes] of rack.entries()) choose(nodeClass, nodes * state.unusedRacks[kind]!, next)
  }
  if (state.repeats > 0)
    for (const [nodeClass, nodes] of state.spareNodes.entries())
      choose(nodeClass, nodes, { ...state, repeats: state.repeats - 1 })
  const total = sumBy(choices, ({ weight }) => weight)
  return choices.map(choice => ({ ...choice.state, probability: (state.probability * choice.weight) / total }))
}

function mergeEqual<T extends Placement>(placements: readonly T[], getKey: (placement: T) => string): readonly T[] {
  const merged = new Map<string, T>()
  for (const placement of placements) {
    const key = getKey(placement)
    merged.set(key, { ...placement, probability: placement.probability + (merged.get(key)?.probability ?? 0) })
  }
  return [...merged.values()]
}

function createCoordinatorView(
  topology: ClusterTopology,
  { localNodes, localAlive, reachesAllNodes }: CoordinatorClass,
  classes: readonly NodeClass[],
  replicas: readonly number[],
): CoordinatorView {
  const count = (liveOnly: boolean) => (datacenter: string | null) =>
    classes.reduce((sum, nodeClass, index) => {
      const isInScope = datacenter === null || topology.datacenters[nodeClass.datacenter] === datacenter
      return isInScope && (nodeClass.isLive || !liveOnly) ? sum + replicas[index]! : sum
    }, 0)
  return { alive: count(true), fullAlive: count(true), placed: count(false), localNodes, localAlive, reachesAllNodes }
}
