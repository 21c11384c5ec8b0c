/** Terminal output of `foretell plan`: the summary, then the steps. Commands and paths get their own lines. */
import type { PlanLine, PlanPage } from '../core/plans/plan-page.ts'
import { formatLabeledLines, replaceControlCharacters, type TerminalLayout, wordWrap } from './terminal-text.ts'

const labelWidth = 9

export function printPlan({ title, rationale, summary, steps }: PlanPage, layout: TerminalLayout): string {
  const { paint, width } = layout
  const symbols = { good: paint.green('✓'), bad: paint.red('✗'), unknown: paint.blue('?'), 'to do': paint.cyan('→') }
  const lines = wordWrap(replaceControlCharacters(title), width).map(line => paint.bold(line))
  for (const { kind, text } of summary)
    lines.push(
      ...wordWrap(replaceControlCharacters(text), width - 2).map(
        (line, index) => `${index === 0 ? symbols[kind] : ' '} ${line}`,
      ),
    )
  lines.push('', ...wordWrap(replaceControlCharacters(rationale), width))
  for (const [index, step] of steps.entries()) {
    lines.push(
      '',
      ...wordWrap(replaceControlCharacters(`${index + 1}. ${step.title}`), width).map(line => paint.bold(line)),
    )
    let label = ''
    for (const line of step.lines) {
      lines.push(...printPlanLine(line, line.label === label ? '' : line.label, layout))
      label = line.label
    }
  }
  return `${lines.join('\n')}\n`
}

function printPlanLine({ kind, text }: PlanLine, label: string, { paint, width }: TerminalLayout): string[] {
  const column = { width, labelWidth, paint: paint.faint }
  if (kind === 'command') return [`  ${paint.faint(label.padEnd(labelWidth))}${replaceControlCharacters(text)}`]
  const symbols = { text: '', 'to check': '☐ ', holds: '✓ ', fails: '✗ ' }
  const [first = '', ...rest] = formatLabeledLines(label, `${symbols[kind]}${replaceControlCharacters(text)}`, column)
  const hangingIndent = symbols[kind] === '' ? '' : '  '
  return [first, ...rest.map(line => `${hangingIndent}${line}`)]
}
