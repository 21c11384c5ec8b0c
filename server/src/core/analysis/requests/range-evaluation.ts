/**
 * Evaluates one request on the states of all token ranges. Finds the share of the ring that the coordinators can serve,
 * and the range with the least slack.
 */

import { type CoordinatorReach, countReplicasMissingWrite } from '../network/forwarded-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { RequestOperation } from './consistency-level.ts'
import type { ReplicaRequirement, RequestRequirement } from './request-requirements.ts'
import {
  type CoordinatorView,
  countNeededReplicas,
  countRespondingReplicas,
  evaluateRequirements,
} from './request-result.ts'

/** Coordinators with the same reachability, and their view of their datacenter and the cluster. */
export interface CoordinatorClass extends CoordinatorReach {
  readonly coordinators: readonly number[]
  /** The number of token owners in the datacenter, and how many of them are up and reachable. */
  readonly localNodes: number
  readonly localAlive: number
  readonly reachesAllNodes: boolean
}

/** The needed and the live replicas for one clause of a requirement. */
export interface RequirementCount {
  /** Null if replicas in all datacenters count. */
  readonly datacenter: string | null
  readonly needed: number
  /** The live replicas in the worst range, as seen by the best coordinator. */
  readonly alive: number
  /** Only full replicas count, not transient ones. Only reported when no full replica is up. */
  readonly full?: true
  /** Enough replicas are live, but the datacenter is joining, so they have no data yet. */
  readonly joining?: true
  /** The numbers count nodes that can store the batchlog of a logged batch, not replicas. */
  readonly batchlog?: true
  /** The number of pending replicas. Both numbers include them. Only reported if they make the request fail. */
  readonly pending?: number
}

/** An operation and the requirements that Cassandra checks for it. */
export interface RequestRequirements {
  readonly operation: RequestOperation
  readonly requirements: readonly RequestRequirement[]
}

export interface TokenRangeEvaluation {
  readonly verdict: 'survives' | 'partial' | 'fails'
  /** The share of the ring that the best coordinator can serve. Exactly 1 for all ranges and exactly 0 for none. */
  readonly fraction: number
  /** For each state, whether the best coordinator can serve it. */
  readonly isAvailable: readonly boolean[]
  readonly dependsOnCoordinator: boolean
  /** The range with the least slack for the best coordinator, and the requirement that fails there or comes closest. */
  readonly worst: WorstRange
  /** If the result depends on the coordinator, one coordinator class that can serve a range and one that cannot. */
  readonly disagreement:
    | { readonly serving: CoordinatorClass; readonly failing: CoordinatorClass; readonly state: RangeState }
    | undefined
}

export interface WorstRange {
  readonly state: RangeState | undefined
  readonly group: CoordinatorClass
  readonly requirement: RequestRequirement
  readonly required: readonly RequirementCount[]
}

/** Evaluates a request on all range states. `groups` must not be empty. */
export function evaluateRequestOnRanges(
  topology: ClusterTopology,
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  request: RequestRequirements,
): TokenRangeEvaluation {
  const { operation, requirements } = request
  const succeeds = groups.map(group =>
    states.map(
      state => evaluateRequirements(requirements, createRangeCoordinatorView(topology, state, group)).kind === 'ok',
    ),
  )
  const canServe =
    operation === 'counter' && groups.length > 1 ? evaluateCounterLeaders(states, groups, succeeds) : succeeds
  // These operations need one coordinator to serve the whole ring.
  if (operation === 'scan' || operation === 'truncate') for (const row of canServe) row.fill(row.every(Boolean))

  const isAvailable = states.map((_, s) => canServe.some(row => row[s]))
  let fraction = 0
  let disagreement: TokenRangeEvaluation['disagreement']
  states.forEach((state, s) => {
    if (!isAvailable[s]) return
    fraction += state.share
    const failingIndex = canServe.findIndex(row => !row[s])
    if (failingIndex >= 0)
      disagreement ??= { serving: groups[canServe.findIndex(row => row[s])]!, failing: groups[failingIndex]!, state }
  })

  // A cluster without tokens has no ranges, but the request must still be evaluated.
  const succeedsWithoutRanges =
    states.length === 0 && evaluateRequirements(requirements, createEmptyView(groups[0]!)).kind === 'ok'

  let worst: WorstRange | undefined
  return {
    ...toVerdict(
      states.length === 0 ? succeedsWithoutRanges : !isAvailable.includes(false),
      isAvailable.includes(true),
      fraction,
    ),
    isAvailable,
    dependsOnCoordinator: disagreement !== undefined,
    disagreement,
    get worst() {
      worst ??= findWorstRange(topology, states, groups, request)
      return worst
    },
  }
}

