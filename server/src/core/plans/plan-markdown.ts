/**
 * Renders a plan as a Markdown checklist, for an issue, a pull request or a runbook. Commands and edits are in fenced
 * blocks, where nothing is escaped, so they can be copied from the source as well as from the rendered page.
 */
import { escapeControlCharacters, escapeMarkdownText, renderMarkdownText } from '../format/escape.ts'
import type { PlanLine, PlanPage } from './plan-page.ts'

const summarySymbols = { good: '✓', bad: '✗', unknown: '?', 'to do': '→' } as const

export function renderPlanMarkdown({ title, rationale, notes, summary, steps }: PlanPage): string {
  const lines = [`# ${renderMarkdownText(title)}`, '']
  for (const { kind, text } of summary) lines.push(`- ${summarySymbols[kind]} ${renderProse(text)}`)
  lines.push('', ...[rationale, ...notes].flatMap(text => [renderProse(text), '']))
  for (const [index, step] of steps.entries())
    lines.push(`## ${index + 1}. ${renderMarkdownText(step.title)}`, '', ...renderStep(step.lines), '')
  return lines.join('\n')
}

function renderStep(lines: readonly PlanLine[]): readonly string[] {
  return lines.flatMap((line, index) => {
    const previous = lines[index - 1]
    if (line.kind === 'command')
      return [
        ...(line.label === 'CQL' ? ['- [ ] In cqlsh:'] : []),
        ...renderBlock([line], line.label === 'CQL' ? 'sql' : 'sh'),
      ]
    if (line.kind !== 'change') return renderTextLine(line, previous)
    if (previous?.kind === 'change') return []
    const end = lines.findIndex(({ kind }, i) => i > index && kind !== 'change')
    const changes = lines.slice(index, end < 0 ? undefined : end)
    return renderBlock(changes, changes.every(({ text }) => /^[-+] /.test(text)) ? 'diff' : 'text')
  })
}

/** Renders a fenced block inside a list item. The fence is longer than any run of backticks in the block. */
function renderBlock(lines: readonly PlanLine[], language: string): readonly string[] {
  const texts = lines.map(({ text }) => escapeControlCharacters(text))
  const fence = '`'.repeat(Math.max(2, ...(texts.join('\n').match(/`+/g) ?? []).map(({ length }) => length)) + 1)
  return [fence + language, ...texts, fence].map(text => `  ${text}`)
}

function renderTextLine({ label, kind, text }: PlanLine, previous: PlanLine | undefined): string {
  const prose = `${kind === 'fails' ? '✗ ' : ''}${renderProse(text)}`
  switch (label) {
    case 'Before':
      return `- [${kind === 'holds' ? 'x' : ' '}] **Before:** ${prose}`
    case 'Verify':
      return `- [ ] **Verify:** ${prose}`
    case 'Undo':
    case 'After':
    case 'Risk':
      return `- **${label}:** ${prose}`
    case 'Restart':
      return previous?.label === label ? `  ${prose}` : `- [ ] **Restart:** ${prose}`
    default:
      return `- [ ] ${label === 'Edit' ? '**Edit:** ' : ''}${prose}`
  }
}

/** Like `renderMarkdownText`, but keeps a command with a pipe in one code span. A plan has no tables. */
function renderProse(text: string): string {
  const parts = text.split('`')
  if (parts.length % 2 === 0 || text.includes('``') || /[\r\n]/.test(text)) return renderMarkdownText(text)
  return parts
    .map((part, i) => (i % 2 === 0 ? escapeMarkdownText(part) : `\`${escapeControlCharacters(part)}\``))
    .join('')
}
