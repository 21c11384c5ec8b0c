/** The lines of a scorecard, which the terminal, the HTML report and the cluster tree share. */
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Verdict } from '../assessment/assess-request.ts'
import { needsAssumedRole } from '../assessment/assess-request.ts'
import type { AssessedCluster, Assessment } from '../verdict/assess-failure.ts'
import type { Scorecard, ScorecardRow } from '../verdict/scorecard.ts'
import { stateAuthReplication } from './dependency-messages.ts'
import { describeDoubts, describeSplit, formatDoubt } from './doubt-messages.ts'
import { describeFailureUnit, formatFailureTarget } from './unit-names.ts'
import { describeWorstProblem, listVerdictAssumptions, selectWorstResults } from './verdict-messages.ts'

export interface ScorecardLine {
  readonly result: Verdict
  /** Such as `Any one node` or `Rack west/a`. */
  readonly label: string
  /** What fails, or the condition of a success. Empty if the label says it all. */
  readonly detail: string
  /** The argument of `simulate --lose` that shows the problem. */
  readonly target?: string
}

export interface ScorecardText {
  /** The size of the cluster. */
  readonly size: string
  readonly assumptions: readonly string[]
  readonly lines: readonly ScorecardLine[]
  /** The smallest failure that breaks a request, such as `rack west/a`. */
  readonly weakestPoint: string | undefined
  /** Full sentences about what the lines leave open or leave out. */
  readonly notes: readonly string[]
}

export function describeScorecard(subject: AssessedCluster, { current, rows }: Scorecard): ScorecardText {
  const { cluster, snapshot } = subject.scenario
  const { leftOut } = subject.expected
  const down = snapshot?.down ?? []
  const problems = [describeSplit(current.doubts), describeWorstProblem(subject, current)].filter(Boolean)
  const label = down.length > 0 ? msg`Now, with ${down} down` : 'With all nodes up'
  const weakest = current.result === 'fails' ? undefined : rows.find(({ result }) => result === 'fails')
  const assessments = [current, ...rows.map(({ assessment }) => assessment)]
  const doubts = describeDoubts(unique(assessments.flatMap(({ doubts }) => doubts))).map(formatDoubt)
  const keyspaces = unique(leftOut.map(({ keyspace }) => keyspace))
  const showsCurrent = problems.length > 0 || down.length > 0
  return {
    size: msg`${cluster.nodes.length} [node|nodes]${cluster.datacenters.length > 1 && ` in ${cluster.datacenters.length} datacenters`}`,
    assumptions: unique(assessments.flatMap(assessment => listVerdictAssumptions(subject, assessment))),
    lines: [
      ...(showsCurrent ? [{ result: current.result, label, detail: problems.join('; ') }] : []),
      ...rows.map(row => describeRow(subject, row, current)),
    ],
    weakestPoint:
      weakest?.unit &&
      (weakest.assessment.result === 'fails' ? describeFailureUnit(weakest.unit) : `a ${weakest.kind}`),
    notes: [
      ...new Set(doubts),
      ...(assessments.some(({ results }) => results.some(needsAssumedRole)) ? [`${stateAuthReplication}.`] : []),
      ...(keyspaces.length > 0
        ? [msg`[Keyspace|Keyspaces] ${keyspaces} [has|have] no workload and [is|are] not counted.`]
        : []),
    ],
  }
}

function describeRow(subject: AssessedCluster, row: ScorecardRow, current: Assessment): ScorecardLine {
  const { kind, result, unit, assessment, isTruncated } = row
  const isMore = (subject.scenario.snapshot?.down.length ?? 0) > 0
  const label = `Any one ${kind}${isMore ? ' on top of that' : ''}`
  const problem = describeWorstProblem(subject, assessment)
  if (problem === undefined || !unit) {
    if (isTruncated) return { result, label, detail: `there are too many ${kind}s to simulate each` }
    const switches = result === 'ok' && row.needsSwitch
    const other = kind === 'datacenter' || kind === 'zone' ? 'another' : 'another datacenter'
    return { result, label, detail: switches ? `if its clients switch to ${other}` : '' }
  }
  if (result === 'fails' && assessment.result !== 'fails')
    return { result, label: `Some ${kind}`, detail: `requests fail, and the tokens decide which ${kind} it is` }
  // A problem that exists without the failure is stated once.
  if (current.result === result && selectWorstResults(current).length > 0) return { result, label, detail: '' }
  return { result, label: capitalize(describeFailureUnit(unit)), detail: problem, target: formatFailureTarget(unit) }
}

export function formatScorecardLine({ label, detail, result }: ScorecardLine): string {
  return detail === '' ? label : `${label}${result === 'ok' ? ',' : ':'} ${detail}`
}
