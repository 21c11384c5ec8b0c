/**
 * Node's on-disk compile cache (Node 22.8 and later), for the bundles that the command line loads.
 *
 * Node caches only modules that are loaded after the cache is enabled, so `dist/cli.cjs` cannot cache itself. It has
 * no separate launcher because users copy that one file into their repositories (docs/ci.md).
 */
import nodeModule from 'node:module'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'

/** Node ignores a cache that is damaged or cannot be written. */
export function enableCompileCache(): void {
  const { enableCompileCache: enable } = nodeModule as { enableCompileCache?: (directory: string) => unknown }
  try {
    // Node's default is in the shared temporary directory, where another user could plant code.
    const directory = findUserCacheDirectory()
    if (isAbsolute(directory)) enable?.(join(directory, 'foretell'))
  } catch {
    // The user has no home directory.
  }
}

function findUserCacheDirectory(): string {
  if (process.platform === 'win32') return process.env.LOCALAPPDATA ?? ''
  if (process.platform === 'darwin') return join(homedir(), 'Library/Caches')
  return process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
}
