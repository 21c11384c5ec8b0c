/**
 * Tells which files git tracks, because .gitignore does not apply to those. The index is parsed directly, since running
 * git in an untrusted repository can start programs that the repository configures.
 */
import { lstatSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { lazy } from '../core/cache/memoize.ts'
import { readBytes } from './file-text.ts'

/**
 * Returns a test for absolute paths, which reads the index on first use. No file counts as tracked in a linked
 * worktree, in a SHA-256 repository, or with version 4 of the index format.
 */
export function createTrackedFileTest(root: string | undefined): (path: string) => boolean {
  if (root === undefined) return () => false
  const getPaths = lazy(() => {
    try {
      const path = join(root, '.git', 'index')
      return new Set(lstatSync(path).isFile() ? parseIndexPaths(readBytes(path)) : [])
    } catch {
      return new Set<string>()
    }
  })
  return path => getPaths().has(relative(root, path).replaceAll(sep, '/'))
}

const headerLength = 12
/** The flags of an entry follow its file status and its object id. */
const flagsOffset = 60
const extendedFlag = 0x4000

/** Throws a RangeError if the index is truncated. */
function parseIndexPaths(index: Buffer): readonly string[] {
  if (index.toString('latin1', 0, 4) !== 'DIRC' || index.readUInt32BE(4) > 3) return []
  const paths: string[] = []
  for (let start = headerLength; paths.length < index.readUInt32BE(8); ) {
    const pathStart = start + flagsOffset + (index.readUInt16BE(start + flagsOffset) & extendedFlag ? 4 : 2)
    const pathEnd = index.indexOf(0, pathStart)
    if (pathEnd < 0) break
    paths.push(index.toString('utf8', pathStart, pathEnd))
    // An entry is padded with one to eight zero bytes, to a multiple of eight.
    start += (pathEnd - start + 8) & ~7
  }
  return paths
}
