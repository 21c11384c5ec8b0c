/** A statement is not called applicable if a finding says that the migration tool skips or fails on its script. */

import type { ChangeEffect, RevisionChange } from '../changes/change.ts'
import type { Finding } from '../findings/finding.ts'

const effectsByRule: Readonly<Record<string, ChangeEffect>> = {
  'change/migration-out-of-order': 'ignored',
  'cql/misnamed-script': 'ignored',
  'cql/script-sent-wrongly': 'refused',
}

/** Such a change also gets the place of its finding, which then stands for it in the text. */
export function markStoppedScripts(
  changes: readonly RevisionChange[],
  added: readonly Finding[],
): readonly RevisionChange[] {
  const stopping = added.filter(({ rule }) => effectsByRule[rule]).flatMap(({ occurrences }) => occurrences)
  const byPath = new Map(stopping.map(finding => [finding.span.file.path, finding]))
  return changes.map(change => {
    const finding = change.takesEffect === 'live' ? byPath.get(change.span.file.path) : undefined
    if (!finding) return change
    const { command: _, ...rest } = change
    return { ...rest, takesEffect: effectsByRule[finding.rule]!, otherSpans: [{ span: finding.span, side: 'after' }] }
  })
}
