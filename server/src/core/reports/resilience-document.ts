/** The human-readable report of `resilience`: the scorecard, then the tables and the restart batches. */

import type { ResilienceRow } from '../analysis/cut-sets/resilience-rows.ts'
import { sumBy } from '../collections/lists.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { isForDevelopment } from '../model/cluster/assumed-production.ts'
import { formatClusterName } from '../model/cluster/cluster-name.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { listDependencies } from '../simulation/requests/dependencies.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { formatReplication } from '../simulation/scenario/replication-option.ts'
import {
  describeScorecard,
  formatScorecardLine,
  listScorecardDoubts,
  type ScorecardLine,
} from '../simulation/wording/scorecard-messages.ts'
import { getVerdictStatus } from '../simulation/wording/summary-lines.ts'
import type { Coverage } from '../source/not-analyzed.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { joinLastFootnotes, noClusterText, type ReportBlock } from './document.ts'
import { askAboutWorkspace } from './fact-request.ts'
import { productionOffer, unknownReplicationText } from './production-layouts.ts'
import type { ResilienceReportResult, ResilienceTextReportData } from './resilience-report.ts'
import { listRestartConditions } from './restart-conditions.ts'
import { buildRestartBlocks } from './restart-document.ts'
import {
  buildAssumptionBlocks,
  buildMissingFactBlocks,
  describeCluster,
  sortLargestClusterFirst,
} from './scenario-lines.ts'
import { describeRemedies } from './scorecard-remedies.ts'
import { omitQuotedEntries } from './simulated-coverage.ts'
import { selectTableRows } from './table-selection.ts'
import { buildToleranceTables } from './tolerance-tables.ts'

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
      { kind: 'footnote', text: snapshot?.clusters.length ? unknownReplicationText : noClusterText },
      ...(block ? [{ kind: 'yaml', ...block } as const] : []),
    ]
  }
  const offer = pages.every(({ scenario }) => isForDevelopment(scenario.cluster)) && productionOffer
  const blocks = sortLargestClusterFirst(pages, ({ scenario }) => scenario).flatMap((page): readonly ReportBlock[] => {
    const { scenario, restartPlan } = page
    const { cluster } = scenario
    if (!hasScorecard(page, verbose)) {
      const text = `Cluster ${formatClusterName(cluster.name)} is one node for development, which tolerates no failure.`
      return [{ kind: 'paragraph', text: joinSentences(text, offer) }]
    }
    const { size, assumptions, now, warning, lines, caveat, weakestPoint, notes } = describeScorecard(
      page,
      page.scorecard,
    )
    const assuming = assumptions.length > 0 && `, assuming ${formatList(assumptions, 6)}`
    const closing = [...(weakestPoint ? [`Weakest point: ${weakestPoint}.`] : []), ...notes]
    const footnote = joinSentences(
      ...scenario.notices.slice(cluster.hasAssumedNodes ? 1 : 0),
      offer || (scenario.assumedKeyspaces.size > 0 && 'Use `--replication` to try another replication.'),
      !verbose && 'Use `--verbose` for all levels, tables and assumptions.',
    )
    return [
      { kind: 'title', text: msg`${describeCluster(cluster)}: ${size}${assuming}` },
      ...(now ? [buildScorecardBlock([now])] : []),
      ...buildWarningBlocks(warning),
      buildScorecardBlock(lines),
      ...buildWarningBlocks(caveat),
      ...[...closing, ...describeRemedies(page, page.scorecard, verbose)].map(
        text => ({ kind: 'paragraph', text }) as const,
      ),
      ...buildResilienceTables(page, verbose),
      ...buildRestartBlocks(cluster, restartPlan, listRestartConditions(page), verbose),
      ...(verbose ? buildAssumptionBlocks(page.assuming, getClusterAnalysisInput(cluster).unknown, scenario) : []),
      ...(footnote === '' ? [] : [{ kind: 'footnote', text: footnote } as const]),
    ]
  })
  return joinLastFootnotes([
    ...blocks,
    ...buildMissingFactBlocks(
      pages.map(page => ({
        ...page,
        isUnknown:
          hasScorecard(page, verbose) &&
          [page.scorecard.current, ...page.scorecard.rows].some(({ result }) => result === 'unknown'),
      })),
    ),
  ])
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
  lines: lines.map(line => ({ status: getVerdictStatus(line), text: formatScorecardLine(line) })),
})

const buildWarningBlocks = (text: string | undefined): readonly ReportBlock[] =>
  text ? [{ kind: 'statuses', lines: [{ status: 'WARN', text }] }] : []

export function buildResilienceTables(page: ResilienceTextReportData, verbose: boolean): readonly ReportBlock[] {
  const { cluster, logins, savedState } = page.scenario
  if (savedState?.isPartial) return []
  // The tables count the known nodes, and would show failures that a larger cluster does not have.
  if (!verbose && page.scorecard.current.results.some(({ isDoubted, source }) => isDoubted && source !== 'login'))
    return []
  const hasDownNodes = Boolean(savedState?.down.length)
  const getMeanTolerance = (rows: readonly ResilienceRow[]) =>
    sumBy(rows, ({ tolerates }) => tolerates.nodes) / rows.length
  const keyspaces = selectTableRows(page.rows, {
    subject: page,
    representatives: page.representatives,
    verbose,
  }).toSorted((a, b) => getMeanTolerance(a.rows) - getMeanTolerance(b.rows))
  const tables = keyspaces.flatMap(group =>
    buildToleranceTables(
      { ...group, mayIgnoreRacks: page.scenario.derived?.mayIgnoreRacks },
      cluster,
      verbose,
      hasDownNodes,
    ),
  )
  const shown = verbose ? tables : tables.slice(0, maxTables)
  const replication = logins && `${logins.isAssumed ? 'assumed ' : ''}${formatReplication(logins.replication)}`
  const loginRows = {
    heading: `Logins (system_auth, ${replication})`,
    rows: page.workloads,
    isExpected: () => !logins?.isAssumed,
  }
  const hidden = tables.length > shown.length && ` ${pluralize(tables.length - shown.length, 'more table')} not shown.`
  const isDependent = page.expected.requests.some(
    request => listDependencies(page.scenario, request, 'stated').length > 0,
  )
  const scope = isDependent && ' Only these rows also count roles and views.'
  const legend = msg`The numbers are the failures tolerated in the worst case${hasDownNodes && ', in addition to the down nodes'}. * used by your clients, or assumed.${scope}${hidden}`
  return [
    ...shown,
    ...buildToleranceTables(loginRows, cluster, verbose, hasDownNodes),
    ...(shown.length > 0 ? [{ kind: 'footnote', text: legend } as const] : []),
  ]
}
