/**
 * The tables of `simulate`: for each keyspace and coordinator, the replicas that each consistency level needs and has.
 */

import { lacksCoordinators } from '../../analysis/failure/failure-summary.ts'
import { hasHiddenTimeouts, isLikelyPartlyUnavailable } from '../../analysis/failure/outcome.ts'
import type { RequirementCount } from '../../analysis/requests/range-evaluation.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatUnavailableShare, summarizeTimeouts } from '../../format/percent.ts'
import { capitalize, formatAlternatives } from '../../format/text-format.ts'
import type { RequestAssessment } from '../../simulation/assessment/assess-request.ts'
import { judgeOutcome, needsAssumedRole } from '../../simulation/assessment/assess-request.ts'
import { findTightestReplicaRequirement } from '../../simulation/assessment/tightest-requirement.ts'
import { listDependencies } from '../../simulation/requests/dependencies.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { assessRequests } from '../../simulation/verdict/assess-failure.ts'
import { canOverturn } from '../../simulation/verdict/doubts.ts'
import { summarizeUnmetDependency } from '../../simulation/wording/dependency-messages.ts'
import { countPlacedReplicas } from '../../simulation/wording/failure-reason.ts'
import { statusByVerdict } from '../../simulation/wording/summary-lines.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { ReportBlock, ReportStatusLine, ReportTableCell } from '../document.ts'
import type { ComparedOutcome, FailureTextReportData } from './failure-report.ts'
import {
  type KeyspaceReportRows,
  mergeOperationRows,
  type ReportTableLine,
  selectTableRows,
} from './table-selection.ts'

/**
 * Builds the tables, starting with the one that explains the verdict. A datacenter that is down has no coordinator, so
 * it gets no table. Unless `verbose` is set, only that one is kept, with those for the other sides of a failed link.
 */
export function buildOutcomeTables(page: FailureTextReportData, verbose: boolean): readonly ReportBlock[] {
  // The dots would only show where the lost nodes happened to be put.
  if (page.assessment.doubts.some(({ reason }) => reason === 'unknown-place')) return []
  const { topology } = getClusterAnalysisInput(page.subject.scenario.cluster)
  const outcomes = page.outcomes.filter(
    ({ clientDatacenter }) => !lacksCoordinators(topology, page.failure, clientDatacenter),
  )
  const tables = selectTableRows(outcomes, { ...page, verbose })
    .flatMap(keyspaces => buildKeyspaceTables(keyspaces, page, verbose))
    .sort((a, b) => Number(b.explainsVerdict) - Number(a.explainsVerdict) || a.spare - b.spare)
  const sides = tables.filter(({ keyspace }) => keyspace === tables[0]!.keyspace)
  return (verbose ? tables : sides.slice(0, page.failure.links ? maxSides : 1)).map(({ block }) => block)
}

const maxSides = 3

const halfDotNote = 'A half dot is a replica that some requests do not reach.'

interface OutcomeTable {
  readonly keyspace: string
  readonly block: ReportBlock
  readonly explainsVerdict: boolean
  /** The fewest replicas that an expected request has to spare. */
  readonly spare: number
}

