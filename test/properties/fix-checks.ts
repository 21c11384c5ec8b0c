/**
 * Checks fixes for side effects. Each fix is applied alone and the workspace is analyzed again, which must produce no
 * new error or warning. A safe fix must also converge in one pass.
 */

import type { Finding } from '../../server/src/core/findings/finding.ts'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { Fix } from '../../server/src/core/rules/rule.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { applyEdits, type TextEdit } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace, type Workspace } from '../../server/src/core/workspace/workspace.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { wordFinding } from '../support/worded-finding.ts'

/**
 * Limits the findings of one rule that are tried per workspace, so that a typo on 40 hosts is fixed on only a few of
 * them.
 */
const maxFindingsPerRule = 4

/**
 * Returns one line for each problem that a fix in the workspace causes. `ruleOrGroup` restricts the fixes that are
 * tried.
 */
export function findFixProblems(fixture: Fixture, ruleOrGroup = ''): readonly string[] {
  const workspace = createWorkspace({
    today: fixture.today ?? '2026-06-01',
    isolated: fixture.isolated,
    // Tracing would withdraw the very fixes that this is to find.
    skipsCauses: true,
    ...(fixture.version ? { versionOverride: fixture.version } : {}),
  })
  workspace.apply({ set: fixture.files })
  const before = workspace.snapshot()
  const countsByRule = new Map<string, number>()
  return before.findings.flatMap(finding => {
    if (finding.rule !== ruleOrGroup && !finding.rule.startsWith(ruleOrGroup)) return []
    const count = (countsByRule.get(finding.rule) ?? 0) + 1
    countsByRule.set(finding.rule, count)
    if (count > maxFindingsPerRule) return []
    return listFixes(finding).flatMap(fix => {
      const problems = tryFix(workspace, before, finding, fix)
      return problems.map(problem => `${finding.rule} "${fix.title}": ${problem}`)
    })
  })
}

/** Applies one fix, returns the problems that it causes, and restores the workspace. */
function tryFix(workspace: Workspace, before: Snapshot, finding: Finding, fix: Fix): readonly string[] {
  const edited = computeEditedFiles(fix.edits)
  const originals = edited.map(({ original }) => original)
  workspace.apply({ set: edited.map(({ file }) => file) })
  const after = workspace.snapshot()
  const problems = listNewProblems(finding, before.findings, after.findings)
  if (fix.safe) problems.push(...checkConvergence(finding, fix, after))
  workspace.apply({
    set: originals.filter(({ path }) => before.parsed.has(path)),
    remove: originals.filter(({ path }) => !before.parsed.has(path)).map(({ path }) => path),
  })
  return problems
}

function computeEditedFiles(edits: readonly TextEdit[]): readonly { original: SourceFile; file: SourceFile }[] {
  const originals = new Map(edits.map(({ span }) => [span.file.path, span.file]))
  return [...originals.values()].map(original => ({
    original,
    file: { path: original.path, text: applyEdits(original, edits) },
  }))
}

const isErrorOrWarning = ({ severity }: Finding) => severity === 'error' || severity === 'warning'
const getFindingKey = ({ rule, entities, names, span }: Finding) =>
  `${rule} ${entities.length > 0 ? names().slice(0, entities.length).join(' ') : span.file.path}`

/** Lists the new errors and warnings, except those that a now resolved finding had hidden. */
function listNewProblems(fixed: Finding, before: readonly Finding[], after: readonly Finding[]): string[] {
  const problemKeysBefore = new Set(before.filter(isErrorOrWarning).map(getFindingKey))
  const keysAfter = new Set(after.map(getFindingKey))
  const resolved = [fixed, ...before.filter(finding => !keysAfter.has(getFindingKey(finding)))]
  return after
    .filter(finding => isErrorOrWarning(finding) && !problemKeysBefore.has(getFindingKey(finding)))
    .filter(finding => !resolved.some(resolvedFinding => wasHiddenBy(finding, resolvedFinding)))
    .map(wordFinding)
    .map(({ severity, rule, message }) => `new ${severity} ${rule}: ${message}`)
}

/** Maps a rule to another rule that may take over once the first rule's finding is gone. */
const successorRules: Readonly<Record<string, string>> = {
  // An assertion cannot fail until it can be decided.
  'assertions/undecidable': 'assertions/failed',
  // The running cluster already has the weakness that its replication brings into the file.
  'live/drift-keyspace': 'failure/lost-with-one-node',
  // Traffic between datacenters exists only once the snitch tells them apart.
  'snitch/simple-in-multi-datacenter': 'security/internode-plaintext',
  // Too few racks are too few with either strategy, but each has its own rule.
  'failure/data-in-one-rack': 'topology/racks-fewer-than-factor',
  // Once a host's key is unknown, a section without its address looks like a section for another host.
  'mesh/address-not-allowed': 'mesh/one-sided-peer',
}

/**
 * Checks whether the first finding was hidden by the second. A file that cannot be parsed has no other findings, and a
 * superseded finding appears when the superseding one is resolved.
 */
function wasHiddenBy({ rule: id }: Finding, { rule: fixed }: Finding): boolean {
  if (successorRules[fixed] === id) return true
  if (/^syntax\/(?:merge-conflict|yaml-unreadable|deployment-unreadable)$/.test(fixed)) return true
  const group = fixed.slice(0, fixed.indexOf('/'))
  const { supersededBy = [] } = allRules.find(rule => rule.id === id) ?? {}
  return supersededBy.some(({ rule }) => rule === fixed || rule === `${group}/*` || rule === '*')
}

/**
 * Checks that a fix converges: the same finding must not offer the same safe fix again, which would repeat the edit.
 */
function checkConvergence({ id, rule }: Finding, fix: Fix, after: Snapshot): readonly string[] {
  const remaining = after.findings.find(finding => finding.id === id)
  if (!remaining) return []
  const isOfferedAgain = listFixes(remaining).some(({ safe, title }) => safe && title === fix.title)
  return isOfferedAgain ? [`is offered again after it was applied (${rule})`] : []
}

/** Like `findFixProblems`, for the text of a fixture. */
export function findFixProblemsInExample(example: string, ruleOrGroup?: string): readonly string[] {
  return findFixProblems(parseFixture(example), ruleOrGroup)
}
