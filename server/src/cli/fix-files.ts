/** Implements `--fix`: applies the safe fixes of the selected findings, and edits only files in the given paths. */
import { collectSafeFixEdits } from '../core/editor/quick-fix.ts'
import { expandOccurrences, type Finding } from '../core/findings/finding.ts'
import { type SourceFile, withText } from '../core/source/source-file.ts'
import { applyEdits } from '../core/source/text-edit.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { CliHost } from './host.ts'
import type { LoadedWorkspace } from './load-workspace.ts'

/** A file before and after fixes. */
export interface FixedFileChange {
  readonly before: SourceFile
  readonly after: SourceFile
}

export interface FixResult {
  readonly snapshot: Snapshot
  /** The number of findings that were resolved. */
  readonly fixCount: number
  /** The number of files that could not be written. These errors have already been printed. */
  readonly failedWrites: number
  readonly changes: readonly FixedFileChange[]
}

/** Fixes that need more passes than this are only undoing each other. */
const maxPasses = 20

/**
 * Applies safe fixes in repeated passes, because one fix may reveal another. If `write` is false, only computes the
 * changes.
 */
export function applySafeFixes(
  workspace: LoadedWorkspace,
  isSelected: (finding: Finding) => boolean,
  host: CliHost,
  write: boolean,
): FixResult {
  let { snapshot } = workspace
  let fixCount = 0
  const originals = new Map(workspace.files.map(file => [file.path, file]))
  const changed = new Map<string, SourceFile>()
  for (let pass = 0; pass < maxPasses; pass++) {
    const rewritten = computeFixedFiles(snapshot.findings.filter(isSelected), workspace)
    if (rewritten.length === 0) break
    const countBefore = countOccurrences(snapshot)
    for (const file of rewritten) changed.set(file.path, file)
    snapshot = workspace.updateFiles(rewritten)
    fixCount += Math.max(1, countBefore - countOccurrences(snapshot))
  }
  const changes = [...changed.values()].flatMap(after => {
    const before = originals.get(after.path)
    return before && before.text !== after.text ? [{ before, after }] : []
  })
  return { snapshot, fixCount, failedWrites: write ? writeChanges(changes, workspace, host) : 0, changes }
}

const countOccurrences = ({ findings }: Snapshot) =>
  findings.reduce((sum, { occurrences }) => sum + occurrences.length, 0)

function computeFixedFiles(findings: readonly Finding[], { isRequested }: LoadedWorkspace): readonly SourceFile[] {
  // A file with invalid UTF-8 is not rewritten, because the invalid bytes would be lost.
  const canEdit = ({ path, text }: SourceFile) => isRequested(path) && !text.includes('\ufffd')
  const fixable = findings.flatMap(expandOccurrences).map(finding => ({
    ...finding,
    fixes: () => finding.fixes().filter(({ edits }) => edits.every(({ span }) => canEdit(span.file))),
  }))
  const edits = collectSafeFixEdits(fixable)
  const files = [...new Set(edits.map(edit => edit.span.file))]
  return files.map(file => withText(file, applyEdits(file, edits))).filter((file, i) => file.text !== files[i]!.text)
}

/**
 * Writes the changed files, and continues after printing an error. Returns the number of files that could not be
 * written.
 */
function writeChanges(changes: readonly FixedFileChange[], { root }: LoadedWorkspace, host: CliHost): number {
  let failedWrites = 0
  for (const { before, after } of changes) {
    const writeError = host.writeFile(root, after.path, after.text, before.text)
    if (!writeError) continue
    failedWrites++
    host.writeStderr(`foretell: Cannot fix ${host.formatPath(root, after.path)}: ${writeError.reason}\n`)
  }
  return failedWrites
}
