/** Implements `--fix`: applies the fixes of the selected findings, and edits only files in the given paths. */

import { groupBy } from '../../core/collections/group-by.ts'
import { unique } from '../../core/collections/lists.ts'
import { finishedTask } from '../../core/control-flow/task.ts'
import { expandOccurrences, type Finding, listFixes } from '../../core/findings/finding.ts'
import { collectSafeFixEdits } from '../../core/findings/safe-fixes.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import type { Fix } from '../../core/rules/rule.ts'
import { getLinkTarget, type SourceFile, withText } from '../../core/source/source-file.ts'
import { applyEdits } from '../../core/source/text-edit.ts'
import { findUndeployedScope } from '../../core/workspace/first-start/undeployed-scope.ts'
import { type FixedFileChange, type Mending, mendCluster } from '../../core/workspace/mending/mend-cluster.ts'
import type { MendingScope } from '../../core/workspace/mending/mending-scope.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { CliHost } from '../host.ts'
import type { LoadedWorkspace } from '../input/load-workspace.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { CheckRequest } from './check-request.ts'

export interface FixResult {
  /** The state of the files on disk afterwards, or the state that a dry run would produce. */
  readonly snapshot: Snapshot
  /** The number of fixes that were written. */
  readonly fixCount: number
  /** The number of files that could not be written. These errors have already been printed. */
  readonly failedWrites: number
  readonly changes: readonly FixedFileChange[]
  readonly mending?: Mending | undefined
}

/** The result of fixing files in memory. */
interface FixAttempt {
  /** For each fix, the paths of the files that it edits. */
  readonly fixes: readonly (readonly string[])[]
  readonly changes: readonly FixedFileChange[]
  readonly mending?: Mending
}

/** Fixes the files that `canEdit` accepts, and puts the result into the workspace. */
type Fixer = (canEdit: (file: SourceFile) => boolean) => FixAttempt

/** Fixes that need more passes than this are only undoing each other. */
const maxPasses = 20

/**
 * Applies the fixes that the request asks for. A fix that edits several files is applied to none of them if one cannot
 * be written. With `--diff`, only computes the changes.
 */
export function applyFixes(
  request: CheckRequest,
  workspace: LoadedWorkspace,
  isSelected: (finding: Finding) => boolean,
  host: CliHost,
): FixResult {
  const write = !request.diff
  const failures = new Map<string, string>()
  const canEdit = ({ path }: SourceFile) => workspace.isRequested(path) && !failures.has(path)
  const undeployed = findUndeployedScope(workspace.workspace.snapshot(), workspace.options.undeployed)
  const fix: Fixer = undeployed
    ? createMender(undeployed, workspace, isSelected, host)
    : isEditable => fixInMemory(workspace, isSelected, isEditable)

  let attempt = fix(canEdit)
  for (;;) {
    const fixed = { root: workspace.root, snapshot: workspace.workspace.snapshot() }
    const obstacles = findObstacles(attempt.changes, fixed, write ? host : undefined)
    if (obstacles.length === 0) break
    for (const [path, reason] of obstacles) failures.set(path, reason)
    workspace.updateFiles(attempt.changes.map(({ before }) => before))
    attempt = fix(canEdit)
  }

  // The steps of mending rest on each other, so it writes all files or none.
  const { mending } = attempt
  const errors = write ? writeChanges(attempt.changes, workspace, host) : []
  for (const [path, reason] of errors) failures.set(path, reason)
  const kept = attempt.changes.filter(({ before }) => !failures.has(before.path))
  const isUndone = mending !== undefined && errors.length > 0
  if (isUndone) for (const [path, reason] of undoChanges(kept, workspace, host)) failures.set(path, reason)

  for (const [path, reason] of failures)
    host.writeStderr(
      `foretell: Cannot fix ${escapeControlCharacters(host.formatPath(workspace.root, path))}: ${reason}\n`,
    )

  const changes = isUndone ? [] : kept
  const unwritten = attempt.changes.filter(change => !changes.includes(change))
  const snapshot =
    unwritten.length > 0 ? workspace.updateFiles(unwritten.map(({ before }) => before)) : workspace.workspace.snapshot()
  const isWritten = (paths: readonly string[]) => !isUndone && paths.every(path => !failures.has(path))
  return {
    mending: isUndone ? undefined : mending,
    snapshot,
    fixCount: attempt.fixes.filter(isWritten).length,
    failedWrites: failures.size,
    changes,
  }
}

function createMender(
  scope: MendingScope,
  workspace: LoadedWorkspace,
  isSelected: (finding: Finding) => boolean,
  host: CliHost,
): Fixer {
  const snapshot = workspace.workspace.snapshot()
  const paths = new Set(workspace.files.map(({ path }) => path))
  return isEditable => {
    const canEdit = (file: SourceFile) => paths.has(file.path) && isEditable(file)
    const mending = runWithProgress(mendCluster(snapshot, { scope, isSelected, canEdit }), 'Fixing', host)
    workspace.updateFiles(mending.changes.map(({ after }) => after))
    return {
      fixes: mending.applied.map(({ parts }) => parts.flatMap(part => part.paths)),
      changes: mending.changes,
      mending,
    }
  }
}

