/** The lines of a scorecard, each of the form "if this fails, then that". Every front end shows these. */

import { type FailureKind, isMeshKind } from '../../analysis/network/failure-kinds.ts'
import { type FailureUnit, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatAlternatives } from '../../format/text-format.ts'
import type { Verdict } from '../assessment/assess-request.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { AssessedCluster, Assessment } from '../verdict/assess-failure.ts'
import { canWork, isNewFailure } from '../verdict/assess-failure.ts'
import type { Doubt } from '../verdict/doubts.ts'
import { type FailureSpread, findFailureSpread } from '../verdict/failure-spread.ts'
import { combineMovedTraffic, type MovedTraffic } from '../verdict/moved-traffic.ts'
import { isSplitDoubt } from '../verdict/network-doubts.ts'
import type { Scorecard, ScorecardRow } from '../verdict/scorecard.ts'
import { failsOnlyAsAlways, findWeakestRow, mayBeNewFailure } from '../verdict/scorecard.ts'
import { awaitsLogin, hasOnlyLoginProblems, lacksOnlyLogins } from '../verdict/unknown-logins.ts'
import { findWorkingLevels } from '../verdict/working-levels.ts'
import { describeFailingDefaults, describeReplacedRequests } from './default-level-messages.ts'
import { describeUnknownRoles } from './dependency-messages.ts'
import {
  describeDoubts,
  describeSplit,
  describeWorkingLevels,
  formatDoubt,
  listStatedDoubts,
} from './doubt-messages.ts'
import { describeOversizedTunnels } from './network-messages.ts'
import { nameKeyspaces } from './request-names.ts'
import { describeEnoughReplicas } from './success-messages.ts'
import { describeTrafficMove } from './summary-lines.ts'
import { describeFailureUnit, formatFailureTarget, formatUnitName, toShownUnit } from './unit-names.ts'
import { listVerdictAssumptions, type VerdictAssumption } from './verdict-assumptions.ts'
import {
  describeChronicFailures,
  describeIgnoredKeyspaces,
  describeWorstProblem,
  formatProblem,
  identifyWorstProblem,
  selectWorstResults,
} from './verdict-messages.ts'
import { describeWeakestPoint } from './weakest-point.ts'

export interface ScorecardLine extends MovedTraffic {
  readonly result: Verdict
  /** Such as `If any node fails` or `Now, with db2 down`. */
  readonly condition: string
  /** What becomes of the requests. */
  readonly effect: string
  /** The argument of `simulate --lose` that shows the problem. */
  readonly target?: string
  /** The failure that decides the line, even if it is tolerated. */
  readonly unit?: FailureUnit | undefined
  /** The kinds of the rows that share the line. */
  readonly kinds?: readonly FailureKind[]
}

export interface ScorecardText {
  /** The size of the cluster. */
  readonly size: string
  readonly assumptions: readonly VerdictAssumption[]
  /** The state without a further failure. It is left out if all nodes are up and all requests succeed. */
  readonly now: ScorecardLine | undefined
  /** A sentence about what may be wrong already, although it decides no row. */
  readonly warning: string | undefined
  /** What would happen. Rows that would say the same share a line. */
  readonly lines: readonly ScorecardLine[]
  /** A warning that a line is OK only because no client uses LOCAL_QUORUM. */
  readonly caveat: string | undefined
  /** Why the smallest failure that breaks a request does so, such as `RF 2 of keyspace sessions`. */
  readonly weakestPoint: string | undefined
  /** Full sentences about what the lines leave undecided or leave out. */
  readonly notes: readonly string[]
}

