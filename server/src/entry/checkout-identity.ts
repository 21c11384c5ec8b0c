/** Tells which repository a checkout belongs to. It does not run Git, because the workspace may be untrusted. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { trimEndChars } from '../core/strings/trim.ts'
import type { Checkout } from '../lsp/host.ts'
import { readFileStart } from './file-text.ts'
import { findCommonGitFolder, resolveNearby } from './git-index.ts'
import { findRepositoryRoot, getEntryKind } from './workspace-boundary.ts'

export function identifyCheckout(folder: string): Checkout | undefined {
  try {
    const root = findRepositoryRoot(realpathSync.native(folder))
    if (root === undefined) return undefined

    const common = findCommonGitFolder(root)
    const remotes = listRemotes(readGitFile(common, 'config'), root)
    const [firstRemote] = remotes.values()

    // A copy of a checkout may have no remote, but its log starts with the same entry.
    const source = remotes.get('origin') ?? firstRemote ?? readGitFile(common, 'logs/HEAD').split('\n', 1)[0]
    return {
      root,
      names: [toRepositoryName(common, root), ...(source ? [source] : [])],
      remotes: [...remotes.values()],
    }
  } catch {
    return undefined
  }
}

function readGitFile(folder: string, name: string): string {
  const path = join(folder, name)
  return getEntryKind(path) === 'file' ? readFileStart(path).toString() : ''
}

/** Returns the repository of each remote, by the remote's name. */
function listRemotes(config: string, root: string): ReadonlyMap<string, string> {
  const remotes = new Map<string, string>()
  let remote: string | undefined
  for (const line of config.split('\n').map(text => text.trim())) {
    if (line.startsWith('[')) remote = line.startsWith('[remote "') ? line.split('"')[1] : undefined
    else if (remote && line.startsWith('url = '))
      remotes.set(remote, toRepositoryName(line.slice('url = '.length), root))
  }
  return remotes
}

/** `git@example.org:ops/db.git` and `https://example.org/ops/db` are one repository, and so are `db` and `db/.git`. */
function toRepositoryName(url: string, root: string): string {
  const remote = /^(?:[a-z+]{3,9}:\/\/)?(?:[^@/]{1,999}@)?([\w.-]{2,255})(?::\d{1,5}\/|[:/])/.exec(url)
  const isRemote = remote?.[0].includes(':') && !url.startsWith('file:')
  const name = isRemote
    ? `${remote![1]}/${url.slice(remote![0].length)}`
    : (resolveNearby(root, url.replace(/^file:\/\//, '')) ?? url)
  return trimEndChars(trimEndChars(name, '/').replace(/\.git$/, ''), '/\\')
}