/**
 * Computes the availability of a counter write. A live replica in the coordinators' datacenter, the leader, applies it
 * first, so the leader's reachability decides (StorageProxy.findSuitableReplica, measured by test/lab). Cassandra picks
 * the leader at random, and this model assumes the best one. Without a live local replica a remote one leads, and is
 * assumed to reach the same nodes as the coordinator.
 */
function evaluateCounterLeaders(
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  succeeds: readonly (readonly boolean[])[],
): boolean[][] {
  const groupByNode = new Map(groups.flatMap(({ coordinators }, g) => coordinators.map(node => [node, g] as const)))
  return groups.map(({ reaches }, g) =>
    states.map(({ replicas }, s) => {
      const leaders = replicas.filter(node => groupByNode.has(node))
      if (leaders.length === 0) return succeeds[g]![s]!
      return leaders.some(node => reaches[node] === 1 && succeeds[groupByNode.get(node)!]![s])
    }),
  )
}

function toVerdict(
  isAllAvailable: boolean,
  isAnyAvailable: boolean,
  fraction: number,
): Pick<TokenRangeEvaluation, 'verdict' | 'fraction'> {
  if (isAllAvailable) return { verdict: 'survives', fraction: 1 }
  return isAnyAvailable ? { verdict: 'partial', fraction: Math.min(1, fraction) } : { verdict: 'fails', fraction: 0 }
}

export function getWorstReplicaCounts(evaluation: TokenRangeEvaluation): readonly RequirementCount[] {
  return evaluation.worst.required
}

export function createRangeCoordinatorView(
  topology: ClusterTopology,
  state: RangeState,
  group: CoordinatorClass,
): CoordinatorView {
  const getIndex = (name: string) => topology.datacenters.indexOf(name)
  const count = (datacenter: string | null, test: (node: number, i: number) => boolean) => {
    const scope = datacenter === null ? -1 : getIndex(datacenter)
    let sum = 0
    for (let i = 0; i < state.replicas.length; i++) {
      const node = state.replicas[i]!
      if ((datacenter === null || topology.datacenterByNode[node] === scope) && test(node, i)) sum++
    }
    return sum
  }

  const receiving = (datacenter: string | null) => {
    let sum = count(datacenter, node => group.reaches[node] === 1)
    for (let i = 0; group.forwarderReach && sum > 1 && i < topology.datacenters.length; i++)
      if (datacenter === null || topology.datacenters[i] === datacenter)
        sum -= countReplicasMissingWrite(i, state.replicas, group, topology.datacenterByNode)
    return sum
  }

  return {
    receiving,
    alive: datacenter => count(datacenter, node => group.reaches[node] === 1),
    fullAlive: datacenter => count(datacenter, (node, i) => group.reaches[node] === 1 && state.isFull[i]!),
    placed: datacenter => count(datacenter, () => true),
    localNodes: group.localNodes,
    localAlive: group.localAlive,
    reachesAllNodes: group.reachesAllNodes,
  }
}

function createEmptyView(group: CoordinatorClass): CoordinatorView {
  return {
    alive: () => 0,
    fullAlive: () => 0,
    placed: () => 0,
    localNodes: group.localNodes,
    localAlive: group.localAlive,
    reachesAllNodes: group.reachesAllNodes,
  }
}

