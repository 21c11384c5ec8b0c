/**
 * Judges requests on what the live coordinators of a datacenter see of every range. Tokens known: exactly. Unknown: by
 * bounds that hold for every assignment, else on rings drawn from a seed.
 */

import { memo } from '../../cache/memo.ts'
import type { ReachWithin } from '../network/passed-on-writes.ts'
import { nothingLost } from '../network/reachability.ts'
import {
  areToldApart,
  type KnownStates,
  noKnownStates,
  type RangeState,
  rangeStates,
} from '../replicas/range-states.ts'
import { partsToldApart, placementParts } from '../replicas/replica-placement.ts'
import { condensedRanges, fewCoordinators } from '../requests/condensed-ranges.ts'
import { isPassedOn } from '../requests/request-checks.ts'
import {
  type CoordinatorClass,
  type Judgement,
  judge,
  type Requirement,
  worstRequirement,
} from '../requests/verdict-of-ranges.ts'
import { type ClusterShape, type PlacedReplication, replicationKey } from '../ring/cluster-shape.ts'
import { drawnRings } from '../ring/drawn-rings.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { type AskedRequest, hasEmptyCopiesAnywhere, type ReadOfCopies } from './asked-request.ts'
import { canonicalizeFailure } from './canonical-failure.ts'
import type { ClusterView } from './cluster-view.ts'
import { coordinatorsAfter } from './coordinators-after-loss.ts'
import { type DrawnRanges, gatherDrawn, judgeDrawn, type RingJudgement } from './drawn-judgements.ts'
import { computeExpectedAvailability } from './expected-availability.ts'
import type { LossOutcome, RingShare } from './outcome.ts'
import { boundsOf } from './token-free-bounds.ts'

export type Judged = Pick<LossOutcome, 'verdict' | 'ring' | 'required' | 'dependsOnCoordinator' | 'reason'>

/** What is asked, and the copies that count for it. */
export type RequestOnCopies = Pick<AskedRequest, 'operation' | 'checks' | 'copies'> &
  Partial<Pick<AskedRequest, 'empty' | 'readOfNothing'>>

/** `groups`: the live coordinators, at least one. */
export type RequestJudge = (groups: readonly CoordinatorClass[], request: RequestOnCopies) => Judged

/** The verdict where it is sure whatever is not known: no rings are drawn. `judge` belongs to the cluster. */
export function judgedForSure(
  { ring, shape }: ClusterView,
  judge: RequestJudge,
  groups: readonly CoordinatorClass[],
  request: RequestOnCopies,
): Judged | undefined {
  if (hasEmptyCopiesAnywhere(request)) return undefined
  if (ring) {
    const judged = judge(groups, request)
    return judged.verdict === 'unknown' ? undefined : judged
  }
  const certain = boundsOf(shape, groups, request)
  const { readOfNothing } = request
  if (!certain || (certain.verdict !== 'fails' && readOfNothing && !isNeverServed(shape, groups, readOfNothing)))
    return undefined
  return { ...certain, ring: sureShare(certain.verdict === 'survives' ? 1 : 0, 'bounds') }
}

const isNeverServed = (shape: ClusterShape, groups: readonly CoordinatorClass[], request: ReadOfCopies) =>
  boundsOf(shape, groups, request)?.verdict === 'fails'

/** One judge for all questions to a cluster: what is the same for several keyspaces and clients is done once. */
export function requestJudge(cluster: ClusterView, seed = 1): RequestJudge {
  const judgeCounted = judgeOfCounted(cluster, seed)
  const judge: RequestJudge = (groups, request) => {
    const judged = judgeCounted(groups, request)
    const { readOfNothing } = request
    if (!readOfNothing || judged.verdict === 'fails') return judged
    return judgeCounted(groups, readOfNothing).verdict === 'fails' ? judged : leftToChance(judged)
  }
  return (groups, request) => {
    if (hasEmptyCopiesAnywhere(request)) return uncounted(request)
    return judge(askedBy(groups, request), request)
  }
}

/** Where nobody passes a request on, who would do so only tells more ranges apart. */
function askedBy(groups: readonly CoordinatorClass[], { checks }: RequestOnCopies): readonly CoordinatorClass[] {
  return !groups[0]?.passesOn || isPassedOn(checks) ? groups : directly(groups)
}

/** The same coordinators, as they ask every replica themselves. */
const directly = memo((groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] =>
  groups.map(({ passesOn: _, ...group }) => group),
)

/** Who coordinates in their datacenter with nothing lost, seen the same way; undefined where few do. */
function coordinatorsAtRest(
  cluster: ClusterView,
  groups: readonly CoordinatorClass[],
): readonly CoordinatorClass[] | undefined {
  const [first] = groups
  if (!first || !cluster.network || groups.length <= fewCoordinators) return undefined
  const { datacenter } = cluster.shape.nodes[first.coordinators[0]!]!
  const atRest = coordinatorsAfter(cluster, nothingLost, datacenter)
  return first.passesOn ? atRest : directly(atRest)
}

