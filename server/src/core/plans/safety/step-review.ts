/** What the review of a step's edit would report. A plan says it before the step, while it can still be acted on. */

import { type Finding, formatHelp, isErrorOrWarning } from '../../findings/finding.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Surface } from '../../format/text.ts'
import { compareRevisions } from '../../workspace/revisions/compare-revisions.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { PlanPrecondition } from '../procedure.ts'

/**
 * These rules warn that an edit needs an order or a command, which a review cannot see. The steps of a plan are that
 * order, and have their own checks of data, disk space and tolerance.
 */
const rulesAboutOrder: ReadonlySet<string> = new Set([
  'change/client-port-moved',
  'change/datacenter-added',
  'change/datacenter-dropped',
  'change/disk-overfilled',
  'change/login-at-once',
  'change/nodes-removed',
  'change/replicas-dropped',
  'change/replicas-moved',
  'change/seeds-replaced',
  'change/tolerance-lost',
])

/** Lists the errors and warnings of the change rules as preconditions. Those of the other rules are a step's result. */
export function reviewStepEdit(before: Snapshot, after: Snapshot, surface: Surface): readonly PlanPrecondition[] {
  if (before === after) return []
  const standing = new Set(after.findings.map(({ id }) => id))
  const toPrecondition = (finding: Finding): PlanPrecondition => ({
    rule: finding.rule,
    description: joinSentences(`${finding.headline}.`, `${formatHelp(finding, surface)}.`),
    ...(finding.severity === 'error' && { isMet: false }),
  })

  return compareRevisions(before, after, undefined)
    .added.filter(finding => isErrorOrWarning(finding) && !standing.has(finding.id))
    .filter(({ rule }) => !rulesAboutOrder.has(rule))
    .map(toPrecondition)
}
