/** The lines of a scorecard, which say what each kind of failure would do, and why. Every front end shows these. */

import { type FailureKind, isMeshKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Surface } from '../../format/text.ts'
import { formatAlternatives } from '../../format/text-format.ts'
import type { Verdict } from '../assessment/assess-request.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { AssessedCluster, Assessment } from '../verdict/assess-failure.ts'
import { canWork } from '../verdict/assess-failure.ts'
import { findOwnSplit } from '../verdict/doubt-causes.ts'
import type { Doubt } from '../verdict/doubts.ts'
import { combineMovedTraffic, type MovedTraffic } from '../verdict/moved-traffic.ts'
import { isSplitDoubt } from '../verdict/network-doubts.ts'
import type { Scorecard, ScorecardRow } from '../verdict/scorecard.ts'
import { findWeakestRow } from '../verdict/scorecard.ts'
import { awaitsLogin, hasOnlyLoginProblems, lacksOnlyLogins } from '../verdict/unknown-logins.ts'
import { describeFailingDefaults, describeReplacedRequests } from './default-level-messages.ts'
import { describeUnknownRoles } from './dependency-messages.ts'
import { warnOfDisputes } from './difference-messages.ts'
import { type DoubtText, describeDoubts, formatDoubt, formatDoubtOn, listStatedDoubts } from './doubt-messages.ts'
import { describeFaults } from './fault-messages.ts'
import { describeOversizedTunnels } from './network-messages.ts'
import { describeLoginDoubt, describeRowParts, effectByVerdict, type RowParts } from './row-parts.ts'
import { describeTrafficMove } from './summary-lines.ts'
import { listVerdictAssumptions, type VerdictAssumption } from './verdict-assumptions.ts'
import {
  describeChronicFailures,
  describeIgnoredKeyspaces,
  describeWorstProblem,
  explainProblem,
  formatProblem,
  selectWorstResults,
} from './verdict-messages.ts'
import { describeWeakestPoint } from './weakest-point.ts'

export interface ScorecardLine extends MovedTraffic {
  readonly result: Verdict
  /** Such as `If any node is lost` or `Now, with db2 down`. */
  readonly condition: string
  /** What becomes of the requests. */
  readonly effect: string
  /** Replaces the condition and the effect where there is room for a sentence. */
  readonly sentence?: string
  /** Sentences on why requests fail, or on what to do about the doubt that the effect names. */
  readonly reason?: string
  /** The result holds only if the clients of a lost datacenter connect to another. */
  readonly needsSwitch?: true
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
  /** They stand above the lines, so that no OK is taken for an all-clear. */
  readonly faultWarnings: readonly string[]
  /** A sentence about what may be wrong already, although it decides no row. */
  readonly warning: string | undefined
  /** What would happen. Rows that would say the same share a line. */
  readonly lines: readonly ScorecardLine[]
  /** A warning that a line is OK only because no client uses LOCAL_QUORUM. */
  readonly caveat: string | undefined
  /** For a place without the lines, such as `The weakest point is RF 2 of keyspace sessions.` */
  readonly weakestPoint: string | undefined
  /** The doubts that `lines` name, for a place without those. */
  readonly lineDoubts: readonly string[]
  /** Full sentences about what the lines leave undecided or leave out. */
  readonly notes: readonly string[]
}

