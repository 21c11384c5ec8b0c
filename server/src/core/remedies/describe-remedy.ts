/** Words a verified change for the user: what to do, what makes it safe, what it costs, and its plans. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import type { DiskForecast } from '../changes/disk-forecast.ts'
import { assessReplicationChange, type ReplicationSafety } from '../changes/safe-replication.ts'
import { listSafetyConditions } from '../changes/safety-conditions.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { joinSentences } from '../format/message-template.ts'
import { formatPlanOffer, type PlanLink, type PlanOffer } from '../format/plan-link.ts'
import { joinTextsWith, offerPlans, renderText, simplifyText, type Wording } from '../format/text.ts'
import { capitalize } from '../format/text-format.ts'
import { getRingReplication } from '../model/client/workload.ts'
import { hasDatacenter } from '../model/cluster/added-nodes.ts'
import { isSketch } from '../model/cluster/cluster.ts'
import { toFactors } from '../model/keyspace/plain-factors.ts'
import { isWeaker, losesCopies } from './change-facts.ts'
import { usesLocalLevel } from './client-candidates.ts'
import type { Goal } from './goals.ts'
import { applyChange, type ChangeTarget, findFactors, listLevelChanges, type RemedyChange } from './remedy-change.ts'
import { type Caution, listCautions, listExpenses } from './remedy-costs.ts'
import { offerRemedyPlans } from './remedy-plans.ts'
import {
  describeAction,
  listActions,
  listReplications,
  type RemedyAction,
  type RemedyTarget,
  type Style,
  startsWithLevels,
} from './remedy-steps.ts'
import { findRoleKeyspace } from './role-candidates.ts'
import type { SideEffects } from './side-effects.ts'

export interface RemedyStep extends RemedyAction {
  /** Sentences without their periods, on what makes the step safe and on what it gives up. They are never left out. */
  readonly conditions: readonly string[]
}

export interface RemedyAdvice {
  readonly steps: readonly RemedyStep[]
  /** Undefined if no data moves. */
  readonly plans: PlanOffer | undefined
}

/** What the advice is made from. */
interface RemedyFacts {
  readonly target: RemedyTarget
  readonly change: RemedyChange
  /** One for each keyspace whose replication changes. */
  readonly safeties: readonly ReplicationSafety[]
  readonly cautions: readonly Caution[]
  /** With the old levels, the new replicas would break `strong`. */
  readonly protectsStrong: boolean
}

export interface Remedy extends RemedyFacts, RemedyAdvice {
  /** An imperative phrase, with any guarantee that it weakens. */
  readonly title: string
  /** The title in fewer words. It names no weakened guarantee, so it is never shown without `loss`. */
  readonly briefTitle: string
  /** Sentences on the guarantees that it weakens. */
  readonly loss: string | undefined
  /** The conditions of all steps, as sentences. */
  readonly conditions: readonly string[]
  /** The title with its conditions and its plans, which is safe to follow alone. */
  readonly help: string
  readonly helpText: Wording
  /** Sentences on hardware, time and latency. */
  readonly expenses: readonly string[]
  /** The first plan. Undefined if no data moves, and while the plan would refuse to start. */
  readonly plan: PlanLink | undefined
  /** It lowers a consistency level or the number of copies. */
  readonly isWeakening: boolean
}

export function describeRemedy(
  goal: Goal,
  change: RemedyChange,
  effects: SideEffects,
  forecasts: readonly DiskForecast[],
): Remedy {
  const { keyspace, workloads, requests } = goal
  const protectsStrong = effects.needsLevelsFirst
  const facts: RemedyFacts = {
    target: { keyspace, workloads, requests },
    change,
    safeties: assessReplications(goal, change, protectsStrong),
    cautions: listCautions(goal, change, effects, forecasts),
    protectsStrong,
  }
  const { steps, plans } = adviseTogether([facts])

  const losses = listLosses(goal, change, effects)
  const weakened = losses.length > 0 ? ` (${losses.map(([words]) => words).join(', ')})` : ''
  const describe = (style: Style): string => capitalize(describeAction(goal, change, { protectsStrong, style }))
  const conditions = steps.flatMap(step => step.conditions)
  const offer = plans && (isSketch(keyspace.cluster!) ? formatPlanOffer(plans, true) : offerPlans(plans))
  const helpText = simplifyText(
    joinTextsWith('. ', [describe('full') + weakened, ...conditions, ...(offer ? [offer] : [])]),
  )

  return {
    ...facts,
    steps,
    plans,
    title: describe('title') + weakened,
    briefTitle: describe('brief'),
    loss: joinSentences(...losses.map(([, sentence]) => sentence)) || undefined,
    conditions: conditions.map(condition => `${condition}.`),
    help: renderText(helpText),
    helpText,
    expenses: listExpenses(goal, change, effects),
    plan: plans?.delays.length === 0 ? plans.links[0] : undefined,
    isWeakening: isWeakening(goal, change),
  }
}

