/** Terminal output of `foretell plan`: summary, outline and steps. No command is ever split over two lines. */
import type { PlanLine, PlanPage, PlanStepPage } from '../../core/plans/output/plan-page.ts'
import { getTextWidth, replaceControlCharacters, type TerminalLayout } from './terminal-text.ts'

const labelWidth = 9
const margin = '  '

export function printPlan(page: PlanPage, layout: TerminalLayout): string {
  const isNote = page.steps.length === 0 && page.summary.every(({ kind }) => kind === 'to do')
  const lines = isNote
    ? wrapProse(page.summary.map(({ text }) => text).join(' '), layout.width)
    : printPage(page, layout)
  return `${lines.join('\n')}\n`
}

function printPage(page: PlanPage, layout: TerminalLayout): readonly string[] {
  const { title, summary, outline, rationale, notes, steps } = page
  const { paint, width } = layout
  const symbols = { good: paint.green('✓'), bad: paint.red('✗'), unknown: paint.blue('?'), 'to do': paint.cyan('→') }
  const lines = steps.length > 0 ? wrapProse(title, width).map(line => paint.bold(line)) : []
  const printItem = (symbol: string, text: string) =>
    lines.push(...wrapProse(text, width - 2).map((line, index) => `${index === 0 ? symbol : ' '} ${line}`))
  for (const { kind, text } of summary) printItem(symbols[kind], text)
  if (outline !== '') lines.push(...(summary.length > 0 ? [''] : []), ...wrapProse(outline, width))
  if (steps.length > 1)
    for (const [index, { title, problem }] of steps.entries())
      printItem(problem ? symbols[problem] : ' ', `${index + 1}. ${title}`)
  if (steps.length > 1 && !page.isVerbose) lines.push(paint.faint('Keep this order. Add `--verbose` to see why.'))
  for (const text of [rationale, ...notes].filter(Boolean)) lines.push('', ...wrapProse(text, width))
  for (const [index, step] of steps.entries()) {
    const heading = `${index + 1}. ${step.title}${step.isIrreversible ? ' (cannot be undone)' : ''}`
    lines.push('', ...wrapProse(heading, width - 2).map(line => paint.bold(line)))
    if (step.problem) lines.push(`${lines.pop()} ${symbols[step.problem]}`)
    lines.push(...printStepLines(step, layout))
  }
  return lines
}

/** A blank line keeps the undo apart from what to run. */
function printStepLines({ lines }: PlanStepPage, layout: TerminalLayout): readonly string[] {
  return lines.flatMap((line, index) => {
    const heading = line.label === lines[index - 1]?.label ? '' : line.label
    return [...(heading === 'Undo' ? [''] : []), ...printPlanLine(line, heading, layout)]
  })
}

const prefixes = { text: '', command: '  ', change: '  ', 'to check': '☐ ', holds: '✓ ', fails: '✗ ' }

function printPlanLine({ label, kind, text }: PlanLine, heading: string, { paint, width }: TerminalLayout): string[] {
  const prefix = label === 'CQL' ? '' : prefixes[kind]
  const texts =
    kind === 'command' || kind === 'change'
      ? [replaceControlCharacters(text).replaceAll('\n', '\ufffd')]
      : wrapProse(text, Math.max(20, width - margin.length - labelWidth - prefix.length))
  const firstColumn = paint.faint(heading) + ' '.repeat(labelWidth - heading.length) + prefix
  return texts.map(
    (line, index) =>
      margin +
      (index === 0 ? firstColumn : ' '.repeat(labelWidth + prefix.length)) +
      (label === 'Undo' && kind === 'command' ? paint.faint(line) : line),
  )
}

/** Wraps text at spaces, but never inside backticks, so that a quoted command can be copied. */
function wrapProse(text: string, width: number): string[] {
  const parts = replaceControlCharacters(text).replaceAll('\n', ' ').split('`')
  const isBalanced = parts.length % 2 === 1
  // Control characters are gone by now, so one can stand in for the spaces that must not break.
  const joined = parts
    .map((part, index) => (isBalanced && index % 2 === 1 ? part.replaceAll(' ', '\0') : part))
    .join('`')
  const lines: string[] = []
  for (const word of joined
    .split(' ')
    .filter(Boolean)
    .map(part => part.replaceAll('\0', ' '))) {
    const last = lines.at(-1)
    if (last !== undefined && getTextWidth(`${last} ${word}`) <= width) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}
