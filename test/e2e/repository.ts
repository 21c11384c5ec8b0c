/** The Git repositories of the end-to-end scenarios. */
import { execFileSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export function git(folder: string, ...args: readonly string[]): void {
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], { cwd: folder })
}

export function commitAll(folder: string): void {
  git(folder, 'add', '.')
  git(folder, 'commit', '--quiet', '--no-gpg-sign', '--allow-empty', '--message=Deploy')
}

/** Commits the folder as the branch `main`, unless a scenario has already decided about its repository. */
export function createRepository(folder: string): void {
  if (existsSync(join(folder, '.git'))) return
  git(folder, 'init', '--quiet', '--initial-branch=main')
  commitAll(folder)
}

/** Leaves the folder without a repository. Git would otherwise find Foretell's own, which contains the folder. */
export function withholdRepository(folder: string): void {
  writeFileSync(join(folder, '.git'), 'gitdir: none\n')
}
