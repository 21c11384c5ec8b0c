/** The WireGuard files of new hosts that the user has begun, usually as copies, and that a step finishes. */

import type { PlannedFileChange, PrintableStep } from '../../plans/plan.ts'
import { replaceChangedLines } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** Lists them as edits of the `edited` files. */
export function listBegunFiles({ files }: PrintableStep, edited: Snapshot): readonly PlannedFileChange[] {
  return files.flatMap(({ path, before, text }) => {
    const own = edited.parsed.get(path)
    if (before || text === undefined || own?.kind !== 'wireguard' || own.file.text === text) return []
    return { path, before: own.file, text, edits: [replaceChangedLines(own.file, text)] }
  })
}
