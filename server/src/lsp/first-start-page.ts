/** The first start of a cluster that has never run, as a plan's page. `check --not-deployed` prints the same lines. */

import { escapeControlCharacters } from '../core/format/escape.ts'
import { formatClusterName } from '../core/model/cluster/cluster-name.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import type { PlanLine, PlanPage } from '../core/plans/plan-page.ts'
import { renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import { checklistHeading, describeFirstStart } from '../core/reports/first-start.ts'
import { findUndeployedScope } from '../core/workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { UndeployedStatement } from '../core/workspace/workspace-options.ts'
import type { PlanResponse } from './plan-requests.ts'

export function isReadyToStart(snapshot: Snapshot, statement: UndeployedStatement): boolean {
  const start = describeFirstStart(snapshot, statement, String)
  return start !== undefined && !start.isBlocked
}

export function buildFirstStartPage(
  snapshot: Snapshot,
  statement: UndeployedStatement | undefined,
): Pick<PlanResponse, 'problem' | 'page'> & Partial<Pick<PlanResponse, 'markdown'>> {
  const cluster = findUndeployedScope(snapshot, statement)?.cluster
  if (!cluster?.nodes.length) return { problem: 'The first start needs the nodes of a cluster that has never run.' }
  const start = describeFirstStart(snapshot, statement, String)
  if (!start) return { problem: 'The cluster is not ready to start. Fix its errors in the Problems view first.' }
  if (start.isBlocked) return { problem: start.steps.join(' ') }

  const toLines = (label: PlanLine['label'], kind: PlanLine['kind'], texts: readonly string[]) =>
    texts.map((text): PlanLine => ({ label, kind, text: escapeControlCharacters(text) }))
  // The other steps happen between or after the starts, so they are read with the order.
  const [order, others] = start.order.length > 1 ? [start.steps.slice(-1), start.steps.slice(0, -1)] : [[], start.steps]
  const steps = [
    { title: 'Prepare the hosts', lines: toLines('Before', 'to check', start.checklist) },
    { title: 'Start the cluster', lines: toLines('Do', 'text', [...order, ...others]) },
  ]

  const page: PlanPage = {
    title: `Cluster ${formatClusterName(cluster.name)}: ready to start`,
    summary: [{ kind: 'good', text: 'Foretell found no error in the files of this cluster.' }],
    outline: '',
    rationale: start.checklist.length > 0 ? checklistHeading : '',
    notes: [],
    steps: steps.filter(({ lines }) => lines.length > 0),
    isVerbose: true,
  }
  const { coverage } = snapshot
  return {
    markdown: renderPlanMarkdown(page) + renderCoverageMarkdown(coverage, 'editor'),
    page: { ...page, editableSteps: [], coverage },
  }
}
