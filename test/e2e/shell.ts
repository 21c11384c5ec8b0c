/** Runs shell scripts as a user outside this checkout would. */
import { type SpawnSyncOptions, spawnSync } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'

export const root = join(import.meta.dirname, '../..')

/** Runs a script without the variables that `npm run` and Vitest set for this package. */
export function run(cwd: string, script: string, options: SpawnSyncOptions = {}) {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:INIT_CWD|VITEST|npm_(?:package|lifecycle|config_(?:local_prefix|foreground|omit)))/i.test(name),
  )
  const env = { ...Object.fromEntries(inherited), npm_config_audit: 'false', ...options.env }
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    ...options,
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  })
  return { status, output: stdout + stderr }
}

export function runSuccessfully(cwd: string, script: string, options?: SpawnSyncOptions): string {
  const { status, output } = run(cwd, script, options)
  expect(status, output).toBe(0)
  return output
}

/** Copies this repository with its uncommitted edits, and commits the copy with the tag `v1`. */
export function copyRepository(target: string): void {
  for (const path of runSuccessfully(root, 'git ls-files -z --cached --others --exclude-standard').split('\0'))
    if (path && existsSync(join(root, path))) cpSync(join(root, path), join(target, path))
  runSuccessfully(target, 'git init -qb main && git add . && git commit -qm All && git tag v1')
}

export function installNode(prefix: string, major: number | string): void {
  const options = `--quiet --yes --always-copy --prefix "${prefix}" --channel conda-forge`
  runSuccessfully(root, `micromamba create ${options} nodejs=${major}`)
}
