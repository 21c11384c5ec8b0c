/** Tells whether Git sees a file as new or modified. Saved output has no time of its own, so this stands for one. */

import { basename, dirname } from 'node:path'
import { hasSameLines } from '../core/source/line-ends.ts'
import { createIgnoreMatcher, relativePath } from './disk-files.ts'
import { decodeFileText } from './file-text.ts'
import { resolveRealPath } from './real-paths.ts'
import { queryGit, runGit } from './run-git.ts'
import { findRepositoryRoot } from './workspace-boundary.ts'

/** What Git LFS and git-crypt commit instead of the text. */
const filteredPattern = /^(?:version https:\/\/git-lfs|\0GITCRYPT)/

/**
 * Compares a text with that of its file at HEAD, because `git status` would run the filters that a repository
 * configures. Whatever is unclear counts as not just saved.
 */
export function isJustSaved(path: string, text: string): boolean {
  const realPath = resolveRealPath(path)
  const [folder, name] = [dirname(realPath), `./${basename(realPath)}`]
  const root = findRepositoryRoot(folder)
  if (root === undefined) return false

  const committed = runGit(folder, ['cat-file', 'blob', `HEAD:${name}`])
  if (committed.ok)
    return (
      !filteredPattern.test(committed.value.toString('latin1', 0, 40)) &&
      !hasSameLines(decodeFileText(committed.value).text, text)
    )

  // A partial clone may lack the content of a file that HEAD has. Before the first commit, there is no HEAD to list.
  const isUnborn = () => queryGit(folder, ['rev-list', '--all', '--max-count=1']) === ''
  const entry = queryGit(folder, ['--literal-pathspecs', 'ls-tree', 'HEAD', '--', name])
  const isNew = entry === undefined ? isUnborn() : entry === ''
  return isNew && createIgnoreMatcher(root)(relativePath(root, realPath)) === undefined
}
