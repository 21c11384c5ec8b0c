/** What the extension has in place of the commands that a text names. It does not install the command line. */

import type { Finding } from '../findings/finding.ts'
import { code, msg } from '../format/message-template.ts'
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
  ]
  const linked = equivalents.reduce(
    (result, [inTerminal, inEditor]) => result.replaceAll(text(inTerminal), () => inEditor),
    text(original),
  )
  return nameEditorCommands(linked, command)
}

/** Replaces the code spans that are commands of Foretell, in a text or in Markdown. It makes no links. */
export function nameEditorCommands(text: string, command: (title: string) => string = String): string {
  const namePlan = (_: string, procedure: string, options: string | undefined): string =>
    msg`the ${procedure} plan${options !== undefined && ` with ${code(options)}`}`

  return text
    .replace(/`foretell plan ([a-z-]{1,40})(?: ([^`]{1,200}))?`/g, namePlan)
    .replaceAll(code('foretell nodes'), 'the Clusters view')
    .replaceAll(code('foretell resilience'), command('Simulate Failure…'))
    .replaceAll(code('foretell diff'), command('Compare with Branch…'))
    .replaceAll(code('foretell init'), command('Create foretell.yaml'))
}
