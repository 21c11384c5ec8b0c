/** Workspaces put side by side in folders of one: what is found in each is compared with what is found in it alone. */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { buildSnapshot } from '../check.ts'
import type { Fixture } from '../fixture.ts'

export function moveIntoFolder(folder: string, files: readonly SourceFile[]): readonly SourceFile[] {
  return files.map(({ path, text }) => ({ path: `${folder}/${path}`, text }))
}

/**
 * Severity, rule and place of each finding in a folder, sorted. Words may differ: nodes of equal names are named by
 * their folders.
 */
export function listFindingsInFolder(folder: string, fixture: Fixture): readonly string[] {
  return buildSnapshot(fixture)
    .findings.filter(({ span }) => span.file.path.startsWith(`${folder}/`))
    .map(({ severity, rule, span }) => `${severity} ${rule} ${span.file.path} ${span.start}-${span.end}`)
    .sort()
}
