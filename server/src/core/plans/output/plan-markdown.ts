/**
 * Renders a plan as a Markdown checklist, for an issue, a pull request or a runbook. Commands and edits are in fenced
 * blocks, where nothing is escaped, so they can be copied from the source as well as from the rendered page.
 */
import { escapeControlCharacters, escapeMarkdownText, renderMarkdownText } from '../../format/escape.ts'
import type { PlanLine, PlanPage, PlanStepPage } from './plan-page.ts'

const summarySymbols = { good: '✓', bad: '✗', unknown: '?', 'to do': '→' } as const

export function renderPlanMarkdown({ title, summary, outline, rationale, notes, steps }: PlanPage): string {
  const lines = [`# ${renderMarkdownText(title)}`, '']
  for (const { kind, text } of summary) lines.push(`- ${summarySymbols[kind]} ${renderProse(text)}`)
  lines.push('', outline, '')
  if (steps.length > 1) lines.push(...steps.map(renderTitle), '')
  lines.push(...[rationale, ...notes].filter(Boolean).flatMap(text => [renderProse(text), '']))
  for (const [index, step] of steps.entries()) {
    const undo = step.lines.filter(({ label }) => label === 'Undo')
    const work = step.lines.filter(({ label }) => label !== 'Undo')
    lines.push(`## ${renderTitle(step, index)}${step.isIrreversible ? ' (cannot be undone)' : ''}`, '')
    lines.push(...renderLines(work), '')
    // A quotation keeps the commands that go back apart from those to run.
    if (undo.length > 0) lines.push('> **Undo**', '>', ...renderLines(undo).map(text => `> ${text}`), '')
  }
  return lines.join('\n')
}

const renderTitle = ({ title, problem }: PlanStepPage, index: number): string =>
  `${index + 1}. ${problem ? `${summarySymbols[problem]} ` : ''}${renderMarkdownText(title)}`

/** Consecutive commands in one language share a block, as do the changes of an edit. */
function renderLines(lines: readonly PlanLine[]): readonly string[] {
  return lines.flatMap((line, index) => {
    const previous = lines[index - 1]
    if (line.kind !== 'command' && line.kind !== 'change') return renderTextLine(line, previous)
    const isAlike = (other: PlanLine | undefined) => other?.kind === line.kind && other.isCql === line.isCql
    if (isAlike(previous)) return []
    const end = lines.findIndex((other, i) => i > index && !isAlike(other))
    const block = lines.slice(index, end < 0 ? undefined : end)
    return [...(line.label === 'CQL' ? ['- [ ] In cqlsh:'] : []), ...renderBlock(block, chooseLanguage(block))]
  })
}

function chooseLanguage(block: readonly PlanLine[]): string {
  const { kind, isCql } = block[0]!
  if (kind === 'command') return isCql ? 'sql' : 'sh'
  const isDiff = block.every(({ text, diff = [] }) => diff[0]?.kind !== 'context' && diff[0]?.text === text)
  return isDiff ? 'diff' : 'text'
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
      return `- ${prose}`
    case 'Retry':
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
