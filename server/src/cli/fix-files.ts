/** `--fix`: safe fixes of the findings that are wanted, written into the files that are named and into no others. */
import { safeFixesOf } from '../core/editor/quick-fix.ts'
import { type Finding, placeByPlace } from '../core/findings/finding.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import { applyEdits } from '../core/source/text-edit.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { Host } from './host.ts'
import type { LoadedWorkspace } from './load-workspace.ts'

/** A file as it was read, and as it would be. */
export interface FileChange {
  readonly before: SourceFile
  readonly after: SourceFile
}

export interface Repair {
  readonly snapshot: Snapshot
  /** Findings that went away. */
  readonly fixed: number
  /** Files that could not be written: said already. */
  readonly unwritten: number
  readonly changes: readonly FileChange[]
}

/** Further rounds than these only undo one another. */
const mostRounds = 20

/** Fixes again and again, as one may uncover another. Without `write` it is only worked out. */
export function applySafeFixes(
  workspace: LoadedWorkspace,
  isWanted: (finding: Finding) => boolean,
  host: Host,
  write: boolean,
): Repair {
  let { snapshot } = workspace
  let fixed = 0
  const originals = new Map(workspace.files.map(file => [file.path, file]))
  const changed = new Map<string, SourceFile>()
  for (let round = 0; round < mostRounds; round++) {
    const rewritten = rewrittenFiles(snapshot.findings.filter(isWanted), workspace)
    if (rewritten.length === 0) break
    const before = placesIn(snapshot)
    for (const file of rewritten) changed.set(file.path, file)
    snapshot = workspace.withFiles(rewritten)
    fixed += Math.max(1, before - placesIn(snapshot))
  }
  const changes = [...changed.values()].flatMap(after => {
    const before = originals.get(after.path)
    return before && before.text !== after.text ? [{ before, after }] : []
  })
  return { snapshot, fixed, unwritten: write ? writeAll(changes, workspace, host) : 0, changes }
}

const placesIn = ({ findings }: Snapshot) => findings.reduce((sum, { places }) => sum + places.length, 0)

function rewrittenFiles(findings: readonly Finding[], { isNamed }: LoadedWorkspace): readonly SourceFile[] {
  // A file with bytes that are no UTF-8 is not written back: they would be lost.
  const mayEdit = ({ path, text }: SourceFile) => isNamed(path) && !text.includes('\ufffd')
  const mendable = findings.flatMap(placeByPlace).map(finding => ({
    ...finding,
    fixes: () => finding.fixes().filter(({ edits }) => edits.every(({ at }) => mayEdit(at.file))),
  }))
  const edits = safeFixesOf(mendable)
  const files = [...new Set(edits.map(edit => edit.at.file))]
  return files
    .map(file => ({ path: file.path, text: applyEdits(file, edits) }))
    .filter((file, i) => file.text !== files[i]!.text)
}

/** What cannot be written is said, and the rest is written; how many could not. */
function writeAll(changes: readonly FileChange[], { root }: LoadedWorkspace, host: Host): number {
  let unwritten = 0
  for (const { before, after } of changes) {
    const failed = host.writeFile(root, after.path, after.text, before.text)
    if (!failed) continue
    unwritten++
    host.complain(`foretell: ${host.shownPath(root, after.path)} is not fixed: ${failed.why}\n`)
  }
  return unwritten
}
