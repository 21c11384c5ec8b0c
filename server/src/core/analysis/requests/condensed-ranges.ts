/**
 * Condenses the token ranges of a ring when there are many coordinator classes.
 *
 * In a sparse mesh every coordinator reaches different nodes, so no two ranges look the same to all of them. A verdict
 * only depends on the set of live replica counts that the coordinators see. Ranges with the same set therefore form one
 * state, and a few coordinators represent all.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ForwarderReach } from '../network/forwarded-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import type { ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import { type AffectedNodeMask, getAffectedNodes } from './affected-nodes.ts'
import { createTokenRangeClassifier, getReachabilityDeviations } from './deviating-coordinators.ts'
import {
  type CountEncoder,
  createCountEncoder,
  createMissedWeight,
  createObserver,
  type Observation,
} from './observed-counts.ts'
import type { CoordinatorClass, RequestRequirements } from './range-evaluation.ts'
import { isForwardedWrite } from './request-requirements.ts'

export interface CondensedTokenRanges {
  readonly states: readonly RangeState[]
  /** The state of each ring position. */
  readonly stateByPosition: Int32Array
  /** The representatives. In every state, each count that some coordinator sees is also seen by one of them. */
  readonly groups: readonly CoordinatorClass[]
}

/** Up to this many coordinator classes are evaluated individually, without condensing. */
export const maxUncondensedCoordinatorClasses = 12

/**
 * Condenses the ranges for a request. Returns undefined if that gains nothing, or if one coordinator must serve the
 * whole ring. The caller then evaluates each coordinator class individually.
 */
export function condenseTokenRanges(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  { groups, healthyGroups }: CoordinatorSets,
  request: RequestRequirements,
): CondensedTokenRanges | undefined {
  const { operation, requirements } = request
  if (groups.length <= maxUncondensedCoordinatorClasses || operation === 'scan' || operation === 'truncate')
    return undefined
  const forwarderReach = isForwardedWrite(requirements) ? groups[0]!.forwarderReach : undefined
  return condenseAfterFailure(ring, parts, { groups, healthyGroups, forwarderReach }, request)
}

/** Keyed by the coordinators or, for forwarded writes, by their forwarders. `healthyGroups` only saves time. */
const condenseAfterFailure = memoizeWithKey(
  (
    ring: RingLayout,
    parts: readonly ReplicaPlacementPart[],
    { groups, healthyGroups, forwarderReach }: CoordinatorSets & Pick<CondenseOptions, 'forwarderReach'>,
    request: RequestRequirements,
  ): CondensedTokenRanges | undefined => {
    const healthy =
      healthyGroups && healthyGroups !== groups
        ? condenseTokenRanges(ring, parts, { groups: healthyGroups }, request)
        : undefined
    const affected = healthy && findAffectedNodes(ring, parts, groups, healthyGroups!)
    return buildCondensedRanges(ring, parts, groups, { forwarderReach, ...(affected ? { healthy, affected } : {}) })
  },
  (_ring, parts, { groups, forwarderReach }) => [parts, forwarderReach ?? groups],
)

/** The live coordinators and, if known, the coordinators without the failure. */
export interface CoordinatorSets {
  readonly groups: readonly CoordinatorClass[]
  readonly healthyGroups?: readonly CoordinatorClass[] | undefined
}

/**
 * Finds the nodes that the failure affects. Returns undefined if some range may have no coordinator with the majority
 * view of its replicas, because any node may then matter.
 */
function findAffectedNodes(
  { topology }: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  groups: readonly CoordinatorClass[],
  healthyGroups: readonly CoordinatorClass[],
): AffectedNodeMask | undefined {
  const views = [
    getReachabilityDeviations(topology.nodes.length, healthyGroups),
    getReachabilityDeviations(topology.nodes.length, groups),
  ]
  const replicaCount = sumBy(parts, part => part.replicaCount)
  const maxDeviations = Math.max(...views.map(({ maxDeviants }) => maxDeviants))
  return replicaCount * maxDeviations < Math.min(groups.length, healthyGroups.length)
    ? getAffectedNodes(healthyGroups, groups, views[0]!.majority)
    : undefined
}

