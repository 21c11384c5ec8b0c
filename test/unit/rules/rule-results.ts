/** Helpers for tests that compare all findings of a workspace, before and after a fix. */

import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

export function findAll(text: string): readonly Finding[] {
  return buildSnapshot(parseFixture(text)).findings
}

/** Errors and warnings, as `severity rule`. */
export function listProblems(findings: readonly Finding[]): readonly string[] {
  return findings
    .filter(({ severity }) => severity === 'error' || severity === 'warning')
    .map(({ severity, rule }) => `${severity} ${rule}`)
}

export interface FixResult {
  readonly title: string
  /** The text of all files after the fix. */
  readonly text: string
  readonly findings: readonly Finding[]
}

/** Applies each fix that a rule offers, one at a time, to the original workspace. */
export function applyEachFix(rule: string, text: string): readonly FixResult[] {
  const fixture = parseFixture(text)
  const fixes = buildSnapshot(fixture).findings.flatMap(finding => (finding.rule === rule ? listFixes(finding) : []))
  return fixes.map(({ title, edits }) => {
    const files = fixture.files.map(file => ({ path: file.path, text: applyEdits(file, edits) }))
    return {
      title,
      text: files.map(file => file.text).join(''),
      findings: buildSnapshot({ ...fixture, files }).findings,
    }
  })
}
