/** The edits of all safe fixes together, for `--fix`, the editor and upgrades. */

import { countLeading } from '../collections/lists.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { Finding } from './finding.ts'
import { listFixes } from './finding.ts'

/** Avoids trying the fixes of a finding that has no safe one. */
export const hasSafeFix = (finding: Finding): boolean =>
  listFixes(finding, 'untried').some(({ safe }) => safe) && listFixes(finding).some(({ safe }) => safe)

/**
 * Combines the safe fixes of the findings into one list of non-overlapping edits. If a finding has several safe fixes,
 * uses the first.
 */
export function collectSafeFixEdits(findings: readonly Finding[]): readonly TextEdit[] {
  const accepted: TextEdit[] = []
  const acceptedByPath = new Map<string, TextEdit[]>()
  for (const finding of findings) {
    const fix = listFixes(finding, 'safe').find(candidate => candidate.safe)
    if (!fix) continue
    if (fix.edits.some(edit => hasConflict(edit, acceptedByPath.get(edit.span.file.path) ?? []))) continue
    for (const edit of fix.edits) {
      accepted.push(edit)
      const fileEdits = acceptedByPath.get(edit.span.file.path) ?? []
      acceptedByPath.set(edit.span.file.path, fileEdits)
      fileEdits.splice(findLowerBound(fileEdits, edit.span.start), 0, edit)
    }
  }
  return accepted
}

/** Finds the index of the first edit that starts at or after `offset`. */
function findLowerBound(sortedEdits: readonly TextEdit[], offset: number): number {
  return countLeading(sortedEdits, ({ span }) => span.start < offset)
}

/**
 * Checks whether an edit overlaps an accepted edit. The accepted edits are sorted and do not overlap, so only the
 * neighbors need checking.
 */
function hasConflict(edit: TextEdit, sortedEdits: readonly TextEdit[]): boolean {
  for (
    let i = Math.max(0, findLowerBound(sortedEdits, edit.span.start) - 1);
    i < sortedEdits.length && sortedEdits[i]!.span.start <= edit.span.end;
    i++
  )
    if (overlaps(edit, sortedEdits[i]!)) return true
  return false
}

function overlaps(a: TextEdit, b: TextEdit): boolean {
  if (a.span.file.path !== b.span.file.path) return false
  return a.span.start < b.span.end && b.span.start < a.span.end ? true : a.span.start === b.span.start
}
