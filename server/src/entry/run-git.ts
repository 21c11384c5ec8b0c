/** Runs git so that nothing that a repository could configure is run: no hooks, filters, monitors or fetches. */
import { Module } from 'node:module'
import { dirname } from 'node:path'
import { err, ok, type Result } from '../core/control-flow/result.ts'

export type GitFailure = 'not-installed' | 'other-owner' | 'failed'

/** Runs git and returns its standard output. */
export function runGit(folder: string, args: readonly string[], input = ''): Result<Buffer, GitFailure> {
  // Most commands run no Git, and an import would slow the start of all.
  const { spawnSync }: typeof import('node:child_process') = Module.createRequire(process.execPath)(
    'node:child_process',
  )
  const { status, stdout, stderr, error } = spawnSync('git', ['-C', folder, '-c', 'core.fsmonitor=false', ...args], {
    input,
    // Windows looks for a program in the working directory first, which may be an untrusted repository.
    cwd: dirname(process.execPath),
    env: buildGitEnvironment(),
    maxBuffer: 2 ** 31 - 1,
  })
  if ((error as { code?: string } | undefined)?.code === 'ENOENT') return err('not-installed')
  if (status === 0) return ok(stdout)
  return err(String(stderr).includes('safe.directory') ? 'other-owner' : 'failed')
}

/** Runs git and returns its output without the final line break, or undefined if it fails. */
export function queryGit(folder: string, args: readonly string[]): string | undefined {
  const result = runGit(folder, args)
  return result.ok ? result.value.toString('utf8').replace(/\n$/, '') : undefined
}

/**
 * Builds the environment for git. It disables all network access, and drops the variables that a calling Git hook has
 * set for its own repository.
 */
function buildGitEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_') || name.startsWith('GIT_CONFIG'))
  return {
    ...Object.fromEntries(kept),
    GIT_NO_LAZY_FETCH: '1',
    GIT_ALLOW_PROTOCOL: 'none',
    GIT_TERMINAL_PROMPT: '0',
    GIT_OPTIONAL_LOCKS: '0',
    GIT_NO_REPLACE_OBJECTS: '1',
  }
}
