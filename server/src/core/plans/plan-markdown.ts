/** Renders a plan as a Markdown checklist, for an issue, a pull request or a runbook. */
import { formatCodeSpan, renderMarkdownText } from '../format/escape.ts'
import type { PlanLine, PlanPage } from './plan-page.ts'

const summarySymbols = { good: '✓', bad: '✗', unknown: '?', 'to do': '→' } as const

export function renderPlanMarkdown({ title, rationale, summary, steps }: PlanPage): string {
  const lines = [`# ${renderMarkdownText(title)}`, '']
  for (const { kind, text } of summary) lines.push(`- ${summarySymbols[kind]} ${renderMarkdownText(text)}`)
  lines.push('', renderMarkdownText(rationale), '')
  for (const [index, step] of steps.entries()) {
    lines.push(`## ${index + 1}. ${renderMarkdownText(step.title)}`, '')
    for (const line of step.lines) lines.push(renderLine(line))
    lines.push('')
  }
  return lines.join('\n')
}

function renderLine({ label, kind, text }: PlanLine): string {
  const escaped = renderMarkdownText(text)
  switch (label) {
    case 'Before':
      return `- [${kind === 'holds' ? 'x' : ' '}] **Before:** ${kind === 'fails' ? '✗ ' : ''}${escaped}`
    case 'Files':
      return `- [ ] ${formatCodeSpan(text)}`
    case 'After':
      return `- **After:** ${kind === 'fails' ? '✗ ' : ''}${escaped}`
    case 'Risk':
      return `- **Risk:** ${escaped}`
    default:
      if (kind === 'command') return label === 'Run' ? `  ${formatCodeSpan(text)}` : `- [ ] ${formatCodeSpan(text)}`
      return `- [ ] ${label === 'Restart' ? 'Restart ' : ''}${escaped}`
  }
}
