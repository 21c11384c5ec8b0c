/** The human-readable report of `resilience`: the scorecard, the next steps, the tables and the restart batches. */

import type { ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import { sumBy } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { renderText } from '../../format/text.ts'
import { isForDevelopment } from '../../model/assembly/assumed-production.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import { listDependencies } from '../../simulation/requests/dependencies.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import {
  describeScorecard,
  formatScorecardLine,
  listScorecardDoubts,
  type ScorecardLine,
  type ScorecardText,
} from '../../simulation/wording/scorecard-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildWarningBlocks, noClusterText, type ReportBlock, verboseOffer } from '../document.ts'
import { type ClusterAnswer, mergeEqualAnswers } from '../failure/equal-answers.ts'
import { listScorecardSteps, toStepBlock } from '../failure/next-steps.ts'
import { selectTableRows } from '../failure/table-selection.ts'
import { askAboutWorkspace } from '../scenarios/fact-request.ts'
import { productionOffer, unknownReplicationText } from '../scenarios/production-layouts.ts'
import {
  buildAssumptionBlocks,
  buildFooterBlocks,
  buildVerdictAssumptionBlocks,
  describeCluster,
  describeReplacement,
  offerCheck,
  schemaOffer,
  sortLargestClusterFirst,
} from '../scenarios/scenario-lines.ts'
import { omitQuotedEntries } from '../scenarios/simulated-coverage.ts'
import type { ResilienceReportResult, ResilienceTextReportData } from './resilience-report.ts'
import { listRestartConditions } from './restart-conditions.ts'
import { buildFaultBlocks, buildRestartBlocks, offersRestarts } from './restart-document.ts'
import { buildToleranceTable, type ToleranceRows } from './tolerance-tables.ts'

/** Keeps a cluster with dozens of keyspaces readable. `--verbose` lifts the limit. */
const maxTables = 4

export function buildResilienceDocument(
  pages: readonly ResilienceTextReportData[],
  verbose: boolean,
  snapshot?: Snapshot,
): readonly ReportBlock[] {
  if (pages.length === 0) {
    const block = snapshot && askAboutWorkspace(snapshot)
    return [
      { kind: 'footnote', text: snapshot?.clusters.length ? unknownReplicationText : renderText(noClusterText) },
      ...(block ? [{ kind: 'yaml', ...block } as const] : []),
    ]
  }

  const answers = sortLargestClusterFirst(pages, ({ scenario }) => scenario).map(page => {
    const { scenario, missing, scorecard } = page
    const text = hasScorecard(page, verbose) ? describeScorecard(page, scorecard) : undefined
    const isUnknown = !!text && [scorecard.current, ...scorecard.rows].some(({ result }) => result === 'unknown')
    return { page, text, scenario, missing, isUnknown, assumptions: text?.assumptions ?? [] }
  })

  const scenarios = answers.flatMap(({ text, scenario }) => (text ? scenario : []))
  const offer = pages.every(({ scenario }) => isForDevelopment(scenario.cluster)) && productionOffer
  const options = [
    answers.length === 1 && scenarios.map(describeNotices).join(''),
    offerCheck(pages.flatMap(({ scorecard }) => scorecard.current.doubts)),
    scenarios.some(({ schemaNotice }) => schemaNotice)
      ? schemaOffer
      : offer ||
        (scenarios.some(({ assumedKeyspaces }) => assumedKeyspaces.size > 0) &&
          'To try another replication, add `--replication`.'),
    !verbose && scenarios.length > 0 && verboseOffer,
  ]

  const sections = answers.map(({ page, text, scenario }): ClusterAnswer => {
    if (!text) return { scenario, blocks: [describeSingleNode(page)] }
    // A notice speaks of "this cluster", so only that of a sole cluster can join the footer.
    const notices = answers.length > 1 && describeNotices(scenario)
    const footnotes = notices ? [{ kind: 'footnote', text: notices } as const] : []
    return {
      scenario,
      blocks: [...buildClusterBlocks(page, text, verbose, describeReplacement(answers)), ...footnotes],
    }
  })
  return [
    ...(verbose ? sections.flatMap(({ blocks }) => blocks) : mergeEqualAnswers(sections)),
    ...buildFooterBlocks(answers, options),
  ]
}

/** Leaves out the count of assumed nodes, which comes first, and the missing schema. Both are said elsewhere. */
const describeNotices = ({ notices, schemaNotice, cluster }: Scenario): string =>
  joinSentences(...notices.slice(cluster.hasAssumedNodes ? 1 : 0).filter(notice => notice !== schemaNotice))

const describeSingleNode = ({ scenario: { cluster } }: ResilienceTextReportData): ReportBlock => ({
  kind: 'paragraph',
  text: `Cluster ${cluster.name} is one node for development, which tolerates no failure.`,
})

function buildClusterBlocks(
  page: ResilienceTextReportData,
  text: ScorecardText,
  verbose: boolean,
  replacement: string | false,
): readonly ReportBlock[] {
  const { scenario, restartPlan } = page
  const faults = page.listFaults()
  const { cluster } = scenario
  const { size, assumptions, now, warning, lines, caveat, notes } = text
  return [
    {
      kind: 'title',
      text: `${describeCluster(cluster)} ${cluster.hasAssumedNodes ? 'is simulated with' : 'has'} ${size}.`,
    },
    ...text.faultWarnings.flatMap(buildWarningBlocks),
    ...(now ? [buildScorecardBlock([now])] : []),
    ...buildWarningBlocks(warning),
    buildScorecardBlock(lines),
    ...buildWarningBlocks(caveat),
    ...notes.map(sentences => ({ kind: 'paragraph', text: sentences }) as const),
    ...buildVerdictAssumptionBlocks(assumptions, replacement),
    ...listScorecardSteps(page, page.scorecard, verbose).map(toStepBlock),
    ...buildResilienceTables(page, verbose),
    ...(faults.length > 0 && offersRestarts(cluster, restartPlan)
      ? buildFaultBlocks(faults)
      : buildRestartBlocks(cluster, restartPlan, listRestartConditions(page), verbose)),
    ...(verbose ? buildAssumptionBlocks(page.assuming, getClusterAnalysisInput(cluster).unknown, scenario) : []),
  ]
}

export function getCoverageBelowScorecards({ report, pages }: ResilienceReportResult, verbose: boolean): Coverage {
  const scorecards = pages.filter(page => hasScorecard(page, verbose)).map(({ scorecard }) => scorecard)
  return omitQuotedEntries(
    report.coverage,
    scorecards.flatMap(({ current }) => current.doubts),
    scorecards.flatMap(listScorecardDoubts),
  )
}

/** One node for development gets a sentence instead. */
const hasScorecard = ({ scenario: { cluster }, scorecard }: ResilienceTextReportData, verbose: boolean): boolean =>
  verbose || !isForDevelopment(cluster) || !isSingleNodeWithoutGoal(cluster) || scorecard.current.result === 'fails'

export const buildScorecardBlock = (lines: readonly ScorecardLine[]): ReportBlock => ({
  kind: 'statuses',
  lines: lines.map(line => ({
    status: getVerdictStatus(line),
    text: formatScorecardLine(line),
    details: line.reason ? [line.reason] : [],
  })),
})

/** Without `verbose`, the tables have only the levels in use. */
export function buildResilienceTables(page: ResilienceTextReportData, verbose: boolean): readonly ReportBlock[] {
  const { cluster, logins, savedState, derived } = page.scenario
  if (savedState?.isPartial) return []
  // The tables count the known nodes, and would show failures that a larger cluster does not have.
  if (!verbose && page.scorecard.current.results.some(({ isDoubted, source }) => isDoubted && source !== 'login'))
    return []

  const hasDownNodes = Boolean(savedState?.down.length)
  const getMeanTolerance = (rows: readonly ResilienceRow[]) =>
    sumBy(rows, ({ tolerates }) => tolerates.nodes) / rows.length
  const tables = selectTableRows(page.rows, { subject: page, representatives: page.representatives, verbose })
    .map(group => (verbose ? group : { ...group, rows: group.rows.filter(group.isExpected) }))
    .filter(({ rows }) => rows.length > 0)
    .toSorted((a, b) => getMeanTolerance(a.rows) - getMeanTolerance(b.rows))
    .map(({ keyspaces, replication, rows, isExpected, isAssumed, describeSources }) => {
      const names = nameKeyspaces(keyspaces.map(keyspace => ({ keyspace })))
      const table = {
        subject: `${names} ${keyspaces.length > 1 ? 'survive' : 'survives'}`,
        replication: formatReplication(replication),
        legend: joinSentences(
          describeSources(rows),
          logins?.isAssumed && 'Logins may fail sooner than this table shows.',
        ),
        ...{ rows, isExpected, isAssumed },
      }
      return buildToleranceTable({ ...table, mayIgnoreRacks: derived?.mayIgnoreRacks }, cluster, verbose, hasDownNodes)
    })
  const shown = verbose ? tables : tables.slice(0, maxTables)

  const isDependent = page.expected.requests.some(
    request => listDependencies(page.scenario, request, 'stated').length > 0,
  )
  const note = joinSentences(
    tables.length > shown.length && msg`${tables.length - shown.length} more [table is|tables are] not shown.`,
    verbose && isDependent && shown.length > 0 && 'Only the levels in use also count logins and materialized views.',
  )
  return [
    ...shown,
    ...(verbose || shown.length === 0 ? buildLoginTable(page, verbose, hasDownNodes) : []),
    ...(note === '' ? [] : [{ kind: 'footnote', text: note } as const]),
  ]
}

function buildLoginTable(
  { scenario: { cluster, logins }, workloads: rows }: ResilienceTextReportData,
  verbose: boolean,
  hasDownNodes: boolean,
): readonly ReportBlock[] {
  if (!logins || rows.length === 0) return []
  const { isAssumed, replication } = logins
  const table: ToleranceRows = {
    subject: 'logins survive',
    replication: `system_auth, ${isAssumed ? 'assumed ' : ''}${formatReplication(replication)}`,
    legend: !isAssumed && '* Nodes read roles at this level.',
    rows,
    isExpected: () => !isAssumed,
    isAssumed: () => false,
  }
  return [buildToleranceTable(table, cluster, verbose, hasDownNodes)]
}
