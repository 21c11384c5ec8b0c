/**
 * The findings that depend on how a merge conflict is resolved. A file with a conflict cannot be read, so the model may
 * lack a node, a tunnel or the version. Other files are blamed only for what is wrong with both sides of the conflict.
 */

import type { Task } from '../../control-flow/task.ts'
import type { Finding } from '../../findings/finding.ts'
import { findMergeConflict, resolveConflicts } from '../../syntax/merge-conflict.ts'
import { compareFindings } from '../causes/try-fix.ts'
import type { Snapshot } from '../snapshot.ts'

/** These rules report the conflict, and what it leaves unchecked. */
const rulesAboutConflict: readonly string[] = ['syntax/merge-conflict', 'assertions/undecidable']

/** Returns their ids. A conflict that is not among the findings hides nothing. */
export function* findConflictEffects(
  findings: readonly Finding[],
  { parsed, withTextsInSteps }: Snapshot,
): Task<ReadonlySet<string>> {
  const ids = new Set<string>()
  const others = findings.filter(({ rule }) => !rulesAboutConflict.includes(rule))
  if (others.length === 0 || !findings.some(({ rule }) => rule === 'syntax/merge-conflict')) return ids
  const files = [...parsed.values()].map(({ file }) => file).filter(findMergeConflict)
  if (files.length === 0) return ids
  for (const side of ['ours', 'theirs'] as const) {
    const resolved = yield* withTextsInSteps(
      new Map(files.map(({ path, text }) => [path, resolveConflicts(text, side)])),
    )
    yield* resolved.check()
    for (const { id } of compareFindings(others, resolved.findings, () => true).removed) ids.add(id)
  }
  return ids
}