/** Assesses the new replications on the cluster as the earlier steps leave it. */
function assessReplications(
  target: ChangeTarget,
  change: RemedyChange,
  protectsStrong: boolean,
): readonly ReplicationSafety[] {
  const replications = listReplications(target, change)
  if (replications.length === 0) return []

  const { replication: _, authReplication: __, authRead: ___, failover: ____, addNodes = [], ...levels } = change
  const given = target.keyspace.cluster!
  const grown = addNodes.filter(({ datacenter }) => hasDatacenter(given, datacenter))
  const hasLevelsFirst = protectsStrong || startsWithLevels(target, change)
  const cluster =
    hasLevelsFirst || grown.length > 0
      ? applyChange(target, { ...(hasLevelsFirst && levels), addNodes: grown }).cluster!
      : given

  // As in its plan, a new datacenter gets the roles too.
  const roles = grown.length < addNodes.length && !change.authReplication ? findRoleKeyspace(given) : undefined
  const roleFactors = roles && findFactors(findRoleKeyspace(applyChange(target, change).cluster!)!)
  const targets = [
    ...replications.map(({ keyspace, factors }) => ({ keyspace, to: new Map(Object.entries(factors)) })),
    ...(roleFactors ? [{ keyspace: roles, to: roleFactors }] : []),
  ]

  const hasNewWriteLevel = hasLevelsFirst && change.write !== undefined
  return targets.map(({ keyspace, to }) => {
    const from = toFactors(getRingReplication(keyspace)!)
    return assessReplicationChange({ keyspace: keyspace.name, cluster, from, to, hasNewWriteLevel })
  })
}

/** Is equal for the remedies that differ only in the keyspace whose replication changes, or not at all. */
export function identifySteps({ target, change, cautions }: Remedy): string {
  const { replication, ...others } = change
  const [own] = listReplications(target, replication ? { replication } : {})
  const factors = own && (own.strategyRf ?? own.changes.map(({ datacenter, to }) => [datacenter, to]))

  // Levels and failovers belong to the clients of one keyspace, and a new datacenter's plan takes one keyspace.
  const { addNodes = [], authReplication: _, authRead: __, ...ofKeyspace } = others
  const isOwn =
    Object.keys(ofKeyspace).length > 0 ||
    addNodes.some(({ datacenter }) => !hasDatacenter(target.keyspace.cluster!, datacenter))
  return JSON.stringify([isOwn && target.keyspace.name, factors, others, cautions])
}

/** Words remedies for which `identifySteps` is equal as one. */
export function adviseTogether(remedies: readonly RemedyFacts[]): RemedyAdvice {
  const { target, change, cautions, protectsStrong } = remedies[0]!
  const cluster = target.keyspace.cluster!
  const keepFirst = <T>(items: readonly T[], getKeyspace: (item: T) => string): readonly T[] =>
    [...groupBy(items, getKeyspace).values()].map(([first]) => first!)
  const replications = keepFirst(
    remedies.flatMap(remedy => listReplications(remedy.target, remedy.change)),
    ({ keyspace }) => keyspace.name,
  )

  const safeties = keepFirst(
    remedies.flatMap(remedy => remedy.safeties),
    ({ keyspace }) => keyspace,
  )
  const added = unique(change.addNodes?.map(({ datacenter }) => datacenter) ?? [])
  const ofReplicas = listSafetyConditions(
    safeties,
    added.filter(name => !hasDatacenter(cluster, name)),
  )

  // The replicas of a new datacenter are part of the step that adds its nodes.
  const actions = listActions(target, change, { protectsStrong, replications })
  const replicaStep = actions.some(({ kind }) => kind === 'replicas') ? 'replicas' : 'nodes'
  const steps = actions.map(({ kind, action }, index) => {
    const own = cautions.filter(caution =>
      actions.some(other => other.kind === caution.step) ? caution.step === kind : index === actions.length - 1,
    )
    return { kind, action, conditions: [...(kind === replicaStep ? ofReplicas : []), ...own.map(({ text }) => text)] }
  })
  return { steps, plans: offerRemedyPlans(target, change, replications, protectsStrong) }
}

/** A guarantee that a change weakens: a few words for the title, and a sentence. */
type Loss = readonly [words: string, sentence: string]

function listLosses(goal: Goal, change: RemedyChange, { losesRemoteWrites, newlyFatal }: SideEffects): readonly Loss[] {
  const { keyspace, workloads } = goal
  const isWeakened = listLevelChanges(keyspace, change).some(level => isWeaker(level) && level.kind !== 'serial')
  const isStrong = workloads.some(({ config }) => config?.strong)

  const losses: readonly (Loss | false)[] = [
    losesRemoteWrites
      ? [
          'reads in another datacenter may be stale',
          'Consistency is then weaker: reads in another datacenter may be stale.',
        ]
      : isWeakened && ['weaker consistency', 'Consistency is then weaker, because fewer replicas confirm a request.'],
    newlyFatal !== undefined && describeFatalFailure(goal, change, newlyFatal),
    change.serial !== undefined && [
      'transactions must then come from one datacenter at a time',
      'Send transactions from one datacenter at a time.',
    ],
    change.authRead !== undefined && [
      'nodes may see changes of roles late',
      'Nodes may then see changes of roles late.',
    ],
    losesCopies(keyspace, change) && ['fewer copies', 'The data then has fewer copies.'],
    isStrong &&
      change.failover !== undefined &&
      usesLocalLevel(goal, change) && ['reads may then be stale', 'The workload is then no longer `strong`.'],
  ]
  return losses.filter(loss => loss !== false)
}

/** A quorum of two replicas is both of them. */
function describeFatalFailure({ keyspace }: Goal, { replication }: RemedyChange, kind: FailureKind): Loss {
  const factors = replication ? Object.values(replication) : [...(findFactors(keyspace)?.values() ?? [])]
  const cure = kind === 'node' && factors.some(rf => rf === 1 || rf === 2) ? ', unless you also raise the RF to 3' : ''
  const outcome = `then fail when one ${kind} is down${cure}`
  return [`these requests ${outcome}`, `These requests ${outcome}.`]
}

export function isWeakening({ keyspace }: ChangeTarget, change: RemedyChange): boolean {
  return (
    change.authRead !== undefined || listLevelChanges(keyspace, change).some(isWeaker) || losesCopies(keyspace, change)
  )
}
