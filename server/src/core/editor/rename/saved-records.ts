/** Identifies the files that a rename must not edit, because they record what a running cluster printed. */

import { listReferencedPaths } from '../../workspace/files/project-config-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** A token file that foretell.yaml names is configuration, and must follow the addresses of its nodes. */
export function isSavedRecord({ parsed, configs }: Snapshot, path: string): boolean {
  return (
    parsed.get(path)?.kind === 'saved-output' && !configs.all.some(config => listReferencedPaths(config).includes(path))
  )
}

export function removeSavedRecords(snapshot: Snapshot): Snapshot {
  const paths = [...snapshot.parsed.keys()].filter(path => isSavedRecord(snapshot, path))
  return paths.length === 0 ? snapshot : snapshot.withTexts(new Map(paths.map(path => [path, undefined])))
}
