/** Terminal output of `foretell diff`: a summary, then one row per cause, most severe first. */

import {
  type ChangeGroup,
  type ChangeReportRow,
  describeStop,
  describeStreamedAmount,
  formatWithoutBaseNotes,
  summarizeChangeReport,
} from '../../core/change-review/change-groups.ts'
import type { ChangeReport } from '../../core/change-review/change-report.ts'
import type { EditAnswer } from '../../core/change-review/edit-plan/plan-edit.ts'
import {
  type ClusterEffects,
  listReviewSections,
  type ReviewSection,
} from '../../core/change-review/review-sections.ts'
import { formatHelp } from '../../core/findings/finding.ts'
import { foldConsequences } from '../../core/findings/views/consequences.ts'
import { escapeControlCharacters, renderMarkdownText } from '../../core/format/escape.ts'
import { code, joinSentences } from '../../core/format/message-template.ts'
import { renderText } from '../../core/format/text.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { formatSavedOutputNotes, formatUntouchedNotes, listAllEditsCommand } from '../../core/reports/coverage-text.ts'
import {
  describeToleranceByCause,
  describeToleranceChange,
  summarizeToleranceChanges,
} from '../../core/reports/resilience/tolerance-changes.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import type { Span } from '../../core/source/span.ts'
import type { CliHost } from '../host.ts'
import { printCoverage } from './coverage.ts'
import { wrapText } from './print-document.ts'
import { formatOtherOccurrences, printConsequences, printHeadline, printNote } from './print-finding-text.ts'
import {
  createTerminalLayout,
  formatLabeledLines,
  getTextWidth,
  replaceControlCharacters,
  type TerminalLayout,
  wordWrap,
} from './terminal-text.ts'

export function printChanges(
  report: ChangeReport,
  formatPath: (path: string) => string,
  layout: TerminalLayout,
  verbose: boolean,
): string {
  const { paint } = layout
  const { fixed } = report
  const rowLayout = { ...layout, width: layout.width - 2 }
  const printGroup = ({ title, rows }: ChangeGroup): string[] => [
    '',
    paint.bold(title),
    ...rows
      .flatMap(row => printRow(row, formatLocation(row.span, formatPath), rowLayout, verbose))
      .map(line => `  ${line}`),
  ]

  const printSection = ({ title, groups, effects }: ReviewSection): string[] => {
    const lines = [
      ...groups.flatMap(printGroup),
      ...(effects ? printEffects(effects, title ? [] : fixed, layout, verbose) : []),
    ]
    if (title === undefined) return lines
    const heading = wordWrap(replaceControlCharacters(escapeControlCharacters(title)), layout.width)
    const rule = '─'.repeat(Math.max(...heading.map(getTextWidth)))
    return lines.length > 0 ? ['', ...heading.map(line => paint.bold(line)), paint.faint(rule), ...lines.slice(1)] : []
  }

  const sections = listReviewSections(verbose ? report : { ...report, added: foldConsequences(report.added) })
  const hasTitles = sections.every(({ title }) => title !== undefined)
  const hidesDetails = !verbose && report.added.some(({ detail }) => detail !== '')
  const lines = [
    paint.bold(replaceControlCharacters(escapeControlCharacters(summarizeChangeReport(report)))),
    ...sections.flatMap(printSection),
    ...(hasTitles && fixed.length > 0 ? ['', `This edit fixes ${pluralize(fixed.length, 'finding')}.`] : []),
    ...(hidesDetails ? ['', paint.faint('Add `--verbose` for details and conditions.')] : []),
    ...(verbose ? [] : formatUntouchedNotes(report)).flatMap(note => ['', note]),
    ...[
      ...formatWithoutBaseNotes(report, formatPath),
      ...formatSavedOutputNotes(report.savedOutputs, path => escapeControlCharacters(formatPath(path))),
    ].flatMap(note => ['', ...wordWrap(note, layout.width)]),
  ]
  return `${lines.join('\n')}\n${printCoverage(mapCoveragePaths(verbose ? report.coverage : report.touched, formatPath), layout, listAllEditsCommand)}`
}