/** Nobody knows how often the copies that hold nothing answer. */
function leftToChance({ ring, required, dependsOnCoordinator }: Judged): Judged {
  return {
    verdict: 'unknown',
    // Rings that were drawn are no bound.
    ring: { fraction: null, basis: 'bounds', lower: 0, upper: ring.basis === 'exact' ? ring.upper : 1 },
    required,
    dependsOnCoordinator,
    reason: { kind: 'empty copies possible' },
  }
}

function uncounted({ checks }: RequestOnCopies): Judged {
  const clause = checks.flatMap(check => (check.kind === 'replicas' ? check.clauses : []))[0]
  const needed = typeof clause?.needed === 'number' ? clause.needed : 1
  return {
    verdict: 'unknown',
    ring: { fraction: null, basis: 'bounds', lower: 0, upper: 1 },
    required: [{ datacenter: clause?.datacenter ?? null, needed, alive: 0 }],
    dependsOnCoordinator: false,
    reason: { kind: 'empty copies anywhere' },
  }
}

function judgeOfCounted(cluster: ClusterView, seed: number): RequestJudge {
  const { ring, shape } = cluster
  const statesOf = knownRangeStates()
  const drawn = new Map<string, readonly DrawnRanges[]>()
  if (ring)
    return (groups, request) => {
      const parts = placementParts(ring, request.copies)
      const seen = condensedRanges(ring, parts, { groups, atRest: coordinatorsAtRest(cluster, groups) }, request)
      const judgement = seen
        ? judge(shape, seen.states, seen.groups, asWrite(request))
        : judge(shape, statesOf(ring, request.copies, viewsFor(request, groups)), groups, request)
      const hasShare = ring.shares !== undefined || judgement.verdict !== 'partial'
      return judged(judgement, hasShare ? sureShare(judgement.fraction, 'exact') : unknownShare)
    }
  const hasNoTokens = shape.nodes.every(({ tokens }) => !tokens?.length)
  const judgeUnplaced: RequestJudge = (actualGroups, request) => {
    const certain = judgedForSure(cluster, judgeUnplaced, actualGroups, request)
    if (certain) return certain
    const condensed = condensedRings(cluster, seed, actualGroups, request)
    if (condensed) return expected(condensed, cluster.partitioner !== 'other')
    const isSymmetric = hasNoTokens && actualGroups.length === 1 && !actualGroups[0]!.passesOn
    const groups = isSymmetric ? [canonicalizeFailure(shape, actualGroups[0]!)] : actualGroups
    const views = viewsFor(request, groups)
    const key = `${replicationKey(request.copies)} ${statesOf.viewsKey(views)}`
    let rings = drawn.get(key)
    if (!rings) {
      const toldApart = shape.datacenters.map((_, datacenter) => areToldApart(shape, datacenter, views))
      const tellsApart = (datacenter: number) => toldApart[datacenter]!
      const states = drawnRings(shape, cluster.allocation, seed).map(ring =>
        rangeStates(ring, partsToldApart(ring, request.copies, tellsApart), views),
      )
      rings = gatherDrawn(shape, states, views)
      drawn.set(key, rings)
    }
    const mean = isSymmetric ? computeExpectedAvailability(shape, groups[0]!, request) : undefined
    return expected(judgeDrawn(shape, rings, groups, request), cluster.partitioner !== 'other', mean)
  }
  return judgeUnplaced
}

/** Of many coordinators a few stand for all, and no longer tell who of them holds a counter. */
function asWrite(request: RequestOnCopies): RequestOnCopies {
  return request.operation === 'counter' ? { ...request, operation: 'write' } : request
}

/** What tells ranges apart: for counters also which coordinators hold them. */
function viewsFor({ operation }: RequestOnCopies, groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] {
  return operation !== 'counter' || groups.length === 1 ? groups : withLeaderViews(groups)
}

const withLeaderViews = memo((groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] => {
  const leaders = groups.map(({ passesOn: _, ...group }) => {
    const reaches = new Uint8Array(group.reaches.length)
    for (const node of group.coordinators) reaches[node] = 1
    return { ...group, reaches }
  })
  return [...groups, ...leaders]
})

/** Rings that many coordinators are asked about: fewer, as each costs more. */
const ringsOfMany = 20
/** Together they take a tenth of a second on 1,000 nodes. */
const ringsAtATime = 4

/**
 * What the judge will ask of drawn rings where coordinators are many, a few rings at a time: it is remembered. Says
 * before each step how far it is.
 */
export function* lookAhead(
  cluster: ClusterView,
  groups: readonly CoordinatorClass[],
  requests: readonly RequestOnCopies[],
  seed = 1,
): Generator<string> {
  if (cluster.ring || groups.length <= fewCoordinators) return
  const seen = new Set<readonly CoordinatorClass[]>()
  for (const request of requests) {
    const asked = askedBy(groups, request)
    if (seen.has(asked) || request.operation === 'scan' || hasEmptyCopiesAnywhere(request)) continue
    if (boundsOf(cluster.shape, asked, request)) continue
    seen.add(asked)
    const coordinators = { groups: asked, atRest: coordinatorsAtRest(cluster, asked) }
    for (const [at, ring] of drawnRings(cluster.shape, cluster.allocation, seed).slice(0, ringsOfMany).entries()) {
      if (at % ringsAtATime === 0) yield `possible ring ${at + 1} of ${ringsOfMany}`
      condensedRanges(ring, placementParts(ring, request.copies), coordinators, request)
    }
  }
}