function buildKeyspaceTables(
  { heading, replication, rows, isExpected, isAssumed, describeSources }: KeyspaceReportRows<ComparedOutcome>,
  page: FailureTextReportData,
  verbose: boolean,
): readonly OutcomeTable[] {
  const { subject, assessment, isPartitioned, representatives } = page
  const requests = assessment.results.filter(({ keyspace }) => representatives.get(keyspace) === rows[0]?.keyspace)
  const judge = createCellJudge(page, requests)
  const buildLines = (outcomes: readonly ComparedOutcome[]) =>
    mergeOperationRows(outcomes, { isExpected, isAssumed }, (outcome, isUsed) =>
      formatCells(outcome, judge(outcome), replication, isUsed),
    )

  // Datacenters whose coordinators get the same rows share one table.
  const byClient = [...groupBy(rows, ({ clientDatacenter }) => clientDatacenter)]
  const groups = groupBy(byClient, ([, outcomes]) =>
    JSON.stringify(buildLines(outcomes).map(({ label, cells }) => [label, cells])),
  )
  const [worst] = selectWorstResults(assessment)
  const hasSeveralDatacenters = subject.scenario.cluster.datacenters.length > 1

  return [...groups.values()].map(group => {
    const clients = group.map(([client]) => client)
    const outcomes = group[0]![1]
    const lines = buildLines(outcomes)
    const failing = lines.filter(({ rows: [outcome] }) => judgeOutcome(outcome!) !== 'ok')
    // Without a network partition, the replica counts are explanation enough. So is the reason of the verdict,
    // unless the tokens are known, so that the note can name the nodes.
    const isStated = ({ level, ring }: ComparedOutcome): boolean =>
      level === worst?.level && worst.result === 'fails' && ring.basis === 'bounds'
    const explained = verbose
      ? failing
      : failing.filter(line => isPartitioned && line.rows.some(isExpected) && !line.rows.some(isStated)).slice(0, 1)
    const tightest = outcomes.filter(isExpected).map(({ required }) => findTightestReplicaRequirement(required))
    const hasGuests = requests.some(
      ({ client, outcome, isDeclared }) =>
        isDeclared && !clients.includes(client) && clients.includes(outcome.clientDatacenter),
    )
    const relation = hasGuests ? 'that connect to' : 'in'

    return {
      keyspace: outcomes[0]!.keyspace,
      block: {
        kind: 'table',
        heading: msg`${heading}, worst case${hasSeveralDatacenters && ` for clients ${relation} ${formatAlternatives(clients)}`}`,
        columns: ['Consistency level', `Replicas ${isPartitioned ? 'reachable' : 'up'}`, 'Needed', 'Result'],
        rows: lines.map(({ label, cells }) => [label, ...cells]),
        legend: describeSources(group.flatMap(([, own]) => own)),
        notes: [
          ...(outcomes.some(hasHiddenTimeouts) ? [halfDotNote] : []),
          ...explainFailures(explained, clients.length > 1),
        ],
      },
      explainsVerdict:
        worst !== undefined &&
        representatives.get(worst.keyspace) === outcomes[0]!.keyspace &&
        clients.includes(worst.outcome.clientDatacenter),
      spare: Math.min(Number.MAX_SAFE_INTEGER, ...tightest.map(({ alive, needed }) => alive - needed)),
    }
  })
}

function explainFailures(
  lines: readonly ReportTableLine<ComparedOutcome>[],
  includeClient: boolean,
): readonly string[] {
  const notes = lines.map(({ rows: [outcome] }) => {
    const { because, level, clientDatacenter } = outcome!
    const sentence = because.includes(level) ? because : `at ${level}, ${because}`
    return `${includeClient ? `From ${clientDatacenter}, ${sentence}` : capitalize(sentence)}.`
  })
  return unique(notes)
}

function formatCells(
  outcome: ComparedOutcome,
  cell: CellResult,
  replication: RingReplication,
  isUsed: boolean,
): readonly ReportTableCell[] {
  const tightest = findTightestReplicaRequirement(outcome.required)
  const perDatacenter = outcome.required.filter(({ full, batchlog }) => !full && !batchlog)
  const isEach = perDatacenter.includes(tightest) && new Set(perDatacenter.map(({ datacenter }) => datacenter)).size > 1
  const shown = isEach ? perDatacenter : [tightest]
  const amounts = unique(shown.map(({ needed }) => needed))
  const kind = (tightest.batchlog && ' batchlog nodes') || (tightest.full && ' full') || ''
  const needed =
    amounts.length > 1 ? shown.map(count => count.needed).join(' + ') : `${amounts[0]}${isEach ? ' in each DC' : kind}`
  const [status, text] = [statusByVerdict[cell.result], cell.text]
  // Red is for what the user can and should change.
  return [
    drawReplicas(shown, replication, hasHiddenTimeouts(outcome)),
    needed,
    { status: isUsed || status === 'OK' ? status : 'muted', text },
  ]
}

/** More replicas than this are counted, because nobody can read the number from a row of dots. */
const maxDrawnReplicas = 12

/**
 * Draws the replicas of the worst range, such as `●●○`, with one group for each requirement. The counts are those of
 * the best coordinator.
 */
