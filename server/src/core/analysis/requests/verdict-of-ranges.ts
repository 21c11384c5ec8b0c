/**
 * One request judged on the states of all ranges: who of the coordinators can serve which part of the ring, and where
 * it is tightest.
 */

import { replicasMissed, type SeenNodes } from '../network/passed-on-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import type { Operation } from './consistency-level.ts'
import { answeringTo, answerTo, type CoordinatorView, countedIn, neededOf } from './request-answer.ts'
import type { Check, ReplicaCheck } from './request-checks.ts'

/** Coordinators that see the same, and what they see of their datacenter and the cluster. */
export interface CoordinatorClass extends SeenNodes {
  readonly coordinators: readonly number[]
  /** Token owners of the datacenter, and how many of them are alive and reached. */
  readonly localNodes: number
  readonly localAlive: number
  readonly everyNode: boolean
}

export interface Requirement {
  /** null: replicas of all datacenters count. */
  readonly datacenter: string | null
  readonly needed: number
  /** In the worst range, as the best coordinator sees it. */
  readonly alive: number
  /** Only full replicas count, no transient ones; told where none is left. */
  readonly full?: true
  /** The datacenter is joining: its copies hold nothing yet. */
  readonly joining?: true
  /** The numbers count nodes that can store the batchlog of a logged batch, not replicas. */
  readonly batchlog?: true
}

/** What is asked, and what the server tests for it. */
export interface JudgedRequest {
  readonly operation: Operation
  readonly checks: readonly Check[]
}

export interface Judgement {
  readonly verdict: 'survives' | 'partial' | 'fails'
  /** Share of the ring that the best coordinator serves; exactly 1 or 0 when all or nothing is. */
  readonly fraction: number
  /** By state: whether the best coordinator serves it. */
  readonly isServed: readonly boolean[]
  readonly dependsOnCoordinator: boolean
  /** The tightest range for the best coordinator, and the check that fails there or comes nearest to failing. */
  readonly worst: WorstRange
  /** Of a request that depends on the coordinator: one that can serve a range and one that cannot. */
  readonly differ:
    | { readonly can: CoordinatorClass; readonly cannot: CoordinatorClass; readonly state: RangeState }
    | undefined
}

export interface WorstRange {
  readonly state: RangeState | undefined
  readonly group: CoordinatorClass
  readonly check: Check
  readonly required: readonly Requirement[]
}

/** Judges a request; `groups` must not be empty. */
export function judge(
  shape: ClusterShape,
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  request: JudgedRequest,
): Judgement {
  const { operation, checks } = request
  const seen = groups.map(group => states.map(state => answerTo(checks, viewOf(shape, state, group)).kind === 'ok'))
  const served = operation === 'counter' && groups.length > 1 ? servedByLeaders(states, groups, seen) : seen
  // One coordinator serves the whole of these, or none of it.
  if (operation === 'scan' || operation === 'truncate') for (const each of served) each.fill(each.every(Boolean))
  const isServed = states.map((_, s) => served.some(each => each[s]))
  let fraction = 0
  let differ: Judgement['differ']
  states.forEach((state, s) => {
    if (!isServed[s]) return
    fraction += state.share
    const cannot = served.findIndex(each => !each[s])
    if (cannot >= 0) differ ??= { can: groups[served.findIndex(each => each[s])]!, cannot: groups[cannot]!, state }
  })
  // A cluster without a ring has no ranges to serve from, yet the request is asked.
  const isEmptyServed = states.length === 0 && answerTo(checks, emptyView(groups[0]!)).kind === 'ok'
  let worst: WorstRange | undefined
  return {
    ...verdictOf(states.length === 0 ? isEmptyServed : !isServed.includes(false), isServed.includes(true), fraction),
    isServed,
    dependsOnCoordinator: differ !== undefined,
    differ,
    get worst() {
      worst ??= findWorstRange(shape, states, groups, request)
      return worst
    },
  }
}

/**
 * A counter is written by one live replica of the coordinators' datacenter first, and what that one reaches decides
 * (StorageProxy.findSuitableReplica, measured by test/lab). The server leaves to chance which one; here it is the best.
 * Where none lives there, one elsewhere does it, which is taken to reach what the coordinator reaches.
 */
function servedByLeaders(
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  seen: readonly (readonly boolean[])[],
): boolean[][] {
  const groupOf = new Map(groups.flatMap(({ coordinators }, g) => coordinators.map(node => [node, g] as const)))
  return groups.map(({ reaches }, g) =>
    states.map(({ members }, s) => {
      const leaders = members.filter(node => groupOf.has(node))
      if (leaders.length === 0) return seen[g]![s]!
      return leaders.some(node => reaches[node] === 1 && seen[groupOf.get(node)!]![s])
    }),
  )
}

function verdictOf(isWhole: boolean, isSome: boolean, fraction: number): Pick<Judgement, 'verdict' | 'fraction'> {
  if (isWhole) return { verdict: 'survives', fraction: 1 }
  return isSome ? { verdict: 'partial', fraction: Math.min(1, fraction) } : { verdict: 'fails', fraction: 0 }
}

export function worstRequirement(judgement: Judgement): readonly Requirement[] {
  return judgement.worst.required
}

