/**
 * The goals that remedies are searched for: an assertion, a finding, or a set of failures. Whether a goal is reached is
 * decided by the assertion, the rule or the assessment that reported it.
 */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { failureKinds, isMeshKind } from '../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../analysis/network/reachability.ts'
import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { listAssertedRequests } from '../assertions/asserted-requests.ts'
import { evaluateAssertion } from '../assertions/evaluate-assertion.ts'
import type { AssertionOptions } from '../assertions/survival-assertion.ts'
import { evaluateSurvivalAssertion } from '../assertions/survival-assertion.ts'
import { unique } from '../collections/lists.ts'
import type { RawFinding } from '../findings/finding.ts'
import { getWorkloads, type Workload } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { findLoginWorkload } from '../model/keyspace/logins.ts'
import { findKeyspaceViews } from '../model/keyspace/views.ts'
import type { SurvivalAssertion } from '../project-config/assertion.ts'
import type { MissedGoal } from '../rules/rule.ts'
import { changeRequest, type RequestSelection, selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import { type KeyspaceRequest, listKeyspaceRequests } from '../simulation/requests/workload-requests.ts'
import { asGiven, prepareCluster } from '../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../simulation/tolerance/compute-tolerance.ts'
import type { ToleranceOptions } from '../simulation/tolerance/tolerance.ts'
import type { Span } from '../source/span.ts'
import { runKeyspaceRule } from '../workspace/checks/check-subjects.ts'
import type { LayoutMove } from './layout-candidates.ts'
import type { ChangeTarget } from './remedy-change.ts'
import { createCandidateTest, createRotatingSearch, getCluster, mayFail } from './request-checks.ts'

export type Move = LayoutMove | 'levels' | 'failover'

export interface Goal extends ChangeTarget {
  /** Tells the goals of a keyspace apart. */
  readonly key: string
  /** The requests that miss the goal. */
  readonly requests: readonly KeyspaceRequest[]
  /** The kinds of failures that they must survive. Empty if the goal is not about failures. */
  readonly kinds: readonly FailureKind[]
  readonly moves: readonly Move[]
  /** A remedy may lower a consistency level. */
  readonly mayWeaken: boolean
  readonly isAssertion?: boolean
  /** Set if the goal is to survive one particular failure. It lists the datacenters that are then down. */
  readonly lostDatacenters?: readonly string[]
  /** Only an info reports it. */
  readonly isOptional?: boolean
  /** Checks whether the roles miss the goal too, which no RF of the keyspace changes. */
  readonly lacksRoles?: () => boolean
  /** Logins do not count, so a remedy says that they may still fail. */
  readonly omitsRoles?: true
  /** The other keyspaces for which the same assertion fails. */
  readonly alsoFailing?: readonly string[]
  /** Takes the keyspace of the changed cluster. */
  isReached(keyspace: Keyspace): boolean
  /** Checks whether the requests survive if the roles are left aside. Otherwise no change of the roles can help. */
  survivesAlone(keyspace: Keyspace): boolean
}

/** The failures that each move can make up for. Where a new node would be in the mesh is unknown. */
const kindsByPurchase: { readonly [M in Move]?: readonly FailureKind[] } = {
  nodes: ['node', 'rack', 'zone', 'datacenter', 'link'],
  // With two racks, the step from QUORUM to LOCAL_QUORUM needs a third, whichever failure it is taken for.
  racks: ['node', 'rack', 'zone', 'datacenter', 'link'],
  datacenter: ['datacenter', 'link'],
}

function listMoves(kinds: readonly FailureKind[], canChangeLevels: boolean): readonly Move[] {
  const purchases = (['nodes', 'racks', 'datacenter'] as const).filter(move =>
    kinds.some(kind => kindsByPurchase[move]!.includes(kind)),
  )
  const levels = canChangeLevels ? (['levels'] as const) : []
  return ['raise', 'lower', 'failover', ...levels, ...(kinds.some(isMeshKind) ? [] : purchases)]
}

const listWorkloads = (requests: readonly KeyspaceRequest[]): readonly Workload[] =>
  unique(requests.map(({ workload }) => workload))

/** No remedy settles an unknown replication of `system_auth`. */
const stated = { dependencies: 'stated' } as const
const alone = { dependencies: 'none' } as const

/** A write at ANY needs no replica, so only its coordinator or its role can make it miss a goal. */
function lacksRoles(
  requests: readonly KeyspaceRequest[],
  misses: (request: KeyspaceRequest, options: AssertionOptions) => boolean,
): boolean {
  return requests
    .filter(request => findLoginWorkload(getCluster(request)))
    .map(request => changeRequest(request, { ...request, operation: 'write', level: 'ANY' }))
    .some(write => misses(write, stated) && !misses(write, alone))
}

export function createAssertionGoal(keyspace: Keyspace, source: SurvivalAssertion): Goal {
  const narrowTo = ({ name, nameSpan }: Keyspace) => ({ ...source, keyspace: { value: name, span: nameSpan } })
  const assertion = narrowTo(keyspace)
  const others = source.keyspace
    ? []
    : keyspace.cluster!.keyspaces.filter(other => other !== keyspace && !other.isSystem)

  const { failure } = assertion
  const listRequests = (subject: Keyspace): readonly KeyspaceRequest[] => {
    const asserted = listAssertedRequests(subject, assertion)
    return asserted.ok ? asserted.value : []
  }

  // Most candidates already fail when one unit is down, which is far cheaper to find out.
  const failsWithOne = (request: KeyspaceRequest, options: AssertionOptions): boolean =>
    failure.any.some(
      ({ unit }) =>
        computeTolerance(asGiven(getCluster(request)), request, unit, { ...options, upTo: 1 }).fails.size <= 1,
    )
  const misses = (request: KeyspaceRequest, options: AssertionOptions = stated): boolean =>
    evaluateSurvivalAssertion(prepareCluster(getCluster(request), 'as-given'), request, failure, options).kind !==
    'holds'
  const createTest = (options: AssertionOptions) =>
    createCandidateTest(
      request => (!isLocalLevel(request.level) && failsWithOne(request, options)) || misses(request, options),
    )
  const [passes, passesAlone] = [createTest(stated), createTest(alone)]

  const requests = listRequests(keyspace).filter(request => misses(request))
  const kinds = [...failure.any, ...failure.named].map(({ unit }) => unit)
  return {
    key: JSON.stringify({ ...assertion, keyspace: undefined }, (key, value) => (key === 'span' ? undefined : value)),
    keyspace,
    requests,
    workloads: listWorkloads(requests),
    kinds,
    moves: listMoves(kinds, assertion.level === undefined),
    mayWeaken: true,
    isAssertion: true,
    lacksRoles: () => lacksRoles(requests, misses),
    alsoFailing: others
      .filter(other => evaluateAssertion(other.cluster!, narrowTo(other)).kind === 'failed')
      .map(({ name }) => name),
    isReached: changed =>
      passes(listRequests(changed)) && evaluateAssertion(changed.cluster!, assertion, stated).kind === 'holds',
    survivesAlone: changed => passesAlone(listRequests(changed)),
  }
}

/** The goal that the expected requests of a keyspace survive any single failure of a kind, or these units together. */
export function createFailureGoal(
  keyspace: Keyspace,
  selection: RequestSelection,
  failure: FailureKind | readonly FailureUnit[],
  exemptClients: readonly string[] = [],
): Goal {
  const fails = (request: KeyspaceRequest, options: ToleranceOptions = stated): boolean =>
    request.operation !== 'truncate' && !exemptClients.includes(request.client) && mayFail(request, failure, options)
  const [passes, passesAlone] = [createCandidateTest(fails), createCandidateTest(request => fails(request, alone))]
  const requests = selectKeyspaceRequests(keyspace, selection).filter(request => fails(request))
  const kinds = typeof failure === 'string' ? [failure] : unique(failure.map(({ kind }) => kind))
  return {
    key: JSON.stringify([selection, failure, exemptClients]),
    keyspace,
    requests,
    workloads: listWorkloads(requests),
    kinds,
    moves: listMoves(kinds, !selection.levels),
    mayWeaken: true,
    ...(typeof failure !== 'string' && {
      lostDatacenters: failure.flatMap(unit => (unit.kind === 'datacenter' ? unit.name : [])),
    }),
    lacksRoles: () => lacksRoles(requests, (request, options) => mayFail(request, failure, options)),
    isReached: changed => passes(selectKeyspaceRequests(changed, selection)),
    survivesAlone: changed => passesAlone(selectKeyspaceRequests(changed, selection)),
  }
}

type Means = Pick<Goal, 'moves' | 'mayWeaken'>

const anyLevel: Means = { moves: ['levels'], mayWeaken: true }
const strongerLevel: Means = { moves: ['levels'], mayWeaken: false }

/** How the findings that are not about a single failure may be resolved. A lower RF is no cure for stale reads. */
const meansByRule: Readonly<Record<string, Means>> = {
  'failure/data-in-one-rack': { moves: ['raise', 'racks'], mayWeaken: false },
  'consistency/level-never-met': { moves: ['raise', 'lower', 'levels', 'nodes'], mayWeaken: true },
  'consistency/non-local-level': anyLevel,
  'consistency/analytics-in-the-path': anyLevel,
  'consistency/read-may-be-empty': anyLevel,
  'consistency/level-refused': anyLevel,
  'consistency/read-may-miss-write': strongerLevel,
  'consistency/stale-after-failover': strongerLevel,
}

/** The help of a rule about levels states a condition that no remedy has, so it is never replaced. */
export const isAboutLevels = ({ kinds, moves }: Goal): boolean => kinds.length === 0 && !moves.includes('raise')

/** A failover makes the workload of a client an entry of foretell.yaml, so only the client's place stays the same. */
const locateWorkload = (workload: Workload | undefined): Span | undefined =>
  workload?.config?.levelsFrom?.client.span ?? workload?.config?.span

/** Returns undefined if no remedy can resolve findings of this kind. */
export function createFindingGoal(finding: Pick<RawFinding, 'rule' | 'severity' | 'goal'>): Goal | undefined {
  const { rule, severity, goal } = finding
  if (!goal) return undefined
  const { keyspace, assertion, workload, use } = goal
  if (assertion) return assertion.kind === 'survives' ? createAssertionGoal(keyspace, assertion) : undefined

  const kinds = failureKinds.filter(kind => rule === `failure/lost-with-one-${kind}`)
  const means = kinds.length > 0 ? { moves: listMoves(kinds, true), mayWeaken: true } : meansByRule[rule]
  if (!means) return undefined

  // A rule can report several workloads and operations of one keyspace. The goal covers only those of this finding.
  const sharesOperation = (other: MissedGoal['use']): boolean =>
    !use || !other || other.kinds.some(kind => use.kinds.includes(kind))
  const isMeant = (other: Pick<MissedGoal, 'workload' | 'use'>): boolean =>
    !workload ||
    (locateWorkload(other.workload) === locateWorkload(workload) &&
      other.workload?.config?.levelsFrom?.profile.name === workload.config?.levelsFrom?.profile.name &&
      sharesOperation(other.use))

  const listReported = (subject: Keyspace) => runKeyspaceRule(subject, rule).filter(other => other.rule === rule)
  // Another workload can hide that of a client at the same level, which would then be reported instead.
  const count = (subject: Keyspace): number =>
    listReported(subject).filter(other => other.severity === severity && sharesOperation(other.goal?.use)).length

  const fails = (request: KeyspaceRequest, options: ToleranceOptions): boolean =>
    kinds.some(kind => mayFail(request, kind, { units: 'avoidable', ...options }))
  // A remedy must also let the roles be read. Views have a rule of their own.
  const passes = createCandidateTest(request =>
    fails(request, request.operation !== 'read' && findKeyspaceViews(keyspace) ? alone : stated),
  )
  const passesAlone = createCandidateTest(request => fails(request, alone))
  const requests = listKeyspaceRequests(keyspace).filter(request => isMeant(request) && fails(request, alone))

  return {
    key: JSON.stringify([rule, severity, workload && getWorkloads(keyspace).indexOf(workload), use?.level, use?.kinds]),
    keyspace,
    requests,
    lacksRoles: () => lacksRoles(requests, fails),
    workloads: workload ? [workload] : getWorkloads(keyspace),
    kinds,
    ...means,
    isOptional: severity === 'info',
    isReached: changed =>
      passes(listKeyspaceRequests(changed).filter(isMeant)) &&
      !listReported(changed).some(other => other.goal && isMeant(other.goal)) &&
      count(changed) < Math.max(1, count(keyspace)),
    survivesAlone: changed => passesAlone(listKeyspaceRequests(changed).filter(isMeant)),
  }
}

/** The same goal for the replicas of the keyspace alone. */
export const omitRoles = (goal: Goal): Goal => ({
  ...goal,
  key: `${goal.key} without roles`,
  omitsRoles: true,
  isReached: goal.survivesAlone,
})

/** The goal of reaching all of these, which belong to one keyspace. */
export function combineGoals(goals: readonly Goal[]): Goal {
  if (goals.length === 1) return goals[0]!
  const kinds = unique(goals.flatMap(goal => goal.kinds))
  const some = createRotatingSearch<Goal>()
  return {
    key: goals.map(({ key }) => key).join(),
    keyspace: goals[0]!.keyspace,
    requests: unique(goals.flatMap(({ requests }) => requests)),
    workloads: unique(goals.flatMap(({ moves, workloads }) => (moves.includes('failover') ? workloads : []))),
    kinds,
    moves: unique(goals.flatMap(({ moves }) => moves)).filter(
      move => !(move in kindsByPurchase && kinds.some(isMeshKind)),
    ),
    mayWeaken: goals.some(({ mayWeaken }) => mayWeaken),
    isAssertion: goals.some(({ isAssertion }) => isAssertion),
    isOptional: goals.every(({ isOptional }) => isOptional),
    isReached: changed => !some(goals, goal => !goal.isReached(changed)),
    survivesAlone: changed => !some(goals, goal => !goal.survivesAlone(changed)),
  }
}
