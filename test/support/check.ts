/**
 * Test helpers that analyze a fixture and compare the findings with its marks. Tests use these instead of the workspace
 * API, so that an API change affects only this file.
 */

import { expect } from 'vitest'
import { reviewRevisions } from '../../server/src/core/change-review/review-revisions.ts'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { expandOccurrences, type Finding, formatMessage, listFixes } from '../../server/src/core/findings/finding.ts'
import { getLineStarts, getLineText, offsetToPosition } from '../../server/src/core/source/line-index.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { internalErrorRuleId } from '../../server/src/core/workspace/checks/internal-error-findings.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../../server/src/core/workspace/workspace-options.ts'
import { type Fixture, type Mark, parseFixture } from './fixture.ts'
import { type WordedFinding, wordFinding } from './worded-finding.ts'

/** The current date for fixtures that do not specify one. */
const defaultToday = '2026-06-01'

/**
 * Returns the findings of a fixture. If the fixture has an `#- edit` directive, returns only the findings that the edit
 * adds.
 */
export function analyzeFixture(fixture: Fixture): Pick<Snapshot, 'findings'> {
  if (!fixture.before) return buildSnapshot(fixture)
  const before = buildSnapshot({ ...fixture, files: fixture.before })
  return {
    findings: runToCompletion(reviewRevisions(before, buildSnapshot(fixture), fixture.today ?? defaultToday)).added,
  }
}

/**
 * Loads the files of a fixture into a new workspace and returns its snapshot. Its findings are as their rules report
 * them, unless the fixture marks a traced cause.
 */
export function buildSnapshot(fixture: Fixture): Snapshot {
  return takeSnapshot(
    fixture,
    !fixture.marks.some(({ rule }) => ['drift/odd-one-out', 'identity/unfinished-copy'].includes(rule)),
  )
}

/** Like `buildSnapshot`, but with the causes and the tried fixes that users see. */
export const buildTracedSnapshot = (fixture: Fixture): Snapshot => takeSnapshot(fixture, false)

function takeSnapshot(fixture: Fixture, skipsCauses: boolean): Snapshot {
  const options: WorkspaceOptions = {
    skipsCauses,
    today: fixture.today ?? defaultToday,
    isolated: fixture.isolated,
    getFileState: ({ path }) => (fixture.justSaved?.includes(path) ? { ageSeconds: 0, git: 'changed' } : undefined),
    isOutsideGit: () => fixture.isOutsideGit === true,
    ...(fixture.version ? { versionOverride: fixture.version } : {}),
  }
  const workspace = createWorkspace(options)
  workspace.apply({ set: fixture.files })
  return workspace.snapshot()
}

/** Asserts that every finding has a mark and every mark has a finding. */
export function check(text: string): void {
  compareWithMarks(parseFixture(text), () => true)
}

/** Like `check`, but only for the findings of one rule (`group/rule`) or group (`group`). */
export function checkOnly(ruleOrGroup: string, text: string): void {
  compareWithMarks(parseFixture(text), rule => rule === ruleOrGroup || rule.startsWith(`${ruleOrGroup}/`))
}

/** Returns the findings of one rule or group in a fixture, with one finding per occurrence. */
export function getFindings(ruleOrGroup: string, text: string): readonly WordedFinding[] {
  const findings = analyzeFixture(parseFixture(text)).findings.flatMap(expandOccurrences).map(wordFinding)

  // A rule that throws has no findings, which a test would take for a correct silence.
  const failure = findings.find(
    ({ rule, message }) => rule === internalErrorRuleId && message.includes(`rule ${ruleOrGroup}`),
  )
  if (failure) expect.fail(describeFinding(failure))

  return findings.filter(({ rule }) => rule === ruleOrGroup || rule.startsWith(`${ruleOrGroup}/`))
}

/**
 * Asserts that `before` has exactly one finding of `rule`, that its first fix produces the files of `after`, and that
 * `after` has no finding of that rule.
 */
export function checkFix(rule: string, before: string, after: string): void {
  const fixture = parseFixture(before)
  const findings = analyzeFixture(fixture).findings.filter(finding => finding.rule === rule)
  expect(findings.map(describeFinding), `one finding of ${rule}`).toHaveLength(1)
  const fix = listFixes(findings[0]!)[0]
  expect(fix, `a fix of ${rule}`).toBeDefined()
  const expected = parseFixture(after)
  const fixed = fixture.files.map(file => ({ path: file.path, text: applyEdits(file, fix!.edits) }))
  expect(fixed).toEqual(expected.files)
  const remaining = buildSnapshot(expected).findings.filter(finding => finding.rule === rule)
  expect(remaining.map(describeFinding), `${rule} after its fix`).toEqual([])
}

function compareWithMarks(fixture: Fixture, includesRule: (rule: string) => boolean): void {
  const findings = analyzeFixture(fixture)
    .findings.flatMap(expandOccurrences)
    .filter(({ rule }) => includesRule(rule))
  const marks = fixture.marks.filter(({ rule }) => includesRule(rule))
  const unmatchedMarks = [...marks]
  const unmarked: Finding[] = []
  for (const finding of findings) {
    const index = unmatchedMarks.findIndex(mark => matchesMark(mark, finding))
    if (index < 0) unmarked.push(finding)
    else unmatchedMarks.splice(index, 1)
  }
  if (unmatchedMarks.length === 0 && unmarked.length === 0) return
  const lines = [
    ...unmatchedMarks.map(
      mark =>
        `missing: ${mark.path}:${mark.line + 1}:${mark.column + 1} +${mark.length} ${mark.severity}[${mark.rule}] ${mark.messagePart ?? ''}`,
    ),
    ...unmarked.map(finding => `surplus: ${describeFinding(finding)}`),
  ]
  expect.fail(lines.join('\n'))
}

/** Checks whether a mark matches a finding's rule, severity, location (its first line only), message and fix. */
export function matchesMark(mark: Mark, finding: Finding): boolean {
  const location = getMarkLocation(finding)
  return (
    mark.rule === finding.rule &&
    mark.severity === finding.severity &&
    mark.path === location.path &&
    mark.line === location.line &&
    mark.column === location.column &&
    mark.length === location.length &&
    (mark.messagePart === undefined || formatMessage(finding).includes(mark.messagePart)) &&
    (!mark.hasFix || listFixes(finding).length > 0)
  )
}

function getMarkLocation({ span }: Finding) {
  const start = offsetToPosition(span.file, span.start)
  const lineEnd = getLineStarts(span.file)[start.line]! + getLineText(span.file, start.line).length
  return { path: span.file.path, ...start, length: Math.max(1, Math.min(span.end, lineEnd) - span.start) }
}

export function describeFinding(finding: Finding): string {
  const location = getMarkLocation(finding)
  return `${location.path}:${location.line + 1}:${location.column + 1} +${location.length} ${finding.severity}[${finding.rule}]: ${formatMessage(finding)}`
}