/** Judgements of drawn rings where coordinators are many. */
function condensedRings(
  cluster: ClusterView,
  seed: number,
  groups: readonly CoordinatorClass[],
  request: RequestOnCopies,
): readonly RingJudgement[] | undefined {
  if (groups.length <= fewCoordinators) return undefined
  const { shape, allocation } = cluster
  const coordinators = { groups, atRest: coordinatorsAtRest(cluster, groups) }
  const judgements = drawnRings(shape, allocation, seed)
    .slice(0, ringsOfMany)
    .flatMap(ring => {
      const seen = condensedRanges(ring, placementParts(ring, request.copies), coordinators, request)
      if (!seen) return []
      const judgement = judge(shape, seen.states, seen.groups, asWrite(request))
      return [{ judgement, fraction: judgement.fraction }]
    })
  return judgements.length > 0 ? judgements : undefined
}

/** The share of the ring where nobody knows how wide its ranges are. */
const unknownShare: RingShare = { fraction: null, basis: 'unknown', lower: 0, upper: 1 }

export function sureShare(fraction: number, basis: 'exact' | 'bounds'): RingShare {
  return { fraction, basis, lower: fraction, upper: fraction }
}

function judged(judgement: Judgement, ring: RingShare): Judged {
  return {
    verdict: judgement.verdict,
    ring,
    required: worstRequirement(judgement),
    dependsOnCoordinator: judgement.dependsOnCoordinator,
    reason: { kind: 'judged', judgement },
  }
}

/** The mean and the middle 90 % of the sampled rings. A computed mean replaces the sampled one. */
function expected(judgements: readonly RingJudgement[], hasWidth: boolean, computedMean?: number): Judged {
  const fractions = judgements.map(({ fraction }) => fraction).sort((a, b) => a - b)
  const mean = computedMean ?? fractions.reduce((sum, each) => sum + each, 0) / fractions.length
  const cut = Math.floor(fractions.length / 20)
  const share: RingShare = {
    fraction: mean,
    basis: 'expected',
    lower: Math.min(mean, fractions[cut]!),
    upper: Math.max(mean, fractions[fractions.length - 1 - cut]!),
  }
  const slack = (required: readonly Requirement[]) => Math.min(...required.map(({ alive, needed }) => alive - needed))
  const required = [...new Set(judgements.map(({ judgement }) => judgement))]
    .map(worstRequirement)
    .reduce((a, b) => (slack(b) < slack(a) ? b : a))
  const ring = hasWidth ? share : unknownShare
  return {
    verdict: judgements.every(({ judgement }) => judgement.verdict === 'partial') ? 'partial' : 'unknown',
    ring,
    required,
    dependsOnCoordinator: judgements.some(({ judgement }) => judgement.dependsOnCoordinator),
    reason: { kind: 'expected', rings: judgements.length, ring },
  }
}

interface KnownRangeStates {
  (ring: TokenRing, copies: PlacedReplication, groups: readonly CoordinatorClass[]): readonly RangeState[]
  /** The same text for coordinators that see the same. */
  viewsKey(groups: readonly CoordinatorClass[]): string
}

/** States of ranges, kept by what is missing from the views. */
function knownRangeStates(): KnownRangeStates {
  const byView = new Map<string, KnownStates>()
  const known = new Map<string, readonly RangeState[]>()
  const passing = new Map<ReachWithin, number>()
  const passingKey = (passesOn: ReachWithin | undefined) => {
    if (!passesOn) return ''
    if (!passing.has(passesOn)) passing.set(passesOn, passing.size)
    return ` passed on ${passing.get(passesOn)}`
  }
  const viewsKey = memo(
    (groups: readonly CoordinatorClass[]) =>
      `${groups.map(({ reaches }) => missingFrom(reaches)).join(';')}${passingKey(groups[0]?.passesOn)}`,
  )
  const statesOf = (ring: TokenRing, copies: PlacedReplication, groups: readonly CoordinatorClass[]) => {
    const seen = viewsKey(groups)
    const key = `${replicationKey(copies)} ${seen}`
    let states = known.get(key)
    if (!states) {
      const shared = byView.get(seen) ?? noKnownStates()
      byView.set(seen, shared)
      states = rangeStates(ring, placementParts(ring, copies), groups, shared)
      known.set(key, states)
    }
    return states
  }
  return Object.assign(statesOf, { viewsKey })
}

function missingFrom(view: Uint8Array): string {
  const nodes: number[] = []
  for (let node = 0; node < view.length; node++) if (view[node] === 0) nodes.push(node)
  return nodes.join()
}
