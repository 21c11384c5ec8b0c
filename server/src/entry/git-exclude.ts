/** Applies `.git/info/exclude` to CQL scripts, so that a private scratch file is not taken for a cluster's schema. */
import { dirname, join } from 'node:path'
import { memoizeByText } from '../core/cache/lru-cache.ts'
import { memoizeByKey } from '../core/cache/memoize.ts'
import { decodeFileText, readBytes } from './file-text.ts'
import { findCommonGitFolder } from './git-index.ts'
import { type IgnoreFile, isIgnored, parseIgnoreFile } from './ignore-file.ts'
import { findRepositoryRoot, getEntryKind, toForwardSlashes } from './workspace-boundary.ts'

const getMatcher = memoizeByText(100_000, text => parseIgnoreFile('', text).getMatcher(0))

/** Takes an absolute path. As in git, the .gitignore files above it take precedence. */
export function isExcludedScript(path: string, ignoreFiles: readonly IgnoreFile[]): boolean {
  const excludeFile = /\.(?:cql|cqlsh|ddl|sql)$/i.test(path) && findExcludeFile(ignoreFiles, dirname(path))
  return !!excludeFile && isIgnored(toForwardSlashes(path), false, [excludeFile, ...ignoreFiles])
}

/** Each walk reads its own list of .gitignore files, so this file is as fresh as those are. */
const findExcludeFile = memoizeByKey((_ignoreFiles: readonly IgnoreFile[], folder: string): IgnoreFile | undefined => {
  const root = findRepositoryRoot(folder)
  const text = root === undefined ? undefined : readExcludeFile(root)
  if (text === undefined) return undefined

  // The walk enters the folders that this file lists, so the matcher must check those too.
  return { prefix: toForwardSlashes(join(root!, '/')), getMatcher: () => getMatcher(text) }
})

export const locateExcludeFile = (root: string): string => join(findCommonGitFolder(root), 'info', 'exclude')

function readExcludeFile(root: string): string | undefined {
  try {
    const path = locateExcludeFile(root)
    return getEntryKind(path) === 'file' ? decodeFileText(readBytes(path)).text : undefined
  } catch {
    return undefined
  }
}
