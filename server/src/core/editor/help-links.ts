/**
 * The help of a finding for the extension, which does not install the command line. The commands that the finding's
 * rule and plans give become links.
 */

import type { Finding } from '../findings/finding.ts'
import { renderMarkdownText } from '../format/escape.ts'
import { code } from '../format/message-template.ts'
import { listPlanLinks, type PlanPart, renderPlanPart } from '../format/text.ts'
import { formatExplainCommand } from '../help/documentation-url.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { EditorCommand } from './editor-types.ts'
import { findFindingCluster, toPlanToOpen } from './remedy-actions.ts'

export type LinkRenderer = (title: string, command: EditorCommand) => string

/** The advice on a node that is down names this plan in the detail of a finding. */
const replaceAnyNode: PlanPart = { kind: 'plan', link: { procedure: 'replace-node', options: {} } }

/** Renders the help or the detail of a finding. An editor without links has the command line, so its commands stay. */
export function renderFindingText(
  snapshot: Snapshot,
  finding: Finding,
  text: string,
  renderLink: LinkRenderer | undefined,
): string {
  if (!renderLink) return renderMarkdownText(text)

  const { rule, planParts = [] } = finding
  const cluster = findFindingCluster(snapshot, finding)

  const renderPlans = (part: PlanPart): string => {
    const links = listPlanLinks(part).map(link =>
      renderLink(`the ${link.procedure} plan`, { name: 'foretell.openPlan', arguments: [toPlanToOpen(link, cluster)] }),
    )
    return part.kind === 'plan' ? links[0]! : `For the steps, open ${links.join(', and then ')}`
  }

  const equivalents: readonly (readonly [inTerminal: string, inEditor: string])[] = [
    ...[...planParts, replaceAnyNode].map(part => [renderPlanPart(part), renderPlans(part)] as const),
    [
      code(formatExplainCommand(rule)),
      renderLink("the rule's page", { name: 'foretell.explainRule', arguments: [rule] }),
    ],
    [code('foretell nodes'), 'the Clusters view'],
    [code('foretell resilience'), '*Simulate Failure…*'],
  ]
  return equivalents.reduce(
    (markdown, [inTerminal, inEditor]) => markdown.replaceAll(renderMarkdownText(inTerminal), () => inEditor),
    renderMarkdownText(text),
  )
}

/** A page cannot run commands, so it says where they are. */
export const nameCommand: LinkRenderer = (title, { name }) =>
  `${renderMarkdownText(title)} (*${name === 'foretell.openPlan' ? 'Plan a Change…' : 'Explain Rule…'}*)`