interface CondenseOptions {
  readonly forwarderReach: ForwarderReach | undefined
  /** The result without the failure. Ranges with no affected node keep their state. */
  readonly healthy?: CondensedTokenRanges | undefined
  readonly affected?: AffectedNodeMask
}

function buildCondensedRanges(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  groups: readonly CoordinatorClass[],
  { forwarderReach, ...previous }: CondenseOptions,
): CondensedTokenRanges | undefined {
  const encoder = createCountEncoder(ring, parts)
  if (!encoder) return undefined

  const views = getReachabilityDeviations(ring.topology.nodes.length, groups)
  const table = createStateTable()
  const representatives = new Set<number>()
  const observe = createObserver(views, groups, forwarderReach && createMissedWeight(ring.topology, forwarderReach))
  const getKind = createTokenRangeClassifier(ring.topology, views, forwarderReach !== undefined)
  const stateByKind = new Map<number, number>()

  const getState = (replicas: Int32Array, position: number) => {
    const kind = getKind(replicas)
    const cached = stateByKind.get(kind)
    if (cached !== undefined) return cached
    const observation = observe(replicas, encoder)
    const state = table.intern(observation, position)
    if (table.states[state]!.position === position)
      for (const group of observation.listExamples()) representatives.add(group)
    if (kind >= 0) stateByKind.set(kind, state)
    return state
  }

  const stateByPosition = assignStates(encoder.getReplicas, getState, previous, ring.owners.length)
  for (let position = 0; position < stateByPosition.length; position++)
    table.states[stateByPosition[position]!]!.share += ring.shares ? ring.shares[position]! : 1 / ring.owners.length

  const states = table.states.map(({ share, position }): RangeState => {
    const replicas = [...encoder.getReplicas(position)]
    return { share, position, replicas, isFull: replicas.map((_, i) => encoder.isFull[i]!) }
  })
  return { states, stateByPosition, groups: [...representatives].sort((a, b) => a - b).map(group => groups[group]!) }
}

/** Assigns a state to each position. Only examines the affected ranges, and one range for each state that is kept. */
function assignStates(
  getReplicas: CountEncoder['getReplicas'],
  getState: (replicas: Int32Array, position: number) => number,
  { healthy, affected }: Omit<CondenseOptions, 'forwarderReach'>,
  size: number,
): Int32Array {
  const stateByPosition = new Int32Array(size)
  /** Maps each state without the failure to its new state. */
  const newStates = new Int32Array(healthy ? healthy.states.length : 0).fill(-1)
  for (let position = 0; position < size; position++) {
    const replicas = getReplicas(position)
    const oldState = healthy && affected && !hasMarkedNode(affected, replicas) ? healthy.stateByPosition[position]! : -1
    const reused = oldState < 0 ? -1 : newStates[oldState]!
    const state = reused < 0 ? getState(replicas, position) : reused
    if (oldState >= 0) newStates[oldState] = state
    stateByPosition[position] = state
  }
  return stateByPosition
}

function hasMarkedNode(marked: Uint8Array, nodes: Int32Array): boolean {
  for (let i = 0; i < nodes.length; i++) if (marked[nodes[i]!]) return true
  return false
}

interface InternedState {
  readonly placed: number
  readonly counts: Float64Array
  /** The first ring position in this state. */
  readonly position: number
  readonly id: number
  share: number
}

/** Interns states in a hash table. Building a string key for each of hundreds of thousands of ranges would dominate. */
function createStateTable() {
  const states: InternedState[] = []
  const byHash = new Map<number, InternedState[]>()
  return {
    states: states as readonly InternedState[],
    intern({ placed, counts, length }: Observation, position: number): number {
      let hash = placed | 0
      for (let i = 0; i < length; i++) hash = (Math.imul(hash, 31) + counts[i]!) | 0
      const bucket = byHash.get(hash)
      const existing = bucket?.find(candidate => {
        if (candidate.placed !== placed || candidate.counts.length !== length) return false
        for (let i = 0; i < length; i++) if (candidate.counts[i] !== counts[i]) return false
        return true
      })
      if (existing) return existing.id
      const state = { placed, counts: counts.slice(0, length), position, share: 0, id: states.length }
      states.push(state)
      if (bucket) bucket.push(state)
      else byHash.set(hash, [state])
      return state.id
    },
  }
}
