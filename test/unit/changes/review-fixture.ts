/** Runs `foretell diff` on a fixture with an `#- edit` directive, and summarizes the result for comparison. */
import { groupChanges, summarizeChangeReport } from '../../../server/src/core/change-review/change-groups.ts'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { joinSentences } from '../../../server/src/core/format/message-template.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import type { Span } from '../../../server/src/core/source/span.ts'
import { analyse } from '../../../server/src/library/analyse.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const getLine = ({ file, start }: Span) => file.text.split('\n')[offsetToPosition(file, start).line]!.trim()

export function reviewFixture(text: string) {
  const fixture = parseFixture(text)
  const report = buildChangeReport(
    buildSnapshot({ ...fixture, files: fixture.before! }),
    buildSnapshot(fixture),
    undefined,
  )
  const findings = report.added.filter(({ rule }) => rule.startsWith('change/'))
  const rows = groupChanges(report).flatMap(group =>
    group.rows.flatMap(row => [
      joinSentences(row.finding ? formatMessage(row.finding) : row.text, row.note),
      ...(row.steps ?? []),
    ]),
  )
  return {
    report,
    /** The findings of the change rules, such as `error data-dropped`. */
    findings: findings.map(({ severity, rule }) => `${severity} ${rule.slice('change/'.length)}`),
    /** The line of each of these findings. */
    lines: findings.map(({ span }) => getLine(span)),
    /** The kind and key of each change. */
    changes: report.changes.map(({ kind, key }) => `${kind} ${key}`),
    changedLines: report.changes.map(({ span }) => getLine(span)),
    /** The summary and all rows. */
    text: [summarizeChangeReport(report), ...rows].join('\n'),
  }
}

type Replacements = readonly (readonly [string, string])[]

/** Adds an edit to a fixture, in which each pair of `replacements` replaces all occurrences of a text. */
function addEdit(files: string, replacements: Replacements): string {
  const edited = replacements.reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`The fixture has no ${from}`)
    return text.replaceAll(from, to)
  }, files)
  return `${files}\n#- edit\n${edited}`
}

export const reviewReplacement = (files: string, ...replacements: Replacements) =>
  reviewFixture(addEdit(files, replacements))

/** Returns the JSON of `foretell plan` for the edit. */
export function planReplacement(files: string, ...replacements: Replacements) {
  const fixture = parseFixture(addEdit(files, replacements))
  return analyse(fixture.files).plan({ base: fixture.before! })
}