export function describeScorecard(subject: AssessedCluster, { current, rows }: Scorecard): ScorecardText {
  const { cluster, savedState } = subject.scenario
  const { leftOut } = subject.expected
  const down = savedState?.down ?? []

  // The present state gets a line only if something is already wrong or down.
  const split = describeSplit(current.doubts)?.cause
  const problems = [split, describePresentProblem(subject, current)].filter(Boolean)
  if (current.trafficMovesTo) problems.push(`the application ${describeTrafficMove(current.trafficMovesTo)}`)
  const condition = down.length > 0 ? msg`Now, with ${down} down` : 'Now, with all nodes up'

  const weakest = findWeakestRow({ current, rows })
  const assessments = [current, ...rows.map(({ assessment }) => assessment)]

  // The line about the present names the split, so only its help is left to say.
  const doubts = describeDoubts(listScorecardDoubts({ current, rows })).map(text =>
    text.doubt === current.doubts.find(isSplitDoubt) && text.help ? text.help : formatDoubt(text),
  )
  const results = assessments.flatMap(assessment => assessment.results)
  const keyspaces = unique(leftOut.map(({ keyspace }) => keyspace))
  const { kind, failingDefaults = [] } = rows.find(row => row.failingDefaults?.length) ?? {}
  const showsCurrent = problems.length > 0 || down.length > 0

  return {
    size: msg`${cluster.nodes.length} [node|nodes]${cluster.datacenters.length > 1 && ` in ${cluster.datacenters.length} datacenters`}`,
    assumptions: listVerdictAssumptions(subject, assessments),
    now: showsCurrent
      ? {
          result: current.result,
          ...combineMovedTraffic([current]),
          condition,
          effect: problems.join('; ') || effectByVerdict[current.result],
        }
      : undefined,
    warning: describeOversizedTunnels(getClusterAnalysisInput(cluster).network),
    lines: describeRows(subject, rows, current),
    caveat: describeFailingDefaults(cluster, failingDefaults, `with one ${kind} down`),
    weakestPoint:
      weakest?.unit &&
      (weakest.assessment.result === 'fails'
        ? describeWeakestPoint(subject.scenario, weakest.unit, weakest.assessment).text
        : `a ${weakest.kind} that the tokens decide`),
    notes: [
      ...[
        describeChronicFailures(current),
        describeIgnoredKeyspaces(subject),
        describeReplacedRequests(subject),
      ].filter(text => text !== false),
      ...new Set(doubts),
      ...(rows.some(row => row.needsDriver && canWork(row))
        ? ['A driver fails over when its datacenter is lost, so its application must outlive its site.']
        : []),
      ...(subject.scenario.logins?.isAssumed && results.some(awaitsLogin)
        ? [`Logins may fail. ${describeUnknownRoles(subject.scenario, results)}`]
        : []),
      ...(keyspaces.length > 0
        ? [msg`[Keyspace|Keyspaces] ${keyspaces} [has|have] no workload and [is|are] not counted.`]
        : []),
    ],
  }
}

function describePresentProblem(subject: AssessedCluster, current: Assessment): string | undefined {
  const problem = describeWorstProblem(subject, current)
  if (!problem) return undefined
  return lacksOnlyLogins(current) ? describeEnoughReplicas(subject, current, false).text : formatProblem(problem)
}

/** Lists the doubts that the notes of a scorecard state. The present counts only if it gets a line, or no row does. */
export function listScorecardDoubts({ current, rows }: Scorecard): readonly Doubt[] {
  const present = rows.length === 0 || selectWorstResults(current).length > 0 ? [current] : []
  return unique([
    ...current.doubts.filter(({ reason }) => reason !== 'not-analyzed'),
    ...[...present, ...rows.map(({ assessment }) => assessment)].flatMap(listStatedDoubts),
  ])
}

const effectByVerdict: { readonly [V in Verdict]: string } = {
  ok: 'requests succeed',
  fails: 'requests fail',
  unknown: 'the result is unknown',
}

/** Joins the parts of the network that have the same effect, and the failures that add nothing to a present problem. */
function describeRows(
  subject: AssessedCluster,
  rows: readonly ScorecardRow[],
  current: Assessment,
): readonly ScorecardLine[] {
  const isMore = (subject.scenario.savedState?.down.length ?? 0) > 0
  const groups = groupBy(
    rows.map(row => ({ ...row, ...describeRowParts(subject, row, current) })),
    ({ kind, result, effectKey, isUnchanged }) =>
      effectKey !== undefined && (isUnchanged || kind === 'link' || isMeshKind(kind)) ? `${result} ${effectKey}` : kind,
  )
  return [...groups.values()].map(group => {
    const { result, effect, target, unit, trafficMovesTo } = group[0]!
    const units = group.map(({ article, units }, index) =>
      article === undefined || article === group[index - 1]?.article ? units : `${article} ${units}`,
    )
    const condition = `If ${formatAlternatives(units)} ${isMore ? 'also ' : ''}fails`
    const line = { result, condition, effect, unit, kinds: group.map(({ kind }) => kind) }
    return { ...line, ...(target && { target }), ...(trafficMovesTo && { trafficMovesTo }) }
  })
}

interface RowParts extends Pick<ScorecardLine, 'effect' | 'target'> {
  /** With `units`, the subject of the condition, such as `any node`. A list does not repeat it. */
  readonly article?: 'a' | 'any'
  readonly units: string
  readonly isUnchanged?: true
  /** Is equal for rows with the same effect. An effect that names the kind of its row has none. */
  readonly effectKey?: string | undefined
}

/** Checks for a row in which every request has its replicas, and the input or the logins are in doubt. */
const isOnlyDoubted = ({ result, assessment }: ScorecardRow): boolean =>
  result === 'unknown' &&
  hasOnlyLoginProblems(assessment) &&
  (assessment.doubts.length > 0 || lacksOnlyLogins(assessment))

