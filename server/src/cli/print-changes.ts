/** What an edit does, for a person at a terminal: the verdict, then a row for each cause, the worst first. */

import type { ChangeReport } from '../core/change-review/change-report.ts'
import {
  type ChangeGroup,
  type ChangeRow,
  changeGroups,
  streamingText,
  verdictOf,
} from '../core/change-review/change-rows.ts'
import { count } from '../core/format/words.ts'
import { toleranceLines, toleranceText } from '../core/reports/resilience-change-table.ts'
import { positionAt } from '../core/source/line-index.ts'
import type { Span } from '../core/source/span.ts'
import { harmless, type Layout, labelled, wrap } from './paint.ts'

export function printChanges(report: ChangeReport, shownPath: (path: string) => string, layout: Layout): string {
  const { paint } = layout
  const place = (at: Span) => harmless(`${shownPath(at.file.path)}:${positionAt(at.file, at.start).line + 1}`)
  const lines = [
    paint.bold(harmless(verdictOf(report))),
    ...changeGroups(report).flatMap(group => ['', ...groupLines(group, place, layout)]),
    ...endOf(report, layout),
  ]
  return `${lines.join('\n')}\n`
}

type Place = (at: Span) => string

function groupLines({ title, rows }: ChangeGroup, place: Place, layout: Layout): string[] {
  return [layout.paint.bold(title), ...rows.flatMap(row => rowLines(row, place, layout))]
}

function rowLines({ finding, text, at }: ChangeRow, place: Place, { paint, width }: Layout): string[] {
  const words = wrap(harmless(text), width - 4).map(line => `    ${line}`)
  if (!finding) return [`  ${paint.faint(place(at))}`, ...words]
  const { severity, rule, places } = finding
  const colour = { error: paint.red, warning: paint.yellow, info: paint.blue, hint: paint.cyan }[severity]
  const more = places.length > 1 ? ` and ${count(places.length - 1, 'more place')}` : ''
  return [`  ${colour(severity)} ${rule}  ${paint.faint(place(at) + more)}`, ...words]
}

function endOf({ fixed, moved, resilience, procedures }: ChangeReport, { paint, width }: Layout): string[] {
  const column = { width, labels: 9, paint: paint.faint }
  const told = toleranceLines(resilience)
  const lines = [
    ...procedures.flatMap(({ title, why }) => labelled('step', harmless(`${title}. ${why}`), column)),
    ...told
      .slice(0, mostTolerances)
      .flatMap(line => labelled(line.isLoss ? 'loses' : 'gains', harmless(toleranceText(line)), column)),
    ...(told.length > mostTolerances ? labelled('', `… and ${told.length - mostTolerances} more`, column) : []),
    ...moved.flatMap(one => {
      const amount = streamingText(one)
      return amount === undefined ? [] : labelled('streams', harmless(`${one.keyspace}: ${amount}`), column)
    }),
    ...(fixed.length > 0 ? labelled('mends', count(fixed.length, 'finding'), column) : []),
  ]
  return lines.length === 0 ? [] : ['', ...lines]
}

const mostTolerances = 12
