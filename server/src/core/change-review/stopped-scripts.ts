/** A statement is not called applicable if a finding says that the migration tool skips or fails on its script. */

import type { ChangeEffect } from '../changes/change.ts'
import type { Finding } from '../findings/finding.ts'
import type { ReviewedChange } from './change-actions.ts'

const effectsByRule: Readonly<Record<string, ChangeEffect>> = {
  'change/migration-out-of-order': 'ignored',
  'cql/misnamed-script': 'ignored',
  'cql/script-sent-wrongly': 'refused',
}

/** Such a change also gets the place of its finding, which then stands for it in the text. */
export function markStoppedScripts(
  changes: readonly ReviewedChange[],
  added: readonly Finding[],
): readonly ReviewedChange[] {
  const stopping = added.filter(({ rule }) => effectsByRule[rule]).flatMap(({ occurrences }) => occurrences)
  const byPath = new Map(stopping.map(finding => [finding.span.file.path, finding]))
  return changes.map(change => {
    const finding = change.takesEffect === 'live' ? byPath.get(change.span.file.path) : undefined
    if (!finding) return change
    const takesEffect = effectsByRule[finding.rule]!
    const action = takesEffect === 'refused' ? ({ kind: 'refused' } as const) : change.action
    return { ...change, takesEffect, action, otherSpans: [{ span: finding.span, side: 'after' }] }
  })
}
