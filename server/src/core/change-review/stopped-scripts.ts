/** A statement is not called applicable if a finding says that the migration tool skips or fails on its script. */

import type { Finding } from '../findings/finding.ts'
import type { ReviewedChange } from './change-actions.ts'
import { getEffect } from './change-effect.ts'

const needsByRule: Readonly<Record<string, 'none' | 'refused'>> = {
  'change/migration-out-of-order': 'none',
  'cql/misnamed-script': 'none',
  'cql/script-sent-wrongly': 'refused',
}

/** Such a change also gets the place of its finding, which then stands for it in the text. */
export function markStoppedScripts(
  changes: readonly ReviewedChange[],
  added: readonly Finding[],
): readonly ReviewedChange[] {
  const stopping = added.filter(({ rule }) => needsByRule[rule]).flatMap(({ occurrences }) => occurrences)
  const byPath = new Map(stopping.map(finding => [finding.span.file.path, finding]))
  return changes.map(change => {
    const finding = getEffect(change) === 'live' ? byPath.get(change.span.file.path) : undefined
    if (!finding) return change
    const need = { kind: needsByRule[finding.rule]! }
    const action = need.kind === 'refused' ? need : change.action
    return { ...change, need, action, otherSpans: [{ span: finding.span, side: 'after' }] }
  })
}
