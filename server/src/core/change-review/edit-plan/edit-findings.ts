/** Finds what `diff` says about an edit, and what the steps of its plan do not take care of. */

import { unique } from '../../collections/lists.ts'
import { type Finding, isErrorOrWarning } from '../../findings/finding.ts'
import { joinSentences } from '../../format/message-template.ts'
import { renderOn } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { findMigrationName } from '../../model/keyspace/migration-name.ts'
import type { PlanSummaryLine } from '../../plans/plan.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { compareRevisions } from '../../workspace/compare-revisions.ts'
import type { ChangeReport } from '../change-report.ts'
import type { ComparedPlan, Edit } from './compare-steps.ts'
import type { Difference } from './differences.ts'

const maxListedFindings = 3

/** `isForeign` tells whether a file belongs only to other clusters. */
export function reviewEdit(
  { added, touched }: ChangeReport,
  edit: Edit,
  parts: readonly ComparedPlan[],
  isForeign: (path: string) => boolean,
): readonly PlanSummaryLine[] {
  const surface = parts[0]?.plan.surface ?? 'terminal'
  const inFiles = new Set(edit.edited.findings.map(({ id }) => id))
  const isOwn = (finding: Finding) => isErrorOrWarning(finding) && !isForeign(getOriginPath(finding.span))
  const shown = new Set(
    parts.flatMap(({ plan }) => plan.steps.flatMap(({ result }) => result.findings.map(({ id }) => id))),
  )
  const candidates = added.filter(finding => isOwn(finding) && !shown.has(finding.id) && !isAltered(finding, parts))

  // A warning about deploying the edit at once is answered by the steps, if their own edits together would get it too.
  const names = new Set(parts.map(({ plan }) => plan.name))
  const unanswered = candidates.filter(({ id, plan }) => inFiles.has(id) || !names.has(plan?.procedure ?? ''))
  const inherent = unanswered.some(({ id }) => !inFiles.has(id)) ? listInherentRules(edit, parts) : new Set<string>()
  const findings = unanswered.filter(({ id, rule }) => inFiles.has(id) || !inherent.has(rule))

  const lines = findings
    .toSorted((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'))
    .map(({ id, severity, headline, helpText, plan, span }): PlanSummaryLine => {
      const help = !plan && helpText !== '' && `${renderOn(surface, helpText)}.`
      const place = joinSentences(`in ${getOriginPath(span)}: ${headline}.`, help)
      if (severity === 'error') return { kind: 'bad', text: `Your edit brings an error ${place}` }
      return { kind: inFiles.has(id) ? 'to do' : 'unknown', text: `Your edit brings a warning ${place}` }
    })
  const listed = lines.toSorted((a, b) => Number(a.kind === 'to do') - Number(b.kind === 'to do'))

  const unread = unique(touched.notAnalyzed.map(({ file }) => file)).filter(path => !isForeign(path))
  return [
    ...listed.slice(0, maxListedFindings),
    ...(unread.length > 0
      ? [{ kind: 'unknown', text: `Your edit of ${formatList(unread, 4)} was not fully analyzed.` } as const]
      : []),
  ]
}

/** A step runs the ALTER that an edited CREATE stands for. An edited migration still has its checksum to answer for. */
function isAltered({ rule, span }: Finding, parts: readonly ComparedPlan[]): boolean {
  const path = getOriginPath(span)
  const isInScript = ({ unit, change }: Difference) => unit.kind === 'keyspace' && getOriginPath(change.span) === path
  return (
    rule === 'change/schema-edit-ignored' &&
    !findMigrationName(path) &&
    parts.some(({ matched }) => matched.some(isInScript))
  )
}

function listInherentRules({ base }: Edit, parts: readonly ComparedPlan[]): ReadonlySet<string> {
  // The user's files may end at any step.
  const ends = parts.flatMap(({ plan, gaps }) => {
    const fewest = Math.min(...gaps.map(({ length }) => length))
    return [plan.steps[gaps.findIndex(({ length }) => length === fewest)]!, plan.steps.at(-1)!]
  })
  const states = unique(ends.map(({ after }) => after.snapshot))
  return new Set(states.flatMap(state => compareRevisions(base, state, undefined).added.map(({ rule }) => rule)))
}
