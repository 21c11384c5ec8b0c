/** A language server on a real folder. The client reports no change on disk, and the test decides when time passes. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { onTestFinished } from 'vitest'
import { identifyCheckout } from '../../../server/src/entry/checkout-identity.ts'
import { diskComparer, diskFileAccess } from '../../../server/src/entry/server-files.ts'
import { requirePosixTools } from '../../support/platform.ts'
import { type LspSessionOptions, startLspSession } from './lsp-session.ts'

export function createFolder(files: Readonly<Record<string, string>>) {
  requirePosixTools()
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-disk-')))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))

  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  for (const [path, text] of Object.entries(files)) write(path, text)

  const git = 'git() { command git -c user.name=test -c user.email=test@example.org "$@"; }'
  const shell = (script: string) => execFileSync('sh', ['-ec', `${git}; ${script}`], { cwd: folder, stdio: 'pipe' })
  return { folder, write, shell }
}

export async function startOnDisk(folder: string, options: LspSessionOptions = {}) {
  const timers = new Set<() => void>()
  const schedule = (milliseconds: number, run: () => void) => {
    if (milliseconds >= 1000) {
      timers.add(run)
      return () => void timers.delete(run)
    }
    const immediate = setImmediate(run)
    return () => clearImmediate(immediate)
  }

  const host = {
    ...diskFileAccess,
    disk: diskComparer,
    identifyCheckout: (uri: string) => identifyCheckout(fileURLToPath(uri)),
    schedule,
    now: () => 0,
  }
  const lsp = await startLspSession({}, { ...options, baseUri: pathToFileURL(folder).href, host })
  onTestFinished(() => lsp.end())

  /** Fires the timers of an idle server, and resolves once it has looked at the disk. */
  const idle = () =>
    lsp.runAndWait(() => {
      const due = [...timers]
      timers.clear()
      for (const run of due) run()
    })
  const listRules = (path: string) => (lsp.published.get(path) ?? []).map(({ code }) => code)
  return { ...lsp, idle, listRules }
}