function describeRowParts(subject: AssessedCluster, row: ScorecardRow, current: Assessment): RowParts {
  const { kind, result, unit, assessment } = row
  const affected = selectWorstResults(assessment)
  if (affected.length === 0 || !unit || isOnlyDoubted(row)) return describeRowWithoutProblem(subject, row)

  if (row.trafficMovesTo) {
    const effect = `the application ${describeTrafficMove(row.trafficMovesTo)}`
    return { article: 'a', units: kind, effect, target: formatFailureTarget(unit) }
  }

  if (result === 'fails' && assessment.result !== 'fails')
    return { units: `a certain ${kind}`, effect: `requests fail, and the tokens decide which ${kind} that is` }

  // A problem that exists without the failure is stated once.
  const isChronic = failsOnlyAsAlways(subject.scenario, current)
  const addsFailure = isChronic && affected.some(isNewFailure)
  const isCertain = assessment.doubts.length === 0 && !row.isTruncated && !row.needsSwitch
  const addsNothing = result === 'fails' && isChronic && isCertain && !assessment.results.some(mayBeNewFailure)
  const failing = addsNothing ? 'those requests still fail, and no others' : 'requests still fail'
  if (current.result === result && selectWorstResults(current).length > 0 && !addsFailure)
    return {
      article: 'a',
      units: kind,
      effect: result === 'fails' ? failing : 'the result is still unknown',
      effectKey: `unchanged ${addsNothing}`,
      isUnchanged: true,
    }

  // The row names one unit only if the others differ from it. Otherwise it speaks of any unit of the kind.
  const spread = findFailureSpread(subject.scenario, { ...row, unit }, affected)
  const place = kind === 'datacenter' ? 'that datacenter' : 'its datacenter'
  const isGeneral = spread.units === 'all' || spread.units === 'datacenter'
  const general = isGeneral ? { place: spread.units === 'all' && spread.isLocal ? place : undefined } : undefined
  return {
    ...describeUnits(toShownUnit(subject.scenario.cluster, unit), spread),
    effect: formatProblem(describeWorstProblem(subject, assessment, general)!),
    effectKey: identifyWorstProblem(assessment, general),
    target: formatFailureTarget(unit),
  }
}

function describeKnownPart(subject: AssessedCluster, { distinctUnits, assessment }: ScorecardRow): string | undefined {
  const { scenario, expected } = subject
  const { topology, network } = getClusterAnalysisInput(scenario.cluster)
  // Beside a node that is down, the nodes of a rack differ, and the row may have tried only one of them.
  const units = scenario.savedState?.down.length ? [] : distinctUnits
  const failures = units.map(unit => resolveFailureUnits(topology, network, [unit]).failure)
  return describeWorkingLevels(findWorkingLevels(subject, assessment, failures), nameKeyspaces(expected.requests))
}

function describeRowWithoutProblem(subject: AssessedCluster, row: ScorecardRow): RowParts {
  const { kind, result, isTruncated, needsSwitch } = row
  if (result === 'unknown' && !isTruncated && lacksOnlyLogins(row.assessment)) {
    const replicas = describeEnoughReplicas(subject, row.assessment, false).text + describeSwitchingClients(row)
    return { article: 'any', units: kind, effect: replicas, effectKey: replicas }
  }

  const effect = effectByVerdict[result]
  const known = result === 'unknown' && !isTruncated && describeKnownPart(subject, row)
  if (known) return { article: 'a', units: kind, effect: known, effectKey: known }
  if (result !== 'ok')
    return {
      article: 'a',
      units: kind,
      effect: msg`${effect}${isTruncated && `: there are too many ${kind}s to simulate each`}`,
      effectKey: isTruncated ? undefined : 'no problem',
    }
  return {
    article: 'any',
    units: kind,
    effect: effect + describeSwitchingClients(row),
    effectKey: `no problem ${needsSwitch}`,
  }
}

function describeSwitchingClients({ kind, needsSwitch }: ScorecardRow): string {
  if (!needsSwitch) return ''
  return kind === 'datacenter' ? ' once its clients switch' : ' once its clients switch to another datacenter'
}

function describeUnits(unit: FailureUnit, spread: FailureSpread): Pick<RowParts, 'article' | 'units'> {
  switch (spread.units) {
    case 'all':
      return { article: 'any', units: unit.kind }
    case 'datacenter':
      return { units: `any ${unit.kind} in ${spread.datacenter}` }
    case 'some':
      return { units: `a ${unit.kind} such as ${formatUnitName(unit)}` }
    case 'one':
      return { units: describeFailureUnit(unit) }
  }
}

export const formatScorecardLine = ({ condition, effect }: ScorecardLine): string => `${condition}, ${effect}`

/** Lists the line about the present, if there is one, and then the others. */
export const listScorecardLines = ({ now, lines }: ScorecardText): readonly ScorecardLine[] =>
  now ? [now, ...lines] : lines