export function describeScorecard(
  subject: AssessedCluster,
  { current, rows }: Scorecard,
  surface: Surface = 'terminal',
): ScorecardText {
  const { cluster } = subject.scenario
  const { leftOut } = subject.expected

  const weakest = findWeakestRow({ current, rows })
  const assessments = [current, ...rows.map(({ assessment }) => assessment)]
  const ownSplit = findOwnSplit(cluster, current.doubts, selectWorstResults(current))
  const now = describePresent(subject, current, ownSplit, rows.length > 0)

  // Each doubt is stated once: by the line about the present, by the first row that it leaves unknown, or by a note.
  const doubts = describeDoubts(listScorecardDoubts({ current, rows }))
  const split = doubts.find(({ doubt }) => doubt === ownSplit)
  const stated = new Set(split ? [split.cause] : [])
  const lines = describeRows(subject, rows, current, stated)
  const others = doubts.filter(text => text !== split)
  const listDoubts = (isStated: boolean): readonly string[] =>
    unique(others.filter(({ cause }) => stated.has(cause) === isStated).map(text => formatDoubtOn(surface, text)))

  const results = assessments.flatMap(assessment => assessment.results)
  const keyspaces = unique(leftOut.map(({ keyspace }) => keyspace))
  const { kind, failingDefaults = [] } = rows.find(row => row.failingDefaults?.length) ?? {}

  // A result other than OK often has the fault as its cause. Then it is only news that a node will not start again.
  const hasGoodRow = rows.length === 0 ? canWork(current) : rows.some(canWork)
  const faults = subject.listFaults().filter(({ unstartable }) => hasGoodRow || unstartable.length > 0)

  return {
    size: msg`${cluster.nodes.length} [node|nodes]${cluster.datacenters.length > 1 && ` in ${cluster.datacenters.length} datacenters`}`,
    assumptions: listVerdictAssumptions(subject, assessments),
    now,
    faultWarnings: [warnOfDisputes(cluster) ?? [], describeFaults(faults).map(({ says }) => says)].flat(),
    warning: describeOversizedTunnels(getClusterAnalysisInput(cluster).network),
    lines,
    lineDoubts: listDoubts(true),
    caveat: describeFailingDefaults(cluster, failingDefaults, `with one ${kind} down`),
    weakestPoint:
      weakest?.unit &&
      (weakest.assessment.result === 'fails'
        ? `The weakest point is ${describeWeakestPoint(subject.scenario, weakest.unit, weakest.assessment).text}.`
        : `The tokens decide which ${weakest.kind} is the weakest point.`),
    notes: [
      ...[
        describeChronicFailures(current),
        describeIgnoredKeyspaces(subject),
        describeReplacedRequests(subject),
      ].filter(text => text !== false),
      ...listDoubts(false),
      ...(rows.some(row => row.needsDriver && canWork(row))
        ? ['A driver fails over when its datacenter is lost. That helps only if the application itself keeps running.']
        : []),
      ...(subject.scenario.logins?.isAssumed && results.some(awaitsLogin)
        ? [describeUnknownRoles(subject.scenario, results)]
        : []),
      ...(keyspaces.length > 0
        ? [msg`[Keyspace|Keyspaces] ${keyspaces} [has|have] no workload and [is|are] not counted.`]
        : []),
    ],
  }
}

/** The present gets a line only if something is already wrong or down. A doubt about logins is left to the rows. */
function describePresent(
  subject: AssessedCluster,
  current: Assessment,
  ownSplit: Doubt | undefined,
  hasRows: boolean,
): ScorecardLine | undefined {
  const { scenario } = subject
  const down = scenario.savedState?.down ?? []
  if (lacksOnlyLogins(current) && hasRows && down.length === 0) return undefined

  const [split] = describeDoubts(ownSplit ? [ownSplit] : [])
  const problem = describeWorstProblem(subject, current)
  const effects = [
    split?.cause,
    problem && (lacksOnlyLogins(current) ? describeLoginDoubt(subject, current) : formatProblem(problem)),
    current.trafficMovesTo && `the application ${describeTrafficMove(current.trafficMovesTo)}`,
  ].filter(Boolean)
  if (effects.length === 0 && down.length === 0) return undefined

  const reason = joinSentences(
    problem &&
      explainProblem(problem, current, { scenario, state: current.doubts.some(isSplitDoubt) ? 'reachable' : 'up' }),
    split?.help,
  )
  return {
    result: current.result,
    ...combineMovedTraffic([current]),
    condition: down.length > 0 ? msg`Now, with ${down} down` : 'Now, with all nodes up',
    effect: effects.join('; ') || effectByVerdict[current.result],
    ...(reason && { reason }),
  }
}

/** Lists the doubts that the notes of a scorecard state. The present counts only if it gets a line, or no row does. */
export function listScorecardDoubts({ current, rows }: Scorecard): readonly Doubt[] {
  const present = rows.length === 0 || selectWorstResults(current).length > 0 ? [current] : []
  return unique([
    ...current.doubts.filter(({ reason }) => reason !== 'not-analyzed'),
    ...[...present, ...rows.map(({ assessment }) => assessment)].flatMap(listStatedDoubts),
  ])
}

