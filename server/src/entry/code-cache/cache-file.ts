/**
 * One file of the code cache: a checksum, a line with the runs that it was saved after, and V8's data. V8 crashes on
 * damaged data, and compares only the length of the source. So the checksum covers the file and its bundle.
 */
import {
  appendFileSync,
  lstatSync,
  readdirSync,
  renameSync,
  statSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { crc32 } from 'node:zlib'
import { isPrivate } from './cache-folder.ts'
import { readLargeFile } from './large-buffers.ts'

export interface CacheFile {
  readonly path: string
  /** The start value of the checksum. It stands for the bundle and for Node.js. */
  readonly seed: number
}

export interface CompiledCode {
  readonly runs: readonly string[]
  readonly data: Buffer
}

/** Node.js 21 to 22.1 have no `crc32`. */
export const canVerifyCache: boolean = typeof crc32 === 'function'

const extension = '.code-cache'
const checksumBytes = 4
const maxFiles = 8

/** Each installed bundle has one file for each Node.js. An upgrade in the same place takes that file over. */
export function locateCacheFile(folder: string, bundlePath: string, source: Buffer): CacheFile {
  const { execPath, version, versions, arch } = process
  const installation = crc32([bundlePath, execPath, version, versions.v8, arch].join())

  // Only this machine knows when the bundle was installed, so a cache that came with a download does not match.
  const installedAt = String(statSync(bundlePath, { bigint: true }).ctimeNs)
  return {
    path: join(folder, `${version}-${installation.toString(16)}${extension}`),
    seed: crc32(source, crc32(installedAt, installation)),
  }
}

/** Returns undefined unless the file is whole and matches. */
export function readCacheFile({ path, seed }: CacheFile): CompiledCode | undefined {
  return ignoreErrors(() => {
    const stats = lstatSync(path)
    if (!stats.isFile() || !isPrivate(stats)) return undefined

    const bytes = readLargeFile(path)
    if (bytes.readUInt32BE() !== crc32(bytes.subarray(checksumBytes), seed)) return undefined

    // Many file systems do not record the time of a read.
    ignoreErrors(() => utimesSync(path, new Date(), new Date()))

    const dataStart = bytes.indexOf('\n', checksumBytes) + 1
    return {
      runs: bytes.toString('latin1', checksumBytes, dataStart).trim().split(' '),
      data: bytes.subarray(dataStart),
    }
  })
}

/** Replaces the file in one step, so that another process reads either the old or the new one. */
export function writeCacheFile({ path, seed }: CacheFile, { runs, data }: CompiledCode): void {
  // V8 would copy data that does not start at a multiple of eight bytes.
  const line = ' '.repeat(checksumBytes) + runs.join(' ')
  const header = Buffer.from(`${line.padEnd(line.length | 7)}\n`)
  header.writeUInt32BE(crc32(data, crc32(header.subarray(checksumBytes), seed)))

  // With this extension, what a killed process leaves behind is evicted in time.
  const draft = `${path}.${process.pid}${extension}`
  try {
    writeFileSync(draft, header, { mode: 0o600, flag: 'wx' })
    appendFileSync(draft, data, { mode: 0o600 })
    renameSync(draft, path)
  } catch {
    ignoreErrors(() => unlinkSync(draft))
  }

  ignoreErrors(() => evictOldFiles(dirname(path)))
}

function evictOldFiles(folder: string): void {
  const newestFirst = readdirSync(folder)
    .filter(name => name.endsWith(extension))
    .map(name => join(folder, name))
    .map(path => ({ path, usedAt: lstatSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.usedAt - a.usedAt)

  for (const { path } of newestFirst.slice(maxFiles)) ignoreErrors(() => unlinkSync(path))
}

/** A full disk, a read-only folder or another process may get in the way. That only makes the next start slower. */
function ignoreErrors<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}
