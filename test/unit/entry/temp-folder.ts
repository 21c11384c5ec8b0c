/** Test helper that runs the CLI in a temporary folder on disk, which is removed after the test. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { runCommandLine } from '../../../server/src/cli/main.ts'
import { createNodeJsCliHost } from '../../../server/src/entry/node-host.ts'
import { createLink } from '../../support/platform.ts'

export interface TempFolder {
  readonly path: string
  git(...args: string[]): string
  /** Runs a command in the folder. Returns the exit status, and standard output and standard error combined. */
  foretell(...argv: string[]): Promise<CommandResult>
  /** The same in a subfolder. */
  foretellIn(folder: string, ...argv: string[]): Promise<CommandResult>
}

export interface CommandResult {
  readonly status: number
  readonly output: string
}

/** Creates a temporary folder from entries by path: text, bytes, or `{ to }` for a symbolic link. */
export function createTempFolder(
  files: Readonly<Record<string, string | Buffer | { readonly to: string }>>,
  workingFolder = '.',
): TempFolder {
  const path = realpathSync.native(mkdtempSync(join(tmpdir(), 'foretell-')))
  onTestFinished(() => rmSync(path, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true })
    if (typeof content === 'object' && 'to' in content) createLink(content.to, join(path, name))
    else writeFileSync(join(path, name), content)
  }

  const foretellIn = async (folder: string, ...argv: string[]) => {
    let output = ''
    const append = (text: string) => {
      output += text
    }
    const hostOptions = {
      write: append,
      writeStderr: append,
      terminal: { colors: false, columns: 120 },
      readStdin: async () => ({ text: '' }),
      startLanguageServer: async () => undefined,
      startMcpServer: async () => undefined,
    }
    return { status: await runCommandLine(argv, createNodeJsCliHost(join(path, folder), hostOptions)), output }
  }
  return {
    path,
    git: (...args) => execFileSync('git', args, { cwd: path, stdio: 'pipe', encoding: 'utf8' }),
    foretell: (...argv) => foretellIn(workingFolder, ...argv),
    foretellIn,
  }
}
