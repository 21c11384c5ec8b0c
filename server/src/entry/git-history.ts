/** Questions about a repository and its earlier commits. */
import { dirname, relative } from 'node:path'
import type { CommitHistory } from '../core/change-review/edit-plan/revision-history.ts'
import { createIgnoreMatcher, relativePath } from './disk-files.ts'
import { resolveRealPath } from './real-paths.ts'
import { queryGit } from './run-git.ts'
import { findRepositoryRoot, isOutsideGit } from './workspace-boundary.ts'

/** Without these options, the configuration of a repository could make `git log` run a program. */
const log = ['--literal-pathspecs', 'log', '--no-textconv', '--no-ext-diff', '--no-show-signature']

/** More paths might not fit on a command line. */
const maxPaths = 50

/** Checks whether a commit had a text in one of these files, whose paths are absolute. */
export function wasInFiles(paths: readonly string[], text: string): boolean {
  if (paths.length === 0 || isOutsideGit(paths[0]!)) return false
  const folder = dirname(paths[0]!)
  const files = paths.slice(0, maxPaths).map(path => relative(folder, path))
  return Boolean(queryGit(folder, [...log, '-1', '--no-patch', '--format=%h', `-S${text}`, '--', ...files]))
}

/** A plan is followed within days, so older commits are not searched for its steps. */
const maxCommits = 300

/** Lists the last commits that changed a folder, without those that have no parent. `since` is a commit's hash. */
export function listCommits(folder: string, since?: string): CommitHistory {
  const options = ['--first-parent', '-m', '--relative', '--name-only', '--no-renames', '-z', '--format=%x01%p']
  const range = since === undefined ? [] : [`${since}..HEAD`]
  const output = queryGit(folder, [...log, ...options, `-${maxCommits}`, ...range, '--', '.']) ?? ''

  const commits = output
    .split('\x01')
    .slice(1)
    .map(entry => {
      const [parents = '', ...paths] = entry.split('\0').map(part => part.replace(/^\n/, ''))
      return { parent: parents.split(' ')[0]!, paths: paths.filter(Boolean) }
    })
  // The first commit of a shallow clone has no parent either.
  const isShallow =
    commits.at(-1)?.parent === '' && queryGit(folder, ['rev-parse', '--is-shallow-repository']) === 'true'
  return { commits: commits.filter(({ parent }) => parent !== ''), isShallow }
}

/** Checks whether Git ignores a file, or the file that it links to. The file need not exist. */
export function isIgnored(path: string): boolean {
  return [path, resolveRealPath(path)].some(file => {
    const root = findRepositoryRoot(dirname(file))
    return root === undefined || createIgnoreMatcher(root)(relativePath(root, file)) !== undefined
  })
}
