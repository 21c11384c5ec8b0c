/**
 * What a fix does to everything else: each is applied alone, the workspace is judged again, and no new error or warning
 * may stand there. A safe fix besides settles in one pass.
 */
import type { Finding } from '../server/src/core/findings/finding.ts'
import { allRules } from '../server/src/core/rules/all-rules.ts'
import type { Fix } from '../server/src/core/rules/rule.ts'
import type { SourceFile } from '../server/src/core/source/source-file.ts'
import { applyEdits, type TextEdit } from '../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../server/src/core/workspace/snapshot.ts'
import { createWorkspace, type Workspace } from '../server/src/core/workspace/workspace.ts'
import { type Fixture, parseFixture } from './fixture.ts'

/** Of one rule in one workspace: a typo in 40 hosts is tried on a few of them. */
const mostOfOneRule = 4

/** What the fixes of a workspace do wrong, a line each; `only` names a rule or a group. */
export function harmsOfFixes(fixture: Fixture, only = ''): readonly string[] {
  const workspace = createWorkspace({
    today: fixture.today ?? '2026-06-01',
    isolated: fixture.isolated,
    ...(fixture.release ? { statedRelease: fixture.release } : {}),
  })
  workspace.apply({ set: fixture.files })
  const before = workspace.snapshot()
  const tried = new Map<string, number>()
  return before.findings.flatMap(finding => {
    if (finding.rule !== only && !finding.rule.startsWith(only)) return []
    const number = (tried.get(finding.rule) ?? 0) + 1
    tried.set(finding.rule, number)
    if (number > mostOfOneRule) return []
    return finding.fixes().flatMap(fix => {
      const problems = harmsOf(workspace, before, finding, fix)
      return problems.map(problem => `${finding.rule} "${fix.title}": ${problem}`)
    })
  })
}

/** Leaves the workspace as it was. */
function harmsOf(workspace: Workspace, before: Snapshot, finding: Finding, fix: Fix): readonly string[] {
  const edited = editedFiles(fix.edits)
  const originals = edited.map(({ original }) => original)
  workspace.apply({ set: edited.map(({ file }) => file) })
  const after = workspace.snapshot()
  const problems = newHarm(finding, before.findings, after.findings)
  if (fix.safe) problems.push(...unsettled(finding, fix, after))
  workspace.apply({
    set: originals.filter(({ path }) => before.parsed.has(path)),
    remove: originals.filter(({ path }) => !before.parsed.has(path)).map(({ path }) => path),
  })
  return problems
}

function editedFiles(edits: readonly TextEdit[]): readonly { original: SourceFile; file: SourceFile }[] {
  const originals = new Map(edits.map(({ at }) => [at.file.path, at.file]))
  return [...originals.values()].map(original => ({
    original,
    file: { path: original.path, text: applyEdits(original, edits) },
  }))
}

const isGrave = ({ severity }: Finding) => severity === 'error' || severity === 'warning'
const nameOf = ({ rule, about, names, span }: Finding) =>
  `${rule} ${about.length > 0 ? names().slice(0, about.length).join(' ') : span.file.path}`

/** Errors and warnings that were not there, but for those which the findings that are gone had explained. */
function newHarm(fixed: Finding, before: readonly Finding[], after: readonly Finding[]): string[] {
  const known = new Set(before.filter(isGrave).map(nameOf))
  const left = new Set(after.map(nameOf))
  const gone = [fixed, ...before.filter(finding => !left.has(nameOf(finding)))]
  return after
    .filter(finding => isGrave(finding) && !known.has(nameOf(finding)))
    .filter(finding => !gone.some(other => wasExplainedBy(finding, other)))
    .map(({ severity, rule, message }) => `new ${severity} ${rule}: ${message}`)
}

/** What nobody could judge while another finding stood. */
const undecidedUntil: Readonly<Record<string, string>> = {
  'assertions/undecidable': 'assertions/failed',
}

/** Nothing is said of a file that cannot be read, and a rule that yields speaks when the other one is silent. */
function wasExplainedBy({ rule: id }: Finding, { rule: fixed }: Finding): boolean {
  if (undecidedUntil[fixed] === id) return true
  if (/^syntax\/(?:merge-conflict|yaml-unreadable)$/.test(fixed)) return true
  const group = fixed.slice(0, fixed.indexOf('/'))
  const { yieldsTo = [] } = allRules.find(rule => rule.id === id) ?? {}
  return yieldsTo.some(({ rule }) => rule === fixed || rule === `${group}/*` || rule === '*')
}

/** Whatever is fixed stays fixed: the same place has no further safe fix of the rule, as a repeated edit would be. */
function unsettled({ id, rule }: Finding, fix: Fix, after: Snapshot): readonly string[] {
  const again = after.findings.find(finding => finding.id === id)
  if (!again) return []
  const repeated = again.fixes().some(({ safe, title }) => safe && title === fix.title)
  return repeated ? [`is offered again after it was applied (${rule})`] : []
}

/** Of a fixture's text. */
export function harmsInExample(example: string, only?: string): readonly string[] {
  return harmsOfFixes(parseFixture(example), only)
}
