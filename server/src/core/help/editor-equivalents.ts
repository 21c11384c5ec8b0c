/** What the extension has in place of the commands that a finding names. It does not install the command line. */

import type { Finding } from '../findings/finding.ts'
import { code } from '../format/message-template.ts'
import type { PlanLink } from '../format/plan-link.ts'
import { listPlanLinks, type PlanPart, renderPlanPart } from '../format/text.ts'
import { formatExplainCommand } from './documentation-url.ts'

/** How a surface writes text and links. The default is plain text. */
interface Markup {
  readonly text?: (text: string) => string
  readonly plan?: (title: string, link: PlanLink) => string
  readonly rulePage?: (title: string) => string
  readonly command?: (title: string) => string
}

/** The advice on a node that is down names this plan in the detail of a finding. */
const replaceAnyNode: PlanPart = { kind: 'plan', link: { procedure: 'replace-node', options: {} } }

export function replaceCommands(
  original: string,
  { rule, planParts = [] }: Pick<Finding, 'rule' | 'planParts'>,
  { text = String, plan = String, rulePage = String, command = String }: Markup = {},
): string {
  const renderPlans = (part: PlanPart): string => {
    const links = listPlanLinks(part).map(link => plan(`the ${link.procedure} plan`, link))
    return part.kind === 'plan' ? links[0]! : `For the steps, open ${links.join(', and then ')}`
  }

  const equivalents: readonly (readonly [inTerminal: string, inEditor: string])[] = [
    ...[...planParts, replaceAnyNode].map(part => [renderPlanPart(part), renderPlans(part)] as const),
    [code(formatExplainCommand(rule)), rulePage("the rule's page")],
    [code('foretell nodes'), 'the Clusters view'],
    [code('foretell resilience'), command('Simulate Failure…')],
  ]
  return equivalents.reduce(
    (result, [inTerminal, inEditor]) => result.replaceAll(text(inTerminal), () => inEditor),
    text(original),
  )
}
