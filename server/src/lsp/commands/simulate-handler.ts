/** Handlers for the requests about failures (failure targets and simulations), and the workspace status. */

import { sumBy } from '../../core/collections/lists.ts'
import type { Task } from '../../core/control-flow/task.ts'
import { foldConsequences } from '../../core/findings/views/consequences.ts'
import { escapeMarkdownText } from '../../core/format/escape.ts'
import type { Surface } from '../../core/format/text.ts'
import { listAnsweredClusters } from '../../core/model/cluster/assumed-layout.ts'
import { type Keyspace, listClustersWithNodes } from '../../core/model/cluster/cluster.ts'
import { completeKeyspace, needsAssumedNodes } from '../../core/model/cluster/complete-cluster.ts'
import { getRunningCluster } from '../../core/model/observed/running-cluster.ts'
import { renderMarkdown } from '../../core/reports/document.ts'
import { renderFailureMarkdown } from '../../core/reports/failure/failure-document.ts'
import { buildFailureReportTask } from '../../core/reports/failure/failure-report.ts'
import { listScorecardSteps, toStepBlock } from '../../core/reports/failure/next-steps.ts'
import { renderKeyspaceDetails } from '../../core/reports/keyspace/level-tables.ts'
import { buildResilienceTables } from '../../core/reports/resilience/resilience-document.ts'
import { buildResilienceReport } from '../../core/reports/resilience/resilience-report.ts'
import { listFailureTargets } from '../../core/reports/scenarios/failure-target-list.ts'
import { offerQuestions } from '../../core/reports/what-if/typed-questions.ts'
import { countOwnFiles, type Snapshot } from '../../core/workspace/snapshot.ts'
import type {
  FailureTargetItem,
  SimulateParams,
  SimulateResponse,
  WorkspaceStatus,
} from '../protocol/custom-requests.ts'

export function listFailureTargetItems(snapshot: Snapshot): FailureTargetItem[] {
  return listFailureTargets(snapshot).map(({ span: _, ...target }) => target)
}

/**
 * Simulates a failure, and returns the Markdown report and the stable JSON. For a keyspace without a failure, returns
 * the page of that keyspace.
 */
export function* handleSimulate(
  snapshot: Snapshot,
  params: SimulateParams,
  surface: Surface = 'editor',
): Task<SimulateResponse> {
  const { lose, cluster, keyspace, replication, typed } = params
  if (typed !== undefined) return { markdown: '', ...(yield* offerQuestions(snapshot, typed)) }

  const selectedKeyspace =
    lose.length === 0 &&
    replication === undefined &&
    snapshot.keyspaces.find(
      candidate => candidate.name === keyspace && (cluster === undefined || candidate.cluster?.name === cluster),
    )
  if (selectedKeyspace) return { markdown: renderKeyspacePage(snapshot, completeKeyspace(selectedKeyspace), surface) }
  const result = yield* buildFailureReportTask(snapshot, { ...params, surface })
  if (!result.ok) return { problem: result.error, markdown: '' }
  return { markdown: renderFailureMarkdown(result.value), report: result.value.report }
}

function renderKeyspacePage(snapshot: Snapshot, keyspace: Keyspace, surface: Surface): string {
  const request = { keyspace: keyspace.name, cluster: keyspace.cluster?.name }
  const result = keyspace.cluster && buildResilienceReport(snapshot, request)
  const page = result?.ok ? result.value.pages[0] : undefined
  const title = { kind: 'title', text: 'Failures tolerated in the worst case' } as const
  const tables = page && page.rows.length > 0 ? renderMarkdown([title, ...buildResilienceTables(page, true)]) : ''
  const remedies =
    page && renderMarkdown(listScorecardSteps(page, page.scorecard, false, surface).map(toStepBlock)).trim()
  return [`# Keyspace ${escapeMarkdownText(keyspace.name)}`, renderKeyspaceDetails(keyspace), remedies, tables]
    .filter(Boolean)
    .join('\n\n')
}

export function computeWorkspaceStatus(snapshot: Snapshot): WorkspaceStatus {
  const counts = { error: 0, warning: 0, info: 0, hint: 0 }
  for (const finding of foldConsequences(snapshot.findings)) counts[finding.severity]++
  const clusters = listClustersWithNodes(snapshot)
  const versions = new Set(clusters.map(({ version }) => `${version.series}${version.stated ? '' : '?'}`))

  // These are the nodes of the map and of the tree.
  const drawn = listAnsweredClusters({ clusters }).map(getRunningCluster)
  const size = {
    nodes: sumBy(drawn, ({ nodes }) => nodes.length),
    datacenters: sumBy(drawn, ({ datacenters }) => datacenters.length),
  }
  return {
    ...(clusters.some(needsAssumedNodes) && { atLeast: size }),
    clusters: clusters.length,
    datacenters: sumBy(clusters, cluster => cluster.datacenters.length),
    nodes: clusters.some(({ observed }) => observed) ? size.nodes : snapshot.nodes.length,
    keyspaces: snapshot.keyspaces.length,
    files: countOwnFiles(snapshot),
    errors: counts.error,
    warnings: counts.warning,
    infos: counts.info + counts.hint,
    releases: [...versions].sort(),
    coverage: snapshot.coverage,
  }
}