export function viewOf(shape: ClusterShape, state: RangeState, group: CoordinatorClass): CoordinatorView {
  const index = (name: string) => shape.datacenters.indexOf(name)
  const count = (datacenter: string | null, test: (node: number, i: number) => boolean) => {
    const scope = datacenter === null ? -1 : index(datacenter)
    let sum = 0
    for (let i = 0; i < state.members.length; i++) {
      const node = state.members[i]!
      if ((datacenter === null || shape.datacenterOf[node] === scope) && test(node, i)) sum++
    }
    return sum
  }
  const taking = (datacenter: string | null) => {
    let sum = count(datacenter, node => group.reaches[node] === 1)
    for (let i = 0; group.passesOn && sum > 1 && i < shape.datacenters.length; i++)
      if (datacenter === null || shape.datacenters[i] === datacenter)
        sum -= replicasMissed(i, state.members, group, shape.datacenterOf)
    return sum
  }
  return {
    taking,
    alive: datacenter => count(datacenter, node => group.reaches[node] === 1),
    fullAlive: datacenter => count(datacenter, (node, i) => group.reaches[node] === 1 && state.full[i]!),
    placed: datacenter => count(datacenter, () => true),
    localNodes: group.localNodes,
    localAlive: group.localAlive,
    everyNode: group.everyNode,
  }
}

function emptyView(group: CoordinatorClass): CoordinatorView {
  return {
    alive: () => 0,
    fullAlive: () => 0,
    placed: () => 0,
    localNodes: group.localNodes,
    localAlive: group.localAlive,
    everyNode: group.everyNode,
  }
}

/** With live replicas beyond what is needed: negative where the check fails. */
type Slackened = WorstRange & { readonly slack: number }

/**
 * The range with the least slack, as seen by the node that decides the verdict: the best coordinator, the best leader
 * of a counter write, or the one coordinator that has to serve a whole scan.
 */
function findWorstRange(
  shape: ClusterShape,
  states: readonly RangeState[],
  groups: readonly CoordinatorClass[],
  { operation, checks }: JudgedRequest,
): WorstRange {
  const ranges = states.length > 0 ? states : [undefined]
  const best = (all: readonly Slackened[]) => all.reduce((a, b) => (b.slack > a.slack ? b : a))
  const worst = (all: readonly Slackened[]) => all.reduce((a, b) => (b.slack < a.slack ? b : a))
  if (operation === 'scan')
    return best(groups.map(group => worst(ranges.map(state => tightestCheck(shape, state, group, checks)))))
  return worst(
    ranges.map(state => {
      const holdsReplica = ({ coordinators }: CoordinatorClass) =>
        state?.members.some(node => coordinators.includes(node))
      const leaders = operation === 'counter' ? groups.filter(holdsReplica) : []
      return best((leaders.length > 0 ? leaders : groups).map(group => tightestCheck(shape, state, group, checks)))
    }),
  )
}

/** The first check that fails, else the one with the least slack. */
function tightestCheck(
  shape: ClusterShape,
  state: RangeState | undefined,
  group: CoordinatorClass,
  checks: readonly Check[],
): Slackened {
  const view = state ? viewOf(shape, state, group) : emptyView(group)
  let tight: Slackened | undefined
  for (const check of checks) {
    const required = requiredBy(check, view, { group, datacenter: shape.nodes[group.coordinators[0]!]!.datacenter })
    const slack = Math.min(...required.map(each => each.alive - each.needed))
    // Where the batchlog has its nodes, the replicas say more.
    if (!tight || slack < tight.slack || (tight.check.kind === 'batchlog' && tight.slack >= 0))
      tight = { state, group, check, required, slack }
    if (slack < 0) break
  }
  return tight!
}

/** What a check asks of a range, as the coordinators of a datacenter see it. */
export function requiredBy(
  check: Check,
  view: CoordinatorView,
  { group, datacenter }: { readonly group: CoordinatorClass; readonly datacenter: string },
): readonly Requirement[] {
  switch (check.kind) {
    case 'batchlog':
      return [{ datacenter, needed: Math.min(2, view.localNodes), alive: view.localAlive, batchlog: true }]
    case 'every node': {
      const alive = group.reaches.reduce((sum, yes) => sum + yes, 0)
      return [{ datacenter: null, needed: group.reaches.length, alive }]
    }
    case 'replicas':
      return requiredReplicas(check, view)
  }
}

function requiredReplicas(check: ReplicaCheck, view: CoordinatorView): readonly Requirement[] {
  const required: Requirement[] = check.clauses.map(({ datacenter, needed }) => ({
    datacenter,
    needed: neededOf(needed, view.placed(datacenter)),
    alive: answeringTo(check, view, datacenter),
    ...(datacenter !== null && check.empty?.includes(datacenter) ? { joining: true } : {}),
  }))
  const scope = check.clauses.length === 1 ? check.clauses[0]!.datacenter : null
  if (check.needsFull && countedIn(check, view.fullAlive, scope) === 0)
    required.push({ datacenter: scope, needed: 1, alive: 0, full: true })
  // A map without datacenters requires nothing by EACH_QUORUM.
  return required.length > 0 ? required : [{ datacenter: null, needed: 0, alive: 0 }]
}
