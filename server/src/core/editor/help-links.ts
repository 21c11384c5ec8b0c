/** The texts of a finding as Markdown, with links to the plans and the rule's page that they name. */

import type { Finding } from '../findings/finding.ts'
import { renderMarkdownText } from '../format/escape.ts'
import { renderInEditor, renderText, type Wording } from '../format/text.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { EditorCommand } from './editor-types.ts'
import { findFindingCluster, toPlanToOpen } from './remedy-actions.ts'

export type LinkRenderer = (title: string, command: EditorCommand) => string

/** Renders the help or the detail of a finding. An editor without links has the command line, so its commands stay. */
export function renderFindingText(
  snapshot: Snapshot,
  finding: Finding,
  wording: Wording,
  renderLink: LinkRenderer | undefined,
): string {
  if (!renderLink) return renderMarkdownText(renderText(wording))

  const cluster = findFindingCluster(snapshot, finding)
  return renderInEditor(wording, renderMarkdownText, link =>
    'plan' in link
      ? renderLink(link.title, { name: 'foretell.openPlan', arguments: [toPlanToOpen(link.plan, cluster)] })
      : renderLink(link.title, { name: 'foretell.explainRule', arguments: [link.rule] }),
  )
}

/** A page cannot run commands, so it says where they are. */
export const nameCommand: LinkRenderer = (title, { name }) =>
  `${renderMarkdownText(title)} (*${name === 'foretell.openPlan' ? 'Plan a Change…' : 'Explain Rule…'}*)`
