/** Tells how old a file is, and how Git sees it. Saved output has no time of its own, so these stand for one. */

import { existsSync, fstatSync, readlinkSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { StdinFile } from '../cli/host.ts'
import { hasSameLines } from '../core/source/line-ends.ts'
import type { FileState } from '../core/workspace/workspace-options.ts'
import { createIgnoreMatcher, relativePath } from './disk-files.ts'
import { decodeFileText } from './file-text.ts'
import { createTrackingLookup, findGitFolder } from './git-index.ts'
import { resolveRealPath } from './real-paths.ts'
import { queryGit, runGit } from './run-git.ts'
import { findRepositoryRoot, getEntryKind } from './workspace-boundary.ts'

/** What Git LFS and git-crypt commit instead of the text. */
const filteredPattern = /^(?:version https:\/\/git-lfs|\0GITCRYPT)/

/** Returns undefined for a file that is not on disk. */
export function readFileState(path: string, text: string): FileState | undefined {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (!stats) return undefined

  const ageSeconds = toAge(stats.mtimeMs)
  const realPath = resolveRealPath(path)
  const root = findRepositoryRoot(dirname(realPath))
  // GIT_DIR may name a repository that is elsewhere.
  if (root === undefined) return { ageSeconds, git: 'unknown', ...(process.env.GIT_DIR && { mayBeCheckedOut: true }) }

  const git = compareWithHead(root, realPath, text)
  if (git) return { ageSeconds, git }
  if (stats.mtimeMs > readIndexTime(root)) return { ageSeconds, git: 'unknown' }

  const isTracked = createTrackingLookup(root)(realPath) === 'entry'
  return { ageSeconds, git: isTracked ? 'unchanged' : 'unknown', mayBeCheckedOut: true }
}

const toAge = (modifiedMillis: number): number => (Date.now() - Math.floor(modifiedMillis)) / 1000

/** Returns undefined for a pipe or a terminal. Only Linux tells the path of an open file. */
export function inspectOpenFile(descriptor: number): StdinFile | undefined {
  const stats = fstatSync(descriptor, { bigint: true })
  if (!stats.isFile()) return undefined

  const link = `/proc/self/fd/${descriptor}`
  const path = existsSync(link) ? readlinkSync(link) : undefined
  return { id: `${stats.dev}:${stats.ino}`, ageSeconds: toAge(Number(stats.mtimeMs)), path }
}

/** A repository without an index has checked nothing out. One that is out of reach may have done so at any time. */
function readIndexTime(root: string): number {
  try {
    const folder = findGitFolder(root)
    const index = statSync(join(folder, 'index'), { throwIfNoEntry: false })
    return index?.mtimeMs ?? (getEntryKind(folder) === 'folder' ? 0 : Number.POSITIVE_INFINITY)
  } catch {
    return Number.POSITIVE_INFINITY
  }
}

/** Returns undefined if Git cannot answer. `git status` would run the filters that a repository configures. */
function compareWithHead(root: string, realPath: string, text: string): FileState['git'] | undefined {
  const [folder, name] = [dirname(realPath), `./${basename(realPath)}`]
  if (createIgnoreMatcher(root)(relativePath(root, realPath)) !== undefined) return 'unknown'

  const committed = runGit(folder, ['cat-file', 'blob', `HEAD:${name}`])
  if (committed.ok) {
    if (filteredPattern.test(committed.value.toString('latin1', 0, 40))) return undefined
    return hasSameLines(decodeFileText(committed.value).text, text) ? 'unchanged' : 'changed'
  }

  // A partial clone may lack the content of a file that HEAD has. Before the first commit, there is no HEAD to list.
  const isUnborn = () => queryGit(folder, ['rev-list', '--all', '--max-count=1']) === ''
  const entry = queryGit(folder, ['--literal-pathspecs', 'ls-tree', 'HEAD', '--', name])
  const isNew = entry === undefined ? isUnborn() : entry === ''
  return isNew ? 'changed' : undefined
}
