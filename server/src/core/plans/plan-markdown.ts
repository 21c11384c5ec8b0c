/** Renders a plan as a Markdown checklist, for an issue, a pull request or a runbook. */
import { escapeMarkdownText, formatCodeSpan } from '../format/escape.ts'
import type { PlanLine, PlanPage } from './plan-page.ts'

const summarySymbols = { good: '✓', bad: '✗', unknown: '?', 'to do': '→' } as const

export function renderPlanMarkdown({ title, rationale, summary, steps }: PlanPage): string {
  const lines = [`# ${escapeMarkdownText(title)}`, '']
  for (const { kind, text } of summary) lines.push(`- ${summarySymbols[kind]} ${escapeMarkdownText(text)}`)
  lines.push('', escapeMarkdownText(rationale), '')
  for (const [index, step] of steps.entries()) {
    lines.push(`## ${index + 1}. ${escapeMarkdownText(step.title)}`, '')
    for (const line of step.lines) lines.push(renderLine(line))
    lines.push('')
  }
  return lines.join('\n')
}

function renderLine({ label, kind, text }: PlanLine): string {
  const escaped = escapeMarkdownText(text)
  switch (label) {
    case 'before':
      return `- [${kind === 'holds' ? 'x' : ' '}] before: ${kind === 'fails' ? `**not so yet**: ${escaped}` : escaped}`
    case 'files':
      return `- [ ] ${formatCodeSpan(text)}`
    case 'after':
      return `- after: ${kind === 'fails' ? '✗ ' : ''}${escaped}`
    case 'else':
      return `- out of order: ${escaped}`
    default:
      if (kind === 'command') return label === 'run' ? `  ${formatCodeSpan(text)}` : `- [ ] ${formatCodeSpan(text)}`
      return `- [ ] ${label === 'restart' ? 'restart ' : ''}${escaped}`
  }
}
