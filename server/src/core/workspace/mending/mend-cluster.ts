/**
 * Mends a cluster that has never run, on copies of its files: applies one first fix, checks again, and goes on until
 * none is left. The conditions of the fixes are about nodes that have data, so they hold here.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Finding } from '../../findings/finding.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Fix } from '../../rules/rule.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { getLinkTarget, type SourceFile, withText } from '../../source/source-file.ts'
import { getSpanKey } from '../../source/span.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { countBlamed, mayReveal } from '../causes/blame-fix.ts'
import { compareFindings, splitsCluster } from '../causes/try-fix.ts'
import { getInterfacesByPath, type Snapshot } from '../snapshot.ts'
import { type ChosenFix, chooseFixes, type SkipReason } from './choose-fixes.ts'
import type { MendingScope } from './mending-scope.ts'

/** A file before and after fixes. */
export interface FixedFileChange {
  readonly before: SourceFile
  readonly after: SourceFile
}

/** A fix as it is listed. It holds no finding, because that would keep the whole analysis of its step in memory. */
export interface MendingStep {
  readonly rule: string
  /** The title of the fix, without the conditions that hold for a cluster that has never run. */
  readonly action: string
  /** The edited files. The line, from 1, is that of the first edit at the time. */
  readonly paths: readonly string[]
  readonly line: number
  /** Tunnels may run before Cassandra does. */
  readonly editsTunnel: boolean
  readonly skipped?: SkipReason | undefined
}

export interface Mending {
  readonly applied: readonly MendingStep[]
  readonly skipped: readonly MendingStep[]
  readonly changes: readonly FixedFileChange[]
  /** It ended at `maxTries`, so a second run may fix more. */
  readonly isCutShort: boolean
}

export interface MendingRequest {
  readonly scope: MendingScope
  readonly isSelected?: (finding: Finding) => boolean
  /** Checks whether the front end may write a file. */
  readonly canEdit: (file: SourceFile) => boolean
}

/** Each try checks the workspace again. A first draft needs about ten. */
const maxTries = 100

export function* mendCluster(original: Snapshot, request: MendingRequest): Task<Mending> {
  const { scope, isSelected = () => true, canEdit } = request
  const applied: MendingStep[] = []
  const changes = new Map<string, FixedFileChange>()
  /** Fixes that undo each other would otherwise never end. */
  const appliedKeys = new Set<string>()
  /** Maps a fix that brought a finding to the number of fixes that had been applied before. */
  const rejected = new Map<string, number>()

  let snapshot = original.withMending(path => !scope.findObstacle(path))
  yield* checkWithProgress(snapshot, 0)

  for (let tries = 0; ; tries++) {
    const current = snapshot
    const isWritable = ({ fix }: ChosenFix) =>
      fix.edits.every(({ span }) => current.parsed.has(span.file.path) && canEdit(span.file))
    const chosen = chooseFixes(current.findings.filter(isSelected), scope, listFixes).filter(isWritable)

    // A fix that was rejected gets another try after the others, which may have removed what it depended on.
    const open = chosen.filter(({ fix, skipped }) => !skipped && !appliedKeys.has(getKey(fix)))
    const next =
      open.find(({ fix }) => !rejected.has(getKey(fix))) ??
      open.find(({ fix }) => rejected.get(getKey(fix))! < applied.length)
    if (!next || tries === maxTries) {
      const skipped = chosen.flatMap(other => {
        const reason = other.skipped ?? (rejected.has(getKey(other.fix)) ? 'brings-finding' : undefined)
        return reason ? { ...toStep(other, current), skipped: reason } : []
      })
      const effective = [...changes.values()].filter(({ before, after }) => before.text !== after.text)
      return { applied, skipped, changes: effective, isCutShort: next !== undefined }
    }

    const { after, edited } = applyFix(current, next.fix)
    yield* checkWithProgress(after, applied.length)
    if (bringsFinding(next, current, after)) {
      rejected.set(getKey(next.fix), applied.length)
      continue
    }

    for (const change of edited)
      changes.set(change.after.path, { ...change, before: changes.get(change.after.path)?.before ?? change.before })
    applied.push(toStep(next, current))
    appliedKeys.add(getKey(next.fix))
    snapshot = after
  }
}

function* checkWithProgress(snapshot: Snapshot, appliedCount: number): Task<void> {
  const progress = `${pluralize(appliedCount, 'fix', 'fixes')} so far`
  yield progress
  for (const _step of snapshot.check()) yield progress
}

/** In a large deployment, only the first findings of a rule have their fixes at hand. */
function listFixes(finding: Finding): readonly Fix[] {
  const fixes = finding.fixes()
  return fixes.length > 0 ? fixes : finding.requireFixes('safe')
}

const getKey = ({ edits }: Fix): string => edits.map(({ span, newText }) => `${getSpanKey(span)} ${newText}`).join('\n')

function applyFix(snapshot: Snapshot, { edits }: Fix): { after: Snapshot; edited: readonly FixedFileChange[] } {
  const editsByTarget = groupBy(edits, ({ span }) => getLinkTarget(snapshot.parsed.get(span.file.path)!.file))
  const edited: FixedFileChange[] = []
  const after = snapshot.withFiles(before => {
    const { path = '' } = editsByTarget.get(getLinkTarget(before))?.[0]?.span.file ?? {}
    if (!path) return before
    // Every link to a file gets the edits of the first.
    const text = applyEdits({ path, text: before.text }, editsByTarget.get(getLinkTarget(before))!)
    edited.push({ before, after: withText(before, text) })
    return edited.at(-1)!.after
  })
  return { after, edited }
}

/** The check after a fix also vets it. A further slip on a rejected line is left to the next step. */
function bringsFinding({ finding, fix }: ChosenFix, before: Snapshot, after: Snapshot): boolean {
  if (splitsCluster(before, after) && !fix.isRestoring && finding.effect !== 'refuses') return true
  const { added } = compareFindings(before.findings, after.findings, before.wasReported)
  const isDeadEnd = (other: Finding) => other.severity === 'error' && !fix.safe && other.fixes().length === 0
  const lasting = mayReveal(finding, fix) ? added.filter(isDeadEnd) : added
  return countBlamed(lasting, finding, fix) > 0
}

function toStep({ finding, fix }: ChosenFix, snapshot: Snapshot): MendingStep {
  const { file, start } = fix.edits[0]!.span
  const { title, caveat, premise } = fix
  const paths = [...new Set(fix.edits.map(({ span }) => span.file.path))]
  return {
    rule: finding.rule,
    action: `${caveat?.action ?? title}${premise ? ` (only if ${premise})` : ''}`,
    paths,
    line: offsetToPosition(file, start).line + 1,
    editsTunnel: tunnelRulePattern.test(finding.rule) || paths.some(path => getInterfacesByPath(snapshot).has(path)),
  }
}

/** The fixes of these rules reach a tunnel even if they edit a template or a variable. */
const tunnelRulePattern = /^(?:mesh|mtu|wireguard)\//
