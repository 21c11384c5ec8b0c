/**
 * Test helpers that put workspaces in sibling folders, to compare the findings of each with the findings that it has
 * alone.
 */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { buildSnapshot } from './check.ts'
import type { Fixture } from './fixture.ts'

export function moveIntoFolder(folder: string, files: readonly SourceFile[]): readonly SourceFile[] {
  return files.map(({ path, text }) => ({ path: `${folder}/${path}`, text }))
}

/**
 * Returns the severity, rule and span of each finding in a folder, sorted. Messages are omitted because they may
 * differ: nodes with the same name are qualified by their folders.
 */
export function listFindingsInFolder(folder: string, fixture: Fixture): readonly string[] {
  return buildSnapshot(fixture)
    .findings.filter(({ span }) => span.file.path.startsWith(`${folder}/`))
    .map(({ severity, rule, span }) => `${severity} ${rule} ${span.file.path} ${span.start}-${span.end}`)
    .sort()
}
