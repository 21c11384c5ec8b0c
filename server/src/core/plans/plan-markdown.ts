/** A plan as a checklist in Markdown: for an issue, a pull request, or the runbook of the evening. */
import { markdownCode, markdownWords } from '../format/names-as-data.ts'
import type { PlanLine, PlanPage } from './plan-page.ts'

const signs = { good: '✓', bad: '✗', unknown: '?', 'to do': '→' } as const

export function planMarkdown({ title, why, verdict, steps }: PlanPage): string {
  const lines = [`# ${markdownWords(title)}`, '']
  for (const { kind, text } of verdict) lines.push(`- ${signs[kind]} ${markdownWords(text)}`)
  lines.push('', markdownWords(why), '')
  for (const [at, step] of steps.entries()) {
    lines.push(`## ${at + 1}. ${markdownWords(step.do)}`, '')
    for (const line of step.lines) lines.push(lineOf(line))
    lines.push('')
  }
  return lines.join('\n')
}

function lineOf({ label, kind, text }: PlanLine): string {
  const words = markdownWords(text)
  switch (label) {
    case 'before':
      return `- [${kind === 'holds' ? 'x' : ' '}] before: ${kind === 'fails' ? `**not so yet**: ${words}` : words}`
    case 'files':
      return `- [ ] ${markdownCode(text)}`
    case 'after':
      return `- after: ${kind === 'fails' ? '✗ ' : ''}${words}`
    case 'else':
      return `- out of order: ${words}`
    default:
      if (kind === 'command') return label === 'run' ? `  ${markdownCode(text)}` : `- [ ] ${markdownCode(text)}`
      return `- [ ] ${label === 'restart' ? 'restart ' : ''}${words}`
  }
}
