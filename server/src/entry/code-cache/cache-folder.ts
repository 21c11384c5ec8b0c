/**
 * Finds the folder of the code cache. V8 runs what it finds there, so the folder must be out of the reach of other
 * users, and of whoever wrote the workspace.
 */
import { existsSync, mkdirSync, realpathSync, type Stats, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, isAbsolute, join, relative } from 'node:path'

const writableByOthers = 0o022
const stickyBit = 0o1000

/** Creates the folder if necessary. Returns undefined if the cache is turned off, or has no safe place. */
export function openCacheFolder(): string | undefined {
  if (process.env.NODE_DISABLE_COMPILE_CACHE !== undefined) return undefined

  try {
    const wanted = join(findUserCacheDirectory(), 'foretell')
    if (!isAbsolute(wanted)) return undefined

    // Nothing is created in an unsafe place. The real path is used, because a link could be pointed elsewhere.
    const existing = listAncestors(wanted).find(existsSync)!
    const start = realpathSync.native(existing)
    if (mayBeInWorkspace(start) || !isPathProtected(start)) return undefined

    const folder = join(start, relative(existing, wanted))
    mkdirSync(folder, { recursive: true, mode: 0o700 })

    // Below a sticky folder, another user may have been quicker to create a part of the path.
    const isSafe = realpathSync.native(folder) === folder && isPathProtected(folder) && isPrivate(statSync(folder))
    return isSafe ? folder : undefined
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

/** Lists a path and every folder above it. */
const listAncestors = (path: string): string[] =>
  dirname(path) === path ? [path] : [path, ...listAncestors(dirname(path))]

/** CI jobs often keep their caches in the checkout. No argument has been parsed yet, so any of them may be a path. */
function mayBeInWorkspace(folder: string): boolean {
  const named = ['.', ...process.argv.slice(2)].filter(existsSync).map(path => realpathSync.native(path))
  return listAncestors(folder).some(path => named.includes(path) || existsSync(join(path, '.git')))
}

/** Whether no other user can replace a part of the path. In a sticky folder such as /tmp, they can only add entries. */
const isPathProtected = (folder: string): boolean =>
  listAncestors(folder).every(path => {
    const { uid, mode } = statSync(path)
    return isPrivate({ uid, mode: mode & stickyBit ? mode & ~writableByOthers : mode })
  })

/** Whether only this user and root can write to a file or folder. */
export function isPrivate({ uid, mode }: Pick<Stats, 'uid' | 'mode'>): boolean {
  // Windows has no such modes, and gives each user's local data to that user alone.
  const user = process.geteuid?.()
  return user === undefined || ((uid === user || uid === 0) && (mode & writableByOthers) === 0)
}