/** The slack is the number of live replicas beyond those needed. It is negative if the requirement fails. */
type RangeWithSlack = WorstRange & { readonly slack: number }

/**
 * The range with the least slack, as seen by the node that decides the verdict: the best coordinator, the best leader
 * of a counter write, or the one coordinator that has to serve a whole scan.
 */
export function findWorstRange(
  topology: ClusterTopology,
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  { operation, requirements }: RequestRequirements,
): WorstRange {
  const ranges = states.length > 0 ? states : [undefined]
  const pickBest = (candidates: readonly RangeWithSlack[]) => candidates.reduce((a, b) => (b.slack > a.slack ? b : a))
  const pickWorst = (candidates: readonly RangeWithSlack[]) => candidates.reduce((a, b) => (b.slack < a.slack ? b : a))
  if (operation === 'scan')
    return pickBest(
      groups.map(group =>
        pickWorst(ranges.map(state => findTightestRequirement(topology, state, group, requirements))),
      ),
    )
  return pickWorst(
    ranges.map(state => {
      const holdsReplica = ({ coordinators }: CoordinatorClass) =>
        state?.replicas.some(node => coordinators.includes(node))
      const leaders = operation === 'counter' ? groups.filter(holdsReplica) : []
      return pickBest(
        (leaders.length > 0 ? leaders : groups).map(group =>
          findTightestRequirement(topology, state, group, requirements),
        ),
      )
    }),
  )
}

/** Returns the first requirement that fails, or else the one with the least slack. */
function findTightestRequirement(
  topology: ClusterTopology,
  state: RangeState | undefined,
  group: CoordinatorClass,
  requirements: readonly RequestRequirement[],
): RangeWithSlack {
  const view = state ? createRangeCoordinatorView(topology, state, group) : createEmptyView(group)
  let tightest: RangeWithSlack | undefined
  for (const requirement of requirements) {
    const required = getRequirementCounts(requirement, view, {
      group,
      datacenter: topology.nodes[group.coordinators[0]!]!.datacenter,
    })
    const slack = Math.min(...required.map(count => count.alive - count.needed))
    // If the batchlog has enough nodes, the replica counts are more informative.
    if (!tightest || slack < tightest.slack || (tightest.requirement.kind === 'batchlog' && tightest.slack >= 0))
      tightest = { state, group, requirement, required, slack }
    if (slack < 0) break
  }
  return tightest!
}

/**
 * Returns the needed and the live counts of a requirement for one range, as seen by the coordinators of a datacenter.
 */
export function getRequirementCounts(
  requirement: RequestRequirement,
  view: CoordinatorView,
  { group, datacenter }: { readonly group: CoordinatorClass; readonly datacenter: string },
): readonly RequirementCount[] {
  switch (requirement.kind) {
    case 'batchlog':
      return [{ datacenter, needed: Math.min(2, view.localNodes), alive: view.localAlive, batchlog: true }]
    case 'every node': {
      const alive = group.reaches.reduce((sum, bit) => sum + bit, 0)
      return [{ datacenter: null, needed: group.reaches.length, alive }]
    }
    case 'replicas':
      return getReplicaCounts(requirement, view)
  }
}

function getReplicaCounts(requirement: ReplicaRequirement, view: CoordinatorView): readonly RequirementCount[] {
  const required: RequirementCount[] = requirement.clauses.map(({ datacenter, needed }) => ({
    datacenter,
    needed: countNeededReplicas(needed, view.placed(datacenter)),
    alive: countRespondingReplicas(requirement, view, datacenter),
  }))
  const scope = requirement.clauses.length === 1 ? requirement.clauses[0]!.datacenter : null
  if (requirement.needsFull && view.fullAlive(scope) === 0)
    required.push({ datacenter: scope, needed: 1, alive: 0, full: true })
  // EACH_QUORUM requires nothing if the replication map has no datacenters.
  return required.length > 0 ? required : [{ datacenter: null, needed: 0, alive: 0 }]
}
