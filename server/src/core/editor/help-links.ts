/**
 * The help of a finding for the extension, which does not install the command line. The commands that the finding's
 * rule and plans give become links.
 */

import type { Finding } from '../findings/finding.ts'
import { renderMarkdownText } from '../format/escape.ts'
import { replaceCommands } from '../help/editor-equivalents.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { EditorCommand } from './editor-types.ts'
import { findFindingCluster, toPlanToOpen } from './remedy-actions.ts'

export type LinkRenderer = (title: string, command: EditorCommand) => string

/** Renders the help or the detail of a finding. An editor without links has the command line, so its commands stay. */
export function renderFindingText(
  snapshot: Snapshot,
  finding: Finding,
  text: string,
  renderLink: LinkRenderer | undefined,
): string {
  if (!renderLink) return renderMarkdownText(text)

  const cluster = findFindingCluster(snapshot, finding)
  return replaceCommands(text, finding, {
    text: renderMarkdownText,
    plan: (title, link) => renderLink(title, { name: 'foretell.openPlan', arguments: [toPlanToOpen(link, cluster)] }),
    rulePage: title => renderLink(title, { name: 'foretell.explainRule', arguments: [finding.rule] }),
    command: title => `*${title}*`,
  })
}

/** A page cannot run commands, so it says where they are. */
export const nameCommand: LinkRenderer = (title, { name }) =>
  `${renderMarkdownText(title)} (*${name === 'foretell.openPlan' ? 'Plan a Change…' : 'Explain Rule…'}*)`
