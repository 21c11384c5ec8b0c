/** The text of a finding on a terminal, which `foretell check` and `foretell diff` share. */

import type { Finding } from '../../core/findings/finding.ts'
import { describeConsequences } from '../../core/findings/views/consequences.ts'
import { pluralize } from '../../core/format/text-format.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { wrapText } from './print-document.ts'
import { replaceControlCharacters, type TerminalLayout, type TerminalPainter, wordWrap } from './terminal-text.ts'

export function getSeverityColor(severity: Severity, paint: TerminalPainter): (text: string) => string {
  return { error: paint.red, warning: paint.yellow, info: paint.blue, hint: paint.cyan }[severity]
}

/** Prints `severity rule: headline`. Further lines are indented. */
export function printHeadline({ severity, rule, headline }: Finding, { paint, width }: TerminalLayout): string[] {
  const [first = '', ...rest] = wordWrap(replaceControlCharacters(`${severity} ${rule}: ${headline}`), width - 2)
  return [
    paint.bold(getSeverityColor(severity, paint)(severity) + first.slice(severity.length)),
    ...rest.map(line => `  ${paint.bold(line)}`),
  ]
}

/** Says what a finding breaks, with the most severe of its consequences. */
export function printConsequences({ consequences }: Finding, layout: TerminalLayout): string[] {
  if (!consequences) return []
  // Any effect of an edit that is still to be applied may be the one that loses data.
  const listed = consequences.filter(({ onlyIfApplied }, index) => index === 0 || onlyIfApplied)
  const headlines = listed.map(({ headline }) => headline).join('; ')
  const text = `${describeConsequences(consequences)}${consequences.length > listed.length ? ', such as' : ''}: ${headlines}`
  return printNote('note', replaceControlCharacters(text), layout)
}

const maxItems = 6

/** Prints the list of a finding that stands for several. */
export function printItems({ root }: Finding, { width }: TerminalLayout): string[] {
  const items = root?.items ?? []
  const omitted =
    items.length > maxItems ? [`There are ${items.length - maxItems + 1} more, which --verbose lists.`] : []
  return [...items.slice(0, maxItems - omitted.length), ...omitted].flatMap(item =>
    wordWrap(replaceControlCharacters(item), width - 4).map((line, index) => `${index === 0 ? '  - ' : '    '}${line}`),
  )
}

export function formatOtherOccurrences({ occurrences }: Finding): string {
  return occurrences.length > 1 ? ` and ${pluralize(occurrences.length - 1, 'more location')}` : ''
}

/** Prints an indented `label: text`, or nothing for an empty text. A command that fits on a line stays whole. */
export function printNote(
  label: 'help' | 'note' | 'or' | 'cost',
  text: string,
  { paint, width }: TerminalLayout,
): string[] {
  const padding = ' '.repeat('help: '.length)
  const textWidth = Math.max(20, width - padding.length - 2)
  return (text === '' ? [] : wrapText(text, textWidth, textWidth)).map(
    (line, index) => `  ${index === 0 ? `${paint.cyan(`${label.padStart(4)}:`)} ` : padding}${line}`,
  )
}