const formatLocation = ({ file, start }: Span, formatPath: (path: string) => string): string =>
  replaceControlCharacters(
    `${escapeControlCharacters(formatPath(file.path))}:${offsetToPosition(file, start).line + 1}`,
  )

/** Prints the errors that leave an edit without a plan. */
export function printStop(
  {
    report,
    stopping: errors,
    stopped,
    warning,
  }: Pick<EditAnswer, 'report' | 'stopping' | 'stopped'> & { warning: string | undefined },
  formatPath: (path: string) => string,
  layout: TerminalLayout,
  verbose: boolean,
): string {
  const rowLayout = { ...layout, width: layout.width - 2 }
  const rows = (verbose ? errors : foldConsequences(errors)).flatMap(finding =>
    printRow(
      { finding, text: finding.headline, span: finding.span },
      formatLocation(finding.span, formatPath),
      rowLayout,
      verbose,
    ),
  )
  const headline = wordWrap(
    replaceControlCharacters(escapeControlCharacters(joinSentences(warning, describeStop(report, errors, stopped)))),
    layout.width,
  )
  return `${[...headline.map(line => layout.paint.bold(line)), ...rows.map(line => `  ${line}`)].join('\n')}\n`
}

function printRow(
  { finding, text, note = '', steps = [] }: ChangeReportRow,
  location: string,
  layout: TerminalLayout,
  verbose: boolean,
): string[] {
  const { paint, width } = layout
  if (finding)
    return [
      ...printHeadline(finding, layout),
      `  ${paint.faint(location + formatOtherOccurrences(finding))}`,
      ...printNote('note', verbose ? renderText(finding.detail) : '', layout),
      ...printConsequences(finding, layout),
      ...printNote('help', formatHelp(finding), layout),
      ...printNote('note', note, layout),
    ]
  return [
    ...wordWrap(replaceControlCharacters(text), width - 2).map((line, index) => (index === 0 ? line : `  ${line}`)),
    `  ${paint.faint(location)}`,
    ...steps.flatMap((step, index) =>
      wrapText(step, width - 5).map((line, i) => `  ${i === 0 ? `${index + 1}.` : '  '} ${line}`),
    ),
  ]
}

function printEffects(
  { moved, resilience, procedures, changes }: ClusterEffects,
  fixed: ChangeReport['fixed'],
  { paint, width }: TerminalLayout,
  verbose: boolean,
): string[] {
  const column = { width, labelWidth: 11, paint: paint.faint }
  const toleranceChanges = verbose
    ? summarizeToleranceChanges(resilience).map(change => ({ ...change, text: describeToleranceChange(change) }))
    : describeToleranceByCause(resilience, changes)

  const lines = [
    ...procedures.flatMap(({ title, explanation }) =>
      formatLabeledLines('Procedure', replaceControlCharacters(`"${title}": ${explanation}`), column),
    ),
    ...toleranceChanges.flatMap(({ isRegression, text }) =>
      formatLabeledLines(isRegression ? 'Worse' : 'Better', replaceControlCharacters(text), column),
    ),
    ...moved.flatMap(movement => {
      const amount = describeStreamedAmount(movement)
      if (amount === undefined) return []
      const text = `Keyspace ${code(movement.keyspace)} has to stream ${amount}.`
      return formatLabeledLines('Streaming', replaceControlCharacters(text), column)
    }),
    ...(fixed.length > 0 ? formatLabeledLines('Fixed', pluralize(fixed.length, 'finding'), column) : []),
  ]
  return lines.length === 0 ? [] : ['', ...lines]
}

/** Prints the notes that end a review or a plan, each after an empty line. */
export function printLastNotes(notes: readonly string[], format: string, { terminal }: CliHost): string {
  const { width } = createTerminalLayout(terminal)
  const print = (note: string) => (format === 'markdown' ? renderMarkdownText(note) : wordWrap(note, width).join('\n'))
  return notes.map(note => `\n${replaceControlCharacters(print(note))}\n`).join('')
}
