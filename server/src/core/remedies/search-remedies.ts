/** Searches for the changes that reach a goal, by trying candidates on a copy of the model, and ranks them. */

import { isIrregular } from '../analysis/failure/gossip-views.ts'
import { noFailure } from '../analysis/network/reachability.ts'
import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { memoizeWithKey } from '../cache/memoize.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { isLowering, listFactorChanges } from './change-facts.ts'
import { canSpareNode, countNodes, listFailovers, listLevelCandidates } from './client-candidates.ts'
import { describeRemedy, isWeakening, type Remedy } from './describe-remedy.ts'
import { forecastDiskSpace } from './disk-space.ts'
import type { Goal, Move } from './goals.ts'
import { type LayoutMove, layoutListers } from './layout-candidates.ts'
import { applyChange, type RemedyChange } from './remedy-change.ts'
import { describeAction } from './remedy-steps.ts'
import { listRoleCandidates } from './role-candidates.ts'
import { checkConsistency, checkSideEffects } from './side-effects.ts'
import { isUnusual, justifiesUnusual, stopsHalfway } from './usual-design.ts'

export interface SearchResult {
  /** At most three, the recommended one first. */
  readonly remedies: readonly Remedy[]
  /** A sentence about the first change that reaches the goal, but breaks something else. */
  readonly rejection: string | undefined
}

/** What a remedy may change. Any kind also changes how roles are read, if the goal needs that. */
interface RemedyKind {
  readonly layout?: LayoutMove
  readonly clients: readonly Move[]
}

const clientMoves: readonly (readonly Move[])[] = [[], ['levels'], ['failover'], ['levels', 'failover']]

const needsMachines = ({ layout }: RemedyKind): boolean =>
  layout === 'nodes' || layout === 'racks' || layout === 'datacenter'

const listMoves = ({ layout, clients }: RemedyKind): readonly Move[] => (layout ? [layout, ...clients] : clients)

/** Free before bought, and few moves before many. */
const remedyKinds: readonly RemedyKind[] = (['raise', undefined, 'lower', 'nodes', 'racks', 'datacenter'] as const)
  .flatMap(layout => clientMoves.map((clients): RemedyKind => (layout ? { layout, clients } : { clients })))
  .sort((a, b) => Number(needsMachines(a)) - Number(needsMachines(b)) || listMoves(a).length - listMoves(b).length)

const listKinds = ({ moves }: Goal): readonly RemedyKind[] =>
  remedyKinds.filter(kind => listMoves(kind).every(move => moves.includes(move)))

const maxRemedies = 3

interface FoundRemedy {
  readonly kind: RemedyKind
  readonly remedy: Remedy
  readonly givesMajority: boolean
  readonly isUsual: boolean
}

export const countMachines = ({ change }: Pick<Remedy, 'change'>): number => change.addNodes?.length ?? 0

const isBought = ({ change }: Remedy): boolean => Boolean(change.addNodes ?? change.disks)

export const searchRemedies = memoizeWithKey(search, ({ keyspace, key }) => [keyspace, key])

function search(goal: Goal): SearchResult {
  const found: FoundRemedy[] = []
  let rejection: string | undefined
  // Only the first rejection is reported, so it does not matter whether a later one would have reached the goal.
  const isFutile: CandidateTest = (change, changed) =>
    rejection !== undefined && !checkConsistency(goal, change, changed).ok

  // All usual designs are tried first, so that an unusual one never makes one of them needless.
  const isJustified = justifiesUnusual(goal)
  const rounds = [true, false].flatMap(isUsual => listKinds(goal).map(kind => ({ kind, isUsual })))
  for (const { kind, isUsual } of rounds) {
    if (!isUsual && !isJustified && found.some(other => other.isUsual)) break
    if (found.some(other => makesNeedless(other, kind))) continue
    const isTried = (change: RemedyChange): boolean =>
      isUnusual(goal, change) ? !isUsual && isJustified : stopsHalfway(goal, change) !== isUsual
    for (const [change, changed] of listReachingChanges(goal, kind, isTried, isFutile)) {
      const effects = checkSideEffects(goal, change, changed)
      if (!effects.ok) {
        rejection ??= `It would help to ${describeAction(goal, change)}, but ${effects.error}.`
        continue
      }
      const { givesMajority } = effects.value
      const { disks, forecasts } = forecastDiskSpace(goal.keyspace, change, changed)
      const remedy = describeRemedy(goal, { ...change, ...(disks && { disks }) }, effects.value, forecasts)
      found.push({ kind, remedy, givesMajority, isUsual })
      break
    }
  }

  const isSecondBest = ({ remedy }: FoundRemedy): boolean =>
    found.some(other => isCopyBesideFailover(goal, remedy.change, other.remedy.change))
  const ranked = found.toSorted(
    (a, b) =>
      Number(b.isUsual) - Number(a.isUsual) ||
      Number(isBought(a.remedy)) - Number(isBought(b.remedy)) ||
      Number(a.givesMajority) - Number(b.givesMajority) ||
      countMachines(a.remedy) - countMachines(b.remedy) ||
      Number(a.remedy.isWeakening) - Number(b.remedy.isWeakening) ||
      Number(isSecondBest(a)) - Number(isSecondBest(b)),
  )
  // A bought majority is not worth a mention beside anything else.
  const offered = ranked.filter(
    ({ remedy, givesMajority }, index) => index === 0 || !givesMajority || !countMachines(remedy),
  )
  return { remedies: offered.slice(0, maxRemedies).map(({ remedy }) => remedy), rejection }
}

