/** A plan for a person at a terminal: the verdict, then the steps. Commands and paths stand on lines of their own. */
import type { PlanLine, PlanPage } from '../core/plans/plan-page.ts'
import { harmless, type Layout, labelled, wrap } from './paint.ts'

const columns = 9

export function printPlan({ title, why, verdict, steps }: PlanPage, layout: Layout): string {
  const { paint, width } = layout
  const signs = { good: paint.green('✓'), bad: paint.red('✗'), unknown: paint.blue('?'), 'to do': paint.cyan('→') }
  const lines = wrap(harmless(title), width).map(line => paint.bold(line))
  for (const { kind, text } of verdict)
    lines.push(...wrap(harmless(text), width - 2).map((line, at) => `${at === 0 ? signs[kind] : ' '} ${line}`))
  lines.push('', ...wrap(harmless(why), width))
  for (const [at, step] of steps.entries()) {
    lines.push('', ...wrap(harmless(`${at + 1}. ${step.do}`), width).map(line => paint.bold(line)))
    let label = ''
    for (const line of step.lines) {
      lines.push(...printed(line, line.label === label ? '' : line.label, layout))
      label = line.label
    }
  }
  return `${lines.join('\n')}\n`
}

function printed({ kind, text }: PlanLine, label: string, { paint, width }: Layout): string[] {
  const column = { width, labels: columns, paint: paint.faint }
  if (kind === 'command') return [`  ${paint.faint(label.padEnd(columns))}${harmless(text)}`]
  const signs = { words: '', 'to check': '☐ ', holds: '✓ ', fails: '✗ ' }
  const [first = '', ...rest] = labelled(label, `${signs[kind]}${harmless(text)}`, column)
  const hanging = signs[kind] === '' ? '' : '  '
  return [first, ...rest.map(line => `${hanging}${line}`)]
}
