/** Locates an outcome on the ring: the replicas of one range with its counts, and the unavailable ranges. */

import { lazy, memoize, memoizeWithKey } from '../../cache/memoize.ts'
import type { Failure } from '../network/reachability.ts'
import { computeRangeStates, mapPositionsToStates, type RangeState } from '../replicas/range-states.ts'
import type { ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import { getPlacementParts } from '../replicas/replica-placement.ts'
import { maxUncondensedCoordinatorClasses } from '../requests/condensed-ranges.ts'
import type { RequestRequirements } from '../requests/range-evaluation.ts'
import {
  type CoordinatorClass,
  evaluateRequestOnRanges,
  findWorstRange,
  type RequirementCount,
} from '../requests/range-evaluation.ts'
import type { ClusterTopology, RingReplication } from '../ring/cluster-topology.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import { canonicalizeCoordinators, listActualNodes } from './canonical-failure.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { FailureOutcome } from './outcome.ts'
import { selectCoordinators } from './request-evaluator.ts'
import { resolveClientRequest } from './resolved-request.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'

export interface AffectedRanges {
  /** The nodes that count toward the request in one of the worst ranges. Without tokens, it is a possible range. */
  readonly replicas: readonly number[]
  /** For equal slices of the ring, the share of each that is unavailable. Set if the tokens are known and some is. */
  readonly slices?: readonly number[]
  /** Set if the result depends on the coordinator: one that lacks the most replicas, with its counts. */
  readonly weakest?: { readonly coordinator: number; readonly required: readonly RequirementCount[] }
}

type Outcome = Pick<
  FailureOutcome,
  'operation' | 'level' | 'commitLevel' | 'clientDatacenter' | 'verdict' | 'required'
> &
  Partial<Pick<FailureOutcome, 'dependsOnCoordinator'>>

type RangeLocator = (outcome: Outcome) => AffectedRanges | undefined

const sliceCount = 72

/**
 * Returns a function for the outcomes of one replication from one datacenter. It returns undefined if no range has
 * the counts of the outcome, or if the coordinators differ so much that only the evaluator's shortcuts are affordable.
 */
export function createRangeLocator(
  cluster: SimulatedCluster,
  failure: Failure,
  replication: RingReplication,
  datacenter: string,
): RangeLocator {
  const live = getLiveCoordinators(cluster, failure, datacenter)
  if (live.length === 0 || live.length > maxUncondensedCoordinatorClasses) return () => undefined
  const canonical = cluster.ring ? undefined : canonicalizeCoordinators(cluster.topology, live)
  if (!canonical) return createLocator(cluster, live, replication, datacenter)
  const locate = getCanonicalLocator(cluster, canonical, replication, datacenter)
  const actualNodes = listActualNodes(cluster.topology, live[0]!.reaches)
  return outcome => {
    const located = locate(outcome)
    return located && { replicas: located.replicas.map(node => actualNodes[node]!) }
  }
}

/** Equivalent failures share the `required` array of a request, and with it the example. */
const getCanonicalLocator = memoizeWithKey(
  (...args: Parameters<typeof createLocator>): RangeLocator =>
    memoizeWithKey(createLocator(...args), ({ required }) => [required]),
  (cluster, canonical, replication) => [cluster, canonical, replication],
)

function createLocator(
  cluster: SimulatedCluster,
  live: readonly CoordinatorClass[],
  replication: RingReplication,
  datacenter: string,
): RangeLocator {
  const { topology } = cluster
  const ring = cluster.ring ?? getUnluckyRing(topology, live)
  const parts = getPlacementParts(ring, replication)
  const countUnreachable = ({ replicas }: RangeState) => replicas.filter(node => !isReachedByAll(live, node)).length
  const getWorstFirst = memoize((groups: readonly CoordinatorClass[]) =>
    getStates(ring, parts, groups).states.toSorted((a, b) => countUnreachable(b) - countUnreachable(a)),
  )

  return outcome => {
    const { operation, level, commitLevel } = outcome
    const request = resolveClientRequest(cluster, replication, { operation, level, commitLevel, datacenter })
    if (!request) return undefined

    const groups = selectCoordinators(live, request)
    const state = getWorstFirst(groups).find(candidate =>
      areCountsEqual(findWorstRange(topology, [candidate], groups, request).required, outcome.required),
    )
    if (!state) return undefined

    const replicas = state.replicas.filter(node =>
      outcome.required.some(
        count => count.datacenter === null || count.datacenter === topology.nodes[node]!.datacenter,
      ),
    )
    const weakest = outcome.dependsOnCoordinator && findWeakest(topology, getWorstFirst(groups), groups, request)
    if (!ring.shares || !cluster.ring || outcome.verdict === 'survives')
      return { replicas, ...(weakest && { weakest }) }
    return { replicas, slices: sliceRing(ring.shares, testRanges(ring, parts, groups, request)) }
  }
}

function findWeakest(
  topology: ClusterTopology,
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  request: RequestRequirements,
): AffectedRanges['weakest'] {
  const countSpare = (required: readonly RequirementCount[]): number =>
    Math.min(...required.map(({ alive, needed }) => alive - needed))
  return groups
    .map(group => ({
      coordinator: group.coordinators[0]!,
      required: findWorstRange(topology, states, [group], request).required,
    }))
    .reduce((a, b) => (countSpare(b.required) < countSpare(a.required) ? b : a))
}

const getStates = memoizeWithKey(
  (ring: RingLayout, parts: readonly ReplicaPlacementPart[], groups: readonly CoordinatorClass[]) => ({
    states: computeRangeStates(ring, parts, groups),
    getStateByPosition: lazy(() => mapPositionsToStates(ring, parts, groups)),
  }),
  (_ring, parts, groups) => [groups, parts],
)

type RangeTest = (position: number) => boolean

function testRanges(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  groups: readonly CoordinatorClass[],
  request: RequestRequirements,
): RangeTest {
  const { states, getStateByPosition } = getStates(ring, parts, groups)
  const { isAvailable } = evaluateRequestOnRanges(ring.topology, states, groups, request)
  return position => !isAvailable[getStateByPosition()[position]!]
}

interface InspectedRanges {
  /** No coordinator can serve the range. */
  readonly isUnavailable: RangeTest
  /** Counts for the best coordinator. Returns undefined if none is up. */
  readonly countReplicas: (position: number) => readonly RequirementCount[] | undefined
}

/** Evaluates the request of an outcome for each range of `ring`. Undefined if the coordinators differ too much. */
export function inspectRanges(
  cluster: SimulatedCluster,
  {
    ring,
    replication,
    failure,
  }: { readonly ring: RingLayout; readonly replication: RingReplication; readonly failure: Failure },
  { operation, level, commitLevel, clientDatacenter: datacenter }: Outcome,
): InspectedRanges | undefined {
  const live = getLiveCoordinators(cluster, failure, datacenter)
  if (live.length === 0) return { isUnavailable: () => true, countReplicas: () => undefined }
  const request = resolveClientRequest(cluster, replication, { operation, level, commitLevel, datacenter })
  if (!request || live.length > maxUncondensedCoordinatorClasses) return undefined

  const [parts, groups] = [getPlacementParts(ring, replication), selectCoordinators(live, request)]
  const { states, getStateByPosition } = getStates(ring, parts, groups)
  return {
    isUnavailable: testRanges(ring, parts, groups, request),
    countReplicas: position =>
      findWorstRange(ring.topology, [states[getStateByPosition()[position]!]!], groups, request).required,
  }
}

const countFields = ['datacenter', 'needed', 'alive', 'full', 'joining', 'batchlog'] as const

const areCountsEqual = (a: readonly RequirementCount[], b: readonly RequirementCount[]): boolean =>
  a.length === b.length && a.every((count, index) => countFields.every(field => count[field] === b[index]![field]))

const isReachedByAll = (groups: readonly CoordinatorClass[], node: number): boolean =>
  groups.every(({ reaches }) => reaches[node] === 1)

const getUnluckyRing = memoizeWithKey(buildUnluckyRing, (_topology, groups) => [groups])

/** Gives each node one token, and puts the unreachable ones side by side, so that they share ranges. */
function buildUnluckyRing(topology: ClusterTopology, groups: readonly CoordinatorClass[]): RingLayout {
  const owners = [false, true].flatMap(isReached =>
    topology.ownersByDatacenter.flatMap(nodes => nodes.filter(node => isReachedByAll(groups, node) === isReached)),
  )
  return { topology, owners: Int32Array.from(owners), shares: undefined }
}

function sliceRing(shares: Float64Array, isUnavailable: (position: number) => boolean): readonly number[] {
  const slices = new Array<number>(sliceCount).fill(0)
  let start = 0
  for (const [position, share] of shares.entries()) {
    const end = start + share * sliceCount
    if (isUnavailable(position))
      for (let slice = Math.floor(start); slice < Math.min(end, sliceCount); slice++)
        slices[slice]! += Math.min(end, slice + 1) - Math.max(start, slice)
    start = end
  }
  return slices
}
