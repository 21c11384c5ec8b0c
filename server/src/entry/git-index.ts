/**
 * Tells which files git tracks, because .gitignore does not apply to those. The index is parsed directly, since running
 * git in an untrusted repository can start programs that the repository configures.
 */
import { lstatSync } from 'node:fs'
import { dirname, join, parse, relative, resolve } from 'node:path'
import { LruCache } from '../core/cache/lru-cache.ts'
import { lazy } from '../core/cache/memoize.ts'
import { dirName } from '../core/source/source-file.ts'
import { readBytes } from './file-text.ts'
import { getEntryKind, toForwardSlashes } from './workspace-boundary.ts'

/** An `entry` is a tracked file, link or submodule, and a `parent` is a folder above one. */
export type Tracking = 'entry' | 'parent' | undefined

/** An editor asks again for each file that a build writes to an ignored folder. */
const indexes = new LruCache<string, ReadonlyMap<string, Tracking>>(4)

/**
 * Returns a lookup for absolute paths, which reads the index on first use. No file counts as tracked in a SHA-256
 * repository.
 */
export function createTrackingLookup(root: string | undefined): (path: string) => Tracking {
  if (root === undefined) return () => undefined
  const getIndex = lazy(() => {
    try {
      const path = join(findGitFolder(root), 'index')
      const stats = lstatSync(path)
      const key = [path, stats.ino, stats.size, stats.mtimeMs].join()
      return stats.isFile() ? (indexes.get(key) ?? indexes.set(key, readIndex(path))) : undefined
    } catch {
      return undefined
    }
  })
  return path => getIndex()?.get(toForwardSlashes(relative(root, path)))
}

/** In a linked worktree and in a submodule, `.git` is a file that names the folder. */
export function findGitFolder(root: string): string {
  const path = join(root, '.git')
  if (getEntryKind(path) !== 'file') return path
  return resolveNearby(root, readBytes(path).toString().slice('gitdir: '.length).trim()) ?? path
}

/** Returns the folder that all worktrees of a repository share. A linked one has its own in `worktrees` there. */
export function findCommonGitFolder(root: string): string {
  try {
    const folder = findGitFolder(root)
    return getEntryKind(join(folder, 'commondir')) === 'file' ? dirname(dirname(folder)) : folder
  } catch {
    return join(root, '.git')
  }
}

/** Returns undefined for a path such as \\server\share, which would make Windows connect to that server. */
export function resolveNearby(folder: string, path: string): string | undefined {
  const resolved = resolve(folder, path)
  return resolved.startsWith('\\\\') && parse(resolved).root !== parse(folder).root ? undefined : resolved
}

function readIndex(indexPath: string): ReadonlyMap<string, Tracking> {
  const index = new Map<string, Tracking>()
  for (const path of parseIndexPaths(readBytes(indexPath))) {
    index.set(path, 'entry')
    for (let folder = dirName(path); !index.has(folder); folder = dirName(folder)) index.set(folder, 'parent')
  }
  return index
}

const headerLength = 12
/** The flags of an entry follow its file status and its object id. */
const flagsOffset = 60
const extendedFlag = 0x4000

/** Throws a RangeError if the index is truncated. */
function parseIndexPaths(index: Buffer): readonly string[] {
  if (index.toString('latin1', 0, 4) !== 'DIRC') return []
  const sharesPrefixes = index.readUInt32BE(4) === 4
  const paths: string[] = []
  let path: Buffer = Buffer.alloc(0)
  for (let start = headerLength; paths.length < index.readUInt32BE(8); ) {
    const offset = start + flagsOffset + (index.readUInt16BE(start + flagsOffset) & extendedFlag ? 4 : 2)
    // Version 4 says how many bytes to drop from the previous path, and then what to append.
    const [dropped, pathStart] = sharesPrefixes ? readVariableInteger(index, offset) : [path.length, offset]
    const pathEnd = index.indexOf(0, pathStart)
    if (pathEnd < 0) break
    // The low bits of the flags hold the length of the path.
    const length = index.readUInt16BE(start + flagsOffset) & 0xfff
    path = Buffer.concat([path.subarray(0, path.length - dropped), index.subarray(pathStart, pathEnd)], length)
    paths.push(path.toString())
    // Earlier versions pad an entry with one to eight zero bytes, to a multiple of eight.
    start = sharesPrefixes ? pathEnd + 1 : start + ((pathEnd - start + 8) & ~7)
  }
  return paths
}

function readVariableInteger(bytes: Buffer, start: number): readonly [value: number, end: number] {
  for (let [value, offset] = [-1, start]; ; offset++) {
    const byte = bytes.readUInt8(offset)
    value = (value + 1) * 0x80 + (byte & 0x7f)
    if (byte < 0x80) return [value, offset + 1]
  }
}
