/** A finding as a cell of a Markdown table, for pull request comments and job summaries. */

import type { Finding } from '../findings/finding.ts'
import { formatBold, renderMarkdownText } from '../format/escape.ts'
import { renderOn, type Surface } from '../format/text.ts'

/** Renders the headline, the detail and the help on a line each. */
export function renderFindingMarkdown(
  { headline, detailText, helpText }: Finding,
  surface: Surface = 'terminal',
): string {
  const [detail, help] = [renderOn(surface, detailText), renderOn(surface, helpText)]
  return [formatBold(headline), renderMarkdownText(detail), help && `Help: ${renderMarkdownText(help)}`]
    .filter(Boolean)
    .join('<br>')
}
