/** The age of a file and how Git sees it, also if the gate gets that file on standard input. */

import { keepBest, unique } from '../../core/collections/lists.ts'
import { dirName, isOutsideRoot, type SourceFile } from '../../core/source/source-file.ts'
import { stdinName } from '../../core/syntax/content-detection.ts'
import type { FileState } from '../../core/workspace/workspace-options.ts'
import type { CliHost } from '../host.ts'

/** `paths` are the files of the workspace that standard input may be. */
export function findFileState(
  file: SourceFile,
  root: string,
  paths: readonly string[],
  host: CliHost,
): FileState | undefined {
  const { stored } = host.pipedInput ?? {}
  if (!stored || !file.path.includes(stdinName)) return host.getFileState?.(root, file)

  const opened = stored.path === undefined ? [] : [host.toRootRelativePath(root, stored.path)]
  const own = [
    ...paths.filter(path => host.getFileId(root, path) === stored.id),
    ...opened.filter(path => !isOutsideRoot(path) || isInSameRepository(root, path, host)),
  ]

  // Of several links to one file, one that is committed decides.
  const states = unique(own).flatMap(path => host.getFileState?.(root, { ...file, path }) ?? [])
  const [state] = keepBest(states, ({ git, mayBeCheckedOut = false }) => git === 'unchanged' || mayBeCheckedOut)
  return state ?? { ageSeconds: stored.ageSeconds, git: 'unknown', isElsewhere: true }
}

function isInSameRepository(root: string, path: string, host: CliHost): boolean {
  const repository = host.findRepositoryRoot(root, '')
  return repository !== undefined && repository === host.findRepositoryRoot(root, dirName(path))
}