/** Applies safe fixes in repeated passes, because one fix may reveal another. */
function fixInMemory(
  workspace: LoadedWorkspace,
  isSelected: (finding: Finding) => boolean,
  canEdit: (file: SourceFile) => boolean,
): FixAttempt {
  const fixes: Fix[] = []
  const files = new Map(workspace.files.map(file => [file.path, file]))
  let snapshot = workspace.workspace.snapshot()
  for (let pass = 0; pass < maxPasses; pass++) {
    const passFixes = selectSafeFixes(
      snapshot.findings.filter(isSelected),
      file => files.has(file.path) && canEdit(file),
    )
    const edits = passFixes.flatMap(fix => fix.edits)
    const rewritten = [...groupBy(edits, ({ span }) => span.file.path)]
      .map(([path, fileEdits]) => withText(files.get(path)!, applyEdits(files.get(path)!, fileEdits)))
      .filter(({ path, text }) => text !== files.get(path)!.text)
    if (rewritten.length === 0) break
    for (const fix of passFixes) fixes.push(fix)
    for (const file of rewritten) files.set(file.path, file)
    snapshot = workspace.updateFiles(rewritten)
  }
  const changes = workspace.files.map(before => ({ before, after: files.get(before.path)! }))
  return {
    fixes: fixes.map(({ edits }) => edits.map(({ span }) => span.file.path)),
    changes: changes.filter(({ before, after }) => before.text !== after.text),
  }
}

/** Returns safe fixes that do not overlap, at most one for each occurrence of a finding. */
function selectSafeFixes(findings: readonly Finding[], canEdit: (file: SourceFile) => boolean): readonly Fix[] {
  const candidates = findings.flatMap(expandOccurrences).flatMap(finding => {
    const fix = listFixes(finding, 'safe').find(
      ({ safe, edits }) => safe && edits.every(({ span }) => canEdit(span.file)),
    )
    return fix ? { ...finding, fixes: () => finishedTask([fix]) } : []
  })
  const accepted = new Set(collectSafeFixEdits(candidates))
  return unique(candidates.flatMap(finding => listFixes(finding))).filter(({ edits }) =>
    edits.some(edit => accepted.has(edit)),
  )
}

type PathAndReason = readonly [path: string, reason: string]

/**
 * Lists the changed files that must not be written. The snapshot has the changes. Without a host, the state of the disk
 * is not considered.
 */
export function findObstacles(
  changes: readonly FixedFileChange[],
  { root, snapshot }: Pick<LoadedWorkspace, 'root' | 'snapshot'>,
  host: CliHost | undefined,
): readonly PathAndReason[] {
  const omitted = new Set(snapshot.omitted.skipped.map(({ file }) => file))
  // An input that no cluster uses is still checked by itself.
  for (const { file } of snapshot.inputs) omitted.delete(file)
  const checkedFiles = [...snapshot.parsed.values()].map(({ file }) => file).filter(({ path }) => !omitted.has(path))
  const filesByTarget = groupBy(checkedFiles, getLinkTarget)
  const findObstacle = ({ before, after }: FixedFileChange): string | undefined => {
    if (before.text.includes('\ufffd')) return 'it has bytes that are not valid UTF-8, which would be lost'
    const other = filesByTarget.get(getLinkTarget(before))?.find(({ text }) => text !== after.text)
    if (other)
      return `a symbolic link makes it the same file as ${escapeControlCharacters(other.path)}, where the fix does not apply`
    return host?.validateEditable(root, before.path)
  }
  return changes.flatMap(change => {
    const reason = findObstacle(change)
    return reason === undefined ? [] : [[change.before.path, reason] as const]
  })
}

export function undoChanges(
  written: readonly FixedFileChange[],
  workspace: Pick<LoadedWorkspace, 'root'>,
  host: CliHost,
): readonly PathAndReason[] {
  const reversed = written.map(({ before, after }) => ({ before: after, after: before }))
  return writeChanges(reversed, workspace, host).map(([path, reason]) => [
    path,
    `its edits could not be undone: ${reason}`,
  ])
}

/** Writes each real file once, however many links lead to it. Returns the paths that could not be written. */
export function writeChanges(
  changes: readonly FixedFileChange[],
  { root }: Pick<LoadedWorkspace, 'root'>,
  host: CliHost,
): readonly PathAndReason[] {
  return [...groupBy(changes, ({ before }) => getLinkTarget(before)).values()].flatMap(sameFile => {
    const { before, after } = sameFile[0]!
    const error = host.writeFile(root, after.path, after.text, before.text)
    return error ? sameFile.map(change => [change.before.path, error.reason] as const) : []
  })
}
