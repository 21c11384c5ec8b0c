/**
 * Node's on-disk compile cache (Node 22.8 and later). With it, a server starts sooner and keeps less memory, because
 * V8 does not parse the bundle of the core again. Its parser takes 32 of the 57 MB that this bundle adds to a bare
 * process. A smaller bundle, with the checks but no hover or completion, would save only 14.
 *
 * Node caches only modules that are loaded after the cache is enabled, so a bundle cannot cache itself. `dist/cli.cjs`
 * has no separate launcher because users copy that one file into their repositories (docs/ci.md).
 */
import { mkdirSync, realpathSync, statSync } from 'node:fs'
import nodeModule from 'node:module'
import { homedir } from 'node:os'
import { dirname, isAbsolute, join } from 'node:path'

interface CompileCacheApi {
  readonly enableCompileCache?: (directory: string) => unknown
  /** From Node 22.10. */
  readonly flushCompileCache?: () => void
}

const writableByOthers = 0o022
const stickyBit = 0o1000

/** Never throws. Node itself ignores an entry that is damaged or cannot be written. */
export function enableCompileCache(): void {
  const { enableCompileCache: enable, flushCompileCache: flush } = nodeModule as CompileCacheApi
  if (!enable || process.env.NODE_DISABLE_COMPILE_CACHE !== undefined) return

  const folder = createCacheFolder()
  if (folder === undefined) return
  enable(folder)

  // Node would write the cache at exit, which a server that its editor kills never reaches.
  if (flush) setImmediate(flush)
}

/**
 * Node runs what it finds in the cache, and its checksums only detect accidents. So the folder must be out of other
 * users' reach, which Node's default in the temporary directory is not.
 */
function createCacheFolder(): string | undefined {
  try {
    const parent = findUserCacheDirectory()
    if (!isAbsolute(parent)) return undefined

    const folder = join(parent, 'foretell')
    mkdirSync(folder, { recursive: true, mode: 0o700 })

    // Node gets the path that was checked, and not a link that could be pointed elsewhere.
    const realFolder = realpathSync(folder)
    return isPrivate(realFolder) ? realFolder : undefined
  } catch {
    // The user has no home directory, or cannot write to it.
    return undefined
  }
}

function findUserCacheDirectory(): string {
  if (process.platform === 'win32') return process.env.LOCALAPPDATA ?? ''
  if (process.platform === 'darwin') return join(homedir(), 'Library/Caches')
  return process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
}

/** Whether only this user and root can change the folder, or replace it by renaming a folder above it. */
function isPrivate(folder: string): boolean {
  // Windows has no such modes, and gives each user's local data to that user alone.
  const user = process.geteuid?.()
  if (user === undefined) return true

  for (let path = folder; ; path = dirname(path)) {
    const { uid, mode } = statSync(path)
    // In a sticky folder such as /tmp, others can add entries, but cannot rename ours.
    const isStickyParent = path !== folder && (mode & stickyBit) !== 0
    if ((uid !== user && uid !== 0) || ((mode & writableByOthers) !== 0 && !isStickyParent)) return false
    if (dirname(path) === path) return true
  }
}
