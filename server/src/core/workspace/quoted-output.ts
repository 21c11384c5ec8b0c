/**
 * Command output in documentation, source code and test data is an example, not the state of a cluster. It is read only
 * if the user names its file.
 */
import { memoize } from '../cache/memoize.ts'
import { isTestResource } from '../model/node/node-role.ts'
import type { ProjectConfigIndex } from '../model/project-config/project-config-index.ts'
import { dirName, type SourceFile } from '../source/source-file.ts'
import { isSavedOutputCandidate } from '../syntax/file-kind.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { isVendored } from '../syntax/source-code/source-role.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

const toUnrecognized = memoize((file: SourceFile): ParsedFile => ({ kind: 'unrecognised', file, problems: [] }))

export function ignoreQuotedOutput(
  files: readonly ParsedFile[],
  configs: ProjectConfigIndex,
  { neverExcluded }: WorkspaceOptions,
): readonly ParsedFile[] {
  const isExample = (path: string) =>
    !isSavedOutputCandidate(path) ||
    isVendored(path) ||
    isTestResource(path, dirName(configs.getConfig(path).file?.path ?? ''))
  return files.map(parsed =>
    parsed.kind === 'saved-output' && !neverExcluded?.has(parsed.file.path) && isExample(parsed.file.path)
      ? toUnrecognized(parsed.file)
      : parsed,
  )
}
