/**
 * Command output in documentation, source code and test data is an example, not the state of a cluster. It is read only
 * if the user names its file.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Model } from '../../model/build-model.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isSavedOutputCandidate } from '../../syntax/file-kind.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { isVendored } from '../../syntax/source-code/source-role.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

const toUnrecognized = memoize((file: SourceFile): ParsedFile => ({ kind: 'unrecognised', file, problems: [] }))

/** Output in a test resource is ignored too, once the model has `getPurpose`. */
export function ignoreQuotedOutput(
  files: readonly ParsedFile[],
  { neverExcluded }: WorkspaceOptions,
  getPurpose?: Model['getPurpose'],
): readonly ParsedFile[] {
  const isExample = (path: string) =>
    !isSavedOutputCandidate(path) || isVendored(path) || getPurpose?.(path) === 'fixture'
  return files.map(parsed =>
    parsed.kind === 'saved-output' && !neverExcluded?.has(parsed.file.path) && isExample(parsed.file.path)
      ? toUnrecognized(parsed.file)
      : parsed,
  )
}
