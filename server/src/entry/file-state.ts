/** Tells how old a file is, and how Git sees it. Saved output has no time of its own, so these stand for one. */

import { statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { hasSameLines } from '../core/source/line-ends.ts'
import type { FileState } from '../core/workspace/workspace-options.ts'
import { createIgnoreMatcher, relativePath } from './disk-files.ts'
import { decodeFileText } from './file-text.ts'
import { resolveRealPath } from './real-paths.ts'
import { queryGit, runGit } from './run-git.ts'
import { findRepositoryRoot, isOutsideGit } from './workspace-boundary.ts'

/** What Git LFS and git-crypt commit instead of the text. */
const filteredPattern = /^(?:version https:\/\/git-lfs|\0GITCRYPT)/

/** Returns undefined for a file that is not on disk. */
export function readFileState(path: string, text: string): FileState | undefined {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (!stats) return undefined

  const git = isOutsideGit(path) ? 'unknown' : compareWithHead(resolveRealPath(path), text)
  return { ageSeconds: (Date.now() - Math.floor(stats.mtimeMs)) / 1000, git }
}

/** Does not ask `git status`, which would run the filters that a repository configures. In doubt, it is unchanged. */
function compareWithHead(realPath: string, text: string): FileState['git'] {
  const [folder, name] = [dirname(realPath), `./${basename(realPath)}`]
  const root = findRepositoryRoot(folder)
  if (root === undefined) return 'unchanged'
  if (createIgnoreMatcher(root)(relativePath(root, realPath)) !== undefined) return 'unknown'

  const committed = runGit(folder, ['cat-file', 'blob', `HEAD:${name}`])
  if (committed.ok) {
    const isFiltered = filteredPattern.test(committed.value.toString('latin1', 0, 40))
    return isFiltered || hasSameLines(decodeFileText(committed.value).text, text) ? 'unchanged' : 'changed'
  }

  // A partial clone may lack the content of a file that HEAD has. Before the first commit, there is no HEAD to list.
  const isUnborn = () => queryGit(folder, ['rev-list', '--all', '--max-count=1']) === ''
  const entry = queryGit(folder, ['--literal-pathspecs', 'ls-tree', 'HEAD', '--', name])
  const isNew = entry === undefined ? isUnborn() : entry === ''
  return isNew ? 'changed' : 'unchanged'
}
