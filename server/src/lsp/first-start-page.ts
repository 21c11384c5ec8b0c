/** The first start of a cluster that has never run, as a plan's page. `check --not-deployed` prints the same lines. */

import { listExampleFields } from '../core/editor/plan-fields.ts'
import { escapeControlCharacters } from '../core/format/escape.ts'
import { msg } from '../core/format/message-template.ts'
import { firstStartPlanName } from '../core/format/plan-link.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import { describeFirstStart } from '../core/new-cluster/first-start.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import type { PlanLine } from '../core/plans/plan-page.ts'
import { renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import { findUndeployedScope } from '../core/workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { UndeployedStatement } from '../core/workspace/workspace-options.ts'
import type { Readiness } from './mend-requests.ts'
import type { PlanParams, PlanResponse, PlanView, StepView } from './plan-requests.ts'

export function findReadiness(
  snapshot: Snapshot,
  statement: UndeployedStatement,
  cluster: Cluster | undefined,
): Readiness | undefined {
  const start = describeFirstStart(snapshot, statement, String)
  if (!cluster || !start || start.isBlocked) return undefined
  return listExampleFields(snapshot, cluster, {}).length > 0 ? 'needs-endpoints' : 'ready'
}

export function buildFirstStartPage(
  snapshot: Snapshot,
  undeployed: UndeployedStatement | undefined,
  params: PlanParams,
): Partial<PlanResponse> {
  const cluster = findUndeployedScope(snapshot, undeployed)?.cluster
  if (!cluster?.nodes.length) return { problem: 'The first start needs the nodes of a cluster that has never run.' }
  const start = describeFirstStart(snapshot, undeployed, String)
  if (!start) return { problem: 'The cluster is not ready to start. Fix its errors in the Problems view first.' }
  if (start.isBlocked) return { problem: start.steps.join(' ') }

  const fields = listExampleFields(snapshot, cluster, params.values ?? {})
  const examples = fields.flatMap(({ host, isExample }) => (isExample ? host : []))
  const steps = [
    toStep('Make sure of what your files cannot show', 'Verify', start.checklist),
    toStep('Start the cluster', 'Do', start.steps),
  ]

  const { coverage } = snapshot
  const page: PlanView = {
    title: `Cluster ${cluster.name}: first start`,
    name: 'First start',
    isProcedure: true,
    summary: [
      examples.length > 0
        ? {
            kind: 'to do',
            text: msg`No tunnel to ${examples} can come up until you enter [its|their] real [endpoint|endpoints].`,
          }
        : { kind: 'good', text: 'Foretell found no error in the files of this cluster.' },
    ],
    outline: '',
    rationale: '',
    notes: [],
    steps: steps.filter(({ lines }) => lines.length > 0),
    isVerbose: false,
    fields,
    privateKeys: [],
    coverage,
  }
  const markdown = renderPlanMarkdown(page) + renderCoverageMarkdown(coverage, 'editor')
  return { markdown, page, params: { name: firstStartPlanName } }
}

const toStep = (title: string, label: PlanLine['label'], texts: readonly string[]): StepView => ({
  title,
  key: title,
  isEditable: false,
  reason: '',
  lines: texts.map(text => ({ label, kind: 'text', text: escapeControlCharacters(text) })),
})
