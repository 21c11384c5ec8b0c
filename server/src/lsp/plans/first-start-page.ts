/** The first start of a cluster that has never run, as a plan's page. `check --not-deployed` prints the same lines. */

import { unique } from '../../core/collections/lists.ts'
import { listEndpointFields } from '../../core/editor/plan-fields.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { msg } from '../../core/format/message-template.ts'
import { firstStartPlanName } from '../../core/format/plan-link.ts'
import type { Cluster } from '../../core/model/cluster/cluster.ts'
import { describeFirstStart } from '../../core/new-cluster/first-start.ts'
import { listStartSteps, type StartStep, type StartTopic } from '../../core/new-cluster/first-start-steps.ts'
import { watchFirstStart } from '../../core/new-cluster/first-start-watch.ts'
import { renderPlanMarkdown } from '../../core/plans/output/plan-markdown.ts'
import { renderCoverageMarkdown } from '../../core/reports/coverage-text.ts'
import { computeChecksum } from '../../core/strings/checksum.ts'
import { findUndeployedScope } from '../../core/workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { UndeployedStatement } from '../../core/workspace/workspace-options.ts'
import type { Readiness } from '../protocol/mend-requests.ts'
import type { PlanResponse, PlanView, StepView } from '../protocol/plan-requests.ts'

export function findReadiness(
  snapshot: Snapshot,
  statement: UndeployedStatement,
  cluster: Cluster | undefined,
): Readiness | undefined {
  const start = describeFirstStart(snapshot, statement, String)
  if (!cluster || !start || start.isBlocked) return undefined
  return listEndpointFields(snapshot, cluster).some(({ isExample }) => isExample) ? 'needs-endpoints' : 'ready'
}

export function buildFirstStartPage(
  snapshot: Snapshot,
  undeployed: UndeployedStatement | undefined,
): Partial<PlanResponse> {
  const cluster = findUndeployedScope(snapshot, undeployed)?.cluster
  if (!cluster?.nodes.length) return { problem: 'The first start needs the nodes of a cluster that has never run.' }

  const watched = watchFirstStart(cluster)
  const fields = listEndpointFields(snapshot, cluster)
  const start = describeFirstStart(snapshot, undeployed, String)
  if (!start)
    return { problem: 'The cluster is not ready to start. Fix its errors in the Problems view first.', fields, watched }
  if (start.isBlocked) return { problem: start.steps.join(' '), fields, watched }

  const examples = fields.flatMap(({ host, isExample }) => (isExample ? host : []))
  const checks = start.checklist.map((text): StartStep => ({ text, isCheck: true }))
  const { network, nodes } = listStartSteps(cluster, [...snapshot.parsed.keys()], String)
  const steps = [
    toStep('Make sure of what your files cannot show', checks, watched),
    toStep('Start the tunnels', network, watched),
    toStep('Start the cluster', [...nodes, end], watched),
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
    watched,
  }
  const markdown = renderPlanMarkdown(page) + renderCoverageMarkdown(coverage, 'editor')
  return { markdown, page, params: { name: firstStartPlanName } }
}

const end: StartStep = {
  topic: 'end',
  text: 'Tick this item once the cluster runs, to end "has never run". Foretell then protects its data again, and compares your edits with HEAD.',
}

/** Files must be copied again when they change, but no edit undoes a start. */
function identifyWork(topic: StartTopic, watched: PlanView['watched']): string {
  const values = watched?.[topic] ?? []
  const parts = topic === 'start' ? unique(values.map(({ host }) => host)) : values.map(({ sum }) => sum)
  return `${topic} ${computeChecksum(parts.toSorted().join('\n'))}`
}

const toStep = (title: string, items: readonly StartStep[], watched: PlanView['watched']): StepView => ({
  title,
  key: title,
  isEditable: false,
  reason: '',
  lines: items.flatMap(({ text, commands = [], isCheck, topic }) =>
    [text, ...commands].map((line, index): StepView['lines'][number] => ({
      label: isCheck ? 'Verify' : 'Do',
      kind: index === 0 ? 'text' : 'command',
      text: escapeControlCharacters(line),
      ...(topic && index === 0 && { topic, key: identifyWork(topic, watched) }),
    })),
  ),
})