export function drawReplicas(
  counts: readonly RequirementCount[],
  replication: RingReplication,
  timesOut: boolean,
): ReportTableCell {
  const groups = counts.map(count => ({
    alive: count.alive,
    silent: timesOut ? countSilentReplicas(count, counts) : 0,
    total: countPlacedReplicas(count, replication),
  }))
  const ascii = `${timesOut ? 'at best ' : ''}${groups.map(({ alive, total }) => `${alive} of ${total}`).join(', ')}`
  const size = sumBy(groups, ({ total }) => total)
  if (size === 0) return '0'
  if (size > maxDrawnReplicas) return ascii
  const dots = groups.map(
    ({ alive, silent, total }) => '●'.repeat(alive - silent) + '◐'.repeat(silent) + '○'.repeat(total - alive),
  )
  return { text: dots.join(' '), ascii }
}

/** If requests time out, some coordinator misses the spare replicas of the tightest requirement, and one more. */
export function countSilentReplicas({ alive, needed }: RequirementCount, all: readonly RequirementCount[]): number {
  const spare = Math.min(...all.map(count => count.alive - count.needed))
  return spare >= 0 && alive - needed === spare ? Math.min(alive, spare + 1) : 0
}

export interface CellResult extends Pick<RequestAssessment, 'result' | 'unmet'> {
  readonly text: string
}

/**
 * Creates a function that judges any level of some keyspaces on the coordinators of one datacenter. It has the
 * dependencies of their `requests`, and the doubts of the verdict.
 */
export function createCellJudge(
  { subject, failure }: FailureTextReportData,
  requests: readonly RequestResult[],
): (outcome: ComparedOutcome) => CellResult {
  const simulated = { basis: subject.scenario, failure }
  const hasDependencies = (request: RequestResult): boolean =>
    listDependencies(subject.scenario, { ...request, operation: 'write' }).length > 0
  const dependent = requests.filter(hasDependencies)
  const senders = [...groupBy(dependent, ({ workload }) => workload).values()].map(([first]) => first!)
  const isDoubted = requests.some(request => subject.doubts.some(doubt => canOverturn(doubt, request, simulated)))
  return outcome => {
    const { operation, level, commitLevel, clientDatacenter: client } = outcome
    const sent = { operation, level, client, failover: [], ...(commitLevel && { commitLevel }) }
    const results = assessRequests(
      subject,
      simulated,
      senders.map(({ commitLevel: _, unmet: __, ...request }) => ({ ...request, ...sent })),
    )
    const blocked =
      results.find(({ unmet, result }) => unmet && result === 'fails') ??
      results.find(other => other.unmet && !needsAssumedRole(other)) ??
      results.find(needsAssumedRole)
    if (blocked) return { ...blocked, text: summarizeUnmetDependency(blocked) }
    const result = judgeOutcome(outcome)
    return result === 'fails' && isDoubted
      ? { result: 'unknown', text: 'may fail' }
      : { result, text: formatResult(outcome).text }
  }
}

export function formatResult(outcome: ComparedOutcome): ReportStatusLine {
  const { verdict, before, freshness, ring } = outcome
  const status = statusByVerdict[judgeOutcome(outcome)]
  const part = `${formatUnavailableShare(ring) ?? 'part'} of the data`

  // In these cases, the replica counts in the row would suggest another result than clients get.
  if (freshness === 'empty') return { status, text: 'can return no rows' }
  if (hasHiddenTimeouts(outcome)) return { status, text: summarizeTimeouts(outcome) }
  if (outcome.failsWith === 'timeout' && verdict !== 'survives')
    return { status, text: verdict === 'fails' ? 'times out' : `times out for ${part}` }

  if (verdict === 'fails') return { status, text: before === 'fails' ? 'always fails' : 'fails' }
  if (verdict === 'partial') return { status, text: `fails for ${part}` }
  if (verdict === 'unknown') {
    const share = isLikelyPartlyUnavailable(outcome) && `, on average for ${part}`
    return { status, text: msg`may fail${share}` }
  }

  if (outcome.failsWith) return { status, text: 'fails on some coordinators' }
  if (outcome.timesOutBriefly) return { status, text: 'works after brief timeouts' }
  return { status, text: freshness === 'stale' ? 'works, but may miss a write' : 'works' }
}