/**
 * Checks whether `change` adds replicas only to datacenters that are smaller than one to which `other` just fails over.
 */
function isCopyBesideFailover(goal: Goal, change: RemedyChange, other: RemedyChange): boolean {
  const { keyspace } = goal
  const copies = listFactorChanges(keyspace, change.replication).filter(factor => !isLowering(factor))
  if (copies.length === 0 || other.replication) return false

  const largest = Math.max(...copies.map(({ datacenter }) => countNodes(keyspace, datacenter)))
  return (other.failover ?? []).some(name => countNodes(keyspace, name) > largest && canSpareNode(goal, other, name))
}

/** Nobody buys machines, drops replicas or combines changes for what a cheaper remedy achieves with no more loss. */
function makesNeedless({ kind: made, remedy, givesMajority }: FoundRemedy, kind: RemedyKind): boolean {
  const moves = listMoves(kind)
  if (listMoves(made).every(move => moves.includes(move))) return true
  const isDear = needsMachines(kind) || (!remedy.change.disks && (moves.length > 1 || kind.layout === 'lower'))
  const hasSameLoss = made.clients.includes('levels') && kind.clients.includes('levels')
  return isDear && (!remedy.isWeakening || hasSameLoss) && !givesMajority
}

/** Checks whether a change of the replicas or nodes alone reaches the goal, whatever else it does. */
export const canReachWith = (goal: Goal, layout: LayoutMove): boolean =>
  !listReachingChanges(goal, { layout, clients: [] }).next().done

/** Checks whether a change that is not excluded reaches the goal, whatever else it does. */
export const canReachWithout = (goal: Goal, isExcluded: (change: RemedyChange) => boolean): boolean =>
  listKinds(goal).some(kind => !listReachingChanges(goal, kind, change => !isExcluded(change)).next().done)

/** Replicas and nodes in a datacenter that is down do nothing for that outage. */
export function changesLostDatacenter({ keyspace, lostDatacenters = [] }: Goal, change: RemedyChange): boolean {
  const places = [...listFactorChanges(keyspace, change.replication), ...(change.addNodes ?? [])]
  return places.some(({ datacenter }) => lostDatacenters.includes(datacenter))
}

type CandidateTest = (change: RemedyChange, changed: Keyspace) => boolean

/** A change that is not tried costs nothing of the budget. */
function* listReachingChanges(
  goal: Goal,
  kind: RemedyKind,
  isTried: (change: RemedyChange) => boolean = () => true,
  isFutile?: CandidateTest,
): Generator<readonly [RemedyChange, Keyspace]> {
  let budget = getBudget(goal, kind)
  for (const change of budget > 0 ? listCandidates(goal, kind) : []) {
    if (!isTried(change) || changesLostDatacenter(goal, change)) continue
    if (!goal.mayWeaken && isWeakening(goal, change)) continue
    if (budget-- === 0) return
    const changed = applyChange(goal, change)
    if (isFutile?.(change, changed)) continue
    if (listMoves(kind).length > 0 && goal.isReached(changed)) yield [change, changed]
    else if (goal.kinds.length > 0) yield* addRoleChanges(goal, change, changed)
  }
}

function* addRoleChanges(
  goal: Goal,
  change: RemedyChange,
  changed: Keyspace,
): Generator<readonly [RemedyChange, Keyspace]> {
  const candidates = listRoleCandidates(changed.cluster!, change.replication)
  for (const ofRoles of candidates.length > 0 && goal.survivesAlone(changed) ? candidates : []) {
    const whole = { ...change, ...ofRoles }
    const withRoles = applyChange(goal, whole)
    if (goal.isReached(withRoles)) yield [whole, withRoles]
  }
}

/** The number of candidates to try. Each takes time in proportion to the cluster, and much more with a new ring. */
function getBudget({ keyspace }: Goal, kind: RemedyKind): number {
  const cluster = keyspace.cluster!
  const { length } = cluster.nodes
  if (!needsMachines(kind))
    return listMoves(kind).length > 1
      ? Math.min(100, Math.ceil(6000 / length))
      : Math.max(40, Math.floor(50_000 / length))
  if (isSingleNodeWithoutGoal(cluster)) return 0
  // A new node would need all routes of a mesh to be computed again, and where most nodes differ that takes seconds.
  if (isIrregular(getClusterAnalysisInput(cluster).simulated, noFailure)) return 0
  return Math.max(4, Math.min(60, Math.floor(600 / length)))
}

function* listCandidates(goal: Goal, { layout, clients }: RemedyKind): Generator<RemedyChange> {
  // A datacenter needs no more replicas of the keyspace if it is the one that is lost, or if only the roles fail in it.
  const local =
    clients.length > 0 || goal.kinds.includes('datacenter') || goal.lacksRoles?.() !== false
      ? []
      : goal.requests.filter(({ level, failover }) => isLocalLevel(level) && failover.length === 0)
  const layouts = layout ? layoutListers[layout]({ ...goal, mustChange: local.map(({ client }) => client) }) : [{}]
  const levels = clients.includes('levels') ? listLevelCandidates(goal) : [{}]
  for (const base of layouts)
    for (const level of levels)
      for (const failover of clients.includes('failover') ? listFailovers(goal, { ...base, ...level }) : [{}])
        yield { ...base, ...level, ...failover }
}