/** Joins the rows that would say the same. `stated` has the causes of the named doubts, and gets the new ones. */
function describeRows(
  subject: AssessedCluster,
  rows: readonly ScorecardRow[],
  current: Assessment,
  stated: Set<string>,
): readonly ScorecardLine[] {
  const isMore = hasDownNodes(subject)
  const groups = groupBy(
    rows.map(row => ({ ...row, ...describeRowParts(subject, row, current), doubt: findRowDoubt(row, current) })),
    identifyLine,
  )

  return [...groups.values()].map(group => {
    const { result, target, unit, trafficMovesTo, place = '', doubt } = group[0]!
    const units = formatAlternatives(
      group.map(({ isAny, units }, index) => (isAny && !group[index - 1]?.isAny ? `any ${units}` : units)),
    )
    const condition = describeLoss(units + place, isMore)

    const isNew = doubt !== undefined && !stated.has(doubt.cause)
    const cause = isNew ? `, because ${doubt.cause}` : doubt && ', for the reason above'
    const effect = msg`${group[0]!.effect}${cause}`
    if (isNew) stated.add(doubt.cause)

    // That perhaps nobody sends the failing requests is the reason why the row is unknown.
    const [unseen] = describeDoubts(group[0]!.assessment.doubts.filter(({ reason }) => reason === 'unseen-requests'))
    const explanation = unseen && !stated.has(unseen.cause) && formatDoubt(unseen)
    if (unseen) stated.add(unseen.cause)

    const reason = joinSentences(group.find(row => row.reason)?.reason, isNew && doubt.help, explanation)
    const sentence = result === 'ok' && describeSurvival(subject, group, isMore)
    return {
      ...{ result, condition, effect, unit, kinds: group.map(({ kind }) => kind) },
      ...(sentence && { sentence }),
      ...(group.some(({ needsSwitch }) => needsSwitch) && { needsSwitch: true as const }),
      ...(reason && { reason }),
      ...(target && { target }),
      ...(trafficMovesTo && { trafficMovesTo }),
    }
  })
}

type DescribedRow = ScorecardRow & RowParts & { readonly doubt: DoubtText | undefined }

/** A success keeps its own line, except among the parts of the network. Other failures must share their reason too. */
function identifyLine({ kind, result, effectKey, place, reason, doubt, isUnchanged }: DescribedRow): string {
  if (effectKey === undefined) return kind
  if (result === 'unknown') return JSON.stringify([result, effectKey, place, doubt?.cause])
  if (isUnchanged || kind === 'link' || isMeshKind(kind)) return `${result} ${effectKey}`
  return result === 'ok' ? kind : JSON.stringify([effectKey, place, reason])
}

/** Finds the doubt about the input that leaves a row unknown, although none of its requests has a problem. */
function findRowDoubt({ result, isTruncated, assessment }: ScorecardRow, current: Assessment): DoubtText | undefined {
  if (result !== 'unknown' || isTruncated || !hasOnlyLoginProblems(assessment) || lacksOnlyLogins(assessment))
    return undefined

  // A doubt that only this failure raises, as about the rack of a node, comes before those about the whole cluster.
  const doubts = listStatedDoubts(assessment)
  const own = doubts.filter(({ reason }) => !current.doubts.some(other => other.reason === reason))
  return describeDoubts([...own, ...doubts.filter(isSplitDoubt), ...doubts])[0]
}

const hasDownNodes = ({ scenario }: AssessedCluster): boolean => (scenario.savedState?.down.length ?? 0) > 0

const describeLoss = (units: string, isMore: boolean): string => `If ${units} is ${isMore ? 'also ' : ''}lost`

/** Says in one sentence, without its period, what the lines of some failing rows say. The requests are not named. */
export const summarizeFailures = (subject: AssessedCluster, rows: readonly ScorecardRow[]): string =>
  `${describeLoss(formatAlternatives(rows.map(({ kind }) => `a ${kind}`)), hasDownNodes(subject))}, requests can fail`

/** Says in fewer sentences what the lines that are OK say: rows with the same condition share one. */
export function summarizeSurvivals(subject: AssessedCluster, { rows }: Scorecard): readonly string[] {
  const isMore = hasDownNodes(subject)
  const survived = rows.filter(({ result }) => result === 'ok')
  return [...groupBy(survived, ({ needsSwitch }) => needsSwitch).values()].map(group =>
    describeSurvival(subject, group, isMore),
  )
}

function describeSurvival({ scenario }: AssessedCluster, rows: readonly ScorecardRow[], isMore: boolean): string {
  const { kind, needsSwitch } = rows[0]!
  const isPair = scenario.cluster.datacenters.length === 2
  const loss =
    rows.length === 1 && kind === 'link'
      ? `a cut link between ${isPair ? 'the' : 'two'} datacenters`
      : `the loss of any one ${formatAlternatives(rows.map(row => row.kind))}`
  const target = isPair ? 'the other' : 'another'
  const condition =
    needsSwitch && `, if its clients connect to ${target} ${kind === 'datacenter' ? 'one' : 'datacenter'}`
  return msg`Requests ${isMore && 'also '}survive ${loss}${condition}.`
}

/** Returns the sentence of a line, without its reason. */
export const formatScorecardLine = ({ sentence, condition, effect }: ScorecardLine): string =>
  sentence ?? `${condition}, ${effect}.`

/** Returns the sentence of a line, followed by its reason. */
export const explainScorecardLine = (line: ScorecardLine): string =>
  joinSentences(formatScorecardLine(line), line.reason)

/** Lists the line about the present, if there is one, and then the others. */
export const listScorecardLines = ({ now, lines }: ScorecardText): readonly ScorecardLine[] =>
  now ? [now, ...lines] : lines
