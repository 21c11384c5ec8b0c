/** Prints the plans of several clusters once, if they have the same steps and commands. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import type { PrintablePlan } from '../plan.ts'
import { formatClusters } from './name-lists.ts'
import { buildPlanPage, formatPlanTitle, type PlanLine, type PlanPage } from './plan-page.ts'

interface ClusterPage {
  readonly label: string
  readonly plan: PrintablePlan
  readonly page: PlanPage
}

export function buildJoinedPages(plans: readonly PrintablePlan[], isVerbose: boolean): readonly PlanPage[] {
  const pages = plans.map(plan => ({
    plan,
    label: plan.clusterLabel ?? plan.cluster,
    page: buildPlanPage(plan, { isVerbose }),
  }))
  return [...groupBy(pages, describeShape).values()].map(group =>
    plans.length > 1 ? joinPages(group) : group[0]!.page,
  )
}

/** Prose may differ, because it names the nodes. A plan without steps has nothing but its summary. */
function describeShape({ label, plan, page: { summary, outline, rationale, steps } }: ClusterPage): string {
  const describeLine = ({ label, kind, text }: PlanLine) => [
    label,
    kind,
    (kind === 'command' || kind === 'change') && text,
  ]
  const shapes = steps.map(step => ({ ...step, lines: step.lines.map(describeLine) }))
  return JSON.stringify([label === '', plan.title, outline, rationale, steps.length > 0 ? shapes : summary])
}

function joinPages(group: readonly ClusterPage[]): PlanPage {
  const { plan, page, label } = group[0]!
  const labels = label === '' ? [] : group.map(each => each.label)

  // Without steps, a page has no title to name its clusters.
  if (page.steps.length === 0 && labels.length > 0)
    return {
      ...page,
      summary: page.summary.map(line => ({ ...line, text: `${formatClusters(labels)}: ${line.text}` })),
    }
  if (group.length === 1) return page

  const order = page.steps.length > 1 ? ['Finish the steps in one cluster before you start in the next.'] : []
  return {
    ...page,
    title: formatPlanTitle(labels, plan.title),
    summary: joinLines(group, ({ summary }) => summary),
    notes: [...order, ...unique(group.flatMap(each => each.page.notes))],
    steps: page.steps.map((step, index) => ({
      ...step,
      lines: step.lines.flatMap((_, at) => joinLines(group, ({ steps }) => [steps[index]!.lines[at]!])),
    })),
  }
}

/** A line that not all clusters have names those that do. */
function joinLines<Line extends { readonly text: string }>(
  group: readonly ClusterPage[],
  listLines: (page: PlanPage) => readonly Line[],
): readonly Line[] {
  const lines = group.flatMap(({ label, page }) => listLines(page).map(line => ({ label, line })))
  return [...groupBy(lines, ({ line }) => line.text).values()].map(alike => {
    const [{ line }, labels] = [alike[0]!, unique(alike.map(({ label }) => label))]
    return labels.length === group.length
      ? line
      : { ...line, text: `In ${formatList(labels, labels.length)}: ${line.text}` }
  })
}
